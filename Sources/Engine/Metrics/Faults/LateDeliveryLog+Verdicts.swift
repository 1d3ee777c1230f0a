/// Deciding whether a fault has made a *delivery*, the arrival of a value at a node, late. It is
/// late if any of these rules applies:
///
/// 1. The node has lost or missed the value in a crash.
/// 2. The node is *delayed*: a fault blocks the routes to it, or has made the value wait on its way
///    there. A message that was under way before the first block is exempt, unless the node has
///    been down or paused since the sending.
/// 3. The value is overdue: a dropped copy would have reached the node by now, or the value's
///    deadline has passed.
/// 4. A *repair*, such as anti-entropy, brings the value after its `repairDeadline`.
/// 5. The sender was late itself.
///
/// The value's `Entry` has the facts for rules 2 to 5. It has deadlines only if the log cannot list
/// the nodes that a fault delays, as with random losses or random peers.
extension LateDeliveryLog {
    /// Records that `node` gets the value of `spread`, which does not include it yet. Returns true
    /// if the delivery is late. `messageBeingDelivered` must describe the message that brings the value.
    mutating func classifyDelivery(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> Bool {
        // Rule 1.
        let hasCrashed = nodesDownOrRestarted(during: spread).contains(node)
        guard hasCrashed || isAffectedByFault(spread.value) else { return false }

        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero
        let wasStoppedSinceSending = latestOutageEnd > messageBeingDelivered.sentAt

        var wasDelayed = false
        var isLate = false
        update(spread.value) { [messageBeingDelivered] entry in
            // Rule 2.
            wasDelayed = entry.isDelayed(node)
            let hasEscapedFault =
                messageBeingDelivered.sentAt < entry.firstBlockedAt && !wasStoppedSinceSending
            let wasHeldUp = wasDelayed && !hasEscapedFault

            // Rule 3.
            let isOverdue = entry.dueTime(at: node) < instant

            // Rule 4.
            let isRepair = messageBeingDelivered.kind != .dissemination
            let isLateRepair = isRepair && entry.repairDeadline < instant

            // Rule 5.
            let isFromLateNode = if let source { entry.arrivedLate.contains(source) } else { false }

            isLate = hasCrashed || wasHeldUp || isOverdue || isLateRepair || isFromLateNode
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        if wasDelayed, !isLate { freeNodes(behind: node, for: spread) }
        return isLate
    }

    /// Stops counting `node`, and the nodes that it can reach, as delayed. It has got the value on
    /// time, so the value is past the fault.
    private mutating func freeNodes(behind node: NodeID, for spread: ValueSpread) {
        let routesOfValue = routeMap(from: spread.origin)
        let freed = routesOfValue.reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) {
            $0.blocked = $0.blocked.subtracting(freed)
            $0.expectedLate = $0.expectedLate.subtracting(freed)
        }
    }

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.arrivedLate ?? NodeSet() }
}
