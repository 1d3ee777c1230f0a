/// The journey of one value, computed from a run's trace: when and from whom each node learned it,
/// the outcome of the messages that carried it, and the reads that showed it or missed it. The
/// `explain` command puts it into words.
///
/// `fold` takes the events of the run in order. A message with the value is a *carrier*. A node
/// learns the value directly after a carrier arrives, so `latestCarrier` links the two events.
/// Each `Learning` points to that of its sender, and so the learnings form the broadcast tree.
///
/// Its size depends on the nodes, the faults, the events of the value and the queues of uplinks,
/// but not on the other messages of the run.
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

    package private(set) var faults = FaultLog()
    /// The informed nodes and the messages over time; nil until a node has accepted the value.
    package private(set) var curve: SpreadCurve?
    /// The state at the end; unknown unless the run was simulated for the journey.
    package var state = ValueState.unknown
    /// The course of the scenario's script; nil unless the run was simulated for the journey.
    package var scriptResult: ScriptResult?
    /// A timer that might have sent the value; nil unless the run was simulated for the journey.
    package var lateTimer: LateTimer?
    /// True if a message has carried this value or another.
    package private(set) var hasSentValues = false
    /// The digest of the run; nil unless it was simulated for the journey.
    package internal(set) var digest: UInt64?

    /// The scenario with its changes up to the broadcast; nil before, and if it is not known.
    package private(set) var scenarioAtBroadcast: Scenario?

    /// Maelstrom's checker, which sees only this value.
    private(set) var checker: SetFullChecker
    private(set) var nodes: [NodeRecord]
    private(set) var holderCount = 0
    private var liveCount: Int
    /// The last message with the value that arrived.
    private var latestCarrier: Carrier?
    /// The faults that have added a delay to links.
    private(set) var clogs = ClogLog()
    /// The number of messages sent, with or without the value.
    private var sentCount = 0
    /// The newest value that a node has accepted.
    private var newestValue = ValueID(0)
    /// The scenario with its changes so far; nil if it is not known.
    private var scenario: Scenario?
    /// The queues of messages at their senders; nil without a scenario or a bandwidth limit.
    private var uplinks: UplinkReplay?
    /// The circumstances under which the carriers in flight were sent, by message number. A carrier
    /// with nothing to note has no entry.
    private var departures: [Int: Carrier.Departure] = [:]

    /// The state of one node.
    struct NodeRecord: Sendable {
        /// The index in `learnings` of the latest event of this node; nil if it never learned the
        /// value.
        var learning: Int?
        /// The number of messages with the value that are in flight to the node, duplicates
        /// included.
        var underWayCount = 0
        /// The time at which the node last took a message, with or without the value.
        var lastReceivedAt: Instant?
        /// The first message that the node took at that time; meaningless while that is nil.
        var firstReceived: (number: Int, source: NodeID) = (-1, NodeID(0))
    }

    /// Creates the journey of `value` in a cluster of `nodeCount` nodes, at the start of the run.
    public init(of value: ValueID, nodeCount: Int) {
        self.value = value
        checker = SetFullChecker(nodeCount: nodeCount)
        outages = OutageLog(nodeCount: nodeCount)
        nodes = Array(repeating: NodeRecord(), count: nodeCount)
        liveCount = nodeCount
    }

    /// Creates the journey of `value` in a run of `scenario`, which gives carriers a `departure`.
    package init(of value: ValueID, in scenario: Scenario) {
        self.init(of: value, nodeCount: scenario.nodeCount)
        self.scenario = scenario
        uplinks = UplinkReplay(scenario)
    }

    /// True once a client has asked for the broadcast of the value.
    private var isBroadcast: Bool { broadcast != nil }

    /// Records the next event of the run.
    package mutating func fold(_ event: RunEvent, at instant: Instant) {
        now = instant
        // The fault log lists drops by value, so it first needs room for this value.
        if case .dropped = event, isBroadcast { faults.cover(valueCount: value.index + 1) }
        faults.record(event, at: instant)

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
        case .invoked(let operation): invoke(operation)
        case .completed(let operation): complete(operation)
        case .timedOut(let operation): timeOut(operation)
        case .failed: checker.skip()
        case .impaired(let faults): clogs.change(to: faults, fromMessage: sentCount)
        case .nodes(let killed, .killed): crash(killed)
        case .nodes(let nodes, .paused):
            outages.begin(nodes, .paused, at: now, keepsPast: isBroadcast)
        case .nodes(let nodes, .resumed): outages.end(nodes, at: now, keepsPast: isBroadcast)
        case .nodes(let nodes, .restarted):
            liveCount += nodes.count
            extendCurve()
            outages.end(nodes, at: now, keepsPast: isBroadcast)
        case .entered(let phase): self.phase = phase
        case .changed(let change): apply(change)
        case .believed, .cut: break
        }
    }

    /// Applies a change of settings to `scenario`, if that is known.
    private mutating func apply(_ change: LiveChange) {
        guard var changed = scenario else { return }
        let old = changed.network
        change.apply(to: &changed)
        let new = changed.network

        // Under new bandwidth limits, the network starts with idle uplinks, so the replay does too.
        if (old.nodeBandwidth, old.linkBandwidth) != (new.nodeBandwidth, new.linkBandwidth) {
            uplinks = UplinkReplay(changed)
        }
        scenario = changed
    }

    // MARK: Messages

    private mutating func send(_ message: Message) {
        sentCount += 1
        // Each message adds to the cost of one value: the one that it spreads, or else the newest.
        let chargedValue = message.content.chargedValue ?? newestValue
        if chargedValue == value { curve?.countSent(at: now) }
        hasSentValues = hasSentValues || message.content.valueCount > 0

        guard message.content.carries(value) else {
            // Other messages take up the uplink too, and may delay a carrier.
            _ = uplinks?.send(message, isCopy: false)
            return
        }

        var carrier = Carrier(message)
        carrier.departure = depart(message)
        let hasSomethingToNote = carrier.departure != Carrier.Departure()
        if hasSomethingToNote { departures[message.number] = carrier.departure }
        carriers.countSent(carrier)
        nodes[carrier.destination.index].underWayCount += 1
        if let index = nodes[carrier.source.index].learning { learnings[index].sentCount += 1 }
    }

    /// Puts a message with the value into its uplink, and returns the circumstances of its sending.
    private mutating func depart(_ message: Message) -> Carrier.Departure {
        var departure = Carrier.Departure()
        guard let spreading = scenario?.broadcastProtocol else { return departure }
        departure.ahead = uplinks?.queue(aheadOf: message) ?? QueueAhead()
        departure.transmission = uplinks?.send(message, isCopy: true) ?? Transmission()
        departure.validationTime = spreading.validationTime

        // A protocol may also deliver values in messages of its own, apart from dissemination and
        // anti-entropy. Name that exchange, so that the explanation can say how the value came.
        guard message.content.kind != .dissemination, let control = message.content.controlMessage
        else { return departure }
        let isProtocolFile = spreading.traits.file != nil
        if isProtocolFile {
            departure.ownExchange = "'\(control.verb)' messages"
        } else if spreading.traits.messages.verbs.contains(where: { $0.name == control.verb }) {
            departure.ownExchange = spreading.partialRepair?.name
        }
        return departure
    }

    /// Returns a message with the value that has arrived or is lost, and forgets its departure.
    private mutating func takeCarrier(_ message: Message) -> Carrier {
        var carrier = Carrier(message)
        guard let departure = departures.removeValue(forKey: message.number) else { return carrier }
        carrier.departure = departure

        // The network's duplicate of a message does not pass the uplink, so it may arrive before
        // the original has left. The original's times in the uplink then do not apply to it.
        let isBeforeUploadEnds = now - message.sentAt < departure.transmission.total
        if isBeforeUploadEnds, duplicates.contains(message.number) {
            carrier.departure.transmission = Transmission()
            carrier.departure.ahead = QueueAhead()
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
        if nodes[node].lastReceivedAt != now {
            nodes[node].lastReceivedAt = now
            nodes[node].firstReceived = (message.number, message.source)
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
        let parent = carrier.flatMap { index(ofLearningAt: $0.source, before: $0.sentAt) }
        let learning = Learning(
            node: node, at: now, carrier: carrier, parent: parent,
            hop: parent.map { learnings[$0].hop + 1 } ?? 0,
            behind: forerunner(of: carrier, at: node))
        nodes[node.index].learning = learnings.count
        learnings.append(learning)

        if carrier != nil { carriers.usefulCount += 1 }
        checker.learn(Self.onlyValue, at: node)
        holderCount += 1

        // The curve begins with the first learning.
        if curve == nil {
            let clock = scenario.flatMap { RoundClock($0.broadcastProtocol) }
            curve = SpreadCurve(start: now, clock: clock)
        }
        extendCurve()
        if holderCount == liveCount { recordCompletion(byLearning: learnings.count - 1) }
    }

    /// Returns the message behind which `carrier` may have waited at `node`: the first that the
    /// node has taken at this instant. It is nil if that is `carrier` itself, or if there is none.
    private func forerunner(of carrier: Carrier?, at node: NodeID) -> Forerunner? {
        let record = nodes[node.index]
        let first = record.firstReceived
        guard record.lastReceivedAt == now, first.number != carrier?.number else { return nil }
        let delay = clogs.delay(ofMessage: first.number, from: first.source, to: node)
        return Forerunner(source: first.source, delay: delay)
    }

    /// Records that nodes crashed and lost the value.
    private mutating func crash(_ crashed: NodeSet) {
        outages.begin(crashed, .down, at: now, keepsPast: isBroadcast)
        checker.crash(crashed, holders: holders)
        liveCount -= crashed.count
        for node in crashed where isHeld(by: node) {
            if let index = nodes[node.index].learning { learnings[index].forgottenAt = now }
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
    private func index(ofLearningAt node: NodeID, before instant: Instant) -> Int? {
        guard let latest = nodes[node.index].learning else { return nil }
        if learnings[latest].at <= instant { return latest }
        return learnings[..<latest].lastIndex { $0.node == node && $0.at <= instant }
    }

    // MARK: Clients

    // The checker sees the reads and this value's broadcast. For other operations it only advances
    // its history, with `skip`.

    private mutating func invoke(_ operation: ClientOperation) {
        switch operation.action {
        case .read:
            checker.invoke(operation, at: now)
        case .broadcast(let invoked):
            valueCount += 1
            guard invoked == value else { return checker.skip() }
            checker.invoke(Self.renumberedForChecker(operation), at: now)
            scenarioAtBroadcast = scenario
            broadcast = Broadcast(node: operation.node, invokedAt: now)
        case .call:
            checker.skip()
        }
    }

    private mutating func complete(_ operation: ClientOperation) {
        switch operation.action {
        case .read:
            checker.complete(operation, at: now)
        case .broadcast(let completed):
            guard completed == value else { return checker.skip() }
            checker.complete(Self.renumberedForChecker(operation), at: now)
        case .call:
            checker.skip()
        }
    }

    /// Returns the nodes that hold the journey's value. The checker asks for them by its own number
    /// of the value; it knows no other value, so the argument is not needed.
    func holders(of _: ValueID) -> NodeSet {
        NodeSet((0..<nodes.count).lazy.map(NodeID.init).filter(isHeld))
    }

    /// The value's number in the checker, which numbers values in the order in which it sees them.
    private static let onlyValue = ValueID(0)

    /// Returns the broadcast of the value with its number in the checker.
    private static func renumberedForChecker(_ operation: ClientOperation) -> ClientOperation {
        ClientOperation(
            number: operation.number, node: operation.node, action: .broadcast(onlyValue))
    }

    private mutating func timeOut(_ operation: ClientOperation) {
        checker.skip()
        if operation.action == .broadcast(value) { broadcast?.gaveUpAt = now }
    }
}
