/// A cluster of real nodes that the dashboard shows by replaying its recording, through a
/// `WatchedRun`.
///
/// `eventCount` is the position in the recording. Each `step` reads the next event and updates all
/// other fields, and `snapshot` turns the fields into what the dashboard draws. Real nodes cannot
/// be inspected, so a node's values are inferred from its messages and replies.
///
/// The topology that real nodes are given is only a *suggestion*: they may send over any link.
struct RecordedCluster: WatchedCluster {
    private struct MessageCopies {
        let message: Message
        var copyCount = 1
    }

    /// The events to replay. The owner replaces it as the real nodes produce more events.
    var recording: Recording
    var scenario: Scenario { recording.scenario }
    private(set) var current: Scenario

    private(set) var now = Instant.zero
    private(set) var eventCount = 0
    private(set) var phase = RunPhase.operating
    private(set) var measurements: Measurements
    private(set) var watchLog: WatchLog

    private var nodeStates: [NodeState]
    private var blockedLinks = BlockedLinks.none
    /// The active faults that lose, duplicate or delay messages.
    private var impairments: [Fault] = []
    /// The messages in flight between nodes, by their numbers.
    private var inFlight: [Int: MessageCopies] = [:]
    private var arrivals = RecentArrivals()
    /// The topology that the nodes were given, and the links that they have used.
    private var usedLinks: UsedLinks
    private var isOnFirstTopology = true
    /// True if the first topology has been replaced, and the nodes had used links outside it.
    private var hasIgnoredFirstTopology = false

    /// For each value, the nodes that have shown it to a client since they last crashed.
    private var confirmedHolders = ValueTable<NodeSet>()
    /// The latest replies of the nodes, which are shown for a workload without broadcast values.
    private var answers: NodeAnswers
    /// True once a value is *hidden*: a node has got it, although no message to that node seemed to
    /// contain it.
    private var hasHiddenValues = false
    /// False once so many values are hidden that it is unknown which messages were useful.
    private var areOutcomesKnown = true
    private var services = ServiceTraffic()

    init(_ recording: Recording) {
        let nodeCount = recording.scenario.nodeCount
        self.recording = recording
        current = recording.scenario
        measurements = Measurements(nodeCount: nodeCount)
        measurements.begin(current)
        measurements.lateDeliveryLog = LateDeliveryLog(nodeCount: nodeCount)
        watchLog = WatchLog(nodeCount: nodeCount)
        watchLog.scenario = recording.scenario
        nodeStates = Array(repeating: .running, count: nodeCount)
        usedLinks = UsedLinks(
            nodeCount: nodeCount, topology: recording.hasTopology ? current.topology : nil)
        answers = NodeAnswers(nodeCount: nodeCount, haveKeys: recording.hasKeys)
    }

    /// Empty, because `snapshot` takes the neighbours from `usedLinks` instead.
    var neighbors: [[NodeID]] { [] }

    /// Zero. A digest shows that a run was repeated exactly, which real nodes cannot do.
    var digest: UInt64 { 0 }

    /// The time of the next event; nil if all recorded events have been replayed.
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
        replay(next)
        return true
    }

    mutating func run(until instant: Instant) {
        while step(until: instant) {}
        now = max(now, min(instant, recording.end))

        let hasReplayedAll = nextInstant == nil
        if hasReplayedAll { finishIfOver() }
    }

    /// Brings the clock and the phase to the end if the run is over. No event may be left.
    private mutating func finishIfOver() {
        if phase == .finished {
            // The recording may go on for a moment after the event that ends the run. Jump to its
            // end, or the dashboard would stop short of it, as if the user were viewing the past.
            now = max(now, recording.end)
        } else if recording.isClosed && now == recording.end {
            // No event has ended the run, but a closed recording gets no more events.
            phase = .finished
        }
    }

    mutating func run(to instant: Instant, eventCount: Int) {
        while self.eventCount < eventCount, step(until: .distantFuture) {}
        now = max(now, min(instant, recording.end))
    }

    /// Does nothing: a command goes to the real nodes, and its effects arrive in the recording.
    mutating func apply(_ command: ClusterCommand) {}

    private mutating func replay(_ next: RecordedEvent) {
        if case .changed(let change) = next.event { applyChange(change) }

        // The measurements need the current routes to find the nodes that a fault cuts off from a
        // value: when a fault begins or ends, and when a client brings a new value (from no node).
        switch next.event {
        case .cut, .impaired, .nodes, .learned(_, _, from: nil): updateRoutes()
        default: break
        }

        measurements.fold(next.event, at: now)
        if let outcome = next.outcome { measurements.setLatestOutcome(outcome) }
        if next.hasHiddenValues { hasHiddenValues = true }
        if !next.areOutcomesKnown { areOutcomesKnown = false }
        watchLog.fold(next.event, at: now)

        updateVisibleState(with: next)
    }

    private mutating func updateVisibleState(with next: RecordedEvent) {
        switch next.event {
        case .sent(let message):
            if isBetweenNodes(message) {
                inFlight[message.number] = MessageCopies(message: message)
                usedLinks.recordUse(message, at: now)
            } else {
                services.recordSending(of: message)
            }
        case .duplicated(let message): inFlight[message.number]?.copyCount += 1
        case .delivered(let message):
            if isBetweenNodes(message) {
                removeCopy(of: message)
                arrivals.add(message, at: now)
            } else {
                services.recordArrival(of: message, at: now)
            }
        case .dropped(let message, _):
            removeCopy(of: message)
            services.recordLoss(of: message)
        case .learned(let node, _, from: .some): arrivals.markLatestAsUseful(to: node)
        case .completed(let operation):
            answers.record(operation, next.answer, next.keyedAnswer, at: now)
            if case .values(let values) = next.answer { confirm(values, at: operation.node) }
        case .cut(let links): blockedLinks = links
        case .impaired(let faults): impairments = faults
        case .nodes(let nodes, let change): applyNodeChange(change, to: nodes)
        case .entered(let phase): self.phase = phase
        default: break
        }
    }

    /// Tells the measurements the `Routes`. Real nodes are assumed to use all links of their
    /// topology; once they use another link, their routes are unknown.
    private mutating func updateRoutes() {
        let areRoutesKnown = recording.hasTopology && usedLinks.followsSuggestion
        let routeLinks = areRoutesKnown ? usedLinks.suggested : nil
        var routes = Routes(routeLinks, in: current)
        // A program may wait before it forwards a value, whatever the scenario says.
        routes.arePredictable = false
        measurements.lateDeliveryLog?.routes = routes
    }

    /// Returns false for a message from or to a service, whose number follows those of the nodes.
    private func isBetweenNodes(_ message: Message) -> Bool {
        max(message.source, message.destination).index < scenario.nodeCount
    }

    private mutating func removeCopy(of message: Message) {
        inFlight[message.number]?.copyCount -= 1
        if inFlight[message.number]?.copyCount == 0 { inFlight[message.number] = nil }
    }

    /// Records that a reply of `node` has shown `values` to a client.
    private mutating func confirm(_ values: [ValueID], at node: NodeID) {
        for value in values {
            while value.index >= confirmedHolders.count { confirmedHolders.append(NodeSet()) }
            confirmedHolders.update(value.index) { $0.insert(node) }
        }
    }

    private mutating func applyNodeChange(_ change: NodeChange, to nodes: NodeSet) {
        if change == .resumed { noteMessagesThatWaited(for: nodes) }

        for node in nodes {
            switch change {
            case .killed:
                nodeStates[node.index] = .down
                for value in confirmedHolders.indices {
                    confirmedHolders.update(value) { $0.remove(node) }
                }
            case .restarted, .resumed: nodeStates[node.index] = .running
            case .paused: nodeStates[node.index] = .paused
            }
        }
    }

    /// Marks the messages that have waited for `nodes` during their pause. The recording has no
    /// event for such a wait, so every message to them that should have arrived by now counts.
    private mutating func noteMessagesThatWaited(for nodes: NodeSet) {
        for copies in inFlight.values where nodes.contains(copies.message.destination) {
            let due = expectedTransfer(of: copies.message).arrivesAt
            if due < now { watchLog.messages.noteWaiting(of: copies.message.number, since: due) }
        }
    }

    // MARK: Topology

    /// True if the dashboard should say that the nodes ignore their topology, and not offer others.
    ///
    /// The rule is a heuristic. Straying from the first topology is taken as a trait of the
    /// program, and counts for the whole run. Straying from a later one counts only while that
    /// topology is in force.
    private var ignoresTopology: Bool {
        recording.hasTopology && (hasIgnoredFirstTopology || !usedLinks.followsSuggestion)
    }

    /// Applies a change of settings. With a new topology, the record of used links starts afresh.
    private mutating func applyChange(_ change: ScenarioChange) {
        change.apply(to: &current)
        guard change.topology != nil else { return }

        if isOnFirstTopology {
            hasIgnoredFirstTopology = !usedLinks.followsSuggestion
            isOnFirstTopology = false
        }
        usedLinks = UsedLinks(nodeCount: scenario.nodeCount, topology: current.topology)
    }

    // MARK: Snapshots

    /// The values that some live node lacks. It is unknown whether a real node will still send a
    /// value, so the entries name only the holders.
    var valueStates: ValueStates {
        let ledger = measurements.ledger
        return ValueStates(
            ledger.incompleteSpreads().map { ValueStates.Entry($0.value, holders: $0.holders) },
            acceptedCount: ledger.acceptedCount)
    }

    /// Returns the spread of `value`. Holders that have not shown it to a client are only presumed.
    func spread(of value: ValueID) -> ValueSpread {
        var spread = measurements.ledger.spread(of: value)
        let confirmed =
            value.index < confirmedHolders.count ? confirmedHolders[value.index] : NodeSet()
        spread.presumedHolders = spread.holders.intersection(
            confirmed.complement(nodeCount: scenario.nodeCount))
        return spread
    }

    func snapshot(newest: Int) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            of: self, valueStates, nodeStates: nodeStates, blockedLinks: blockedLinks,
            newest: newest)

        let oldestInFlight = inFlight.values.sorted { $0.message.number < $1.message.number }
            .prefix(ClusterSnapshot.mostMessages)
        snapshot.setMessagesInFlight(
            oldestInFlight.map { expectedTransfer(of: $0.message) }, measurements.ledger)
        snapshot.omittedMessageCount = inFlight.count - oldestInFlight.count

        // The recording has the full list of active faults only for its latest moment. For an
        // earlier moment, we list the impairments, which its events name.
        let isLatest = eventCount == recording.events.count
        snapshot.faults = isLatest ? recording.faults : impairments
        snapshot.isHealable = isLatest && recording.isHealable

        let shownLinks = usedLinks.linksToDraw(at: now)
        snapshot.neighbors = shownLinks.neighbors
        snapshot.observedTopology = shownLinks.observedTopology
        snapshot.ignoresTopology = ignoresTopology
        snapshot.names = recording.names
        snapshot.names.groups = current.network.latencyMap?.namedGroups

        snapshot.arrivedMessages = Array(arrivals.messages)
        snapshot.services = services.usedServices
        snapshot.serviceMessages = services.messages(at: now) { expectedTransfer(of: $0).arrivesAt }

        let showsRepliesInsteadOfValues = !recording.hasValues
        if showsRepliesInsteadOfValues { snapshot.answers = answers }
        snapshot.hasHiddenValues = hasHiddenValues
        snapshot.areOutcomesKnown = areOutcomesKnown
        return snapshot
    }

    /// Returns the message with the arrival time that the mean latency of its link predicts.
    private func expectedTransfer(of message: Message) -> Transfer {
        let latency = current.network.latency(from: message.source, to: message.destination)
        let due = message.sentAt + latency.mean

        // An overdue message is taken to have crossed its link, and to wait at its receiver, which
        // may be paused. Cutting the link would then no longer stop it.
        let isStillOnLink = now < due
        return Transfer(message: message, arrivesAt: due, canBeCut: isStillOnLink)
    }
}
