/// The handling of messages from other nodes.
///
/// The hub receives reports of new entries (values with their origin and sequence number). The
/// other nodes receive its batches, which also acknowledge their reports. A report may include a
/// version vector, a summary of the sender's entries, and then gets an answer with what it lacks.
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
        let isInRange = controlMessage.numbers.allSatisfy((0..<Self.numberLimit).contains)
        let isExchange =
            exchangesVectors && VectorMessage.Verb(rawValue: controlMessage.verb) != nil

        if isInRange, isExchange,
            let message = VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else if isInRange,
            let message = HubMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else {
            // The message is from another program, so this node becomes the origin of its values.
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
        if isHub { schedule(on: &host) }
    }

    private mutating func receive(
        _ message: HubMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        follow(message.leadership, on: &host)

        // A spoke that gets a report is a detour to the hub, so it passes the entries on as well.
        learn(message.entries, from: source, relays: isHub || message.isReport, on: &host)

        switch message.body {
        case .report(let report): receiveReport(report, from: source, on: &host)
        case .batch(let batch):
            if source == leadership.hub { receiveBatch(batch, of: message.entries, on: &host) }
        case .answer(let answer): receiveAnswer(answer, from: source, on: &host)
        case .hello: receiveHello(from: source, on: &host)
        case .welcome: announcement.acknowledge(by: source)
        case nil: break
        }
        schedule(on: &host)
    }

    /// Stores the entries that are new. With `relays`, they also go into the next batch or report.
    private mutating func learn(
        _ entries: [SequencedValue], from source: NodeID, relays: Bool,
        on host: inout some NodeHost
    ) {
        for entry in entries where log.insert(entry) {
            _ = host.learn(entry.value, from: source)
            vectorExchange?.record(entry)
            if relays { pending.append(entry) }
        }
    }

    /// Follows another hub if it outranks the current hub.
    mutating func follow(_ other: Leadership, on host: inout some NodeHost) {
        guard other > leadership else { return }
        leadership = other
        followingSince = host.now

        // Forget the previous hub. It is unknown which nodes received its batches.
        gaps = BatchGaps(isUncertain: true)
        roundTrip = Self.initialRoundTrip
        lastHeartbeat = nil
        batchCount = 0
        latestBatch = nil
        reports = []
        isQuiet = false

        // The entries that the previous hub has not acknowledged go to the new hub.
        requeueUnacknowledged()
        sendingTime = nil
        isComparing = false
        stopWaiting(on: &host)
    }

    /// Queues the unacknowledged entries to be sent again, ahead of the pending entries.
    private mutating func requeueUnacknowledged() {
        pending = unacknowledged + pending
        unacknowledged = []
    }

    // MARK: Reports and their answers

    /// Notes a report for a receipt if this node is the hub, and answers the report's vector.
    private mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        if isHub { reports.append((source, report.number, host.now)) }
        guard let vector = report.request else { return }

        // With a `VectorExchange`, the answer is limited by the sender's `RepairBudget`.
        let missing =
            vectorExchange?.entries(missingFrom: vector, of: source, log: log, on: &host)
            ?? log.entries(missingFrom: vector)
        let answer = HubMessage.Report(number: report.number, request: log.request(for: vector))
        host.send(message(.answer(answer), carrying: missing), to: source)
    }

    /// Ends a comparison of vectors. If the sender lacks entries, they go into the next report.
    private mutating func receiveAnswer(
        _ answer: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        // Ignore replies to reports from before a change of hub or a restart: they are stale.
        guard answer.number >= Self.number(ofReportAt: followingSince) else { return }

        unacknowledged = []
        isComparing = false

        // Anti-entropy brings what a detour could not, or what a `RepairBudget` has held back.
        if source == leadership.hub || exchangesVectors { gaps.close() }
        if source == leadership.hub { stopWaiting(on: &host) }

        // This needs no budget, because the answer proves that its sender receives reports.
        if let vector = answer.request { pending = log.entries(missingFrom: vector) }
    }

    // MARK: Batches

    /// Handles a batch of the current hub, whose `entries` the node has already learned.
    private mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], on host: inout some NodeHost
    ) {
        gaps.note(batch.number)
        let oldestBefore = unacknowledged.first
        acknowledge(entries)

        let hasReceipt = updateRoundTrip(from: batch.receipts, on: &host)
        if !hasReceipt, let latestReport, host.now > latestReport + roundTrip + Self.margin * 2 {
            // The latest report had time to get into this batch. It was therefore lost, unless an
            // earlier batch acknowledged it.
            requeueUnacknowledged()
        }

        let isHeartbeat = entries.isEmpty
        if isHeartbeat {
            // A heartbeat means that the hub has relayed every report that it received. Equal
            // fingerprints show that the hub and this node have the same entries.
            let agreesWithHub = batch.fingerprint == log.vector.fingerprint
            if agreesWithHub { unacknowledged = [] }
            gaps.isUncertain = !agreesWithHub
        }

        // The hub is alive, so this node does not take over.
        lastHeartbeat = host.now
        isQuiet = isHeartbeat
        isSuccessor = false

        // Stop the time-out if nothing is outstanding. Restart it if the oldest entry has changed.
        if unacknowledged.isEmpty && !isComparing {
            stopWaiting(on: &host)
        } else if unacknowledged.first != oldestBefore {
            startTimeout(on: &host)
        }

        // The times of the hub's batches may have shifted, so the next report is scheduled anew.
        sendingTime = nil
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(_ entries: [SequencedValue]) {
        guard !unacknowledged.isEmpty || !pending.isEmpty else { return }
        let relayed = VersionVector(of: entries)

        unacknowledged.removeAll(where: relayed.contains)
        // An exchange can overtake a report, and the hub would not relay its entries again.
        if exchangesVectors { pending.removeAll(where: relayed.contains) }
    }

    /// Updates `roundTrip` from the receipt for this node's latest report. Returns false if
    /// `receipts` does not contain that receipt.
    @inline(__always)
    private mutating func updateRoundTrip(
        from receipts: [HubMessage.Receipt], on host: inout some NodeHost
    ) -> Bool {
        var hasReceipt = false
        for receipt in receipts where receipt.source == id {
            guard let latestReport, receipt.reportNumber == Self.number(ofReportAt: latestReport)
            else { continue }
            hasReceipt = true

            // Cap the sample: the batch may have waited while this node was paused.
            let elapsed: TimeSpan = host.now - latestReport
            let sample = min(elapsed - receipt.wait, Self.maxRoundTrip)
            // A late report waits a whole interval, so raise the estimate fast and lower it slowly.
            roundTrip = sample > roundTrip ? sample : (roundTrip * 3 + sample) / 4
        }
        return hasReceipt
    }
}
