import HeapModule
import Text

/// A node of a `ProtocolFile`. It keeps the state and the timers, and has the file's runner handle
/// each event.
struct FileNode: DisseminationStrategy {
    private let path: String
    private let runner: any ProtocolRunner
    private let declarations: ProtocolFile.Declarations
    private var context: NodeContext
    private var random: RandomStream
    /// The pending timers, which share one timer of the host.
    private var timers = Heap<Ranked<NodeEffects.Timer>>()
    private var timerCount = 0
    private var isRunning = false
    private var limits = RunawayLimits()
    /// The host's `connectionVersion` for which `context.disconnected` holds; nil for none.
    private var connectionVersion: Int?
    private(set) var mark: Unicode.Scalar?
    private(set) var links: [NodeID]?
    /// The numbers that the node has recorded.
    private(set) var records: [(name: String, number: Double)] = []

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        guard let file = broadcastProtocol.traits.file else {
            preconditionFailure("\(broadcastProtocol.rule.name) is not a protocol file")
        }
        (path, runner) = (file.path, file.runner)
        declarations = file.declarations ?? ProtocolFile.Declarations()
        context = NodeContext(id: id, nodeCount: nodeCount, settings: file.settings)
        context.hasLegacyCopying = file.hasLegacyCopying
        // Drawing from a copy leaves the node's anti-entropy as it is under a built-in rule.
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
        300 + context.state.checkpoint.count + context.state.history.count + 100
            * (timers.count + records.count) + (links?.bufferBytes ?? 0)
            + context.disconnected.bufferBytes
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        var fields = runner.fields(of: context)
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
        // One node always stops, so that the runner can make its last checks.
        if isRunning, declarations.stops || context.id == NodeID(0) { handle(.stop, on: &host) }
        isRunning = false
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        context.hear(of: value)
        handle(.values(new: [value], source: source), on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        let new = values.filter { host.learn($0, from: source) }
        context.hear(of: values, controlMessage)
        if let event = event(controlMessage, carrying: values, new: new, from: source) {
            handle(event, on: &host)
        }
    }

    /// Returns the event that a message causes; nil if no handler runs.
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
        while !host.isStopped, let next = timers.min, next.time <= host.now.microseconds {
            timers.removeMin()
            handle(.timer(next.entry), on: &host)
        }
        arm(on: &host)
    }

    private func hasHandler(_ verb: String) -> Bool {
        declarations.handlers.contains(verb)
    }

    /// Updates the closed connections, which the node reads when it needs them. It gets no event
    /// for them, because a fault would then cost an event at every node.
    private mutating func updateConnections(on host: inout some NodeHost) {
        connectionVersion = host.connectionVersion
        var disconnected = NodeSet()
        for peer in context.disconnected + (links ?? []) + host.neighbors
        where !host.isConnected(to: peer) {
            disconnected.insert(peer)
        }
        context.disconnected = Array(disconnected)
    }

    private func arm(on host: inout some NodeHost) {
        host.set(firstStrategyTimer, at: timers.min.map { Instant(microseconds: $0.time) })
    }

    private mutating func handle(_ event: NodeEvent, on host: inout some NodeHost) {
        if host.isStopped { return }
        (context.now, context.seed) = (host.now, random.next())
        (context.neighbors, context.heldWords) = (host.neighbors, host.values.words)
        context.hasNewConnections = connectionVersion != host.connectionVersion
        if context.hasNewConnections { updateConnections(on: &host) }
        defer { (context.neighbors, context.heldWords) = ([], []) }
        if host.isLookingAhead {
            host.expect(ExpectedEvent(event: event, node: context))
            context.state.heldWords = context.heldWords
            return
        }
        do throws(ProtocolFailure) {
            let effects = try runner.handle(event, at: &context)
            remember(effects)
            if let problem = limits.problem(
                after: event, with: effects, at: context, pendingTimerCount: timers.count,
                linkCount: links?.count ?? 0, recordCount: records.count)
            {
                var failure = ProtocolFailure(problem, in: path)
                (failure.fields, failure.printed) = (
                    runner.fields(of: context), effects.printed
                )
                throw failure
            }
            perform(effects, of: event, on: &host)
        } catch {
            var failure = error
            failure.occasion = .init(node: context.id, instant: host.now, event: event)
            log(failure.printed, on: &host)
            host.stop(after: failure)
        }
    }

    // MARK: Forecasts

    func expect(_ forecast: NodeForecast) {
        guard forecast.connectionVersion == connectionVersion else { return }
        var held = forecast.held
        var next = context
        let expected: NodeEvent?
        if let message = forecast.message {
            let values = message.content.values
            let control = message.content.controlMessage
            let new = values.filter { held.insert($0) }
            next.hear(of: values, control)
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

    private mutating func remember(_ effects: NodeEffects) {
        if let appearance = effects.appearance {
            if links != appearance.links { connectionVersion = nil }
            (mark, links) = appearance
        }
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
        // A relay is faster, and has the digest of the built-in flood.
        if case .values(let new, let source) = event, new.count == 1,
            effects.sends.allSatisfy({ $0.values == new && !isDeclared($0.controlMessage.verb) }),
            effects.sends.lazy.map({ $0.destination }).elementsEqual(
                host.neighbors.lazy.filter { $0 != source })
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
        let earliest = timers.min?.time
        for timer in effects.timers {
            let deadline = (host.now + timer.delay).microseconds
            timers.insert(Ranked(entry: timer, time: deadline, rank: timerCount))
            timerCount += 1
        }
        if timers.min?.time != earliest { arm(on: &host) }
    }

    private func isDeclared(_ verb: String) -> Bool {
        hasHandler(verb) || declarations.reliableVerbs.contains(verb)
            || declarations.repairVerbs.contains(verb)
    }

    private func isReliable(_ send: NodeEffects.Send) -> Bool {
        declarations.reliableVerbs.contains(send.controlMessage.verb)
    }

    /// Returns a message. A push without a handler needs no verb, and equals that of a built-in
    /// flood.
    private func content(of send: NodeEffects.Send) -> Message.Content {
        var control = send.controlMessage
        let isRepair = declarations.repairVerbs.contains(control.verb)
        guard isRepair || hasHandler(control.verb) else {
            let isSingle = send.values.count == 1
            return Message.Content(
                kind: .dissemination, payload: isSingle ? .one(send.values[0]) : .batch(send.values)
            )
        }
        control.isFromFile = true
        let kind: Message.Kind = isRepair || send.values.isEmpty ? .repair : .dissemination
        return Message.Content(kind, carrying: send.values, control)
    }

    private func log(_ lines: [String], on host: inout some NodeHost) {
        for text in lines { host.log(NodeLogLine(node: context.id, instant: host.now, text: text)) }
    }
}

extension NodeContext {
    fileprivate mutating func hear(of value: ValueID) {
        valueLimit = max(valueLimit, value.index + 1)
    }

    fileprivate mutating func hear(of values: [ValueID], _ control: ControlMessage?) {
        for value in values { hear(of: value) }
        for value in control?.named ?? [] { hear(of: value) }
    }
}

extension DisseminationRule {
    /// Creates the rule that `file` defines. It starts without anti-entropy.
    package init(_ file: ProtocolFile) {
        let validationSeconds = min(max(0, file.number("validation") ?? 0), 1e9)
        let validationTime = TimeSpan.microseconds(Int64((validationSeconds * 1e6).rounded()))
        let hasRepairs = file.declarations?.repairVerbs.isEmpty == false
        let repair = hasRepairs ? Repair(name: "requests", scope: .recentValues) : nil

        let wording = ProtocolTraits.Wording(
            summary: file.declarations?.summary ?? "",
            settingsPhrase: { _ in
                let name = file.declarations?.className ?? ""
                return (name.isEmpty ? "" : " (class \(name))")
                    + (file.settings.isEmpty
                        ? "" : " with " + file.assignments.joined(separator: " "))
            })
        let traits = ProtocolTraits(
            name: file.name, routing: .given, strategyType: { _ in FileNode.self }, file: file,
            sending: .init(decidesWhenToSend: true, validationTime: { _ in validationTime }),
            recovery: .init(partialRepair: { _ in repair }),
            tuning: .init(adoptDefaults: { $0.antiEntropy = nil }),
            reporting: .init(monitor: FileMonitor()), wording: wording)
        self.init(traits: traits)
    }
}
