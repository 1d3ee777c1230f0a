/// A spoke's estimate of the round trip to the hub and of the hub's rhythm. It decides when a
/// report should leave, and when a report or a batch is overdue.
struct ReportTiming: Sendable {
    /// The guess for `roundTrip` at the start, and after a change of hub.
    private static let initialRoundTrip = TimeSpan.milliseconds(250)
    private static let maxRoundTrip = TimeSpan.seconds(2)

    /// The round-trip time to the hub; a guess until the hub has said how long a report waited.
    private var roundTrip = initialRoundTrip
    /// The time at which the node sent its latest report, to this hub or an earlier one.
    private var latestReportTime: Instant?
    /// The arrival of the hub's latest batch, with or without values; nil before the first.
    private var latestBatchArrival: Instant?
    /// True if that batch was a heartbeat.
    private var isHubIdle = false

    var hasHeardFromHub: Bool { latestBatchArrival != nil }

    // MARK: Measuring

    mutating func recordReport(at now: Instant) { latestReportTime = now }

    mutating func recordBatch(isHeartbeat: Bool, at now: Instant) {
        latestBatchArrival = now
        isHubIdle = isHeartbeat
    }

    mutating func recordChangeOfHub() {
        roundTrip = Self.initialRoundTrip
        latestBatchArrival = nil
        isHubIdle = false
    }

    /// Updates the round trip from the hub's receipt for the latest report of this node, `id`.
    /// Returns false if there is no such receipt.
    @inline(__always)
    mutating func readReceipts(_ receipts: [HubMessage.Receipt], for id: NodeID, at now: Instant)
        -> Bool
    {
        var hasReceipt = false
        for receipt in receipts where receipt.source == id {
            guard let latestReportTime,
                receipt.reportNumber == HubMessage.Report.number(sentAt: latestReportTime)
            else { continue }
            hasReceipt = true

            // Cap the sample, because the batch may also have waited here while this node was
            // paused.
            let elapsed: TimeSpan = now - latestReportTime
            let sample = min(elapsed - receipt.wait, Self.maxRoundTrip)

            // With too low an estimate, a report can miss its batch and wait a whole interval. So
            // adopt a higher sample at once, but move only a quarter of the way to a lower sample.
            roundTrip = sample > roundTrip ? sample : (roundTrip * 3 + sample) / 4
        }
        return hasReceipt
    }

    // MARK: Planning

    /// Returns when to report, so as to reach the hub just before a batch leaves.
    ///
    /// The batches of a busy hub are expected here at `latestBatchArrival` plus whole intervals.
    /// The report must travel to the hub, and the batch must travel back. To be in a batch, a
    /// report should leave a `lead` of a round trip and a margin before that batch arrives here:
    ///
    ///     ────┬────────────────────┬───────────┬─────── lead ───────┬────▶ time at this node
    ///     latestBatchArrival    earliest     result          a batch arrives
    ///
    /// `headStart` lengthens the lead; see `NodeHost.headStart`.
    func nextReportTime(after now: Instant, batchInterval: TimeSpan, headStart: TimeSpan) -> Instant
    {
        // Keep a distance from the previous report.
        let margin = HubSettings.timingMargin
        let minSpacing = isHubIdle ? margin : max(batchInterval / 2, margin)
        let earliest = latestReportTime.map { max(now, $0 + minSpacing) } ?? now

        // The next batch cannot be predicted before the first batch, at an idle hub, or without an
        // interval. In those cases, and if the next batch is overdue, report as early as possible.
        guard let latestBatchArrival, !isHubIdle, batchInterval > .zero else { return earliest }
        let isBatchOverdue = now >= latestBatchArrival + batchInterval + roundTrip
        if isBatchOverdue { return earliest }

        // If the report left at `earliest`, a batch with it could be back at `soonestReturn`.
        let lead = roundTrip + margin + headStart
        let soonestReturn = earliest + lead

        // Delay the report until that moment falls on the arrival of a batch. If batches arrive at
        // 0, 500 and 1000 ms, a return at 520 ms is 20 ms past a batch, so the delay is 480 ms.
        let pastBatch =
            (soonestReturn - latestBatchArrival).microseconds % batchInterval.microseconds
        let delay: TimeSpan = pastBatch > 0 ? batchInterval - .microseconds(pastBatch) : .zero
        return earliest + delay
    }

    // MARK: Time-outs

    /// Returns true if a batch that arrives `now` should have a receipt for the latest report. A
    /// report that is younger than a round trip may have reached the hub after the batch left.
    func isReceiptOverdue(at now: Instant) -> Bool {
        guard let latestReportTime else { return false }

        // `roundTrip` is an estimate, and a slightly slower report should not seem lost.
        let slack = HubSettings.timingMargin * 2
        return now > latestReportTime + roundTrip + slack
    }

    /// Returns the time within which a report should be acknowledged: the longest wait for a batch,
    /// a round trip, and some slack. More slack means fewer needless retries, but a slower
    /// failover.
    func reportTimeout(batchInterval: TimeSpan) -> TimeSpan {
        let slack: TimeSpan = batchInterval / 4 + .milliseconds(100)
        return batchInterval + roundTrip + slack
    }

    /// Returns true if the hub's next batch is overdue, or if none has arrived. An idle hub gets
    /// more time, because it sends only an occasional heartbeat.
    func isHubSilent(at now: Instant, settings: HubSettings) -> Bool {
        guard let latestBatchArrival else { return true }
        let timeout = reportTimeout(batchInterval: settings.batchInterval)
        return now > latestBatchArrival + timeout + (isHubIdle ? settings.heartbeatInterval : .zero)
    }

    /// The length of a turn in the failover. It must let the first batch of the preceding candidate
    /// arrive here, which is assumed to take half the round trip to the hub.
    var failoverTurn: TimeSpan {
        let slack = HubSettings.timingMargin * 2
        return roundTrip / 2 + slack
    }
}
