import HeapModule
import Text

/// A node of a `ProtocolFile`: a protocol that the user has written in Python.
///
/// The file's handlers run in Python, in the `runner`, but this node keeps their state and timers.
/// It turns each input (start, value, message, timer or stop) into a `NodeEvent` for `handle`:
///
///     input ──▶ NodeEvent ──▶ runner ──▶ NodeEffects (messages, timers) ──▶ host
///
/// The host is the node's environment: the simulation, or a real process. `FileNode+Handling` calls
/// the runner and performs the effects.
struct FileNode: DisseminationStrategy {
    let path: String
    let runner: any ProtocolRunner
    /// The file's handlers, and the properties of its verbs (the names of its messages).
    let declarations: ProtocolFile.Declarations
    /// Everything that the runner gets with an event. Its `state` is what the previous event left.
    var context: NodeContext
    var random: RandomStream
    /// The pending timers, which share one timer of the host.
    var timers = Heap<Ranked<NodeEffects.Timer>>()
    /// The number of timers ever set, which orders timers with equal deadlines.
    var timerCount = 0
    /// True from `start` until `stop`.
    private var isRunning = false
    /// The guard against a file whose handlers send messages or set timers without end.
    var limits = RunawayLimits()
    /// The host's count of connection changes when `context.disconnected`, the list of unreachable
    /// peers, was last computed; nil if the next event must compute that list.
    var connectionVersion: Int?
    /// The character that the file has chosen for this node on the map (`self.mark`).
    var mark: Unicode.Scalar?
    /// The peers that the file has chosen for this node (`self.links`); nil if it has set none.
    var links: [NodeID]?
    /// The numbers that the node has recorded (`self.record`), sorted by name.
    var records: [(name: String, number: Double)] = []

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        guard let file = broadcastProtocol.traits.file else {
            preconditionFailure("\(broadcastProtocol.rule.name) is not a protocol file")
        }
        path = file.path
        runner = file.runner
        declarations = file.declarations ?? ProtocolFile.Declarations()
        context = NodeContext(id: id, nodeCount: nodeCount, settings: file.settings)

        // With `--legacy-copying`, the runner copies a node's fields and the arguments of its
        // timers after each event, as files that were written for version 0.8.0 may expect.
        context.hasLegacyCopying = file.hasLegacyCopying

        // Draw the seed from a copy, to leave the caller's stream as the built-in flood leaves it.
        // Anti-entropy uses that stream, and then picks the same peers under both protocols.
        var copyOfCallersStream = random
        self.random = RandomStream(state: copyOfCallersStream.next())
    }

    var maySendLater: Bool { !timers.isEmpty }

    /// The pending timer that is due first.
    var earliestTimer: NodeEffects.Timer? { timers.min?.entry }

    /// Returns the pending timers whose delays exceed `delay`, in any order.
    func timers(longerThan delay: TimeSpan) -> [LateTimer] {
        timers.unordered.filter { $0.entry.delay > delay }.map {
            LateTimer(name: $0.entry.name, dueAt: Instant(microseconds: $0.time))
        }
    }

    var estimatedBytes: Int {
        // The Python object is stored as bytes: a checkpoint, and the history of events since then.
        let stateBytes = context.state.checkpoint.count + context.state.history.count
        let peerBytes = (links?.bufferBytes ?? 0) + context.disconnected.bufferBytes
        let fixedBytes = 300
        let bytesPerItem = 100
        return fixedBytes + stateBytes + bytesPerItem * (timers.count + records.count) + peerBytes
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        var fields = runner.fields(of: context)

        if let links { Self.showAsNodes(links, in: &fields) }
        fields += records.map {
            ProtocolField("recorded \($0.name)", .text($0.number.significant()))
        }
        return NodeReport(fields: fields, links: links)
    }

    /// Replaces the Python text of the field `links` with a list of nodes.
    private static func showAsNodes(_ links: [NodeID], in fields: inout [ProtocolField]) {
        guard let place = fields.firstIndex(where: { $0.name == "links" }),
            case .text(let pythonText) = fields[place].value
        else { return }

        // A dictionary stays text, because a list would show only its keys.
        let isDictionary = pythonText.contains(":")
        if !isDictionary { fields[place] = ProtocolField("links", .nodes(links)) }
    }

    // MARK: Events

    mutating func start(on host: inout some NodeHost) {
        // The `limits` grow with the number of values so far. Values are numbered from 0.
        context.knownValueCount = host.values.max().map { $0.index + 1 } ?? 0
        context.runSeed = host.runSeed
        context.valueSize = host.valueSize
        // The runner keeps recent results if the dashboard observes the run, and may rewind it.
        context.isObserved = host.isObserved

        isRunning = true
        if declarations.needsStartEvent { handle(.start, on: &host) }
    }

    mutating func stop(on host: inout some NodeHost) {
        // The first node gets the event even without a handler. The runner takes that occasion to
        // check that the file has changed none of the Python variables that all nodes share.
        let getsStopEvent = declarations.handlesStopEvent || context.id == NodeID(0)
        if isRunning, getsStopEvent { handle(.stop, on: &host) }
        isRunning = false
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        context.raiseKnownValueCount(for: value)
        handle(.values(new: [value], source: source), on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        // `learn` stores a value, and returns true if it is new to the node.
        let new = values.filter { host.learn($0, from: source) }
        context.raiseKnownValueCount(for: values, controlMessage)
        if let event = event(controlMessage, carrying: values, new: new, from: source) {
            handle(event, on: &host)
        }
    }

    /// Returns the event that a message causes; nil if no handler runs. A message whose verb has no
    /// handler only delivers its `new` values.
    func event(
        _ control: ControlMessage?, carrying values: [ValueID], new: [ValueID], from source: NodeID
    ) -> NodeEvent? {
        if let control, hasHandler(control.verb) {
            return .message(control, values: values, new: new, source: source)
        }
        return new.isEmpty ? nil : .values(new: new, source: source)
    }

    /// Fires all timers that are due, including those that their handlers set without a delay.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        while !host.hasFailed, let next = timers.min, next.time <= host.now.microseconds {
            timers.removeMin()
            handle(.timer(next.entry), on: &host)
        }
        setHostTimer(on: &host)
    }

    func hasHandler(_ verb: String) -> Bool {
        declarations.handlers.contains(verb)
    }

    /// Sets the host's timer to the earliest pending timer, or cancels it if there is none.
    func setHostTimer(on host: inout some NodeHost) {
        host.set(firstStrategyTimer, at: timers.min.map { Instant(microseconds: $0.time) })
    }
}
