/// A breadth-first search along the directions of links, which reuses its memory for each origin.
package struct BreadthFirstSearch {
    /// The result of a search from one node.
    package struct Reach: Hashable, Sendable {
        package let origin: NodeID
        /// The node that was reached last; `origin` if it sends to no other node.
        package let farthest: NodeID
        /// The number of hops to `farthest`.
        package let hopCount: Int
        /// The sum of the hops to all nodes that were reached.
        package let totalHopCount: Int
        /// True if all nodes were reached.
        package let isComplete: Bool
    }

    /// The links in compressed sparse row format, as in `CompactGraph`.
    private let starts: [Int]
    private let targets: [Int32]
    /// The first `reachedCount` entries are the nodes of the latest search, in order.
    private var queue: [Int32]
    package private(set) var reachedCount = 0
    /// Entry i is the node from which the latest search reached node i, or -1. The origin is its
    /// own parent.
    private var parents: [Int32]

    /// Creates a search of the graph in which node i sends to `neighbors[i]`. O(n + links).
    package init(_ neighbors: [[NodeID]]) {
        var (starts, targets) = ([0], [Int32]())
        targets.reserveCapacity(neighbors.reduce(0) { $0 + $1.count })
        for list in neighbors {
            targets += list.lazy.map { $0.rawValue }
            starts.append(targets.count)
        }
        self.init(starts: starts, targets: targets)
    }

    init(_ graph: CompactGraph) { self.init(starts: graph.starts, targets: graph.targets) }

    private init(starts: [Int], targets: [Int32]) {
        (self.starts, self.targets) = (starts, targets)
        parents = [Int32](repeating: -1, count: starts.count - 1)
        queue = parents
    }

    /// Searches from `origin`, which must be in the graph. O(n + links).
    @discardableResult
    package mutating func run(from origin: NodeID) -> Reach {
        for node in parents.indices { parents[node] = -1 }
        (queue[0], parents[origin.index]) = (origin.rawValue, origin.rawValue)
        var (head, tail, hops, total) = (0, 1, 0, 0)
        while head < tail, tail < queue.count {
            let levelEnd = tail
            while head < levelEnd {
                let node = queue[head]
                var index = starts[Int(node)]
                let end = starts[Int(node) + 1]
                while index < end {
                    let other = targets[index]
                    index += 1
                    if parents[Int(other)] >= 0 { continue }
                    parents[Int(other)] = node
                    queue[tail] = other
                    tail += 1
                }
                head += 1
            }
            if tail > levelEnd { hops += 1 }
            total += hops * (tail - levelEnd)
        }
        reachedCount = tail
        return Reach(
            origin: origin, farthest: NodeID(Int(queue[tail - 1])), hopCount: hops,
            totalHopCount: total, isComplete: tail == queue.count)
    }

    /// Returns true if the latest search reached `node`.
    package func hasReached(_ node: NodeID) -> Bool { parents[node.index] >= 0 }

    /// The lowest node that the latest search did not reach; nil if it reached all. O(n).
    var firstUnreached: NodeID? { parents.firstIndex(of: -1).map(NodeID.init) }

    /// Returns the number of hops from the latest origin to `node`; nil if there is no path.
    /// O(hops).
    package func hopCount(to node: NodeID) -> Int? {
        guard parents[node.index] >= 0 else { return nil }
        var (node, count) = (node.index, 0)
        while parents[node] != node { (node, count) = (Int(parents[node]), count + 1) }
        return count
    }

    /// The number of messages when a value floods from the latest origin over equal latencies: each
    /// node sends to all neighbours but the node from which it has the value. O(links).
    package var floodMessageCount: Int {
        var count = 0
        for node in queue[..<reachedCount] {
            let source = node == queue[0] ? -1 : parents[Int(node)]
            count += targets[starts[Int(node)]..<starts[Int(node) + 1]].count { $0 != source }
        }
        return count
    }
}
