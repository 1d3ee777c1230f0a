/// The test, at the end of each round, that decides whether the only value of a run has finished
/// spreading.
///
/// The value is *complete* if all live nodes, those that are not down, hold it. Once the gossip is
/// over, a complete value has *converged*, and an incomplete value has *died out*.
///
/// An empty network does not prove that the gossip is over, since a node may send again later: in a
/// repair, in a batch, on a timer of its own, or in its next round.
extension Simulation {
    /// Returns the ending of the run's only value, converged or died out; nil if the run should go
    /// on. The first step that applies decides.
    func endingBySpread(among nodes: some ClusterNodes) -> RunEnding? {
        let value = ValueID(0)
        let broadcastProtocol = currentScenario.broadcastProtocol
        let states = outages.states
        let live = (0..<initialScenario.nodeCount).lazy.filter { states[$0] != .down }

        // With all nodes down, the value would count as complete although no node holds it. Give
        // no verdict then, except in the replay of an old run, which must end as it did.
        let isLegacyReplay = !initialScenario.convergesOnLiveNodes
        if live.isEmpty && !isLegacyReplay { return nil }

        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }

        // 1. A full repair, such as anti-entropy, or a batch may still bring the value to a node
        //    after a silence, so only completeness counts.
        let sendsBatches = broadcastProtocol.batching != .eager
        if broadcastProtocol.hasFullLossRepair || sendsBatches {
            return isComplete ? .converged : nil
        }

        // 2. A node with timers of its own may send again.
        if broadcastProtocol.traits.sending.decidesWhenToSend,
            live.contains(where: { nodes.all[$0].maySendLater })
        {
            // The timers of a protocol file (a protocol written in Python) may never end, so a
            // complete value is enough.
            let isProtocolFile = broadcastProtocol.traits.file != nil
            if isProtocolFile && isComplete { return .converged }

            // A built-in protocol stops sending by itself. Wait for that, because its later
            // messages belong to the cost of the value.
            return nil
        }

        // 3. A protocol such as `acked-flood` has only a partial repair: it sends a message again
        //    until it is acknowledged. Wait while a node may still do that for an incomplete value.
        let retransmits = broadcastProtocol.repair?.scope == .lostMessages
        if retransmits, !isComplete,
            live.contains(where: { nodes.all[$0].hasYetToSendOrResend(value) })
        {
            return nil
        }

        // 4. The gossip is over once the value causes no more traffic.
        guard isQuiet(about: value, among: live, of: nodes) else { return nil }
        return isComplete ? .converged : .diedOut
    }

    /// Returns true if the broadcast of `value` has ended, no message is in flight, and none of the
    /// `live` nodes will send the value in a later round. The run waits for this, because the cost
    /// of a value includes the messages after the last node has learned it. Permanent faults
    /// allow the two exceptions below.
    private func isQuiet(
        about value: ValueID, among live: some Sequence<Int>, of nodes: some ClusterNodes
    ) -> Bool {
        // The value is broadcast by an *extra* client, one that is created for a single request.
        let isBroadcastAwaitingReply = clients.openExtraOperationCount != 0
        if isBroadcastAwaitingReply { return false }

        // Only rounds of the dissemination rule itself count here, not those of anti-entropy.
        let hasRounds = currentScenario.broadcastProtocol.rule.roundInterval != nil
        guard hasRounds else { return messagesInFlight().messages.isEmpty }

        // In some protocols, a node sends until replies tell it to stop. Under permanent faults, a
        // node that can reach no running peer might send for ever, so the run does not wait for it.
        let areFaultsPermanent = self.areFaultsPermanent
        for index in live where nodes.all[index].hasYetToSendOrResend(value) {
            let isIsolatedForGood = areFaultsPermanent && !canReachPeer(NodeID(index))
            if !isIsolatedForGood { return false }
        }

        // Nor does it wait for a message whose receiver is down or paused for good.
        return messagesInFlight().messages.allSatisfy {
            areFaultsPermanent && outages.isPausedOrDown($0.message.destination)
        }
    }
}

extension HostedNode {
    fileprivate func hasYetToSendOrResend(_ value: ValueID) -> Bool { unsent.contains(value) }
}
