/// The dominators of a directed graph in which a root reaches every node. A node *dominates*
/// another if all paths from the root to that other node pass through it.
///
/// The method is the simple one of Lengauer and Tarjan, without recursion. O(links × log n).
/// Inside this type, a node is its *number* in a depth-first search, and the root is 0.
struct DominatorTree {
    /// The nodes, apart from the root, whose loss cuts another node off from the root.
    private(set) var cutVertices: [NodeID] = []
    /// The links whose loss cuts a node off from the root.
    private(set) var bridges: [GraphStatistics.Bridge] = []

    /// Entry i is the index in the graph of the node with the number i.
    private var nodes: [Int] = []
    /// The inverse of `nodes`; -1 until a node is discovered.
    private var numbers: [Int]
    /// Entry i is the node from which the search came to i.
    private var parents: [Int] = []
    /// Entry i is the lowest node with a path to i whose inner nodes are all higher than i.
    private var semidominators: [Int]
    /// The forest of the nodes that have been processed, with -1 for the root of a tree.
    private var ancestors: [Int]
    /// Entry i is the node with the lowest semidominator from i up to below `ancestors[i]`.
    private var lowest: [Int]

    /// `reversed` is `graph` with its links turned around.
    init(_ graph: CompactGraph, reversed: CompactGraph, root: Int) {
        numbers = [Int](repeating: -1, count: graph.nodeCount)
        ancestors = numbers
        semidominators = Array(0..<graph.nodeCount)
        lowest = semidominators

        search(graph, from: root)
        let dominators = immediateDominators(reversed: reversed)
        cutVertices = dominators.filter { $0 != 0 }.map { NodeID(nodes[$0]) }
        findBridges(dominators: dominators, reversed: reversed)
    }

    private mutating func search(_ graph: CompactGraph, from root: Int) {
        var stack = [(node: root, parent: 0)]
        while let (node, parent) = stack.popLast() {
            guard numbers[node] < 0 else { continue }
            numbers[node] = nodes.count
            nodes.append(node)
            parents.append(parent)
            for target in graph.targets[graph.indices(of: node)] {
                stack.append((Int(target), numbers[node]))
            }
        }
    }

    /// Returns the closest dominator of each node; 0 for the root.
    private mutating func immediateDominators(reversed: CompactGraph) -> [Int] {
        var dominators = [Int](repeating: 0, count: nodes.count)
        // Entry i has the nodes whose semidominator is i, and that have no dominator yet.
        var waiting = [[Int]](repeating: [], count: nodes.count)

        for node in nodes.indices.dropFirst().reversed() {
            for source in reversed.targets[reversed.indices(of: nodes[node])] {
                let best = lowestAncestor(of: numbers[Int(source)])
                semidominators[node] = min(semidominators[node], semidominators[best])
            }
            waiting[semidominators[node]].append(node)

            let parent = parents[node]
            ancestors[node] = parent
            while let other = waiting[parent].popLast() {
                let best = lowestAncestor(of: other)
                dominators[other] = semidominators[best] < semidominators[other] ? best : parent
            }
        }

        // The other nodes have so far only noted a node with the same dominator.
        for node in nodes.indices where dominators[node] != semidominators[node] {
            dominators[node] = dominators[dominators[node]]
        }
        return dominators
    }

    /// Returns the node with the lowest semidominator from `node` up to below the root of its tree,
    /// and shortens that path for later calls.
    private mutating func lowestAncestor(of node: Int) -> Int {
        var path: [Int] = []
        var current = node
        while ancestors[current] >= 0, ancestors[ancestors[current]] >= 0 {
            path.append(current)
            current = ancestors[current]
        }

        for member in path.reversed() {
            let ancestor = ancestors[member]
            if semidominators[lowest[ancestor]] < semidominators[lowest[member]] {
                lowest[member] = lowest[ancestor]
            }
            ancestors[member] = ancestors[ancestor]
        }
        return lowest[node]
    }

    /// A link is a bridge if all other links into its target come from nodes that the target
    /// dominates.
    private mutating func findBridges(dominators: [Int], reversed: CompactGraph) {
        // Give each subtree of dominators an interval. A dominator is lower than its nodes.
        var sizes = [Int](repeating: 1, count: nodes.count)
        for node in nodes.indices.dropFirst().reversed() { sizes[dominators[node]] += sizes[node] }
        var starts = [Int](repeating: 0, count: nodes.count)
        var nextFree = [Int](repeating: 1, count: nodes.count)

        for node in nodes.indices.dropFirst() {
            starts[node] = nextFree[dominators[node]]
            nextFree[dominators[node]] += sizes[node]
            nextFree[node] = starts[node] + 1
        }

        for node in nodes.indices.dropFirst() {
            let subtree = starts[node]..<(starts[node] + sizes[node])
            let sources = reversed.targets[reversed.indices(of: nodes[node])]
            let outside = sources.filter { !subtree.contains(starts[numbers[Int($0)]]) }
            guard outside.count == 1 else { continue }
            bridges.append(
                GraphStatistics.Bridge(first: NodeID(Int(outside[0])), second: NodeID(nodes[node])))
        }
    }
}
