/// The part that a value plays in the mean cost per value since some start time.
private enum CostStatus {
    /// No node has accepted the value since the start, so it is not part of the mean.
    case outOfScope
    /// It has caused only some of its messages. It is left out, or it would lower the mean.
    case spreading
    /// Its messages count.
    case counted

    /// The form in which `CostLog.meanCost` takes the status.
    var hasSpread: Bool? {
        switch self {
        case .outOfScope: nil
        case .spreading: false
        case .counted: true
        }
    }
}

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
        // A cut is a fault that blocks links. Its end is `distantFuture` while it lasts.
        let hasActiveCut = measurements.faults.cuts.last?.period.end == .distantFuture

        // The last nodes to learn a value still forward it with their next batch. So a value has
        // caused all its messages only if it reached those nodes at least one batch interval ago.
        let batchInterval = current.broadcastProtocol.batching.interval ?? .zero
        let arrivalDeadline = now - batchInterval

        func status(of value: ValueID) -> CostStatus {
            // The ledger has no answer for a value that was not accepted since `start`.
            guard let hasArrived = ledger.hasCompleted(value, from: start, by: arrivalDeadline)
            else {
                return .outOfScope
            }
            if hasArrived { return .counted }

            // A value that is held up is unfinished too. But it may stay so for long, and keeps
            // costing messages meanwhile. Leaving it out would hide that cost, so it counts. Where
            // a value's state cannot be known, as with real nodes, a cut is taken to hold it up.
            let state = states.state(of: value)
            let isHeldUp = state.isStranded || (state == .unknown && hasActiveCut)
            return isHeldUp ? .counted : .spreading
        }

        // `meanCost` divides the messages by the number of values, and its two flags affect that
        // number. With `isSinceChange`, the values from before the last change of settings are left
        // out. With `isOver`, each requested broadcast counts, even if no node accepted it.
        var cost = watchLog.costs.meanCost(
            of: traffic, isSinceChange: start > .zero, isOver: phase == .finished,
            hasSpread: { status(of: $0).hasSpread })

        // Suppose that values come one at a time, and that the first has caused 40 redundant
        // copies. When the second begins, the mean over all values drops to 40 / 2 = 20. To avoid
        // that drop, give such a run a mean that leaves out the new value. Other runs leave
        // `redundantCount` nil, and the dashboard then uses the mean over all values.
        let doValuesComeSingly = !current.workload.sendsAtRandomTimes
        if phase == .operating, doValuesComeSingly {
            cost?.redundantCount = settledRedundantCount(of: traffic, status: status)
        }
        return cost
    }

    /// Returns the redundant copies per value of `traffic`, without the *unsettled* values, whose
    /// copies may still be arriving; nil if no value remains.
    private func settledRedundantCount(of traffic: TrafficCounts, status: (ValueID) -> CostStatus)
        -> Double?
    {
        // The log has separate counts for the 32 `newestValues` only. An older value cannot be
        // taken out of the totals, and so counts even if it is still spreading.
        let log = watchLog.redundancy

        // A spreading value is unsettled. Redundant copies also keep arriving after the last node
        // has a value. So while the clients broadcast, the newest value stays unsettled until the
        // next value begins. That holds whether a client or the user has broadcast it.
        //
        // If the clients are off (a `rate` of 0), no next value is due. `newestOfClients` is then
        // nil, and the newest value settles as soon as it has spread.
        let doClientsBroadcast = current.workload.rate > 0
        let newestOfClients = doClientsBroadcast ? log.newestValues.last : nil
        let unsettled = log.newestValues.map(ValueID.init).filter { value in
            switch status(value) {
            case .outOfScope: false
            case .spreading: true
            case .counted: value.index == newestOfClients
            }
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

        // `firstPossiblyIncomplete` is the first value that a live node may lack, so the earlier values form a
        // single range. That does not apply to real nodes, whose reads may not have shown even old
        // values.
        let isSimulated = self is SimulatedCluster
        let settledCount = isSimulated ? min(ledger.firstPossiblyIncomplete, ledger.valueCount) : 0
        var ranges: [HeldRange] = []
        if settledCount > 0 {
            // All live nodes hold these values, and the ledger lists no node that is down as a
            // holder. So the values have the same holders, and the first can stand for them all.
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
