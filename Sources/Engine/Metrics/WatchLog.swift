/// The data that the dashboard needs beyond the measurements: the latest events, the load of each
/// node and the arrivals of values.
///
/// Collecting these would slow a sweep down, so only an observed run has this log. It passes each
/// event on to the smaller logs below. Events come in through `fold` or, for the three most
/// frequent kinds, through `recordSending`, `recordDelivery` and `recordLearning`.
///
/// The order of events matters: a delivery is followed by one learning for each new value in the
/// message. `carrier` and `firstNewValue` connect those learnings to their message.
struct WatchLog: Sendable {
    private(set) var journal = Journal()
    var messages = MessageLog()
    private(set) var repairs = RepairLog()
    /// The messages of each node since topology, protocol, network or rate last changed.
    private(set) var loads: [NodeLoad]
    private(set) var arrivals = ArrivalLog()
    private(set) var uplinks = UplinkLog()
    /// The messages that it took to spread each value.
    private(set) var costs = CostLog()
    private(set) var redundancy: RedundancyLog
    /// The scenario in force, which tells whether a change begins a period.
    @Indirect var scenario = Scenario()
    /// The links that a protocol file uses; nil unless it ignores the topology.
    var usedLinks: UsedLinks?
    /// The latest suspicions.
    private(set) var suspicions: SuspicionLog
    /// The latest message delivered, which brought the values learned next.
    private var carrier = (
        number: -1, kind: Message.Kind.dissemination, sentAt: Instant.zero,
        transmission: Transmission()
    )
    /// The new value towards which that message counts as useful: its first or, if it spans a
    /// change of settings, its first since the change. Nil if the message has brought nothing new.
    private var firstNewValue: ValueID?
    /// The number of batches sent, including empty ones.
    private(set) var batchCount = 0
    /// The latest lines that a protocol file has printed, each with the number of the next event.
    private(set) var printed = RingBuffer<(number: Int, line: NodeLogLine)>(
        capacity: Journal.capacity)
    /// The first `maxWarnings` printed lines that are warnings.
    private(set) var warnings: [String] = []
    private static let maxWarnings = 8

    /// Creates an empty log of a cluster of `nodeCount` nodes.
    init(nodeCount: Int) {
        loads = Array(repeating: NodeLoad(), count: nodeCount)
        suspicions = SuspicionLog(nodeCount: nodeCount)
        redundancy = RedundancyLog(nodeCount: nodeCount)
    }

    /// Records a line that a protocol file has printed.
    mutating func record(_ line: NodeLogLine) {
        _ = printed.append((journal.eventCount, line))
        if line.isWarning, warnings.count < Self.maxWarnings { warnings.append(line.text) }
    }

    /// Records the time that a message, which has just been sent, spends in its uplink.
    mutating func record(_ transmission: Transmission, of message: Message) {
        uplinks.add(message, transmission)
        messages.note(transmission, of: message.number)
    }

    /// Records the next event of the run.
    mutating func fold(_ event: RunEvent, at instant: Instant) {
        messages.fold(event, number: journal.eventCount, at: instant)
        journal.fold(event, at: instant)
        switch event {
        case .sent(let message): count(message.content, sentBy: message.source)
        case .delivered(let message): countDelivery(of: message, at: instant)
        case .dropped(let message, let reason):
            if reason == .cut { repairs.recordStop(of: message, at: instant) }
            _ = uplinks.finish(message: message.number, as: .lost, at: instant)
        case .learned(let node, let value, let source):
            learn(value, by: node, from: source, at: instant)
        case .believed(let node, let status, let other):
            suspicions.add(StatusChange(at: instant, by: node, status: status, node: other))
        case .nodes(let nodes, let change):
            suspicions.add(OutageChange(at: instant, nodes: nodes, change: change))
        case .changed(let change):
            defer { change.apply(to: &scenario) }
            guard change.beginsPeriod(in: scenario) else { break }
            loads = Array(repeating: NodeLoad(), count: loads.count)
            costs.noteChange()
        default: break
        }
    }

    // MARK: Frequent events

    // The next three methods record an event from its parts, without a `RunEvent`. Inlining them
    // would slow down the event loop.

    @inline(never)
    mutating func recordSending(
        of message: QueuedMessage, _ content: Message.Content, at instant: Instant
    ) {
        let sent = Message(
            number: message.number, source: message.source, destination: message.destination,
            content: content, sentAt: message.sentAt)
        messages.recordSending(of: sent, event: journal.eventCount)
        journal.recordSending(of: message, content, at: instant)
        usedLinks?.use(sent, at: instant)
        count(content, sentBy: message.source)
    }

    @inline(never)
    mutating func recordDelivery(
        of content: Message.Content, in message: QueuedMessage, at instant: Instant
    ) {
        messages.recordDelivery(of: message.number, at: instant)
        journal.recordDelivery(of: content, in: message, at: instant)
        countDelivery(of: Message(message, content), at: instant)
    }

    @inline(never)
    mutating func recordLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        if source != nil { messages.recordLearning(of: value, by: node) }
        journal.recordLearning(of: value, by: node, from: source, at: instant)
        learn(value, by: node, from: source, at: instant)
    }

    @inline(__always)
    private mutating func count(_ content: Message.Content, sentBy source: NodeID) {
        if isNode(source) { loads[source.index].sentCount += 1 }
        // A control message without values does not count as a batch.
        if case .batch(let values) = content.payload,
            !values.isEmpty || content.controlMessage == nil
        {
            batchCount += 1
        }
        costs.countSent(content)
    }

    @inline(__always)
    private mutating func countDelivery(of message: Message, at instant: Instant) {
        let content = message.content
        let destination = message.destination
        if isNode(destination) {
            loads[destination.index].receivedCount += 1
            redundancy.countDelivery(of: content, to: destination)
        }

        // The message counts as a duplicate until `learn` finds that it was useful.
        let transmission = uplinks.finish(message: message.number, as: .duplicate, at: instant)
        if transmission != nil { uplinks.notice(message, at: instant) }

        carrier = (message.number, content.kind, message.sentAt, transmission ?? Transmission())
        firstNewValue = nil
        repairs.recordDelivery(of: message, at: instant)
    }

    @inline(__always)
    private mutating func learn(
        _ value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        guard let source, isNode(source) else {
            // The value comes from a client or a service, and not from another node.
            costs.begin(value)
            redundancy.begin(value)
            arrivals.learn(value, by: ValueArrivals.Arrival(node: node, at: instant))
            return
        }

        var arrival = ValueArrivals.Arrival(
            node: node, source: source, kind: carrier.kind, sentAt: carrier.sentAt, at: instant)
        arrival.transmission = carrier.transmission
        arrivals.learn(value, by: arrival)

        redundancy.countUseful(value, at: node)
        repairs.recordLearning(of: value, by: node)
        if firstNewValue == nil {
            uplinks.set(.useful, ofMessage: carrier.number, from: source, at: instant)
        }

        // The message counts as useful for its first new value. A batch with values from both sides
        // of a change of settings belongs to the later period, so it also counts for the first new
        // value since the change.
        let boundary = costs.firstSinceChange
        let startsCount =
            if let firstNewValue { firstNewValue < boundary && value >= boundary } else { true }
        if startsCount {
            firstNewValue = value
            costs.countUseful(value)
        }
        costs.countNewValue(inMessageOf: firstNewValue ?? value)
    }

    /// Returns true for a node, and false for one of Maelstrom's services.
    private func isNode(_ address: NodeID) -> Bool { address.index < loads.count }
}
