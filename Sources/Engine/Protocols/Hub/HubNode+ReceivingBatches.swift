/// A spoke's handling of the batches of the hub.
///
/// Each spoke (any node but the hub) queues its new entries, which are values with their origin and
/// sequence number, and sends them to the hub in a *report*. They are then `unacknowledged`, and a
/// time-out runs. The hub sends *batches* to all spokes, with these contents:
///
/// - The entries that the hub relays. An entry that comes back in this way is acknowledged.
/// - A *receipt* for each report that has arrived, by which a spoke measures the round trip.
/// - If there are no entries, a *fingerprint*: a hash that stands for all entries of the hub. Such
///   a batch is a *heartbeat*.
extension HubNode {
    /// The cap on a sample of the round-trip time.
    private static let maxRoundTrip = TimeSpan.seconds(2)

    /// Handles a batch of the current hub, whose `entries` the node has already stored.
    mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], on host: inout some NodeHost
    ) {
        let skipped = gaps.recordArrival(ofBatch: batch.number)
        confirmations.recordArrival(ofBatch: batch.number, skipped: skipped, at: host.now)
        let oldestUnacknowledgedBefore = unacknowledged.first
        acknowledge(entries, at: host.now)

        let hasReceipt = readReceipts(batch.receipts, on: &host)
        if !hasReceipt { requeueIfReportIsOverdue(at: host.now) }

        let isHeartbeat = entries.isEmpty
        if isHeartbeat { reconcile(withHeartbeat: batch) } else { compareIfOverdue(on: &host) }

        latestBatchArrival = host.now
        isHubIdle = isHeartbeat

        let stillAwaitsHub = !unacknowledged.isEmpty || isAwaitingVectorAnswer
        if stillAwaitsHub {
            // The hub is alive, so this node need not replace it. The time-out keeps running, and
            // starts afresh if the entry that had waited longest is no longer waiting.
            isWaitingToTakeOver = false
            if unacknowledged.first != oldestUnacknowledgedBefore {
                startTimeout(on: &host)

                // Under load, that happens so often that a lost answer would never time out.
                if isAwaitingVectorAnswer { confirmations.expectAnswer(at: host.now) }
            }
        } else {
            cancelTimeoutAndTakeover(on: &host)
        }

        // Reports are timed by the arrival of the latest batch, so the next must be planned again.
        forgetNextSendTime()
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(_ entries: [SequencedValue], at now: Instant) {
        if unacknowledged.isEmpty, queuedEntries.isEmpty, confirmations.isEmpty { return }

        // A version vector is a compact set of entries.
        let relayed = VersionVector(of: entries)
        unacknowledged.removeAll(where: relayed.contains)
        confirmations.confirm(entries, relayed: relayed, at: now)

        // Anti-entropy (exchanges with random peers) can take a queued entry to the hub. The hub
        // relays an entry only once, so it would not come back if this node reported it later.
        if hasVectorAntiEntropy { queuedEntries.removeAll(where: relayed.contains) }
    }

    /// Updates `roundTrip` from the hub's receipt for this node's latest report. Returns false if
    /// there is no such receipt.
    @inline(__always)
    private mutating func readReceipts(
        _ receipts: [HubMessage.Receipt], on host: inout some NodeHost
    ) -> Bool {
        var hasReceipt = false
        for receipt in receipts where receipt.source == id {
            guard let latestReportTime,
                receipt.reportNumber == Self.number(ofReportAt: latestReportTime)
            else { continue }
            hasReceipt = true

            // The round trip is the time since the report, without its wait at the hub. Cap the
            // sample, because the batch may also have waited here while this node was paused.
            let elapsed: TimeSpan = host.now - latestReportTime
            let sample = min(elapsed - receipt.wait, Self.maxRoundTrip)

            // With too low an estimate, a report can miss its batch and wait a whole interval. So
            // adopt a higher sample at once, but move only a quarter of the way to a lower sample.
            roundTrip = sample > roundTrip ? sample : (roundTrip * 3 + sample) / 4
        }
        return hasReceipt
    }

    /// Handles a batch without a receipt for the latest report.
    ///
    /// A report that is younger than a round trip may have reached the hub after the batch left, so
    /// the node keeps waiting. Once the report is clearly older, the entries that are still
    /// unacknowledged are queued again, because it may have been lost.
    private mutating func requeueIfReportIsOverdue(at now: Instant) {
        guard let latestReportTime else { return }

        // `roundTrip` is an estimate, and a slightly slower report should not seem lost.
        let slack = Self.timingMargin * 2
        let hadTimeToArrive = now > latestReportTime + roundTrip + slack
        if hadTimeToArrive { requeueUnacknowledged() }
    }

    /// Checks a heartbeat's fingerprint against this node's own. If they are equal, the hub has all
    /// of this node's entries, which acknowledges them. Otherwise the node notes a possible gap, so
    /// that its next report asks the hub to compare their entries.
    private mutating func reconcile(withHeartbeat heartbeat: HubMessage.Batch) {
        let agreesWithHub = heartbeat.fingerprint == log.vector.fingerprint
        if agreesWithHub {
            unacknowledged = []
            confirmations.confirm(upToHeartbeat: heartbeat.number)
        }
        gaps.mayHaveUnknownGaps = !agreesWithHub
    }
}
