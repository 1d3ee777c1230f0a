package import Engine

/// The hop in which a value reached each node of a large tree, and a colour for each hop.
///
/// In a tree, the last few hops reach nearly all nodes. Colours for equal ranges of time would
/// make them one area, so each of the last hops has its own colour, and the earlier hops share one.
/// `ArrivalMap` colours the nodes by these hops, and `HopBar` shows their counts.
struct HopCounts: Hashable, Sendable {
    /// Entry i is the hop in which node i got the value; 0 for the origin, and for a node that the
    /// value has not reached.
    private let hops: [UInt8]
    /// Entry i is the number of nodes that hop i + 1 has reached, without those that were late.
    private(set) var newNodeCounts: [Int] = []
    /// The number of nodes to which a fault has held the value up.
    let lateCount: Int
    /// The hops that have the blue colours, one each. Earlier hops also get the first colour, and
    /// later hops the last.
    let coloredHops: ClosedRange<Int>

    /// Counts the hops of a value that should reach all nodes within `expectedCount` hops.
    init(_ path: ValueArrivals, nodeCount: Int, expectedCount: Int) {
        // The last colour belongs to the last expected hop, unless there are fewer hops than
        // colours.
        let first = max(1, expectedCount - ArrivalColor.usual.count + 1)
        coloredHops = first...first + ArrivalColor.usual.count - 1
        lateCount = path.lateNodes.count

        // A node's hop is one more than that of the node from which it got the value.
        var hops = [UInt8](repeating: 0, count: nodeCount)
        for arrival in path.arrivals {
            guard let source = arrival.source, source.index < nodeCount else { continue }
            hops[arrival.node.index] = UInt8(clamping: Int(hops[source.index]) + 1)
        }
        self.hops = hops

        // Count the nodes by hop, and drop hop 0 and the empty hops at the end.
        var counts = [Int](repeating: 0, count: Int(UInt8.max) + 1)
        for hop in hops { counts[Int(hop)] += 1 }
        for node in path.lateNodes { counts[Int(hops[node.index])] -= 1 }
        let lastHop = counts.lastIndex { $0 > 0 } ?? 0
        newNodeCounts = Array(counts[...lastHop].dropFirst())
    }

    func hop(of node: Int) -> Int { Int(hops[node]) }

    /// Returns the colour of a hop as an index into `ArrivalColor.usual`.
    func age(ofHop hop: Int) -> Int {
        min(max(hop, coloredHops.lowerBound), coloredHops.upperBound) - coloredHops.lowerBound
    }
}

extension ClusterSnapshot {
    /// The smallest tree whose hops are too many to be counted by eye.
    package static let smallestLargeTree = 64

    /// The number of children per node if values follow the links of a tree in heap order, that is,
    /// numbered level by level; otherwise nil.
    var treeArity: Int? {
        let overlay = drawnOverlay
        let hasTreeSize = overlay.baseNodeCount == nil || overlay.baseNodeCount == neighbors.count
        guard case .tree(let arity) = overlay.base.outline, hasTreeSize, showsLinks else {
            return nil
        }
        return arity
    }

    /// True if the map is about hops: they decide its colours, and a bar counts their nodes. That
    /// needs a large, simulated tree without a latency map, whose protocol has no goal of its own.
    package var isLargeTree: Bool {
        neighbors.count >= Self.smallestLargeTree && treeArity != nil && answers == nil
            && scenario.network.latencyMap == nil && scenario.broadcastProtocol.traits.goal == nil
    }

    /// Returns the most hops that a flood from `origin` can need in a tree.
    func treeHopCount(from origin: NodeID) -> Int {
        let levels = ClusterLayout.Region.layers(nodeCount: neighbors.count, arity: treeArity ?? 2)
        // The heap's leaves lead back to the top. In other trees, a value has to climb there.
        guard drawnOverlay.base.isUndirected else { return levels.count }
        let hopsToRoot = levels.firstIndex { $0.contains(origin.index) } ?? 0
        return hopsToRoot + levels.count - 1
    }
}
