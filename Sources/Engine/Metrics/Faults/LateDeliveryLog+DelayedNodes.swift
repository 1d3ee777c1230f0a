/// Finding the nodes that still lack a value because of a fault. There are four causes:
///
/// 1. The node has lost or missed the value in a crash.
/// 2. A fault blocks the routes to the node, or has made the value wait on its way there.
/// 3. A copy for the node was dropped, and would have arrived by now.
/// 4. A deadline for all nodes has passed. The log sets those when it cannot list the nodes that a
///    fault delays, as after a random loss. The fault is then blamed for every node.
extension LateDeliveryLog {
    /// Returns the nodes that lack a value at `now` because of a fault.
    func faultDelayedNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet
    {
        // Cause 1.
        var nodes = nodesDownOrRestarted(during: spread)
        guard let entry = self[spread.value] else { return nodes.subtracting(spread.holders) }

        // Cause 2. For one hop after the block began, a message that was under way may still take
        // the value past the fault. A stranded value has stopped, is blocked or waits for a repair.
        let wasSpreadingBeforeFault = entry.firstBlockedAt > spread.acceptedAt
        let isFaultRecent = entry.firstBlockedAt > now - routes.hopTime
        let mayPassFault = wasSpreadingBeforeFault && isFaultRecent && !state.isStranded
        if !mayPassFault { nodes = nodes.union(entry.delayedNodes) }

        // Cause 3.
        for (node, deadline) in entry.droppedCopyDeadlines where deadline < now {
            nodes.insert(node)
        }

        // Cause 4. Only a stranded value depends on a repair, such as anti-entropy.
        let isRepairOverdue = state.isStranded && entry.repairDeadline < now
        if entry.overallDeadline < now || isRepairOverdue {
            let allNodes = NodeSet().complement(nodeCount: nodeCount)
            return allNodes.subtracting(spread.holders)
        }
        return nodes.subtracting(spread.holders)
    }

    /// Returns the nodes that may have lost or missed a value in a crash: those that are down, and
    /// those that have restarted since the value was accepted, except for those that are
    /// `unblockedInTime`.
    func nodesDownOrRestarted(during spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        let backInTime = self[spread.value]?.unblockedInTime ?? NodeSet()
        return restarted.subtracting(backInTime).union(downNodes)
    }
}
