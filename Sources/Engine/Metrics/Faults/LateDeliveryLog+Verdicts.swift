/// Deciding whether a fault has made a *delivery*, the arrival of a value at a node, late.
///
/// A value has *met a fault* once the log has noted anything for it, such as a blocked node or a
/// dropped copy. Those notes are the value's `Entry`. A delivery is late for any of these reasons:
///
/// 1. The node has lost or missed the value in a crash.
/// 2. The node was *waiting*. Either an active fault leaves no route to it (`blocked`), or it was
///    blocked earlier, and the value had to stop at that fault (`expectedLate`).
/// 3. The value is overdue. A copy for the node was dropped and would have arrived by now, or the
///    `deadline` has passed, by which values usually have reached every node.
/// 4. A *repair*, such as anti-entropy, brings the value after the time `repairDeadline`.
/// 5. The sender was late itself.
///
/// `deadline` and `repairDeadline` are a fallback for when the log cannot list the nodes that
/// a fault delays, as with random losses or random peers. Until they are set, they are
/// `distantFuture`.
///
/// A `ValueSpread` has a value's origin and its *holders*, the nodes that have it.
extension LateDeliveryLog {
    /// Records that `node` gets the value of `spread`, which does not include it yet. Returns true
    /// if the delivery is late.
    ///
    /// Before this call, the cluster has stored the sending time and the kind of the message that
    /// brings the value in the log's property `latestMessage`.
    mutating func classifyDelivery(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> Bool {
        // Rule 1.
        let hasCrashed = crashedNodes(for: spread).contains(node)
        guard hasCrashed || isAffectedByFault(spread.value) else { return false }

        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero
        let wasStoppedSinceSending = latestOutageEnd > latestMessage.sentAt

        var wasWaiting = false
        var isLate = false
        update(spread.value) { [latestMessage] entry in
            // Rule 2. `firstBlockedAt` is one time for the whole value: when a fault first blocked
            // any node. A message sent before then was already under way, so that fault has not
            // held it back, unless the receiver has been crashed or paused since the sending.
            wasWaiting = entry.isDelayed(node)
            let hasEscapedFault =
                latestMessage.sentAt < entry.firstBlockedAt && !wasStoppedSinceSending
            let wasHeldUp = wasWaiting && !hasEscapedFault

            // Rule 3. `dueTime` is the earlier of a dropped copy's time and the deadline.
            let isOverdue = entry.dueTime(at: node) < instant

            // Rule 4.
            let isRepair = latestMessage.kind != .dissemination
            let isLateRepair = isRepair && entry.repairDeadline < instant

            // Rule 5. A late sender passes its delay on.
            let isFromLateNode = if let source { entry.arrivedLate.contains(source) } else { false }

            isLate = hasCrashed || isOverdue || isLateRepair || isFromLateNode || wasHeldUp
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        if wasWaiting, !isLate { freeNodes(behind: node, waitingFor: spread) }
        return isLate
    }

    /// Ends the wait of the nodes that `node` can reach. `node` was waiting, yet is on time, so a
    /// message that was already under way has taken the value past the fault. The nodes behind it
    /// were thus wrongly expected to be late, whether that fault is still active or has ended.
    private mutating func freeNodes(behind node: NodeID, waitingFor spread: ValueSpread) {
        // The routes that a value takes depend on its origin. Follow them onwards from `node`, over
        // the links that are not cut or otherwise hindered by the active faults, the `obstacles`.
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
