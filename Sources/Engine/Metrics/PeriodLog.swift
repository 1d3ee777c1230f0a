/// The periods of a run between its changes of settings: the `ended` ones and the `current` one.
/// `Measurements` keeps this log, so that statistics start again at a change.
///
///     start        new topology        new rate          now
///       ├─ ended[0] ────┼──── ended[1] ────┼─── current ───▶
///        values 0..<40     values 40..<90    values 90...
///
/// A value counts in the period of its broadcast, because a late repair would otherwise be blamed
/// on the next setting. An ended period therefore still gains latencies and messages.
///
/// A change of the *load*, the rate or the schedule of the clients' requests, also begins a period.
/// `joinedPeriod` joins such periods again.
///
/// A partition does not end a period. To show what it has cost, `latestPartition` keeps two periods
/// of its own, which count the same values a second time:
///
///                               partition begins                now
///                        ├─ baseline ──┼── since the partition ──▶
///
/// The period since the partition never ends, even at a change of settings.
///
/// A *delivery* is the arrival of a value at a node, and is *late* if a fault has held it up.
struct PeriodLog: Sendable {
    /// A reference to one of the log's periods.
    enum PeriodID: Sendable {
        case current
        case ended(index: Int)
    }

    /// A period that a change has ended.
    struct EndedPeriod: Sendable {
        var period: RunPeriod
        let end: Instant
        /// The number of the first message after the period. Messages are numbered in sending
        /// order.
        let nextMessageNumber: Int
        /// The change that ended it.
        let change: LiveChange
        /// The traffic of the period, including later messages whose newest value is from it.
        var traffic: TrafficCounts
        /// The number of messages sent in each quarter of a second, oldest first, for up to 30 s
        /// before `end`.
        let sentPerQuarterSecond: [Int]
    }

    /// The ended periods, oldest first.
    private(set) var ended: [EndedPeriod] = []
    private(set) var current: RunPeriod
    /// The latest partition; nil if there was none, or without `keepsDetail`.
    @Indirect private(set) var latestPartition: PartitionRecovery?

    /// The number of the first value under the present settings. It equals `firstValue`, except
    /// that a change of the load does not move it.
    private(set) var firstValueOfSettings = 0

    /// True if partitions are recorded, and if the periods get exact histograms of latencies.
    private let keepsDetail: Bool
    /// The traffic of all ended periods together.
    private(set) var endedTraffic = TrafficCounts()

    init(keepsDetail: Bool) {
        self.keepsDetail = keepsDetail
        current = RunPeriod(
            of: Scenario(), start: .zero, firstValue: 0, hasExactQuantiles: keepsDetail)
    }

    /// Sets the scenario with which the run begins.
    mutating func begin(_ scenario: Scenario) { current.scenario = scenario }

    /// The number of the first value of the current period.
    var firstValue: Int { current.values.lowerBound }

    /// The latencies of the whole run's deliveries.
    var deliveryLatencies: LatencyHistogram {
        ended.reduce(current.deliveries) { sum, earlier in earlier.period.deliveries.adding(sum) }
    }

    /// The number of the whole run's deliveries.
    var deliveryCount: Int { deliveryLatencies.count }

    /// Returns the period at `index`, joined with the periods before it that differ only in their
    /// load. The current period has the index `ended.count`.
    func joinedPeriod(at index: Int) -> RunPeriod {
        var joined = index < ended.count ? ended[index].period : current
        for earlier in ended[..<index].reversed() {
            guard earlier.change.changesLoad else { break }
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
        if change.restartsStatistics(in: current.scenario) {
            current.end(valueCount: totals.valueCount)
            ended.append(
                EndedPeriod(
                    period: current, end: instant,
                    nextMessageNumber: totals.traffic.serverSendCount,
                    change: change,
                    traffic: totals.traffic.since(endedTraffic),
                    sentPerQuarterSecond: totals.rate.countsPerQuarterSecond(at: instant)))

            endedTraffic = totals.traffic
            if !change.changesLoad { firstValueOfSettings = totals.valueCount }
            current = RunPeriod(
                of: current.scenario, start: instant, firstValue: totals.valueCount,
                hasExactQuantiles: keepsDetail)
        }

        // Even a change that begins no period applies to the periods that are still running.
        change.apply(to: &current.scenario)
        let scenario = current.scenario
        latestPartition?.recordSettings(scenario)
    }

    /// Records that exactly `links` are blocked now, which may begin or end a partition.
    /// `spreadingValues` run from the first value that may be incomplete to the newest value.
    mutating func recordCut(
        of links: BlockedLinks, at instant: Instant, spreadingValues: Range<Int>
    ) {
        guard keepsDetail else { return }
        let wasPartitioned = latestPartition?.isStillPartitioned ?? false
        let isPartitioned = !links.isEmpty
        if wasPartitioned && !isPartitioned {
            latestPartition?.heal(valueCount: spreadingValues.upperBound)
        } else if !wasPartitioned && isPartitioned {
            latestPartition = PartitionRecovery(
                dividing: joinedPeriod(at: ended.count), at: instant, openValues: spreadingValues)
        }
    }

    // MARK: Values

    /// Applies `update` up to twice: to the period of `value` in this log, and to its period in
    /// `latestPartition`.
    @inline(__always)
    private mutating func updateOwnAndPartitionPeriods(
        of value: ValueID, _ update: (inout RunPeriod) -> Void
    ) {
        if value.index >= firstValue {
            update(&current)
        } else if let index = ended.index(of: value) {
            update(&ended[index].period)
        }
        updateLatestPartition { $0?.updatePeriod(of: value, update) }
    }

    /// Changes `latestPartition` in place, which is faster than going through its property wrapper.
    @inline(__always)
    private mutating func updateLatestPartition(_ update: (inout PartitionRecovery?) -> Void) {
        if keepsDetail { _latestPartition.update(update) }
    }

    /// Records that `count` nodes got `value`.
    @inline(__always)
    mutating func recordDeliveries(_ count: Int, of value: ValueID, after latency: TimeSpan) {
        updateOwnAndPartitionPeriods(of: value) { $0.recordDeliveries(count, after: latency) }
    }

    /// Records whether a delivery of `value` was late.
    mutating func recordLateness(of value: ValueID, after latency: TimeSpan, isLate: Bool) {
        updateOwnAndPartitionPeriods(of: value) {
            $0.recordLateness(after: latency, isLate: isLate)
        }
        if isLate { updateLatestPartition { $0?.recordLateDelivery(of: value, after: latency) } }
    }

    /// Records that a value has reached every live node at `instant`.
    ///
    /// - Parameters:
    ///   - completion: The value, and the time that it took.
    ///   - stableLatency: The time until the last client read that lacked the value.
    ///   - timelyLatencies: The latencies of its deliveries if it is *timely*, which means known to
    ///     be unaffected by faults; otherwise nil. A period keeps these apart, as a sample of how
    ///     its settings perform without faults.
    ///   - instant: The time of the completion.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan,
        timelyLatencies: [TimeSpan]?, at instant: Instant
    ) {
        // A value that was broadcast on a grid and completed on a tree is no fair sample for a
        // period that ended on the grid.
        let haveSettingsChanged = completion.value.index < firstValueOfSettings
        updateOwnAndPartitionPeriods(of: completion.value) { period in
            let isUnfairSample = haveSettingsChanged && period.hasEnded
            period.record(
                completion, stableLatency: stableLatency,
                timelyLatencies: isUnfairSample ? nil : timelyLatencies)
        }

        let isTimely = timelyLatencies != nil
        updateLatestPartition { partition in
            if !isTimely {
                partition?.addToCostIfSpreadingAtCut(completion, stableLatency: stableLatency)
            }
            partition?.recordProgressSinceHealing(completion, at: instant)
        }
    }

    // MARK: Traffic

    // The two `periodID` methods change nothing. They are marked `mutating` so that the compiler
    // does not copy the log for each message.

    /// Returns the period in which `value` was broadcast.
    @inline(__always)
    mutating func periodID(of value: ValueID) -> PeriodID {
        guard value.index < firstValue, let index = ended.index(of: value) else { return .current }
        return .ended(index: index)
    }

    /// Returns the period to which a message belongs.
    ///
    /// A message with one value or a batch of values belongs to the period of its newest value,
    /// even if it is sent as a repair. Any other message, including an empty batch, belongs to the
    /// period in which it was sent.
    @inline(__always)
    mutating func periodID(ofMessage number: Int, with content: Message.Content) -> PeriodID {
        guard let lastIndex = ended.indices.last else { return .current }
        let newest: ValueID? =
            switch content.payload {
            case .one(let value): value
            case .batch(let values): values.max()
            case .all, .difference, .digest: nil
            }
        if let newest { return periodID(of: newest) }

        let wasSentInEndedPeriod = number < ended[lastIndex].nextMessageNumber
        guard wasSentInEndedPeriod,
            let index = ended.firstIndex(where: { number < $0.nextMessageNumber })
        else { return .current }
        return .ended(index: index)
    }

    /// Applies `count` to the traffic of the ended period at `index`. The caller also counts in the
    /// whole run, so the traffic of the current period, which is the difference, stays the same.
    @inline(__always)
    mutating func countTraffic(inEndedPeriod index: Int, _ count: (inout TrafficCounts) -> Void) {
        count(&ended[index].traffic)
        count(&endedTraffic)
    }
}

extension LiveChange {
    /// Returns true if the statistics start again when a run of `scenario` gets this change.
    ///
    /// They do for a new setting or load, because an average over two configurations describes
    /// neither. They do not for a change of the random faults (the *nemesis*), or when anti-entropy
    /// is added to repair a fault. The latencies from before the fault then stay in the statistics,
    /// where they show by comparison what the fault has cost.
    package func restartsStatistics(in scenario: Scenario) -> Bool {
        switch self {
        case .nemesis: return false
        case .overlay, .network, .rate, .pace: return true
        case .broadcastProtocol(let newProtocol):
            // Without dissemination, anti-entropy is the protocol itself, and not a repair.
            if newProtocol.rule.sendsNothing { return true }

            var changed = scenario
            apply(to: &changed)
            return !ScenarioDifference(from: scenario, to: changed).onlyAddsAntiEntropy
        }
    }
}

extension [PeriodLog.EndedPeriod] {
    @inline(never)
    fileprivate func index(of value: ValueID) -> Int? {
        lastIndex { $0.period.values.contains(value.index) }
    }
}
