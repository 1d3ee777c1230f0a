/// The periods of a run between its changes of settings. Every latency and every message is in
/// exactly one of them. `Measurements` keeps this log, so that statistics start again at a change.
///
///     start        new topology        new rate          now
///       ├─ ended[0] ────┼──── ended[1] ────┼─── current ───▶
///        values 0..<40     values 40..<90    values 90...
///
/// A value counts in the period of its broadcast, because a late repair would otherwise be blamed
/// on the next setting. An ended period therefore still gains latencies and messages.
///
/// The *load* is the rate or the pace of the clients. A partition begins no period; `recovery`
/// keeps separate records of the values before and since the partition.
struct PeriodLog: Sendable {
    /// A period that a change has ended.
    struct Ended: Sendable {
        var period: RunPeriod
        let end: Instant
        /// The number of messages that the whole run had sent by then.
        let sendCount: Int
        /// The change that ended it.
        let change: LiveChange
        /// The messages of the period, and later messages that only disseminate its values.
        var traffic: TrafficCounts
        /// The message rate at its end, as in `RunFigures`.
        let sentPerQuarterSecond: [Int]
    }

    /// The earlier periods, oldest first.
    private(set) var ended: [Ended] = []
    private(set) var current: RunPeriod
    /// The latest partition; nil if there was none, or if the run is not watched.
    @Indirect private(set) var recovery: PartitionRecovery?

    /// The number of the first value since the latest change of anything but the load.
    private(set) var firstValueOfSettings = 0

    /// True if the run is observed in detail, as by the dashboard. Only then are partitions
    /// recorded, and are the periods' histograms created as exact.
    private let isWatched: Bool
    /// The traffic of all earlier periods together.
    private(set) var endedTraffic = TrafficCounts()

    init(isWatched: Bool) {
        self.isWatched = isWatched
        current = RunPeriod(of: Scenario(), start: .zero, firstValue: 0, isExact: isWatched)
    }

    /// Sets the scenario with which the run begins.
    mutating func begin(_ scenario: Scenario) { current.scenario = scenario }

    /// The number of the first value of the current period.
    var firstValue: Int { current.values.lowerBound }

    /// The deliveries of the whole run.
    var deliveries: LatencyHistogram {
        ended.reduce(current.deliveries) { $1.period.deliveries.adding($0) }
    }

    /// Returns the period at `index`, joined with the periods before it that differ only in their
    /// load. The current period has the index `ended.count`.
    func joinedPeriod(at index: Int) -> RunPeriod {
        var joined = index < ended.count ? ended[index].period : current
        for earlier in ended[..<index].reversed().prefix(while: \.change.changesLoad) {
            joined.prepend(earlier.period)
        }
        return joined
    }

    // MARK: Changes and faults

    /// Records `change`, which may begin a period. `totals` are those of the whole run.
    mutating func record(
        _ change: LiveChange, at instant: Instant,
        totals: (valueCount: Int, traffic: TrafficCounts, rate: SendRate)
    ) {
        if change.beginsPeriod(in: current.scenario) {
            current.end(valueCount: totals.valueCount)
            ended.append(
                Ended(
                    period: current, end: instant, sendCount: totals.traffic.serverSendCount,
                    change: change,
                    traffic: totals.traffic.since(endedTraffic),
                    sentPerQuarterSecond: totals.rate.wholeQuarters(at: instant)))

            endedTraffic = totals.traffic
            if !change.changesLoad { firstValueOfSettings = totals.valueCount }
            current = RunPeriod(
                of: current.scenario, start: instant, firstValue: totals.valueCount,
                isExact: isWatched)
        }

        change.apply(to: &current.scenario)
        let scenario = current.scenario
        recovery?.periods.changed.scenario = scenario
    }

    /// Records that exactly `links` are blocked now, which may begin or end a partition.
    /// `openValues` may still be spreading; their upper bound is the run's value count.
    mutating func recordCut(of links: BlockedLinks, at instant: Instant, openValues: Range<Int>) {
        guard isWatched else { return }
        let wasPartitioned = recovery != nil && recovery?.valueCount == nil
        if wasPartitioned && links.isEmpty {
            recovery?.valueCount = openValues.upperBound
        } else if !wasPartitioned && !links.isEmpty {
            recovery = PartitionRecovery(
                dividing: joinedPeriod(at: ended.count), at: instant, openValues: openValues)
        }
    }

    // MARK: Values and messages

    /// Records that `count` nodes got `value`.
    @inline(__always)
    mutating func recordDeliveries(_ count: Int, of value: ValueID, after latency: TimeSpan) {
        updatePeriods(of: value) { $0.recordDeliveries(count, after: latency) }
    }

    /// Records how the `DeliveryLog` has judged a delivery of `value`.
    mutating func judgeDelivery(of value: ValueID, after latency: TimeSpan, isLate: Bool) {
        updatePeriods(of: value) { $0.judgeDelivery(after: latency, isLate: isLate) }
        if isLate { updateRecovery { $0?.recordLateDelivery(of: value, after: latency) } }
    }

    /// Records that a value has reached every live node at `instant`. `timelyLatencies` are those
    /// of its deliveries; nil if it has met a fault.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan,
        timelyLatencies: [TimeSpan]?, at instant: Instant
    ) {
        // A value that spans a change is typical of neither setting.
        let spansChange = completion.value.index < firstValueOfSettings
        updatePeriods(of: completion.value) {
            // The exception is a period that has not ended, such as that since a partition.
            let isTypical = !spansChange || $0.values.upperBound == .max
            $0.record(
                completion, stableLatency: stableLatency,
                timelyLatencies: isTypical ? timelyLatencies : nil)
        }
        updateRecovery {
            $0?.record(
                completion, stableLatency: stableLatency, isLate: timelyLatencies == nil,
                at: instant)
        }
    }

    /// Returns the index of the ended period to which a message belongs; nil for the current
    /// period.
    ///
    /// A list of values belongs to the period of its newest value, and any other message to the
    /// period in which it was sent.
    @inline(__always)
    mutating func endedIndex(ofMessage number: Int, with content: Message.Content) -> Int? {
        guard let lastIndex = ended.indices.last else { return nil }
        let newest: ValueID? =
            switch content.payload {
            case .one(let value): value
            case .batch(let values): values.max()
            case .all, .difference, .digest: nil
            }
        if let newest { return endedIndex(of: newest) }

        guard number < ended[lastIndex].sendCount else { return nil }
        return ended.firstIndex { number < $0.sendCount }
    }

    /// Returns the index of the ended period of `value`; nil for the current period.
    ///
    /// Both lookups are mutating only so that the compiler does not copy the log for each message.
    @inline(__always)
    mutating func endedIndex(of value: ValueID) -> Int? {
        value.index < firstValue ? ended.index(of: value) : nil
    }

    /// Applies `count` to the traffic of the ended period at `index`. The caller also counts in the
    /// whole run, so the traffic of the current period, which is the difference, stays the same.
    @inline(__always)
    mutating func attribute(to index: Int, _ count: (inout TrafficCounts) -> Void) {
        count(&ended[index].traffic)
        count(&endedTraffic)
    }

    /// Applies `update` to the period of `value`, and to the side of the `recovery` that has it.
    @inline(__always)
    private mutating func updatePeriods(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if value.index >= firstValue {
            update(&current)
        } else if let index = endedIndex(of: value) {
            update(&ended[index].period)
        }
        updateRecovery { $0?.updatePeriod(of: value, update) }
    }

    @inline(__always)
    private mutating func updateRecovery(_ update: (inout PartitionRecovery?) -> Void) {
        if isWatched { _recovery.update(update) }
    }
}

extension LiveChange {
    /// Returns true if the statistics start again when a run of `scenario` gets this change.
    ///
    /// They do for a new setting or load, because an average over two configurations describes
    /// neither. They do not for a fault, or for the anti-entropy that repairs it, because the cost
    /// of a fault belongs beside the latencies before it.
    package func beginsPeriod(in scenario: Scenario) -> Bool {
        switch self {
        case .nemesis: return false
        case .overlay, .network, .rate, .pace: return true
        case .broadcastProtocol(let spreading):
            var changed = scenario
            apply(to: &changed)
            let difference = ScenarioDifference(from: scenario, to: changed)

            let isOnlyRepair = difference.addsRepair && difference.isEmpty
            // Without dissemination, anti-entropy is the protocol itself, and not a repair.
            return !isOnlyRepair || spreading.rule.sendsNothing
        }
    }
}

extension [PeriodLog.Ended] {
    @inline(never)
    fileprivate func index(of value: ValueID) -> Int? {
        lastIndex { $0.period.values.contains(value.index) }
    }
}
