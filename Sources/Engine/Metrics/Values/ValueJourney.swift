/// The journey of one value, computed from a run's trace: when and from whom each node learned it,
/// the outcome of the messages that carried it, and the reads that showed it or missed it. The
/// `explain` command puts it into words.
///
/// A *carrier* is a message with the value. A *learning* is the event in which a node gets the
/// value. Each learning points to that of its sender, and so the learnings form the broadcast tree.
///
/// The journey keeps no list of all messages. Its size depends on the nodes, the faults, the events
/// of the value, the messages queued at their senders, and the number of earlier values.
///
/// This file follows the run. The types of its records are in `ValueJourney+Facts.swift`, and the
/// answers derived from them in `ValueJourney+Queries.swift`.
public struct ValueJourney: Sendable {
    public let value: ValueID

    // MARK: The run

    /// The time of the last event.
    public private(set) var now = Instant.zero
    public private(set) var phase = RunPhase.operating
    /// The scenario with its changes so far; nil if it is not known.
    private(set) var scenario: Scenario?
    package private(set) var faults = FaultLog()
    private(set) var clogs = ClogLog()

    // MARK: The clients' requests

    /// The number of values broadcast by clients.
    public private(set) var valueCount = 0
    /// The client's request to broadcast the value; nil before that request.
    public private(set) var broadcast: Broadcast?
    /// The `scenario` at the time of that request; nil before, and if it is not known.
    package private(set) var scenarioAtBroadcast: Scenario?
    private(set) var checker: SingleValueChecker

    // MARK: All messages, with or without the value

    private var sentCount = 0
    /// The number of messages between nodes that arrived.
    public private(set) var deliveryCount = 0
    /// True if a message has carried this value or another.
    package private(set) var hasSentValues = false
    /// The newest of all values that nodes have accepted from clients.
    private var newestValue = ValueID(0)

    // MARK: The carriers

    /// The counts of carriers, by outcome.
    package private(set) var carriers = CarrierCounts()
    /// The carriers that were lost on their way to a node that lacked the value, in order.
    public private(set) var mishaps: [Mishap] = []
    /// The message numbers of the carriers that the network duplicated, ascending.
    public private(set) var duplicates: [Int] = []
    private var latestCarrier: Carrier?
    private var departures = Departures()

    // MARK: The nodes

    private(set) var nodes: [NodeRecord]
    private var liveCount: Int
    /// The number of nodes that hold the value now.
    public private(set) var heldCount = 0
    /// The learnings, in order of time.
    public private(set) var learnings: [Learning] = []
    /// The event by which every live node held the value for the first time; nil before.
    public private(set) var completion: Completion?
    /// The informed nodes and the messages over time; nil until a node has accepted the value.
    package private(set) var curve: SpreadCurve?
    /// The times during which nodes were paused or down, without outages that ended before the
    /// value was broadcast.
    package private(set) var outages: OutageLog

    // MARK: Results that `Experiment.journey(of:while:)` fills in when the run has ended

    /// The reason why some live node lacks the value, or `complete`.
    package var state = ValueState.unknown
    package var scriptResult: ScriptResult?
    /// A timer that was due too late for the run, and might have sent the value.
    package var timerDueAfterEnd: LateTimer?
    package internal(set) var digest: UInt64?

    // MARK: Following a run

    /// Creates the journey of `value` in a cluster of `nodeCount` nodes, at the start of the run.
    public init(of value: ValueID, nodeCount: Int) {
        self.value = value
        checker = SingleValueChecker(of: value, nodeCount: nodeCount)
        outages = OutageLog(nodeCount: nodeCount)
        nodes = Array(repeating: NodeRecord(), count: nodeCount)
        liveCount = nodeCount
    }

    /// Creates the journey of `value` in a run of `scenario`. Unlike a journey without a scenario,
    /// it records `departures`.
    package init(of value: ValueID, in scenario: Scenario) {
        self.init(of: value, nodeCount: scenario.nodeCount)
        self.scenario = scenario
        departures.startUplinks(of: scenario)
    }

    private var hasBeenBroadcast: Bool { broadcast != nil }

    package mutating func fold(_ event: TraceEvent, at instant: Instant) {
        now = instant
        recordInFaultLog(event)

        switch event {
        case .sent(let message): recordSending(of: message)
        case .delivered(let message): recordDelivery(of: message)
        case .dropped(let message, let reason): recordDrop(of: message, reason)
        case .duplicated(let message): recordDuplication(of: message)
        case .learned(let node, let learned, let source):
            newestValue = max(newestValue, learned)
            if learned == value { recordLearning(at: node, from: source) }
        case .invoked(let operation): recordRequest(operation)
        case .completed(let operation): checker.recordReply(operation, at: now)
        case .timedOut(let operation): recordTimeOut(of: operation)
        case .failed: checker.recordFailure()
        case .impaired(let impairments): clogs.change(to: impairments, fromMessage: sentCount)
        case .nodes(let changed, let change): recordChange(change, of: changed)
        case .entered(let phase): self.phase = phase
        case .changed(let change): apply(change)
        case .believed, .cut: break
        }
    }

    private mutating func recordInFaultLog(_ event: TraceEvent) {
        // `faults` records drops only for the values that it tracks. Track this value from its
        // broadcast on.
        if case .dropped = event, hasBeenBroadcast {
            faults.trackDrops(ofValuesBelow: value.index + 1)
        }
        faults.record(event, at: now)
    }

    private mutating func apply(_ change: ScenarioChange) {
        guard var changed = scenario else { return }
        let old = changed.network
        change.apply(to: &changed)
        let new = changed.network

        // The network starts with idle uplinks when a bandwidth limit changes. Do the same.
        if (old.nodeBandwidth, old.linkBandwidth) != (new.nodeBandwidth, new.linkBandwidth) {
            departures.startUplinks(of: changed)
        }
        scenario = changed
    }

    // MARK: Clients

    private mutating func recordRequest(_ operation: ClientOperation) {
        checker.recordRequest(operation, at: now)

        guard case .broadcast(let requested) = operation.action else { return }
        valueCount += 1
        if requested == value {
            scenarioAtBroadcast = scenario
            broadcast = Broadcast(node: operation.node, invokedAt: now)
        }
    }

    private mutating func recordTimeOut(of operation: ClientOperation) {
        checker.recordFailure()
        if operation.action == .broadcast(value) { broadcast?.gaveUpAt = now }
    }

    // MARK: Messages

    private mutating func recordSending(of message: Message) {
        sentCount += 1
        countInCurve(message)
        hasSentValues = hasSentValues || message.content.valueCount > 0

        guard message.content.carries(value) else {
            // Other messages take up the uplink too, and may delay a carrier.
            departures.sendOther(message)
            return
        }

        var carrier = Carrier(message)
        if let scenario {
            carrier.departure = departures.sendCarrier(message, under: scenario.broadcastProtocol)
        }
        carriers.countSent(carrier)
        countUnderWay(1, to: carrier.destination)
        creditSender(of: carrier)
    }

    @inline(__always)
    private mutating func countUnderWay(_ change: Int, to receiver: NodeID) {
        if isNode(receiver) { nodes[receiver.index].underWayCount += change }
    }

    @inline(__always)
    private mutating func creditSender(of carrier: Carrier) {
        guard isNode(carrier.source), let index = nodes[carrier.source.index].latestLearningIndex
        else { return }
        learnings[index].sentCount += 1
    }

    @inline(__always)
    private mutating func countInCurve(_ message: Message) {
        let chargedValue = message.content.chargedValue ?? newestValue
        if chargedValue == value { curve?.countSent(at: now) }
    }

    private mutating func recordDuplication(of message: Message) {
        guard message.content.carries(value) else { return }
        carriers.duplicateCount += 1
        countUnderWay(1, to: message.destination)
        duplicates.append(message.number)
    }

    private mutating func recordDelivery(of message: Message) {
        deliveryCount += 1
        recordIfFirstAtThisInstant(message)

        guard message.content.carries(value) else { return }
        carriers.deliveredCount += 1
        countUnderWay(-1, to: message.destination)
        latestCarrier = endFlight(of: message)
    }

    /// Remembers `message` as a possible `Forerunner` if it is the first to reach its receiver at
    /// this instant.
    @inline(__always)
    private mutating func recordIfFirstAtThisInstant(_ message: Message) {
        guard isNode(message.destination) else { return }

        let receiver = message.destination.index
        let isFirst = nodes[receiver].possibleForerunner?.at != now
        guard isFirst else { return }
        nodes[receiver].possibleForerunner = MessageArrival(
            at: now, number: message.number, source: message.source)
    }

    private mutating func recordDrop(of message: Message, _ reason: DropReason) {
        guard message.content.carries(value) else { return }
        let carrier = endFlight(of: message)
        carriers.countDropped(reason)
        countUnderWay(-1, to: carrier.destination)
        if isNode(carrier.destination), !isHeld(by: carrier.destination) {
            mishaps.append(Mishap(carrier: carrier, reason: reason, at: now))
        }
    }

    /// Returns `message`, which has arrived or is lost, as a carrier with its departure.
    private mutating func endFlight(of message: Message) -> Carrier {
        var carrier = Carrier(message)
        if let departure = departures.takeDeparture(of: message, at: now, duplicates: duplicates) {
            carrier.departure = departure
        }
        return carrier
    }

    // MARK: Nodes

    struct NodeRecord: Sendable {
        /// The index in `learnings` of the node's latest learning; nil if it has none.
        var latestLearningIndex: Int?
        /// The number of carriers in flight to the node, duplicates included.
        var underWayCount = 0
        /// The first message, with or without the value, of the latest instant at which messages
        /// reached the node; nil before any has. See `forerunner(of:at:)`.
        var possibleForerunner: MessageArrival?
    }

    struct MessageArrival: Sendable {
        let at: Instant
        let number: Int
        let source: NodeID
    }

    /// Returns false for a service. Services are numbered after the nodes. They hold no values, and
    /// have no `NodeRecord`.
    @inline(__always)
    private func isNode(_ address: NodeID) -> Bool { address.index < nodes.count }

    /// Records that `node` has learned the value: from the node `source` or, if that is nil, from
    /// a client.
    private mutating func recordLearning(at node: NodeID, from source: NodeID?) {
        // In the trace, a learning follows the arrival of the carrier that caused it.
        let isFromClient = source == nil
        let carrier = isFromClient ? nil : latestCarrier
        let parent = carrier.flatMap { learningIndex(of: $0.source, asOf: $0.sentAt) }
        let learning = Learning(
            node: node, at: now, carrier: carrier, parent: parent,
            hop: parent.map { learnings[$0].hop + 1 } ?? 0,
            behind: forerunner(of: carrier, at: node))
        nodes[node.index].latestLearningIndex = learnings.count
        learnings.append(learning)

        if carrier != nil { carriers.usefulCount += 1 }
        checker.learn(at: node)
        heldCount += 1

        if curve == nil {
            let clock = scenario.flatMap { RoundClock($0.broadcastProtocol) }
            curve = SpreadCurve(start: now, clock: clock)
        }
        extendCurve()
        if heldCount == liveCount { recordCompletion(byLearning: learnings.count - 1) }
    }

    /// Returns the index of the last learning of `node` at or before `instant`. A node has several
    /// learnings if it loses the value in a crash and learns it again.
    private func learningIndex(of node: NodeID, asOf instant: Instant) -> Int? {
        guard isNode(node), let latest = nodes[node.index].latestLearningIndex else { return nil }
        if learnings[latest].at <= instant { return latest }
        return learnings[..<latest].lastIndex { $0.node == node && $0.at <= instant }
    }

    /// Returns the message behind which the value may have waited at `node`; nil if there is none.
    /// The value came in `carrier` or, if that is nil, in a client's request. The suspect is the
    /// first message that reached `node` at this instant, unless that is the carrier itself.
    private func forerunner(of carrier: Carrier?, at node: NodeID) -> Forerunner? {
        guard let first = nodes[node.index].possibleForerunner, first.at == now else { return nil }
        if let carrier, carrier.number == first.number { return nil }

        let delay = clogs.delay(ofMessage: first.number, from: first.source, to: node)
        return Forerunner(source: first.source, delay: delay)
    }

    private mutating func recordChange(_ change: NodeChange, of changed: NodeSet) {
        switch change {
        case .killed: crash(changed)
        case .paused: outages.begin(changed, .paused, at: now, keepsPast: hasBeenBroadcast)
        case .resumed: outages.end(changed, at: now, keepsPast: hasBeenBroadcast)
        case .restarted:
            liveCount += changed.count
            extendCurve()
            outages.end(changed, at: now, keepsPast: hasBeenBroadcast)
        }
    }

    private mutating func crash(_ crashed: NodeSet) {
        outages.begin(crashed, .down, at: now, keepsPast: hasBeenBroadcast)

        // Tell the checker before the nodes forget the value, because it may ask who holds it.
        checker.crash(crashed, holders: findHolders)

        liveCount -= crashed.count
        for node in crashed where isHeld(by: node) {
            if let index = nodes[node.index].latestLearningIndex {
                learnings[index].forgottenAt = now
            }
            heldCount -= 1
        }
        extendCurve()

        // The crashed nodes may have been the last ones that lacked the value.
        if heldCount == liveCount && heldCount > 0 { recordCompletion(byCrashOf: crashed) }
    }

    private mutating func extendCurve() {
        curve?.record(informedCount: heldCount, liveCount: liveCount, at: now)
    }

    private mutating func recordCompletion(
        byLearning learning: Int? = nil, byCrashOf crashed: NodeSet = NodeSet()
    ) {
        guard completion == nil else { return }
        completion = Completion(
            at: now, learning: learning, crashed: crashed, downNodes: outages.downNodes)
    }
}
