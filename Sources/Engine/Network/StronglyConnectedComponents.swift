/// The strongly connected components of a directed graph: sets of vertices that all reach each
/// other.
///
/// Tarjan, "Depth-first search and linear graph algorithms", 1972, with the explicit stack `path`
/// in place of recursion.
struct StronglyConnectedComponents {
    /// The component of each vertex, numbered from 0 in no particular order.
    private(set) var componentOfVertex: [Int]

    /// The entry of a vertex in `componentOfVertex`, `order` and `lowLink` until it is known.
    private static let unknown = -1

    private var componentCount = 0
    /// The position of each vertex in the order of visiting.
    private var order: [Int]
    private var visitedCount = 0
    /// For each vertex, the lowest `order` of any vertex on `stack` that it is known to reach.
    private var lowLink: [Int]
    /// The visited vertices that have no component yet, in the order of visiting.
    private var stack: [Int] = []
    /// The path from the root of the search to the current vertex, with the successor to try next
    /// at each.
    private var path: [(vertex: Int, successor: Int)] = []

    /// Finds the components of the vertices 0..<`vertexCount`. `hasEdge` returns true if there is
    /// an edge from its first argument to its second. O(vertices²).
    init(vertexCount: Int, hasEdge: (Int, Int) -> Bool) {
        componentOfVertex = Array(repeating: Self.unknown, count: vertexCount)
        order = Array(repeating: Self.unknown, count: vertexCount)
        lowLink = Array(repeating: Self.unknown, count: vertexCount)
        for root in 0..<vertexCount where !isVisited(root) { explore(from: root, hasEdge) }
    }

    private func isVisited(_ vertex: Int) -> Bool { order[vertex] != Self.unknown }

    /// Searches depth first from `root`, trying every vertex as a successor of the current vertex.
    private mutating func explore(from root: Int, _ hasEdge: (Int, Int) -> Bool) {
        visit(root)
        while let (vertex, successor) = path.last {
            let hasTriedAllVertices = successor >= order.count
            if hasTriedAllVertices {
                leave(vertex)
                continue
            }

            path[path.count - 1].successor += 1
            guard hasEdge(vertex, successor) else { continue }
            if !isVisited(successor) {
                visit(successor)
            } else if componentOfVertex[successor] == Self.unknown {
                // The successor is still on `stack`, so it belongs to the same component.
                lowLink[vertex] = min(lowLink[vertex], order[successor])
            }
        }
    }

    private mutating func visit(_ vertex: Int) {
        order[vertex] = visitedCount
        lowLink[vertex] = visitedCount
        visitedCount += 1
        stack.append(vertex)
        path.append((vertex: vertex, successor: 0))
    }

    /// Returns from `vertex`, all of whose successors have been tried.
    private mutating func leave(_ vertex: Int) {
        path.removeLast()

        // The parent reaches whatever `vertex` reaches.
        if let parent = path.last?.vertex {
            lowLink[parent] = min(lowLink[parent], lowLink[vertex])
        }

        // A vertex that reaches no earlier vertex on `stack` is the first of its component, which
        // consists of that vertex and all later vertices on `stack`.
        guard lowLink[vertex] == order[vertex] else { return }
        while let member = stack.popLast() {
            componentOfVertex[member] = componentCount
            if member == vertex { break }
        }
        componentCount += 1
    }
}
