/// All measurements of a run, computed from its events.
///
/// A *delivery* is the first arrival of a value at a node other than its origin, and is *late* if a
/// fault has held it up. A value is *complete* if every live node holds it. A *period* is the part
/// of a run between two changes of settings.
///
/// `fold` takes the events in order, and passes each to the parts that it concerns:
///
///     traffic             the counts of messages and operations
///     ledger              which nodes hold each value, and when it became complete
///     checker             the verdict of the test harness Maelstrom on the clients' reads
///     periods             the latencies and the traffic of the current and the ended periods
///     faults              the cuts, outages and dropped messages
///     lateDeliveryLog     which deliveries are late
///
/// This file has the state, and records faults, changes and the clients' operations. Extensions
/// record the messages and the values, and compute the statistics.
public struct Measurements: Sendable {
    /// The values that each node holds, and the time that each value took to spread.
    public internal(set) var ledger: SpreadLedger
    /// The counts of messages and operations since the start.
    public internal(set) var traffic = TrafficCounts()

    /// The kinds of changes and faults that have occurred in the run as a whole.
    package internal(set) var disturbances = Disturbances()

    var faults = FaultLog()
    /// The duplicated messages that have a copy in flight. They are tracked so that each counts
    /// once, for example as useful or as redundant, however many of its copies arrive.
    var duplicated = DuplicatedMessages()
    var periods: PeriodLog
    /// The record of late deliveries; nil unless the run is watched, as on the dashboard.
    var lateDeliveryLog: LateDeliveryLog?
    /// The missing values over the time of the latest fault episode; empty unless the run is
    /// watched. It stands apart from that episode, because each delivery checks it.
    var missingCurve = MissingCurve(from: .distantFuture)
    /// The latencies of the values that are still spreading. If a value completes without a late
    /// delivery, they join the periods' sample of fault-free latencies. Empty unless the run is
    /// watched.
    var timelyLatencyBuffer = TimelyLatencyBuffer()

    /// The payload size of a value in bytes, in addition to its number.
    let valueSize: Int
    /// The stopwatch that times each delivery from the start of its value.
    var deliveryStopwatch = DeliveryStopwatch()
    var checker: SetFullChecker
    /// The numbers of messages sent in recent quarters of a second.
    var sendRate = SendRate()
    /// The message that arrived last. It is *useful* if a `learned` event follows it.
    var latestArrival: MessageArrival?
    /// The number of the current period's first value that may be incomplete. The statistics begin
    /// their search for incomplete values there.
    var firstPossiblyIncompleteInPeriod = 0
    /// The number of crashes so far. Nodes that crash in one event count as one crash.
    var crashCount = 0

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

    // MARK: Faults, changes and clients

    /// Records any event other than `sent`, `delivered` and `learned`.
    private mutating func recordRare(_ event: RunEvent, at instant: Instant) {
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
    private mutating func passToFaultLog(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .invoked, .completed:
            // Requests and replies of clients are no faults.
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
            // The checker numbers all the clients' events, even those without a result to check.
            checker.skipHistoryEvent()
        case .failed:
            traffic.replyCount += 1
            checker.skipHistoryEvent()
        case .changed(let change):
            // A new loss begins an episode, whose baseline is the period that the change ends.
            if case .network(let network) = change { recordNetworkLoss(network.loss, at: instant) }
            periods.record(change, at: instant, totals: (ledger.valueCount, traffic, sendRate))

            // If the change has begun a new period, move up to its first value.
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

    // MARK: Memory

    // A watched run keeps copies of itself as checkpoints, and estimates their size with these.

    /// Estimates the number of values whose records take memory of their own, because they are not
    /// shared with `previous`, an earlier copy of these measurements.
    func copiedValueCount(since previous: Measurements) -> Int {
        // A crash updates the records of all values.
        let hasCrashedSince = crashCount != previous.crashCount
        if hasCrashedSince { return ledger.valueCount }

        // Otherwise, usually only the newest records are copied: up to about a thousand.
        let newestValueCount = 1_000
        return min(ledger.valueCount, newestValueCount)
    }

    /// The bytes of the checker that one copy of the measurements does not share with the others.
    var checkerBytes: Int { checker.unsharedBytes }
}
