import HeapModule
import Text

/// A node of a `ProtocolFile`: a protocol that the user has written in Python.
///
/// The file's code runs in a `ProtocolRunner`, but this node keeps its state and its timers. Each
/// input (start, value, message, timer or stop) becomes a `NodeEvent`, and goes to `handle`:
///
///     NodeEvent ─┬─▶ runner ──▶ NodeEffects ──▶ host
///                └─▶ during a look-ahead: the host's list of expected events
///
/// A *look-ahead* saves slow round trips to Python. A throwaway copy of the simulation runs ahead
/// and lists the coming events, so that the runner can compute them all in one trip.
///
/// The host is the node's environment: the simulation, or a real process. An error in the file, or
/// effects beyond the `RunawayLimits`, stop the host. `FileNode+Sending` sends the messages.
struct FileNode: DisseminationStrategy {
    private let path: String
    let runner: any ProtocolRunner
    /// The file's handlers, and the properties of its verbs (the names of its messages).
    let declarations: ProtocolFile.Declarations
    /// Everything that the runner gets with an event. Its `state` is what the previous event left.
    private(set) var context: NodeContext
    private(set) var random: RandomStream
    /// The pending timers, which share one timer of the host.
    private var timers = Heap<Ranked<NodeEffects.Timer>>()
    /// The number of timers ever set, which orders timers with equal deadlines.
    private var timerCount = 0
    /// True from `start` until `stop`.
    private var isRunning = false
    private var limits = RunawayLimits()
    /// The host's count of changed connections at the time when `context.disconnected` was last
    /// computed; nil if the next event must compute it.
    private(set) var connectionVersion: Int?
    /// The character that the file has chosen for this node on the map (`self.mark`).
    private(set) var mark: Unicode.Scalar?
    /// The peers that the file has chosen for this node (`self.links`); nil if it has set none.
    private(set) var links: [NodeID]?
    /// The numbers that the node has recorded (`self.record`), sorted by name.
    private(set) var records: [(name: String, number: Double)] = []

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

        // Seed this node's own stream without advancing the caller's. Anti-entropy picks its peers
        // with the caller's stream, and should pick the same ones under a file as under the
        // built-in flood.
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
        // Values are numbered from 0, so the highest gives the number of values so far.
        context.knownValueCount = host.values.max().map { $0.index + 1 } ?? 0
        context.runSeed = host.runSeed
        context.valueSize = host.valueSize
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
    private func setHostTimer(on host: inout some NodeHost) {
        host.set(firstStrategyTimer, at: timers.min.map { Instant(microseconds: $0.time) })
    }

    // MARK: Handling an event

    /// Has the runner handle `event`, and performs the effects. A failure stops the host.
    private mutating func handle(_ event: NodeEvent, on host: inout some NodeHost) {
        if host.hasFailed { return }

        updateContext(on: &host)
        defer {
            // Let go of the host's arrays, or the host would have to copy them to change them.
            context.neighbors = []
            context.heldValueBits = []
        }

        if host.isLookingAhead {
            listAsExpected(event, on: &host)
        } else {
            runHandler(for: event, on: &host)
        }
    }

    /// Lists `event` as expected during a look-ahead, without running its handler.
    @inline(__always)
    private mutating func listAsExpected(_ event: NodeEvent, on host: inout some NodeHost) {
        host.expect(ExpectedEvent(event: event, node: context))

        // With each event, Python gets only the difference between these two sets of values. The
        // runner normally updates the previous set, but it does not run here.
        context.state.previousHeldValueBits = context.heldValueBits
    }

    /// Fills in the context for the next event.
    @inline(__always)
    private mutating func updateContext(on host: inout some NodeHost) {
        context.now = host.now
        context.seed = random.next()
        context.neighbors = host.neighbors
        context.heldValueBits = host.values.words
        context.mayHaveChangedConnections = connectionVersion != host.connectionVersion
        if context.mayHaveChangedConnections { updateConnections(on: &host) }
    }

    /// Updates the list of peers to which the node has no connection. The file's code reads that
    /// list when it needs it. A closed connection is no event, because a single fault would then
    /// run a handler at every node.
    private mutating func updateConnections(on host: inout some NodeHost) {
        connectionVersion = host.connectionVersion
        var disconnected = NodeSet()

        // A former neighbour or link stays on the list until its connection is open again.
        let knownPeers = context.disconnected + (links ?? []) + host.neighbors
        for peer in knownPeers where !host.isConnected(to: peer) {
            disconnected.insert(peer)
        }
        context.disconnected = Array(disconnected)
    }

    /// Runs the file's code. Its messages and timers take effect only within the limits.
    @inline(__always)
    private mutating func runHandler(for event: NodeEvent, on host: inout some NodeHost) {
        do throws(ProtocolFailure) {
            let effects = try runner.handle(event, at: &context)
            storeAppearanceAndRecords(of: effects)
            if let problem = limits.countAndCheck(
                event, with: effects, at: context, pendingTimerCount: timers.count,
                linkCount: links?.count ?? 0, recordCount: records.count)
            {
                var failure = ProtocolFailure(problem, in: path)
                failure.fields = runner.fields(of: context)
                failure.printed = effects.printed
                throw failure
            }
            perform(effects, of: event, on: &host)
        } catch {
            // Say where and when it failed, and keep what the handler had printed until then.
            var failure = error
            failure.occasion = .init(node: context.id, instant: host.now, event: event)
            log(failure.printed, on: &host)
            host.stop(after: failure)
        }
    }

    // MARK: Effects

    /// Keeps the mark, the links and the recorded numbers that a handler has changed.
    private mutating func storeAppearanceAndRecords(of effects: NodeEffects) {
        if let appearance = effects.appearance {
            // With other links, the next event must look for closed connections again.
            if links != appearance.links { connectionVersion = nil }
            mark = appearance.mark
            links = appearance.links
        }

        // A number replaces any record of its name, and nil only removes the record.
        for (name, number) in effects.records {
            let place = records.firstIndex { $0.name >= name } ?? records.count
            if place < records.count, records[place].name == name { records.remove(at: place) }
            if let number { records.insert((name, number), at: place) }
        }
    }

    /// Logs the printed lines and, unless the run is over, sends the messages and sets the timers.
    private mutating func perform(
        _ effects: NodeEffects, of event: NodeEvent, on host: inout some NodeHost
    ) {
        log(effects.printed, on: &host)
        if case .stop = event { return }

        send(effects.sends, of: event, on: &host)

        // Queue the timers. The host's timer needs to move only if the earliest deadline changes.
        let earliestBefore = timers.min?.time
        for timer in effects.timers {
            let deadline = (host.now + timer.delay).microseconds
            timers.insert(Ranked(entry: timer, time: deadline, rank: timerCount))
            timerCount += 1
        }
        if timers.min?.time != earliestBefore { setHostTimer(on: &host) }
    }

    private func log(_ lines: [String], on host: inout some NodeHost) {
        for text in lines { host.log(NodeLogLine(node: context.id, instant: host.now, text: text)) }
    }
}
