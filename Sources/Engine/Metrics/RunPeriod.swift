/// The values that were broadcast in one period of a run, and their latencies.
///
/// A period still gets latencies after its end; see `PeriodLog`. There are three kinds:
///
/// * `deliveries`: from the start of a value until one node has it;
/// * `propagation`: from the start of a value until it is complete;
/// * `stable`: Maelstrom's measure, which ends with the last client read that lacked the value.
package struct RunPeriod: Hashable, Sendable {
    /// A value that has reached every live node, and the time that it took.
    package struct Completion: Hashable, Sendable {
        package let value: ValueID
        package let latency: TimeSpan
    }

    /// The latencies that faults have not affected. A complete value is *undisturbed* if none of
    /// its deliveries was late.
    ///
    /// A `LateDeliveryLog` decides what is late. In a run without one, these latencies are empty.
    package struct TimelyLatencies: Hashable, Sendable {
        /// All deliveries that were not late, even if other deliveries of the same value were.
        package fileprivate(set) var deliveries = LatencyHistogram()

        // The remaining properties cover only the undisturbed values.

        /// The latencies of their deliveries.
        fileprivate(set) var deliveriesOfUndisturbedValues = LatencyHistogram()
        package fileprivate(set) var propagation = LatencyHistogram(isExact: true)
        /// Maelstrom's stable latencies, only from periods in which clients send at random times.
        /// Paced clients do not read, so their values would all seem to take 0 ms.
        package fileprivate(set) var stable = LatencyHistogram(isExact: true)
        /// The value with the longest propagation latency.
        package fileprivate(set) var slowest: Completion?
    }

    @Indirect package internal(set) var scenario: Scenario
    package private(set) var start: Instant
    /// The numbers of its values. The upper bound is `Int.max` until the period ends.
    package private(set) var values: Range<Int>

    package private(set) var deliveries = LatencyHistogram()
    package private(set) var propagation: LatencyHistogram
    package private(set) var stable: LatencyHistogram

    /// The value with the longest propagation latency.
    private(set) var slowest: Completion?

    @Indirect package private(set) var timely = TimelyLatencies()
    /// The number of late deliveries, including those of values that a node had lost in a crash.
    package private(set) var lateDeliveryCount = 0

    /// Creates a period without values. If `isExact`, the histograms `propagation` and `stable`
    /// give exact quantiles for the first few thousand values.
    init(of scenario: Scenario, start: Instant, firstValue: Int, hasExactQuantiles isExact: Bool) {
        self.scenario = scenario
        self.start = start
        values = firstValue..<Int.max
        propagation = LatencyHistogram(isExact: isExact)
        stable = LatencyHistogram(isExact: isExact)
    }

    var hasEnded: Bool { values.upperBound != Int.max }

    /// Ends the period at a moment when the run has `valueCount` values.
    mutating func end(valueCount: Int) { values = values.lowerBound..<valueCount }

    /// Extends the period backwards over `earlier`, the period directly before it.
    mutating func prepend(_ earlier: RunPeriod) {
        start = earlier.start
        values = earlier.values.lowerBound..<values.upperBound
        deliveries = earlier.deliveries.adding(deliveries)
        propagation = earlier.propagation.adding(propagation)
        stable = earlier.stable.adding(stable)

        slowest = Self.slower(earlier.slowest, slowest)

        timely = TimelyLatencies(
            deliveries: earlier.timely.deliveries.adding(timely.deliveries),
            deliveriesOfUndisturbedValues: earlier.timely.deliveriesOfUndisturbedValues.adding(
                timely.deliveriesOfUndisturbedValues),
            propagation: earlier.timely.propagation.adding(timely.propagation),
            stable: earlier.timely.stable.adding(timely.stable),
            slowest: Self.slower(earlier.timely.slowest, timely.slowest))
        lateDeliveryCount += earlier.lateDeliveryCount

        // The joined period has one scenario, normally that of the later period. If the clients
        // were stopped in the later period, the earlier workload describes the values better.
        let wereClientsStopped = scenario.workload.rate == 0
        if wereClientsStopped { scenario.workload = earlier.scenario.workload }
    }

    @inline(__always)
    mutating func recordDeliveries(_ count: Int, after latency: TimeSpan) {
        deliveries.record(latency, count: count)
    }

    // The next two methods say of which kind a delivery is. Also call `recordDeliveries`.

    mutating func recordTimelyDelivery(after latency: TimeSpan) {
        _timely.update { $0.deliveries.record(latency, count: 1) }
    }

    mutating func recordLateDelivery() { lateDeliveryCount += 1 }

    /// Records a complete value. `timelyLatencies` are the latencies of its deliveries if the value
    /// is to count as undisturbed, and otherwise nil.
    mutating func record(
        _ completion: Completion, stableLatency: TimeSpan, timelyLatencies: [TimeSpan]?
    ) {
        propagation.record(completion.latency)
        stable.record(stableLatency)
        slowest = Self.slower(slowest, completion)

        guard let timelyLatencies else { return }

        // A stable latency needs reads while the value spreads. Clients that send their requests at
        // random times do not wait for a value to spread, so they can make such reads.
        let hasReadsWhileSpreading = scenario.workload.sendsAtRandomTimes
        _timely.update {
            for latency in timelyLatencies {
                $0.deliveriesOfUndisturbedValues.record(latency, count: 1)
            }
            $0.propagation.record(completion.latency)
            if hasReadsWhileSpreading { $0.stable.record(stableLatency) }
            $0.slowest = Self.slower($0.slowest, completion)
        }
    }

    /// Returns the slower completion; the first in a tie.
    private static func slower(_ first: Completion?, _ second: Completion?) -> Completion? {
        guard let first, let second else { return first ?? second }
        return second.latency > first.latency ? second : first
    }
}
