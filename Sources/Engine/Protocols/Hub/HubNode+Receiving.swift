/// The first steps for each message from another node: decoding it, following the hub that it
/// names, and storing its entries (values with their origin and sequence number).
///
/// One node is the hub, and the others are spokes. A spoke queues its new entries, and sends them
/// to the hub in a *report*. They are then unacknowledged until the hub relays them to all nodes in
/// a *batch*. A spoke that may have missed a batch has `gaps`. It then puts its version vector, a
/// summary of its entries, into a report, and the *answer* brings the entries that it lacks.
///
/// Optionally, the nodes also run anti-entropy (`vectorExchange`): they compare vectors with random
/// peers, in messages of another type.
extension HubNode {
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

    /// Handles a message of the hub protocol. Its `leadership` names the sender's hub.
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
            // The sender has restarted.
            receiveHello(from: source, on: &host)
        case .welcome:
            // The sender has received this node's `hello`.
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
            if relays { enqueue(entry, at: host.now) }
        }
    }

    /// Follows another hub if it outranks the current hub: by a higher term (a number that grows
    /// with each takeover) or, in the same term, by a lower ID.
    mutating func followIfHigher(_ other: Leadership, on host: inout some NodeHost) {
        guard other > leadership else { return }
        leadership = other
        followingSince = host.now

        // Forget the previous hub. This node and the new hub may have received different batches
        // from it, so a spoke has to compare vectors.
        gaps = BatchGaps(mayHaveUnknownGaps: true)
        confirmations.recordChangeOfHub(at: host.now)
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
    mutating func requeueUnacknowledged() {
        queuedEntries = unacknowledged + queuedEntries
        unacknowledged = []
    }
}
