/// The cluster behind a `WatchedRun`: a simulation, or the recorded trace of real nodes.
///
/// In both cases, the measurements and the values that each node holds are computed from the trace.
/// A snapshot of a simulation also reads the simulator's own state.
protocol WatchedCluster: Sendable {
    var now: Instant { get }
    var eventCount: Int { get }
    var phase: RunPhase { get }
    /// The scenario at the start.
    var scenario: Scenario { get }
    /// The scenario with the changes made since.
    var current: Scenario { get }
    var digest: UInt64 { get }
    var measurements: Measurements { get }
    var watchLog: WatchLog { get }
    /// Entry i holds the nodes that node i sends to.
    var neighbors: [[NodeID]] { get }
    var valueStates: ValueStates { get }

    /// Runs the next event. Returns false if there is none at `limit` or before.
    mutating func step(until limit: Instant) -> Bool
    /// Runs all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant)

    /// Runs until `eventCount` events have happened, and moves the clock to `instant`. This replays
    /// a run up to a known moment, which may lie between two events that are due at the same time.
    mutating func run(to instant: Instant, eventCount: Int)
    /// Carries out a command at once. A recording ignores it.
    mutating func apply(_ command: ClusterCommand)
    /// Returns the state that the dashboard draws. `newest` is the number of recent values whose
    /// spread it includes.
    func snapshot(newest: Int) -> ClusterSnapshot
    /// Returns the spread of `value`, which some node must have accepted.
    func spread(of value: ValueID) -> ValueSpread
}

extension ClusterSnapshot {
    /// Creates the part of a snapshot that simulated and real nodes have in common, which excludes
    /// the messages in flight. `newest` is the number of recent values whose spread it includes.
    init(
        of cluster: some WatchedCluster, _ states: ValueStates, nodeStates: [NodeState],
        blockedLinks: BlockedLinks,
        newest: Int
    ) {
        let scenario = cluster.current
        let ledger = cluster.measurements.ledger
        let recent = (max(0, ledger.valueCount - newest)..<ledger.valueCount).map(ValueID.init)
        self.init(
            now: cluster.now, phase: cluster.phase, scenario: scenario,
            neighbors: cluster.neighbors,
            blockedLinks: blockedLinks, sides: blockedLinks.sides(nodeCount: scenario.nodeCount),
            valueCount: ledger.valueCount,
            recentValues: recent.filter(ledger.isAccepted).map(cluster.spread),
            figures: cluster.statistics(states),
            nodeStates: nodeStates)

        disturbances = cluster.measurements.disturbances
        let log = disturbances.hasFaults ? cluster.measurements.lateDeliveryLog : nil
        setValueStates(states) { [now] value in
            log?.missingNodes(of: ledger.spread(of: value), at: now) ?? NodeSet()
        }

        // The topology names the nodes, and a latency map may divide them into groups.
        names = scenario.topology.nodeNames
        names.groups = scenario.network.latencyMap?.namedGroups
    }
}

/// The part that a value plays in the mean *cost per value*, the number of messages that it takes
/// to spread one value. The mean covers the finished values since some start time.
private enum CostStatus {
    /// The value was accepted before the start, or not at all. It is not part of the mean.
    case outOfScope
    /// It has caused only some of its messages, and would lower the mean. It is left out until the
    /// run ends.
    case spreading
    /// It has reached all live nodes, and they have had time to send it on. It counts as finished.
    case settled
    /// It has stopped, is blocked, or waits for a repair. It counts as finished too, because it may
    /// stay so and keep costing messages for a long time.
    case stranded

    var role: CostLog.ValueRole {
        switch self {
        case .outOfScope: .excluded
        case .spreading: .spreading
        case .settled, .stranded: .finished
        }
    }
}

/// The statistics that the dashboard shows, computed in the same way for simulated and real nodes:
/// the cost per value, and which nodes hold which values.
extension WatchedCluster {
    /// The statistics since the last change of settings or load, including the cost per value.
    var statistics: RunFigures { statistics(valueStates) }

    func statistics(_ states: ValueStates) -> RunFigures {
        var statistics = measurements.statistics(at: now, in: phase)
        statistics.valueCost = valueCost(of: statistics.traffic, since: statistics.since, states)
        return statistics
    }

    // MARK: Cost per value

    /// Returns true if clients keep sending values, and those share messages. The batches of real
    /// nodes and protocol files show only in the `cost`.
    private func hasSteadyBatches(costing cost: ValueCost) -> Bool {
        let workload = current.workload
        guard phase == .operating, workload.mayOverlapValues else { return false }

        // Rare values hardly share batches, and would take long to give a steady figure.
        let leastValueRate = 4.0
        let sharesMessages =
            current.broadcastProtocol.batching != .eager || cost.hasNotableBatches
        return sharesMessages && workload.valueRate >= leastValueRate
    }

    /// The messages per value once the traffic had built up: from the moment when the first value
    /// since the last change had finished. Nil until enough values have begun since then.
    private var steadyMessageCount: Double? {
        let ledger = measurements.ledger
        let costs = watchLog.costs
        let sinceChange = costs.firstValueSinceChange.index..<Int.max
        let values = costs.entries.indices.clamped(to: sinceChange).lazy.map(ValueID.init)
        guard let first = values.first(where: ledger.hasOrigin) else { return nil }

        // A fault may keep that value from finishing. A dozen hops then stand in for its time.
        let interval = current.broadcastProtocol.batching.interval ?? .zero
        let hopTime = current.network.meanLatencies.upperBound + interval
        let latestEnd = ledger.spread(of: first).acceptedAt + hopTime * 12
        let firstSteady = values.first { value in
            guard ledger.hasOrigin(value) else { return false }
            let time = ledger.spread(of: value).acceptedAt
            return time >= latestEnd || ledger.hasCompleted(first, by: time)
        }
        return firstSteady.flatMap { costs.steadyMessageCount(from: $0.index) }
    }

    /// Returns the cost per value of `traffic`, the messages and broadcasts since `start`. Until
    /// the run ends, values that are still spreading are left out, because only a part of their
    /// messages has been sent.
    func valueCost(of traffic: TrafficCounts, since start: Instant, _ states: ValueStates)
        -> ValueCost?
    {
        let ledger = measurements.ledger
        let hasActiveCut = measurements.faults.cuts.last?.period.end == .distantFuture

        // The last nodes to learn a value may still forward it with their next batch. So a value
        // counts as settled only if it reached those nodes at least one batch interval ago.
        let batchInterval = current.broadcastProtocol.batching.interval ?? .zero
        let oneBatchAgo = now - batchInterval

        func status(of value: ValueID) -> CostStatus {
            guard ledger.wasAccepted(value, since: start) else { return .outOfScope }
            if ledger.hasCompleted(value, by: oneBatchAgo) { return .settled }

            // If the state is unknown, as with real nodes, a cut is taken to strand the value.
            let state = states.state(of: value)
            let isStranded = state.isStranded || (state == .unknown && hasActiveCut)
            return isStranded ? .stranded : .spreading
        }

        var cost = watchLog.costs.meanCost(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished,
            role: { status(of: $0).role })

        // The log knows when the traffic had built up only since the last change.
        let isSinceLastChange = start == measurements.periods.current.start
        if let mean = cost, isSinceLastChange, hasSteadyBatches(costing: mean) {
            cost = steadyMessageCount.map {
                ValueCost(messageCount: $0, sharedAs: traffic, like: mean)
            }
        }

        // Where values begin one by one, the mean of the redundant copies over all values dips at
        // each beginning: after a first value with 40 copies, the second halves it to 20. So supply
        // a mean without the new value. Where this stays nil, the mean over all values is shown.
        let beginsValuesOneByOne = !current.workload.sendsAtRandomTimes
        if phase == .operating, beginsValuesOneByOne {
            cost?.redundantCopiesPerValue = redundantCopiesPerValue(of: traffic, status: status)
        }
        return cost
    }

    /// Returns the mean number of redundant copies. Values whose copies may still be arriving are
    /// subtracted from `traffic` first; the result is nil if no value remains.
    private func redundantCopiesPerValue(
        of traffic: TrafficCounts, status: (ValueID) -> CostStatus
    ) -> Double? {
        let log = watchLog.redundancy
        let areClientsBroadcasting = current.workload.rate > 0

        func mustSubtract(_ value: ValueID) -> Bool {
            switch status(value) {
            case .outOfScope:
                // It is not among the values of `traffic`, so there is nothing to subtract.
                return false
            case .spreading:
                return true
            case .settled, .stranded:
                // Its last copies may have been sent but not have arrived. So while the clients
                // broadcast, the newest value is subtracted until the next one begins.
                let isNewest = value.index == log.newestValues.last
                return isNewest && areClientsBroadcasting
            }
        }

        // The log has separate counts only for its `newestValues`, so only these can be subtracted.
        let valuesToSubtract = log.newestValues.map(ValueID.init).filter(mustSubtract)
        let valueCount = traffic.broadcastCount - valuesToSubtract.count
        let copyCount = traffic.redundantCopies - valuesToSubtract.map(log.total).reduce(0, +)
        return valueCount > 0 ? Double(max(0, copyCount)) / Double(valueCount) : nil
    }

    // MARK: Holders

    func heldRanges(limit: Int) -> [HeldRange] {
        let ledger = measurements.ledger

        // With real nodes, reads may not have shown even old values, so none is taken as complete.
        let isSimulated = self is SimulatedCluster
        let completeCount = isSimulated ? min(ledger.firstPossiblyIncomplete, ledger.valueCount) : 0
        var ranges: [HeldRange] = []
        if completeCount > 0 {
            // These values all have the same holders, so the first one can stand for the rest.
            let holders = ledger.holders(of: ValueID(0))
            ranges = [HeldRange(values: 0...completeCount - 1, holders: holders)]
        }

        for index in max(completeCount, ledger.valueCount - limit)..<ledger.valueCount
        where ledger.isAccepted(ValueID(index)) {
            ranges.add(spread(of: ValueID(index)))
        }
        return ranges
    }
}
