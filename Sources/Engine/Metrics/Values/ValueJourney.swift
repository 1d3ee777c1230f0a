/// The journey of one value, computed from a run's trace: when and from whom each node learned it,
/// the outcome of the messages that carried it, and the reads that showed it or missed it. The
/// `explain` command puts it into words.
///
/// `fold` takes the events of the run in order. It passes those of messages to
/// `ValueJourney+Messages.swift`, and those of nodes to `ValueJourney+Nodes.swift`.
///
/// A *carrier* is a message with the value. A *learning* is the event in which a node gets the
/// value. Each learning points to that of its sender, and so the learnings form the broadcast tree.
///
/// The journey keeps no list of all messages. Its size depends on the nodes, the faults, the events
/// of the value, the messages queued at their senders, and the number of earlier values.
public struct ValueJourney: Sendable {
    /// The value.
    public let value: ValueID

    // MARK: The run

    /// The time of the last event.
    public private(set) var now = Instant.zero
    /// The phase of the run.
    public private(set) var phase = RunPhase.operating
    /// The scenario with its changes so far; nil if it is not known.
    private(set) var scenario: Scenario?
    /// The faults of the run, and the nodes that may have missed a value in a dropped message.
    package private(set) var faults = FaultLog()
    /// The *clogs*: faults that have added a delay to links.
    private(set) var clogs = ClogLog()

    // MARK: The clients' requests

    /// The number of values broadcast by clients.
    public private(set) var valueCount = 0
    /// The client's request to broadcast the value; nil before that request.
    public private(set) var broadcast: Broadcast?
    /// The `scenario` at the time of that request; nil before, and if it is not known.
    package private(set) var scenarioAtBroadcast: Scenario?
    /// The checker that judges the value by the clients' reads.
    var checker: SingleValueChecker

    // MARK: All messages, with or without the value

    /// The number of messages sent.
    var sentCount = 0
    /// The number of messages between nodes that arrived.
    public internal(set) var deliveryCount = 0
    /// True if a message has carried this value or another.
    package internal(set) var hasSentValues = false
    /// The newest of all values that nodes have accepted from clients.
    private(set) var newestValue = ValueID(0)

    // MARK: The carriers

    /// The counts of carriers, by outcome.
    public internal(set) var carriers = CarrierCounts()
    /// The carriers that were lost on their way to a node that lacked the value, in order.
    public internal(set) var mishaps: [Mishap] = []
    /// The message numbers of the carriers that the network duplicated, ascending.
    public internal(set) var duplicates: [Int] = []
    /// The last carrier that arrived.
    var latestCarrier: Carrier?
    /// The *departure* of each carrier in flight: the circumstances of its sending, such as its
    /// wait in the *uplink*, the sender's outgoing queue under a bandwidth limit.
    var departures = Departures()

    // MARK: The nodes

    /// The state of each node, by index.
    var nodes: [NodeRecord]
    /// The number of nodes that are not down.
    var liveCount: Int
    /// The number of nodes that hold the value now.
    public internal(set) var heldCount = 0
    /// The learnings, in order of time.
    public internal(set) var learnings: [Learning] = []
    /// The event by which every live node held the value for the first time; nil before.
    public internal(set) var completion: Completion?
    /// The informed nodes and the messages over time; nil until a node has accepted the value.
    package internal(set) var curve: SpreadCurve?
    /// The times during which nodes were paused or down, without outages that ended before the
    /// value was broadcast.
    public internal(set) var outages: OutageLog

    // MARK: Results that `Experiment.journey(of:while:)` fills in when the run has ended

    /// The reason why some live node lacks the value, or `complete`.
    package var state = ValueState.unknown
    /// The record of how the run followed its script, the commands that the scenario schedules.
    package var scriptResult: ScriptResult?
    /// A timer that was due too late for the run, and might have sent the value.
    package var timerDueAfterEnd: LateTimer?
    /// The hash that identifies the run.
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

    /// True once a client has asked for the broadcast of the value.
    var hasBeenBroadcast: Bool { broadcast != nil }

    /// Records the next event of the run.
    package mutating func fold(_ event: RunEvent, at instant: Instant) {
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

    private mutating func recordInFaultLog(_ event: RunEvent) {
        // `faults` records drops only for the values that it tracks. Track this value from its
        // broadcast on.
        if case .dropped = event, hasBeenBroadcast {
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
}
