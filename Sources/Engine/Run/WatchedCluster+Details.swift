/// The data of the dashboard's statistics and value sets.
extension WatchedCluster {
    /// The statistics since the last change, with those that only the dashboard collects.
    var statistics: RunFigures {
        var statistics = measurements.statistics(at: now, in: phase)
        statistics.valueCost = valueCost(of: statistics.traffic, since: statistics.since)
        return statistics
    }

    /// Returns the cost per value of `traffic`, the messages and broadcasts since `start`.
    func valueCost(of traffic: TrafficCounts, since start: Instant) -> ValueCost? {
        let ledger = measurements.ledger
        // The last nodes to learn a value forward it with their next batch.
        let end = now - (current.broadcastProtocol.batching.interval ?? .zero)
        return watchLog.costs.mean(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished
        ) {
            ledger.hasArrived($0, from: start, by: end)
        }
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
