/// Speeds up a protocol file. A round trip to Python costs more than most handlers, so this type
/// finds coming events that the `ProtocolRunner` can compute in a single round trip.
///
/// It is the lookahead of conservative parallel simulation. With a constant latency of 100 ms,
/// nothing that a handler sends now arrives in less than 99 ms. A *prefetch* finds the events that
/// are certain until then, and has them computed. It copies the whole run, so prefetches become
/// rarer while they find few.
///
/// On Maelstrom's network, that also needs a steady load without faults; `NodeLookahead` serves the
/// other cases. Python ends a batch early if a handler sets a timer within it, or changes its
/// links.
///
/// Two things are counted. The runner computes *calls* of the protocol's handlers.
/// `Simulation.eventCount` counts events of all kinds, each of which may make any number of calls.
///
/// The numbers below are tuned for speed, and do not change the result of a run.
struct ClusterLookahead: Sendable {
    private static let maxWantedCallCount = 4_096

    /// The `eventCount` at which the next prefetch is due.
    private var nextPrefetchEventCount = 0
    /// The `eventCount` up to which the runner has the results.
    private(set) var eventCountAtEndOfPrefetch = 0
    /// The number of events to skip after a prefetch that has not paid for its copy of the run.
    private var backoffEventCount = 0
    /// True if the latest `requestPrefetchIfDue` returned true, and no `prefetch` has followed.
    private(set) var isPrefetchPending = false
    /// The number of calls that the next prefetch looks for.
    private var wantedCallCount = 256

    /// Returns true if a prefetch is due and can succeed, and then sets `isPrefetchPending`. One
    /// that cannot succeed is postponed. The simulation is `inout` only to avoid copying it.
    mutating func requestPrefetchIfDue(in simulation: inout Simulation) -> Bool {
        guard simulation.eventCount >= nextPrefetchEventCount else { return false }

        // A message to an idle `Inbox` draws a delay from a shared random stream, which shifts the
        // times of other events. So coming events are certain only while all inboxes are busy. An
        // ideal network has no inboxes, and passes this test.
        let isSpanKnown = simulation.lookaheadSpan != nil
        isPrefetchPending = isSpanKnown && simulation.threads.inboxes.allSatisfy { $0.isBusy }
        if !isPrefetchPending {
            // The test above takes O(nodes), so a larger cluster waits longer before repeating it.
            let retryDistance = 16 + simulation.threads.inboxes.count / 16
            nextPrefetchEventCount = simulation.eventCount + retryDistance
        }
        return isPrefetchPending
    }

    /// Has the runner compute the calls that are certain up to `limit`, and plans the next
    /// prefetch.
    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        let certain = cluster.certainCalls(atMost: wantedCallCount, until: limit)
        let computedCallCount = runner.prefetch(certain.calls)
        isPrefetchPending = false

        // A prefetch must yield enough calls to pay for its copy of the run, which costs more in a
        // larger cluster. Back off exponentially while prefetches yield too few.
        let worthwhileCallCount = 6 + cluster.nodes.all.count / 32
        let maxBackoffEventCount = 256 * worthwhileCallCount
        if computedCallCount >= worthwhileCallCount {
            backoffEventCount = 0
        } else {
            backoffEventCount = min(2 * backoffEventCount + 2, maxBackoffEventCount)
        }

        // The runner may stop early, for example if a handler sets a timer or changes links. If it
        // computed all calls, look twice as far next time; otherwise, about twice as far as it got.
        let hasComputedAll = computedCallCount == certain.calls.count
        let baseCallCount =
            hasComputedAll ? wantedCallCount : max(computedCallCount, worthwhileCallCount)
        wantedCallCount = min(Self.maxWantedCallCount, 2 * baseCallCount)

        // The next prefetch comes after the simulation has passed the last computed call.
        eventCountAtEndOfPrefetch =
            computedCallCount > 0
            ? certain.eventCountAfter[computedCallCount - 1] : cluster.eventCount
        nextPrefetchEventCount = eventCountAtEndOfPrefetch + backoffEventCount
    }
}

extension Simulation {
    /// The time within which no newly sent message can arrive: the latency minus a margin of 1 ms;
    /// nil if that time is unknown. If it is negative, a prefetch finds no events.
    var lookaheadSpan: TimeSpan? {
        // A message on Maelstrom's network may arrive up to a millisecond early. On an ideal
        // network, the same margin keeps the end of the span before the first new arrival.
        let margin = TimeSpan.milliseconds(1)

        // On an ideal network, messages travel independently. Losses and faults make none of them
        // arrive sooner, so it is enough that the configured latency is a constant.
        if isNetworkIdeal {
            guard let latency = network.constantLatency else { return nil }
            return latency - margin
        }

        // On Maelstrom's network, messages wait for each other in the inboxes. All nodes must run,
        // and the network must be unimpaired: no loss, faulty link, bandwidth limit or pending
        // `MessageCommand`.
        guard !outages.areAnyPausedOrDown, let latency = network.unimpairedConstantLatency else {
            return nil
        }
        return latency - margin
    }
}
