/// The test that ends a run whose only value can get no further because of faults. Without it, a
/// broken line would run for 50,000 rounds.
///
/// It applies to a run that waits until the value has reached the *live* nodes, those that are not
/// down. The *holders* are the nodes that have the value. Faults are *permanent* if none is due
/// to end.
extension Simulation {
    /// Returns the ending of a run whose value can get no further because of faults; nil if the
    /// test does not apply, or if the value may still spread or has reached all live nodes.
    ///
    /// The value has died out if no node holds it. The ending is `.unreachable` if its holders
    /// cannot pass it on. The numbered steps are the ways in which the value may still spread.
    func endingByDeadEnd() -> RunEnding? {
        // The value is broadcast by an extra client, which is created for that request. Until it
        // has the reply, the value may not have reached its first node.
        let isBroadcastUnanswered = clients.openExtraOperationCount > 0
        let hasHadFault = workCounts.faultChangeCount > 0
        guard initialScenario.convergesOnLiveNodes, hasHadFault, !isBroadcastUnanswered else {
            return nil
        }

        let value = ValueID(0)
        let areFaultsPermanent = self.areFaultsPermanent
        let holders = holdings.holders(of: value)

        // 1. A durable node recovers the value from its disk when it starts again. A dormant node
        //    has restarted, but has yet to start its code.
        let mayNodeStartAgain = !areFaultsPermanent || !dormantNodes.isEmpty
        let areNodesDurable = !durableStores.isEmpty
        if areNodesDurable && mayNodeStartAgain { return nil }

        // 2. A holder may pass the value on, now or after a fault has ended.
        if !holders.isEmpty && (!areFaultsPermanent || canSpread(from: holders)) { return nil }

        // 3. A message in flight may bring the value to another node.
        let isOnItsWay = messagesInFlight().messages.contains { transfer in
            let receiver = transfer.message.destination
            let isStoppedForGood = areFaultsPermanent && outages.isPausedOrDown(receiver)
            return transfer.message.content.carries(value) && !holders.contains(receiver)
                && !isStoppedForGood
        }
        if isOnItsWay { return nil }

        if holders.isEmpty { return .diedOut }
        // If all live nodes hold the value, this is no dead end. The run may just be waiting for
        // its last messages, and the ordinary test for convergence will end it.
        let liveCount = outages.states.count { $0 != .down }
        return holders.count < liveCount ? .unreachable : nil
    }

    /// Returns true if one of `holders` can push its value to another node, or that node can pull
    /// it.
    private func canSpread(from holders: NodeSet) -> Bool {
        let holdersPush = currentScenario.broadcastProtocol.canPushValues
        let othersPull = currentScenario.broadcastProtocol.canPullValues

        // Try each contact between a holder and another node. If the holder initiates it, it must
        // push the value. Otherwise the initiator must pull it, which needs the link back as well.
        return canTransferValue(across: holders) { isInitiatorHolder, canReply in
            isInitiatorHolder ? holdersPush : (othersPull && canReply)
        }
    }
}

extension BroadcastProtocol {
    /// True if a node may send a value unasked. It may, unless the protocol consists of nothing but
    /// anti-entropy by pull.
    fileprivate var canPushValues: Bool {
        let onlyPulls = antiEntropy?.mode == .pull && rule.sendsNothing
        return !onlyPulls
    }

    /// True if a node may ask for a value that it lacks: by anti-entropy that does not only push,
    /// or by a rule that recovers all missed values itself.
    fileprivate var canPullValues: Bool {
        if let antiEntropy { return antiEntropy.mode != .push }
        return traits.recovery.hasBuiltInFullRepair
    }
}
