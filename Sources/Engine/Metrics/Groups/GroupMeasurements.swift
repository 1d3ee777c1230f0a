/// The measurements of a run whose nodes are divided into groups, such as data centres. They add
/// results for each group to the usual `measurements`.
///
/// For each group, they count the messages to every group, and measure two times:
///
/// * the latency of each value, until all live nodes of the group hold it;
/// * the *catch-up* after a fault, until the group has the values that it missed. A catch-up starts
///   when a cut heals, or when nodes restart or resume. A crash in the group cancels it.
struct GroupMeasurements: Sendable {
    private struct CatchUp {
        /// The end of the fault.
        let start: Instant
        /// The number of missed copies that have not arrived yet. A *copy* is one value at one
        /// node, so two values that three nodes lack are six copies.
        var copyCount: Int
    }

    /// The values that the live nodes of one group lack.
    private struct Shortfall {
        /// The number of values that at least one of the nodes lacks.
        var valueCount = 0
        /// The number of values that each node lacks, added up over the nodes.
        var copyCount = 0
    }

    private(set) var measurements: Measurements

    private let division: NamedGroups
    /// Entry i holds the results of group i so far.
    private var groups: [GroupReport.Group]
    /// A square table, row by row: entry `a * groups.count + b` holds the messages from group a to
    /// group b.
    private var traffic: [GroupReport.Traffic]
    /// Entry i is the progress of value i in each group.
    private var spreads = ValueTable<GroupSpread>()
    private var live: NodeSet
    /// Entry i is the number of live nodes in group i.
    private var liveCounts: [Int32]
    /// The current catch-up of each group; nil if the group is not catching up.
    private var catchUps: [CatchUp?]
    /// The age from which a value that a node lacks counts as missed. A younger value may simply
    /// still be in flight, or wait for a batch.
    private let gracePeriod: TimeSpan
    private var isCut = false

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
        catchUps = Array(repeating: nil, count: groups.count)

        let allowanceForFlight = TimeSpan.seconds(1)
        let allowanceForBatch = scenario.broadcastProtocol.batching.interval ?? .zero
        gracePeriod = allowanceForFlight + allowanceForBatch
    }

    var report: GroupReport {
        var groups = groups
        for (group, shortfall) in shortfalls(ofValuesAcceptedBy: .distantFuture).enumerated() {
            groups[group].incompleteCount = shortfall.valueCount
        }
        return GroupReport(
            groups: groups, traffic: traffic, sharesNodesEvenly: division.areEven)
    }

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        // 1. Record deliveries and crashes. A crash needs the values that the nodes held, which
        // `measurements` forgets in step 2.
        switch event {
        case .learned(let node, let value, let source):
            recordDelivery(of: value, to: node, isFromClient: source == nil, at: instant)
        case .nodes(let nodes, .killed): recordCrash(of: nodes, at: instant)
        default: break
        }

        // 2. Update the usual measurements.
        let earlierBytes = measurements.traffic.sentBytes
        measurements.fold(event, at: instant)

        // 3. Record sent messages and the ends of faults. The size of a message is the growth of
        // the total bytes in step 2.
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
            beginCatchUps(at: instant)
        case .nodes(_, .resumed):
            beginCatchUps(at: instant)
        case .cut(let links):
            let hasHealed = isCut && links.isEmpty
            if hasHealed { beginCatchUps(at: instant) }
            isCut = !links.isEmpty
        default: break
        }
    }

    // MARK: Values

    private mutating func recordDelivery(
        of value: ValueID, to node: NodeID, isFromClient: Bool, at instant: Instant
    ) {
        while value.index >= spreads.count { spreads.append(GroupSpread(groupCount: groups.count)) }
        let group = division.group(of: node)
        let liveCount = liveCounts[group]
        let latency = spreads.update(value.index) { spread in
            if isFromClient && spread.acceptedAt == nil { spread.acceptedAt = instant }
            return spread.learn(in: group, of: liveCount, at: instant)
        }
        if let latency { groups[group].latencies.record(latency) }
        advanceCatchUp(of: group, by: value, at: instant)
    }

    /// Counts a copy of `value` as arrived, if the group is catching up and had missed the value.
    /// The last missed copy ends the catch-up.
    private mutating func advanceCatchUp(of group: Int, by value: ValueID, at instant: Instant) {
        guard let catchUp = catchUps[group], let acceptedAt = spreads[value.index].acceptedAt
        else { return }
        let wasMissed = acceptedAt + gracePeriod <= catchUp.start
        guard wasMissed else { return }

        let remainingCount = catchUp.copyCount - 1
        catchUps[group]?.copyCount = remainingCount
        guard remainingCount == 0 else { return }

        let longestSoFar = groups[group].longestCatchUpTime ?? .zero
        groups[group].longestCatchUpTime = max(longestSoFar, instant - catchUp.start)
        catchUps[group] = nil
    }

    // MARK: Faults

    /// Records a crash. A value that only the crashed nodes lacked is now complete in their group.
    private mutating func recordCrash(of nodes: NodeSet, at instant: Instant) {
        var hasCrash = [Bool](repeating: false, count: groups.count)
        for node in nodes {
            live.remove(node)
            liveCounts[division.group(of: node)] -= 1
            hasCrash[division.group(of: node)] = true
        }

        // The crashed nodes no longer count, neither as holders nor as nodes that need a value.
        for value in spreads.indices where !spreads[value].isComplete {
            let crashedHolders = measurements.ledger.holders(of: ValueID(value)).intersection(nodes)
            for node in crashedHolders {
                spreads.update(value) { $0.forget(in: division.group(of: node)) }
            }
            for group in groups.indices where hasCrash[group] {
                let liveCount = liveCounts[group]
                let latency = spreads.update(value) {
                    $0.markIfComplete(in: group, of: liveCount, at: instant)
                }
                if let latency { groups[group].latencies.record(latency) }
            }
        }

        for group in groups.indices where hasCrash[group] { catchUps[group] = nil }
    }

    /// Starts the catch-up of each group that has missed values, because a fault has ended. It
    /// replaces a catch-up that is still in progress.
    private mutating func beginCatchUps(at instant: Instant) {
        let missed = shortfalls(ofValuesAcceptedBy: instant - gracePeriod)
        for (group, shortfall) in missed.enumerated() {
            guard shortfall.copyCount > 0 else { continue }
            catchUps[group] = CatchUp(start: instant, copyCount: shortfall.copyCount)
            groups[group].missedCount = max(groups[group].missedCount, shortfall.valueCount)
        }
    }

    /// Returns the shortfall of each group, among the values that were accepted by `instant`.
    /// O(values x nodes).
    private func shortfalls(ofValuesAcceptedBy instant: Instant) -> [Shortfall] {
        var shortfalls = Array(repeating: Shortfall(), count: groups.count)

        // The latest value counted for each group, so that a value counts once for all its nodes.
        var lastValue = [Int?](repeating: nil, count: groups.count)
        for value in spreads.indices {
            guard let acceptedAt = spreads[value].acceptedAt, acceptedAt <= instant,
                !measurements.ledger.isComplete(ValueID(value))
            else { continue }
            let holders = measurements.ledger.holders(of: ValueID(value))
            let lacking = live.intersection(holders.complement(nodeCount: division.nodeCount))
            for node in lacking {
                let group = division.group(of: node)
                shortfalls[group].copyCount += 1
                if lastValue[group] != value { shortfalls[group].valueCount += 1 }
                lastValue[group] = value
            }
        }
        return shortfalls
    }
}
