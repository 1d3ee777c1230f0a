/// All measurements of a run, computed from its trace.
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

    package private(set) var disturbances = Disturbances()

    private(set) var faults = FaultLog()
    private(set) var duplicated = DuplicatedMessages()
    var periods: PeriodLog
    /// The record of late deliveries; nil unless the dashboard shows the run.
    var deliveryLog: DeliveryLog?
    /// Empty without a `deliveryLog`.
    var undisturbedLatencies = UndisturbedLatencies()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    private var deliveries = DeliveryLatencies()
    private(set) var checker: SetFullChecker
    private var sendRate = SendRate()
    /// The latest delivery. The events that follow it show whether it was useful.
    private var latestArrival: Arrival?
    /// The number of the first value accepted since the last change that may be incomplete; all
    /// earlier ones since then are complete.
    private var firstOpenValue = 0
    /// The number of crashes; each may change the records of all values.
    private var crashCount = 0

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

    /// The results that Maelstrom's checker would report now. O(values x nodes).
    public var workload: SetFullResults { checker.results(holders: ledger.holders) }

    /// Returns the checker's results for a ledger that only counts, taking the holders from
    /// `holdings`.
    func workload(in holdings: Holdings) -> SetFullResults {
        checker.results(holders: holdings.holders)
    }

    /// Returns the statistics at `now` since topology, protocol, network or rate last changed.
    package func statistics(at now: Instant) -> RunFigures {
        var statistics = statistics(of: periods.current, openFrom: firstOpenValue, at: now)
        statistics.traffic = traffic.since(periods.endedTraffic)
        statistics.earlierMessageCount = periods.endedTraffic.serverSendCount
        statistics.earlierOperationCount = periods.endedTraffic.operationCount
        statistics.sentPerQuarterSecond = sendRate.wholeQuarters(at: now)
        return statistics
    }

    /// Returns the statistics at `now` of an earlier period.
    func statistics(of ended: PeriodLog.Ended, at now: Instant) -> RunFigures {
        var statistics = statistics(of: ended.period, openFrom: ledger.firstOpen, at: now)
        statistics.traffic = ended.traffic
        statistics.sentPerQuarterSecond = ended.sentPerQuarterSecond
        return statistics
    }

    /// Returns the statistics of the values of `period`. Those before `firstOpen` are complete.
    private func statistics(of period: RunPeriod, openFrom firstOpen: Int, at now: Instant)
        -> RunFigures
    {
        var statistics = RunFigures(
            since: period.start, propagation: period.propagation, stable: period.stable)
        statistics.deliveries = period.deliveries
        statistics.lateCount = period.lateCount
        statistics.nodeCount = participantCount
        statistics.countIfAnyNodeIsDown = ledger.countIfAnyNodeIsDown(among: period.values)
        statistics.slowestValue = period.slowest?.value

        let open = period.values.clamped(to: firstOpen..<Int.max)
        guard let oldest = ledger.firstIncomplete(among: open) else { return statistics }
        let age = now - oldest.acceptedAt
        statistics.oldestIncompleteAge = age
        statistics.incompleteCount = ledger.incompleteCount(among: open)
        if age > period.slowest?.latency ?? .zero { statistics.slowestValue = oldest.value }
        return statistics
    }

    /// The number of nodes, without those that have been down since before the first value.
    var participantCount: Int {
        guard ledger.liveCount < ledger.nodeCount, ledger.valueCount > 0 else {
            return ledger.nodeCount
        }
        let start = ledger.spread(of: ValueID(0)).acceptedAt
        return ledger.nodeCount
            - faults.crashes.count { $0.start <= start && $0.end == .distantFuture }
    }

    /// The fraction of the deliveries that took place, among the nodes that were up when a value
    /// was accepted; nil if none was due.
    var deliveredShare: Double? {
        var dueCount = ledger.acceptedCount * (ledger.nodeCount - 1)
        if crashCount > 0, case let times = ledger.acceptanceTimes {
            for crash in faults.crashes {
                dueCount -= times.count { crash.start <= $0 && $0 < crash.end }
            }
        }
        let deliveredCount = periods.deliveries.count - deliveries.catchUpCount
        return dueCount > 0 ? min(1, Double(deliveredCount) / Double(dueCount)) : nil
    }

    /// Returns the number of values whose records are not shared with `previous`, an earlier state.
    func copiedValueCount(since previous: Measurements) -> Int {
        crashCount == previous.crashCount ? min(ledger.valueCount, 1_000) : ledger.valueCount
    }

    /// The size of the checker in bytes, excluding its per-value records. Copies never share this
    /// part.
    var checkerBytes: Int { checker.ownBytes }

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
        if crashCount == 0 {
            let latency = deliveries.latency(of: value, at: instant)
            periods.recordDeliveries(spread.usefulCount, of: value, after: latency)
        }
        if let latency = ledger.learn(value, count: spread.usefulCount, instant: instant) {
            complete(value, after: latency, at: instant)
        }
    }

    @inline(__always)
    mutating func noteLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)
        if crashCount > 0 { recordDelivery(of: value, to: node, at: instant) }
    }

    private mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        guard let latency = deliveries.learn(value, at: node, instant: instant, faults) else {
            return
        }
        periods.recordDeliveries(1, of: value, after: latency)
    }

    /// Counts traffic in the whole run, and in an ended period or else the current period.
    @inline(__always)
    private mutating func count(in endedPeriod: Int?, _ add: (inout TrafficCounts) -> Void) {
        add(&traffic)
        if let endedPeriod { periods.attribute(to: endedPeriod, add) }
    }

    private mutating func count(_ message: Message, _ add: (inout TrafficCounts) -> Void) {
        count(in: periods.endedIndex(ofMessage: message.number, with: message.content), add)
    }

    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)
        let period = periods.endedIndex(ofMessage: traffic.serverSendCount, with: content)
        count(in: period) { $0.countSent(content, bytes: bytes) }
    }

    @inline(__always)
    mutating func countDelivered(_ content: Message.Content, number: Int) {
        let copies = content.valueCount
        let period = periods.endedIndex(ofMessage: number, with: content)
        count(in: period) {
            $0.serverReceiveCount += 1
            $0.deliveredCopies += copies
        }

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

    private mutating func recordRare(_ event: RunEvent, at instant: Instant) {
        disturbances.record(event, at: instant)
        switch event {
        // `crash` records it, since the simulation also calls that directly.
        case .nodes(_, .killed), .invoked, .completed: break
        default:
            if case .dropped = event { faults.cover(valueCount: ledger.valueCount) }
            faults.record(event, at: instant)
        }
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
            firstOpenValue = periods.firstValue
        case .nodes, .believed, .impaired, .entered:
            break
        }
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

    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        if source != nil {
            count(in: periods.endedIndex(of: value)) { $0.usefulCopies += 1 }
            setLatestOutcome(.useful)
        }
        checker.learn(value, at: node)
        recordDelivery(of: value, to: node, at: instant)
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
        for node in nodes {
            deliveries.crash(node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)
        for (value, latency) in ledger.crash(nodes, at: instant, holdings) {
            complete(value, after: latency, at: instant, isByCrash: true)
        }
        deliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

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
        if isTimely, value.index >= periods.firstValue {
            deliveryLog?.complete(value, after: latency, over: periods.current.scenario.network)
        }
    }
}

extension Measurements {
    /// Returns the statistics since the last change.
    ///
    /// At the end of a run without changes, the stable latencies are those of Maelstrom's report,
    /// which include values that did not reach every node. Before that, only complete values are
    /// counted.
    func statistics(at now: Instant, in phase: RunPhase) -> RunFigures {
        var statistics = statistics(at: now)
        guard phase == .finished, statistics.since == .zero else { return statistics }
        statistics.stable = LatencyHistogram(ofMilliseconds: workload.stableLatencies)
        return statistics
    }
}
