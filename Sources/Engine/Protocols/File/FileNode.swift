import HeapModule
import Text

/// A node of a `ProtocolFile`: a protocol that the user has written in Python.
///
/// The file's code runs in a `ProtocolRunner`, but this node keeps its state and its timers. Every
/// input takes the same path through `handle`:
///
///     start, value, message, timer, stop ──▶ NodeEvent ──▶ runner ──▶ NodeEffects ──▶ host
///
/// An error in the file, or effects beyond the `RunawayLimits`, stop the host.
struct FileNode: DisseminationStrategy {
    private let path: String
    private let runner: any ProtocolRunner
    /// The file's handlers, and the properties of its verbs (the names of its messages).
    private let declarations: ProtocolFile.Declarations
    /// Everything that the runner gets with an event, including the node's stored fields.
    private var context: NodeContext
    private var random: RandomStream
    /// The pending timers, which share one timer of the host.
    private var timers = Heap<Ranked<NodeEffects.Timer>>()
    /// The number of timers ever set, which orders timers with equal deadlines.
    private var timerCount = 0
    /// True from `start` until `stop`.
    private var isRunning = false
    private var limits = RunawayLimits()
    /// The host's count of changed connections at the time when `context.disconnected` was last
    /// computed; nil if the next event must compute it.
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
        context.hasLegacyCopying = file.hasLegacyCopying

        // The node's anti-entropy also draws from `random`. Take the seed from a copy, so that
        // anti-entropy gets the same random numbers as it would beside the built-in flood.
        var copy = random
        self.random = RandomStream(state: copy.next())
    }

    var maySendLater: Bool { !timers.isEmpty }

    /// Returns the pending timers whose delays exceed `delay`, in any order.
    func timers(longerThan delay: TimeSpan) -> [LateTimer] {
        timers.unordered.filter { $0.entry.delay > delay }.map {
            LateTimer(name: $0.entry.name, dueAt: Instant(microseconds: $0.time))
        }
    }

    var estimatedBytes: Int {
        let stateBytes = context.state.checkpoint.count + context.state.history.count
        let peerBytes = (links?.bufferBytes ?? 0) + context.disconnected.bufferBytes
        let fixedBytes = 300
        let bytesPerItem = 100
        return fixedBytes + stateBytes + bytesPerItem * (timers.count + records.count) + peerBytes
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        var fields = runner.fields(of: context)

        // The runner gives each field as Python text. Show `links` as a list of nodes instead,
        // unless it is a dictionary (its text has a colon): a list would show only the dictionary's
        // keys.
        if let links, let place = fields.firstIndex(where: { $0.name == "links" }),
            case .text(let text) = fields[place].value, !text.contains(":")
        {
            fields[place] = ProtocolField("links", .nodes(links))
        }

        fields += records.map {
            ProtocolField("recorded \($0.name)", .text($0.number.significant()))
        }
        return NodeReport(fields: fields, links: links)
    }

    // MARK: Events

    mutating func start(on host: inout some NodeHost) {
        context.valueLimit = host.values.max().map { $0.index + 1 } ?? 0
        context.runSeed = host.runSeed
        context.valueSize = host.valueSize
        context.isWatched = host.isObserved
        isRunning = true
        if declarations.starts { handle(.start, on: &host) }
    }

    mutating func stop(on host: inout some NodeHost) {
        // n0 gets the event even if the file has no handler for it, because the runner makes its
        // last checks of the file at this event.
        let getsStopEvent = declarations.stops || context.id == NodeID(0)
        if isRunning, getsStopEvent { handle(.stop, on: &host) }
        isRunning = false
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        context.raiseValueLimit(for: value)
        handle(.values(new: [value], source: source), on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        let new = values.filter { host.learn($0, from: source) }
        context.raiseValueLimit(for: values, controlMessage)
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

    private func hasHandler(_ verb: String) -> Bool {
        declarations.handlers.contains(verb)
    }

    /// Updates the list of peers to which the node has no connection. The file's code reads that
    /// list when it needs it. A closed connection is no event, because a single fault would then
    /// run a handler at every node.
    private mutating func updateConnections(on host: inout some NodeHost) {
        connectionVersion = host.connectionVersion
        var disconnected = NodeSet()
        let knownPeers = context.disconnected + (links ?? []) + host.neighbors
        for peer in knownPeers where !host.isConnected(to: peer) {
            disconnected.insert(peer)
        }
        context.disconnected = Array(disconnected)
    }

    /// Sets the host's timer to the earliest pending timer, or cancels it if there is none.
    private func setHostTimer(on host: inout some NodeHost) {
        host.set(firstStrategyTimer, at: timers.min.map { Instant(microseconds: $0.time) })
    }

    /// Has the runner handle `event`, and performs the effects. A failure stops the host.
    private mutating func handle(_ event: NodeEvent, on host: inout some NodeHost) {
        if host.hasFailed { return }

        // 1. Bring the context up to date. It borrows two arrays of the host for this event: the
        // neighbours, and the set of values that the node holds, as words of bits.
        context.now = host.now
        context.seed = random.next()
        context.neighbors = host.neighbors
        context.heldWords = host.values.words
        context.hasNewConnections = connectionVersion != host.connectionVersion
        if context.hasNewConnections { updateConnections(on: &host) }
        defer {
            context.neighbors = []
            context.heldWords = []
        }

        // 2. A host that looks ahead is a copy of the run, which only collects the coming events,
        // so that the runner can compute them in advance. No handler runs there. The node only
        // notes which values it held at this event, as the runner would do.
        if host.isLookingAhead {
            host.expect(ExpectedEvent(event: event, node: context))
            context.state.heldWords = context.heldWords
            return
        }

        // 3. Run the file's handler. Its effects are performed only if they stay within the limits.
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

    // MARK: Forecasts

    /// Tells the runner of this node's next event, so that it can compute the result in advance.
    ///
    /// This builds the event and the context that `handle` would, but from copies, so the node does
    /// not change. A wrong forecast only costs time.
    func expect(_ forecast: NodeForecast) {
        // If connections have changed, the stored context is out of date, so make no forecast.
        guard forecast.connectionVersion == connectionVersion else { return }

        var held = forecast.held
        var next = context
        let expected: NodeEvent?
        if let message = forecast.message {
            let values = message.content.values
            let control = message.content.controlMessage
            let new = values.filter { held.insert($0) }
            next.raiseValueLimit(for: values, control)
            expected = event(control, carrying: values, new: new, from: message.source)
        } else {
            expected = timers.min.map { .timer($0.entry) }
        }
        guard let expected else { return }

        var random = random
        next.seed = random.next()
        next.now = forecast.instant
        next.heldWords = held.words
        next.hasNewConnections = false
        runner.expect(ExpectedEvent(event: expected, node: next))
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

        // If the handler merely floods a value, let the host relay it. That is faster than single
        // sends, and gives the run the same digest (the hash of its events) as the built-in flood.
        if case .values(let new, let source) = event,
            isFlood(effects.sends, of: new, from: source, on: &host)
        {
            host.relay(new[0], excluding: source)
        } else {
            for send in effects.sends {
                if isReliable(send) {
                    host.stream(content(of: send), to: send.destination)
                } else {
                    host.send(content(of: send), to: send.destination)
                }
            }
        }

        // Queue the timers. The host's timer needs to move only if the earliest deadline changes.
        let earliestBefore = timers.min?.time
        for timer in effects.timers {
            let deadline = (host.now + timer.delay).microseconds
            timers.insert(Ranked(entry: timer, time: deadline, rank: timerCount))
            timerCount += 1
        }
        if timers.min?.time != earliestBefore { setHostTimer(on: &host) }
    }

    /// Returns true if `sends` do exactly what a flood does: they carry the one `new` value, as
    /// plain messages, to all neighbours but `source`, in order.
    @inline(__always)
    private func isFlood(
        _ sends: [NodeEffects.Send], of new: [ValueID], from source: NodeID?,
        on host: inout some NodeHost
    ) -> Bool {
        guard new.count == 1,
            sends.allSatisfy({ $0.values == new && !isDeclared($0.controlMessage.verb) })
        else { return false }

        let floodReceivers = host.neighbors.lazy.filter { $0 != source }
        return sends.lazy.map { $0.destination }.elementsEqual(floodReceivers)
    }

    /// Returns true if the file gives `verb` a meaning: a handler, reliable delivery, or repair.
    private func isDeclared(_ verb: String) -> Bool {
        hasHandler(verb) || declarations.reliableVerbs.contains(verb)
            || declarations.repairVerbs.contains(verb)
    }

    private func isReliable(_ send: NodeEffects.Send) -> Bool {
        declarations.reliableVerbs.contains(send.controlMessage.verb)
    }

    /// Returns the message for `send`. A verb that neither has a handler nor marks a repair is left
    /// out, so that the message equals that of a built-in flood.
    private func content(of send: NodeEffects.Send) -> Message.Content {
        var control = send.controlMessage
        let isRepair = declarations.repairVerbs.contains(control.verb)
        guard isRepair || hasHandler(control.verb) else {
            let isSingle = send.values.count == 1
            return Message.Content(
                kind: .dissemination, payload: isSingle ? .one(send.values[0]) : .batch(send.values)
            )
        }

        // Only a message that carries values, and is not declared as a repair, is dissemination.
        control.isFromFile = true
        let kind: Message.Kind = isRepair || send.values.isEmpty ? .repair : .dissemination
        return Message.Content(kind, carrying: send.values, control)
    }

    private func log(_ lines: [String], on host: inout some NodeHost) {
        for text in lines { host.log(NodeLogLine(node: context.id, instant: host.now, text: text)) }
    }
}

/// The upkeep of `valueLimit`. Values are numbered from 0, and the limit is one more than the
/// highest number that the node has heard of, even if a message only named that value.
extension NodeContext {
    fileprivate mutating func raiseValueLimit(for value: ValueID) {
        valueLimit = max(valueLimit, value.index + 1)
    }

    fileprivate mutating func raiseValueLimit(for values: [ValueID], _ control: ControlMessage?) {
        for value in values { raiseValueLimit(for: value) }
        for value in control?.named ?? [] { raiseValueLimit(for: value) }
    }
}
