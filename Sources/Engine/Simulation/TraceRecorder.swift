/// The receiver of a simulation's trace.
///
/// Every event goes into `digest`. The rest depends on the kind of run:
///
///     isMeasured   isObserved   the event also goes into
///     true         false        measurements
///     true         true         measurements and watchLog
///     false        false        buffered, until a consumer takes it
///
/// Making the simulation generic over its consumer instead would double the engine's build time.
struct TraceRecorder: Sendable {
    private(set) var isMeasured: Bool
    /// True if details such as single messages are kept, as the dashboard needs them.
    private(set) var isObserved: Bool

    private(set) var digest = TraceDigest()
    private(set) var measurements: Measurements
    private(set) var watchLog: WatchLog
    private(set) var buffered: [TimedEvent] = []

    init(_ scenario: Scenario, isMeasured: Bool, isObserved: Bool) {
        precondition(isMeasured || !isObserved, "a run that a person watches must be measured")
        self.isMeasured = isMeasured
        self.isObserved = isObserved

        measurements = Measurements(
            nodeCount: isMeasured ? scenario.nodeCount : 0, keepsHolders: isObserved,
            valueSize: scenario.workload.valueSize)
        measurements.begin(scenario)

        watchLog = WatchLog(nodeCount: isObserved ? scenario.nodeCount : 0)
        watchLog.scenario = scenario
        // If a protocol file never reads its neighbours, the topology does not show where its
        // messages go. Record the links that it uses, so that the dashboard can draw those.
        if isObserved, scenario.broadcastProtocol.fileIgnoresTopology,
            scenario.nodeCount <= UsedLinks.maxNodes
        {
            watchLog.usedLinks = UsedLinks(nodeCount: scenario.nodeCount, topology: nil)
        }
    }

    /// Buffers the trace from now on, and frees what was measured.
    mutating func stopMeasuring() {
        isMeasured = false
        isObserved = false
        measurements = Measurements(nodeCount: 0, keepsHolders: false)
        watchLog = WatchLog(nodeCount: 0)
    }

    /// Buffers the trace from now on, in a short-lived copy of a run that is not observed. The
    /// measurements stay shared with the original, and are thus never copied.
    mutating func beginDryRun() { isMeasured = false }

    mutating func record(_ event: TraceEvent, at now: Instant) {
        digest.fold(event, at: now)
        guard isMeasured else { return buffer(event, at: now) }
        measurements.fold(event, at: now)
        if isObserved { watchLog.fold(event, at: now) }
    }

    /// Records a crash. `holdings` must still have the values of the crashed nodes.
    mutating func recordCrash(of nodes: NodeSet, _ holdings: Holdings, at now: Instant) {
        let event = TraceEvent.nodes(nodes, .killed)
        digest.fold(event, at: now)
        guard isMeasured else { return buffer(event, at: now) }
        measurements.crash(nodes, at: now, holdings)
        if isObserved { watchLog.fold(event, at: now) }
    }

    // MARK: Frequent events

    // These methods do the work of `record` with plain numbers, because creating a `TraceEvent`
    // costs more than handling the event.

    mutating func recordSending(
        of message: QueuedMessage, _ content: Message.Content, at now: Instant
    ) {
        let source = message.source
        let destination = message.destination
        digest.foldSending(of: content, message.number, from: source, to: destination, at: now)
        if isMeasured {
            measurements.countSent(content, from: source, to: destination, at: now)
            if isObserved { watchLog.recordSending(of: message, content, at: now) }
        } else {
            buffer(.sent(Message(message, content)), at: now)
        }
    }

    mutating func recordDelivery(
        of content: Message.Content, in message: QueuedMessage, at now: Instant
    ) {
        digest.addDelivery(message.number, from: message.source, to: message.destination, at: now)
        if isMeasured {
            measurements.countMessageArrival(content, number: message.number)
            if isObserved { watchDelivery(of: content, in: message, at: now) }
        } else {
            buffer(.delivered(Message(message, content)), at: now)
        }
    }

    /// Records the delivery of a message that carries nothing but `value`, as most messages do.
    @inline(__always)
    mutating func recordDelivery(of value: ValueID, in message: QueuedMessage, at now: Instant) {
        digest.addDelivery(message.number, from: message.source, to: message.destination, at: now)
        if isMeasured {
            measurements.countMessageArrival(.disseminating(value), number: message.number)
            if isObserved { watchDelivery(of: .disseminating(value), in: message, at: now) }
        } else {
            buffer(.delivered(Message(message, .disseminating(value))), at: now)
        }
    }

    @inline(never)
    private mutating func watchDelivery(
        of content: Message.Content, in message: QueuedMessage, at now: Instant
    ) {
        watchLog.recordDelivery(of: content, in: message, at: now)
        // The receiver is about to learn the values in this message.
        measurements.lateDeliveryLog?.messageBeingDelivered = (message.sentAt, content.kind)
    }

    @inline(never)
    mutating func recordLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at now: Instant
    ) {
        digest.foldLearning(of: value, by: node, from: source, at: now)
        if isMeasured {
            measurements.learn(value, at: node, from: source, instant: now)
            if isObserved { watchLog.recordLearning(of: value, by: node, from: source, at: now) }
        } else {
            buffer(.learned(node, value, from: source), at: now)
        }
    }

    // MARK: Relays

    /// Adds all messages of `relay` to the digest and the measurements at once.
    @inline(__always)
    mutating func record(_ relay: Relay, _ counts: RelayCounts, firstNumber: Int, at now: Instant) {
        if isMeasured { measurements.record(counts, of: relay.value, at: now) }
        digest.foldRelay(
            of: relay.value, by: relay.sender, firstMessageNumber: firstNumber, at: now)
    }

    /// Lists one message of a recorded relay in `watchLog` or the buffer. A run that is measured
    /// but not observed needs neither.
    @inline(never)
    mutating func recordSendingInRelay(of message: QueuedMessage, _ value: ValueID, at now: Instant)
    {
        if isObserved {
            watchLog.recordSending(of: message, .disseminating(value), at: now)
        } else if !isMeasured {
            buffer(.sent(Message(message, .disseminating(value))), at: now)
        }
    }

    // MARK: Delivery in bulk

    // These methods need a run that is measured but not observed. They do not count messages: the
    // caller does, and passes its sums to `recordBulkCounts`.

    @inline(__always)
    mutating func recordBulkDelivery(
        _ number: Int, from source: NodeID, to destination: NodeID, at now: Instant
    ) {
        digest.addDelivery(number, from: source, to: destination, at: now)
    }

    @inline(__always)
    mutating func recordBulkLearning(
        of value: ValueID, by node: NodeID, from source: NodeID, at now: Instant
    ) {
        digest.foldLearning(of: value, by: node, from: source, at: now)
        measurements.recordRelayLearning(of: value, at: node, instant: now)
    }

    @inline(__always)
    mutating func recordBulkRelay(_ relay: Relay, firstNumber: Int, at now: Instant) {
        digest.foldRelay(
            of: relay.value, by: relay.sender, firstMessageNumber: firstNumber, at: now)
    }

    @inline(__always)
    mutating func recordBulkCounts(_ counts: RelayCounts, of value: ValueID, at now: Instant) {
        measurements.record(counts, of: value, at: now)
    }

    // MARK: Details for the dashboard

    // These are not events, and do not change the digest.

    mutating func noteWaiting(of message: QueuedMessage, since now: Instant) {
        if isObserved { watchLog.messages.noteWaiting(of: message.number, since: now) }
    }

    mutating func note(_ effect: MessageCommand.Effect, of message: QueuedMessage) {
        if isObserved { watchLog.messages.note(effect, of: message.number) }
    }

    @inline(__always)
    mutating func note(
        _ transmission: Transmission, of message: QueuedMessage, _ content: Message.Content
    ) {
        if isObserved { watchLog.record(transmission, of: Message(message, content)) }
    }

    mutating func note(_ line: NodeLogLine) {
        if isObserved { watchLog.record(line) }
    }

    mutating func note(_ routes: Routes) { measurements.lateDeliveryLog?.routes = routes }

    /// Starts the `LateDeliveryLog`. The run must be observed, and at its start.
    mutating func recordLateDeliveries(nodeCount: Int) {
        measurements.lateDeliveryLog = LateDeliveryLog(nodeCount: nodeCount)

        // Each value needs a buffer for the latencies of its timely deliveries. Future values get
        // theirs as they begin. This loop covers a value that the start of the run has broadcast.
        for spread in measurements.ledger.incompleteSpreads() {
            measurements.timelyLatencyBuffer.begin(spread.value, nodeCount: nodeCount)
        }
    }

    // MARK: The buffer

    @inline(never)
    private mutating func buffer(_ event: TraceEvent, at now: Instant) {
        buffered.append(TimedEvent(instant: now, event: event))
    }

    mutating func take() -> [TimedEvent] {
        defer { buffered = [] }
        return buffered
    }

    /// Passes the buffered events to `receiver`, and keeps their storage for the next ones.
    mutating func drain(to receiver: (TraceEvent, Instant) -> Void) {
        guard !buffered.isEmpty else { return }
        for next in buffered { receiver(next.event, next.instant) }
        buffered.removeAll(keepingCapacity: true)
    }
}
