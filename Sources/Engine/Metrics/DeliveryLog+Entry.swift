extension DeliveryLog {
    /// The effects of faults on one value. The log uses them to decide which *deliveries*, the
    /// arrivals of the value at single nodes, are late because of a fault.
    ///
    /// A node is `blocked` while a fault leaves the value no route to it. When that fault ends, the
    /// node goes one of two ways:
    ///
    ///                            ┌─ the value has waited at the fault ─▶ delayed ─ arrives ─▶ late
    ///     blocked ─ fault ends ──┤
    ///                            └─ the value had not come near ───────▶ spared
    ///
    /// For an *untraced* fault, such as a lost message, the routes do not show which nodes it
    /// delays. Such a fault sets time limits for all nodes instead. A time of `distantFuture` means
    /// "not set".
    struct Entry: Sendable {
        // MARK: Nodes

        /// The nodes to which the active faults leave no route.
        var blocked = NodeSet()
        /// The nodes that an earlier fault has kept waiting.
        var delayed = NodeSet()
        /// The nodes to which the routes were open again before the value came near.
        var spared = NodeSet()
        /// The nodes at which a delivery was late.
        var late = NodeSet()
        /// The log's `routeVersion`, which counts changes of the routes, when `blocked` was set.
        var routeVersion = 0

        /// The nodes that a present or an earlier fault keeps waiting.
        var waiting: NodeSet { blocked.union(delayed) }

        // MARK: Progress

        /// The time at which a fault first blocked some node.
        var blockedSince = Instant.distantFuture
        /// The time of the value's latest delivery, or `blockedSince` if that is later.
        var progressAt = Instant.zero
        /// The longest time from `progressAt` to a delivery that was not late, measured only while
        /// some node is blocked. A much longer gap means that the value has halted at the fault.
        var longestGap = TimeSpan.zero

        // MARK: Time limits

        /// For each receiver of a dropped copy, the time by which that copy would have arrived.
        var dueTimes: [NodeID: Instant] = [:]
        /// The time after which a delivery by a repair, such as anti-entropy, is late; set by an
        /// untraced fault.
        var repairsAreLateAfter = Instant.distantFuture
        /// The time after which all deliveries are late; set by an untraced fault.
        var deadline = Instant.distantFuture

        // MARK: Queries

        /// Returns true if `node` is one of the `waiting` nodes.
        func isWaiting(_ node: NodeID) -> Bool { blocked.contains(node) || delayed.contains(node) }

        /// Returns the time after which a delivery to `node` is late, however it comes.
        func dueTime(at node: NodeID) -> Instant { min(dueTimes[node] ?? .distantFuture, deadline) }

        /// Returns true if the value has reached no node for longer than a hop takes, and for more
        /// than twice its longest gap so far.
        func hasHalted(at instant: Instant, hopTime: TimeSpan) -> Bool {
            instant > progressAt + max(hopTime, longestGap * 2)
        }

        // MARK: Changes

        /// Records that the active faults leave no route to `nodes`.
        mutating func block(_ nodes: NodeSet, at instant: Instant, routeVersion: Int) {
            blocked = nodes
            self.routeVersion = routeVersion
            // A node that an earlier fault has spared must be judged again when this fault ends.
            spared = spared.subtracting(nodes)

            // The gaps between deliveries are measured from the first block on.
            blockedSince = min(blockedSince, instant)
            progressAt = max(progressAt, blockedSince)
        }

        /// Ends the block: `sparedNodes` become `spared`, and the other blocked nodes `delayed`.
        mutating func releaseBlocked(sparing sparedNodes: NodeSet) {
            delayed = delayed.union(blocked.subtracting(sparedNodes))
            spared = spared.union(sparedNodes)
            blocked = NodeSet()
        }

        /// Records that the value has arrived at `node`.
        mutating func recordDelivery(to node: NodeID, isLate: Bool, at instant: Instant) {
            if isLate {
                late.insert(node)
            } else if !blocked.isEmpty {
                longestGap = max(longestGap, instant - progressAt)
            }
            progressAt = instant

            // Both records apply to this delivery only, not to another one after a crash.
            dueTimes.removeValue(forKey: node)
            spared.remove(node)
        }
    }
}
