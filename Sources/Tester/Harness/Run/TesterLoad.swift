import Engine

/// The share of a run's time in which an unoptimized tester computes.
///
/// One thread carries all messages, and they wait while it computes. An optimized tester adds
/// microseconds to each, but an unoptimized one falls behind nodes that send much. Its latencies,
/// time-outs and retries would then be blamed on the nodes, so such a run must not count.
///
/// The load is measured in processor time, which neither Ctrl-Z nor other programs increase. It
/// leaves out the waits for the nodes, in which the tracer works as it does in any build.
struct TesterLoad {
    /// The share from which messages queue up faster than the tester works them off. It is below 1,
    /// because messages come in bursts.
    private static let saturatedShare = 0.8
    /// The period over which that share is measured. Shorter bursts, such as the retries after a
    /// partition, are worked off in time.
    private static let period = TimeSpan.seconds(2)
    /// The share below which the tester's own work cannot be the reason for a delay.
    private static let negligibleShare = 0.1

    /// True once the tester has computed for nearly a whole period.
    private(set) var isSaturated = false

    private var totalWork = TimeSpan.zero
    private var workInPeriod = TimeSpan.zero
    private var periodStart = Instant.zero
    /// The processor time at the end of the latest wait; nil before the first.
    private var processorTimeAfterWait: TimeSpan?

    /// Counts the work since the latest wait. `now` is the time of the run.
    mutating func beginWait(atProcessorTime processorTime: TimeSpan, now: Instant) {
        let work = processorTime - (processorTimeAfterWait ?? processorTime)
        totalWork = totalWork + work
        workInPeriod = workInPeriod + work

        let elapsed: TimeSpan = now - periodStart
        guard elapsed >= Self.period else { return }
        if workInPeriod.inSeconds > Self.saturatedShare * elapsed.inSeconds { isSaturated = true }
        workInPeriod = .zero
        periodStart = now
    }

    mutating func endWait(atProcessorTime processorTime: TimeSpan) {
        processorTimeAfterWait = processorTime
    }

    func isNegligible(in duration: TimeSpan) -> Bool {
        totalWork.inSeconds < Self.negligibleShare * duration.inSeconds
    }
}
