/// Finds the next events of a protocol file that cannot affect each other, so that its runner can
/// compute them together. A round trip to Python costs more than most handlers.
///
/// This is the lookahead of conservative parallel simulation: no message arrives sooner than the
/// latency. For that long, a copy of the run whose handlers do nothing has the same events.
struct Lookahead: Sendable {
    /// The simulation's `eventCount` at which the next attempt is due.
    private var nextAttempt = 0
    /// The `eventCount` up to which the runner has the results.
    private(set) var coveredCount = 0
    /// The number of events to skip after an attempt that has not paid for its copy of the run.
    private var backoff = 0
    /// True from a success of `isDue` until the attempt.
    private(set) var isReady = false
    /// The number of events to look for, which follows the success of the previous attempt.
    private var wantedCount = 256

    /// Returns true if an attempt is due and can succeed. It takes the simulation as `inout` only
    /// to avoid copying it.
    mutating func isDue(in simulation: inout Simulation) -> Bool {
        guard simulation.eventCount >= nextAttempt else { return false }
        isReady = simulation.lookahead != nil && simulation.inboxes.allSatisfy { $0.isBusy }
        if !isReady { nextAttempt = simulation.eventCount + 16 + simulation.inboxes.count / 16 }
        return isReady
    }

    /// Gives the runner the events up to `limit` that are certain.
    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        let (events, eventCounts) = cluster.certainEvents(atMost: wantedCount, until: limit)
        let count = runner.prefetch(events)
        isReady = false
        let worthwhileCount = 6 + cluster.nodes.all.count / 32
        backoff = count >= worthwhileCount ? 0 : min(2 * backoff + 2, 256 * worthwhileCount)
        wantedCount = min(
            4_096, count == events.count ? 2 * wantedCount : 2 * max(count, worthwhileCount))
        coveredCount = count > 0 ? eventCounts[count - 1] : cluster.eventCount
        nextAttempt = coveredCount + backoff
    }
}

extension Simulation {
    /// The time within which no new message has an effect; nil if that is not known.
    ///
    /// On Maelstrom's network, this also needs all threads to be busy, because a message for an
    /// idle one draws random delays at once. A thread may deliver up to a millisecond early.
    var lookahead: TimeSpan? {
        let latency =
            isIdeal ? network.constantLatency : outages.areAnyStopped ? nil : network.uniformLatency
        return latency.map { $0 - .milliseconds(1) }
    }
}
