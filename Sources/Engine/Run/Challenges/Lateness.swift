/// The time that a run of real nodes has lost, because its machine was busy or suspended.
///
/// Lost time distorts a challenge's metrics in both directions. It can make a good design miss a
/// limit (`canExplain`), and it can hide a miss (`hidden`). In either case, `ChallengeRules` leaves
/// the limit unjudged.
package struct Lateness: Hashable, Sendable {
    /// The amounts by which the lost time may have lowered the measurements.
    package struct HiddenAmounts: Hashable, Sendable {
        package var median = TimeSpan.zero
        package var maximum = TimeSpan.zero
        package var messagesPerOperation = 0.0

        package init() {}

        /// Returns the amount for `metric`, in that metric's unit.
        func amount(of metric: Metric) -> Double {
            switch metric {
            case .stable(1): maximum.inMilliseconds
            case .messagesPerOperation: messagesPerOperation
            default: median.inMilliseconds
            }
        }
    }

    /// The time lost while clients worked.
    package let total: TimeSpan
    /// The most time lost within any period as long as the run's maximum latency.
    package let peak: TimeSpan
    /// All zero if no limit is meant for the run, or if its log is older than these estimates.
    package var hidden = HiddenAmounts()
    /// The messages per operation that a timer may have prompted, such as retries and batches. Lost
    /// time adds no others. Nil if they were not counted.
    package var timedMessagesPerOperation: Double?

    package init(total: TimeSpan, peak: TimeSpan) {
        self.total = total
        self.peak = peak
    }

    /// Returns true if a run of this `duration` might have kept the limit on an idle machine.
    package func canExplain(_ excess: ChallengeLimits.Excess, in duration: TimeSpan) -> Bool {
        // Only the tester's delays are measured, and the nodes suffer as much again.
        let testerAndNodes = 2.0
        let lostShare = total.inSeconds / duration.inSeconds

        // The most that the lost time may have added to the metric. The challenges limit three:
        // the maximum latency, the messages per operation, and the median latency.
        let allowance =
            switch excess.metric {
            case .stable(1): testerAndNodes * peak.inMilliseconds
            // Timers and retries keep sending during the time that is lost.
            case .messagesPerOperation:
                min(lostShare * excess.limit, timedMessagesPerOperation ?? .infinity)
            default: testerAndNodes * lostShare * excess.value
            }
        return excess.value - allowance < excess.limit
    }
}
