/// The periods of a run: the `ended` ones and the `current` one. Each has its own statistics.
///
/// A new period begins when the *settings* change (the topology, the protocol or the network), or
/// when the *load* does (the rate or the schedule of the clients' requests):
///
///     start        new topology        new rate          now
///       ├─ ended[0] ────┼──── ended[1] ────┼─── current ───▶
///        values 0..<40     values 40..<90    values 90...
///
/// A value counts in the period of its broadcast, so that a slow value is not blamed on the next
/// settings. An ended period therefore still gains latencies and messages.
///
/// A fault begins no period in this sequence. Instead, `latestEpisode` counts the values a second
/// time: those since the fault, and those before it under the same settings.
struct PeriodLog: Sendable {
    /// A period that a change has ended.
    struct EndedPeriod: Sendable {
        var period: RunPeriod
        let end: Instant
        /// The number of the first message after the period.
        let nextMessageNumber: Int
        /// The change that ended it.
        let change: ScenarioChange
        /// The traffic of the period, including later messages whose newest value is from it.
        var traffic: TrafficCounts
        /// The number of messages sent in each quarter of a second, oldest first, for up to 30 s
        /// before `end`.
        let sentPerQuarterSecond: [Int]
    }

    /// The ended periods, oldest first.
    private(set) var ended: [EndedPeriod] = []
    private(set) var current: RunPeriod
    /// The latest faults; nil if there were none, or without `keepsDetail`.
    @Indirect private(set) var latestEpisode: FaultEpisode?

    /// The number of the first value under the present settings: 40 in the diagram, because the new
    /// rate changes only the load.
    private(set) var firstValueOfSettings = 0

    /// True if faults are recorded, and if the periods get exact histograms of latencies.
    let keepsDetail: Bool
    /// The traffic of all ended periods together.
    private(set) var endedTraffic = TrafficCounts()

    init(keepsDetail: Bool) {
        self.keepsDetail = keepsDetail
        current = RunPeriod(
            of: Scenario(), start: .zero, firstValue: 0, hasExactQuantiles: keepsDetail)
    }

    mutating func begin(_ scenario: Scenario) { current.scenario = scenario }

    /// The number of the first value of the current period: 90 in the diagram.
    var firstValue: Int { current.values.lowerBound }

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
        _ change: ScenarioChange, at instant: Instant,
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

        // The change takes effect whether or not it has begun a period.
        change.apply(to: &current.scenario)

        // An episode of faults runs on through changes, so it needs the new scenario too.
        let scenario = current.scenario
        latestEpisode?.recordSettings(scenario)
    }

    /// Begins an episode of faults, to which the values from `firstValue` on belong.
    mutating func beginEpisode(at instant: Instant, firstValue: Int) {
        let periodOfPresentSettings = joinedPeriod(at: ended.count)
        latestEpisode = FaultEpisode(
            dividing: periodOfPresentSettings, at: instant, firstValue: firstValue)
    }

    // MARK: Updating in place

    /// Applies `update` to the period in which `value` was broadcast.
    @inline(__always)
    private mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if value.index >= firstValue {
            update(&current)
        } else if let index = ended.index(of: value) {
            update(&ended[index].period)
        }
    }

    /// Changes `latestEpisode` in place, which is faster than going through its property wrapper.
    @inline(__always)
    mutating func updateLatestEpisode(_ update: (inout FaultEpisode?) -> Void) {
        if keepsDetail { _latestEpisode.update(update) }
    }

    @inline(__always)
    mutating func countTraffic(inEndedPeriod index: Int, _ count: (inout TrafficCounts) -> Void) {
        count(&ended[index].traffic)
        count(&endedTraffic)
    }

    // MARK: Traffic

    enum PeriodID: Sendable {
        case current
        case ended(index: Int)
    }

    // The two `periodID` methods change nothing. They are marked `mutating` to use the log in
    // place, because they are called for each message.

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

    // MARK: Latencies

    // After a fault has begun, a value may count a second time in `latestEpisode`, which has two
    // periods of its own.

    var deliveryLatencies: LatencyHistogram {
        ended.reduce(current.deliveries) { sum, earlier in earlier.period.deliveries.adding(sum) }
    }

    var deliveryCount: Int { deliveryLatencies.count }

    /// Records that `count` nodes got `value`.
    @inline(__always)
    mutating func recordDeliveries(_ count: Int, of value: ValueID, after latency: TimeSpan) {
        updateOwnAndEpisodePeriods(of: value) { $0.recordDeliveries(count, after: latency) }
    }

    mutating func recordTimelyDelivery(of value: ValueID, after latency: TimeSpan) {
        updateOwnAndEpisodePeriods(of: value) { $0.recordTimelyDelivery(after: latency) }
    }

    mutating func record(_ delivery: LateDeliveries.Delivery) {
        updateOwnAndEpisodePeriods(of: delivery.value) { $0.recordLateDelivery() }
        updateLatestEpisode { $0?.record(delivery) }
    }

    @inline(__always)
    private mutating func updateOwnAndEpisodePeriods(
        of value: ValueID, _ update: (inout RunPeriod) -> Void
    ) {
        updatePeriod(of: value, update)
        updateLatestEpisode { $0?.updatePeriods(of: value, update) }
    }

    /// Records that a value has become complete.
    ///
    /// `timelyLatencies` are the latencies of its deliveries if it is known to be unaffected by
    /// faults; otherwise nil. A period keeps these apart, as a sample of how its settings perform
    /// without faults.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan,
        timelyLatencies: [TimeSpan]?, at instant: Instant
    ) {
        // A value that was broadcast on a grid and completed on a tree is no sample of the grid.
        let haveSettingsChanged = completion.value.index < firstValueOfSettings
        let unmixedSample = haveSettingsChanged ? nil : timelyLatencies
        updatePeriod(of: completion.value) {
            $0.record(completion, stableLatency: stableLatency, timelyLatencies: unmixedSample)
        }

        updateLatestEpisode { episode in
            episode?.updatePeriods(of: completion.value) { period in
                // The baseline has ended, and takes the same sample as above. The period since the
                // fault runs on through changes of settings, so it takes a mixed sample too.
                let isBaseline = period.hasEnded
                let sample = isBaseline ? unmixedSample : timelyLatencies
                period.record(completion, stableLatency: stableLatency, timelyLatencies: sample)
            }
            episode?.recordProgressSinceEnd(completion, at: instant)
        }
    }
}

extension ScenarioChange {
    /// Returns true if the statistics start again when a run of `scenario` gets this change.
    ///
    /// They do for new settings or a new load, because an average over two configurations describes
    /// neither. They do not for a change of the nemesis, or one that only adds anti-entropy as a
    /// repair, so that the latencies before a fault remain for comparison.
    package func restartsStatistics(in scenario: Scenario) -> Bool {
        switch self {
        case .nemesis: return false
        case .topology, .network, .rate, .pace: return true
        case .broadcastProtocol(let newProtocol):
            // If the rule sends nothing, anti-entropy is the protocol itself, and not a repair.
            if newProtocol.rule.sendsNothing { return true }

            var changed = scenario
            apply(to: &changed)
            return !ScenarioDifference(from: scenario, to: changed).onlyAddsAntiEntropy
        }
    }
}

extension [PeriodLog.EndedPeriod] {
    /// Returns the index of the period in which `value` was broadcast; nil if it is not here.
    @inline(never)
    func index(of value: ValueID) -> Int? {
        lastIndex { $0.period.values.contains(value.index) }
    }
}
