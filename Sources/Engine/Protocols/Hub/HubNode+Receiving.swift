/// The handling of messages from other nodes.
///
/// One node, the hub, receives reports of new entries (values with their origin and sequence
/// number). The other nodes, the spokes, receive its batches. A spoke's entry is queued until it is
/// reported, and then unacknowledged until it comes back in a batch. While the spoke waits for the
/// hub, a time-out runs, after which it reports again or takes over as the hub.
///
/// A spoke that may have missed a batch has `gaps`. To close them, it compares version vectors,
/// which summarize a node's entries. A vector in a message requests all entries that it lacks:
///
///     spoke ── report: the spoke's vector ─────────────────────────────────────────▶ hub
///     spoke ◀─ answer: what the spoke lacks, and the hub's vector if it lacks any ── hub
///     spoke ── next report: what the hub lacks ────────────────────────────────────▶ hub
///
/// Optionally, the nodes also run anti-entropy (`vectorExchange`): periodic comparisons with random
/// peers.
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
            // The message is malformed, or of a protocol that this node does not run. The origins
            // of its values are unknown, so this node becomes the origin of those that are new.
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
        case .hello: receiveHello(from: source, on: &host)
        case .welcome: restartAnnouncement.acknowledge(by: source)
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
        // from it, so a spoke has to compare vectors.
        gaps = BatchGaps(mayHaveUnknownGaps: true)
        roundTrip = Self.initialRoundTrip
        latestBatchArrival = nil
        batchCount = 0
        latestBatchSendTime = nil
        reportsAwaitingReceipt = []
        isHubIdle = false

        // The entries that the previous hub has not acknowledged go to the new hub.
        requeueUnacknowledged()
        forgetNextSendTime()
        isAwaitingVectorAnswer = false
        cancelTimeoutAndTakeover(on: &host)
    }

    /// Puts the unacknowledged entries back at the front of the queue.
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

        // Answer with the entries that the sender lacks. With anti-entropy, each peer has a budget
        // of bytes, and the list is empty once that is spent.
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

        // Assume that all reported entries have arrived. If a later report was lost, the next
        // comparison repairs that (see `checkAgreement`).
        unacknowledged = []
        isAwaitingVectorAnswer = false

        if source == leadership.hub {
            gaps.close()
            cancelTimeoutAndTakeover(on: &host)
        } else if hasVectorAntiEntropy {
            // A spoke's answer may lack some of the missed entries, but anti-entropy brings those.
            gaps.close()
        }

        // Report all entries that the sender lacks. They can replace the queue, because `log` has
        // the queued entries too.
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

        latestBatchArrival = host.now
        isHubIdle = isHeartbeat

        // The hub is alive.
        isWaitingToTakeOver = false

        // Stop the time-out if nothing is outstanding. Restart it if the entry that has waited
        // longest is no longer waiting.
        if unacknowledged.isEmpty && !isAwaitingVectorAnswer {
            cancelTimeoutAndTakeover(on: &host)
        } else if unacknowledged.first != oldestUnacknowledgedBefore {
            startTimeout(on: &host)
        }

        // Reports are timed by the arrival of the latest batch, so the next must be planned again.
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

        // `roundTrip` is an estimate, and a slightly slower report should not seem lost.
        let slack = Self.timingMargin * 2
        let hadTimeToArrive = now > latestReportTime + roundTrip + slack
        if hadTimeToArrive { requeueUnacknowledged() }
    }

    /// Checks the fingerprint in a heartbeat, a hash of the hub's vector. If it differs from this
    /// node's, the two have different entries, and the next report compares vectors.
    private mutating func checkAgreement(withHubFingerprint fingerprint: Int) {
        let agreesWithHub = fingerprint == log.vector.fingerprint
        if agreesWithHub { unacknowledged = [] }
        gaps.mayHaveUnknownGaps = !agreesWithHub
    }
}
