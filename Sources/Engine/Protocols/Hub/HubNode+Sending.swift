/// The batches of the hub, the reports of the other nodes (the spokes), and the timing of both.
///
/// A spoke reports its `pending` entries, which are values with their origin and sequence number,
/// to the hub. A busy hub relays them to all nodes in one batch per `interval`, with a receipt for
/// each report. An idle hub sends heartbeats: batches without values. `isHubIdle` says that the
/// latest batch was a heartbeat: at the hub the latest that it sent, at a spoke the latest
/// received.
///
/// A spoke's `gaps` record the batches that it has, or may have, missed. To close them, it
/// *compares*: it includes its version vector, a summary of its entries, in a report, and the
/// answer brings the entries that it lacks.
extension HubNode {
    // MARK: When to send

    /// Schedules the next message, unless an earlier send is already scheduled.
    mutating func schedule(on host: inout some NodeHost) {
        let next =
            isHub ? batchTime(host.now) : reportTime(host.now, headStart: host.headStart)
        guard let time = next else { return }
        if let sendingTime, sendingTime <= time { return }
        sendingTime = time
        host.set(Timer.sending, at: time)
    }

    /// Lets the next `schedule` choose any time, even one that is later than the present plan.
    mutating func discardSendingPlan() { sendingTime = nil }

    /// Returns when the hub should send its next batch or, if nothing is pending, a heartbeat.
    private func batchTime(_ now: Instant) -> Instant {
        let previous = latestBatchTime ?? now
        if pending.isEmpty { return previous + heartbeatInterval }
        if pending.count >= Self.largestBatch { return now }

        // Wait a moment for further reports. If the previous batch had values, also wait until a
        // whole interval has passed since that batch.
        let earliest = now + min(Self.margin, interval)
        let wasIdle = latestBatchTime == nil || isHubIdle
        return wasIdle ? earliest : max(earliest, previous + interval)
    }

    /// Returns when to send a report so that it arrives just before a batch; nil if none is needed.
    ///
    /// The batches of a busy hub arrive here at `latestBatchArrival` plus whole intervals. The
    /// report must travel to the hub, and the batch must travel back. To be in a batch, a report
    /// must therefore leave a `lead` of a round trip and a margin before that batch arrives here:
    ///
    ///     ────┬────────────────────┬───────────┬─────── lead ───────┬────▶ time at this node
    ///     latestBatchArrival    earliest     result          a batch arrives
    ///
    /// `headStart` is the host's additional margin for real nodes that run late.
    private func reportTime(_ now: Instant, headStart: TimeSpan) -> Instant? {
        guard !pending.isEmpty || wantsToCompare else { return nil }
        if pending.count >= Self.largestBatch { return now }

        // Keep a distance from the previous report.
        let minSpacing = isHubIdle ? Self.margin : max(interval / 2, Self.margin)
        let earliest = latestReportTime.map { max(now, $0 + minSpacing) } ?? now

        // The next batch cannot be predicted before the first batch, at an idle hub, or without an
        // interval. In those cases, and if the next batch is overdue, report as early as possible.
        guard let latestBatchArrival, !isHubIdle, interval > .zero else { return earliest }
        let isBatchOverdue = now >= latestBatchArrival + interval + roundTrip
        if isBatchOverdue { return earliest }

        // Find the first batch that a report can still catch, and leave just in time for it. With
        // batches arriving at 0, 500 and 1000 ms and a lead of 120 ms, the moments to leave are 380
        // and 880 ms. If `earliest` is 400 ms, it has missed the first by 20 ms, and waits 500 - 20
        // ms.
        let lead = roundTrip + Self.margin + headStart
        let missedBy = (earliest + lead - latestBatchArrival).microseconds % interval.microseconds
        return earliest + (missedBy > 0 ? interval - .microseconds(missedBy) : .zero)
    }

    /// True if the next report should include the node's version vector, because the node may have
    /// missed a batch or a report has timed out.
    private var wantsToCompare: Bool {
        // One comparison at a time. An answer, a time-out or a change of hub clears this flag.
        if isComparing { return false }

        // After a time-out, the node retries. With anti-entropy, which compares vectors with random
        // peers anyway, it does so only if it has entries to send.
        let leavesRetryToAntiEntropy = exchangesVectors && pending.isEmpty
        let isRetrying = failedReportCount > 0 && !leavesRetryToAntiEntropy
        return !gaps.areClosed || isRetrying
    }

    // MARK: Sending

    /// Sends the message that is due, and schedules the next.
    mutating func sendBatchOrReport(on host: inout some NodeHost) {
        discardSendingPlan()
        if isHub { sendBatch(on: &host) } else { sendReport(on: &host) }
        schedule(on: &host)
    }

    /// Sends the pending entries and the receipts to all other nodes.
    mutating func sendBatch(on host: inout some NodeHost) {
        let now = host.now
        isHubIdle = pending.isEmpty

        // A heartbeat carries a hash of the hub's vector, by which a spoke checks that it has the
        // same entries. While values are flowing, the vectors differ even without a loss, so the
        // spokes ignore this field in other batches, and 0 merely fills it.
        let fingerprint = isHubIdle ? log.vector.fingerprint : 0
        let batch = HubMessage.Batch(
            number: batchCount, fingerprint: fingerprint,
            receipts: reportsAwaitingReceipt.map { source, number, arrival in
                HubMessage.Receipt(source: source, reportNumber: number, wait: now - arrival)
            })

        let content = message(.batch(batch), carrying: pending)
        for node in (0..<nodeCount).lazy.map(NodeID.init) where node != id {
            host.send(content, to: node)
        }

        pending = []
        reportsAwaitingReceipt = []
        batchCount += 1
        latestBatchTime = now
    }

    /// Sends the pending entries towards the hub, and starts the time-out unless it is running.
    private mutating func sendReport(on host: inout some NodeHost) {
        let compares = wantsToCompare
        guard !pending.isEmpty || compares else { return }

        let report = HubMessage.Report(
            number: Self.number(ofReportAt: host.now), request: compares ? log.vector : nil)
        host.send(message(.report(report), carrying: pending), to: reportReceiver)

        unacknowledged += pending
        pending = []
        latestReportTime = host.now
        isComparing = isComparing || compares
        if !isTimeoutRunning { startTimeout(on: &host) }
    }

    /// The node that gets the next report: the hub or, after two failed reports, a detour.
    ///
    /// The hub's batches may arrive although reports do not reach the hub. Another spoke can then
    /// pass the entries on. Each further failure tries the next ID, with the hub in place of this
    /// node's own.
    private var reportReceiver: NodeID {
        guard failedReportCount > 1 else { return leadership.hub }
        let detour = NodeID((id.index + failedReportCount) % nodeCount)
        return detour == id ? leadership.hub : detour
    }

    /// Returns the number of a report: the time of its sending. Unlike a counter, the time does not
    /// start again when the node restarts.
    static func number(ofReportAt time: Instant) -> Int { Int(time.microseconds) }

    /// Returns an encoded message, which also names the hub that this node follows.
    func message(_ body: HubMessage.Body, carrying entries: [SequencedValue] = [])
        -> Message.Content
    {
        HubMessage.content(body, carrying: entries, under: leadership)
    }
}
