/// The handling of messages from other nodes.
extension HubNode {
    private static let maxRoundTrip = TimeSpan.seconds(2)
    /// An upper bound on the numbers in messages, so that sums cannot overflow.
    private static let numberLimit = 1 << 53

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
        // It is unknown which nodes received the previous hub's batches.
        gaps = BatchGaps(isUncertain: true)
        roundTrip = Self.initialRoundTrip
        lastHeartbeat = nil
        batchCount = 0
        latestBatch = nil
        reports = []
        isQuiet = false
        pending = unacknowledged + pending
        unacknowledged = []
        sendingTime = nil
        isComparing = false
        stopWaiting(on: &host)
    }

    private mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        if isHub { reports.append((source, report.number, host.now)) }
        guard let vector = report.request else { return }

        let missing =
            vectorExchange?.entries(missingFrom: vector, of: source, log: log, on: &host)
            ?? log.entries(missingFrom: vector)
        let answer = HubMessage.Report(number: report.number, request: log.request(for: vector))
        host.send(message(.answer(answer), carrying: missing), to: source)
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(_ entries: [SequencedValue]) {
        guard !unacknowledged.isEmpty || !pending.isEmpty else { return }
        let relayed = VersionVector(of: entries)

        unacknowledged.removeAll(where: relayed.contains)
        // An exchange can overtake a report, and the hub would not relay its entries again.
        if exchangesVectors { pending.removeAll(where: relayed.contains) }
    }

    private mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], on host: inout some NodeHost
    ) {
        gaps.note(batch.number)
        let oldest = unacknowledged.first
        acknowledge(entries)

        var isReceived = false
        for receipt in batch.receipts where receipt.source == id {
            guard let latestReport, receipt.reportNumber == Self.number(ofReportAt: latestReport)
            else { continue }
            isReceived = true
            // Cap the sample: the batch may have waited while this node was paused.
            let elapsed: TimeSpan = host.now - latestReport
            let time = min(elapsed - receipt.wait, Self.maxRoundTrip)
            // A late report waits a whole interval, so raise the estimate fast and lower it slowly.
            roundTrip = time > roundTrip ? time : (roundTrip * 3 + time) / 4
        }
        if !isReceived, let latestReport, host.now > latestReport + roundTrip + Self.margin * 2 {
            // The latest report was lost, unless an earlier batch acknowledged it. Retry the rest.
            pending = unacknowledged + pending
            unacknowledged = []
        }
        if entries.isEmpty {
            // A heartbeat means that the hub has relayed every report that it received.
            if batch.fingerprint == log.vector.fingerprint {
                unacknowledged = []
                gaps.isUncertain = false
            } else {
                gaps.isUncertain = true
            }
        }
        lastHeartbeat = host.now
        isQuiet = entries.isEmpty
        isSuccessor = false
        if unacknowledged.isEmpty && !isComparing {
            stopWaiting(on: &host)
        } else if unacknowledged.first != oldest {
            wait(on: &host)
        }
        // The hub's phase may have changed.
        sendingTime = nil
    }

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
}
