/// Speeds up a protocol file (a protocol written in Python) by finding the next events that cannot
/// affect each other, so that its `ProtocolRunner` can compute them together. A round trip to
/// Python costs more than most handlers.
///
/// This is the lookahead of conservative parallel simulation. No message arrives sooner than the
/// latency, so nothing that a handler sends can change the events within that time. To find those
/// events, we run a copy of the simulation in which the handlers do nothing.
///
/// After a step, `SimulatedCluster` calls `requestAttempt`, and then makes an *attempt* with
/// `prefetch`. Each attempt copies the run, so attempts that find few events become rarer. Progress
/// is measured in `Simulation.eventCount`. The numbers below are tuned for speed, and do not change
/// the result of a run.
struct Lookahead: Sendable {
    /// The most events that one attempt looks for.
    private static let maxWantedCount = 4_096

    /// The `eventCount` at which the next attempt is due.
    private var nextAttempt = 0
    /// The `eventCount` up to which the runner has the results.
    private(set) var prefetchedEventCount = 0
    /// The number of events to skip after an attempt that has not paid for its copy of the run.
    private var backoff = 0
    /// True if `requestAttempt` has returned true, and `prefetch` has not been called since.
    private(set) var isAttemptPending = false
    /// The number of events that the next attempt looks for.
    private var wantedCount = 256

    /// Returns true if an attempt is due and can succeed, and then sets `isAttemptPending`. If an
    /// attempt is due but cannot succeed, it is postponed. The simulation is `inout` only to avoid
    /// copying it.
    mutating func requestAttempt(in simulation: inout Simulation) -> Bool {
        guard simulation.eventCount >= nextAttempt else { return false }

        // On Maelstrom's network, `lookaheadSpan` holds only while all inboxes are busy.
        let isSpanKnown = simulation.lookaheadSpan != nil
        isAttemptPending = isSpanKnown && simulation.inboxes.allSatisfy { $0.isBusy }
        if !isAttemptPending {
            // The test above takes O(nodes), so a larger cluster waits longer before repeating it.
            let retryDistance = 16 + simulation.inboxes.count / 16
            nextAttempt = simulation.eventCount + retryDistance
        }
        return isAttemptPending
    }

    /// Gives the runner the events up to `limit` that are certain, and plans the next attempt.
    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        let (events, eventCounts) = cluster.certainEvents(atMost: wantedCount, until: limit)
        let computedCount = runner.prefetch(events)
        isAttemptPending = false

        // An attempt must yield `worthwhileCount` events to pay for the copy, which costs more in
        // a larger cluster. Back off exponentially while attempts yield fewer.
        let worthwhileCount = 6 + cluster.nodes.all.count / 32
        let maxBackoff = 256 * worthwhileCount
        backoff = computedCount >= worthwhileCount ? 0 : min(2 * backoff + 2, maxBackoff)

        // The runner stops early if a handler sets a timer or changes links. If it computed all
        // events, look twice as far next time; otherwise, about twice as far as it got.
        let hasComputedAll = computedCount == events.count
        let baseCount = hasComputedAll ? wantedCount : max(computedCount, worthwhileCount)
        wantedCount = min(Self.maxWantedCount, 2 * baseCount)

        prefetchedEventCount =
            computedCount > 0 ? eventCounts[computedCount - 1] : cluster.eventCount
        nextAttempt = prefetchedEventCount + backoff
    }
}

extension Simulation {
    /// The time within which no newly sent message has an effect; nil if that is not known.
    ///
    /// On Maelstrom's network (not `isIdeal`), each node has an `Inbox` with a simulated thread
    /// that delivers its messages. There, the span holds only while all threads are busy. A message
    /// wakes an idle thread at once, and the random delays that it draws would change other events.
    var lookaheadSpan: TimeSpan? {
        if !isIdeal && outages.areAnyStopped { return nil }

        // `constantLatency` is nil if latencies vary. `uniformLatency` is nil then too, and also
        // with loss, faults of links or a bandwidth limit.
        let fixedLatency = isIdeal ? network.constantLatency : network.uniformLatency
        guard let latency = fixedLatency else { return nil }

        // A thread may deliver up to a millisecond early.
        return latency - .milliseconds(1)
    }
}
