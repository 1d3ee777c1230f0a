package import Engine
import GraphLayout

/// The division of a topology into two halves, for a partition through the middle of the cluster.
extension ClusterTopology {
    /// Returns the nodes on either side of a cut through the middle of a cluster.
    ///
    /// A built-in topology is cut along its shape: between the rows of a grid, above a branch of a
    /// tree, and otherwise between consecutive nodes. Any other graph, such as a random or an
    /// edited one, is bisected into sides of about the same size with few links between them.
    ///
    /// In a built-in topology, each side stays connected, and is contiguous in a picture of any
    /// size. The exception is a star, where the side without the hub falls apart.
    package func halves(nodeCount: Int) -> (NodeSet, NodeSet) {
        let first = firstHalf(nodeCount: nodeCount)
        return (first, first.complement(nodeCount: nodeCount))
    }

    private func firstHalf(nodeCount: Int) -> NodeSet {
        // `all` lists the usual built-in topologies, and `isTree` adds those such as `tree5`.
        let isBuiltIn = Self.all.contains(self) || isTree
        if isBuiltIn { return firstHalfOfOutline(nodeCount: nodeCount) }

        // A graph that is made for another number of nodes says nothing about this cluster.
        if let requiredNodeCount, requiredNodeCount != nodeCount {
            return Self.firstHalfByIndex(nodeCount: nodeCount)
        }

        let isInSecond = LayoutGraph(graph(nodeCount: nodeCount)).bisection()
        return NodeSet(isInSecond.indices.filter { !isInSecond[$0] }.map(NodeID.init))
    }

    private func firstHalfOfOutline(nodeCount: Int) -> NodeSet {
        switch outline {
        case .square where nodeCount > Self.gridSide(nodeCount: nodeCount):
            let side = Self.gridSide(nodeCount: nodeCount)
            let rows = stride(from: 0, to: nodeCount, by: side).map {
                NodeSet(($0..<min($0 + side, nodeCount)).map(NodeID.init))
            }
            return rows.union(nearestTo: nodeCount / 2)
        case .tree(let arity): return Self.largestBranch(nodeCount, arity: arity)
        case .square, .line, .circle, .star, .free:
            return Self.firstHalfByIndex(nodeCount: nodeCount)
        }
    }

    private static func firstHalfByIndex(nodeCount: Int) -> NodeSet {
        NodeSet((0..<(nodeCount + 1) / 2).map(NodeID.init))
    }

    /// Returns the first child of a tree's root, with everything below it. The nodes are numbered
    /// level by level: the children of node i are `arity * i + 1` to `arity * i + arity`.
    private static func largestBranch(_ nodeCount: Int, arity: Int) -> NodeSet {
        guard nodeCount > 1 else { return NodeSet([NodeID(0)]) }
        var branch = NodeSet()
        // The branch's nodes on one level. In a binary tree: 1...1, 3...4, 7...10, and so on.
        var level = 1...1
        while level.lowerBound < nodeCount {
            for node in level.clamped(to: 0...nodeCount - 1) { branch.insert(NodeID(node)) }
            level = (arity * level.lowerBound + 1)...(arity * level.upperBound + arity)
        }
        return branch
    }
}

extension Scenario {
    /// The nodes on either side of a cut through the middle of the cluster. Groups such as data
    /// centres stay whole.
    package var halves: (NodeSet, NodeSet) {
        if let map = network.latencyMap, map.nodeCount == nodeCount {
            let groups = map.groups.compactMap { map.namedGroups.nodes(of: $0) }
                .filter { !$0.isEmpty }
            if groups.count > 1 {
                let first = groups.union(nearestTo: nodeCount / 2)
                return (first, first.complement(nodeCount: nodeCount))
            }
        }
        return topology.halves(nodeCount: nodeCount)
    }
}

extension ClusterSnapshot {
    /// The halves of the topology that the nodes actually use.
    package var halves: (NodeSet, NodeSet) {
        var scenario = scenario
        scenario.topology = drawnTopology
        return scenario.halves
    }
}

extension [NodeSet] {
    /// Returns the union of the first few sets, with a size as near to `count` as possible. There
    /// must be at least two sets. The first is always included and the last never, so that neither
    /// half is empty.
    fileprivate func union(nearestTo count: Int) -> NodeSet {
        var union = self[0]
        for set in dropFirst().dropLast() {
            let next = union.union(set)
            let isNearer = abs(next.count - count) < abs(union.count - count)
            guard isNearer else { break }
            union = next
        }
        return union
    }
}

extension ClusterTopology {
    /// Returns the central nodes of a grid, line or star; empty for other topologies.
    package func centralNodes(nodeCount: Int) -> NodeSet {
        switch outline {
        case .star: return NodeSet([NodeID(0)])
        case .line: return NodeSet([(nodeCount - 1) / 2, nodeCount / 2].map(NodeID.init))
        case .square:
            let side = Self.gridSide(nodeCount: nodeCount)
            let rows = (nodeCount + side - 1) / side
            // An even number of rows or columns has two in the middle; an odd number has one.
            let indices = [(rows - 1) / 2, rows / 2].flatMap { row in
                [(side - 1) / 2, side / 2].map { row * side + $0 }
            }
            return NodeSet(indices.filter { $0 < nodeCount }.map(NodeID.init))
        case .circle, .tree, .free: return NodeSet()
        }
    }
}
