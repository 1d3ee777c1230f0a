/// A depth-first search of an undirected graph that finds its components, its cut vertices and its
/// bridges, as `GraphStatistics` defines them. O(n + links), without recursion.
///
/// The method is that of Hopcroft and Tarjan. The search numbers the nodes as it discovers them,
/// and the links over which it does so form a tree. The low point of a node is the lowest number
/// that its subtree contains, or reaches over one link outside the tree. For a node and its parent:
///
/// - If the low point is not below the parent's number, the subtree reaches the rest of the graph
///   only through the parent. Removing the parent would cut the subtree off.
/// - If the low point is above the parent's number, the link to the parent is also a bridge.
struct LowPointSearch {
    /// The number of nodes in each component, in the order of their lowest nodes.
    private(set) var componentSizes: [Int] = []
    /// The bridges, ascending.
    private(set) var bridges: [GraphStatistics.Bridge] = []

    /// Entry i is the number that the search gave node i, counting from 0; -1 until the node is
    /// discovered.
    private var discoveryNumbers: [Int]
    /// Entry i is the low point of node i. It falls while the node's subtree is searched.
    private var lowPoints: [Int]
    private var discoveredCount = 0
    /// Entry i is the index in the graph's `targets` of the next link to follow from node i.
    private var nextLinks: [Int]
    /// Entry i is the number of components that removing node i would add.
    private var separatedCounts: [Int]

    /// Searches `graph`, which must have each link in both directions.
    init(_ graph: CompactGraph) {
        discoveryNumbers = [Int](repeating: -1, count: graph.nodeCount)
        lowPoints = [Int](repeating: -1, count: graph.nodeCount)
        nextLinks = graph.starts
        separatedCounts = [Int](repeating: 0, count: graph.nodeCount)

        for root in 0..<graph.nodeCount where !isDiscovered(root) {
            searchComponent(of: graph, from: root)
        }
        bridges.sort { ($0.first, $0.second) < ($1.first, $1.second) }
    }

    /// The cut vertices, ascending.
    var cutVertices: [NodeID] {
        separatedCounts.indices.filter { separatedCounts[$0] > 0 }.map(NodeID.init)
    }

    private mutating func searchComponent(of graph: CompactGraph, from root: Int) {
        discover(root)
        // `finish` will count each child of the root as cut off. But removing a root with k
        // children turns one component into k, which adds only k - 1. So the count starts at -1.
        separatedCounts[root] = -1

        // The nodes from the root down to the current one, in place of a call stack.
        var path = [root]
        while let node = path.last {
            let parent: Int? = path.count > 1 ? path[path.count - 2] : nil
            let hasLinksLeft = nextLinks[node] < graph.starts[node + 1]
            guard hasLinksLeft else {
                path.removeLast()
                if let parent { finish(node, childOf: parent) }
                continue
            }

            let other = Int(graph.targets[nextLinks[node]])
            nextLinks[node] += 1
            if !isDiscovered(other) {
                discover(other)
                path.append(other)
            } else if other != parent {
                // The link leads to a known node, and is not the link over which the search came.
                lowPoints[node] = min(lowPoints[node], discoveryNumbers[other])
            }
        }

        // The component consists of all nodes that were discovered from the root on.
        componentSizes.append(discoveredCount - discoveryNumbers[root])
    }

    private func isDiscovered(_ node: Int) -> Bool { discoveryNumbers[node] >= 0 }

    private mutating func discover(_ node: Int) {
        discoveryNumbers[node] = discoveredCount
        lowPoints[node] = discoveredCount
        discoveredCount += 1
    }

    /// Passes the low point of a node whose subtree has been searched on to its parent, and applies
    /// the two rules at the top of this file.
    private mutating func finish(_ node: Int, childOf parent: Int) {
        lowPoints[parent] = min(lowPoints[parent], lowPoints[node])
        if lowPoints[node] >= discoveryNumbers[parent] { separatedCounts[parent] += 1 }
        if lowPoints[node] > discoveryNumbers[parent] {
            bridges.append(
                GraphStatistics.Bridge(
                    first: NodeID(min(node, parent)), second: NodeID(max(node, parent))))
        }
    }
}
