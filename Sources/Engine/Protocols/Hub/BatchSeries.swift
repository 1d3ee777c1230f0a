/// The batches that a `HubNode` sends as the hub of one term: their numbers, receipts and times.
struct BatchSeries: Sendable {
    private var count = 0
    /// Nil before the first batch.
    private var latestSendTime: Instant?
    /// True if the latest batch was a heartbeat.
    private var isIdle = false
    /// The reports since the latest batch. The next batch has a receipt for each.
    private var reportsAwaitingReceipt: [(source: NodeID, number: Int, arrival: Instant)] = []

    mutating func recordReport(
        _ number: Int, from source: NodeID, at now: Instant, settings: HubSettings
    ) {
        // With hand-offs, there is a report for each value. A spoke reads only the receipt for its
        // latest report, so the others would just swell the batch.
        if settings.handsOff {
            reportsAwaitingReceipt.removeAll { $0.source == source && $0.number <= number }
        }
        reportsAwaitingReceipt.append((source, number, now))
    }

    /// Returns when the hub should send its next batch or, if nothing is queued, a heartbeat.
    func nextSendTime(after now: Instant, queuedCount: Int, settings: HubSettings) -> Instant {
        let previous = latestSendTime ?? now
        if queuedCount == 0 { return previous + settings.heartbeatInterval }
        if queuedCount >= HubSettings.earlySendEntryCount { return now }

        // Wait a moment for further reports. If the previous batch had values, also wait until a
        // whole interval has passed since that batch.
        let earliest = now + min(HubSettings.timingMargin, settings.batchInterval)
        let wasIdle = latestSendTime == nil || isIdle
        return wasIdle ? earliest : max(earliest, previous + settings.batchInterval)
    }

    /// Returns the fields of the next batch, and counts it as sent.
    mutating func nextBatch(isHeartbeat: Bool, log: OriginLog, at now: Instant) -> HubMessage.Batch
    {
        let batch = HubMessage.Batch(
            number: count, fingerprint: isHeartbeat ? log.vector.fingerprint : 0,
            receipts: reportsAwaitingReceipt.map { source, number, arrival in
                HubMessage.Receipt(source: source, reportNumber: number, wait: now - arrival)
            })

        reportsAwaitingReceipt = []
        count += 1
        latestSendTime = now
        isIdle = isHeartbeat
        return batch
    }
}
