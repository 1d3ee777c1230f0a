/// The search for the coming events of a protocol file, for a `ClusterLookahead`.
///
/// The search is a *dry run*: a copy of the cluster steps ahead, but only lists the calls of the
/// file's handlers instead of making them. It thus omits the messages that they would send.
/// A message takes at least `lookaheadSpan` to arrive. The calls within that time are therefore
/// *certain*: the omitted messages cannot change them.
extension SimulatedCluster {
    /// The coming calls of the file's handlers, in order.
    struct CertainCalls {
        var calls: [ExpectedEvent] = []
        /// Entry i is the simulation's `eventCount` after `calls[i]`. The numbers need not be
        /// consecutive, because a step of the simulation may call no handler, or several.
        var eventCountAfter: [Int] = []
    }

    /// Returns the certain calls up to `limit`. The search stops once it has found `count`.
    ///
    /// On Maelstrom's network, the caller must have checked that every node's `Inbox` is busy. A
    /// message to an idle inbox takes a number from a random stream that all inboxes share, so
    /// omitting that message would change the later deliveries.
    func certainCalls(atMost count: Int, until limit: Instant) -> CertainCalls {
        var certain = CertainCalls()
        guard let span = simulation.lookaheadSpan, let start = nextInstant else { return certain }

        let end = min(limit, start + span)
        let phaseAtStart = simulation.phase
        let countsAtStart = simulation.workCounts

        var dryRun = self
        dryRun.beginDryRun()

        while certain.calls.count < count, dryRun.step(until: end) {
            // A new phase, a fault or the end of a round may change any node, so stop there.
            let counts = dryRun.simulation.workCounts
            if dryRun.simulation.phase != phaseAtStart { break }
            if counts.faultChangeCount != countsAtStart.faultChangeCount { break }
            if counts.roundCount != countsAtStart.roundCount { break }

            let listedCalls = dryRun.simulation.expectedEvents ?? []
            for call in listedCalls.dropFirst(certain.calls.count) {
                certain.calls.append(call)
                certain.eventCountAfter.append(dryRun.simulation.eventCount)
            }

            // All inboxes must stay busy, but the step may have emptied that of the node that
            // acted.
            let node = dryRun.simulation.actingNode
            if !simulation.isNetworkIdeal, !dryRun.simulation.threads.inboxes[node.index].isBusy {
                break
            }
        }
        return certain
    }
}
