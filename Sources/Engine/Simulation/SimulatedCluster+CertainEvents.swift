/// The search for the coming events of a protocol file (a protocol written in Python). `ClusterLookahead`
/// sends the events that are found to Python together, in a single round trip.
///
/// The search is a *dry run*: a copy of the cluster lists its events, but calls no handlers, and so
/// sends none of their messages. A message takes at least `lookaheadSpan` to arrive. The events
/// within that time are therefore *certain*: the omitted messages cannot change them.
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
    /// is, waiting to deliver a message. `ClusterLookahead.requestPrefetchIfDue` tests this.
    ///
    /// The reason is that all inboxes draw small delays from one random stream. A busy inbox merely
    /// queues a new message, but an idle inbox draws a delay at once. The dry run omits the
    /// message, so it would miss that draw. Its later draws, and so its event times, would then be
    /// wrong.
    func certainEvents(atMost count: Int, until limit: Instant) -> CertainEvents {
        guard let span = simulation.lookaheadSpan, let start = nextInstant else {
            return CertainEvents()
        }

        // The dry run lists its events in `expectedEvents`.
        var future = self
        future.beginDryRun()

        var eventCountAfter: [Int] = []
        while eventCountAfter.count < count, future.step(until: min(limit, start + span)) {
            // A new phase, a fault or the end of a round may change any node, so stop there.
            guard future.simulation.phase == phase,
                future.simulation.workCounts.faultChangeCount
                    == simulation.workCounts.faultChangeCount,
                future.simulation.workCounts.roundCount == simulation.workCounts.roundCount
            else { break }

            // One step may have listed any number of events.
            let listedCount = future.simulation.expectedEvents?.count ?? 0
            while eventCountAfter.count < listedCount {
                eventCountAfter.append(future.simulation.eventCount)
            }

            // The dry run is right only while all inboxes are busy. A delivery may have emptied the
            // inbox of the node that has just acted, so test that inbox. The other kind of network,
            // the ideal one, has no inboxes.
            let node = future.simulation.actingNode
            if !simulation.isNetworkIdeal, !future.simulation.inboxes[node.index].isBusy { break }
        }

        let events = (future.simulation.expectedEvents ?? []).prefix(eventCountAfter.count)
        return CertainEvents(events: Array(events), eventCountAfter: eventCountAfter)
    }
}
