/// Reads the trace of a simulated cluster, and keeps a `ValueRecord`, with latencies and costs, for
/// each value that is broadcast while `isRecording`.
///
/// Each `ExperimentSide` owns a recorder. It passes every event to `fold`, keeps `conditions` up to
/// date, and takes finished `records` from the front.
///
/// Some methods that only read are `mutating`, or an unoptimized build may copy the recorder.
struct ValueRecorder: Sendable {
    /// The state of the cluster that a new value meets.
    struct Conditions: Sendable {
        var nodeStates: [NodeState] = []
        /// True if a fault is active. A node that stays down does not count: both sides then
        /// simply have one node less.
        var hasFault = false
        /// Nil if there is no anti-entropy, or if values spread by it alone.
        var antiEntropy: AntiEntropy?
        /// True if the clients send a *stream*: values at a short fixed interval.
        var isStream = false
    }

    var conditions = Conditions()
    var isRecording = false
    /// The records that the owner has not taken yet. Their values are consecutive.
    var records: [ValueRecord] = []
    /// The requests that the owner has yet to take, to repeat them on the other side. The final
    /// reads are left out: each side makes its own.
    var requests: [(instant: Instant, operation: ClientOperation)] = []

    /// The source of the stable latencies.
    private var checker: SetFullChecker
    private var haveClientsStopped: Bool
    /// True if the latest delivered message was anti-entropy. In the trace, a delivery is followed
    /// by the values that the receiver learns from it.
    private var isLatestDeliveryAntiEntropy = false

    /// Creates a recorder that continues a run in `phase`, whose reads so far are in `checker`.
    init(after checker: SetFullChecker, in phase: RunPhase) {
        self.checker = checker
        haveClientsStopped = phase != .operating
    }

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent(let message): charge(message.content)
        case .delivered(let message): isLatestDeliveryAntiEntropy = isAntiEntropy(message.content)
        case .learned(let node, let value, let source):
            checker.learn(value, at: node)
            recordLearning(value, at: node, from: source, instant: instant)
        case .invoked(let operation):
            checker.recordRequest(operation, at: instant)
            if isRecording { recordRequest(operation, at: instant) }
        case .completed(let operation): checker.recordReply(operation, at: instant)
        case .timedOut, .failed: checker.skipHistoryEvent()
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
    private mutating func recordRequest(_ operation: ClientOperation, at instant: Instant) {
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

        let isFinalRead = haveClientsStopped && operation.action == .read
        if !isFinalRead { requests.append((instant, operation)) }
        if !records.isEmpty { records[records.count - 1].cost.operationCount += 1 }
    }

    private mutating func recordLearning(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        guard let index = index(of: value), case .spreading = records[index].outcome else { return }

        if let acceptedAt = records[index].acceptedAt {
            records[index].latencies.append(instant - acceptedAt)

            // A node is reached by anti-entropy if that made any hop of the value's path to it:
            // the last hop, or one on the way to `source`.
            var isByAntiEntropy = isLatestDeliveryAntiEntropy
            if let source, records[index].reachedByAntiEntropy.contains(source) {
                isByAntiEntropy = true
            }
            if isByAntiEntropy { records[index].reachedByAntiEntropy.insert(node) }
            records[index].isLastByAntiEntropy = isByAntiEntropy
        } else {
            records[index].acceptedAt = instant
        }

        guard records[index].latencies.count == records[index].receiverCount else { return }
        records[index].outcome = .complete
        records[index].stableLatency = checker.stableLatency(ofComplete: value)
    }

    /// Adds a message to the cost of its `chargedValue`, or else to that of the newest value.
    private mutating func charge(_ content: Message.Content) {
        let newest = records.count - 1
        guard newest >= 0 else { return }

        guard let value = content.chargedValue else {
            records[newest].cost.messageCount += 1
            return
        }
        // Ignore a value that began before the recording, or whose record has been taken.
        guard let index = index(of: value) else { return }

        // In a stream, many values may share a batch, and the few that lead batches would bear all
        // the cost. There, each value pays for the messages sent until the next value begins.
        records[conditions.isStream ? newest : index].cost.messageCount += 1
    }

    /// Returns true if a message belongs to the anti-entropy that runs beside the dissemination.
    private mutating func isAntiEntropy(_ content: Message.Content) -> Bool {
        if case .dissemination = content.kind { return false }
        guard let antiEntropy = conditions.antiEntropy else { return false }

        // Outside the dissemination, plain values and digests belong to anti-entropy.
        if content.controlMessage == nil { return true }

        // A control message counts only if anti-entropy uses version vectors, which travel in such
        // messages, and if it serves for repair.
        return antiEntropy.usesVectors && content.purpose() == .repair
    }
}
