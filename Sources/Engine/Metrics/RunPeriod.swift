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
    package var stable: LatencyHistogram

    /// The value with the longest propagation latency.
    private(set) var slowest: Completion?
    /// The slowest of the values that met no fault and no change of settings on their way.
    package private(set) var slowestUndisturbed: Completion?
    /// The longest of the deliveries that met neither.
    package private(set) var longestUndisturbedDelivery = TimeSpan.zero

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
        slowestUndisturbed = Self.slower(earlier.slowestUndisturbed, slowestUndisturbed)
        longestUndisturbedDelivery = max(
            earlier.longestUndisturbedDelivery, longestUndisturbedDelivery)

        // Clients that were stopped for a change are no setting of the period.
        if scenario.workload.rate == 0 { scenario.workload = earlier.scenario.workload }
    }

    @inline(__always)
    mutating func recordDeliveries(_ count: Int, after latency: TimeSpan, isDisturbed: Bool) {
        deliveries.record(latency, count: count)
        if !isDisturbed { longestUndisturbedDelivery = max(longestUndisturbedDelivery, latency) }
    }

    mutating func record(_ completion: Completion, stableLatency: TimeSpan, isDisturbed: Bool) {
        propagation.record(completion.latency)
        stable.record(stableLatency)

        slowest = Self.slower(slowest, completion)
        if !isDisturbed { slowestUndisturbed = Self.slower(slowestUndisturbed, completion) }
    }

    /// Returns the slower completion; the first in a tie.
    private static func slower(_ first: Completion?, _ second: Completion?) -> Completion? {
        guard let first, let second else { return first ?? second }
        return second.latency > first.latency ? second : first
    }
}
