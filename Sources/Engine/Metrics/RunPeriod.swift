/// The values that were broadcast in one part of a run, and their latencies.
///
/// A value counts in the period in which it was broadcast, however late it arrives. So a period
/// still gets latencies after its end.
package struct RunPeriod: Hashable, Sendable {
    /// A value that has reached every live node, and the time that it took.
    package struct Completion: Hashable, Sendable {
        package let value: ValueID
        package let latency: TimeSpan
    }

    /// The latencies that no fault has held up, as the `DeliveryLog` decides. They are empty in a
    /// run without that record.
    package struct Timely: Hashable, Sendable {
        /// All deliveries that were not late, even if others of the same value were.
        package fileprivate(set) var deliveries = LatencyHistogram()
        /// The deliveries of the complete values that have had no late delivery. The other members
        /// are about the same values.
        fileprivate(set) var deliveriesOfWholeValues = LatencyHistogram()
        package fileprivate(set) var propagation = LatencyHistogram(isExact: true)
        /// Without the values from a time without reads, which would all seem to take 0 ms.
        package fileprivate(set) var stable = LatencyHistogram(isExact: true)
        /// The value with the longest propagation latency.
        package fileprivate(set) var slowest: Completion?
    }

    /// The settings of the period.
    @Indirect package internal(set) var scenario: Scenario
    package private(set) var start: Instant
    /// The numbers of its values. The upper bound is `Int.max` until the period ends.
    package private(set) var values: Range<Int>

    /// The times until each other node had a value.
    package private(set) var deliveries = LatencyHistogram()
    /// The times until every live node had a value.
    package private(set) var propagation: LatencyHistogram
    /// Maelstrom's stable latencies of the same values.
    package private(set) var stable: LatencyHistogram

    /// The value with the longest propagation latency.
    private(set) var slowest: Completion?

    @Indirect package private(set) var timely = Timely()
    /// The number of late deliveries, including those of values that a node had lost in a crash.
    package private(set) var lateCount = 0

    /// Creates a period without values. If `isExact`, so are its quantiles of whole values.
    init(of scenario: Scenario, start: Instant, firstValue: Int, isExact: Bool) {
        self.scenario = scenario
        self.start = start
        values = firstValue..<Int.max
        propagation = LatencyHistogram(isExact: isExact)
        stable = propagation
    }

    /// Ends the period at a moment when the run has `valueCount` values.
    mutating func end(valueCount: Int) { values = values.lowerBound..<valueCount }

    /// Adds the values of the period before.
    mutating func prepend(_ earlier: RunPeriod) {
        start = earlier.start
        values = earlier.values.lowerBound..<values.upperBound
        deliveries = earlier.deliveries.adding(deliveries)
        propagation = earlier.propagation.adding(propagation)
        stable = earlier.stable.adding(stable)

        slowest = Self.slower(earlier.slowest, slowest)

        timely = Timely(
            deliveries: earlier.timely.deliveries.adding(timely.deliveries),
            deliveriesOfWholeValues: earlier.timely.deliveriesOfWholeValues.adding(
                timely.deliveriesOfWholeValues),
            propagation: earlier.timely.propagation.adding(timely.propagation),
            stable: earlier.timely.stable.adding(timely.stable),
            slowest: Self.slower(earlier.timely.slowest, timely.slowest))
        lateCount += earlier.lateCount

        // Clients that were stopped for a change are no setting of the period.
        if scenario.workload.rate == 0 { scenario.workload = earlier.scenario.workload }
    }

    @inline(__always)
    mutating func recordDeliveries(_ count: Int, after latency: TimeSpan) {
        deliveries.record(latency, count: count)
    }

    /// Records how the `DeliveryLog` has judged a delivery.
    mutating func judgeDelivery(after latency: TimeSpan, isLate: Bool) {
        if isLate { return lateCount += 1 }
        _timely.update { $0.deliveries.record(latency, count: 1) }
    }

    /// Records a complete value. `timelyLatencies` are nil if it has met a fault.
    mutating func record(
        _ completion: Completion, stableLatency: TimeSpan, timelyLatencies: [TimeSpan]?
    ) {
        propagation.record(completion.latency)
        stable.record(stableLatency)
        slowest = Self.slower(slowest, completion)

        guard let timelyLatencies else { return }
        let hasReads = scenario.workload.isConcurrent
        _timely.update {
            for latency in timelyLatencies { $0.deliveriesOfWholeValues.record(latency, count: 1) }
            $0.propagation.record(completion.latency)
            if hasReads { $0.stable.record(stableLatency) }
            $0.slowest = Self.slower($0.slowest, completion)
        }
    }

    /// Returns the slower completion; the first in a tie.
    private static func slower(_ first: Completion?, _ second: Completion?) -> Completion? {
        guard let first, let second else { return first ?? second }
        return second.latency > first.latency ? second : first
    }
}
