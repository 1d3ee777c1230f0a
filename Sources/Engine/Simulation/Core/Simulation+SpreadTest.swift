/// The test, at the end of each round, that decides whether the only value of a run has finished
/// spreading.
///
/// The value is *complete* if all live nodes, those that are not down, hold it. Once the gossip is
/// over, a complete value has *converged*, and an incomplete value has *died out*.
///
/// An empty network does not prove that the gossip is over, since a node may send again later. Each
/// step of `endingBySpread` deals with one reason for that:
///
///     step  protocol                  why a silence may not be the end
///     1     anti-entropy, or batches  a later exchange or batch may bring the value
///     2     GossipSub, or Python      a node may send on a timer of its own (`maySendLater`)
///     3     acked-flood               a node may repeat an unacknowledged message
///     4     gossip in rounds          a node may send in the next round
extension Simulation {
    /// Returns whether the run's only value has converged or died out; nil if the run should go on.
    /// The first step that applies decides.
    func endingBySpread(among nodes: some ClusterNodes) -> RunEnding? {
        let value = ValueID(0)
        let broadcastProtocol = currentScenario.broadcastProtocol
        let states = outages.states
        let live = (0..<initialScenario.nodeCount).lazy.filter { states[$0] != .down }

        // With all nodes down, the value would count as complete, so give no verdict. Older
        // versions lacked this rule. Their runs are replayed with `convergesOnLiveNodes` false, which
        // turns it off.
        if initialScenario.convergesOnLiveNodes && live.isEmpty { return nil }
        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }

        // 1. A full repair, such as anti-entropy, or a batch may still bring the value to a node
        //    after a silence, so only completeness counts.
        let hasFullRepair = broadcastProtocol.hasFullLossRepair
        if hasFullRepair || broadcastProtocol.batching != .eager {
            return isComplete ? .converged : nil
        }

        // 2. A node with timers of its own may send again.
        if broadcastProtocol.traits.sending.decidesWhenToSend,
            live.contains(where: { nodes.all[$0].maySendLater })
        {
            // In a built-in protocol, these later messages (such as lazy repair) end by themselves,
            // and belong to the cost of the value, so the run waits for them. The timers of a
            // protocol file (a protocol written in Python) may never end.
            let isFile = broadcastProtocol.traits.file != nil
            return isComplete && isFile ? .converged : nil
        }

        // 3. A protocol such as `acked-flood` has only a partial repair: it sends a message again
        //    until it is acknowledged. Wait while a node may still do that for an incomplete value.
        let retransmits = broadcastProtocol.repair?.scope == .lostMessages
        if retransmits, !isComplete,
            live.contains(where: { nodes.all[$0].unsent.contains(value) })
        {
            return nil
        }

        // 4. The gossip is over once the value causes no more traffic.
        guard isQuiet(about: value, among: live, of: nodes) else { return nil }
        return isComplete ? .converged : .diedOut
    }

    /// Returns true if the broadcast of `value` has ended, no message is in flight, and none of the
    /// `live` nodes will send the value in a later round. The run waits for this, because the cost
    /// of a value includes the messages after the last node has learned it.
    private func isQuiet(
        about value: ValueID, among live: some Sequence<Int>, of nodes: some ClusterNodes
    ) -> Bool {
        // The value is broadcast by an *extra* client, one that is created for a single request.
        let isBroadcastAwaitingReply = clients.openExtraOperationCount != 0
        if isBroadcastAwaitingReply { return false }

        // Only rounds of the dissemination rule itself count here, not those of anti-entropy.
        let hasRounds = currentScenario.broadcastProtocol.rule.roundInterval != nil
        // A node that gossips in rounds may stop only when replies tell it to. Under faults that
        // will never end (`areFaultsPermanent`), it may get no replies, and send for ever. The run then
        // ignores two things, each in one of the tests below:
        //
        // 1. The later rounds of an *isolated* node, one that can reach no running peer.
        // 2. The messages to nodes that are down or paused, whoever has sent them.
        let ignoresFailedPeers = hasRounds && areFaultsPermanent

        // 1. Will a node send in a later round? It may, even if nothing is in flight now.
        if hasRounds {
            for index in live where nodes.all[index].unsent.contains(value) {
                let isIsolatedForGood = ignoresFailedPeers && !canReachPeer(NodeID(index))
                if !isIsolatedForGood { return false }
            }
        }

        // 2. Is a message in flight?
        let inFlight = messagesInFlight().messages
        guard ignoresFailedPeers else { return inFlight.isEmpty }
        // A receiver that is down or paused for good will never handle its message. A message to a
        // running node counts while it is in flight, even if its link is cut.
        return inFlight.allSatisfy { outages.isStopped($0.message.destination) }
    }
}
