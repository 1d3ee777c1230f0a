/// The handling of messages from other nodes.
///
/// One node, the hub, receives reports of new entries (values with their origin and sequence
/// number). The other nodes, the spokes, receive its batches. A spoke's entry is `queuedEntries` until it
/// is reported, and then `unacknowledged`, normally until it comes back in a batch.
///
/// A batch also has a *receipt* for each report that has reached the hub since the previous batch.
/// A receipt names no entries. It says how long the report waited at the hub for the batch, so that
/// the spoke can work out the round-trip time.
///
/// The hub numbers its batches, and a spoke's `gaps` are the numbers that it has missed. The gaps
/// are *uncertain* if it may lack entries without knowing of a missed batch. In either case the
/// spoke *compares* version vectors, which are summaries of a node's entries. A vector in a message
/// is called a `request`, because it asks for all entries that are not in it:
///
///     spoke ── report: the spoke's vector ─────────────────────────────────────────▶ hub
///     spoke ◀─ answer: what the spoke lacks, and the hub's vector if it lacks any ── hub
///     spoke ── next report: what the hub lacks ────────────────────────────────────▶ hub
///
/// A spoke runs a *time-out* while it awaits an acknowledgement or an answer. If it expires and the
/// hub is silent, the spokes take *turns* to replace the hub (`isWaitingToTakeOver`). `cancelTimeoutAndTakeover`
/// cancels both the time-out and the wait for a turn. Apart from that, each node has a *sending
/// plan*: the time of its next batch or report, which `scheduleNextSend` chooses.
///
/// Optionally, the nodes also run anti-entropy, a `VectorExchange`: periodic comparisons with
/// random peers.
extension HubNode {
    /// The cap on a sample of the round-trip time.
    private static let maxRoundTrip = TimeSpan.seconds(2)
    /// An upper bound on the numbers in messages, so that sums cannot overflow.
    private static let numberLimit = 1 << 53

    /// Decodes a message of anti-entropy or of the hub protocol, and handles it.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        let hasValidNumbers = controlMessage.numbers.allSatisfy((0..<Self.numberLimit).contains)
        let isAntiEntropy =
            hasVectorAntiEntropy && VectorMessage.Verb(rawValue: controlMessage.verb) != nil

        if hasValidNumbers, isAntiEntropy,
            let message = VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else if hasValidNumbers,
            let message = HubMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else {
            // The message is malformed or of another protocol. That includes a message of
            // anti-entropy if this node runs none. Without decoding it, the node does not know the
            // origins of its values. So it treats the new values as its own, and becomes their
            // origin.
            learnAndTake(values, from: source, on: &host)
        }
    }

    /// Handles a message of anti-entropy. The hub relays the entries that it learns in this way.
    private mutating func receive(
        _ message: VectorMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        if case .tell(let entries, _) = message {
            learn(entries, from: source, relays: isHub, on: &host)
        }
        vectorExchange?.answer(message, from: source, log: log, on: &host)
        if isHub { scheduleNextSend(on: &host) }
    }

    private mutating func receive(
        _ message: HubMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        followIfHigher(message.leadership, on: &host)

        // The hub relays all new entries. A spoke relays the entries of a report, because a node
        // that cannot reach the hub sends its report on a detour through another spoke.
        learn(message.entries, from: source, relays: isHub || message.isReport, on: &host)

        switch message.body {
        case .report(let report): receiveReport(report, from: source, on: &host)
        case .batch(let batch):
            if source == leadership.hub { receiveBatch(batch, of: message.entries, on: &host) }
        case .answer(let answer): receiveAnswer(answer, from: source, on: &host)
        case .hello:
            // The sender has restarted, and repeats that news until it gets a `welcome`.
            receiveHello(from: source, on: &host)
        case .welcome:
            // The sender has heard of this node's restart.
            restartAnnouncement.acknowledge(by: source)
        case nil:
            // This version does not know the type of the message.
            break
        }
        scheduleNextSend(on: &host)
    }

    /// Stores the entries that are new. With `relays`, they also go into the next batch or report.
    private mutating func learn(
        _ entries: [SequencedValue], from source: NodeID, relays: Bool,
        on host: inout some NodeHost
    ) {
        for entry in entries where log.insert(entry) {
            _ = host.learn(entry.value, from: source)
            vectorExchange?.record(entry)
            if relays { queuedEntries.append(entry) }
        }
    }

    /// Follows another hub if it outranks the current hub: by a higher term, or else a lower ID.
    mutating func followIfHigher(_ other: Leadership, on host: inout some NodeHost) {
        guard other > leadership else { return }
        leadership = other
        followingSince = host.now

        // Forget the previous hub. This node and the new hub may have received different batches
        // from it, so the gaps start out uncertain, which makes a spoke compare vectors.
        gaps = BatchGaps(isUncertain: true)
        roundTrip = Self.initialRoundTrip
        latestBatchArrival = nil
        batchCount = 0
        latestBatchTime = nil
        reportsAwaitingReceipt = []
        isHubIdle = false

        // The entries that the previous hub has not acknowledged go to the new hub.
        requeueUnacknowledged()
        forgetNextSendTime()
        isAwaitingVectorAnswer = false
        cancelTimeoutAndTakeover(on: &host)
    }

    /// Queues the unacknowledged entries to be sent again, ahead of the pending entries.
    private mutating func requeueUnacknowledged() {
        queuedEntries = unacknowledged + queuedEntries
        unacknowledged = []
    }

    // MARK: Reports and their answers

    /// Notes a report for a receipt if this node is the hub, and answers the report's vector.
    private mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        if isHub { reportsAwaitingReceipt.append((source, report.number, host.now)) }
        guard let vector = report.request else { return }

        // Answer with the entries that the sender lacks. With anti-entropy, `vectorExchange` keeps
        // a budget of bytes for each peer, and returns an empty list once that is spent. Without
        // anti-entropy, `vectorExchange` is nil, and no budget applies.
        let missing =
            vectorExchange?.serveRequest(vector, of: source, log: log, on: &host)
            ?? log.entries(missingFrom: vector)

        // An answer has the same fields as a report. It includes this node's own vector if the
        // sender has entries that this node lacks.
        let ownRequest = log.vectorIfLackingEntries(for: vector)
        let answer = HubMessage.Report(number: report.number, request: ownRequest)
        host.send(message(.answer(answer), carrying: missing), to: source)
    }

    /// Ends a comparison of vectors. If the sender lacks entries, they go into the next report.
    private mutating func receiveAnswer(
        _ answer: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        // An answer has the number of its report, which is the time of that report. Ignore the
        // answers to reports from before a change of hub or a restart.
        guard answer.number >= Self.number(ofReportAt: followingSince) else { return }

        // The sender has received the report, and relays its new entries even if it is a spoke. So
        // stop waiting for all reported entries. This is optimistic: a later report, for example,
        // may have been lost. The hub then lacks entries until another comparison. The hub's next
        // batch without entries triggers one (`checkAgreement`), but a busy hub sends no such batch
        // until it falls idle.
        unacknowledged = []
        isAwaitingVectorAnswer = false

        // Closing the gaps means that this node stops asking for the missed batches. The hub's
        // answer has their entries, but a spoke's answer may not. So a spoke's answer closes the
        // gaps only with anti-entropy, whose later exchanges bring the rest.
        let isFromHub = source == leadership.hub
        if isFromHub || hasVectorAntiEntropy { gaps.close() }

        // The hub's answer cancels the time-out and resets the count of failed reports, which ends
        // the detours. A spoke's answer does neither: the hub may still be out of reach.
        if isFromHub { cancelTimeoutAndTakeover(on: &host) }

        // Report all entries that the sender lacks. They can replace `queuedEntries`, because `log` has
        // the pending entries too.
        //
        // The byte limit does not apply here. It guards against sending values again and again to a
        // peer that cannot receive them, and this peer has just received a report.
        if let vector = answer.request { queuedEntries = log.entries(missingFrom: vector) }
    }

    // MARK: Batches

    /// Handles a batch of the current hub, whose `entries` the node has already learned.
    private mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], on host: inout some NodeHost
    ) {
        gaps.recordArrival(ofBatch: batch.number)
        let oldestUnacknowledgedBefore = unacknowledged.first
        acknowledge(entries)

        let hasReceipt = readReceipts(batch.receipts, on: &host)
        if !hasReceipt { requeueIfReportIsOverdue(at: host.now) }

        // A hub with nothing to relay sends an occasional *heartbeat*: a batch without entries.
        let isHeartbeat = entries.isEmpty
        if isHeartbeat { checkAgreement(withHubFingerprint: batch.fingerprint) }

        // The hub is alive, so stop waiting for a turn to replace it. A hub that sends heartbeats
        // is *idle*: its batches are rare, so it may be silent for longer, and reports need not be
        // timed to meet its next batch.
        latestBatchArrival = host.now
        isHubIdle = isHeartbeat
        isWaitingToTakeOver = false

        // Stop the time-out if nothing is outstanding. Restart it if the entry that has waited
        // longest is no longer waiting.
        if unacknowledged.isEmpty && !isAwaitingVectorAnswer {
            cancelTimeoutAndTakeover(on: &host)
        } else if unacknowledged.first != oldestUnacknowledgedBefore {
            startTimeout(on: &host)
        }

        // A report is timed to reach the hub just before a batch leaves. The times of the batches
        // may have shifted, so forget the planned time of the next report; `scheduleNextSend` picks again.
        forgetNextSendTime()
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(_ entries: [SequencedValue]) {
        guard !unacknowledged.isEmpty || !queuedEntries.isEmpty else { return }

        // A vector stores ranges of sequence numbers, so it holds exactly the given entries.
        let relayed = VersionVector(of: entries)
        unacknowledged.removeAll(where: relayed.contains)

        // Anti-entropy can take an entry to the hub before this node has reported it. The hub
        // relays an entry only once, so no batch would acknowledge a later report of that entry.
        if hasVectorAntiEntropy { queuedEntries.removeAll(where: relayed.contains) }
    }

    /// Updates `roundTrip` from the receipt for this node's latest report. Returns false if
    /// `receipts` does not contain that receipt.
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

            // With too low an estimate, a report misses its batch and waits a whole interval. So
            // adopt a higher sample at once, but move only a quarter of the way to a lower sample.
            roundTrip = sample > roundTrip ? sample : (roundTrip * 3 + sample) / 4
        }
        return hasReceipt
    }

    /// Handles a batch without a receipt for the latest report.
    ///
    /// A report that is younger than a round trip may have reached the hub after the batch left, so
    /// the node keeps waiting. An older report was either lost, or its receipt was in an earlier
    /// batch. In both cases, entries that are still unacknowledged are sent again.
    private mutating func requeueIfReportIsOverdue(at now: Instant) {
        guard let latestReportTime else { return }

        // `roundTrip` is an estimate. A slack of 40 ms (`timingMargin` is a fixed 20 ms) keeps a slightly
        // slower report from seeming lost.
        let slack = Self.timingMargin * 2
        let hadTimeToArrive = now > latestReportTime + roundTrip + slack
        if hadTimeToArrive { requeueUnacknowledged() }
    }

    /// Handles a heartbeat, a batch without entries, which means that the hub has relayed every
    /// report that it received. Equal fingerprints (hashes of the vectors) show that the hub and
    /// this node have the same entries. Otherwise the node has to compare vectors with the hub.
    private mutating func checkAgreement(withHubFingerprint fingerprint: Int) {
        let agreesWithHub = fingerprint == log.vector.fingerprint
        if agreesWithHub { unacknowledged = [] }
        gaps.mayHaveUnknownGaps = !agreesWithHub
    }
}
