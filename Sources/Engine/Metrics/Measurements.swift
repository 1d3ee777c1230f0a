/// All measurements of a run, computed from its events.
///
/// The first node to learn a value *accepts* it, as its origin. Its first arrival at any other node
/// is a delivery. A value is *complete* while every live node holds it.
///
/// `fold` takes the events in order, and passes each to the parts that it concerns:
///
///     traffic             the counts of messages and operations
///     ledger              which nodes hold each value, and when it became complete
///     checker             Maelstrom's verdict on the clients' reads
///     periods             the latencies and the traffic of the current and the ended periods
///     faults              the cuts, outages and dropped messages
///     lateDeliveryLog     which deliveries are late
///
/// This file records the messages, the values, the faults and the clients' operations.
/// `Measurements+LateDeliveries.swift` and `Measurements+Episodes.swift` add what faults have cost,
/// for a *watched* run such as the dashboard's. `Measurements+Statistics.swift` only reads.
public struct Measurements: Sendable {
    /// The values that each node holds, and the time that each value took to spread.
    package private(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start.
    public private(set) var traffic = TrafficCounts()

    /// The kinds of changes and faults that have occurred in the run as a whole.
    package private(set) var disturbances = Disturbances()

    private(set) var faults = FaultLog()
    private(set) var duplicated = DuplicatedMessages()

    // The recording of late deliveries and of episodes changes these four parts, and no others.

    var periods: PeriodLog
    /// Nil unless the run is watched.
    var lateDeliveryLog: LateDeliveryLog?
    /// The missing values over the time of the latest fault episode; empty unless the run is
    /// watched. It stands apart from that episode, because each delivery checks it.
    var missingCurve = MissingCurve(from: .distantFuture)
    /// Empty unless the run is watched.
    var timelyLatencyBuffer = TimelyLatencyBuffer()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    private(set) var deliveryStopwatch = DeliveryStopwatch()
    private(set) var checker: SetFullChecker
    private(set) var sendRate = SendRate()
    /// The message that arrived last. It is useful if a `learned` event follows it.
    private var latestArrival: MessageArrival?
    /// The number of the current period's first value that may be incomplete. The statistics begin
    /// their search for incomplete values there.
    private(set) var firstPossiblyIncompleteInPeriod = 0
    /// The number of crashes so far. Nodes that crash in one event count as one crash.
    private(set) var crashCount = 0

    /// Creates measurements for a cluster of `nodeCount` nodes.
    public init(nodeCount: Int) { self.init(nodeCount: nodeCount, keepsHolders: true) }

    /// Creates measurements. If `keepsHolders` is false, they save work: the ledger records how
    /// many nodes hold a value but not which, and the periods keep less detail.
    init(nodeCount: Int, keepsHolders: Bool, valueSize: Int = 0) {
        self.valueSize = valueSize
        periods = PeriodLog(keepsDetail: keepsHolders)
        ledger = SpreadLedger(nodeCount: nodeCount, keepsHolders: keepsHolders)
        checker = SetFullChecker(nodeCount: nodeCount)
    }

    // MARK: Events

    @inline(__always)
    package mutating func fold(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            countSent(
                message.content, from: message.source, to: message.destination, at: instant)
        case .delivered(let message):
            countMessageArrival(message.content, number: message.number)
            lateDeliveryLog?.messageBeingDelivered = (message.sentAt, message.content.kind)
        case .learned(let node, let value, let source):
            learn(value, at: node, from: source, instant: instant)
        default:
            recordRare(event, at: instant)
        }
    }

    // MARK: Messages

    // A message counts both in the whole run and in its period, even if that has ended.
    //
    // It also counts under one outcome, which changes as more becomes known. For example:
    //
    //     it is sent                              undelivered
    //     it arrives                             redundant
    //     its receiver learns a value from it    useful

    private struct MessageArrival: Sendable {
        let number: Int
        /// The period in which the message counts.
        let period: PeriodLog.PeriodID
        /// The outcome under which the message counts at present.
        var outcome: MessageOutcome
    }

    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)

        // Messages between nodes are numbered from 0, in sending order.
        let number = traffic.serverSendCount
        let period = periods.periodID(ofMessage: number, with: content)
        count(in: period) { $0.countSent(content, bytes: bytes) }
    }

    /// Counts the message as not useful at first; if the receiver learns a value from it, `learn`
    /// corrects the outcome.
    @inline(__always)
    mutating func countMessageArrival(_ content: Message.Content, number: Int) {
        let valueCount = content.valueCount
        let period = periods.periodID(ofMessage: number, with: content)
        count(in: period) {
            $0.serverReceiveCount += 1
            $0.deliveredCopies += valueCount
        }

        if let earlierOutcome = duplicated.takeEarlierOutcome(of: number) {
            // The network has duplicated the message, and it has arrived before. Its outcome stays.
            latestArrival = MessageArrival(number: number, period: period, outcome: earlierOutcome)
        } else {
            latestArrival = MessageArrival(number: number, period: period, outcome: .undelivered)
            setLatestOutcome(content.outcomeUnlessUseful)
        }
    }

    @inline(__always)
    mutating func setLatestOutcome(_ outcome: MessageOutcome) {
        guard let arrival = latestArrival, arrival.outcome != outcome else { return }
        count(in: arrival.period) { $0.outcomes.move(from: arrival.outcome, to: outcome) }
        latestArrival?.outcome = outcome
        if !duplicated.isEmpty { duplicated.record(outcome, of: arrival.number) }
    }

    private mutating func count(_ message: Message, _ add: (inout TrafficCounts) -> Void) {
        count(in: periods.periodID(ofMessage: message.number, with: message.content), add)
    }

    @inline(__always)
    private mutating func count(in period: PeriodLog.PeriodID, _ add: (inout TrafficCounts) -> Void)
    {
        add(&traffic)
        switch period {
        case .ended(let index):
            periods.countTraffic(inEndedPeriod: index, add)
        case .current:
            // Its traffic is not stored, but computed: the whole run's minus the ended periods'.
            break
        }
    }

    // MARK: Values

    /// Records that `node` has learned `value`: from the message that arrived last or, if `source`
    /// is nil, from a client.
    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        let isFromMessage = source != nil
        if isFromMessage {
            count(in: periods.periodID(of: value)) { $0.usefulCopies += 1 }
            setLatestOutcome(.useful)
        }

        checker.learn(value, at: node)
        recordDelivery(of: value, to: node, at: instant)

        // `trackLateness` asks the ledger whether the value is new, so the ledger is updated last.
        if lateDeliveryLog != nil {
            sampleMissingValues(before: instant)
            trackLateness(of: value, at: node, from: source, instant: instant)
        }
        if let firstCompletionLatency = ledger.learn(value, at: node, instant: instant) {
            recordFirstCompletion(value, after: firstCompletionLatency, at: instant)
        }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    private mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        let deliveryLatency = deliveryStopwatch.learn(value, at: node, instant: instant, faults)
        if let deliveryLatency { periods.recordDeliveries(1, of: value, after: deliveryLatency) }
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// For speed, the ledger of an unobserved simulation counts the holders without naming them.
    /// The simulation must then pass `holdings`, its own table of which node holds which value.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        sampleMissingValues(before: instant)
        recordInEpisode(.nodes(nodes, .killed), at: instant)
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // These steps need the values that the nodes held, which `ledger.crash` then removes.
        for node in nodes {
            deliveryStopwatch.crash(
                node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)

        let firstCompletions = ledger.crash(nodes, at: instant, holdings)
        for (value, latency) in firstCompletions {
            recordFirstCompletion(value, after: latency, at: instant, isByCrash: true)
        }
        lateDeliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

    /// `isByCrash` is true if the value is complete because the last nodes without it have crashed.
    private mutating func recordFirstCompletion(
        _ value: ValueID, after latency: TimeSpan, at instant: Instant, isByCrash: Bool = false
    ) {
        advanceFirstPossiblyIncomplete()

        let stable = checker.stableLatency(ofComplete: value)

        // A value is *timely* if none of its deliveries was late, and no crash has completed it.
        // Without a `lateDeliveryLog`, lateness is unknown, so no value is timely.
        let hasNoLateNodes = lateDeliveryLog?.lateNodes(of: value).isEmpty ?? false
        let isTimely = hasNoLateNodes && !isByCrash
        lateDeliveryLog?.forgetDueTimes(of: value)

        // The value leaves the buffer in any case, but its latencies count only if it is timely.
        let deliveryLatencies = timelyLatencyBuffer.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? deliveryLatencies : nil, at: instant)

        // From timely values, the log learns how long a value takes under the present settings.
        let isOfCurrentPeriod = value.index >= periods.firstValue
        if isTimely, isOfCurrentPeriod {
            lateDeliveryLog?.recordCompletion(
                value, after: latency, over: periods.current.scenario.network)
        }
    }

    @inline(__always)
    private mutating func advanceFirstPossiblyIncomplete() {
        while firstPossiblyIncompleteInPeriod < ledger.valueCount,
            ledger.isComplete(ValueID(firstPossiblyIncompleteInPeriod))
        {
            firstPossiblyIncompleteInPeriod += 1
        }
    }

    // MARK: Floods

    // The fast path records many messages at once. The simulation calls `recordRelayLearning`
    // for each useful message of a relay, and then `record` once for a whole group of relays.
    //
    // Until the first crash, each useful message is a delivery, so `record` adds all deliveries at
    // once. After a crash, a node may learn a lost value again, so `recordRelayLearning` checks and
    // adds them one by one.
    //
    // A watched run does not learn by this path, so `lateDeliveryLog` is not involved.

    @inline(__always)
    mutating func recordRelayLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)
        if crashCount != 0 { recordDelivery(of: value, to: node, at: instant) }
    }

    @inline(__always)
    mutating func record(_ relays: RelayCounts, of value: ValueID, at instant: Instant) {
        count(in: periods.periodID(of: value)) { [valueSize] in
            $0.countRelays(relays, of: value, valueSize: valueSize)
        }
        if relays.sentCount > 0 {
            sendRate.record(relays.sentCount, at: instant)
            ledger.countSent(relays.sentCount, towards: value, at: instant)
        }

        guard relays.usefulCount > 0 else { return }

        if crashCount == 0 {
            let latency = deliveryStopwatch.latency(of: value, at: instant)
            periods.recordDeliveries(relays.usefulCount, of: value, after: latency)
        }

        if let latency = ledger.learn(value, count: relays.usefulCount, instant: instant) {
            recordFirstCompletion(value, after: latency, at: instant)
        }
    }

    // MARK: Faults, changes and clients

    /// Records any event other than `sent`, `delivered` and `learned`.
    private mutating func recordRare(_ event: TraceEvent, at instant: Instant) {
        if case .nodes(let nodes, .killed) = event {
            // `crash` updates all the parts itself, including `disturbances` and `faults`.
            crash(nodes, at: instant)
            return
        }

        sampleMissingValues(before: instant)
        disturbances.record(event, at: instant)
        passToFaultLog(event, at: instant)
        apply(event, at: instant)

        // This comes last, because it reads the ledger and the periods.
        if lateDeliveryLog != nil { passToLateDeliveryLog(event, at: instant) }
    }

    @inline(__always)
    private mutating func passToFaultLog(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .invoked, .completed:
            break
        case .dropped:
            // The log lists drops by value, so it first needs room for all values.
            faults.trackDrops(ofValuesBelow: ledger.valueCount)
            faults.record(event, at: instant)
        default:
            faults.record(event, at: instant)
            recordInEpisode(event, at: instant)
        }
    }

    @inline(__always)
    private mutating func apply(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent, .delivered, .learned: preconditionFailure("`fold` must handle \(event)")
        case .dropped(let message, let reason):
            count(message) { $0.countDrop(because: reason) }
            duplicated.removeCopy(of: message.number)
        case .duplicated(let message):
            count(message) { $0.duplicateCount += 1 }
            duplicated.addCopy(of: message.number)
        case .invoked(let operation):
            recordRequest(operation, at: instant)
        case .completed(let operation):
            traffic.replyCount += 1
            checker.recordReply(operation, at: instant)
        case .timedOut:
            traffic.timeOutCount += 1
            // The checker numbers all the clients' events, even those without a result to check.
            checker.skipHistoryEvent()
        case .failed:
            traffic.replyCount += 1
            checker.skipHistoryEvent()
        case .changed(let change):
            // A new loss begins an episode, whose baseline is the period that the change ends.
            if case .network(let network) = change { recordNetworkLoss(network.loss, at: instant) }
            periods.record(change, at: instant, totals: (ledger.valueCount, traffic, sendRate))

            firstPossiblyIncompleteInPeriod = max(
                firstPossiblyIncompleteInPeriod, periods.firstValue)
        case .nodes(let nodes, .restarted):
            ledger.restart(nodes)

            // A restarted node holds nothing, so complete values become incomplete again.
            firstPossiblyIncompleteInPeriod = periods.firstValue
        case .cut, .nodes, .believed, .impaired, .entered:
            break
        }
    }

    private mutating func recordRequest(_ operation: ClientOperation, at instant: Instant) {
        switch operation.action {
        case .broadcast: traffic.broadcastCount += 1
        case .read: traffic.readCount += 1
        case .call: traffic.callCount += 1
        }
        checker.recordRequest(operation, at: instant)
    }
}
