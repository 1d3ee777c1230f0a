/// All measurements of a run, computed from its trace.
///
/// `fold` takes the events in order, and passes each to the parts that it concerns:
///
///     traffic       the counts of messages and operations
///     ledger        which nodes hold each value, and when it reached them all
///     checker       the verdict that the test harness Maelstrom would give on the clients' reads
///     periods       the latencies and the traffic of each *period*, the part of a run between two
///                   changes of settings; all periods but the current one are *ended*
///     faults        the cuts, outages and dropped messages
///     deliveries    when each value began and which values crashes erased; from these it computes
///                   the latency of each *delivery*, the first arrival of a value at a node
///     lateDeliveryLog   which deliveries a fault has made *late*
///
/// A value is *complete* if every live node holds it. Names with *server* are about messages
/// between nodes, as opposed to those of clients. Two similar words name different things:
///
///     delivered   a message has arrived
///     delivery    a value has arrived at a node for the first time
///
/// For speed, the simulation also calls methods such as `countSent` and `learn` directly, without
/// an event. They run for every message. The queries are in `Measurements+Statistics.swift`.
public struct Measurements: Sendable {
    /// A message that has arrived.
    private struct Arrival: Sendable {
        let number: Int
        /// The index of the message's period; nil for the current period.
        let endedPeriod: Int?
        /// The effect of the message, such as being useful or redundant.
        var outcome: MessageOutcome
    }

    /// The values that each node holds, and the time that each value took to spread.
    public private(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start.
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
    /// The delivery latencies of each recent incomplete value that is *undisturbed*: none of its
    /// deliveries has been late so far. There are none without a `lateDeliveryLog`.
    var timelyLatencyBuffer = TimelyLatencyBuffer()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    private(set) var deliveryLatencies = DeliveryLatencies()
    private(set) var checker: SetFullChecker
    /// The numbers of messages sent in recent quarters of a second.
    private(set) var sendRate = SendRate()
    /// The message that arrived last. The events that follow it show whether it was useful.
    private var latestArrival: Arrival?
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
            // The delivery log judges the values learned next by the message that carried them. A
            // watched simulation that calls `countMessageArrival` directly sets `latestMessage` itself.
            lateDeliveryLog?.latestMessage = (message.sentAt, message.content.kind)
        case .learned(let node, let value, let source):
            learn(value, at: node, from: source, instant: instant)
        default:
            recordRare(event, at: instant)
        }
    }

    // MARK: The fast path for floods

    // The simulator can record a flood in bulk. It calls `recordRelayLearning` for each node that learns a
    // value, and then `record` once for all those messages. Neither tells the `lateDeliveryLog`,
    // because nodes of a watched run do not learn by this path.
    //
    // Normally, `deliveryLatencies.learn` checks each learning for two effects of crashes: the node may
    // have held the value before, or may have been down when the value began. Before the first
    // crash, neither can be so. The flood's deliveries are thus added in one of two places:
    //
    //     before the first crash   in `record`, all at once and unchecked
    //     from then on             in `recordRelayLearning`, one by one and checked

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

        let recordsDeliveriesInBulk = crashCount == 0
        if recordsDeliveriesInBulk {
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
        let recordsDeliveriesInBulk = crashCount == 0
        if !recordsDeliveriesInBulk { recordDelivery(of: value, to: node, at: instant) }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    private mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        guard let latency = deliveryLatencies.learn(value, at: node, instant: instant, faults)
        else {
            return
        }
        periods.recordDeliveries(1, of: value, after: latency)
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
        // A message that spreads a list of values is *charged* to the first, as part of its cost.
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)
        // A message with a value belongs to the period in which that value began, which may have
        // ended by now. A message's number is the number of messages that were sent before it.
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

        // A duplicated message arrives more than once, but is counted under one outcome. If its
        // first copy was useful, the second must not turn it into a redundant message. So
        // `removeCopy` takes this copy out of flight, and returns the message's outcome so far.
        let earlierOutcome = duplicated.isEmpty ? .undelivered : duplicated.removeCopy(of: number)
        latestArrival = Arrival(number: number, endedPeriod: period, outcome: earlierOutcome)
        let isFirstArrival = earlierOutcome == .undelivered
        if isFirstArrival { setLatestOutcome(content.outcomeUnlessUseful) }
    }

    /// Changes the outcome of the message that was delivered last.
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

        // The delivery log comes last, because it reads the ledger and the periods. This call skips
        // a crash, which the method `crash` has passed on already.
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
            faults.reserveDropRecords(valueCount: ledger.valueCount)
            faults.record(event, at: instant)
        default:
            faults.record(event, at: instant)
        }
    }

    /// Updates the counts, the checker, the periods and the ledger for an event of `recordRare`.
    ///
    /// The checker orders the clients' events by their positions in the history of the run. A
    /// time-out or an error says nothing about values, so it only takes up a position: `skipHistoryEvent`.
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
            invoke(operation, at: instant)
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
            let openValues = ledger.firstPossiblyIncomplete..<ledger.valueCount
            periods.recordCut(of: links, at: instant, openValues: openValues)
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

    private mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        switch operation.action {
        case .broadcast: traffic.broadcastCount += 1
        case .read: traffic.readCount += 1
        case .call: traffic.callCount += 1
        }
        checker.recordRequest(operation, at: instant)
    }

    // MARK: Values

    /// Records that `node` has learned `value`: from the latest message delivered or, if `source`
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

        // The delivery log needs the holders as they were before this node learned the value, so
        // the ledger is updated last.
        if lateDeliveryLog != nil {
            trackLateness(of: value, at: node, from: source, instant: instant)
        }
        if let latency = ledger.learn(value, at: node, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// If the ledger only counts the holders of values, pass the simulation's `holdings`, which
    /// tell which nodes they are.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // `deliveryLatencies` and `checker` need the values that the nodes held, so they come before
        // `ledger.crash`, which removes those values.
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
        // Move `incompleteSearchStart` past all values that are complete by now.
        while incompleteSearchStart < ledger.valueCount,
            ledger.isComplete(ValueID(incompleteSearchStart))
        {
            incompleteSearchStart += 1
        }

        // Maelstrom's measure, the *stable latency*, lasts until the last read without the value.
        let stable = checker.stableLatency(ofComplete: value)

        // A value is *timely* if it has stayed undisturbed to the end, and no crash has completed
        // it. Without a delivery log, lateness is unknown, so no value counts as timely.
        let hasNoLateNodes = lateDeliveryLog?.lateNodes(of: value).isEmpty ?? false
        let isTimely = hasNoLateNodes && !isByCrash

        // The value's collected latencies are removed in any case, but only used if it is timely.
        let latencies = timelyLatencyBuffer.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? latencies : nil, at: instant)

        // The delivery log learns from timely values how long a value usually takes. A value of an
        // earlier period began under other settings, so it is left out.
        if isTimely, value.index >= periods.firstValue {
            lateDeliveryLog?.recordCompletion(
                value, after: latency, over: periods.current.scenario.network)
        }
    }

    // MARK: Memory

    // A watched run keeps copies of itself as checkpoints, and estimates their size with these.

    /// Estimates the number of values whose records take memory of their own, because they are not
    /// shared with `previous`, an earlier copy of these measurements.
    func copiedValueCount(since previous: Measurements) -> Int {
        // A crash updates the records of all values.
        let hasCrashedSince = crashCount != previous.crashCount
        if hasCrashedSince { return ledger.valueCount }

        // Otherwise, only the newest records are copied. The tables of records keep up to 1,024 of
        // them in one array, which any change copies whole. Older records stay shared. This is only
        // an estimate, so a round 1,000 stands for that number.
        let newestRecordCount = 1_000
        return min(ledger.valueCount, newestRecordCount)
    }

    /// The bytes of the checker that count for each copy of the measurements. They exclude the
    /// checker's records of values, which copies share.
    var checkerBytes: Int { checker.unsharedBytes }
}
