/// A test for the cycles that snapshot isolation forbids: those in which no two anti-dependencies
/// are adjacent.
///
/// The test uses a *doubled graph*, with two vertices per node. The *restricted* vertex is reached
/// by an anti-dependency and cannot be left by another. The *plain* vertex is reached by any other
/// edge. So no path has two adjacent anti-dependencies. An edge from A to B becomes:
///
///     readWrite       A plain      ──▶ B restricted
///     other kinds     A plain      ──▶ B plain
///                     A restricted ──▶ B plain
extension Adjacency {
    /// The strongly connected components of the doubled graph.
    struct NonadjacentComponents {
        fileprivate let components: Components

        /// Returns true if the anti-dependency `edge` lies on a closed walk without adjacent
        /// anti-dependencies. The edge leads from a plain to a restricted vertex, so a path leads
        /// back exactly if these two are in one component.
        func hasCycleThrough(_ edge: Edge) -> Bool {
            components.component(of: Adjacency.plainVertex(of: edge.source))
                == components.component(of: Adjacency.restrictedVertex(of: edge.target))
        }
    }

    /// Builds the doubled graph, and returns its components. O(nodes + edges).
    ///
    /// The graph has the data dependencies, and the edges of `orderingKinds`.
    func nonadjacentComponents(_ orderingKinds: Kinds) -> NonadjacentComponents {
        let kinds = Kinds.data.union(orderingKinds)

        var doubledEdges: [Edge] = []
        for edge in edges where kinds.contains(edge.kind) {
            func add(from source: Int32, to target: Int32) {
                doubledEdges.append(
                    Edge(source: source, target: target, kind: edge.kind, version: Edge.noVersion))
            }
            let plainSource = Self.plainVertex(of: edge.source)
            let plainTarget = Self.plainVertex(of: edge.target)
            let restrictedSource = Self.restrictedVertex(of: edge.source)
            let restrictedTarget = Self.restrictedVertex(of: edge.target)

            switch edge.kind {
            case .readWrite:
                add(from: plainSource, to: restrictedTarget)
            case .continuation:
                // `A -readWrite→ X -continuation→ B` is one dependency of B on A, led through an
                // auxiliary node X. So its second part neither imposes nor lifts a restriction.
                add(from: plainSource, to: plainTarget)
                add(from: restrictedSource, to: restrictedTarget)
            default:
                add(from: plainSource, to: plainTarget)
                add(from: restrictedSource, to: plainTarget)
            }
        }

        let doubledGraph = Adjacency(nodeCount: 2 * nodeCount, edges: doubledEdges)
        return NonadjacentComponents(components: doubledGraph.components(kinds))
    }

    private static func plainVertex(of node: Int32) -> Int32 { 2 * node }
    private static func restrictedVertex(of node: Int32) -> Int32 { 2 * node + 1 }
}
