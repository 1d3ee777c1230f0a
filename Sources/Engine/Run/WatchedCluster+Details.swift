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
        func hasSpread(_ value: ValueID) -> Bool? {
            // A value that a fault holds up keeps costing messages, which must not be left out.
            let state = states.state(of: value)
            let isHeldUp = state.isStranded || (state == .unknown && isCut)
            return ledger.hasArrived(value, from: start, by: end).map { $0 || isHeldUp }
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
            hasSpread(value).map { !$0 || value.index == newest } ?? false
        }

        let valueCount = traffic.broadcastCount - unsettled.count
        let copyCount = traffic.redundantCopies - unsettled.map(log.total).reduce(0, +)
        return valueCount > 0 ? Double(max(0, copyCount)) / Double(valueCount) : nil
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
