/// A cluster of real nodes that is shown by replaying its recording.
///
/// A node's values are inferred from its messages and replies.
struct RecordedCluster: WatchedCluster {
    /// A message in flight between nodes, and the number of its copies.
    private struct Copies {
        let message: Message
        var copyCount = 1
    }

    var recording: Recording
    private(set) var current: Scenario
    private(set) var now = Instant.zero
    private(set) var eventCount = 0
    private(set) var phase = RunPhase.operating
    private(set) var measurements: Measurements
    private(set) var watchLog: WatchLog
    private var nodeStates: [NodeState]
    private var blockedLinks = BlockedLinks.none
    /// The faults of links other than cuts.
    private var impairments: [Fault] = []
    private var transfers: [Int: Copies] = [:]
    private var arrivals = RecentArrivals()
    private var links: UsedLinks
    /// True if the nodes did not follow the first topology that they were given.
    private var hasIgnoredTopology = false
    /// The nodes that have shown each value to a client.
    private var witnesses = ValueTable<NodeSet>()
    private var answers: NodeAnswers
    private var hasHiddenValues = false
    private var areOutcomesKnown = true
    private var services = ServiceTraffic()

    /// Creates the cluster at the start of `recording`.
    init(_ recording: Recording) {
        let nodeCount = recording.scenario.nodeCount
        self.recording = recording
        current = recording.scenario
        measurements = Measurements(nodeCount: nodeCount)
        measurements.periods.begin(current)
        measurements.deliveryLog = DeliveryLog(nodeCount: nodeCount)
        watchLog = WatchLog(nodeCount: nodeCount)
        watchLog.scenario = recording.scenario
        nodeStates = Array(repeating: .running, count: nodeCount)
        links = UsedLinks(
            nodeCount: nodeCount, overlay: recording.hasTopology ? current.overlay : nil)
        answers = NodeAnswers(nodeCount: nodeCount, haveKeys: recording.hasKeys)
    }

    var scenario: Scenario { recording.scenario }

    /// Empty: a snapshot gets the links that the nodes have used.
    var neighbors: [[NodeID]] { [] }

    /// Zero: only simulated runs can be repeated.
    var digest: UInt64 { 0 }

    var nextInstant: Instant? {
        eventCount < recording.events.count ? recording.events[eventCount].instant : nil
    }

    // MARK: Playing

    mutating func step(until limit: Instant) -> Bool {
        guard eventCount < recording.events.count else { return false }
        let next = recording.events[eventCount]
        guard next.instant <= limit else { return false }
        now = max(now, next.instant)
        eventCount += 1
        record(next)
        return true
    }

    mutating func run(until instant: Instant) {
        while step(until: instant) {}
        now = max(now, min(instant, recording.end))
        // The recording may go on for a moment after the event that ends the run.
        if phase == .finished && nextInstant == nil { now = max(now, recording.end) }
        if recording.isClosed && now == recording.end && nextInstant == nil { phase = .finished }
    }

    mutating func run(to instant: Instant, eventCount: Int) {
        while self.eventCount < eventCount, step(until: .distantFuture) {}
        now = max(now, min(instant, recording.end))
    }

    /// Does nothing: a command goes to the real nodes, and its effects arrive in the recording.
    mutating func apply(_ command: LiveCommand) {}

    private mutating func record(_ next: RecordedEvent) {
        if case .changed(let change) = next.event { begin(change) }
        switch next.event {
        case .cut, .impaired, .nodes, .learned(_, _, from: nil): updateRoutes()
        default: break
        }
        measurements.fold(next.event, at: now)
        if let outcome = next.outcome { measurements.setLatestOutcome(outcome) }
        if next.hasHiddenValues { hasHiddenValues = true }
        if !next.areOutcomesKnown { areOutcomesKnown = false }
        watchLog.fold(next.event, at: now)
        switch next.event {
        case .sent(let message) where isBetweenNodes(message):
            transfers[message.number] = Copies(message: message)
            links.use(message, at: now)
        case .sent(let message): services.begin(message)
        case .delivered(let message) where !isBetweenNodes(message):
            services.end(message, at: now)
        case .duplicated(let message): transfers[message.number]?.copyCount += 1
        case .delivered(let message) where isBetweenNodes(message):
            removeCopy(of: message)
            arrivals.add(message, at: now)
        case .dropped(let message, _):
            removeCopy(of: message)
            services.end(message, at: nil)
        case .learned(let node, _, from: _?): arrivals.noteUse(by: node)
        case .completed(let operation):
            answers.record(operation, next.answer, next.keyedAnswer, at: now)
            if case .values(let values) = next.answer { note(values, shownBy: operation.node) }
        case .cut(let links): blockedLinks = links
        case .impaired(let faults): impairments = faults
        case .nodes(let nodes, let change): note(change, of: nodes)
        case .entered(let phase): self.phase = phase
        default: break
        }
    }

    /// Real nodes are taken to use all links of their topology, until they use another link.
    private mutating func updateRoutes() {
        let isKnown = recording.hasTopology && links.areTold
        measurements.deliveryLog?.routes = Routes(isKnown ? links.told : nil, in: current)
    }

    private func isBetweenNodes(_ message: Message) -> Bool {
        max(message.source, message.destination).index < scenario.nodeCount
    }

    private mutating func removeCopy(of message: Message) {
        transfers[message.number]?.copyCount -= 1
        if transfers[message.number]?.copyCount == 0 { transfers[message.number] = nil }
    }

    private mutating func begin(_ change: LiveChange) {
        change.apply(to: &current)
        if change.overlay != nil {
            let isFirstTopology = measurements.periods.ended.allSatisfy { $0.change.overlay == nil }
            if isFirstTopology { hasIgnoredTopology = !links.areTold }
            links = UsedLinks(nodeCount: scenario.nodeCount, overlay: current.overlay)
        }
    }

    private mutating func note(_ values: [ValueID], shownBy node: NodeID) {
        for value in values {
            while value.index >= witnesses.count { witnesses.append(NodeSet()) }
            witnesses.update(value.index) { $0.insert(node) }
        }
    }

    private mutating func note(_ change: NodeChange, of nodes: NodeSet) {
        if change == .resumed {
            for copies in transfers.values where nodes.contains(copies.message.destination) {
                let due = expected(copies.message).due
                if due < now {
                    watchLog.messages.noteWaiting(of: copies.message.number, since: due)
                }
            }
        }
        for node in nodes {
            switch change {
            case .killed:
                nodeStates[node.index] = .down
                for value in witnesses.indices { witnesses.update(value) { $0.remove(node) } }
            case .restarted, .resumed: nodeStates[node.index] = .running
            case .paused: nodeStates[node.index] = .paused
            }
        }
    }

    // MARK: Queries

    /// The plans of real nodes cannot be seen, so the state of every incomplete value is unknown.
    var valueStates: ValueStates {
        let ledger = measurements.ledger
        return ValueStates(
            ledger.incompleteSpreads().map { ValueStates.Entry($0.value, holders: $0.holders) },
            acceptedCount: ledger.acceptedCount)
    }

    func spread(of value: ValueID) -> ValueSpread {
        var spread = measurements.ledger.spread(of: value)
        let witnesses = value.index < witnesses.count ? witnesses[value.index] : NodeSet()
        spread.presumedHolders = spread.holders.intersection(
            witnesses.complement(nodeCount: scenario.nodeCount))
        return spread
    }

    func snapshot(newest: Int) -> ClusterSnapshot {
        // Only the live run knows the active faults, and only at its latest moment.
        let isLatest = eventCount == recording.events.count
        let shown = transfers.values.sorted { $0.message.number < $1.message.number }
            .prefix(ClusterSnapshot.mostMessages)
        var snapshot = ClusterSnapshot(
            of: self, valueStates, nodeStates: nodeStates, blockedLinks: blockedLinks,
            newest: newest)
        snapshot.add(
            shown.map { expected($0.message) }, measurements.ledger)
        snapshot.omittedMessageCount = transfers.count - shown.count
        snapshot.faults = isLatest ? recording.faults : impairments
        snapshot.isHealable = isLatest && recording.isHealable
        (snapshot.neighbors, snapshot.observedOverlay) = links.shown(at: now)
        snapshot.ignoresTopology = recording.hasTopology && (hasIgnoredTopology || !links.areTold)
        snapshot.names = recording.names
        snapshot.names.groups = current.network.latencyMap?.division
        snapshot.arrivedMessages = Array(arrivals.messages)
        snapshot.services = services.used
        snapshot.serviceMessages = services.messages(at: now) { expected($0).due }
        if !recording.hasValues { snapshot.answers = answers }
        snapshot.hasHiddenValues = hasHiddenValues
        snapshot.areOutcomesKnown = areOutcomesKnown
        return snapshot
    }

    /// Returns the message with the time at which it should arrive.
    private func expected(_ message: Message) -> Transfer {
        let latency = current.network.latency(from: message.source, to: message.destination)
        let due = message.sentAt + latency.mean
        return Transfer(message: message, due: due, canBeCut: now < due)
    }
}

/// The messages that have just arrived.
struct RecentArrivals: Sendable {
    private static let span = TimeSpan.milliseconds(250)
    private static let mostMessages = 2_000

    private(set) var messages: ArraySlice<InFlightMessage> = []

    mutating func add(_ message: Message, at now: Instant) {
        while let first = messages.first,
            first.arrivesAt + Self.span < now || messages.count >= Self.mostMessages
        {
            messages.removeFirst()
        }
        messages.append(InFlightMessage(message, role: .redundant, arrivesAt: now))
    }

    /// Records that the latest message brought `node` a value.
    mutating func noteUse(by node: NodeID) {
        guard let last = messages.indices.last, messages[last].destination == node else { return }
        messages[last].role = .useful
    }
}
