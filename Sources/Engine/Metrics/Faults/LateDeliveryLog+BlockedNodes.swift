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
///
/// A crash of n3 blocks it in the same way, until its restart.
///
/// The `routes` are the paths that values take without faults. They are *exact* if values take the
/// shortest paths over known links; with random peers, for example, they are not. Shortest paths
/// depend on the *origin*, the node where a value began, so each origin has its own `routeMap`.
extension LateDeliveryLog {
    /// Marks the nodes that the active faults keep from a value as `blocked`. At `instant`, the
    /// value has begun or the faults have changed. Any earlier block must have been released.
    mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // Leave out the nodes that hold the value, and those that will be late in any case: an
        // earlier fault has cost them time, or they have missed the value in a crash that is over.
        let entry = self[spread.value] ?? Entry()
        let missedBeforeRestart = nodesDownOrRestarted(during: spread).subtracting(downNodes)
        let candidates = spread.holders.union(entry.expectedLate).union(missedBeforeRestart)
            .complement(nodeCount: nodeCount)
        guard !candidates.isEmpty else { return }

        // Only a node that got the value on time can pass it on in time.
        let onTimeHolders = spread.holders.subtracting(entry.arrivedLate)
        let blocked = routeMap(from: spread.origin)
            .nodesCutOff(from: onTimeHolders, by: obstacles)
            .intersection(candidates)

        if !routes.areExact { setTimeLimits(of: spread, at: instant) }

        guard !blocked.isEmpty else { return }
        update(spread.value) { [routeVersion] in
            $0.block(blocked, at: instant, routeVersion: routeVersion)
        }
    }

    /// Sets time limits for all nodes, because with inexact routes `blocked` may miss some that a
    /// fault delays.
    private mutating func setTimeLimits(of spread: ValueSpread, at instant: Instant) {
        // A delivery is late if it takes longer than values usually do.
        setDeadline(of: spread)

        // From now on, a delivery by a repair, such as anti-entropy, is late too. A new value is
        // exempt, because repairs also deliver values when nothing is wrong.
        let wasAlreadySpreading = spread.acceptedAt < instant
        if wasAlreadySpreading { setRepairDeadline(of: spread.value, after: instant) }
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
            // Inexact routes cannot tell which nodes have waited, so judge by the fault's length.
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
        // A value that has halted is assumed to stand at the fault: all blocked nodes have waited.
        guard !entry.hasHalted(at: instant, hopTime: routes.hopTime) else { return NodeSet() }
        // The search below needs the routes by which the nodes were found to be blocked.
        guard entry.routeVersion == routeVersion else { return NodeSet() }

        let onTimeHolders = spread.holders.subtracting(entry.arrivedLate)
        let lateHolders = spread.holders.intersection(entry.arrivedLate)
        let map = routeMap(from: spread.origin)
        let reachedOnTime = map.reach(from: onTimeHolders) { source, destination in
            // The value counts as having waited once it is at the start of a hindered link.
            let hasWaitedAtLink =
                onTimeHolders.contains(source) && previous.hinder(from: source, to: destination)
            if hasWaitedAtLink { return false }

            // A late node would pass its delay on.
            return !lateHolders.contains(destination) && !entry.expectedLate.contains(destination)
        }
        return reachedOnTime.intersection(entry.blocked)
    }
}
