extension LateDeliveryLog {
    /// The effects of faults on one value. An entry records delays in two ways.
    ///
    /// **By sets of nodes**, for the nodes that it finds behind a fault. Suppose that the value
    /// travels along n0 → n1 → n2 → n3, and the link from n2 to n3 is cut. Now n3 is `blocked`. If
    /// the cut heals while the value is at n1, n3 is `unblockedInTime`. If the value has had to
    /// wait at n2, n3 is `expectedLate`.
    ///
    /// **By deadlines**, for the delays that those sets miss. Suppose that the copy from n0 to n1
    /// is randomly lost. No node is blocked, so n1 gets a deadline of its own, and two deadlines
    /// for all nodes catch the delay of n2 and n3.
    struct Entry: Sendable {
        var dueTimes: DueTimes

        // MARK: Sets of nodes

        /// The nodes to which the active faults leave no route.
        var blocked = NodeSet()
        /// The nodes to which a present or an earlier fault has left no way at all, not even by a
        /// detour or by gossip.
        var cutOff = NodeSet()
        /// The time from which the value is missing at all those nodes, however far they are.
        var cutOffTakesEffectAt = Instant.distantFuture
        /// The nodes that were blocked, and have lost time by it. Some may have the value by now.
        var expectedLate = NodeSet()
        /// The nodes that were blocked, but have lost no time by it.
        var unblockedInTime = NodeSet()
        /// The nodes that have got the value, and got it late.
        var arrivedLate = NodeSet()
        /// The log's `routeVersion` when `blocked` was set.
        var routeVersion = 0

        /// The nodes for which a present or an earlier fault delays the value. Some may have
        /// received it since.
        var delayedNodes: NodeSet { blocked.union(expectedLate) }

        // MARK: Progress
        //
        // These times tell if the value has stopped spreading. If it has stopped by the end of a
        // fault, the log assumes that it has waited at that fault.

        /// The time at which a fault first blocked some node.
        var firstBlockedAt = Instant.distantFuture
        /// The time of the value's latest delivery, or `firstBlockedAt` if that is later.
        var lastProgressAt = Instant.zero
        /// The value's normal pace: the longest gap between two successive deliveries, of which the
        /// second was on time and came while some node was blocked. The first gap is counted from
        /// `firstBlockedAt`.
        var longestGap = TimeSpan.zero

        // MARK: Deadlines

        /// For each receiver of a dropped copy, the time by which that copy would have arrived.
        var droppedCopyDeadlines: [NodeID: Instant] = [:]
        /// The time by which the value would usually have reached every node. A delivery after it
        /// is late at any node.
        var overallDeadline = Instant.distantFuture
        /// The time at which a fault interrupted the value, such as when a lost copy was due. If a
        /// repair delivers the value after that, the delivery is taken to make up for the fault,
        /// and is late even before the `overallDeadline`.
        var repairDeadline = Instant.distantFuture

        // MARK: Queries

        func isDelayed(_ node: NodeID) -> Bool {
            blocked.contains(node) || expectedLate.contains(node)
        }

        /// Returns the earliest of the deadlines that apply to a delivery to `node`.
        func deadline(for node: NodeID, isRepair: Bool) -> Instant {
            let forAnyMessage = min(droppedCopyDeadlines[node] ?? .distantFuture, overallDeadline)
            return isRepair ? min(forAnyMessage, repairDeadline) : forAnyMessage
        }

        /// Returns true if the time without a delivery exceeds both `hopTime`, the time that one
        /// hop may take, and twice the `longestGap`.
        func hasStoppedSpreading(at instant: Instant, hopTime: TimeSpan) -> Bool {
            instant > lastProgressAt + max(hopTime, longestGap * 2)
        }

        // MARK: Changes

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

        mutating func removeFromDelayed(_ nodes: NodeSet) {
            blocked = blocked.subtracting(nodes)
            expectedLate = expectedLate.subtracting(nodes)
        }

        mutating func recordDelivery(to node: NodeID, isLate: Bool, at instant: Instant) {
            if isLate {
                arrivedLate.insert(node)
            } else if !blocked.isEmpty {
                longestGap = max(longestGap, instant - lastProgressAt)
            }
            lastProgressAt = instant
            blocked.remove(node)

            // The dropped copy has been made up for.
            droppedCopyDeadlines.removeValue(forKey: node)
            // The log overlooks the restart of a node in `unblockedInTime`. It must not overlook a
            // later one, since the node now has a value to lose.
            unblockedInTime.remove(node)
        }
    }
}
