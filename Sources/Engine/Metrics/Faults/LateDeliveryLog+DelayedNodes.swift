/// Finding the nodes that still lack a value because of a fault.
///
/// Such a node is *held up* for any of these reasons, which the value's `Entry` helps to tell:
///
/// * The node has lost or missed the value in a crash.
/// * The node is *waiting*: an active fault leaves no route to it, or the value had to stop on the
///   way to it at a fault that has since ended.
/// * A copy for the node was dropped, and would have arrived by now.
/// * A time limit for the whole value has passed.
///
/// The time limits are for faults whose victims the log cannot list, such as a random loss. Once a
/// limit has passed, the fault is blamed for every node that still lacks the value. There are two
/// independent limits. `deadline` is the time by which values usually have reached every node.
/// `repairDeadline` counts only for a stranded value, which needs a *repair* such as
/// anti-entropy.
///
/// A `ValueSpread` has a value's *holders*, the nodes that have it. A value is *stranded* if it has
/// stopped, is blocked, or waits for a repair.
extension LateDeliveryLog {
    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`.
    func faultDelayedNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet
    {
        var nodes = crashedNodes(for: spread)
        if let entry = self[spread.value] {
            // `firstBlockedAt` is the time at which a fault first left no route to some node. For one
            // hop after that, a message that was under way may still take the value past the fault,
            // so the waiting nodes do not count yet. If no node was ever blocked, the time is
            // `distantFuture`, and no node is waiting.
            let wasSpreadingBeforeFault = entry.firstBlockedAt > spread.acceptedAt
            let isFaultRecent = entry.firstBlockedAt > now - routes.hopTime
            let mayPassFault = wasSpreadingBeforeFault && isFaultRecent && !state.isStranded
            if !mayPassFault { nodes = nodes.union(entry.delayedNodes) }

            for (node, due) in entry.droppedCopyDueTimes where due < now { nodes.insert(node) }

            // A stranded value depends on a repair, so the limit for repairs applies to it. Any
            // other value may still arrive in the ordinary way.
            let needsLateRepair = state.isStranded && entry.repairDeadline < now
            if entry.deadline < now || needsLateRepair {
                let allNodes = NodeSet().complement(nodeCount: nodeCount)
                nodes = allNodes
            }
        }
        return nodes.subtracting(spread.holders)
    }

    /// Returns the nodes that may have lost or missed a value in a crash: those that are down, and
    /// those that have restarted since the value was accepted. A node that was back before the
    /// value would have reached it has missed nothing; the entry lists it as `unblockedInTime`.
    func crashedNodes(for spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return restarted.subtracting(self[spread.value]?.unblockedInTime ?? NodeSet()).union(
            downNodes)
    }
}
