/// The values before and since the latest partition, and their progress after it has healed.
package struct PartitionRecovery: Hashable, Sendable {
    /// The values from the last change of settings up to the partition.
    package internal(set) var before: RunPeriod
    /// The values since the start of the partition, including those after its end. It also has
    /// the late deliveries of the `caughtValues`, because those are a cost of the partition too.
    package internal(set) var since: RunPeriod
    /// The earlier values that may still have been spreading when the partition began.
    package let caughtValues: Range<Int>
    /// True if one of them has had a late delivery.
    package private(set) var hasLateCaughtValue = false
    /// The number of values at the end of the partition; nil while it lasts.
    package internal(set) var valueCount: Int?
    /// The time at which the latest of those values became complete, if that was after the end.
    package private(set) var latestCompletion: Instant?
    /// The slowest of the values that became complete after the end. A value from before the
    /// partition counts only if there is no other.
    package private(set) var slowest: RunPeriod.Completion?

    /// Divides `period` at a partition that begins while the `open` values are spreading. Their
    /// upper bound is the run's value count.
    init(dividing period: RunPeriod, at instant: Instant, openValues open: Range<Int>) {
        before = period
        before.end(valueCount: open.upperBound)
        since = RunPeriod(
            of: period.scenario, start: instant, firstValue: open.upperBound, isExact: true)
        caughtValues = open
    }

    /// Changes the period of `value`, unless the value is older than both periods.
    mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if before.values.contains(value.index) { update(&before) }
        if since.values.contains(value.index) { update(&since) }
    }

    /// Adds a late delivery to `since`, if its value is one of the `caughtValues`.
    mutating func recordLateDelivery(of value: ValueID, after latency: TimeSpan) {
        guard caughtValues.contains(value.index) else { return }
        since.recordDeliveries(1, after: latency)
        since.judgeDelivery(after: latency, isLate: true)
        hasLateCaughtValue = true
    }

    /// Records a complete value. `isLate` is true if it has had a late delivery.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan, isLate: Bool,
        at instant: Instant
    ) {
        if isLate, caughtValues.contains(completion.value.index) {
            since.record(completion, stableLatency: stableLatency, timelyLatencies: nil)
        }

        guard completion.value.index < valueCount ?? 0 else { return }
        latestCompletion = instant
        if slowest.map({ rank(of: completion) > rank(of: $0) }) ?? true { slowest = completion }
    }

    private func rank(of completion: RunPeriod.Completion) -> (Int, TimeSpan) {
        (since.values.contains(completion.value.index) ? 1 : 0, completion.latency)
    }
}
