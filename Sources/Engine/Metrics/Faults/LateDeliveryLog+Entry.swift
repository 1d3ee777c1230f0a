extension LateDeliveryLog {
    /// The effects of faults on one value: sets of nodes, and time limits. The log uses them to
    /// decide which *deliveries*, the arrivals of the value at single nodes, are late.
    ///
    /// Suppose that the value travels along n0 → n1 → n2 → n3, and the link from n2 to n3 is cut.
    /// Now n3 is `blocked`. If the cut heals while the value is at n1, n3 is `unblockedInTime`. If
    /// the value has had to wait at n2, n3 is `expectedLate`:
    ///
    ///                            ┌─▶ expectedLate ── the value arrives ──▶ arrivedLate
    ///     blocked ─ fault ends ──┤
    ///                            └─▶ unblockedInTime
    ///
    /// A delivery is also late if it misses a time limit. The two deadlines are for faults whose
    /// victims the log cannot list, as with random losses or random peers.
    struct Entry: Sendable {
        // MARK: Sets of nodes

        /// The nodes to which the active faults leave no route.
        var blocked = NodeSet()
        /// The nodes that were blocked, and have lost time by it.
        var expectedLate = NodeSet()
        /// The nodes that were blocked, but have lost no time by it. A node that has restarted
        /// since the value began counts as late unless it is in this set.
        var unblockedInTime = NodeSet()
        /// The nodes that have got the value, and got it late.
        var arrivedLate = NodeSet()
        /// The version of the log's routes for which `blocked` was computed.
        var routeVersion = 0

        /// The nodes for which a present or an earlier fault delays the value. Some may have
        /// received it since.
        var delayedNodes: NodeSet { blocked.union(expectedLate) }

        // MARK: Progress

        /// The time at which a fault first blocked some node.
        var firstBlockedAt = Instant.distantFuture
        /// The time of the value's latest delivery, or `firstBlockedAt` if that is later.
        var lastProgressAt = Instant.zero
        /// The value's normal pace: the longest wait for a delivery that was not late, measured
        /// while some node was blocked.
        var longestGap = TimeSpan.zero

        // MARK: Time limits

        /// For each receiver of a dropped copy, the time by which that copy would have arrived.
        var droppedCopyDueTimes: [NodeID: Instant] = [:]
        /// The time after which a delivery by a repair, such as anti-entropy, is late;
        /// `distantFuture` for no limit.
        var repairDeadline = Instant.distantFuture
        /// The limit for all deliveries: the time by which a value that met no fault would have
        /// reached every node. `distantFuture` for no limit.
        var deadline = Instant.distantFuture

        // MARK: Queries

        /// Returns true if `node` is one of the `delayedNodes`.
        func isDelayed(_ node: NodeID) -> Bool {
            blocked.contains(node) || expectedLate.contains(node)
        }

        /// Returns the time after which a delivery to `node` is late, whichever message brings it.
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
            // These nodes will be judged again when this fault ends.
            unblockedInTime = unblockedInTime.subtracting(nodes)

            // The gaps between deliveries are measured from the first block on.
            firstBlockedAt = min(firstBlockedAt, instant)
            lastProgressAt = max(lastProgressAt, firstBlockedAt)
        }

        /// Ends the block: the nodes `inTime` become `unblockedInTime`, the others `expectedLate`.
        mutating func releaseBlocked(inTime: NodeSet) {
            expectedLate = expectedLate.union(blocked.subtracting(inTime))
            unblockedInTime = unblockedInTime.union(inTime)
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

            // The node may lose the value in a crash and get it again. These two records must not
            // apply to that second delivery.
            droppedCopyDueTimes.removeValue(forKey: node)
            unblockedInTime.remove(node)
        }
    }
}
