/// The batches of the hub, the reports of the other nodes (the spokes), and the timing of both.
///
/// A spoke reports its queued entries, which are values with their origin and sequence number, to
/// the hub. A busy hub relays them to all nodes in one batch per `batchInterval`, with a receipt
/// for each report. An idle hub sends heartbeats: batches without values.
///
/// A spoke's `gaps` record the batches that it has, or may have, missed. To close them, it
/// *compares*: it includes its version vector, a summary of its entries, in a report, and the
/// answer brings the entries that it lacks.
extension HubNode {
    // MARK: When to send

    /// Schedules the next message, unless an earlier send is already scheduled.
    mutating func scheduleNextSend(on host: inout some NodeHost) {
        let next =
            isHub ? nextBatchTime(host.now) : nextReportTime(host.now, headStart: host.headStart)
        guard let time = next else { return }
        if let nextSendTime, nextSendTime <= time { return }
        nextSendTime = time
        host.set(Timer.sending, at: time)
    }

    /// Lets `scheduleNextSend` choose any time, even a later one than is scheduled now.
    mutating func forgetNextSendTime() { nextSendTime = nil }

    /// Returns when the hub should send its next batch or, if nothing is queued, a heartbeat.
    private func nextBatchTime(_ now: Instant) -> Instant {
        let previous = latestBatchSendTime ?? now
        if queuedEntries.isEmpty { return previous + heartbeatInterval }
        if queuedEntries.count >= Self.earlySendEntryCount { return now }

        // Wait a moment for further reports. If the previous batch had values, also wait until a
        // whole interval has passed since that batch.
        let earliest = now + min(Self.timingMargin, batchInterval)
        let wasIdle = latestBatchSendTime == nil || isHubIdle
        return wasIdle ? earliest : max(earliest, previous + batchInterval)
    }

    /// Returns when a spoke should report, to reach the hub just before a batch leaves; nil if it
    /// has nothing to report.
    ///
    /// The batches of a busy hub are expected here at `latestBatchArrival` plus whole intervals.
    /// The report must travel to the hub, and the batch must travel back. To be in a batch, a
    /// report should leave a `lead` of a round trip and a margin before that batch arrives here:
    ///
    ///     ────┬────────────────────┬───────────┬─────── lead ───────┬────▶ time at this node
    ///     latestBatchArrival    earliest     result          a batch arrives
    ///
    /// `headStart` lengthens the lead for a real process, whose timer may fire so late that the
    /// report would miss its batch. It is zero in the simulation.
    private func nextReportTime(_ now: Instant, headStart: TimeSpan) -> Instant? {
        guard !queuedEntries.isEmpty || wantsToCompare else { return nil }
        if queuedEntries.count >= Self.earlySendEntryCount { return now }

        // Keep a distance from the previous report.
        let minSpacing = isHubIdle ? Self.timingMargin : max(batchInterval / 2, Self.timingMargin)
        let earliest = latestReportTime.map { max(now, $0 + minSpacing) } ?? now

        // The next batch cannot be predicted before the first batch, at an idle hub, or without an
        // interval. In those cases, and if the next batch is overdue, report as early as possible.
        guard let latestBatchArrival, !isHubIdle, batchInterval > .zero else { return earliest }
        let isBatchOverdue = now >= latestBatchArrival + batchInterval + roundTrip
        if isBatchOverdue { return earliest }

        // If the report left at `earliest`, a batch with it could be back at `soonestReturn`.
        let lead = roundTrip + Self.timingMargin + headStart
        let soonestReturn = earliest + lead

        // Delay the report until that moment falls on the arrival of a batch. If batches arrive at
        // 0, 500 and 1000 ms, a return at 520 ms is 20 ms past a batch, so the delay is 480 ms.
        let pastBatch =
            (soonestReturn - latestBatchArrival).microseconds % batchInterval.microseconds
        let delay: TimeSpan = pastBatch > 0 ? batchInterval - .microseconds(pastBatch) : .zero
        return earliest + delay
    }

    /// True if the next report should include the node's version vector, because the node may have
    /// missed a batch or a report has timed out.
    private var wantsToCompare: Bool {
        // Only one comparison runs at a time.
        if isAwaitingVectorAnswer { return false }

        if !gaps.areClosed { return true }

        // The retry of a failed report compares as well. But a retry without entries would only
        // compare, and anti-entropy (comparisons with random peers) does that anyway if it runs.
        guard failedReportCount > 0 else { return false }
        let leavesItToAntiEntropy = queuedEntries.isEmpty && hasVectorAntiEntropy
        return !leavesItToAntiEntropy
    }

    // MARK: Sending

    /// Sends the message that is due, and schedules the next.
    mutating func sendBatchOrReport(on host: inout some NodeHost) {
        forgetNextSendTime()
        if isHub { sendBatch(on: &host) } else { sendReport(on: &host) }
        scheduleNextSend(on: &host)
    }

    /// Sends the queued entries and the receipts to all other nodes.
    mutating func sendBatch(on host: inout some NodeHost) {
        let now = host.now
        isHubIdle = queuedEntries.isEmpty

        // A heartbeat carries a hash of the hub's vector, by which a spoke checks that it has the
        // same entries. Spokes ignore this field in other batches.
        let fingerprint = isHubIdle ? log.vector.fingerprint : 0
        let batch = HubMessage.Batch(
            number: batchCount, fingerprint: fingerprint,
            receipts: reportsAwaitingReceipt.map { source, number, arrival in
                HubMessage.Receipt(source: source, reportNumber: number, wait: now - arrival)
            })

        let content = message(.batch(batch), carrying: queuedEntries)
        for node in (0..<nodeCount).lazy.map(NodeID.init) where node != id {
            host.send(content, to: node)
        }

        queuedEntries = []
        reportsAwaitingReceipt = []
        batchCount += 1
        latestBatchSendTime = now
    }

    /// Sends the queued entries towards the hub, and starts the time-out unless it is running.
    private mutating func sendReport(on host: inout some NodeHost) {
        let compares = wantsToCompare
        guard !queuedEntries.isEmpty || compares else { return }

        let report = HubMessage.Report(
            number: Self.number(ofReportAt: host.now), request: compares ? log.vector : nil)
        host.send(message(.report(report), carrying: queuedEntries), to: reportReceiver)

        unacknowledged += queuedEntries
        queuedEntries = []
        latestReportTime = host.now
        if compares {
            isAwaitingVectorAnswer = true
            confirmations.recordRequest(at: host.now)
        }
        if !isTimeoutRunning { startTimeout(on: &host) }
    }

    /// The node that gets the next report: the hub or, after two failed reports, a detour.
    ///
    /// The hub's batches may arrive although reports do not reach the hub. Another spoke can then
    /// pass the entries on. The node adds its number of failures to its own ID, so that the
    /// retries go round the nodes. Among five nodes, n1 sends to:
    ///
    ///     failures   0     1     2    3    4    5                  6
    ///     receiver   hub   hub   n3   n4   n0   hub (not itself)   n2
    private var reportReceiver: NodeID {
        guard failedReportCount > 1 else { return leadership.hub }
        let detour = NodeID((id.index + failedReportCount) % nodeCount)
        return detour == id ? leadership.hub : detour
    }

    /// Returns the number of a report: the time of its sending. Unlike a counter, the time does not
    /// start again when the node restarts.
    static func number(ofReportAt time: Instant) -> Int { Int(time.microseconds) }

    /// Returns the time at which the report with this `number` was sent.
    static func time(ofReport number: Int) -> Instant { Instant(microseconds: Int64(number)) }

    /// Returns an encoded message, which also names the hub that this node follows.
    func message(_ body: HubMessage.Body, carrying entries: [SequencedValue] = [])
        -> Message.Content
    {
        HubMessage.content(body, carrying: entries, under: leadership)
    }
}
