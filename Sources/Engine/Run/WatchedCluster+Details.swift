/// The data of the dashboard's statistics and value sets.
extension WatchedCluster {
    /// The statistics since the last change, with those that only the dashboard collects.
    var statistics: RunFigures { statistics(valueStates) }

    func statistics(_ states: ValueStates) -> RunFigures {
        var statistics = measurements.statistics(at: now, in: phase)
        statistics.valueCost = valueCost(of: statistics.traffic, since: statistics.since, states)
        return statistics
    }

    /// Returns the cost per value of `traffic`, the messages and broadcasts since `start`.
    func valueCost(of traffic: TrafficCounts, since start: Instant, _ states: ValueStates)
        -> ValueCost?
    {
        let ledger = measurements.ledger
        // The last nodes to learn a value forward it with their next batch.
        let end = now - (current.broadcastProtocol.batching.interval ?? .zero)
        let isCut = measurements.faults.cuts.last?.period.end == .distantFuture
        var cost = watchLog.costs.mean(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished
        ) { value in
            // A value that a fault holds up keeps costing messages, which must not be left out.
            let state = states.state(of: value)
            let isHeldUp = state.isStranded || (state == .unknown && isCut)
            return ledger.hasArrived(value, from: start, by: end).map { $0 || isHeldUp }
        }
        if phase == .operating, !current.workload.isConcurrent, traffic.broadcastCount > 1 {
            let count = max(0, traffic.redundantCopies - measurements.newestRedundantCount)
            cost?.redundantCount = Double(count) / Double(traffic.broadcastCount - 1)
        }
        return cost
    }

    /// Returns the accepted values as ranges, ascending. Values that every live node is known to
    /// hold take no time; of the others, only the newest `limit` are included.
    func heldRanges(limit: Int) -> [HeldRange] {
        let ledger = measurements.ledger
        // Reads of real nodes may not have shown even old values.
        let settled = self is SimulatedCluster ? min(ledger.firstOpen, ledger.valueCount) : 0
        var ranges: [HeldRange] = []
        if settled > 0 {
            ranges = [HeldRange(values: 0...settled - 1, holders: ledger.holders(of: ValueID(0)))]
        }
        for index in max(settled, ledger.valueCount - limit)..<ledger.valueCount
        where ledger.isAccepted(ValueID(index)) {
            ranges.add(spread(of: ValueID(index)))
        }
        return ranges
    }
}
