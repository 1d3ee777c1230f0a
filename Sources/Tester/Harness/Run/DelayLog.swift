import Engine

/// The turns of the tester's event loop that took much longer than they meant to wait.
struct DelayLog {
    /// The delay that a turn may have on an idle machine.
    private static let tolerance = TimeSpan.milliseconds(5)

    /// The delays with the times of the run at which they ended, in order.
    private var delays: [(end: Instant, length: TimeSpan)] = []

    mutating func record(_ delay: TimeSpan, endingAt end: Instant) {
        if delay > Self.tolerance { delays.append((end, delay - Self.tolerance)) }
    }

    /// Returns the lateness of a run whose clients stopped at `end`, and whose slowest value took
    /// `maxLatency`. `cpuWait` is the longest time that a node is known to have waited for a CPU.
    func lateness(until end: Instant, maxLatency: TimeSpan, cpuWait: TimeSpan) -> Lateness {
        var total = TimeSpan.zero
        var peak = max(.zero, cpuWait - Self.tolerance)
        var recent = TimeSpan.zero
        var oldest = 0

        for delay in delays.prefix(while: { $0.end - $0.length <= end }) {
            total = total + delay.length
            recent = recent + delay.length
            while delay.end - delays[oldest].end > maxLatency {
                recent = recent - delays[oldest].length
                oldest += 1
            }
            peak = max(peak, recent)
        }
        return Lateness(total: max(total, peak), peak: peak)
    }
}
