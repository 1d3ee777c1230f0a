/// All measurements of a run, computed from its events.
///
/// A *delivery* is the first arrival of a value at a node other than its origin. A value is
/// *complete* if every live node holds it. A *period* is the part of a run between two changes of
/// settings. `fold` takes the events in order, and passes each to the parts that it concerns:
///
///     traffic             the counts of messages and operations
///     ledger              which nodes hold each value, and when it became complete
///     checker             the verdict of the test harness Maelstrom on the clients' reads
///     periods             the latencies and the traffic of the current and the ended periods
///     faults              the cuts, outages and dropped messages
///     lateDeliveryLog     which deliveries a fault has made late
///
/// For speed, the simulation also calls methods such as `countSent` and `learn` directly, without
/// an event. The queries are in `Measurements+Statistics.swift`.
public struct Measurements: Sendable {
    /// A message that has arrived.
    private struct MessageArrival: Sendable {
        let number: Int
        /// The index of the message's period; nil for the current period.
        let endedPeriod: Int?
        /// The effect of the message, such as being useful or redundant.
        var outcome: MessageOutcome
    }

    /// The values that each node holds, and the time that each value took to spread.
    public private(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start. Its *server* counts are those of
    /// messages between nodes.
    public private(set) var traffic = TrafficCounts()

    /// The kinds of changes and faults that have occurred in the run as a whole.
    package private(set) var disturbances = Disturbances()

    private(set) var faults = FaultLog()
    /// For each message that the network has duplicated: the number of its copies in flight, and
    /// the outcome that its earlier copies have given it.
    private(set) var duplicated = DuplicatedMessages()
    var periods: PeriodLog
    /// The record of late deliveries; nil unless the run is watched, as on the dashboard.
    var lateDeliveryLog: LateDeliveryLog?
    /// The delivery latencies of each recent incomplete value that has had no late delivery so far;
    /// empty without a `lateDeliveryLog`.
    var timelyLatencyBuffer = TimelyLatencyBuffer()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    /// The start time of each value, from which the latency of a delivery is computed.
    private(set) var deliveryLatencies = DeliveryLatencies()
    private(set) var checker: SetFullChecker
    /// The numbers of messages sent in recent quarters of a second.
    private(set) var sendRate = SendRate()
    /// The message that arrived last. The events that follow it show whether it was useful.
    private var latestArrival: MessageArrival?
    /// The value at which a search for incomplete values of the current period can begin. The
    /// period's values with lower numbers are complete.
    private(set) var incompleteSearchStart = 0
    /// The number of crashes so far.
    private(set) var crashCount = 0

    /// Creates measurements for a cluster of `nodeCount` nodes.
    public init(nodeCount: Int) { self.init(nodeCount: nodeCount, keepsHolders: true) }

    /// Creates measurements. If `keepsHolders` is false, the ledger only counts holders, and the
    /// owner must track which nodes they are. The periods then keep less detail too.
    init(nodeCount: Int, keepsHolders: Bool, valueSize: Int = 0) {
        self.valueSize = valueSize
        periods = PeriodLog(keepsDetail: keepsHolders)
        ledger = SpreadLedger(nodeCount: nodeCount, keepsHolders: keepsHolders)
        checker = SetFullChecker(nodeCount: nodeCount)
    }

    // MARK: Events

    /// Records the next event of the run.
    @inline(__always)
    package mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            countSent(
                message.content, from: message.source, to: message.destination, at: instant)
        case .delivered(let message):
            countMessageArrival(message.content, number: message.number)
            // The values learned next came in this message.
            lateDeliveryLog?.messageBeingDelivered = (message.sentAt, message.content.kind)
        case .learned(let node, let value, let source):
            learn(value, at: node, from: source, instant: instant)
        default:
            recordRare(event, at: instant)
        }
    }

    // MARK: Messages

    /// Counts traffic in the whole run, and in the ended period with that index, if there is one.
    /// The current period needs no count: its traffic is the whole minus that of ended periods.
    @inline(__always)
    private mutating func count(in endedPeriod: Int?, _ add: (inout TrafficCounts) -> Void) {
        add(&traffic)
        if let endedPeriod { periods.countTraffic(inEndedPeriod: endedPeriod, add) }
    }

    /// Counts traffic in the whole run, and in the period of `message`.
    private mutating func count(_ message: Message, _ add: (inout TrafficCounts) -> Void) {
        count(in: periods.indexOfEndedPeriod(ofMessage: message.number, with: message.content), add)
    }

    /// Records that a message was sent.
    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)

        // A message that spreads older values belongs to their period, which may have ended. The
        // count of messages sent so far is the number of this message.
        let period = periods.indexOfEndedPeriod(ofMessage: traffic.serverSendCount, with: content)
        count(in: period) { $0.countSent(content, bytes: bytes) }
    }

    /// Records that a message has arrived. It counts as not useful at first; if the receiver learns
    /// a value from the message, `learn` corrects the outcome.
    @inline(__always)
    mutating func countMessageArrival(_ content: Message.Content, number: Int) {
        let copies = content.valueCount
        let period = periods.indexOfEndedPeriod(ofMessage: number, with: content)
        count(in: period) {
            $0.serverReceiveCount += 1
            $0.deliveredCopies += copies
        }

        // A duplicated message arrives more than once, but has one outcome, which its later copies
        // take over.
        let earlierOutcome = duplicated.isEmpty ? .undelivered : duplicated.removeCopy(of: number)
        latestArrival = MessageArrival(number: number, endedPeriod: period, outcome: earlierOutcome)
        let isFirstArrival = earlierOutcome == .undelivered
        if isFirstArrival { setLatestOutcome(content.outcomeUnlessUseful) }
    }

    /// Changes the outcome of the message that arrived last.
    @inline(__always)
    mutating func setLatestOutcome(_ outcome: MessageOutcome) {
        guard let arrival = latestArrival, arrival.outcome != outcome else { return }
        count(in: arrival.endedPeriod) { $0.outcomes.move(from: arrival.outcome, to: outcome) }
        latestArrival?.outcome = outcome
        if !duplicated.isEmpty { duplicated.record(outcome, of: arrival.number) }
    }

    // MARK: Faults, changes and clients

    /// Records any event other than `sent`, `delivered` and `learned`.
    private mutating func recordRare(_ event: RunEvent, at instant: Instant) {
        disturbances.record(event, at: instant)
        passToFaultLog(event, at: instant)
        apply(event, at: instant)

        // This comes last, because it reads the ledger and the periods.
        if lateDeliveryLog != nil { passToLateDeliveryLog(event, at: instant) }
    }

    @inline(__always)
    private mutating func passToFaultLog(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .nodes(_, .killed):
            // `crash` passes this on, because the simulation also calls `crash` without an event.
            break
        case .invoked, .completed:
            // Requests and replies of clients are no faults.
            break
        case .dropped:
            // The log lists drops by value, so it first needs room for all values.
            faults.trackDrops(ofValuesBelow: ledger.valueCount)
            faults.record(event, at: instant)
        default:
            faults.record(event, at: instant)
        }
    }

    /// Updates the counts, the checker, the periods and the ledger for a rare event.
    @inline(__always)
    private mutating func apply(_ event: RunEvent, at instant: Instant) {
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
            checker.skipHistoryEvent()
        case .failed:
            traffic.replyCount += 1
            checker.skipHistoryEvent()
        case .changed(let change):
            periods.record(change, at: instant, totals: (ledger.valueCount, traffic, sendRate))
            incompleteSearchStart = max(incompleteSearchStart, periods.firstValue)
        case .cut(let links):
            let spreadingValues = ledger.firstPossiblyIncomplete..<ledger.valueCount
            periods.recordCut(of: links, at: instant, spreadingValues: spreadingValues)
        case .nodes(let nodes, .killed):
            crash(nodes, at: instant)
        case .nodes(let nodes, .restarted):
            ledger.restart(nodes)

            // A restarted node holds nothing, so no value is complete any more.
            incompleteSearchStart = periods.firstValue
        case .nodes, .believed, .impaired, .entered:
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

    // MARK: Values

    /// Records that `node` has learned `value`: from the message that arrived last or, if `source`
    /// is nil, from a client.
    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        let isFromMessage = source != nil
        if isFromMessage {
            count(in: periods.indexOfEndedPeriod(of: value)) { $0.usefulCopies += 1 }
            setLatestOutcome(.useful)
        }

        checker.learn(value, at: node)
        recordDelivery(of: value, to: node, at: instant)

        // Lateness is judged by the holders before this learning, so the ledger is updated last.
        if lateDeliveryLog != nil {
            trackLateness(of: value, at: node, from: source, instant: instant)
        }
        if let latency = ledger.learn(value, at: node, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    private mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        guard let latency = deliveryLatencies.learn(value, at: node, instant: instant, faults)
        else {
            return
        }
        periods.recordDeliveries(1, of: value, after: latency)
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// If the ledger only counts the holders of values, pass the simulation's `holdings`, which
    /// tell which nodes they are.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // These steps need the values that the nodes held, which `ledger.crash` then removes.
        for node in nodes {
            deliveryLatencies.crash(
                node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)

        for (value, latency) in ledger.crash(nodes, at: instant, holdings) {
            complete(value, after: latency, at: instant, isByCrash: true)
        }
        lateDeliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

    /// Records that every live node holds `value` for the first time. `isByCrash` is true if that
    /// is because the last nodes without it have crashed.
    private mutating func complete(
        _ value: ValueID, after latency: TimeSpan, at instant: Instant, isByCrash: Bool = false
    ) {
        while incompleteSearchStart < ledger.valueCount,
            ledger.isComplete(ValueID(incompleteSearchStart))
        {
            incompleteSearchStart += 1
        }

        // Maelstrom's measure, the *stable latency*, lasts until the last read without the value.
        let stable = checker.stableLatency(ofComplete: value)

        // A value is *timely* if none of its deliveries was late, and no crash has completed it.
        // Without a `lateDeliveryLog`, lateness is unknown, so no value is timely.
        let hasNoLateNodes = lateDeliveryLog?.lateNodes(of: value).isEmpty ?? false
        let isTimely = hasNoLateNodes && !isByCrash

        // The value's collected latencies are removed in any case, but only used if it is timely.
        let latencies = timelyLatencyBuffer.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? latencies : nil, at: instant)

        // Timely values show how long a value usually takes. A value of an earlier period began
        // under other settings, so it is left out.
        if isTimely, value.index >= periods.firstValue {
            lateDeliveryLog?.recordCompletion(
                value, after: latency, over: periods.current.scenario.network)
        }
    }

    // MARK: The fast path for floods

    // The simulation can record a flood in bulk: it calls `recordRelayLearning` for each node that
    // learns a value, and then `record` once for all those messages. A watched run does not learn
    // by this path, so `lateDeliveryLog` is not involved.

    /// Records many messages at once, each of which carries only `value`.
    @inline(__always)
    mutating func record(_ relays: RelayCounts, of value: ValueID, at instant: Instant) {
        count(in: periods.indexOfEndedPeriod(of: value)) { [valueSize] in
            $0.countRelays(relays, of: value, valueSize: valueSize)
        }
        if relays.sentCount > 0 {
            sendRate.record(relays.sentCount, at: instant)
            ledger.countSent(relays.sentCount, towards: value, at: instant)
        }

        guard relays.usefulCount > 0 else { return }

        // Until the first crash, each useful message is a delivery, so all are added at once.
        if crashCount == 0 {
            let latency = deliveryLatencies.latency(of: value, at: instant)
            periods.recordDeliveries(relays.usefulCount, of: value, after: latency)
        }
        if let latency = ledger.learn(value, count: relays.usefulCount, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    /// Records that `node` has learned `value` from a message that `record(_:of:at:)` counts.
    @inline(__always)
    mutating func recordRelayLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)

        // After a crash, a node may learn a value again, so deliveries are checked one by one.
        if crashCount != 0 { recordDelivery(of: value, to: node, at: instant) }
    }

    // MARK: Memory

    // A watched run keeps copies of itself as checkpoints, and estimates their size with these.

    /// Estimates the number of values whose records take memory of their own, because they are not
    /// shared with `previous`, an earlier copy of these measurements.
    func copiedValueCount(since previous: Measurements) -> Int {
        // A crash updates the records of all values.
        let hasCrashedSince = crashCount != previous.crashCount
        if hasCrashedSince { return ledger.valueCount }

        // Otherwise, a change copies only the array of the newest records, which has up to 1,024.
        let estimatedNewestCount = 1_000
        return min(ledger.valueCount, estimatedNewestCount)
    }

    /// The bytes of the checker that count for each copy of the measurements. They exclude the
    /// checker's records of values, which copies share.
    var checkerBytes: Int { checker.unsharedBytes }
}
