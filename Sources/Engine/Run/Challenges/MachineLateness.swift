/// The time that a run of real nodes has lost, because its machine was busy or suspended.
///
/// The tester records these delays. Lost time distorts a challenge's metrics in both directions.
/// Take the messages per operation:
///
/// * While the tester is held up, clients make no operations, but the nodes' timers may keep
///   sending. The figure rises, and a good design can miss the limit (`canExplain`).
/// * While the nodes are held up, their timers miss ticks, so more values share a batch. The figure
///   falls, and a bad design can keep the limit (`possibleUnderstatement`).
///
/// A run does not show which effect has prevailed. So if either could have decided a limit,
/// `ChallengeRules` leaves that limit unjudged.
package struct MachineLateness: Hashable, Sendable {
    /// The amounts by which the lost time may have lowered the median latency, the maximum latency
    /// and the messages per operation.
    package struct Understatement: Hashable, Sendable {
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
    package var possibleUnderstatement = Understatement()
    /// The messages per operation that a timer may have prompted, such as retries and batches. Only
    /// these messages can be blamed on lost time. Nil if they were not counted.
    package var timerMessagesPerOperation: Double?

    package init(total: TimeSpan, peak: TimeSpan) {
        self.total = total
        self.peak = peak
    }

    /// Returns true if a run of this `duration` might have kept the limit on an idle machine.
    package func canExplain(_ excess: ChallengeLimits.Excess, in duration: TimeSpan) -> Bool {
        excess.value - allowance(for: excess, in: duration) < excess.limit
    }

    /// Estimates how much the lost time may have added to a metric. These are rules of thumb.
    private func allowance(for excess: ChallengeLimits.Excess, in duration: TimeSpan) -> Double {
        let lostShare = total.inSeconds / duration.inSeconds
        // A latency grows with the delays of both the tester and the nodes. The nodes are assumed
        // to lose as much time as the tester.
        let testerAndNodesFactor = 2.0

        switch excess.metric {
        case .maxStableLatency:
            // The slowest value may have met the worst delays of the run.
            return testerAndNodesFactor * peak.inMilliseconds

        case .messagesPerOperation:
            // Only the tester's lost time counts, because it is the time without operations. If it
            // is 10 %, a design that just keeps a limit of 20 may send 10 % more: 2 messages.
            let extraMessages = lostShare * excess.limit
            return min(extraMessages, timerMessagesPerOperation ?? .infinity)

        default:
            // The median latency, the only other metric with a limit. If tester and nodes each lose
            // 10 % of the run, then 20 % of the measured latency is taken to be lost time.
            return testerAndNodesFactor * lostShare * excess.value
        }
    }
}
