/// The values before and since the latest partition, and their progress after it has healed.
/// `PeriodLog` keeps this record, from which the dashboard shows what the partition has cost.
///
///     last change       partition begins      heals
///          ├─────────────────────┼──────────────┼──────────▶ values, in order
///          ├─ periods.baseline ──┼─ periods.changed ───────▶
///                   ├─ caught ───┤
///          the first `valueCount` values ───────┤
///
/// A value is *caught* if it may still have been spreading when the partition began, and *complete*
/// once every live node holds it. A *delivery* is the arrival of a value at one node; `DeliveryLog`
/// decides which deliveries a fault has made *late*.
package struct PartitionRecovery: Hashable, Sendable {
    /// The two periods that are compared. The baseline has the values from the last change of
    /// settings up to the partition.
    ///
    /// The changed period has the values since the partition began, including those after its end.
    /// It also has the late deliveries of the `caughtValues`, which are a cost of the partition.
    package internal(set) var periods: Pair<RunPeriod>
    /// The earlier values that may still have been spreading when the partition began.
    package let caughtValues: Range<Int>
    /// True if one of the `caughtValues` has had a late delivery.
    package private(set) var hasLateCaughtValue = false
    /// The number of values that had been broadcast when the partition healed; nil while it lasts.
    package internal(set) var valueCount: Int?
    /// The latest time after the healing at which one of the first `valueCount` values became
    /// complete; nil if none has.
    package private(set) var latestCompletion: Instant?
    /// The slowest of the first `valueCount` values that became complete after the healing. A value
    /// from before the partition counts only if there is no other.
    package private(set) var slowest: RunPeriod.Completion?

    /// Creates the record of a partition that begins at `instant`, with `period` as its baseline.
    /// `openValues` run from the first value that may still be spreading to the newest value.
    init(dividing period: RunPeriod, at instant: Instant, openValues: Range<Int>) {
        let nextValue = openValues.upperBound
        periods = Pair(
            baseline: period,
            changed: RunPeriod(
                of: period.scenario, start: instant, firstValue: nextValue, isExact: true))
        periods.baseline.end(valueCount: nextValue)
        caughtValues = openValues
    }

    /// True until the partition heals.
    var isStillPartitioned: Bool { valueCount == nil }

    /// Records that the partition has healed, at a moment when the run has `valueCount` values.
    mutating func heal(valueCount: Int) { self.valueCount = valueCount }

    /// Changes the period of `value`, unless the value is older than both periods.
    mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if periods.baseline.values.contains(value.index) { update(&periods.baseline) }
        if periods.changed.values.contains(value.index) { update(&periods.changed) }
    }

    /// Adds a late delivery to the changed period, if its value is one of the `caughtValues`.
    mutating func recordLateDelivery(of value: ValueID, after latency: TimeSpan) {
        guard caughtValues.contains(value.index) else { return }
        periods.changed.recordDeliveries(1, after: latency)
        periods.changed.recordJudgedDelivery(after: latency, isLate: true)
        hasLateCaughtValue = true
    }

    /// Records a complete value, in addition to what `updatePeriod` has recorded in its own period.
    /// `isTimely` is true if the value is known to be unaffected by faults.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan, isTimely: Bool,
        at instant: Instant
    ) {
        // A caught value that a fault has affected also counts as a cost of the partition.
        if !isTimely, caughtValues.contains(completion.value.index) {
            periods.changed.record(completion, stableLatency: stableLatency, timelyLatencies: nil)
        }

        // The recovery is about values from before the healing that complete after it.
        guard let valueCount, completion.value.index < valueCount else { return }
        latestCompletion = instant
        if replacesSlowest(completion) { slowest = completion }
    }

    /// Returns true if `completion` outranks `slowest`. A value since the partition began outranks
    /// an earlier value; otherwise the longer latency wins.
    private func replacesSlowest(_ completion: RunPeriod.Completion) -> Bool {
        guard let slowest else { return true }
        let isSincePartition = periods.changed.values.contains(completion.value.index)
        let isSlowestSincePartition = periods.changed.values.contains(slowest.value.index)
        if isSincePartition != isSlowestSincePartition { return isSincePartition }
        return completion.latency > slowest.latency
    }
}
