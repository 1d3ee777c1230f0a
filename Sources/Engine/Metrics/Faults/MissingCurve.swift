/// The number of missing values over the time of a `FaultEpisode`.
///
/// It is sampled at even steps of the run's time, so a replay gives the same curve at any speed.
/// When there are too many samples, every second one goes, and the step doubles.
package struct MissingCurve: Hashable, Sendable {
    package struct Sample: Hashable, Sendable {
        /// The number of values that are missing at some live node.
        package let count: Int
        /// True if a repair has brought a late value since the previous sample.
        package fileprivate(set) var hasRepair: Bool
    }

    private static let capacity = 128

    /// The time of the first sample.
    package let start: Instant
    package private(set) var step = TimeSpan.milliseconds(50)
    package private(set) var samples: [Sample] = []
    /// The time of the next sample; `distantFuture` once the curve has ended.
    private(set) var nextTime: Instant
    private var hasRepairSinceSample = false
    /// The values that were missing after their last due time. They count for as long as a live
    /// node lacks them, which saves judging thousands of old values again for each sample.
    var overdueValues = ValueSet()

    /// Creates a curve without samples. One that starts in the `distantFuture` takes none.
    init(from start: Instant) {
        self.start = start
        nextTime = start
    }

    /// True if the faults are over, and no value is left that they could have delayed.
    package var hasEnded: Bool { nextTime == .distantFuture }

    package func time(ofSample index: Int) -> Instant { start + step * Int64(index) }

    mutating func recordRepair() { hasRepairSinceSample = true }

    /// Adds the sample of `nextTime`.
    mutating func append(count: Int) {
        samples.append(Sample(count: count, hasRepair: hasRepairSinceSample))
        hasRepairSinceSample = false

        // The number of samples is odd here, so the last one stays.
        if samples.count > Self.capacity {
            samples = stride(from: 0, to: samples.count, by: 2).map { index in
                var kept = samples[index]
                if index > 0, samples[index - 1].hasRepair { kept.hasRepair = true }
                return kept
            }
            step = step * 2
        }
        nextTime = time(ofSample: samples.count)
    }

    mutating func end() { nextTime = .distantFuture }
}
