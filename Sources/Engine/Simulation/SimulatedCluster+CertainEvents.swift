/// The search for the coming events of a protocol file (a protocol written in Python), which
/// `Lookahead` then has computed in a single round trip to Python.
///
/// A message takes at least `lookaheadSpan` to arrive. The events within that time are therefore
/// *certain*: no message that their handlers send can change them.
extension SimulatedCluster {
    /// The coming calls of the file's handlers, in order.
    struct CertainEvents {
        var events: [ExpectedEvent] = []
        /// Entry i is the simulation's `eventCount` after `events[i]`. The numbers need not be
        /// consecutive, because a step of the simulation may call no handler, or several.
        var eventCountAfter: [Int] = []
    }

    /// Returns the certain events up to `limit`.
    ///
    /// On Maelstrom's network, the caller must make sure that every node's `Inbox` is *busy*, that
    /// is, waiting to deliver a message. `Lookahead.requestAttempt` tests this.
    ///
    /// The reason is that inboxes imitate the timing of Maelstrom's threads with small delays,
    /// which they all draw from one random stream. A busy inbox merely queues a new message. An
    /// idle one draws a delay at once, which changes all later draws, and so the times of other
    /// events.
    func certainEvents(atMost count: Int, until limit: Instant) -> CertainEvents {
        guard let span = simulation.lookaheadSpan, let start = nextInstant else {
            return CertainEvents()
        }

        // Run a copy whose nodes only list their events in `expectedEvents`, without handling them.
        var future = self
        future.beginDryRun()

        var eventCountAfter: [Int] = []
        while eventCountAfter.count < count, future.step(until: min(limit, start + span)) {
            // A new phase, a fault or the end of a round may change any node, so stop there.
            guard future.simulation.phase == phase,
                future.simulation.effort.faultCount == simulation.effort.faultCount,
                future.simulation.effort.roundCount == simulation.effort.roundCount
            else { break }

            // One step may have listed any number of events.
            let listedCount = future.simulation.expectedEvents?.count ?? 0
            while eventCountAfter.count < listedCount {
                eventCountAfter.append(future.simulation.eventCount)
            }

            // All inboxes were busy at the start. Stop once one has delivered its last message,
            // which is the inbox of the node that has just acted. An ideal network has no inboxes.
            let node = future.simulation.actingNode
            if !simulation.isIdeal, !future.simulation.inboxes[node.index].isBusy { break }
        }

        let events = (future.simulation.expectedEvents ?? []).prefix(eventCountAfter.count)
        return CertainEvents(events: Array(events), eventCountAfter: eventCountAfter)
    }
}
