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
/// value is *complete* once every live node holds it, and is then *timely* if it is known to be
/// unaffected by faults.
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
    /// `spreadingValues` run from the first value that may still be spreading to the newest value.
    init(dividing period: RunPeriod, at instant: Instant, spreadingValues: Range<Int>) {
        let firstValueOfPartition = spreadingValues.upperBound
        let sincePartition = RunPeriod(
            of: period.scenario, start: instant, firstValue: firstValueOfPartition,
            hasExactQuantiles: true)
        periods = Pair(baseline: period, changed: sincePartition)

        // The baseline takes no values from the partition on.
        periods.baseline.end(valueCount: firstValueOfPartition)
        valuesSpreadingAtCut = spreadingValues
    }

    /// True until the partition heals.
    var isStillPartitioned: Bool { countAtHealing == nil }

    /// Records that the partition has healed, at a moment when the run has `valueCount` values.
    mutating func heal(valueCount: Int) { countAtHealing = valueCount }

    /// Records new settings, under which the period since the partition runs on.
    mutating func recordSettings(_ scenario: Scenario) { periods.changed.scenario = scenario }

    /// Applies `update` to the period in which `value` was broadcast, if that is one of the two.
    mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if periods.baseline.values.contains(value.index) { update(&periods.baseline) }
        if periods.changed.values.contains(value.index) { update(&periods.changed) }
    }

    /// Adds a late delivery to the changed period, if its value is one of the
    /// `valuesSpreadingAtCut`.
    mutating func recordLateDelivery(of value: ValueID, after latency: TimeSpan) {
        guard valuesSpreadingAtCut.contains(value.index) else { return }
        periods.changed.recordDeliveries(1, after: latency)
        periods.changed.recordLateness(after: latency, isLate: true)
        hasDelayedEarlierValue = true
    }

    /// Adds a complete value that is not timely to the changed period, if it is one of the
    /// `valuesSpreadingAtCut`.
    ///
    /// A period keeps two latencies of a value. `completion` has the time until all live nodes held
    /// it. `stableLatency` is the clients' view: the time until their last read that lacked it.
    mutating func addToCostIfSpreadingAtCut(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan
    ) {
        guard valuesSpreadingAtCut.contains(completion.value.index) else { return }

        // The nil keeps the value out of the period's separate statistics of timely values.
        periods.changed.record(completion, stableLatency: stableLatency, timelyLatencies: nil)
    }

    /// Updates `latestCompletionAt` and `slowest`, if the partition has healed and the value is
    /// from before the healing.
    mutating func recordProgressSinceHealing(
        _ completion: RunPeriod.Completion, at instant: Instant
    ) {
        guard let countAtHealing, completion.value.index < countAtHealing else { return }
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
