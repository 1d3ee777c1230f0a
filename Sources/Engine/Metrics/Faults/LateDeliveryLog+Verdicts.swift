/// Deciding which deliveries are late, and at which nodes a value is missing.
extension LateDeliveryLog {
    // MARK: Late deliveries

    /// Records that the `messageBeingDelivered` brings a value to `node`, and returns how it has
    /// come if that delivery is late; otherwise nil.
    ///
    /// It is late if it comes after its due time (see `DueTimes`), and any of these rules applies:
    ///
    /// 1. The node has lost or missed the value in a crash.
    /// 2. A fault blocks the routes to the node, or has made the value wait on its way there. The
    ///    rule does not apply if the message has outrun the fault.
    /// 3. The delivery misses a deadline, such as the time when a dropped copy would have arrived.
    /// 4. The sender was late itself.
    mutating func classifyDelivery(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> LateDeliveries.Means? {
        let hasCrashed = nodesDownOrRestarted(during: spread).contains(node)
        guard hasCrashed || isAffectedByFault(spread.value) else { return nil }

        let sentAt = messageBeingDelivered.sentAt
        let isRepair = messageBeingDelivered.kind != .dissemination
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

    /// Stops counting as delayed `node` and the nodes that it can reach despite the `obstacles`.
    private mutating func clearDelays(from node: NodeID, for spread: ValueSpread) {
        let routesOfValue = routeMap(from: spread.origin)
        let reachable = routesOfValue.reach(from: NodeSet([node]), despite: obstacles)
        update(spread) { $0.removeFromDelayed(reachable) }
    }

    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.arrivedLate ?? NodeSet() }

    // MARK: Missing values

    /// Returns the live nodes at which a value is missing. Between two events, they only grow.
    ///
    /// A node that has restarted misses the value at once. The nodes that a fault has cut off from
    /// every holder miss it together, once the value has reached the fault. Any other node misses
    /// it from its due time on, for one of these causes:
    ///
    /// 1. A fault blocks the routes to the node, or has made the value wait on its way there.
    /// 2. A copy for the node was dropped, and would have arrived by now.
    /// 3. A deadline for all nodes has passed.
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

        // Only a value that has stopped depends on a repair.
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
