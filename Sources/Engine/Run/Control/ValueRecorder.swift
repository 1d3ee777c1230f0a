/// Reads the trace of a simulated cluster, and keeps a `ValueRecord`, with latencies and costs, for
/// each value that is broadcast while `isRecording`.
///
/// The records serve to measure the effect of a changed setting. Two copies of a cluster, the
/// *sides*, get the same requests: one has the old setting, and one the new. Each side has a
/// recorder. The recorder's owner passes every event to `fold`, keeps `conditions` up to date, and
/// takes finished `records` from the front. The `requests` of the side with the new setting are
/// repeated on the other side.
///
/// In this type, "gossip" means anti-entropy, as opposed to the dissemination of new values.
///
/// `index(of:)` and `isGossip` only read. They are `mutating` for speed: a mutating method works in
/// place, whereas an unoptimized build may copy the whole recorder to call any other method.
struct ValueRecorder: Sendable {
    /// The state of the cluster that a new value meets.
    struct Conditions: Sendable {
        var nodeStates: [NodeState] = []
        /// True if a fault is active. A node that stays down does not count: both sides then
        /// simply have one node less.
        var hasFault = false
        /// The anti-entropy that runs beside the dissemination; nil if there is none, or if values
        /// spread by anti-entropy alone.
        var antiEntropy: AntiEntropy?
        /// True if the clients send a *stream*: values at a short fixed interval.
        var isStream = false
    }

    var conditions = Conditions()
    var isRecording = false
    /// The records that the owner has not taken yet. Their values are consecutive.
    var records: [ValueRecord] = []
    /// The requests that the owner has not taken yet. The *final reads*, with which a run ends
    /// after the clients have stopped, are left out.
    var requests: [(instant: Instant, operation: ClientOperation)] = []

    /// Maelstrom's checker, which estimates a value's *stable latency*, the time until all nodes
    /// have it, from the clients' reads.
    private var checker: SetFullChecker
    private var haveClientsStopped: Bool
    /// True if the latest delivered message was anti-entropy. In the trace, a delivery is followed
    /// by the values that the receiver learns from it.
    private var isCarrierGossip = false

    /// Creates a recorder that continues a run in `phase`, whose reads so far are in `checker`.
    init(after checker: SetFullChecker, in phase: RunPhase) {
        self.checker = checker
        haveClientsStopped = phase != .operating
    }

    /// Updates the records with the next event of the trace.
    mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .sent(let message): charge(message.content)
        case .delivered(let message): isCarrierGossip = isGossip(message.content)
        case .learned(let node, let value, let source):
            checker.learn(value, at: node)
            learn(value, at: node, from: source, instant: instant)
        case .invoked(let operation):
            checker.recordRequest(operation, at: instant)
            if isRecording { invoke(operation, at: instant) }
        case .completed(let operation): checker.recordReply(operation, at: instant)
        case .timedOut, .failed: checker.skipHistoryEvent()  // the checker only counts such an event
        case .cut, .impaired, .nodes: disturbSpreadingValues()
        case .entered(let phase): haveClientsStopped = phase != .operating
        case .dropped, .duplicated, .believed, .changed: break
        }
    }

    /// Marks all values that are still spreading as disturbed, because a fault has begun or ended.
    mutating func disturbSpreadingValues() {
        for index in records.indices where records[index].outcome == .spreading {
            records[index].outcome = .disturbed
        }
    }

    /// Returns the place of `value` in `records`; nil if it has none.
    mutating func index(of value: ValueID) -> Int? {
        let count = records.count
        guard count > 0 else { return nil }
        let index = value.index - records[0].value.index
        return index >= 0 && index < count ? index : nil
    }

    /// Records a client's request. A broadcast begins a new record, and any request counts as an
    /// operation of the newest value.
    private mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        if case .broadcast(let value) = operation.action {
            let states = conditions.nodeStates
            let liveCount = states.count { $0 != .down }
            var record = ValueRecord(
                value: value, origin: operation.node, requestedAt: instant,
                receiverCount: liveCount - 1)
            if conditions.hasFault || states[operation.node.index] != .running {
                record.outcome = .disturbed
            }
            records.append(record)
        }

        // Each side makes its own final reads, so they must not be repeated on the other side. They
        // still count as operations, for the messages per operation.
        let isFinalRead = haveClientsStopped && operation.action == .read
        if !isFinalRead { requests.append((instant, operation)) }
        if !records.isEmpty { records[records.count - 1].cost.operationCount += 1 }
    }

    /// Records that `node` has learned `value`. The first such node is the origin.
    private mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        guard let index = index(of: value), case .spreading = records[index].outcome else { return }

        if let start = records[index].acceptedAt {
            records[index].latencies.append(instant - start)
            // A node counts as reached by gossip if the last hop was gossip, or if the sender was
            // itself reached by gossip.
            //
            // If the sender is unknown, `source` is nil, and `node` stands in for it. The answer is
            // then a guess, because `isCarrierGossip` may describe an unrelated delivery.
            let sender = source ?? node
            let isByGossip = isCarrierGossip || records[index].reachedByGossip.contains(sender)
            if isByGossip { records[index].reachedByGossip.insert(node) }
            records[index].isLastByGossip = isByGossip
        } else {
            records[index].acceptedAt = instant
        }

        guard records[index].latencies.count == records[index].receiverCount else { return }
        records[index].outcome = .complete
        records[index].stableLatency = checker.stableLatency(ofComplete: value)
    }

    /// Adds a message to the cost of at most one value:
    ///
    /// * A message that disseminates no particular value, such as gossip, is charged to the newest
    ///   record.
    /// * A message that disseminates a value is charged to that value's record, or in a stream to
    ///   the newest record. If the value has no record, the message is not counted.
    ///
    /// A batch is treated as if it carried only its first value.
    private mutating func charge(_ content: Message.Content) {
        let newest = records.count - 1
        guard newest >= 0 else { return }

        guard let value = content.chargedValue else {
            records[newest].cost.messageCount += 1
            return
        }
        // First decide whether the message counts at all. Its value has no record if it began
        // before the recording, or if the owner has taken the record.
        guard let index = index(of: value) else { return }

        // Then choose the record that pays. In a stream, many values share a batch. If the batch's
        // first value paid, a few values would cost much and the others nothing. So the newest
        // value pays instead: each value then costs the messages sent until the next value begins.
        records[conditions.isStream ? newest : index].cost.messageCount += 1
    }

    /// Returns true if a message belongs to the anti-entropy that runs beside the dissemination.
    private mutating func isGossip(_ content: Message.Content) -> Bool {
        // `kind` tells only dissemination from all the rest, which is sorted out below.
        if case .dissemination = content.kind { return false }
        guard let gossip = conditions.antiEntropy else { return false }

        // A control message is a verb of the protocol with its arguments. The standard anti-entropy
        // sends plain values and digests, without one.
        if content.controlMessage == nil { return true }

        // Anti-entropy with version vectors does use verbs (`compare` and `tell`). `purpose()`
        // looks up what the protocol declares a verb to be for. Any verb for repair counts here, so
        // the protocol's other repairs are not told apart from anti-entropy.
        return gossip.usesVectors && content.purpose() == .repair
    }
}
