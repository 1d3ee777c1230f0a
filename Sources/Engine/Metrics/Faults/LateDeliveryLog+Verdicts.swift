/// Deciding whether a fault has made a *delivery*, the arrival of a value at a node, late. It is
/// late if any of these rules applies:
///
/// 1. The node has lost or missed the value in a crash.
/// 2. A fault has *delayed* the node: it blocks the routes to the node, or has made the value wait
///    on its way there. The rule does not apply if the message has outrun the fault.
/// 3. The delivery misses a deadline, such as the time when a dropped copy would have arrived.
/// 4. The sender was late itself.
///
/// The facts for rules 2 to 4 are in the value's `Entry`, which exists once a fault affects it.
extension LateDeliveryLog {
    /// Records that the `messageBeingDelivered` brings a value to `node`, and returns true if that
    /// delivery is late.
    mutating func classifyDelivery(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> Bool {
        let hasCrashed = nodesDownOrRestarted(during: spread).contains(node)
        guard hasCrashed || isAffectedByFault(spread.value) else { return false }

        let sentAt = messageBeingDelivered.sentAt
        // Any message but the normal spreading of new values is a repair, as in anti-entropy.
        let isRepair = messageBeingDelivered.kind != .dissemination
        // In an outage, a node is down or paused.
        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero

        var wasDelayed = false
        var isLate = false
        update(spread.value) { entry in
            wasDelayed = entry.isDelayed(node)

            // A message has outrun the fault if it left before any node was blocked, and its
            // receiver has been running ever since.
            let hasOutrunFault = sentAt < entry.firstBlockedAt && latestOutageEnd <= sentAt
            let hasMissedDeadline = entry.deadline(for: node, isRepair: isRepair) < instant
            let isFromLateNode = if let source { entry.arrivedLate.contains(source) } else { false }

            isLate =
                hasCrashed  // Rule 1.
                || (wasDelayed && !hasOutrunFault)  // Rule 2.
                || hasMissedDeadline  // Rule 3.
                || isFromLateNode  // Rule 4.
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        // A delayed node has got the value on time after all, so the value is past the fault.
        if wasDelayed, !isLate { clearDelays(from: node, for: spread) }
        return isLate
    }

    /// Stops counting as delayed `node` and the nodes that it can reach in spite of the active
    /// faults, the `obstacles`.
    private mutating func clearDelays(from node: NodeID, for spread: ValueSpread) {
        let routesOfValue = routeMap(from: spread.origin)
        let reachable = routesOfValue.reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) { $0.removeFromDelayed(reachable) }
    }

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.arrivedLate ?? NodeSet() }
}
