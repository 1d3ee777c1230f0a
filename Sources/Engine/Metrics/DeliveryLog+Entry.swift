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
    }
}
