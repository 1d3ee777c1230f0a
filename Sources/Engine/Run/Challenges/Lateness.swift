/// The time that a run of real nodes has lost, because its machine was busy or suspended.
///
/// Lost time distorts a challenge's metrics in both directions. It can make a good design miss a
/// limit (`canExplain`), and it can hide a miss (`hidden`). In either case, `ChallengeRules` leaves
/// the limit unjudged.
package struct Lateness: Hashable, Sendable {
    /// The amounts by which the lost time may have lowered the median latency, the maximum latency
    /// and the messages per operation. For example, timers miss ticks on a busy machine, so more
    /// values share a batch and fewer messages are sent.
    package struct HiddenAmounts: Hashable, Sendable {
        package var median = TimeSpan.zero
        package var maximum = TimeSpan.zero
        package var messagesPerOperation = 0.0

        package init() {}

        /// Returns the amount for `metric`, in that metric's unit.
        func amount(of metric: Metric) -> Double {
            switch metric {
            case .maxStableLatency: maximum.inMilliseconds
            case .messagesPerOperation: messagesPerOperation
            default: median.inMilliseconds  // the only other metric with a limit
            }
        }
    }

    /// The time lost while clients worked.
    package let total: TimeSpan
    /// The most time lost within any period as long as the run's maximum latency.
    package let peak: TimeSpan
    /// The amounts that the lost time may hide. They are all zero if no challenge's limits apply to
    /// the run, or if its log comes from a version that did not estimate them.
    package var hidden = HiddenAmounts()
    /// The messages per operation that a timer may have prompted, such as retries and batches. Only
    /// these messages can be blamed on lost time. Nil if they were not counted.
    package var timedMessagesPerOperation: Double?

    package init(total: TimeSpan, peak: TimeSpan) {
        self.total = total
        self.peak = peak
    }

    /// Returns true if a run of this `duration` might have kept the limit on an idle machine.
    package func canExplain(_ excess: ChallengeLimits.Excess, in duration: TimeSpan) -> Bool {
        // Only the delays of the tester, the program that drives the nodes, are measured. The nodes
        // are assumed to lose as much time again.
        let testerAndNodesFactor = 2.0
        let lostShare = total.inSeconds / duration.inSeconds

        // Estimate how much the lost time may have added to the metric.
        let allowance: Double
        switch excess.metric {
        case .maxStableLatency:
            allowance = testerAndNodesFactor * peak.inMilliseconds
        case .messagesPerOperation:
            // Timers and retries keep sending during the time that is lost.
            allowance = min(lostShare * excess.limit, timedMessagesPerOperation ?? .infinity)
        default:
            // The median latency, which is the only other metric with a limit.
            allowance = testerAndNodesFactor * lostShare * excess.value
        }
        return excess.value - allowance < excess.limit
    }
}
