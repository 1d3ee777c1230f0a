/// Finding the nodes that faults keep from a value, and deciding at a fault's end which of them
/// have lost time. A delivery to such a node counts as late, so that the dashboard can tell a
/// fault's delay from a slow protocol.
///
/// Suppose that a value travels along n0 → n1 → n2 → n3, and the link from n2 to n3 is cut. The
/// value's `Entry` then lists n3 in one of these sets:
///
///     blocked           The cut is active, and leaves no route to n3.
///     unblockedInTime   The cut has healed before the value reached n2.
///     expectedLate      The cut has healed, but the value has had to wait at n2.
///     arrivedLate       The value has reached n3, and was late.
///
/// A crash of n3 blocks it in the same way, until its restart.
///
/// The `routes` are the paths that values take without faults. They are *exact* if values take the
/// shortest paths over known links; with random peers, for example, they are not. Shortest paths
/// depend on the *origin*, the node where a value began, so each origin has its own `routeMap`.
extension LateDeliveryLog {
    /// Marks the nodes that the active faults, the `obstacles`, keep from a value as `blocked`.
    /// Call it when the value begins, and after `releaseBlockedNodes` when the faults change.
    mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // A node that has missed the value in a crash stays late after its restart.
        let entry = self[spread.value] ?? Entry()
        let restartedTooLate = nodesDownOrRestarted(during: spread).subtracting(downNodes)
        let lateInAnyCase = entry.expectedLate.union(restartedTooLate)

        // The candidates lack the value, and could still get it on time.
        let candidates = spread.holders.union(lateInAnyCase).complement(nodeCount: nodeCount)
        guard !candidates.isEmpty else { return }

        // Only a node that got the value on time can pass it on in time.
        let onTimeHolders = spread.holders.subtracting(entry.arrivedLate)
        let blocked = routeMap(from: spread.origin)
            .nodesCutOff(from: onTimeHolders, by: obstacles)
            .intersection(candidates)

        // With inexact routes, `blocked` may miss some of the nodes that the faults delay.
        if !routes.areExact { setDeadlinesForAllNodes(of: spread, at: instant) }

        guard !blocked.isEmpty else { return }
        update(spread.value) { [routeVersion] in
            $0.block(blocked, at: instant, routeVersion: routeVersion)
        }
    }

    /// Gives a value deadlines, after which a delivery counts as late even at an unblocked node.
    private mutating func setDeadlinesForAllNodes(of spread: ValueSpread, at instant: Instant) {
        // A delivery is late if it takes longer than values usually do.
        setOverallDeadline(of: spread)

        // If the fault has interrupted the value, a delivery by a repair, such as anti-entropy, is
        // late from now on. For a new value a repair proves nothing: it also occurs without faults.
        let wasAlreadySpreading = spread.acceptedAt < instant
        if wasAlreadySpreading { setRepairDeadline(of: spread.value, to: instant) }
    }

    /// Moves each node that the `previous` faults have blocked to `unblockedInTime` if those faults
    /// have cost it no time, and otherwise to `expectedLate`.
    mutating func releaseBlockedNodes(
        of spread: ValueSpread, blockedBy previous: Obstacles, at instant: Instant
    ) {
        guard let entry = self[spread.value], !entry.blocked.isEmpty else { return }

        let inTime: NodeSet
        if routes.areExact {
            inTime = nodesReachedWithoutWaiting(by: spread, entry, despite: previous, at: instant)
        } else {
            // Inexact routes cannot tell which nodes have waited, so judge by the block's length.
            let wasShorterThanHop = instant - entry.firstBlockedAt < routes.hopTime
            inTime = wasShorterThanHop ? entry.blocked : NodeSet()
        }
        update(spread.value) { $0.releaseBlocked(inTime: inTime) }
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
            // The value has waited if it is already at the start of a link that was faulty.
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
