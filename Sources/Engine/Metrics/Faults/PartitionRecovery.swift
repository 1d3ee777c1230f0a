/// The values before and since the latest partition, and their progress after it has healed.
/// `PeriodLog` keeps this record, from which the dashboard shows what the partition has cost.
///
///     last change          partition begins       heals
///          ├───────────────────────┼────────────────┼──────────▶ values, in order
///          ├── periods.baseline ───┼── periods.changed ────────▶
///
/// Each value counts in the period of its broadcast. A value that was still spreading when the
/// partition began, and that a fault has delayed, is a cost of the partition. It therefore counts
/// in `periods.changed` as well.
///
/// A *delivery* is the arrival of a value at one node, and is *late* if a fault has held it up. A
/// value is *complete* once every live node holds it.
package struct PartitionRecovery: Hashable, Sendable {
    /// The two periods that the dashboard compares. `changed` runs on after the healing.
    package internal(set) var periods: Pair<RunPeriod>
    /// The earlier values that may still have been spreading when the partition began.
    package let valuesSpreadingAtCut: Range<Int>
    /// True if one of the `valuesSpreadingAtCut` has had a late delivery.
    package private(set) var hasDelayedEarlierValue = false
    /// The number of values that the run had when the partition healed; nil until then.
    package private(set) var countAtHealing: Int?
    /// The latest time after the healing at which a value from before the healing became complete;
    /// nil if none has.
    package private(set) var latestCompletionAt: Instant?
    /// The slowest value from before the healing that became complete after it.
    /// A value that began during the partition is preferred to any earlier one. The dashboard may
    /// show it as an example of the repair.
    package private(set) var slowest: RunPeriod.Completion?

    /// Creates the record of a partition that begins at `instant`, with `period` as its baseline.
    /// `openValues` run from the first value that may still be spreading to the newest value.
    init(dividing period: RunPeriod, at instant: Instant, openValues: Range<Int>) {
        let firstValueOfPartition = openValues.upperBound
        let sincePartition = RunPeriod(
            of: period.scenario, start: instant, firstValue: firstValueOfPartition,
            hasExactQuantiles: true)
        periods = Pair(baseline: period, changed: sincePartition)

        // The baseline takes no values from the partition on.
        periods.baseline.end(valueCount: firstValueOfPartition)
        valuesSpreadingAtCut = openValues
    }

    /// True until the partition heals.
    var isStillPartitioned: Bool { countAtHealing == nil }

    /// Records that the partition has healed, at a moment when the run has `valueCount` values.
    mutating func heal(valueCount: Int) { self.countAtHealing = valueCount }

    /// Records new settings, under which the period since the partition runs on.
    mutating func recordSettings(_ scenario: Scenario) { periods.changed.scenario = scenario }

    /// Applies `update` to the period in which `value` was broadcast, if that is one of the two.
    mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if periods.baseline.values.contains(value.index) { update(&periods.baseline) }
        if periods.changed.values.contains(value.index) { update(&periods.changed) }
    }

    /// Adds a late delivery to the changed period, if its value was spreading at the cut.
    mutating func recordLateDelivery(of value: ValueID, after latency: TimeSpan) {
        guard valuesSpreadingAtCut.contains(value.index) else { return }
        periods.changed.recordDeliveries(1, after: latency)
        periods.changed.recordLateness(after: latency, isLate: true)
        hasDelayedEarlierValue = true
    }

    /// Records what a complete value says about the partition's cost and about the recovery.
    ///
    /// `stableLatency` is the value's latency as the clients saw it: until the last read that
    /// lacked it. `isTimely` is true if the value is known to be unaffected by faults.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan, isTimely: Bool,
        at instant: Instant
    ) {
        // An earlier value that a fault has affected also counts as a cost of the partition.
        if !isTimely, valuesSpreadingAtCut.contains(completion.value.index) {
            periods.changed.record(completion, stableLatency: stableLatency, timelyLatencies: nil)
        }

        // The recovery is about values from before the healing that complete after it.
        guard let countAtHealing, completion.value.index < countAtHealing
        else { return }
        latestCompletionAt = instant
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
