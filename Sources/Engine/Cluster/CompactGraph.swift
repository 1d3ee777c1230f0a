/// A graph without self-loops and duplicate links, in compressed sparse row format.
///
/// The statistics of a `TopologyGraph` are computed on it. The neighbours of all nodes are in one
/// array, and an undirected link appears once in each direction. For the line 0 ─ 1 ─ 2:
///
///     targets:  [1,  0, 2,  1]
///     starts:   [0,  1,     3,  4]
struct CompactGraph {
    /// Entry i is the index in `targets` of node i's first neighbour; the last entry is the end.
    private(set) var starts = [0]
    /// The nodes to which each node sends, node after node.
    private(set) var targets: [Int32] = []

    var nodeCount: Int { starts.count - 1 }

    /// Creates a graph node by node. The closure `neighbors` is called once for each `node`, and
    /// must call `add` for each of its neighbours. Self-loops and duplicates are dropped.
    private init(nodeCount: Int, neighbors: (_ node: Int, _ add: (Int32) -> Void) -> Void) {
        // Entry i is the latest node with a link to node i, or -1 if there is none yet. If it is
        // the current node, another link to node i is a duplicate.
        var lastSource = [Int](repeating: -1, count: nodeCount)
        var keptTargets: [Int32] = []
        for node in 0..<nodeCount {
            // Pretend that the node already links to itself, so that a self-loop is dropped too.
            lastSource[node] = node
            neighbors(node) { other in
                let isDuplicate = lastSource[Int(other)] == node
                if !isDuplicate { keptTargets.append(other) }
                lastSource[Int(other)] = node
            }
            starts.append(keptTargets.count)
        }
        targets = keptTargets
    }

    init(_ graph: TopologyGraph) {
        self.init(nodeCount: graph.nodeCount) { node, add in
            for other in graph.neighbors[node] { add(other.rawValue) }
        }
    }

    func indices(of node: Int) -> Range<Int> { starts[node]..<starts[node + 1] }

    var reversed: CompactGraph {
        // The copy has arrays of the right sizes. Both are overwritten below.
        var result = self

        // Count the links into node i in entry i + 1. Summing up from the left then turns each
        // entry into the number of links into all earlier nodes, which is the new start.
        result.starts = [Int](repeating: 0, count: starts.count)
        for target in targets { result.starts[Int(target) + 1] += 1 }
        for node in 0..<nodeCount { result.starts[node + 1] += result.starts[node] }

        // Put the source of each link into the next free place in the list of its target.
        var nextFree = result.starts
        for node in 0..<nodeCount {
            for target in targets[indices(of: node)] {
                result.targets[nextFree[Int(target)]] = Int32(node)
                nextFree[Int(target)] += 1
            }
        }
        return result
    }

    /// Returns the number of links. In a directed graph, each direction counts. In an undirected
    /// graph, each link is stored twice and counts once.
    func linkCount(isDirected: Bool) -> Int { targets.count / (isDirected ? 1 : 2) }

    /// Returns true if some link goes in one direction only. Pass this graph's `reversed`.
    func isDirected(reversed: CompactGraph) -> Bool {
        // Adding the reverse of each link enlarges the graph only if some link lacks its reverse.
        merging(reversed).targets.count != targets.count
    }

    func merging(_ other: CompactGraph) -> CompactGraph {
        CompactGraph(nodeCount: nodeCount) { node, add in
            for index in indices(of: node) { add(targets[index]) }
            for index in other.indices(of: node) { add(other.targets[index]) }
        }
    }
}
