/// The statistics that reports and the dashboard read from the measurements.
///
/// A *period* is the part of a run between two changes of settings; see `PeriodLog`. A value is
/// *accepted* when its first node learns it, and is *complete* while every live node holds it.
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
            of: periods.current, completeBelow: firstPossiblyIncompleteInPeriod, at: now)

        // The traffic of the current period is that of the whole run without the ended periods.
        statistics.traffic = traffic.since(periods.endedTraffic)
        statistics.earlierMessageCount = periods.endedTraffic.serverSendCount
        statistics.earlierOperationCount = periods.endedTraffic.operationCount
        statistics.sentPerQuarterSecond = sendRate.countsPerQuarterSecond(at: now)
        return statistics
    }

    /// Returns `statistics(at:)`, but for a finished run with a single period, takes the stable
    /// latencies from Maelstrom's results. The ledger must know the holders.
    ///
    /// A value's *stable latency* lasts until the last client read that lacked it. A period records
    /// it only for complete values. Maelstrom reports it for any value that the last read showed,
    /// even if another node never got that value.
    func statistics(at now: Instant, in phase: RunPhase) -> RunFigures {
        var statistics = statistics(at: now)
        let coversWholeRun = statistics.since == .zero
        guard phase == .finished, coversWholeRun else { return statistics }
        statistics.stable = LatencyHistogram(ofMilliseconds: workload.stableLatencies)
        return statistics
    }

    /// Returns the statistics at `now` of an earlier period.
    func statistics(of ended: PeriodLog.EndedPeriod, at now: Instant) -> RunFigures {
        // Only the current period tracks its first incomplete value, so use that of the whole run.
        var statistics = valueStatistics(
            of: ended.period, completeBelow: ledger.firstPossiblyIncomplete, at: now)
        statistics.traffic = ended.traffic
        statistics.sentPerQuarterSecond = ended.sentPerQuarterSecond
        return statistics
    }

    /// Returns the statistics of the values of `period`, without its traffic.
    ///
    /// The period's values with numbers below `bound` must be complete; the search for incomplete
    /// values skips them.
    private func valueStatistics(of period: RunPeriod, completeBelow bound: Int, at now: Instant)
        -> RunFigures
    {
        var statistics = RunFigures(
            since: period.start, propagation: period.propagation, stable: period.stable)
        statistics.deliveryLatencies = period.deliveries
        statistics.lateDeliveryCount = period.lateDeliveryCount
        statistics.nodeCount = participantCount
        statistics.slowestValue = period.slowest?.value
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
            let acceptanceTimes = ledger.acceptanceTimes
            for downtime in faults.crashes {
                dueCount -= acceptanceTimes.count { downtime.start <= $0 && $0 < downtime.end }
            }
        }

        // A node that was down at the acceptance may *catch up* after its restart. Such a delivery
        // was not due, so it is subtracted.
        let deliveredCount = periods.deliveryCount - deliveryLatencies.catchUpDeliveryCount
        return dueCount > 0 ? min(1, Double(deliveredCount) / Double(dueCount)) : nil
    }
}
