/// The state by which a `Simulation` decides that its gossip is over, and its report says how.
///
/// In a run that ends at convergence, the simulation *tests* after each round whether its only
/// value has reached all nodes or can get no further. A protocol with a *goal* of its own, such as
/// computing an average, leaves that test to its *monitor* (`ProtocolMonitor`), which also looks at
/// the cluster in periodic *samples*.
struct ConvergenceState: Sendable {
    /// The protocol's monitor; nil if it has none, and for real nodes.
    private(set) var monitor: (any ProtocolMonitor)?
    /// The time at which the monitor next looks at the cluster; `.distantFuture` if the run takes
    /// no samples. It is copied from the monitor, because every step reads it.
    private(set) var nextSampleTime = Instant.distantFuture
    /// True if the end of a round is in the event queue, which never holds two.
    private var isEndOfRoundQueued = false

    // The facts about the end of the run, for its report.

    /// The verdict of the test that ended the run; nil if no test has ended it.
    var ending: RunEnding?
    /// In a run without a recovery period, the nodes that were down until the final reads.
    var nodesDownUntilFinalReads = NodeSet()
    /// The time at which the run ended a scheduled or commanded fault early, because the clients
    /// had stopped; nil if it did not.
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
