/// The values before and since the latest partition, and their progress after it has healed.
package struct PartitionRecovery: Hashable, Sendable {
    /// The values from the last change of settings up to the partition.
    package internal(set) var before: RunPeriod
    /// The values since the start of the partition, including those after its end.
    package internal(set) var since: RunPeriod
    /// The number of values at the end of the partition; nil while it lasts.
    package internal(set) var valueCount: Int?
    /// The time at which the latest of those values became complete, if that was after the end.
    package private(set) var latestCompletion: Instant?
    /// The slowest of the values that became complete after the end. A value from before the
    /// partition counts only if there is no other.
    package private(set) var slowest: RunPeriod.Completion?

    /// Divides `period` at a partition that begins when the run has `valueCount` values.
    init(dividing period: RunPeriod, at instant: Instant, valueCount: Int) {
        before = period
        before.end(valueCount: valueCount)
        since = RunPeriod(
            of: period.scenario, start: instant, firstValue: valueCount, isExact: true)
    }

    /// Changes the period of `value`, unless the value is older than both periods.
    mutating func updatePeriod(of value: ValueID, _ update: (inout RunPeriod) -> Void) {
        if before.values.contains(value.index) { update(&before) }
        if since.values.contains(value.index) { update(&since) }
    }

    mutating func record(_ completion: RunPeriod.Completion, at instant: Instant) {
        guard completion.value.index < valueCount ?? 0 else { return }
        latestCompletion = instant
        if slowest.map({ rank(of: completion) > rank(of: $0) }) ?? true { slowest = completion }
    }

    private func rank(of completion: RunPeriod.Completion) -> (Int, TimeSpan) {
        (since.values.contains(completion.value.index) ? 1 : 0, completion.latency)
    }
}
