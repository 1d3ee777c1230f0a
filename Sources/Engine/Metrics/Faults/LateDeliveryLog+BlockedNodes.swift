/// Finding the nodes that faults keep from a value, and deciding at a fault's end which of them
/// have lost time.
extension LateDeliveryLog {
    /// Marks the nodes that the `obstacles` keep from a value as `blocked`.
    /// `instant` is the time at which the value begins, or a later one at which the faults change.
    /// In the second case, call `releaseBlockedNodes` first.
    mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // The candidates lack the value, and could still get it on time.
        let entry = self[spread.value]
        let nodesLackingValue = spread.holders.complement(nodeCount: nodeCount)
        let alreadyLate = nodesRestartedTooLate(for: spread).union(entry?.expectedLate ?? NodeSet())
        let candidates = nodesLackingValue.subtracting(alreadyLate)
        guard !candidates.isEmpty else { return }

        // Only a node that got the value on time can pass it on in time.
        let onTimeHolders = spread.holders.subtracting(entry?.arrivedLate ?? NodeSet())
        let separated = obstacles.reachableNodes(from: onTimeHolders, nodeCount: nodeCount)
            .complement(nodeCount: nodeCount)
        let blocked = routeMap(from: spread.origin)
            .nodesWithoutRoute(from: onTimeHolders, despite: obstacles)
            .union(separated).intersection(candidates)

        // With inexact routes, `blocked` may miss some of the nodes that the faults delay. With
        // random peers, a slow value proves nothing, so only its dropped copies count.
        if routes.hasKnownLinks, !routes.areExact {
            setDeadlinesForAllNodes(of: spread, at: instant)
        }

        guard !blocked.isEmpty else { return }

        // A clogged link is slow, but cuts no node off.
        let cutOff = obstacles.clogs.isEmpty ? separated.intersection(candidates) : NodeSet()
        update(spread) { [routeVersion, routes] entry in
            entry.block(blocked, at: instant, routeVersion: routeVersion)
            guard !cutOff.isEmpty else { return }

            // For one hop, a message that is under way may still take the value past the fault.
            var start = spread.acceptedAt < instant ? instant + routes.hopTime : instant
            // A flood that has yet to reach the fault loses nothing if that ends first.
            if routes.arePredictable { start = max(start, entry.dueTimes.earliest(among: cutOff)) }
            entry.cutOff = entry.cutOff.union(cutOff)
            entry.cutOffTakesEffectAt = min(entry.cutOffTakesEffectAt, start)
        }
    }

    /// Returns the running nodes that have restarted since a value began, except for those that
    /// are `unblockedInTime`. They may have lost or missed the value while they were down.
    private func nodesRestartedTooLate(for spread: ValueSpread) -> NodeSet {
        nodesDownOrRestarted(during: spread).subtracting(downNodes)
    }

    /// Gives a value deadlines, after which a delivery counts as late even at an unblocked node.
    private mutating func setDeadlinesForAllNodes(of spread: ValueSpread, at instant: Instant) {
        setOverallDeadline(of: spread)

        // If the faults change while the value is under way, they are also blamed for each later
        // delivery by a repair. A value that is just beginning gets no such deadline here.
        let isValueUnderWay = spread.acceptedAt < instant
        if isValueUnderWay { setRepairDeadline(of: spread, to: instant) }
    }

    /// Ends the blocks of the `previous` faults, which were active until `instant`. A blocked node
    /// becomes `unblockedInTime` if it seems to have lost no time, and otherwise `expectedLate`.
    mutating func releaseBlockedNodes(
        of spread: ValueSpread, blockedBy previous: Obstacles, at instant: Instant
    ) {
        guard let entry = self[spread.value], !entry.blocked.isEmpty else { return }

        var inTime: NodeSet
        if routes.areExact {
            inTime = nodesReachedWithoutWaiting(by: spread, entry, despite: previous, at: instant)
        } else {
            // Inexact routes cannot tell which nodes have waited, so judge by the block's length.
            let wasShorterThanHop = instant - entry.firstBlockedAt < routes.hopTime
            inTime = wasShorterThanHop ? entry.blocked : NodeSet()
        }
        if routes.arePredictable {
            inTime = inTime.subtracting(entry.dueTimes.overdueNodes(among: inTime, at: instant))
        }

        // A value that has come to a halt, with a dropped copy not made up for, has waited at the
        // fault. Slow values without faults no longer excuse it.
        let hasHalted = instant > entry.lastProgressAt + routes.hopTime
        let hasWaited = hasHalted && !entry.droppedCopyDeadlines.isEmpty
        update(spread) {
            $0.releaseBlocked(inTime: inTime)
            if hasWaited { $0.dueTimes.forgetUsualTime() }
        }
    }

    /// Returns the blocked nodes that have a route on which the value has not had to wait for the
    /// `previous` faults. The routes must be exact.
    private mutating func nodesReachedWithoutWaiting(
        by spread: ValueSpread, _ entry: Entry, despite previous: Obstacles, at instant: Instant
    ) -> NodeSet {
        // A value that has stopped spreading is assumed to be waiting at the fault.
        if entry.hasStoppedSpreading(at: instant, hopTime: routes.hopTime) { return NodeSet() }
        // If the routes have changed since the block, no node can be shown to be in time.
        if entry.routeVersion != routeVersion { return NodeSet() }

        let onTimeHolders = spread.holders.subtracting(entry.arrivedLate)
        let lateHolders = spread.holders.intersection(entry.arrivedLate)

        func canCrossInTime(from source: NodeID, to destination: NodeID) -> Bool {
            // A faulty link has cost time if the value is already at its start. If the value has
            // yet to get there, it has not waited.
            let hasWaitedAtLink =
                onTimeHolders.contains(source) && previous.hinder(from: source, to: destination)
            if hasWaitedAtLink { return false }

            // A late node would pass its delay on.
            return !lateHolders.contains(destination) && !entry.expectedLate.contains(destination)
        }

        let reachedOnTime = routeMap(from: spread.origin)
            .reach(from: onTimeHolders, overLinksWhere: canCrossInTime)
        return reachedOnTime.intersection(entry.blocked)
    }
}
