/// Deciding whether a fault has made a *delivery*, the arrival of a value at a node, late. It is
/// late if it comes after its due time (see `DueTimes`), and any of these rules applies:
///
/// 1. The node has lost or missed the value in a crash.
/// 2. A fault has *delayed* the node: it blocks the routes to the node, or has made the value wait
///    on its way there. The rule does not apply if the message has outrun the fault.
/// 3. The delivery misses a deadline, such as the time when a dropped copy would have arrived.
/// 4. The sender was late itself.
///
/// The facts for rules 2 to 4 are in the value's `Entry`, which exists once a fault affects it.
extension LateDeliveryLog {
    /// Records that the `messageBeingDelivered` brings a value to `node`, and returns how it has
    /// come if that delivery is late; otherwise nil.
    mutating func classifyDelivery(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> LateDeliveries.Means? {
        let hasCrashed = nodesDownOrRestarted(during: spread).contains(node)
        guard hasCrashed || isAffectedByFault(spread.value) else { return nil }

        let sentAt = messageBeingDelivered.sentAt
        // Any message but the normal spreading of new values is a repair, as in anti-entropy.
        let isRepair = messageBeingDelivered.kind != .dissemination
        // In an outage, a node is down or paused.
        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero

        var hasPassedFault = false
        var isFromLateNode = false
        var isLate = false
        update(spread) { entry in
            let wasDelayed = entry.isDelayed(node)

            // A message has outrun the fault if it left before any node was blocked, and its
            // receiver has been running ever since.
            let hasOutrunFault = sentAt < entry.firstBlockedAt && latestOutageEnd <= sentAt
            let hasMissedDeadline = entry.deadline(for: node, isRepair: isRepair) < instant
            if let source { isFromLateNode = entry.arrivedLate.contains(source) }

            let hasCause =
                hasCrashed  // Rule 1.
                || (wasDelayed && !hasOutrunFault)  // Rule 2.
                || hasMissedDeadline  // Rule 3.
                || isFromLateNode  // Rule 4.
            hasPassedFault = wasDelayed && !hasCause
            isLate = hasCause && entry.dueTimes.isOverdue(at: node, instant)
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        if hasPassedFault { clearDelays(from: node, for: spread) }

        guard isLate else { return nil }
        if isRepair { return .repair }
        return isFromLateNode ? .lateSender : .forwarding
    }

    /// Stops counting as delayed `node` and the nodes that it can reach in spite of the active
    /// faults, the `obstacles`.
    private mutating func clearDelays(from node: NodeID, for spread: ValueSpread) {
        let routesOfValue = routeMap(from: spread.origin)
        let reachable = routesOfValue.reach(from: NodeSet([node]), despite: obstacles)
        update(spread) { $0.removeFromDelayed(reachable) }
    }

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.arrivedLate ?? NodeSet() }
}
