/// The search for the coming events of a protocol file (a protocol written in Python), so that they
/// can be sent to Python together, in a single round trip.
///
/// The search is a *dry run*: a copy of the cluster lists its events, but calls no handlers, and so
/// sends none of their messages. A message takes at least `lookaheadSpan` to arrive. The events
/// within that time are therefore *certain*: the omitted messages cannot change them.
extension SimulatedCluster {
    /// The coming calls of the file's handlers, in order.
    struct CertainEvents {
        var handlerCalls: [ExpectedEvent] = []
        /// Entry i is the simulation's `eventCount` after `handlerCalls[i]`. The numbers need not be
        /// consecutive, because a step of the simulation may call no handler, or several.
        var eventCountAfter: [Int] = []
    }

    /// Returns the certain events up to `limit`.
    ///
    /// On Maelstrom's network, every node's `Inbox` must be *busy*, that is, waiting to deliver a
    /// message. A busy inbox merely queues a new message, but an idle one draws a delay from a
    /// random stream that all inboxes share. The dry run sends no messages, so it would miss that
    /// draw, and its later event times would be wrong.
    func certainEvents(atMost count: Int, until limit: Instant) -> CertainEvents {
        guard let span = simulation.lookaheadSpan, let start = nextInstant else {
            return CertainEvents()
        }

        var dryRun = self
        dryRun.beginDryRun()

        var eventCountAfter: [Int] = []
        while eventCountAfter.count < count, dryRun.step(until: min(limit, start + span)) {
            // A new phase, a fault or the end of a round may change any node, so stop there.
            guard dryRun.simulation.phase == phase,
                dryRun.simulation.workCounts.faultChangeCount
                    == simulation.workCounts.faultChangeCount,
                dryRun.simulation.workCounts.roundCount == simulation.workCounts.roundCount
            else { break }

            // One step may have listed any number of events.
            let listedCount = dryRun.simulation.expectedEvents?.count ?? 0
            while eventCountAfter.count < listedCount {
                eventCountAfter.append(dryRun.simulation.eventCount)
            }

            // Stop if a delivery has left the inbox of the acting node idle.
            let node = dryRun.simulation.actingNode
            if !simulation.isNetworkIdeal, !dryRun.simulation.inboxes[node.index].isBusy { break }
        }

        let events = (dryRun.simulation.expectedEvents ?? []).prefix(eventCountAfter.count)
        return CertainEvents(handlerCalls: Array(events), eventCountAfter: eventCountAfter)
    }
}
