import Engine

/// A log of the tester's *delays*: the times by which turns of its event loop overran their planned
/// wait. They show how much a busy machine may have distorted the measurements.
///
/// A delay has up to two parts:
///
/// * The *stall*, about its first 200 ms, counts as time of the run.
/// * The *suspension*, the rest, is left out of the run's clock, so that requests do not time out
///   before their nodes have seen them. The nodes' clocks do count it.
struct EventLoopDelays {
    private struct Delay {
        /// The time of the run at which the delay ended.
        let end: Instant
        /// The whole delay, less the `tolerance` of a few milliseconds.
        let length: TimeSpan
        /// The part of `length` that the run's clock has left out, but the nodes' clocks have not.
        let suspension: TimeSpan

        /// The part of `length` that counts as time of the run.
        var stall: TimeSpan { max(.zero, length - suspension) }
        /// The time of the run at which the delay began. Only the stall has advanced that clock.
        var start: Instant { end - stall }
    }

    /// The delay that a turn may have on an idle machine.
    private static let tolerance = TimeSpan.milliseconds(5)

    private var delays: [Delay] = []

    /// Records a turn that took `delay` longer than it meant to wait, unless that is tolerable.
    mutating func record(_ delay: TimeSpan, suspension: TimeSpan, endingAt end: Instant) {
        guard delay > Self.tolerance else { return }
        delays.append(Delay(end: end, length: delay - Self.tolerance, suspension: suspension))
    }

    /// Returns the log without the delays that began after `end`.
    func prefix(until end: Instant) -> EventLoopDelays {
        var log = self
        log.delays = Array(delays.prefix { $0.start <= end })
        return log
    }

    /// Returns the time that the run has lost to delays: the total, and the *peak*, the most that
    /// one broadcast value can have lost on its way to all nodes. The slowest value took
    /// `maxLatency`, so the peak is the loss in the worst period of that length.
    ///
    /// `cpuWait` is the longest time that a node is known to have waited for a CPU. It takes the
    /// place of the tester's own figures where it exceeds them.
    func lateness(maxLatency: TimeSpan, cpuWait: TimeSpan) -> MachineLateness {
        let testerPeak = self.peak(of: \.length, within: maxLatency)
        let peak = max(testerPeak, cpuWait - Self.tolerance)
        return MachineLateness(total: max(sum(of: \.length), peak), peak: peak)
    }

    var suspension: TimeSpan { sum(of: \.suspension) }

    var stall: TimeSpan { sum(of: \.stall) }

    /// Returns the most suspension within any stretch of the run that is `period` long.
    func peakSuspension(within period: TimeSpan) -> TimeSpan {
        peak(of: \.suspension, within: period)
    }

    /// Returns the suspension in a fairly quiet stretch that is `period` long: three quarters of
    /// such stretches, in a run of this `duration`, have at least as much.
    func lowerQuartileSuspension(within period: TimeSpan, of duration: TimeSpan) -> TimeSpan {
        let suspended = delays.filter { $0.suspension > .zero }

        // Sample periods whose starts are spread evenly over the run. Their number is prime, so
        // that they are unlikely to fall in step with regular delays.
        let sampleCount: Int64 = 997
        let spacing = max(.zero, duration - period) / sampleCount
        let samples = (0..<sampleCount).map { index in
            let start = Instant.zero + spacing * index
            var sum = TimeSpan.zero
            for delay in suspended where (start...start + period).contains(delay.end) {
                sum = sum + delay.suspension
            }
            return sum
        }
        return samples.sorted()[samples.count / 4]
    }

    private func sum(of part: (Delay) -> TimeSpan) -> TimeSpan {
        delays.reduce(.zero) { $0 + part($1) }
    }

    /// Returns the largest sum of `part` over the delays that ended within one `period`.
    private func peak(of part: (Delay) -> TimeSpan, within period: TimeSpan) -> TimeSpan {
        var peak = TimeSpan.zero
        // A sliding window, from `delays[windowStart]` to the current delay.
        var windowStart = 0
        var windowSum = TimeSpan.zero

        for delay in delays {
            windowSum = windowSum + part(delay)
            while delay.end - delays[windowStart].end > period {
                windowSum = windowSum - part(delays[windowStart])
                windowStart += 1
            }
            peak = max(peak, windowSum)
        }
        return peak
    }
}
