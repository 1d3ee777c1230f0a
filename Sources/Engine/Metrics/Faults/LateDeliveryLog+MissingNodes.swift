/// Finding the nodes at which a value is *missing*: a fault has kept it from them.
///
/// A node that has restarted misses the value at once. The nodes that a fault has cut off from
/// every holder miss it together, once the value has reached the fault. Any other node misses it
/// from its due time on, for one of these causes:
///
/// 1. A fault blocks the routes to the node, or has made the value wait on its way there.
/// 2. A copy for the node was dropped, and would have arrived by now.
/// 3. A deadline for all nodes has passed. The log sets those when it cannot list the nodes that a
///    fault delays, as after a random loss.
extension LateDeliveryLog {
    /// Returns the live nodes at which a value is missing. Between two events, they only grow.
    func missingNodes(of spread: ValueSpread, at now: Instant) -> NodeSet {
        guard isAffectedByFault(spread.value) || !restarts.isEmpty else { return NodeSet() }

        let lacking = spread.holders.union(downNodes).complement(nodeCount: nodeCount)
        var missing = restarts.isEmpty ? NodeSet() : nodesDownOrRestarted(during: spread)
        guard let entry = self[spread.value] else { return missing.intersection(lacking) }

        var delayed = entry.delayedNodes
        if entry.cutOffTakesEffectAt <= now {
            missing = missing.union(delayed.intersection(entry.cutOff))
        }

        for (node, deadline) in entry.droppedCopyDeadlines where deadline < now {
            delayed.insert(node)
        }

        // Only a value that has stopped depends on a repair, such as anti-entropy.
        let awaitsRepair =
            entry.repairDeadline < now
            && entry.hasStoppedSpreading(at: now, hopTime: routes.hopTime)
        if entry.overallDeadline < now || awaitsRepair { delayed = lacking }

        let candidates = delayed.intersection(lacking).subtracting(missing)
        let overdue = entry.dueTimes.overdueNodes(among: candidates, at: now)
        return missing.intersection(lacking).union(overdue)
    }

    /// Returns true if `value` would have reached every node before `instant`.
    func isOverdueEverywhere(_ value: ValueID, at instant: Instant) -> Bool {
        self[value].map { instant > $0.dueTimes.latest } ?? true
    }

    /// Returns the nodes that may have lost or missed a value in a crash: those that are down, and
    /// those that have restarted since the value was accepted, except for those that are
    /// `unblockedInTime`.
    func nodesDownOrRestarted(during spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        guard !restarted.isEmpty else { return downNodes }
        let backInTime = self[spread.value]?.unblockedInTime ?? NodeSet()
        return restarted.subtracting(backInTime).union(downNodes)
    }
}
