/// The statistics that reports and the dashboard read from the measurements.
///
/// A *period* is the part of a run between two changes of settings; see `PeriodLog`. A value is
/// *accepted* when its first node learns it, and is *complete* while every live node holds it.
/// Values are numbered in order. A `firstPossiblyIncomplete…` number says where incomplete values may begin.
///
/// The `ledger` records the *holders* of each value: the nodes that have it. For speed, a
/// simulation that nobody observes has a ledger that records only how many they are.
extension Measurements {
    /// The results that the test harness Maelstrom would now report for the broadcast workload.
    /// They are valid only if the ledger knows the holders; otherwise use `workload(in:)`.
    /// O(values x nodes).
    public var workload: SetFullResults { checker.results(holders: ledger.holders) }

    /// Returns the same results, but takes the holders from the simulation's own table, `holdings`.
    func workload(in holdings: Holdings) -> SetFullResults {
        checker.results(holders: holdings.holders)
    }

    /// Returns the statistics of the current period at `now`. This works with either kind of
    /// ledger.
    package func statistics(at now: Instant) -> RunFigures {
        var statistics = valueStatistics(
            of: periods.current, completeBelow: incompleteSearchStart, at: now)

        // The traffic of the current period is that of the whole run without the ended periods.
        statistics.traffic = traffic.since(periods.endedTraffic)
        statistics.earlierMessageCount = periods.endedTraffic.serverSendCount
        statistics.earlierOperationCount = periods.endedTraffic.operationCount
        statistics.sentPerQuarterSecond = sendRate.countsPerQuarterSecond(at: now)
        return statistics
    }

    /// Returns `statistics(at:)` with a correction for the end of the run. Observed runs use this
    /// form, because the correction needs a ledger that knows the holders.
    ///
    /// A value's *stable latency* lasts until the last client read that lacked it. A period records
    /// it when the value becomes complete, and so has none for a value that some live node never
    /// gets. The test harness Maelstrom can have one. It goes by the reads alone, and a read asks a
    /// single node: if the very last read asks a holder, the value counts as stable. So if the run
    /// is finished and had a single period, Maelstrom's latencies are used instead.
    func statistics(at now: Instant, in phase: RunPhase) -> RunFigures {
        var statistics = statistics(at: now)
        let coversWholeRun = statistics.since == .zero
        guard phase == .finished, coversWholeRun else { return statistics }
        statistics.stable = LatencyHistogram(ofMilliseconds: workload.stableLatencies)
        return statistics
    }

    /// Returns the statistics at `now` of an earlier period.
    func statistics(of ended: PeriodLog.EndedPeriod, at now: Instant) -> RunFigures {
        var statistics = valueStatistics(
            of: ended.period, completeBelow: ledger.firstPossiblyIncomplete, at: now)
        statistics.traffic = ended.traffic
        statistics.sentPerQuarterSecond = ended.sentPerQuarterSecond
        return statistics
    }

    /// Returns the statistics of the values of `period`, without its traffic.
    ///
    /// `bound` only saves time: the period's values with lower numbers are known to be complete, so
    /// the search for incomplete values skips them. `ledger.firstPossiblyIncomplete` is such a bound for any
    /// period. `incompleteSearchStart` is a tighter one, which holds only for the current period.
    private func valueStatistics(of period: RunPeriod, completeBelow bound: Int, at now: Instant)
        -> RunFigures
    {
        var statistics = RunFigures(
            since: period.start, propagation: period.propagation, stable: period.stable)
        statistics.deliveryLatencies = period.deliveries
        statistics.lateDeliveryCount = period.lateDeliveryCount
        statistics.nodeCount = participantCount
        statistics.slowestValue = period.slowest?.value

        // Count the period's values that a node which is down lacks. Such a node holds nothing, so
        // these are all accepted values of the period. The count is nil if no node is down.
        statistics.missingAtDownNodesCount = ledger.countMissingAtDownNodes(among: period.values)

        // Add the incomplete values.
        let candidates = period.values.clamped(to: bound..<Int.max)
        guard let oldest = ledger.firstIncomplete(among: candidates) else { return statistics }
        let age = now - oldest.acceptedAt
        statistics.oldestIncompleteAge = age
        statistics.incompleteCount = ledger.incompleteCount(among: candidates)

        // The oldest incomplete value may already have taken longer than any complete value.
        let longestLatency = period.slowest?.latency ?? .zero
        if age > longestLatency { statistics.slowestValue = oldest.value }
        return statistics
    }

    /// The number of nodes, without those that have been down since before the first value.
    var participantCount: Int {
        let isAnyNodeDown = ledger.liveCount < ledger.nodeCount
        guard isAnyNodeDown, ledger.valueCount > 0 else { return ledger.nodeCount }

        let firstAcceptance = ledger.spread(of: ValueID(0)).acceptedAt
        let absentCount = faults.crashes.count { $0.start <= firstAcceptance && $0.isOngoing }
        return ledger.nodeCount - absentCount
    }

    /// The share of the due deliveries that have taken place; nil if none was due. A *delivery* is
    /// the arrival of a value at one node.
    var deliveredShare: Double? {
        // Each value is due at all nodes but its origin and those that were down at its acceptance.
        var dueCount = ledger.acceptedCount * (ledger.nodeCount - 1)
        if crashCount > 0 {
            let times = ledger.acceptanceTimes
            for crash in faults.crashes {
                dueCount -= times.count { crash.start <= $0 && $0 < crash.end }
            }
        }

        // A node that was down at the acceptance may *catch up* after its restart. Such a delivery
        // was not due, so it is subtracted. Two properties of the same name give the numbers:
        //
        // * `periods.deliveries` is a histogram with one sample for each delivery of the run;
        // * `self.deliveries` is the `DeliveryLatencies`, which notices and counts the catch-ups.
        let deliveredCount = periods.deliveryLatencies.count - self.deliveryLatencies.catchUpCount
        return dueCount > 0 ? min(1, Double(deliveredCount) / Double(dueCount)) : nil
    }
}
