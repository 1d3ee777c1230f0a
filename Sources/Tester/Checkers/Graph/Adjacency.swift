/// A directed graph in compressed sparse row form: the edges are sorted by source.
///
/// The edges 0→1, 0→2 and 2→0 have the `starts` `[0, 2, 2, 3]`, so the edges of node 0 are
/// `edges[0..<2]`, and node 1 has none.
///
/// Each edge has a kind, such as `writeRead`, so that a search can follow only some of the edges.
struct Adjacency {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge

    let nodeCount: Int
    /// The index of each node's first edge, followed by the number of edges.
    private let starts: [Int32]
    let edges: [Edge]

    /// O(nodes + edges).
    init(nodeCount: Int, edges: [Edge]) {
        let groups = GroupedLists(edges, count: nodeCount) { $0.source }
        self.nodeCount = nodeCount
        starts = groups.starts
        self.edges = groups.members
    }

    func edgeIndices(from node: Int32) -> Range<Int> {
        Int(starts[Int(node)])..<Int(starts[Int(node) + 1])
    }

    /// The strongly connected components: maximal sets of nodes that can all reach each other.
    struct Components {
        /// The component of each node. Edges between components lead to lower numbers.
        fileprivate(set) var componentOfNode: [Int32]
        /// The number of nodes in each component.
        fileprivate(set) var sizes: [Int32] = []

        func component(of node: Int32) -> Int { Int(componentOfNode[Int(node)]) }

        func containsBothEnds(_ edge: Edge) -> Bool {
            component(of: edge.source) == component(of: edge.target)
        }

        /// Returns true if the node lies on a cycle with other nodes.
        func isOnCycle(_ node: Int32) -> Bool { sizes[component(of: node)] > 1 }

        /// True if there is any cycle of two or more nodes.
        var hasCycles: Bool { sizes.contains { $0 > 1 } }
    }

    /// Returns the strongly connected components of the edges of `kinds`. O(nodes + edges).
    func components(_ kinds: Kinds) -> Components {
        var search = TarjanSearch(self, kinds: kinds)
        search.visitAllNodes()
        return search.components
    }
}

extension Adjacency {
    /// Tarjan's algorithm for strongly connected components, with an explicit stack instead of
    /// recursion.
    ///
    /// A depth-first search numbers the nodes as it discovers them. A discovered node is
    /// *unassigned* until it gets its component. When all edges of a node have been examined and it
    /// reaches no earlier unassigned node, it is the *root* of a component: its first node.
    private struct TarjanSearch {
        private static var undiscovered: Int32 { 0 }
        private static var noComponent: Int32 { -1 }

        private let graph: Adjacency
        private let kinds: Kinds
        private(set) var components: Components

        private var discoveredCount: Int32 = 0
        /// For each node, its number in the order of discovery, from 1.
        private var discoveryNumber: [Int32]
        /// For each node, the lowest discovery number among the unassigned nodes that it is known
        /// to reach.
        private var lowLink: [Int32]
        /// For each discovered node, the index of its first edge that has not been examined.
        private var nextEdge: [Int32]
        /// The nodes from the start of the search to the current node: the stack of the recursion.
        private var path: [Int32] = []
        /// The discovered nodes without a component, in the order of discovery.
        private var unassigned: [Int32] = []

        init(_ graph: Adjacency, kinds: Kinds) {
            self.graph = graph
            self.kinds = kinds
            components = Components(
                componentOfNode: Array(repeating: Self.noComponent, count: graph.nodeCount))
            discoveryNumber = Array(repeating: Self.undiscovered, count: graph.nodeCount)
            lowLink = Array(repeating: 0, count: graph.nodeCount)
            nextEdge = Array(repeating: 0, count: graph.nodeCount)
        }

        mutating func visitAllNodes() {
            for start in 0..<Int32(graph.nodeCount) where !isDiscovered(start) {
                discover(start)
                while let node = path.last {
                    if let child = nextUndiscoveredTarget(from: node) {
                        discover(child)
                    } else {
                        finish(node)
                    }
                }
            }
        }

        private func isDiscovered(_ node: Int32) -> Bool {
            discoveryNumber[Int(node)] != Self.undiscovered
        }

        private mutating func discover(_ node: Int32) {
            let index = Int(node)
            discoveredCount += 1
            discoveryNumber[index] = discoveredCount
            lowLink[index] = discoveredCount
            nextEdge[index] = graph.starts[index]
            path.append(node)
            unassigned.append(node)
        }

        /// Examines the edges of `node` until one leads to an undiscovered node, and returns that
        /// node. The edges that it passes may lower the low link of `node`.
        private mutating func nextUndiscoveredTarget(from node: Int32) -> Int32? {
            let index = Int(node)
            while nextEdge[index] < graph.starts[index + 1] {
                let edge = graph.edges[Int(nextEdge[index])]
                nextEdge[index] += 1
                guard kinds.contains(edge.kind) else { continue }
                guard isDiscovered(edge.target) else { return edge.target }

                let target = Int(edge.target)
                if components.componentOfNode[target] == Self.noComponent {
                    lowLink[index] = min(lowLink[index], discoveryNumber[target])
                }
            }
            return nil
        }

        /// Leaves the last node of `path`, all of whose edges have been examined.
        private mutating func finish(_ node: Int32) {
            let index = Int(node)
            path.removeLast()
            if let parent = path.last {
                lowLink[Int(parent)] = min(lowLink[Int(parent)], lowLink[index])
            }

            let isRoot = lowLink[index] == discoveryNumber[index]
            if isRoot { addComponent(root: node) }
        }

        /// Makes a component of `root` and the unassigned nodes that were discovered after it.
        private mutating func addComponent(root: Int32) {
            let component = Int32(components.sizes.count)
            var size: Int32 = 0
            while let member = unassigned.popLast() {
                components.componentOfNode[Int(member)] = component
                size += 1
                if member == root { break }
            }
            components.sizes.append(size)
        }
    }
}
