/// The measurements of a run, also for each group of its latency map, such as a data centre.
/// `Experiment` folds the events of a run into them, and reads the `report`.
///
/// For each group, they count the messages to every group, and measure two times:
///
/// * the latency of each value, until all live nodes of the group hold it;
/// * the *catch-up* after a fault, until the group has the values that it missed. A catch-up starts
///   when a cut heals, or when nodes restart or resume. A crash in the group cancels it.
struct GroupMeasurements: Sendable {
    /// The catch-up of a group after a fault: the wait for the values that it missed.
    private struct Wait {
        /// The end of the fault.
        let start: Instant
        /// The number of values that each node lacks, added up over the nodes.
        var lackCount: Int
    }

    private(set) var measurements: Measurements

    /// The assignment of the nodes to the groups.
    private let division: NamedGroups
    private var groups: [GroupReport.Group]
    /// The messages from group a to group b at a * groups.count + b.
    private var traffic: [GroupReport.Traffic]
    private var spreads = ValueTable<GroupSpread>()
    private var live: NodeSet
    /// Entry i is the number of live nodes in group i.
    private var liveCounts: [Int32]
    /// The current catch-up of each group; nil if the group is not catching up.
    private var waits: [Wait?]
    /// The age from which a value that a node lacks counts as missed.
    private let gracePeriod: TimeSpan
    private var isCut = false

    /// Creates measurements of a run of `scenario`, whose nodes are in the groups of `division`.
    init(_ scenario: Scenario, in division: NamedGroups) {
        self.division = division
        measurements = Measurements(
            nodeCount: scenario.nodeCount, keepsHolders: true,
            valueSize: scenario.workload.valueSize)
        groups = zip(division.names, division.sizes).map {
            GroupReport.Group(name: $0, nodeCount: $1)
        }
        traffic = Array(repeating: GroupReport.Traffic(), count: groups.count * groups.count)
        live = NodeSet((0..<scenario.nodeCount).map(NodeID.init))
        liveCounts = division.sizes.map { Int32($0) }
        waits = Array(repeating: nil, count: groups.count)
        gracePeriod = .seconds(1) + (scenario.broadcastProtocol.batching.interval ?? .zero)
    }

    /// The report on the groups so far.
    var report: GroupReport {
        var groups = groups
        for (group, missed) in missed(acceptedBy: .distantFuture).enumerated() {
            groups[group].incompleteCount = missed.valueCount
        }
        return GroupReport(
            groups: groups, traffic: traffic, sharesNodesEvenly: division.areEven)
    }

    /// Records the next event of the run.
    mutating func fold(_ event: RunEvent, at instant: Instant) {
        // `crash` needs the holders from before the event, so it comes before `measurements.fold`.
        switch event {
        case .learned(let node, let value, let source):
            learn(value, at: node, isAccepted: source == nil, instant: instant)
        case .nodes(let nodes, .killed): crash(nodes, at: instant)
        default: break
        }

        let earlierBytes = measurements.traffic.sentBytes
        measurements.fold(event, at: instant)

        // The size of a message is the growth of the total, so it is only known now.
        switch event {
        case .sent(let message):
            let index =
                division.group(of: message.source) * groups.count
                + division.group(of: message.destination)
            traffic[index].messageCount += 1
            traffic[index].byteCount += measurements.traffic.sentBytes - earlierBytes
        case .nodes(let nodes, .restarted):
            for node in nodes {
                live.insert(node)
                liveCounts[division.group(of: node)] += 1
            }
            endFault(at: instant)
        case .nodes(_, .resumed):
            endFault(at: instant)
        case .cut(let links):
            if isCut && links.isEmpty { endFault(at: instant) }
            isCut = !links.isEmpty
        default: break
        }
    }

    // MARK: Values

    /// Records that `node` has learned `value`; from a client if `isAccepted`.
    private mutating func learn(
        _ value: ValueID, at node: NodeID, isAccepted: Bool, instant: Instant
    ) {
        while value.index >= spreads.count { spreads.append(GroupSpread(groupCount: groups.count)) }
        let group = division.group(of: node)
        let liveCount = liveCounts[group]
        let latency = spreads.update(value.index) { spread in
            if isAccepted && spread.acceptedAt == nil { spread.acceptedAt = instant }
            return spread.learn(in: group, of: liveCount, at: instant)
        }
        if let latency { groups[group].latencies.record(latency) }

        // If the group is catching up and had missed this value, it now lacks one copy fewer.
        guard let wait = waits[group], let acceptedAt = spreads[value.index].acceptedAt,
            acceptedAt + gracePeriod <= wait.start
        else { return }
        waits[group]?.lackCount -= 1
        let wasLastLack = wait.lackCount == 1
        if wasLastLack { endWait(of: group, at: instant) }
    }

    // MARK: Faults

    /// Records a crash. A value that only the crashed nodes lacked is now complete in their group.
    private mutating func crash(_ nodes: NodeSet, at instant: Instant) {
        var hasCrash = [Bool](repeating: false, count: groups.count)
        for node in nodes {
            live.remove(node)
            liveCounts[division.group(of: node)] -= 1
            hasCrash[division.group(of: node)] = true
        }

        for value in spreads.indices where !spreads[value].isComplete {
            let crashedHolders = measurements.ledger.holders(of: ValueID(value)).intersection(nodes)
            for node in crashedHolders {
                spreads.update(value) { $0.forget(in: division.group(of: node)) }
            }
            for group in groups.indices where hasCrash[group] {
                let liveCount = liveCounts[group]
                let latency = spreads.update(value) {
                    $0.complete(in: group, of: liveCount, at: instant)
                }
                if let latency { groups[group].latencies.record(latency) }
            }
        }

        // A crash cancels the catch-up of its group.
        for group in groups.indices where hasCrash[group] { waits[group] = nil }
    }

    /// Starts the catch-up of each group that has missed values.
    private mutating func endFault(at instant: Instant) {
        for (group, missed) in missed(acceptedBy: instant - gracePeriod).enumerated() {
            guard missed.lackCount > 0 else { continue }
            waits[group] = Wait(start: instant, lackCount: missed.lackCount)
            groups[group].missedCount = max(groups[group].missedCount, missed.valueCount)
        }
    }

    private mutating func endWait(of group: Int, at instant: Instant) {
        guard let wait = waits[group] else { return }
        groups[group].longestWait = max(groups[group].longestWait ?? .zero, instant - wait.start)
        waits[group] = nil
    }

    /// Returns for each group the number of values accepted by `instant` that some live node of it
    /// lacks, and the sum of these numbers over its nodes. O(values x nodes).
    private func missed(
        acceptedBy instant: Instant
    ) -> [(valueCount: Int, lackCount: Int)] {
        var missed = Array(repeating: (valueCount: 0, lackCount: 0), count: groups.count)

        // The latest value counted for each group, so that a value counts once for all its nodes.
        var lastValue = Array(repeating: -1, count: groups.count)
        for value in spreads.indices {
            guard let acceptedAt = spreads[value].acceptedAt, acceptedAt <= instant,
                !measurements.ledger.isComplete(ValueID(value))
            else { continue }
            let holders = measurements.ledger.holders(of: ValueID(value))
            for node in live.intersection(holders.complement(nodeCount: division.nodeCount)) {
                let group = division.group(of: node)
                missed[group].lackCount += 1
                if lastValue[group] != value { missed[group].valueCount += 1 }
                lastValue[group] = value
            }
        }
        return missed
    }
}

/// The number of nodes in each group that hold a value.
private struct GroupSpread: Sendable {
    private static let completeCount: Int32 = -1

    /// The time at which a node accepted the value from a client; nil before.
    var acceptedAt: Instant?
    /// The holders in each group, or `completeCount` once all live nodes of the group have held the
    /// value; empty once that is so in all groups.
    private var holderCounts: [Int32]

    init(groupCount: Int) { holderCounts = Array(repeating: 0, count: groupCount) }

    /// True if each group has had a moment at which all its live nodes held the value.
    var isComplete: Bool { holderCounts.isEmpty }

    /// Adds a holder in `group`, which has `liveCount` live nodes. Returns the time since the value
    /// was accepted if all of them now hold it for the first time.
    mutating func learn(in group: Int, of liveCount: Int32, at instant: Instant) -> TimeSpan? {
        guard !isComplete, holderCounts[group] != Self.completeCount else { return nil }
        holderCounts[group] += 1
        return complete(in: group, of: liveCount, at: instant)
    }

    /// Removes a holder in `group`.
    mutating func forget(in group: Int) {
        guard !isComplete, holderCounts[group] != Self.completeCount else { return }
        holderCounts[group] -= 1
    }

    /// Returns the time since acceptance if all `liveCount` nodes of `group` hold the value for the
    /// first time.
    mutating func complete(in group: Int, of liveCount: Int32, at instant: Instant) -> TimeSpan? {
        guard !isComplete, liveCount > 0, holderCounts[group] == liveCount, let acceptedAt
        else { return nil }
        holderCounts[group] = Self.completeCount
        if holderCounts.allSatisfy({ $0 == Self.completeCount }) { holderCounts = [] }
        return instant - acceptedAt
    }
}
