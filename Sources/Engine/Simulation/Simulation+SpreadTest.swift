/// The test, at the end of each round, that decides whether the only value of a run has finished
/// spreading.
///
/// The value is *complete* if all live nodes, those that are not down, hold it. Once the gossip is
/// over, a complete value has *converged*, and an incomplete value has *died out*.
///
/// An empty network does not prove that the gossip is over, since a node may send again later. How
/// to find that out depends on the protocol:
///
///     anti-entropy, or batches            step 1: it is not asked; only completeness counts
///     GossipSub, or a protocol in Python  step 2: on timers of its own (`maySendLater`)
///     acked-flood                         step 3: a retry, while the value is `unsent`
///     gossip in rounds of a fixed length  step 4: in the next round, while the value is `unsent`
extension Simulation {
    /// Returns whether the run's only value has converged or died out; nil if the run should go on.
    /// The first step that applies decides.
    func testSpread(among nodes: some ClusterNodes) -> RunEnding? {
        let value = ValueID(0)
        let broadcastProtocol = current.broadcastProtocol
        let states = outages.states
        let live = (0..<scenario.nodeCount).lazy.filter { states[$0] != .down }

        // With all nodes down, the value would count as complete, so give no verdict. Runs stored
        // by older versions, for which `judgesLiveNodes` is false, are replayed without this rule.
        if scenario.judgesLiveNodes && live.isEmpty { return nil }
        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }

        // 1. A full repair, such as anti-entropy, or a batch may still bring the value to a node
        //    after a silence, so only completeness counts.
        let hasFullRepair = broadcastProtocol.repairsLosses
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
        let isBroadcastAwaitingReply = clients.extraOperationCount != 0
        if isBroadcastAwaitingReply { return false }

        // Only rounds of the dissemination rule itself count here, not those of anti-entropy.
        let hasRounds = current.broadcastProtocol.rule.roundInterval != nil
        // A node that gossips in rounds may stop only when replies tell it to. If all its peers
        // have failed for good, no reply comes, and the run must not wait for that node.
        let ignoresFailedPeers = hasRounds && areFaultsFinal

        // Between two rounds nothing is in flight, although nodes may have more to send.
        if hasRounds {
            for index in live where nodes.all[index].unsent.contains(value) {
                let isIsolatedForGood = ignoresFailedPeers && !canReachPeer(NodeID(index))
                if !isIsolatedForGood { return false }
            }
        }

        let inFlight = messagesInFlight().messages
        guard ignoresFailedPeers else { return inFlight.isEmpty }
        // An isolated node goes on sending to peers that are down or paused, so those messages do
        // not count. A message in flight to a running node does count, even if a cut will drop it.
        return inFlight.allSatisfy { outages.isStopped($0.message.destination) }
    }
}
