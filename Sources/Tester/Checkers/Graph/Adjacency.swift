/// A directed graph in compressed sparse row form: the edges are sorted by source.
struct Adjacency {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge

    let nodeCount: Int
    /// The index of each node's first edge, followed by the number of edges.
    private let starts: [Int32]
    let edges: [Edge]

    /// Creates the graph of `edges`. O(nodes + edges).
    init(nodeCount: Int, edges: [Edge]) {
        let groups = GroupedLists(edges, count: nodeCount) { $0.source }
        self.nodeCount = nodeCount
        starts = groups.starts
        self.edges = groups.members
    }

    /// Returns the indices of the edges that leave `node`.
    func edgeIndices(from node: Int32) -> Range<Int> {
        Int(starts[Int(node)])..<Int(starts[Int(node) + 1])
    }

    /// The strongly connected components: maximal sets of nodes that can all reach each other.
    struct Components {
        /// The component of each node. Edges between components lead to lower numbers.
        fileprivate(set) var componentOfNode: [Int32]
        /// The number of nodes in each component.
        fileprivate(set) var sizes: [Int32] = []

        /// Returns true if both ends of the edge are in the same component.
        func containsBothEnds(_ edge: Edge) -> Bool {
            componentOfNode[Int(edge.source)] == componentOfNode[Int(edge.target)]
        }

        /// Returns true if the node lies on a cycle.
        func isOnCycle(_ node: Int32) -> Bool { sizes[Int(componentOfNode[Int(node)])] > 1 }

        /// True if there is any cycle.
        var hasCycles: Bool { sizes.contains { $0 > 1 } }
    }

    /// Returns the strongly connected components of the edges of `kinds`. O(nodes + edges).
    ///
    /// Tarjan's algorithm, with an explicit stack instead of recursion.
    func components(_ kinds: Kinds) -> Components {
        var result = Components(componentOfNode: [Int32](repeating: -1, count: nodeCount))
        var order = [Int32](repeating: 0, count: nodeCount)
        var lowLink = order
        var nextEdge = order
        var stack: [Int32] = []
        var path: [Int32] = []
        var count: Int32 = 0
        for root in 0..<Int32(nodeCount) where order[Int(root)] == 0 {
            path.append(root)
            while let node = path.last {
                let index = Int(node)
                if order[index] == 0 {
                    count += 1
                    (order[index], lowLink[index]) = (count, count)
                    nextEdge[index] = starts[index]
                    stack.append(node)
                }
                var child: Int32?
                while nextEdge[index] < starts[index + 1] {
                    let edge = edges[Int(nextEdge[index])]
                    nextEdge[index] += 1
                    guard kinds.contains(edge.kind) else { continue }
                    let target = Int(edge.target)
                    if order[target] == 0 {
                        child = edge.target
                        break
                    }
                    if result.componentOfNode[target] < 0 {
                        lowLink[index] = min(lowLink[index], order[target])
                    }
                }
                if let child {
                    path.append(child)
                    continue
                }
                path.removeLast()
                if let parent = path.last {
                    lowLink[Int(parent)] = min(lowLink[Int(parent)], lowLink[index])
                }
                guard lowLink[index] == order[index] else { continue }
                var size: Int32 = 0
                while let member = stack.popLast() {
                    result.componentOfNode[Int(member)] = Int32(result.sizes.count)
                    size += 1
                    if member == node { break }
                }
                result.sizes.append(size)
            }
        }
        return result
    }
}
