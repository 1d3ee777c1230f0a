/// All measurements of a run, computed from its trace.
///
/// `fold` takes the events in order, and passes each to the parts that it concerns:
///
///     traffic       counts of messages and operations
///     ledger        which nodes hold each value, and when it reached them all
///     checker       Maelstrom's verdict, from the clients' reads
///     periods       the latencies and the traffic between two changes of settings
///     faults        the cuts, outages and dropped messages
///     deliveryLog   which deliveries a fault has made late
///
/// A value is *complete* if every live node holds it, and *open* if it may not be complete yet.
/// For speed, the simulation also calls methods such as `countSent` and `learn` directly, without
/// an event. They run for every message. The queries are in `Measurements+Statistics.swift`.
public struct Measurements: Sendable {
    /// A message that has arrived.
    private struct Arrival: Sendable {
        let number: Int
        /// The index of the message's period; nil for the current period.
        let endedPeriod: Int?
        var outcome: MessageOutcome
    }

    /// The values that each node holds, and the time that each value took to spread.
    public private(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start.
    public private(set) var traffic = TrafficCounts()

    /// The kinds of changes and faults that have occurred.
    package private(set) var disturbances = Disturbances()

    private(set) var faults = FaultLog()
    private(set) var duplicated = DuplicatedMessages()
    var periods: PeriodLog
    /// The record of late deliveries; nil unless the dashboard shows the run.
    var deliveryLog: DeliveryLog?
    /// The latencies of incomplete values without a late delivery; empty without a `deliveryLog`.
    var undisturbedLatencies = UndisturbedLatencies()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    private(set) var deliveries = DeliveryLatencies()
    private(set) var checker: SetFullChecker
    private(set) var sendRate = SendRate()
    /// The latest delivery. The events that follow it show whether it was useful.
    private var latestArrival: Arrival?
    /// The number of the first value accepted since the last change that may be incomplete; all
    /// earlier ones since then are complete.
    private(set) var firstOpenValue = 0
    /// The number of crashes; each may change the records of all values.
    private(set) var crashCount = 0

    /// Creates measurements for a cluster of `nodeCount` nodes.
    public init(nodeCount: Int) { self.init(nodeCount: nodeCount, keepsHolders: true) }

    /// Creates measurements. If `keepsHolders` is false, the ledger only counts holders, and the
    /// owner must track which nodes they are.
    init(nodeCount: Int, keepsHolders: Bool, valueSize: Int = 0) {
        self.valueSize = valueSize
        periods = PeriodLog(isWatched: keepsHolders)
        ledger = SpreadLedger(nodeCount: nodeCount, keepsHolders: keepsHolders)
        checker = SetFullChecker(nodeCount: nodeCount)
    }

    /// Returns the number of values whose records are not shared with `previous`, an earlier state.
    func copiedValueCount(since previous: Measurements) -> Int {
        crashCount == previous.crashCount ? min(ledger.valueCount, 1_000) : ledger.valueCount
    }

    /// The size of the checker in bytes, excluding its per-value records. Copies never share this
    /// part.
    var checkerBytes: Int { checker.ownBytes }

    // MARK: Events

    /// Records the next event of the run.
    @inline(__always)
    package mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            countSent(
                message.content, from: message.source, to: message.destination, at: instant)
        case .delivered(let message):
            countDelivered(message.content, number: message.number)
            deliveryLog?.carrier = (message.sentAt, message.content.kind)
        case .learned(let node, let value, let source):
            learn(value, at: node, from: source, instant: instant)
        default:
            recordRare(event, at: instant)
        }
    }

    /// Records messages that carry only a new `value`. This is equivalent to `fold` for each
    /// message and its consequences, except that the caller must call `noteLearning` for each node
    /// that learned the value.
    @inline(__always)
    mutating func record(_ spread: RelayCounts, of value: ValueID, at instant: Instant) {
        count(in: periods.endedIndex(of: value)) { [valueSize] in
            $0.count(spread, of: value, size: valueSize)
        }
        if spread.sentCount > 0 {
            sendRate.record(spread.sentCount, at: instant)
            ledger.countSent(spread.sentCount, towards: value, at: instant)
        }

        guard spread.usefulCount > 0 else { return }

        // After a crash, a node may learn a value for the second time, which is no delivery. So
        // `noteLearning` then records the deliveries, node by node.
        if crashCount == 0 {
            let latency = deliveries.latency(of: value, at: instant)
            periods.recordDeliveries(spread.usefulCount, of: value, after: latency)
        }
        if let latency = ledger.learn(value, count: spread.usefulCount, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    /// Completes `record(_:of:at:)` for one node that has learned `value`.
    @inline(__always)
    mutating func noteLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)
        if crashCount > 0 { recordDelivery(of: value, to: node, at: instant) }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    private mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        guard let latency = deliveries.learn(value, at: node, instant: instant, faults) else {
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
        if let endedPeriod { periods.attribute(to: endedPeriod, add) }
    }

    /// Counts traffic in the whole run, and in the period of `message`.
    private mutating func count(_ message: Message, _ add: (inout TrafficCounts) -> Void) {
        count(in: periods.endedIndex(ofMessage: message.number, with: message.content), add)
    }

    /// Records that a message was sent.
    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)
        // A message's number is the number of messages that were sent before it.
        let period = periods.endedIndex(ofMessage: traffic.serverSendCount, with: content)
        count(in: period) { $0.countSent(content, bytes: bytes) }
    }

    /// Records that a message has arrived. It counts as not useful until `learn` says otherwise.
    @inline(__always)
    mutating func countDelivered(_ content: Message.Content, number: Int) {
        let copies = content.valueCount
        let period = periods.endedIndex(ofMessage: number, with: content)
        count(in: period) {
            $0.serverReceiveCount += 1
            $0.deliveredCopies += copies
        }

        // A duplicated message has one outcome, so a later copy starts from that of the earlier.
        let earlierOutcome = duplicated.isEmpty ? .undelivered : duplicated.removeCopy(of: number)
        latestArrival = Arrival(number: number, endedPeriod: period, outcome: earlierOutcome)
        if earlierOutcome == .undelivered { setLatestOutcome(content.outcomeUnlessUseful) }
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

        // First the fault log. A crash is left to `crash`, which the simulation calls directly too.
        switch event {
        case .nodes(_, .killed), .invoked, .completed: break
        default:
            if case .dropped = event { faults.cover(valueCount: ledger.valueCount) }
            faults.record(event, at: instant)
        }

        // Then the counts, the checker, the periods and the ledger.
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
            checker.complete(operation, at: instant)
        case .timedOut:
            traffic.timeOutCount += 1
            checker.skip()
        case .failed:
            traffic.replyCount += 1
            checker.skip()
        case .changed(let change):
            periods.record(change, at: instant, totals: (ledger.valueCount, traffic, sendRate))
            firstOpenValue = max(firstOpenValue, periods.firstValue)
        case .cut(let links):
            let openValues = min(ledger.firstOpen, ledger.valueCount)..<ledger.valueCount
            periods.recordCut(of: links, at: instant, openValues: openValues)
        case .nodes(let nodes, .killed):
            crash(nodes, at: instant)
        case .nodes(let nodes, .restarted):
            ledger.restart(nodes)

            // A restarted node holds nothing, so all values are open again.
            firstOpenValue = periods.firstValue
        case .nodes, .believed, .impaired, .entered:
            break
        }

        // Last the delivery log, which reads the updated ledger and periods.
        if deliveryLog != nil { recordHoldUps(by: event, at: instant) }
    }

    private mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        switch operation.action {
        case .broadcast: traffic.broadcastCount += 1
        case .read: traffic.readCount += 1
        case .call: traffic.callCount += 1
        }
        checker.invoke(operation, at: instant)
    }

    // MARK: Values

    /// Records that `node` has learned `value`: from the latest message delivered or, if `source`
    /// is nil, from a client.
    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        if source != nil {
            count(in: periods.endedIndex(of: value)) { $0.usefulCopies += 1 }
            setLatestOutcome(.useful)
        }

        checker.learn(value, at: node)
        recordDelivery(of: value, to: node, at: instant)

        // The delivery is judged by the holders before it, so the ledger comes last.
        if deliveryLog != nil { judgeDelivery(of: value, to: node, from: source, at: instant) }
        if let latency = ledger.learn(value, at: node, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// `holdings` supplies the holders if the ledger only counts.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // These two need the values that the nodes held, which `ledger.crash` removes.
        for node in nodes {
            deliveries.crash(node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)

        for (value, latency) in ledger.crash(nodes, at: instant, holdings) {
            complete(value, after: latency, at: instant, isByCrash: true)
        }
        deliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

    /// Records that every live node holds `value` for the first time. The value is *timely* if the
    /// delivery log has found no late delivery, and no crash has completed it.
    private mutating func complete(
        _ value: ValueID, after latency: TimeSpan, at instant: Instant, isByCrash: Bool = false
    ) {
        while firstOpenValue < ledger.valueCount, ledger.isComplete(ValueID(firstOpenValue)) {
            firstOpenValue += 1
        }

        let stable = checker.stableLatency(ofComplete: value)
        let isTimely = !isByCrash && deliveryLog?.lateNodes(of: value).isEmpty == true
        let latencies = undisturbedLatencies.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? latencies : nil, at: instant)

        // Only a value of the current period shows what is usual under the present settings.
        if isTimely, value.index >= periods.firstValue {
            deliveryLog?.complete(value, after: latency, over: periods.current.scenario.network)
        }
    }
}
