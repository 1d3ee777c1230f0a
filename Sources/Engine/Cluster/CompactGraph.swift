/// A graph without self-loops and duplicate links, in compressed sparse row format.
struct CompactGraph {
    /// Entry i is the index in `targets` of node i's first neighbour; the last entry is the end.
    private(set) var starts = [0]
    private(set) var targets: [Int32] = []

    var nodeCount: Int { starts.count - 1 }

    private init(nodeCount: Int, neighbors: (_ node: Int, _ add: (Int32) -> Void) -> Void) {
        var lastSource = [Int](repeating: -1, count: nodeCount)
        var targets: [Int32] = []
        for node in 0..<nodeCount {
            lastSource[node] = node
            neighbors(node) { other in
                if lastSource[Int(other)] != node { targets.append(other) }
                lastSource[Int(other)] = node
            }
            starts.append(targets.count)
        }
        self.targets = targets
    }

    init(_ graph: TopologyGraph) {
        self.init(nodeCount: graph.nodeCount) { node, add in
            for other in graph.neighbors[node] { add(other.rawValue) }
        }
    }

    /// Returns the indices in `targets` of the neighbours of `node`.
    func indices(of node: Int) -> Range<Int> { starts[node]..<starts[node + 1] }

    /// The graph with every link turned around.
    var reversed: CompactGraph {
        var result = self
        result.starts = [Int](repeating: 0, count: starts.count)
        for target in targets { result.starts[Int(target) + 1] += 1 }
        for node in 0..<nodeCount { result.starts[node + 1] += result.starts[node] }
        var next = result.starts
        for node in 0..<nodeCount {
            for target in targets[indices(of: node)] {
                result.targets[next[Int(target)]] = Int32(node)
                next[Int(target)] += 1
            }
        }
        return result
    }

    func linkCount(isDirected: Bool) -> Int { targets.count / (isDirected ? 1 : 2) }

    /// Returns true if `other`, which has as many links, has a link that this graph lacks.
    func differs(from other: CompactGraph) -> Bool { merging(other).targets.count != targets.count }

    /// Returns the graph with the links of both graphs.
    func merging(_ other: CompactGraph) -> CompactGraph {
        CompactGraph(nodeCount: nodeCount) { node, add in
            for index in indices(of: node) { add(targets[index]) }
            for index in other.indices(of: node) { add(other.targets[index]) }
        }
    }
}
