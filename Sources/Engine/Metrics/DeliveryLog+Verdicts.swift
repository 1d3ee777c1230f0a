/// Deciding whether a fault has made a *delivery*, the arrival of a value at a node, late.
///
/// The evidence is in the value's `Entry`, where faults have left two kinds of notes:
///
/// * The *waiting* nodes: those to which a fault leaves no route (`blocked`), and those that have
///   lost time by a fault that has ended (`expectedLate`).
/// * Three time limits. A dropped copy was due at its receiver at a certain time. And if it is
///   unknown which nodes a fault delays, two limits apply to all nodes: the `deadline`, by which
///   values usually have reached every node, and `repairsAreLateAfter`, for a value that comes by a
///   *repair* such as anti-entropy.
///
/// A `ValueSpread` has a value's origin and its *holders*, the nodes that have it.
extension DeliveryLog {
    /// Records that `node` gets the value of `spread`, which does not include it yet. Returns true
    /// if the delivery is late. `carrier` is the message that brings the value.
    mutating func deliver(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> Bool {
        let hasCrashed = crashedNodes(for: spread).contains(node)
        guard hasCrashed || hasMetFault(spread.value) else { return false }

        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero
        let wasStoppedSinceSending = latestOutageEnd > carrier.sentAt

        var wasWaiting = false
        var isLate = false
        update(spread.value) { [carrier] entry in
            // A waiting node is late, unless the message was under way before the fault began, and
            // the node has been running since.
            wasWaiting = entry.isWaiting(node)
            let hasEscapedFault = carrier.sentAt < entry.blockedSince && !wasStoppedSinceSending
            let wasHeldUp = wasWaiting && !hasEscapedFault

            // The time limits. `dueTime` is the earlier of a dropped copy's time and the deadline.
            let isOverdue = entry.dueTime(at: node) < instant
            let isRepair = carrier.kind != .dissemination
            let isLateRepair = isRepair && entry.repairsAreLateAfter < instant

            // A late sender passes its delay on.
            let isFromLateNode = if let source { entry.arrivedLate.contains(source) } else { false }

            isLate = hasCrashed || isOverdue || isLateRepair || isFromLateNode || wasHeldUp
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        if wasWaiting, !isLate { freeNodes(behind: node, waitingFor: spread) }
        return isLate
    }

    /// Ends the wait of the nodes that `node` can reach. `node` was waiting, yet is on time, so an
    /// earlier message has taken the value past the fault.
    private mutating func freeNodes(behind node: NodeID, waitingFor spread: ValueSpread) {
        let freed = routeMap(from: spread.origin).reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) {
            $0.blocked = $0.blocked.subtracting(freed)
            $0.expectedLate = $0.expectedLate.subtracting(freed)
        }
    }

    // MARK: Queries

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.arrivedLate ?? NodeSet() }

    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`. Its
    /// `state` is *stranded* if the value has stopped, is blocked, or waits for a repair.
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

            // The other two limits apply to all nodes. The limit for repairs counts only if the
            // value is stranded, because it may otherwise still arrive in the ordinary way.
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
