/// The statistics that the dashboard shows, computed in the same way for simulated and real nodes:
/// the cost per value, and which nodes hold which values.
extension WatchedCluster {
    /// The statistics since the last change, with those that only the dashboard collects.
    var statistics: RunFigures { statistics(valueStates) }

    /// Returns the same statistics for a caller that already has the `states` of the values.
    func statistics(_ states: ValueStates) -> RunFigures {
        var statistics = measurements.statistics(at: now, in: phase)
        statistics.valueCost = valueCost(of: statistics.traffic, since: statistics.since, states)
        return statistics
    }

    /// Returns the cost per value of `traffic`, the messages and broadcasts since `start`. Values
    /// that are still spreading are left out, because only a part of their messages has been sent.
    func valueCost(of traffic: TrafficCounts, since start: Instant, _ states: ValueStates)
        -> ValueCost?
    {
        let ledger = measurements.ledger
        // The last nodes to learn a value forward it with their next batch.
        let end = now - (current.broadcastProtocol.batching.interval ?? .zero)
        let hasActiveCut = measurements.faults.cuts.last?.period.end == .distantFuture

        /// Returns true if the cost of `value` counts; nil unless it was accepted since `start`.
        func hasSpread(_ value: ValueID) -> Bool? {
            // A value that a fault holds up keeps costing messages, which must not be left out.
            let state = states.state(of: value)
            let isHeldUp = state.isStranded || (state == .unknown && hasActiveCut)
            guard let hasArrived = ledger.hasArrived(value, from: start, by: end) else {
                return nil
            }
            return hasArrived || isHeldUp
        }

        var cost = watchLog.costs.mean(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished,
            hasSpread: hasSpread)
        if phase == .operating, !current.workload.isConcurrent {
            cost?.redundantCount = settledRedundantCount(of: traffic, hasSpread: hasSpread)
        }
        return cost
    }

    /// Returns the redundant copies per value of `traffic`, without the values that are still
    /// spreading and their copies; nil if no value remains.
    private func settledRedundantCount(of traffic: TrafficCounts, hasSpread: (ValueID) -> Bool?)
        -> Double?
    {
        let log = watchLog.redundancy

        // Copies keep arriving after the last node has a value, so the figure would dip with each
        // value of the clients.
        let newest = current.workload.rate > 0 ? log.newestValues.last : nil
        let unsettled = log.newestValues.map(ValueID.init).filter { value in
            guard let isSpread = hasSpread(value) else { return false }
            return !isSpread || value.index == newest
        }

        let valueCount = traffic.broadcastCount - unsettled.count
        let copyCount = traffic.redundantCopies - unsettled.map(log.total).reduce(0, +)
        return valueCount > 0 ? Double(max(0, copyCount)) / Double(valueCount) : nil
    }

    /// Returns the accepted values as ranges with equal holders, ascending. The oldest values,
    /// which every live node is known to hold, form one range in constant time. Of the later
    /// values, only the newest `limit` are included.
    func heldRanges(limit: Int) -> [HeldRange] {
        let ledger = measurements.ledger

        // All live nodes hold the values before `firstOpen`, so these form a single range. That
        // does not apply to real nodes, whose reads may not have shown even old values.
        let settledCount = self is SimulatedCluster ? min(ledger.firstOpen, ledger.valueCount) : 0
        var ranges: [HeldRange] = []
        if settledCount > 0 {
            ranges = [
                HeldRange(values: 0...settledCount - 1, holders: ledger.holders(of: ValueID(0)))
            ]
        }

        for index in max(settledCount, ledger.valueCount - limit)..<ledger.valueCount
        where ledger.isAccepted(ValueID(index)) {
            ranges.add(spread(of: ValueID(index)))
        }
        return ranges
    }
}
