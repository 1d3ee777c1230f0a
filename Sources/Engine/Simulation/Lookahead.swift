/// Speeds up a protocol file (a protocol written in Python) by finding the next events that cannot
/// affect each other, so that its `ProtocolRunner` can compute them together. A round trip to
/// Python costs more than most handlers.
///
/// This is the lookahead of conservative parallel simulation: no message arrives sooner than the
/// latency. For that long, a copy of the run whose handlers do nothing has the same events.
///
/// After a step, `SimulatedCluster` asks `isDue`, and then makes an attempt with `prefetch`. Each
/// attempt copies the run, so attempts that find few events become rarer. Progress is measured in
/// `Simulation.eventCount`.
struct Lookahead: Sendable {
    /// The most events that one attempt looks for.
    private static let maxWantedCount = 4_096

    /// The `eventCount` at which the next attempt is due.
    private var nextAttempt = 0
    /// The `eventCount` up to which the runner has the results.
    private(set) var coveredCount = 0
    /// The number of events to skip after an attempt that has not paid for its copy of the run.
    private var backoff = 0
    /// True if `isDue` has returned true, and `prefetch` has not been called since.
    private(set) var isReady = false
    /// The number of events that the next attempt looks for.
    private var wantedCount = 256

    /// Returns true if an attempt is due and can succeed. It takes the simulation as `inout` only
    /// to avoid copying it.
    mutating func isDue(in simulation: inout Simulation) -> Bool {
        guard simulation.eventCount >= nextAttempt else { return false }

        isReady = simulation.lookahead != nil && simulation.inboxes.allSatisfy { $0.isBusy }
        // This test takes O(nodes), so a larger cluster waits longer before repeating it.
        if !isReady { nextAttempt = simulation.eventCount + 16 + simulation.inboxes.count / 16 }
        return isReady
    }

    /// Gives the runner the events up to `limit` that are certain, and plans the next attempt.
    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        let (events, eventCounts) = cluster.certainEvents(atMost: wantedCount, until: limit)
        let computedCount = runner.prefetch(events)
        isReady = false

        // Back off exponentially while attempts yield too few events to pay for the copy.
        let worthwhileCount = 6 + cluster.nodes.all.count / 32
        backoff = computedCount >= worthwhileCount ? 0 : min(2 * backoff + 2, 256 * worthwhileCount)

        // Look twice as far if the runner computed all events, and else twice as far as it got.
        let hasComputedAll = computedCount == events.count
        let baseCount = hasComputedAll ? wantedCount : max(computedCount, worthwhileCount)
        wantedCount = min(Self.maxWantedCount, 2 * baseCount)

        coveredCount = computedCount > 0 ? eventCounts[computedCount - 1] : cluster.eventCount
        nextAttempt = coveredCount + backoff
    }
}

extension Simulation {
    /// The time within which no new message has an effect; nil if that is not known.
    ///
    /// On Maelstrom's network, this also needs the threads of all inboxes to be busy, because a
    /// message for an idle thread draws random delays at once.
    var lookahead: TimeSpan? {
        if !isIdeal && outages.areAnyStopped { return nil }
        guard let latency = isIdeal ? network.constantLatency : network.uniformLatency else {
            return nil
        }

        // A thread may deliver up to a millisecond early.
        return latency - .milliseconds(1)
    }
}
