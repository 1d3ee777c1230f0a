package import Engine

/// The hop in which a value reached each node of a large tree, and a colour for each hop.
///
/// In a tree, the last few hops reach nearly all nodes. Colours for equal ranges of time would
/// make them one area, so each of the last hops has its own colour, and the earlier hops share one.
/// `ArrivalMap` colours the nodes by these hops, and `HopBar` shows their counts.
struct HopCounts: Hashable, Sendable {
    /// The hop in which each node got the value, indexed by node; 0 for the origin, and for a node
    /// that the value has not reached.
    private let hopOfNode: [UInt8]
    /// The numbers of nodes that got the value on time in hop 1, in hop 2, and so on.
    private(set) var newNodeCounts: [Int] = []
    /// The number of nodes that got the value late, because a fault delayed it.
    let lateCount: Int
    /// The hops that have their own colours, one for each entry of the palette
    /// `ArrivalColor.onTime`. Earlier hops share the first colour, and later hops the last.
    let coloredHops: ClosedRange<Int>

    /// Counts the hops of a value that should reach all nodes within `expectedHopCount` hops.
    init(_ value: ValueArrivals, nodeCount: Int, expectedHopCount: Int) {
        // The last colour belongs to the last expected hop, unless there are fewer hops than
        // colours.
        let colorCount = ArrivalColor.onTime.count
        let firstColoredHop = max(1, expectedHopCount - colorCount + 1)
        coloredHops = firstColoredHop...(firstColoredHop + colorCount - 1)
        lateCount = value.lateNodes.count

        // A node's hop is one more than that of the node from which it got the value.
        var hopOfNode = [UInt8](repeating: 0, count: nodeCount)
        for arrival in value.arrivals {
            guard let source = arrival.source, source.index < nodeCount else { continue }
            hopOfNode[arrival.node.index] = UInt8(clamping: Int(hopOfNode[source.index]) + 1)
        }
        self.hopOfNode = hopOfNode

        // Count the nodes by hop, without the late ones. Drop hop 0 and the empty hops at the end.
        var countOfHop = [Int](repeating: 0, count: Int(UInt8.max) + 1)
        for hop in hopOfNode { countOfHop[Int(hop)] += 1 }
        for node in value.lateNodes { countOfHop[Int(hopOfNode[node.index])] -= 1 }
        let lastHop = countOfHop.lastIndex { $0 > 0 } ?? 0
        newNodeCounts = Array(countOfHop[...lastHop].dropFirst())
    }

    func hop(of node: Int) -> Int { Int(hopOfNode[node]) }

    /// Returns the colour of a hop as an index into `ArrivalColor.onTime`.
    func colorIndex(ofHop hop: Int) -> Int {
        min(max(hop, coloredHops.lowerBound), coloredHops.upperBound) - coloredHops.lowerBound
    }
}

extension ClusterSnapshot {
    /// The number of nodes in the smallest tree whose hops are too many to be counted by eye.
    package static let smallestLargeTree = 64

    /// The number of children per node if the map shows the links of a tree whose nodes are
    /// numbered level by level; otherwise nil. That covers the true trees, and also the `heap`
    /// topology, which is drawn as a binary tree but has further links from its leaves.
    var treeArity: Int? {
        let overlay = drawnOverlay
        guard case .tree(let arity) = overlay.base.outline, showsLinks else { return nil }

        // If the user has added or removed nodes, `baseNodeCount` is the size before that.
        let hasOriginalSize = (overlay.baseNodeCount ?? neighbors.count) == neighbors.count
        return hasOriginalSize ? arity : nil
    }

    /// True if values are broadcast over a large tree, and there is no latency map. The map then
    /// colours the nodes by hop, and a bar counts the nodes of each hop.
    package var isLargeTreeTopology: Bool {
        guard neighbors.count >= Self.smallestLargeTree, treeArity != nil else { return false }
        guard hasSpreadingWorkload, scenario.network.latencyMap == nil else { return false }

        // A protocol with a goal, such as push-sum, computes a result and spreads no values.
        return scenario.broadcastProtocol.traits.goal == nil
    }

    /// Returns the most hops that a flood from `origin` can need. The topology should be a tree;
    /// any other is treated as a binary tree.
    func treeHopCount(from origin: NodeID) -> Int {
        let levels = ClusterLayout.Region.layers(nodeCount: neighbors.count, arity: treeArity ?? 2)

        // Of the topologies that are drawn as trees, only `heap` is directed.
        let isTrueTree = drawnOverlay.base.isUndirected
        if isTrueTree {
            // The value climbs to the root, and descends from there to the last level.
            let hopsToRoot = levels.firstIndex { $0.contains(origin.index) } ?? 0
            return hopsToRoot + levels.count - 1
        }

        // In `heap`, node i sends to 2i+1 and 2i+2, modulo the node count. From any origin, hop k
        // thus covers 2^k consecutive nodes. With as many hops as levels, that is more than all
        // nodes: 25 nodes have 5 levels, and 5 hops cover 32.
        return levels.count
    }
}
