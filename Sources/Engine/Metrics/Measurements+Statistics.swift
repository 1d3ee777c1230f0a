/// The statistics that reports and the dashboard read from the measurements.
extension Measurements {
    // MARK: One period

    /// Returns the statistics of the current period at `now`.
    package func statistics(at now: Instant) -> RunFigures {
        var statistics = valueStatistics(
            of: periods.current, searchingFrom: firstPossiblyIncompleteInPeriod, at: now)

        statistics.traffic = traffic.since(periods.endedTraffic)
        statistics.earlierMessageCount = periods.endedTraffic.serverSendCount
        statistics.earlierOperationCount = periods.endedTraffic.operationCount
        statistics.sentPerQuarterSecond = sendRate.countsPerQuarterSecond(at: now)
        return statistics
    }

    /// Returns `statistics(at:)`, adjusted so that a finished run with a single period shows the
    /// same stable latencies as Maelstrom. The ledger must know the holders.
    ///
    /// The period has stable latencies only for complete values, whereas Maelstrom can include
    /// incomplete ones.
    func statistics(at now: Instant, in phase: RunPhase) -> RunFigures {
        var statistics = statistics(at: now)
        let coversWholeRun = statistics.since == .zero
        guard phase == .finished, coversWholeRun else { return statistics }
        statistics.stable = LatencyHistogram(ofMilliseconds: workload.stableLatencies)
        return statistics
    }

    func statistics(of ended: PeriodLog.EndedPeriod, at now: Instant) -> RunFigures {
        var statistics = valueStatistics(
            of: ended.period, searchingFrom: ledger.firstPossiblyIncomplete, at: now)
        statistics.traffic = ended.traffic
        statistics.sentPerQuarterSecond = ended.sentPerQuarterSecond
        return statistics
    }

    /// Returns the statistics of the values of `period`, without its traffic.
    ///
    /// To save time, the search for the period's incomplete values begins at the value numbered
    /// `searchStart`. The period must have no incomplete value before it.
    private func valueStatistics(
        of period: RunPeriod, searchingFrom searchStart: Int, at now: Instant
    ) -> RunFigures {
        var statistics = RunFigures(
            since: period.start, propagation: period.propagation, stable: period.stable)
        statistics.deliveryLatencies = period.deliveries
        statistics.lateDeliveryCount = period.lateDeliveryCount
        statistics.nodeCount = participantCount
        statistics.slowestValue = period.slowest?.value
        statistics.missingAtDownNodesCount = ledger.countMissingAtDownNodes(among: period.values)

        let candidates = period.values.clamped(to: searchStart..<Int.max)
        guard let oldest = ledger.firstIncomplete(among: candidates) else { return statistics }
        let age = now - oldest.acceptedAt
        statistics.oldestIncompleteAge = age
        statistics.incompleteCount = ledger.incompleteCount(among: candidates)

        // The oldest incomplete value may already have taken longer than any complete value.
        let longestLatency = period.slowest?.latency ?? .zero
        if age > longestLatency { statistics.slowestValue = oldest.value }
        return statistics
    }

    // MARK: The whole run

    /// The results that Maelstrom would now report for the broadcast workload. They are valid only
    /// if the ledger knows the holders; otherwise use `workload(in:)`. O(values x nodes).
    public var workload: SetFullResults { checker.results(holders: ledger.holders) }

    /// Returns the same results, but takes the holders from the simulation's own table, `holdings`.
    func workload(in holdings: Holdings) -> SetFullResults {
        checker.results(holders: holdings.holders)
    }

    /// The number of nodes, without those that have been down since before the first value.
    var participantCount: Int {
        let isAnyNodeDown = ledger.liveCount < ledger.nodeCount
        guard isAnyNodeDown, ledger.valueCount > 0 else { return ledger.nodeCount }

        let firstAcceptance = ledger.spread(of: ValueID(0)).acceptedAt
        let absentCount = faults.crashes.count { $0.start <= firstAcceptance && $0.isOngoing }
        return ledger.nodeCount - absentCount
    }

    /// The share of the whole run's due deliveries that have taken place; nil if none was due.
    ///
    /// A delivery is *due* unless the receiver was down when the value was accepted.
    var deliveredShare: Double? {
        let dueCount = countDueDeliveries()

        // A node that was down may *catch up* after its restart. Those deliveries were not due.
        let deliveredCount = periods.deliveryCount - deliveryStopwatch.catchUpDeliveryCount
        return dueCount > 0 ? min(1, Double(deliveredCount) / Double(dueCount)) : nil
    }

    private func countDueDeliveries() -> Int {
        var dueCount = ledger.acceptedCount * (ledger.nodeCount - 1)
        guard crashCount > 0 else { return dueCount }

        // Subtract one for each value that was accepted during a node's downtime.
        let acceptanceTimes = ledger.acceptanceTimes
        for downtime in faults.crashes {
            dueCount -= acceptanceTimes.count { downtime.start <= $0 && $0 < downtime.end }
        }
        return dueCount
    }

    // MARK: Memory

    // A watched run keeps copies of itself as checkpoints, and estimates their size with these.

    /// Estimates the number of values whose records take memory of their own, because they are not
    /// shared with `previous`, an earlier copy of these measurements.
    func copiedValueCount(since previous: Measurements) -> Int {
        // A crash updates the records of all values.
        let hasCrashedSince = crashCount != previous.crashCount
        if hasCrashedSince { return ledger.valueCount }

        // Otherwise, usually only the newest records are copied: up to about a thousand.
        let newestValueCount = 1_000
        return min(ledger.valueCount, newestValueCount)
    }

    /// The bytes of the checker that one copy of the measurements does not share with the others.
    var checkerBytes: Int { checker.unsharedBytes }
}
