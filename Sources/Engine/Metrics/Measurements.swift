/// All measurements of a run, computed from its trace.
public struct Measurements: Sendable {
    /// The values that each node holds, and the time that each value took to spread.
    public private(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start.
    public private(set) var traffic = TrafficCounts()

    package private(set) var disturbances = Disturbances()

    private(set) var faults = FaultLog()
    private(set) var recovery: PartitionRecovery?
    var periods = PeriodRule()

    /// The payload size of a value in bytes, in addition to its number.
    private let valueSize: Int
    private(set) var deliveries = DeliveryLatencies()
    private var checker: SetFullChecker
    private var sendRate = SendRate()
    /// The counts when topology, protocol, network or rate last changed.
    private var trafficBefore = TrafficCounts()
    /// The counts since then of messages that only disseminate older values.
    private var olderTraffic = TrafficCounts()
    /// The redundant copies of the whole run, up to the newest broadcast.
    private var earlierRedundantCount = 0
    private var since = Instant.zero
    private var valueCountBefore = 0
    /// The number of the first value accepted since the last change that may be incomplete; all
    /// earlier ones since then are complete.
    private var firstOpenValue = 0
    /// The number of crashes; each may change the records of all values.
    private var crashCount = 0
    /// An empty histogram. It is exact if the run can be watched.
    private let noLatencies: LatencyHistogram
    private var propagation: LatencyHistogram
    private var stable: LatencyHistogram
    /// The value with the longest propagation latency.
    private var slowestComplete: ValueID?

    /// Creates measurements for a cluster of `nodeCount` nodes.
    public init(nodeCount: Int) { self.init(nodeCount: nodeCount, keepsHolders: true) }

    /// Creates measurements. If `keepsHolders` is false, the ledger only counts holders, and the
    /// owner must track which nodes they are.
    init(nodeCount: Int, keepsHolders: Bool, valueSize: Int = 0) {
        self.valueSize = valueSize
        noLatencies = LatencyHistogram(isExact: keepsHolders)
        (propagation, stable) = (noLatencies, noLatencies)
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
        let oldest = ledger.firstIncomplete(from: firstOpenValue)
        let oldestAge = oldest.map { now - $0.acceptedAt }
        var statistics = RunFigures(
            since: since, traffic: traffic.since(trafficBefore).since(olderTraffic),
            propagation: propagation, stable: stable,
            oldestIncompleteAge: oldestAge,
            sentPerQuarterSecond: sendRate.wholeQuarters(at: now))
        (statistics.deliveries, statistics.nodeCount) = (deliveries.sinceChange, participantCount)
        statistics.incompleteCount =
            oldest == nil ? 0 : ledger.incompleteCount(from: firstOpenValue)
        statistics.countIfAnyNodeIsDown = ledger.countIfAnyNodeIsDown(from: valueCountBefore)
        statistics.slowestValue =
            oldestAge ?? .zero > propagation.maximum ?? .zero ? oldest?.value : slowestComplete
        return statistics
    }

    /// The redundant copies since the newest broadcast.
    var newestRedundantCount: Int { traffic.redundantCopies - earlierRedundantCount }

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
        return dueCount > 0 ? min(1, Double(deliveries.dueCount) / Double(dueCount)) : nil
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
            countDelivered(message.content)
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
        traffic.count(spread, of: value, size: valueSize)
        if value.index < valueCountBefore {
            olderTraffic.count(spread, of: value, size: valueSize)
        }
        if spread.sentCount > 0 { sendRate.record(spread.sentCount, at: instant) }
        guard spread.usefulCount > 0 else { return }
        if crashCount == 0 { deliveries.record(spread.usefulCount, of: value, at: instant) }
        if let latency = ledger.learn(value, count: spread.usefulCount, instant: instant) {
            complete(value, after: latency)
        }
    }

    @inline(__always)
    mutating func noteLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)
        if crashCount > 0 { deliveries.learn(value, at: node, instant: instant, faults) }
    }

    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)
        traffic.countSent(content, bytes: bytes)
        if isLeftOver(content) { olderTraffic.countSent(content, bytes: bytes) }
    }

    mutating func countDelivered(_ content: Message.Content) {
        let copies = content.valueCount
        traffic.serverReceiveCount += 1
        traffic.deliveredCopies += copies
        if isLeftOver(content) {
            olderTraffic.serverReceiveCount += 1
            olderTraffic.deliveredCopies += copies
        }
    }

    private mutating func recordRare(_ event: RunEvent, at instant: Instant) {
        disturbances.record(event)
        if case .cut(let links) = event {
            let isPartitioned = recovery != nil && recovery?.valueCount == nil
            if isPartitioned && links.isEmpty { recovery?.valueCount = ledger.valueCount }
            if !isPartitioned && !links.isEmpty {
                recovery = PartitionRecovery(usualLatency: propagation.quantile(0.5))
            }
        }
        switch event {
        // `crash` records it, since the simulation also calls that directly.
        case .nodes(_, .killed), .invoked, .completed: break
        default:
            if case .dropped = event { faults.cover(valueCount: ledger.valueCount) }
            faults.record(event, at: instant)
        }
        switch event {
        case .sent, .delivered, .learned: preconditionFailure("`fold` must handle \(event)")
        case .dropped(let message, .cut):
            traffic.cutCount += 1
            if isLeftOver(message.content) { olderTraffic.cutCount += 1 }
        case .dropped(let message, .lost):
            traffic.lostCount += 1
            if isLeftOver(message.content) { olderTraffic.lostCount += 1 }
        case .dropped(let message, .down):
            traffic.downCount += 1
            if isLeftOver(message.content) { olderTraffic.downCount += 1 }
        case .duplicated(let message):
            traffic.duplicateCount += 1
            if isLeftOver(message.content) { olderTraffic.duplicateCount += 1 }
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
            if periods.begins(with: change) { resetStatistics(at: instant) }
        case .nodes(let nodes, .killed):
            crash(nodes, at: instant)
        case .nodes(let nodes, .restarted):
            ledger.restart(nodes)
            firstOpenValue = valueCountBefore
        case .nodes, .believed, .cut, .impaired, .entered:
            break
        }
    }

    /// True if a message only disseminates values accepted before the last change. Such messages
    /// are also counted in `olderTraffic`.
    @inline(__always)
    private func isLeftOver(_ message: Message.Content) -> Bool {
        guard valueCountBefore > 0 else { return false }
        return switch message.payload {
        case .one(let value): value.index < valueCountBefore
        case .batch(let values):
            !values.isEmpty && values.allSatisfy { $0.index < valueCountBefore }
        default: false
        }
    }

    private mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        switch operation.action {
        case .broadcast:
            traffic.broadcastCount += 1
            earlierRedundantCount =
                traffic.redundantCopies
        case .read: traffic.readCount += 1
        case .call: traffic.callCount += 1
        }
        checker.invoke(operation, at: instant)
    }

    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        if source != nil {
            traffic.usefulCopies += 1
            if value.index < valueCountBefore { olderTraffic.usefulCopies += 1 }
        }
        checker.learn(value, at: node)
        deliveries.learn(value, at: node, instant: instant, faults)
        if let latency = ledger.learn(value, at: node, instant: instant) {
            complete(value, after: latency)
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
            complete(value, after: latency)
        }
    }

    private mutating func complete(_ value: ValueID, after latency: TimeSpan) {
        while firstOpenValue < ledger.valueCount, ledger.isComplete(ValueID(firstOpenValue)) {
            firstOpenValue += 1
        }
        if recovery != nil, case let start = ledger.spread(of: value).acceptedAt {
            recovery?.complete(value, acceptedAt: start, after: latency)
        }
        if slowestComplete == nil || latency > propagation.maximum ?? .zero {
            slowestComplete = value
        }
        propagation.record(latency)
        // Maelstrom's report rounds down to whole milliseconds.
        stable.record(.milliseconds(checker.stableLatency(ofComplete: value).microseconds / 1_000))
    }

    /// Resets the statistics after a change. The messages of earlier values are excluded, but
    /// a latency counts in the period in which it ends.
    private mutating func resetStatistics(at instant: Instant) {
        trafficBefore = traffic
        deliveries.reset()
        since = instant
        olderTraffic = TrafficCounts()
        valueCountBefore = ledger.valueCount
        firstOpenValue = ledger.valueCount
        (propagation, stable) = (noLatencies, noLatencies)
        slowestComplete = nil
    }
}

/// The statistics of a run since its last change.
public struct RunFigures: Hashable, Sendable {
    /// The time of the last change of topology, protocol, network or rate; the start of the run if
    /// there was none.
    public var since = Instant.zero
    /// The counts of messages and operations since then, without messages that only disseminate
    /// older values.
    public var traffic = TrafficCounts()
    /// The times from accepting a value until every live node held it for the first time, for each
    /// value that has got that far since then.
    public var propagation = LatencyHistogram()
    /// The times from accepting a value until each other node had it.
    package var deliveries = LatencyHistogram()
    /// The number of nodes, without those that never ran.
    var nodeCount = 0
    /// Maelstrom's stable latencies of the values in `propagation`. Reads sample them, so a
    /// value's stable latency never exceeds its propagation latency.
    ///
    /// At the end of a run without changes, they match Maelstrom's report, which also includes
    /// values that did not reach every node.
    public var stable = LatencyHistogram()
    /// The age of the oldest value accepted since then that a live node lacks, possibly because of
    /// a crash; nil if every live node holds them all.
    public var oldestIncompleteAge: TimeSpan?
    /// The number of values accepted since then that a live node lacks.
    public var incompleteCount = 0
    /// The number of values accepted since then; nil if all nodes are live.
    var countIfAnyNodeIsDown: Int?
    /// The messages per value since then; nil until a value has reached every node, and unless the
    /// run is watched.
    package var valueCost: ValueCost?
    /// The value accepted since then that has the longest latency, or an incomplete value that has
    /// already waited longer. Ties go to the earliest value; nil if there is none.
    public var slowestValue: ValueID?
    /// The messages sent in each full quarter of a second during the last 30 s of the run, newest
    /// last.
    public var sentPerQuarterSecond: [Int] = []

    /// Creates statistics; by default nothing is measured.
    public init(
        since: Instant = .zero, traffic: TrafficCounts = TrafficCounts(),
        propagation: LatencyHistogram = LatencyHistogram(),
        stable: LatencyHistogram = LatencyHistogram(), oldestIncompleteAge: TimeSpan? = nil,
        sentPerQuarterSecond: [Int] = []
    ) {
        self.since = since
        self.traffic = traffic
        self.propagation = propagation
        self.stable = stable
        self.oldestIncompleteAge = oldestIncompleteAge
        self.sentPerQuarterSecond = sentPerQuarterSecond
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
