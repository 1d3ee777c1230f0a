/// The latest faults of a run, and what they have cost.
///
/// An *episode* begins with a fault in a healthy cluster. Further faults join it as long as one is
/// active, or values are still missing.
///
///     last change           a fault begins        it ends
///          ├───────────────────────┼────────────────┼──────────▶ values, in order
///          ├── periods.baseline ───┼── periods.changed ────────▶
///
/// The baseline has the values that began before the first fault. The changed period has the later
/// values, and whatever happens to earlier ones since that fault, because it may delay them too.
package struct FaultEpisode: Hashable, Sendable {
    /// The two periods that the dashboard compares. `changed` runs on after the faults.
    package private(set) var periods: Pair<RunPeriod>
    package internal(set) var spans = FaultSpans()
    /// The latest time at which a fault began or ended.
    package private(set) var changedAt: Instant
    package private(set) var late = LateDeliveries()
    /// True if `periods.changed` has deliveries of earlier values.
    package private(set) var includesEarlierValues = false
    /// The number of values that the run had at `changedAt`, the *old* values; nil unless a fault
    /// ended then.
    package private(set) var valueCountAtEnd: Int?
    /// The latest time since that end at which an old value reached its last node; nil if none has.
    package private(set) var latestCompletionAt: Instant?
    /// The slowest of those values. One that began during the episode is preferred to any earlier
    /// one. The dashboard may show it as an example of the repair.
    package private(set) var slowest: RunPeriod.Completion?

    /// Creates an episode that begins at `instant` with `firstValue`, and has `period` as its
    /// baseline.
    init(dividing period: RunPeriod, at instant: Instant, firstValue: Int) {
        let sinceFault = RunPeriod(
            of: period.scenario, start: instant, firstValue: firstValue, hasExactQuantiles: true)
        periods = Pair(baseline: period, changed: sinceFault)
        periods.baseline.end(valueCount: firstValue)
        changedAt = instant
    }

    package var start: Instant { periods.changed.start }

    /// The numbers of the values from before the episode.
    package var earlierValues: Range<Int> { 0..<periods.changed.values.lowerBound }

    /// Records that the faults are now `spans`, at a moment when the run has `valueCount` values.
    mutating func record(
        _ change: FaultSpans.Change, to spans: FaultSpans, at instant: Instant, valueCount: Int
    ) {
        self.spans = spans
        changedAt = instant
        valueCountAtEnd = change == .end ? valueCount : nil
        latestCompletionAt = nil
        slowest = nil
    }

    /// Records new settings, under which the period since the fault runs on.
    mutating func recordSettings(_ scenario: Scenario) { periods.changed.scenario = scenario }

    mutating func updatePeriods(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if periods.baseline.values.contains(value.index) { update(&periods.baseline) }
        if earlierValues.contains(value.index) { includesEarlierValues = true }
        update(&periods.changed)
    }

    mutating func record(_ delivery: LateDeliveries.Delivery) { late.add(delivery) }

    /// Updates `latestCompletionAt` and `slowest`, if the value is an old one.
    mutating func recordProgressSinceEnd(_ completion: RunPeriod.Completion, at instant: Instant) {
        guard let valueCountAtEnd, completion.value.index < valueCountAtEnd else { return }
        latestCompletionAt = instant
        if replacesSlowest(completion) { slowest = completion }
    }

    private func replacesSlowest(_ completion: RunPeriod.Completion) -> Bool {
        guard let slowest else { return true }
        let isEarlier = earlierValues.contains(completion.value.index)
        let isSlowestEarlier = earlierValues.contains(slowest.value.index)
        if isEarlier != isSlowestEarlier { return isSlowestEarlier }
        return completion.latency > slowest.latency
    }
}
