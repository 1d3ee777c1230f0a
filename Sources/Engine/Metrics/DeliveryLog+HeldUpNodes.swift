/// Finding the nodes that still lack a value because of a fault.
///
/// Such a node is *held up* for any of these reasons, which the value's `Entry` helps to tell:
///
/// * It has lost or missed the value in a crash.
/// * It is *waiting*: a fault leaves no route to it, or has cost it time before it ended.
/// * A copy for it was dropped, and would have arrived by now.
/// * A time limit for all nodes has passed: the `deadline`, by which values usually have reached
///   every node, or `repairsAreLateAfter`, from which a *repair* such as anti-entropy is late.
///
/// A `ValueSpread` has a value's *holders*, the nodes that have it. A value is *stranded* if it has
/// stopped, is blocked, or waits for a repair.
extension DeliveryLog {
    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`.
    func heldUpNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet {
        var nodes = crashedNodes(for: spread)
        if let entry = self[spread.value] {
            // For one hop after a fault begins, a message that was under way may still take the
            // value past the fault. The waiting nodes do not count as held up until then.
            let wasSpreadingBeforeFault = entry.blockedSince > spread.acceptedAt
            let isFaultRecent = entry.blockedSince > now - routes.hopTime
            let mayPassFault = wasSpreadingBeforeFault && isFaultRecent && !state.isStranded
            if !mayPassFault { nodes = nodes.union(entry.waiting) }

            for (node, due) in entry.droppedCopyDueTimes where due < now { nodes.insert(node) }

            // The limit for repairs counts only if the value is stranded, because it may otherwise
            // still arrive in the ordinary way.
            let needsLateRepair = state.isStranded && entry.repairsAreLateAfter < now
            if entry.deadline < now || needsLateRepair {
                let allNodes = NodeSet().complement(nodeCount: nodeCount)
                nodes = allNodes
            }
        }
        return nodes.subtracting(spread.holders)
    }

    /// Returns the nodes that may have lost or missed a value in a crash: those that are down, and
    /// those that have restarted since the value was accepted. A node that was back before the
    /// value would have reached it has missed nothing; the entry lists it as `spared`.
    func crashedNodes(for spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return restarted.subtracting(self[spread.value]?.spared ?? NodeSet()).union(downNodes)
    }
}
