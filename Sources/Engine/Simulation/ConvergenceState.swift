/// The state of a simulation's tests for convergence, and the facts about its end that the report
/// needs.
struct ConvergenceState: Sendable {
    /// The protocol's monitor; nil if it has none, and for real nodes.
    private(set) var monitor: (any ProtocolMonitor)?
    /// The time at which the monitor next looks at the cluster; `.distantFuture` if the run takes
    /// no samples. It is copied from the monitor, because every step reads it.
    private(set) var nextSampleTime = Instant.distantFuture
    /// True if the end of a round is in the event queue, which never holds two.
    private var isEndOfRoundQueued = false

    /// The verdict of the test that ended the run; nil if no test has ended it.
    var ending: RunEnding?
    /// The nodes that were down until the final reads, because there is no recovery period.
    var nodesDownUntilFinalReads = NodeSet()
    /// The time at which the clients stopped and the run cut short a fault of the schedule or of a
    /// command; nil if it did not.
    var forcedHealingTime: Instant?

    // MARK: Rounds

    /// Queues the end of the round, in its last microsecond, unless one is queued already.
    mutating func scheduleEndOfRound(
        ofLength length: TimeSpan, at now: Instant, in queue: inout EventQueue
    ) {
        guard !isEndOfRoundQueued else { return }
        isEndOfRoundQueued = true

        // With rounds of 100 ms, the tests are at 99.999 ms, 199.999 ms and so on. Looking one
        // microsecond ahead makes a call at 99.999 ms schedule the test at 199.999 ms.
        let tick = TimeSpan.microseconds(1)
        let roundIndex = (now + tick).roundIndex(interval: length)
        let roundEnd = length * (roundIndex + 1) - tick
        queue.insert(.endOfRound, at: .zero + roundEnd)
    }

    mutating func endRound() { isEndOfRoundQueued = false }

    // MARK: The monitor

    /// Replaces the monitor, and schedules its first sample if the run `takesSamples`.
    mutating func install(_ monitor: (any ProtocolMonitor)?, takesSamples: Bool, at now: Instant) {
        self.monitor = monitor
        restartMonitor(at: now)

        let firstSampleTime = takesSamples ? self.monitor?.nextSample : nil
        nextSampleTime = firstSampleTime ?? .distantFuture
    }

    /// Makes the monitor count the rounds until convergence from `now`.
    mutating func restartMonitor(at now: Instant) { monitor?.restart(at: now) }

    /// Gives the monitor the sample that is due, and schedules the next.
    mutating func takeSample(of cluster: MonitoredCluster) {
        var cluster = cluster
        cluster.now = nextSampleTime
        monitor?.sample(cluster)
        nextSampleTime = monitor?.nextSample ?? .distantFuture
    }

    mutating func stopSampling() { nextSampleTime = .distantFuture }

    /// Returns the monitor's verdict, after a round, on the protocol's own goal; nil if the run
    /// should go on.
    mutating func endingByGoal(of cluster: MonitoredCluster) -> RunEnding? {
        monitor?.endRound(of: cluster)
    }
}
