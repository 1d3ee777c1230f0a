/// The strongly connected components of a directed graph: sets of vertices that all reach each
/// other. `PartitionSideSearch` finds the sides of a partition with them.
///
/// Tarjan, "Depth-first search and linear graph algorithms", 1972, with the explicit stack `path`
/// in place of recursion.
struct StronglyConnectedComponents {
    /// The component of each vertex, numbered from 0 in no particular order.
    private(set) var componentOfVertex: [Int]

    private var componentCount = 0
    /// The position of each vertex in the order of visiting; -1 if it has not been visited.
    private var order: [Int]
    private var visitedCount = 0
    /// The earliest vertex without a component that each vertex reaches, by its position in
    /// `order`.
    private var lowLink: [Int]
    /// The visited vertices that have no component yet, in the order of visiting.
    private var stack: [Int] = []
    /// The path from the root of the search to the current vertex, with the successor to try next
    /// at each.
    private var path: [(vertex: Int, successor: Int)] = []

    /// Finds the components of the vertices 0..<`vertexCount`. `hasEdge` returns true if there is
    /// an edge from its first argument to its second. O(vertices²).
    init(vertexCount: Int, hasEdge: (Int, Int) -> Bool) {
        componentOfVertex = Array(repeating: -1, count: vertexCount)
        order = componentOfVertex
        lowLink = componentOfVertex
        for root in 0..<vertexCount where order[root] < 0 { explore(from: root, hasEdge) }
    }

    /// Searches depth first from `root`, trying every vertex as a successor of the current vertex.
    private mutating func explore(from root: Int, _ hasEdge: (Int, Int) -> Bool) {
        visit(root)
        while let (vertex, successor) = path.last {
            guard successor < order.count else {
                leave(vertex)
                continue
            }

            path[path.count - 1].successor += 1
            guard hasEdge(vertex, successor) else { continue }
            if order[successor] < 0 {
                visit(successor)
            } else if componentOfVertex[successor] < 0 {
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
        path.append((vertex, 0))
    }

    /// Returns from `vertex`, all of whose successors have been tried.
    private mutating func leave(_ vertex: Int) {
        path.removeLast()
        if let previous = path.last?.vertex {
            lowLink[previous] = min(lowLink[previous], lowLink[vertex])
        }

        // A vertex that reaches no earlier vertex on `stack` is the first of its component, which
        // consists of that vertex and all vertices above it.
        guard lowLink[vertex] == order[vertex] else { return }
        while let member = stack.popLast() {
            componentOfVertex[member] = componentCount
            if member == vertex { break }
        }
        componentCount += 1
    }
}
