/// The statistics that the dashboard shows, computed in the same way for simulated and real nodes:
/// the cost per value, and which nodes hold which values.
extension WatchedCluster {
    /// The statistics since the last change of settings, including the cost per value.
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
        let hasActiveCut = measurements.faults.cuts.last?.period.end == .distantFuture

        // The last nodes to learn a value still forward it with their next batch. So a value has
        // caused all its messages only if it reached those nodes at least one batch interval ago.
        let batchInterval = current.broadcastProtocol.batching.interval ?? .zero
        let arrivalDeadline = now - batchInterval

        /// Returns true if the cost of `value` counts, and false if the value is still spreading.
        /// Returns nil if the value is not part of `traffic`, because it was not accepted since
        /// `start`.
        func hasSpread(_ value: ValueID) -> Bool? {
            // A value that a fault holds up keeps costing messages, which must not be left out.
            let state = states.state(of: value)
            let isHeldUp = state.isStranded || (state == .unknown && hasActiveCut)
            guard let hasArrived = ledger.hasArrived(value, from: start, by: arrivalDeadline) else {
                return nil
            }
            return hasArrived || isHeldUp
        }

        var cost = watchLog.costs.mean(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished,
            hasSpread: hasSpread)
        // While clients send requests at a rate, the redundant copies of all values are counted.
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

        // Redundant copies keep arriving after the last node has a value. If the clients' newest
        // value counted at once, the mean would dip with each new value, until its copies had
        // arrived.
        let doClientsBroadcast = current.workload.rate > 0
        let newestOfClients = doClientsBroadcast ? log.newestValues.last : nil
        let unsettled = log.newestValues.map(ValueID.init).filter { value in
            guard let isSpread = hasSpread(value) else { return false }
            return !isSpread || value.index == newestOfClients
        }

        let valueCount = traffic.broadcastCount - unsettled.count
        let copyCount = traffic.redundantCopies - unsettled.map(log.total).reduce(0, +)
        return valueCount > 0 ? Double(max(0, copyCount)) / Double(valueCount) : nil
    }

    /// Returns the accepted values in ascending ranges, where the same nodes hold all values of a
    /// range. In a simulation, the oldest values that every live node holds form one range. Of the
    /// other values, only the newest `limit` are included.
    func heldRanges(limit: Int) -> [HeldRange] {
        let ledger = measurements.ledger

        // All live nodes hold the values before `firstOpen`, so these form a single range. That
        // does not apply to real nodes, whose reads may not have shown even old values.
        let isSimulated = self is SimulatedCluster
        let settledCount = isSimulated ? min(ledger.firstOpen, ledger.valueCount) : 0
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
