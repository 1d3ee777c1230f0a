/// Finding the nodes that faults keep waiting for a value.
///
/// The arrival of a value at a node is *late* if a fault has held it up. The statistics count late
/// arrivals separately, so that the dashboard can tell a fault's delay from a slow protocol.
///
/// Suppose that a value travels along n0 → n1 → n2 → n3, and the link from n2 to n3 is cut. The
/// value's `Entry` then moves n3 through these sets:
///
///     blocked        The cut is active, and leaves no route to n3.
///     spared         It has healed before the value reached n2, so it does not make n3 late.
///     expectedLate   It has healed, but the value has had to wait at n2.
///     arrivedLate    n3 has got the value late, and so will any node that gets it from n3.
///
/// A crash of n3 blocks it in the same way, and its restart is like the healing of the cut: n3 is
/// `spared` if it is back before the value has had to wait for it.
///
/// A `ValueSpread` has a value's *origin*, the node where it began, and its *holders*, the nodes
/// that have it. The `routes` are the paths that values take without faults. They are *exact* if
/// values take the shortest paths over known links; with random peers, for example, they are not.
/// Shortest paths depend on the origin, so each origin has its own `routeMap`.
///
/// A *repair* is an exchange that makes up for missed values, such as anti-entropy.
extension LateDeliveryLog {
    /// Marks the nodes that the active faults keep from a value as `blocked`.
    ///
    /// It is called when the value begins, and again whenever a fault starts or ends while the
    /// value is spreading. `instant` is the time of that event. No node is `blocked` on entry:
    /// either the value is new, or `releaseBlockedNodes` has just emptied the set.
    mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // The candidates for `blocked` are all nodes, live or down, except for three groups:
        //
        // * the holders, which have the value already;
        // * the `expectedLate` nodes, which have lost time already;
        // * `restarted`, the nodes that are back from a crash since the value began, and are not in
        //   `spared`. They have lost or missed the value, and so will be late anyway.
        let entry = self[spread.value] ?? Entry()
        let restarted = crashedNodes(for: spread).subtracting(downNodes)
        let candidates = spread.holders.union(entry.expectedLate).union(restarted)
            .complement(nodeCount: nodeCount)
        guard !candidates.isEmpty else { return }

        // Take the routes for this origin, and follow them onwards from the holders that got the
        // value on time. Only those holders can pass it on in time.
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

    /// Makes up for inexact routes, with which `blocked` may miss nodes that a fault delays. It
    /// sets up to two time limits, which apply to every node. Missing either makes an arrival late:
    ///
    /// * the deadline, for an arrival by any message;
    /// * the limit for repairs, for an arrival by a repair only.
    private mutating func setTimeLimits(of spread: ValueSpread, at instant: Instant) {
        // The deadline is the time by which values usually have reached all nodes.
        setDeadline(of: spread)

        // A value that begins during a fault gets no limit for repairs here, because repairs also
        // deliver values when nothing is wrong. `recordDrop` sets one if a copy is dropped.
        let wasAlreadySpreading = spread.acceptedAt < instant
        guard wasAlreadySpreading else { return }

        // The faults have changed while the value was under way. Blame them for later repairs.
        setRepairDeadline(of: spread.value, after: instant)
    }

    /// Moves each node that the `previous` faults have blocked to `spared` if those faults have
    /// cost it no time, and otherwise to `expectedLate`.
    mutating func releaseBlockedNodes(
        of spread: ValueSpread, after previous: Obstacles, at instant: Instant
    ) {
        guard let entry = self[spread.value], !entry.blocked.isEmpty else { return }

        let spared: NodeSet
        if routes.areExact {
            spared = nodesReachedWithoutWaiting(by: spread, entry, despite: previous, at: instant)
        } else {
            // The routes cannot tell which nodes have waited. Spare all of them if the fault was
            // shorter than a hop. A dropped copy or the deadline can still make them late.
            let wasShorterThanHop = instant - entry.firstBlockedAt < routes.hopTime
            spared = wasShorterThanHop ? entry.blocked : NodeSet()
        }
        update(spread.value) { $0.releaseBlocked(sparing: spared) }
    }

    /// Returns the blocked nodes that have a route on which the value has not had to wait for the
    /// `previous` faults. The routes must be exact.
    private mutating func nodesReachedWithoutWaiting(
        by spread: ValueSpread, _ entry: Entry, despite previous: Obstacles, at instant: Instant
    ) -> NodeSet {
        // If the value has reached no new node for unusually long, assume that it has gone as far
        // as it could and stands at the fault. All blocked nodes have then lost time.
        guard !entry.hasHalted(at: instant, hopTime: routes.hopTime) else { return NodeSet() }
        // The search below needs the routes by which the nodes were found to be blocked.
        guard entry.routeVersion == routeVersion else { return NodeSet() }

        // Follow the routes onwards from the holders that got the value on time.
        let onTimeHolders = spread.holders.subtracting(entry.arrivedLate)
        let map = routeMap(from: spread.origin)
        // `reach` starts with those holders as reached. It calls the closure for each link to a
        // node that is not reached yet, and takes the link if the closure returns true.
        let reachedOnTime = map.reach(from: onTimeHolders) { source, destination in
            // The value is at the start of a link that the fault has hindered. The log does not
            // check when the node tried to send, and counts this as a wait.
            let hasWaitedAtLink =
                onTimeHolders.contains(source) && previous.hinder(from: source, to: destination)
            if hasWaitedAtLink { return false }

            // A late node would pass its delay on. `destination` is not reached yet, so it is no
            // on-time holder. If it holds the value, it got it late.
            let isLateHolder = spread.holders.contains(destination)
            return !isLateHolder && !entry.expectedLate.contains(destination)
        }
        return reachedOnTime.intersection(entry.blocked)
    }
}
