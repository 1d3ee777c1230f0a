/// The data that the dashboard needs beyond the measurements: the latest events, the load of each
/// node and the arrivals of values.
///
/// Only an observed run has this log, because it would slow a sweep down. It passes each event on
/// to the smaller logs below. Events come in through `fold` or, for the three most frequent kinds,
/// through `recordSending`, `recordDelivery` and `recordLearning`.
///
/// The order of events matters: the delivery of a message is followed by one learning for each new
/// value in it.
struct WatchLog: Sendable {
    /// The latest events, which are numbered from the start of the run.
    private(set) var journal = Journal()
    var messages = MessageLog()
    private(set) var repairs = RepairLog()
    /// The messages of each node in the present period.
    private(set) var loads: [NodeLoad]
    private(set) var arrivals = ArrivalLog()
    private(set) var uplinks = UplinkLog()
    private(set) var costs = CostLog()
    private(set) var redundancy: RedundancyLog
    /// The scenario in force, which tells whether a change begins a period.
    @Indirect var scenario = Scenario()
    /// The links that the nodes have used; nil except in a small simulated cluster whose protocol
    /// file ignores the topology. Only `recordSending` updates it, since the simulation reports
    /// its messages there.
    var usedLinks: UsedLinks?
    /// The latest beliefs of nodes about each other's failures, and the actual outages.
    private(set) var suspicions: SuspicionLog
    /// The latest message delivered. The learnings that follow it are of its values.
    private var latestDelivery = Delivery()
    /// The number of batches sent, including empty ones.
    private(set) var batchCount = 0
    /// The latest lines that a protocol file has printed, each with the number of the next event.
    private(set) var printedLines = RingBuffer<(number: Int, line: NodeLogLine)>(
        capacity: Journal.capacity)
    /// The first `maxWarnings` printed lines that are warnings.
    private(set) var warnings: [String] = []
    private static let maxWarnings = 8

    /// The facts about a delivered message that its learnings need. The defaults stand in for the
    /// time before the first delivery.
    private struct Delivery: Sendable {
        var number = -1
        var kind = Message.Kind.dissemination
        var sentAt = Instant.zero
        /// The time that the message spent in its sender's uplink.
        var transmission = Transmission()
    }

    init(nodeCount: Int) {
        loads = Array(repeating: NodeLoad(), count: nodeCount)
        suspicions = SuspicionLog(nodeCount: nodeCount)
        redundancy = RedundancyLog(nodeCount: nodeCount)
    }

    mutating func record(_ line: NodeLogLine) {
        _ = printedLines.append((journal.eventCount, line))
        if line.isWarning, warnings.count < Self.maxWarnings { warnings.append(line.text) }
    }

    /// Records the time that a message, which has just been sent, spends in its uplink.
    mutating func record(_ transmission: Transmission, of message: Message) {
        uplinks.add(message, transmission)
        messages.note(transmission, of: message.number)
    }

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        messages.fold(event, number: journal.eventCount, at: instant)
        journal.fold(event, at: instant)
        switch event {
        case .sent(let message): countSending(of: message.content, by: message.source)
        case .delivered(let message): countDelivery(of: message, at: instant)
        case .dropped(let message, let reason):
            if reason == .cut { repairs.recordStopByCut(of: message, at: instant) }
            _ = uplinks.finish(message: message.number, as: .lost, at: instant)
        case .learned(let node, let value, let source):
            learn(value, by: node, from: source, at: instant)
        case .believed(let node, let status, let other):
            suspicions.add(StatusChange(at: instant, by: node, status: status, node: other))
        case .nodes(let nodes, let change):
            suspicions.add(OutageChange(at: instant, nodes: nodes, change: change))
        case .changed(let change):
            if change.restartsStatistics(in: scenario) {
                loads = Array(repeating: NodeLoad(), count: loads.count)
                costs.noteChange()
            }
            change.apply(to: &scenario)
        default: break
        }
    }

    // MARK: Frequent events

    // The simulation calls the next three methods directly, which saves building a `TraceEvent`.
    // They are kept out of line, so that their code stays out of its event loop.

    @inline(never)
    mutating func recordSending(
        of message: QueuedMessage, _ content: Message.Content, at instant: Instant
    ) {
        let sent = Message(
            number: message.number, source: message.source, destination: message.destination,
            content: content, sentAt: message.sentAt)
        messages.recordSending(of: sent, event: journal.eventCount)
        journal.recordSending(of: content, header: message, at: instant)
        usedLinks?.recordUse(sent, at: instant)
        countSending(of: content, by: message.source)
    }

    @inline(never)
    mutating func recordDelivery(
        of content: Message.Content, in message: QueuedMessage, at instant: Instant
    ) {
        messages.recordDelivery(of: message.number, at: instant)
        journal.recordDelivery(of: content, header: message, at: instant)
        countDelivery(of: Message(message, content), at: instant)
    }

    @inline(never)
    mutating func recordLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        let isFromMessage = source != nil
        if isFromMessage { messages.recordLearning(of: value, by: node) }
        journal.recordLearning(of: value, by: node, from: source, at: instant)
        learn(value, by: node, from: source, at: instant)
    }

    // MARK: Steps that `fold` shares with the frequent events

    @inline(__always)
    private mutating func countSending(of content: Message.Content, by source: NodeID) {
        if isNode(source) { loads[source.index].sentCount += 1 }
        if case .batch(let values) = content.payload {
            // A control message without values has an empty batch as its payload, but is no batch.
            let isOnlyControl = values.isEmpty && content.controlMessage != nil
            if !isOnlyControl { batchCount += 1 }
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

        // A message counts as redundant until `learn` finds a new value in it.
        let transmission = uplinks.finish(message: message.number, as: .redundant, at: instant)
        let wasSentUnderBandwidthLimit = transmission != nil
        if wasSentUnderBandwidthLimit {
            // A *notice*, such as GossipSub's IDONTWANT, declines values. They may already be in
            // its receiver's uplink.
            uplinks.recordIfNotice(message, at: instant)
        }

        latestDelivery = Delivery(
            number: message.number, kind: content.kind, sentAt: message.sentAt,
            transmission: transmission ?? Transmission())
        costs.beginDelivery()
        repairs.recordDelivery(of: message, at: instant)
    }

    @inline(__always)
    private mutating func learn(
        _ value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        guard let source, isNode(source) else {
            // The value comes from a client or a service, and not from another node.
            costs.recordAcceptance(value)
            redundancy.begin(value)
            arrivals.recordArrival(value, by: ValueArrivals.Arrival(node: node, at: instant))
            return
        }

        var arrival = ValueArrivals.Arrival(
            node: node, source: source, kind: latestDelivery.kind, sentAt: latestDelivery.sentAt,
            at: instant)
        arrival.transmission = latestDelivery.transmission
        arrivals.recordArrival(value, by: arrival)

        redundancy.countUseful(value, at: node)
        repairs.recordLearning(of: value, by: node)
        let isFirstNewValue = !costs.isDeliveryUseful
        if isFirstNewValue {
            uplinks.setStatus(.useful, ofMessage: latestDelivery.number, from: source, at: instant)
        }
        costs.countNewValue(value)
    }

    /// Returns false for a service. The services have the addresses after the last node.
    private func isNode(_ address: NodeID) -> Bool { address.index < loads.count }
}
