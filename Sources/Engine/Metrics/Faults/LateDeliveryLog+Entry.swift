extension LateDeliveryLog {
    /// The effects of faults on one value. `DeliveryLog.deliver` uses them to decide which
    /// *deliveries*, the arrivals of the value at single nodes, are late because of a fault. An
    /// entry holds sets of nodes and time limits.
    ///
    /// **Sets of nodes.** Suppose that the value travels along n0 → n1 → n2 → n3, and the link from
    /// n2 to n3 is cut. Now n3 is `blocked`. If the cut heals while the value is at n1, it has
    /// cost no time, and n3 is `unblockedInTime`. If the value has had to wait at n2, n3 is `expectedLate`:
    ///
    ///                            ┌─▶ expectedLate ── the value arrives ──▶ arrivedLate
    ///     blocked ─ fault ends ──┤
    ///                            └─▶ spared
    ///
    /// A crash of n3 blocks it too, until its restart. But a crash can also erase a value that a
    /// node had, and a value that has reached all live nodes gets no new `blocked` nodes. So
    /// `deliver` does not rely on `expectedLate` here: a node that has restarted since the value
    /// began is late unless it is `unblockedInTime`.
    ///
    /// **Time limits.** A delivery is also late if it comes after any of these times:
    ///
    /// * `droppedCopyDueTimes`, for a node whose copy of the value was dropped;
    /// * `deadline`, for every node;
    /// * `repairDeadline`, for every node, but only if a *repair* such as anti-entropy brings
    ///   the value.
    ///
    /// The last two are for faults whose victims the log cannot list, as with random losses or
    /// random peers. A dropped copy then sets both. With random peers, so does a cut or an outage
    /// that begins while the value spreads. A value that merely begins during one gets just the
    /// `deadline`, because repairs also deliver values when nothing is wrong.
    struct Entry: Sendable {
        // MARK: Sets of nodes

        /// The nodes to which the active faults leave no route.
        var blocked = NodeSet()
        /// The nodes that were blocked, and have lost time by it.
        var expectedLate = NodeSet()
        /// The nodes that were blocked, but have lost no time by it.
        var unblockedInTime = NodeSet()
        /// The nodes that have got the value, and got it late.
        var arrivedLate = NodeSet()
        /// The log's `routeVersion`, which counts changes of the routes, when `blocked` was set. If
        /// the log's count differs at the fault's end, the old routes are gone. The log then cannot
        /// retrace them to find the nodes to spare.
        var routeVersion = 0

        /// The nodes for which a present or an earlier fault delays the value. A delivery does not
        /// remove a node, so a caller that wants those still without the value subtracts the
        /// holders.
        var delayedNodes: NodeSet { blocked.union(expectedLate) }

        // MARK: Progress

        /// The time at which a fault first blocked some node.
        var firstBlockedAt = Instant.distantFuture
        /// The time of the value's latest delivery, or `firstBlockedAt` if that is later.
        var lastProgressAt = Instant.zero
        /// The longest pause so far between two deliveries while some node was blocked. A pause
        /// that ends in a late delivery does not count. `hasHalted` takes this as the value's
        /// normal pace: a much longer pause means that the value stands at the fault.
        var longestGap = TimeSpan.zero

        // MARK: Time limits

        /// For each receiver of a dropped copy, the time by which that copy would have arrived.
        var droppedCopyDueTimes: [NodeID: Instant] = [:]
        /// The time after which a delivery by a repair is blamed on a fault, and so is late.
        /// `distantFuture` for no limit.
        var repairDeadline = Instant.distantFuture
        /// The limit for all deliveries: the time by which a value that met no fault would have
        /// reached every node. `distantFuture` for no limit.
        var deadline = Instant.distantFuture

        // MARK: Queries

        /// Returns true if `node` is one of the `delayedNodes` nodes.
        func isDelayed(_ node: NodeID) -> Bool {
            blocked.contains(node) || expectedLate.contains(node)
        }

        /// Returns the time after which a delivery to `node` is late, however it comes. This
        /// leaves out `repairDeadline`, which depends on the kind of message.
        func dueTime(at node: NodeID) -> Instant {
            min(droppedCopyDueTimes[node] ?? .distantFuture, deadline)
        }

        /// Returns true if the value has reached no node for longer than a hop takes, and for more
        /// than twice its longest gap so far.
        func hasHalted(at instant: Instant, hopTime: TimeSpan) -> Bool {
            instant > lastProgressAt + max(hopTime, longestGap * 2)
        }

        // MARK: Changes

        /// Records that the active faults leave no route to `nodes`.
        mutating func block(_ nodes: NodeSet, at instant: Instant, routeVersion: Int) {
            blocked = nodes
            self.routeVersion = routeVersion
            // A node that an earlier fault has spared must be judged again when this fault ends.
            unblockedInTime = unblockedInTime.subtracting(nodes)

            // The gaps between deliveries are measured from the first block on.
            firstBlockedAt = min(firstBlockedAt, instant)
            lastProgressAt = max(lastProgressAt, firstBlockedAt)
        }

        /// Ends the block: `sparedNodes` become `unblockedInTime`, and the others `expectedLate`.
        mutating func releaseBlocked(sparing sparedNodes: NodeSet) {
            expectedLate = expectedLate.union(blocked.subtracting(sparedNodes))
            unblockedInTime = unblockedInTime.union(sparedNodes)
            blocked = NodeSet()
        }

        /// Records that the value has arrived at `node`.
        mutating func recordDelivery(to node: NodeID, isLate: Bool, at instant: Instant) {
            if isLate {
                arrivedLate.insert(node)
            } else if !blocked.isEmpty {
                longestGap = max(longestGap, instant - lastProgressAt)
            }
            lastProgressAt = instant

            // The node may lose the value in a crash and get it again. Forget its due time and that
            // it was spared, since neither says anything about that second delivery.
            droppedCopyDueTimes.removeValue(forKey: node)
            unblockedInTime.remove(node)
        }
    }
}
