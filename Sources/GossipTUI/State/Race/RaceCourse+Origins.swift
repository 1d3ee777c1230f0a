import Engine

/// The order in which nodes take turns as the origin of a race's values. A *heat* is one such
/// value, and a *lap* is complete when every running node has had one more heat.
extension RaceCourse {
    /// The number of heats that each origin has had, without those that a fault has interrupted.
    private var turnCounts: [NodeID: Int] {
        Dictionary(heats.filter { !$0.isInterrupted }.map { ($0.origin, 1) }, uniquingKeysWith: +)
    }

    /// Returns the number of complete laps, which is the fewest turns of any running node.
    func lapCount(in cluster: ClusterSnapshot) -> Int {
        guard cluster.nodeStates.contains(.running) else { return 0 }
        // The next origin is a running node with the fewest turns.
        return turnCounts[nextOrigin(in: cluster)] ?? 0
    }

    /// The position of the latest heat in its lap, from 0: the number of other origins that have
    /// already had their turn in that lap.
    ///
    /// For example, after heats from A, B, C, A and B, the counts are A: 2, B: 2 and C: 1. The
    /// latest heat is B's second, so it is in lap 2. Of the others only A has had two turns, so the
    /// place is 1. If a fault has interrupted that heat, B's count is 1, but the lap is still 2.
    var placeInLap: Int {
        guard let heat = heats.last else { return 0 }
        let counts = turnCounts

        let countedTurns = counts[heat.origin] ?? 0
        let lap = heat.isInterrupted ? countedTurns + 1 : countedTurns
        return counts.count { origin, turns in origin != heat.origin && turns >= lap }
    }

    /// Returns the first running node with the fewest turns.
    ///
    /// The order begins with the origin that is expected to be slowest, the `worstCase`, or by
    /// default with n1. It then advances by a fixed stride, and wraps around. With 25 nodes the
    /// stride is 11, which gives n1, n12, n23, n9 and so on.
    func nextOrigin(in cluster: ClusterSnapshot) -> NodeID {
        let nodeCount = cluster.neighbors.count
        let stride = Self.stride(nodeCount: nodeCount)
        let firstOrigin = worstCase?.origin ?? NodeID(1)
        let order = (0..<nodeCount).lazy
            .map { place in NodeID((firstOrigin.index + place * stride) % nodeCount) }
            .filter { cluster.nodeStates[$0.index] == .running }

        let counts = turnCounts
        // A node without a turn has the fewest, so the rest of the order need not be computed.
        if let withoutTurn = order.first(where: { counts[$0] == nil }) { return withoutTurn }

        let withFewestTurns = order.min { counts[$0, default: 0] < counts[$1, default: 0] }
        // The order is empty only if no node is running.
        return withFewestTurns ?? NodeID(0)
    }

    /// Returns the distance between the numbers of successive origins.
    ///
    /// The stride starts just above 41.4 % of the node count. Such a long stride makes the order
    /// jump back and forth across the cluster. It is then raised until it is coprime to the node
    /// count, so that the order visits every node before it repeats any.
    private static func stride(nodeCount: Int) -> Int {
        var stride = nodeCount * 414 / 1_000 + 1
        while stride > 1 && gcd(of: stride, nodeCount) > 1 { stride += 1 }
        return stride
    }

    private static func gcd(of one: Int, _ other: Int) -> Int {
        other == 0 ? one : gcd(of: other, one % other)
    }
}
