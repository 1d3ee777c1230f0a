import HeapModule
import Text

/// A node of a `ProtocolFile`.
///
/// The file's handlers run in Python, in the `runner`, but this node keeps their state and timers.
/// It turns each input (start, value, message, timer or stop) into a `NodeEvent` for `handle`:
///
///     input ──▶ NodeEvent ──▶ runner ──▶ NodeEffects (messages, timers) ──▶ host
///
/// The file can give each verb a handler, and can declare it as reliable (sent over a stream) or as
/// a repair (counted apart from the dissemination of values). An error in the file, or effects
/// beyond the `RunawayLimits`, stop the host.
///
/// Round trips to Python are slow, so the simulation predicts events in two ways: see
/// `listAsExpected` and `expect`.
struct FileNode: DisseminationStrategy {
    private let path: String
    private let runner: any ProtocolRunner
    let declarations: ProtocolFile.Declarations
    /// Everything that the runner gets with an event. Its `state` is what the previous event left.
    private var context: NodeContext
    private var random: RandomStream
    /// The pending timers, which share one timer of the host.
    private var timers = Heap<Ranked<NodeEffects.Timer>>()
    /// The number of timers ever set, which orders timers with equal deadlines.
    private var timerCount = 0
    /// True from `start` until `stop`.
    private var isRunning = false
    private var limits = RunawayLimits()
    /// The host's count of connection changes when `context.disconnected`, the list of unreachable
    /// peers, was last computed; nil if the next event must compute that list.
    private var connectionVersion: Int?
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

        // Draw the seed from a copy, to leave the caller's stream as the built-in flood leaves it.
        // Anti-entropy uses that stream, and then picks the same peers under both protocols.
        var copyOfCallersStream = random
        self.random = RandomStream(state: copyOfCallersStream.next())
    }

    var maySendLater: Bool { !timers.isEmpty }

    private var earliestTimer: NodeEffects.Timer? { timers.min?.entry }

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
        let new = values.filter { host.learn($0, from: source) }
        context.raiseKnownValueCount(for: values, controlMessage)
        if let event = event(controlMessage, carrying: values, new: new, from: source) {
            handle(event, on: &host)
        }
    }

    /// Returns the event that a message causes; nil if no handler runs. A message whose verb has no
    /// handler only delivers its `new` values.
    private func event(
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

    private func setHostTimer(on host: inout some NodeHost) {
        host.set(firstStrategyTimer, at: timers.min.map { Instant(microseconds: $0.time) })
    }

    // MARK: Running a handler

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
    ///
    /// A look-ahead is a throwaway copy of the simulation, which only lists the events that are
    /// already on their way, such as messages in flight. The runner can compute many of those in
    /// one trip. A wrong forecast only costs time.
    @inline(__always)
    private mutating func listAsExpected(_ event: NodeEvent, on host: inout some NodeHost) {
        host.expect(ExpectedEvent(event: event, node: context))

        // Python is sent only the changes in the node's values since its previous event. The runner
        // remembers the values for that purpose, but it is not called here, so do it in its place.
        context.state.previousHeldValueBits = context.heldValueBits
    }

    @inline(__always)
    private mutating func updateContext(on host: inout some NodeHost) {
        context.now = host.now
        context.seed = random.next()
        context.neighbors = host.neighbors
        context.heldValueBits = host.values.words
        context.mayHaveChangedConnections = connectionVersion != host.connectionVersion
        if context.mayHaveChangedConnections { updateConnections(on: &host) }
    }

    /// Closing a connection causes no `NodeEvent`, so a node sees the change at its next event.
    private mutating func updateConnections(on host: inout some NodeHost) {
        connectionVersion = host.connectionVersion
        var disconnected = NodeSet()

        // A peer that is no longer a neighbour or one of the `links` stays on the list until its
        // connection is open again.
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

    private mutating func perform(
        _ effects: NodeEffects, of event: NodeEvent, on host: inout some NodeHost
    ) {
        log(effects.printed, on: &host)
        if case .stop = event { return }

        send(effects.sends, of: event, on: &host)

        // The host's timer needs to move only if the earliest deadline changes.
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

    // MARK: Forecasts

    /// Tells the runner of the event that the simulation foresees for this node.
    ///
    /// The runner can then compute the result during a trip to Python that it makes for another
    /// node anyway. `NodeLookahead` supplies the forecasts, in runs whose events cannot be listed
    /// many at a time, such as those with random latencies.
    ///
    /// This builds the event and the context that `handle` would, but from copies, so the node does
    /// not change.
    func expect(_ forecast: NodeForecast) {
        // If connections have changed, the stored context may be out of date, so make no forecast.
        guard forecast.connectionVersion == connectionVersion else { return }

        var held = forecast.held
        var next = context
        let expected: NodeEvent?
        if let message = forecast.message {
            let values = message.content.values
            let control = message.content.controlMessage
            let new = values.filter { held.insert($0) }
            next.raiseKnownValueCount(for: values, control)
            expected = event(control, carrying: values, new: new, from: message.source)
        } else {
            // Without a message, the forecast is of the node's earliest timer.
            expected = earliestTimer.map { .timer($0) }
        }
        guard let expected else { return }

        // Fill in the context as `updateContext` will.
        var random = random
        next.seed = random.next()
        next.now = forecast.instant
        next.heldValueBits = held.words
        next.mayHaveChangedConnections = false
        runner.expect(ExpectedEvent(event: expected, node: next))
    }
}

/// The upkeep of `knownValueCount`, a node's estimate of the number of values so far. The
/// `RunawayLimits` grow with it, so that a protocol file may do more work in a run with more
/// values.
///
/// Values are numbered from 0, and the count is one more than the highest number that the node has
/// heard of, even if a message only named that value.
extension NodeContext {
    fileprivate mutating func raiseKnownValueCount(for value: ValueID) {
        knownValueCount = max(knownValueCount, value.index + 1)
    }

    /// Raises the count for the `values` that a message carries, and for those that it only names.
    fileprivate mutating func raiseKnownValueCount(
        for values: [ValueID], _ control: ControlMessage?
    ) {
        for value in values { raiseKnownValueCount(for: value) }
        for value in control?.namedValues ?? [] { raiseKnownValueCount(for: value) }
    }
}
