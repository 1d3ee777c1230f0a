/// The statistics that reports and the dashboard read from the measurements. A *period* is the part
/// of a run between two changes of settings; see `PeriodLog`.
extension Measurements {
    /// The results that Maelstrom's checker would report now. O(values x nodes).
    public var workload: SetFullResults { checker.results(holders: ledger.holders) }

    /// Returns the checker's results for a ledger that only counts, taking the holders from
    /// `holdings`.
    func workload(in holdings: Holdings) -> SetFullResults {
        checker.results(holders: holdings.holders)
    }

    /// Returns the statistics at `now` since topology, protocol, network or rate last changed.
    package func statistics(at now: Instant) -> RunFigures {
        var statistics = statistics(of: periods.current, openFrom: firstOpenValue, at: now)
        statistics.traffic = traffic.since(periods.endedTraffic)
        statistics.earlierMessageCount = periods.endedTraffic.serverSendCount
        statistics.earlierOperationCount = periods.endedTraffic.operationCount
        statistics.sentPerQuarterSecond = sendRate.wholeQuarters(at: now)
        return statistics
    }

    /// Returns the statistics at `now` of an earlier period.
    func statistics(of ended: PeriodLog.Ended, at now: Instant) -> RunFigures {
        var statistics = statistics(of: ended.period, openFrom: ledger.firstOpen, at: now)
        statistics.traffic = ended.traffic
        statistics.sentPerQuarterSecond = ended.sentPerQuarterSecond
        return statistics
    }

    /// Returns the statistics of the values of `period`. Those before `firstOpen` are complete.
    private func statistics(of period: RunPeriod, openFrom firstOpen: Int, at now: Instant)
        -> RunFigures
    {
        var statistics = RunFigures(
            since: period.start, propagation: period.propagation, stable: period.stable)
        statistics.deliveries = period.deliveries
        statistics.lateCount = period.lateCount
        statistics.nodeCount = participantCount
        statistics.countIfAnyNodeIsDown = ledger.countIfAnyNodeIsDown(among: period.values)
        statistics.slowestValue = period.slowest?.value

        // Add the incomplete values. The oldest may already be slower than all complete values.
        let open = period.values.clamped(to: firstOpen..<Int.max)
        guard let oldest = ledger.firstIncomplete(among: open) else { return statistics }
        let age = now - oldest.acceptedAt
        statistics.oldestIncompleteAge = age
        statistics.incompleteCount = ledger.incompleteCount(among: open)
        let longestLatency = period.slowest?.latency ?? .zero
        if age > longestLatency { statistics.slowestValue = oldest.value }
        return statistics
    }

    /// The number of nodes, without those that have been down since before the first value.
    var participantCount: Int {
        guard ledger.liveCount < ledger.nodeCount, ledger.valueCount > 0 else {
            return ledger.nodeCount
        }
        let start = ledger.spread(of: ValueID(0)).acceptedAt
        let absentCount = faults.crashes.count { $0.start <= start && $0.end == .distantFuture }
        return ledger.nodeCount - absentCount
    }

    /// The fraction of the deliveries that took place, among the nodes that were up when a value
    /// was accepted; nil if none was due.
    var deliveredShare: Double? {
        // Each value is due at all nodes but its origin and those that were down at its acceptance.
        var dueCount = ledger.acceptedCount * (ledger.nodeCount - 1)
        if crashCount > 0 {
            let times = ledger.acceptanceTimes
            for crash in faults.crashes {
                dueCount -= times.count { crash.start <= $0 && $0 < crash.end }
            }
        }

        // Deliveries to nodes that were down were not due, so they do not count here either.
        let deliveredCount = periods.deliveries.count - deliveries.catchUpCount
        return dueCount > 0 ? min(1, Double(deliveredCount) / Double(dueCount)) : nil
    }

    /// Returns the statistics since the last change.
    ///
    /// At the end of a run without changes, the stable latencies are those of Maelstrom's report,
    /// which include values that did not reach every node. Before that, only complete values are
    /// counted.
    func statistics(at now: Instant, in phase: RunPhase) -> RunFigures {
        var statistics = statistics(at: now)
        guard phase == .finished, statistics.since == .zero else { return statistics }
        statistics.stable = LatencyHistogram(ofMilliseconds: workload.stableLatencies)
        return statistics
    }
}
