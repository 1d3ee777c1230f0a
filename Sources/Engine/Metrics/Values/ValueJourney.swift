/// The journey of one value, computed from a run's trace: when and from whom each node learned it,
/// the outcome of the messages that carried it, and the reads that showed it or missed it. The
/// `explain` command puts it into words.
///
/// `fold` takes the events of the run in order. A message with the value is a *carrier*. A node
/// learns the value directly after a carrier arrives, so `latestCarrier` links the two events.
/// Each `Learning` points to that of its sender, and so the learnings form the broadcast tree.
///
/// The journey keeps no list of all messages. Its size depends on the nodes, the faults, the events
/// of the value, the messages queued at their senders, and the number of earlier values.
public struct ValueJourney: Sendable {
    /// The value.
    public let value: ValueID
    /// The time of the last event.
    public private(set) var now = Instant.zero
    /// The phase of the run.
    public private(set) var phase = RunPhase.operating
    /// The number of values broadcast by clients.
    public private(set) var valueCount = 0
    /// The number of messages between nodes that arrived, with or without the value.
    public private(set) var deliveryCount = 0

    /// The client's request to broadcast it; nil before.
    public private(set) var broadcast: Broadcast?
    /// The events in which nodes learned it, in order.
    public private(set) var learnings: [Learning] = []
    /// The event by which every live node held it for the first time; nil before.
    public private(set) var completion: Completion?
    /// The counts of messages that carried it, by outcome.
    public private(set) var carriers = CarrierCounts()
    /// The messages with the value that were lost in flight to a node that lacked it at that
    /// moment, in order.
    public private(set) var mishaps: [Mishap] = []
    /// The numbers of the messages with the value that the network duplicated, ascending.
    public private(set) var duplicates: [Int] = []
    /// The times during which nodes were paused or down, without outages that ended before the
    /// value was broadcast.
    public private(set) var outages: OutageLog

    /// The faults of the run, and the nodes that missed a value because a message was dropped.
    package private(set) var faults = FaultLog()
    /// The informed nodes and the messages over time; nil until a node has accepted the value.
    package private(set) var curve: SpreadCurve?
    /// True if a message has carried this value or another.
    package private(set) var hasSentValues = false
    /// The scenario with its changes up to the broadcast; nil before, and if it is not known.
    package private(set) var scenarioAtBroadcast: Scenario?

    // Events do not tell the next four facts. `Experiment.journey(of:while:)` simulates the run,
    // and fills them in at its end.

    /// The reason why some live node lacks the value at the end, or `complete`.
    package var state = ValueState.unknown
    /// The course of the scenario's script.
    package var scriptResult: ScriptResult?
    /// A timer that was due too late for the run, and might have sent the value.
    package var timerDueAfterEnd: LateTimer?
    /// The hash that identifies the run.
    package internal(set) var digest: UInt64?

    /// The checker that judges the value by the clients' reads.
    private(set) var checker: SingleValueChecker
    /// Entry i is the state of node i.
    private(set) var nodes: [NodeRecord]
    private(set) var holderCount = 0
    private var liveCount: Int
    /// The last message with the value that arrived.
    private var latestCarrier: Carrier?
    /// The *clogs*: faults that have added a delay to links.
    private(set) var clogs = ClogLog()
    /// The number of messages sent, with or without the value.
    private var sentCount = 0
    /// The newest value that a node has accepted.
    private var newestValue = ValueID(0)
    /// The scenario with its changes so far; nil if it is not known.
    private var scenario: Scenario?
    /// For each carrier in flight, the delays at its sender, such as its wait in the *uplink*: the
    /// sender's outgoing queue under a bandwidth limit.
    private var departures = Departures()

    /// The state of one node.
    struct NodeRecord: Sendable {
        /// The index in `learnings` of the latest event of this node; nil if it never learned the
        /// value.
        var latestLearningIndex: Int?
        /// The number of messages with the value that are in flight to the node, duplicates
        /// included.
        var underWayCount = 0
        /// The latest receipt of messages, with or without the value; nil before the first.
        var latestReceipt: Receipt?
    }

    /// An instant at which messages reached a node, and the first of those messages.
    struct Receipt: Sendable {
        let at: Instant
        let firstNumber: Int
        let firstSource: NodeID
    }

    /// Creates the journey of `value` in a cluster of `nodeCount` nodes, at the start of the run.
    public init(of value: ValueID, nodeCount: Int) {
        self.value = value
        checker = SingleValueChecker(of: value, nodeCount: nodeCount)
        outages = OutageLog(nodeCount: nodeCount)
        nodes = Array(repeating: NodeRecord(), count: nodeCount)
        liveCount = nodeCount
    }

    /// Creates the journey of `value` in a run of `scenario`, which gives carriers a `departure`.
    package init(of value: ValueID, in scenario: Scenario) {
        self.init(of: value, nodeCount: scenario.nodeCount)
        self.scenario = scenario
        departures.startUplinks(of: scenario)
    }

    /// True once a client has asked for the broadcast of the value.
    private var isBroadcast: Bool { broadcast != nil }

    /// Records the next event of the run.
    package mutating func fold(_ event: RunEvent, at instant: Instant) {
        now = instant
        recordInFaultLog(event)

        switch event {
        case .sent(let message):
            send(message)
        case .delivered(let message):
            deliver(message)
        case .dropped(let message, let reason):
            if message.content.carries(value) { drop(takeCarrier(message), reason) }
        case .duplicated(let message):
            if message.content.carries(value) { duplicate(Carrier(message)) }
        case .learned(let node, let learned, let source):
            newestValue = max(newestValue, learned)
            if learned == value { learn(at: node, from: source) }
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

    private mutating func recordInFaultLog(_ event: RunEvent) {
        // The log ignores the drops of a value until it has room for them.
        if case .dropped = event, isBroadcast {
            faults.trackDrops(ofValuesBelow: value.index + 1)
        }
        faults.record(event, at: now)
    }

    /// Applies a change of settings to `scenario`, if that is known.
    private mutating func apply(_ change: LiveChange) {
        guard var changed = scenario else { return }
        let old = changed.network
        change.apply(to: &changed)
        let new = changed.network

        // Like the network, start with idle uplinks under new limits.
        if (old.nodeBandwidth, old.linkBandwidth) != (new.nodeBandwidth, new.linkBandwidth) {
            departures.startUplinks(of: changed)
        }
        scenario = changed
    }

    // MARK: Messages

    private mutating func send(_ message: Message) {
        sentCount += 1
        // Each message adds to the cost of one value. A message that disseminates a list of values
        // is charged to the first in the list, and any other message to the newest value.
        let chargedValue = message.content.chargedValue ?? newestValue
        if chargedValue == value { curve?.countSent(at: now) }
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
        nodes[carrier.destination.index].underWayCount += 1
        if let index = nodes[carrier.source.index].latestLearningIndex {
            learnings[index].sentCount += 1
        }
    }

    /// Returns a carrier that has arrived or is lost, and moves its departure into it.
    private mutating func takeCarrier(_ message: Message) -> Carrier {
        var carrier = Carrier(message)
        if let departure = departures.takeDeparture(of: message, at: now, duplicates: duplicates) {
            carrier.departure = departure
        }
        return carrier
    }

    private mutating func duplicate(_ carrier: Carrier) {
        carriers.duplicateCount += 1
        nodes[carrier.destination.index].underWayCount += 1
        duplicates.append(carrier.number)
    }

    private mutating func deliver(_ message: Message) {
        deliveryCount += 1
        let node = message.destination.index
        if nodes[node].latestReceipt?.at != now {
            nodes[node].latestReceipt = Receipt(
                at: now, firstNumber: message.number, firstSource: message.source)
        }

        guard message.content.carries(value) else { return }
        carriers.deliveredCount += 1
        nodes[node].underWayCount -= 1
        latestCarrier = takeCarrier(message)
    }

    private mutating func drop(_ carrier: Carrier, _ reason: DropReason) {
        carriers.countDropped(reason)
        nodes[carrier.destination.index].underWayCount -= 1
        if !isHeld(by: carrier.destination) {
            mishaps.append(Mishap(carrier: carrier, reason: reason, at: now))
        }
    }

    // MARK: Nodes

    /// Records that `node` has learned the value: from `latestCarrier` or, without a `source`, from
    /// a client.
    private mutating func learn(at node: NodeID, from source: NodeID?) {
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
        holderCount += 1

        // The curve begins with the first learning.
        if curve == nil {
            let clock = scenario.flatMap { RoundClock($0.broadcastProtocol) }
            curve = SpreadCurve(start: now, clock: clock)
        }
        extendCurve()
        if holderCount == liveCount { recordCompletion(byLearning: learnings.count - 1) }
    }

    /// Returns the message that may have held up `carrier`; nil if there is none.
    ///
    /// In Maelstrom's network, each receiver has one queue. A slow message at its head holds up
    /// those behind it, and they all arrive at one instant. So the suspect is the first message
    /// that reached `node` at this instant, unless that is `carrier` itself.
    private func forerunner(of carrier: Carrier?, at node: NodeID) -> Forerunner? {
        guard let receipt = nodes[node.index].latestReceipt, receipt.at == now,
            receipt.firstNumber != carrier?.number
        else { return nil }
        let delay = clogs.delay(ofMessage: receipt.firstNumber, from: receipt.firstSource, to: node)
        return Forerunner(source: receipt.firstSource, delay: delay)
    }

    /// Records that nodes have crashed, paused, resumed or restarted.
    ///
    /// An outage that ends before the broadcast cannot have delayed the value, so `outages` keeps
    /// past ones only from the broadcast on.
    private mutating func recordChange(_ change: NodeChange, of changed: NodeSet) {
        switch change {
        case .killed: crash(changed)
        case .paused: outages.begin(changed, .paused, at: now, keepsPast: isBroadcast)
        case .resumed: outages.end(changed, at: now, keepsPast: isBroadcast)
        case .restarted:
            liveCount += changed.count
            extendCurve()
            outages.end(changed, at: now, keepsPast: isBroadcast)
        }
    }

    /// Records that nodes crashed and lost the value.
    private mutating func crash(_ crashed: NodeSet) {
        outages.begin(crashed, .down, at: now, keepsPast: isBroadcast)
        checker.crash(crashed, holders: findHolders)
        liveCount -= crashed.count
        for node in crashed where isHeld(by: node) {
            if let index = nodes[node.index].latestLearningIndex {
                learnings[index].forgottenAt = now
            }
            holderCount -= 1
        }
        extendCurve()

        // The crashed nodes may have been the last ones that lacked the value.
        if holderCount == liveCount && holderCount > 0 { recordCompletion(byCrashOf: crashed) }
    }

    private mutating func extendCurve() {
        curve?.record(informedCount: holderCount, liveCount: liveCount, at: now)
    }

    /// Records that every live node holds the value, unless that has happened before.
    private mutating func recordCompletion(
        byLearning learning: Int? = nil, byCrashOf crashed: NodeSet = NodeSet()
    ) {
        guard completion == nil else { return }
        completion = Completion(
            at: now, learning: learning, crashed: crashed, downNodes: outages.downNodes)
    }

    /// Returns the index in `learnings` of the event by which `node` knew the value at `instant`. A
    /// node that has crashed since then may have a later learning too.
    private func learningIndex(of node: NodeID, asOf instant: Instant) -> Int? {
        guard let latest = nodes[node.index].latestLearningIndex else { return nil }
        if learnings[latest].at <= instant { return latest }
        return learnings[..<latest].lastIndex { $0.node == node && $0.at <= instant }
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
}
