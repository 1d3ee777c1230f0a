/// A breadth-first search along the directions of links, which reuses its memory for each origin.
///
/// Create it once for a graph, and call `run(from:)` for each origin. The other members answer
/// questions about the latest run.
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

    /// The links in compressed sparse row format, as in `CompactGraph`: node i sends to
    /// `targets[starts[i]..<starts[i + 1]]`.
    private let starts: [Int]
    private let targets: [Int32]
    /// The first `reachedCount` entries are the nodes of the latest search, in the order in which
    /// it reached them. The array has room for all nodes, and never changes its size.
    private var queue: [Int32]
    package private(set) var reachedCount = 0
    /// Entry i is the node from which the latest search reached node i; `noNode` if it did not
    /// reach node i. The origin is its own parent.
    private var parents: [Int32]

    /// A number that no node has.
    private static var noNode: Int32 { -1 }

    /// Creates a search of the graph in which node i sends to `neighbors[i]`. O(n + links).
    package init(_ neighbors: [[NodeID]]) {
        var starts = [0]
        var targets: [Int32] = []
        targets.reserveCapacity(neighbors.reduce(0) { $0 + $1.count })
        for list in neighbors {
            targets += list.lazy.map { $0.rawValue }
            starts.append(targets.count)
        }
        self.init(starts: starts, targets: targets)
    }

    init(_ graph: CompactGraph) { self.init(starts: graph.starts, targets: graph.targets) }

    private init(starts: [Int], targets: [Int32]) {
        self.starts = starts
        self.targets = targets
        let nodeCount = starts.count - 1
        parents = [Int32](repeating: Self.noNode, count: nodeCount)
        queue = [Int32](repeating: Self.noNode, count: nodeCount)
    }

    /// Searches from `origin`, which must be in the graph. O(n + links).
    @discardableResult
    package mutating func run(from origin: NodeID) -> Reach {
        for node in parents.indices { parents[node] = Self.noNode }
        queue[0] = origin.rawValue
        parents[origin.index] = origin.rawValue

        // `queue[head..<tail]` holds the nodes that are reached, but whose links are still to
        // follow. The search ends when there are none, or early when all nodes are in the queue.
        var head = 0
        var tail = 1
        var hops = 0
        var totalHops = 0
        while head < tail, tail < queue.count {
            // Follow the links of one level: the nodes that are `hops` away from the origin.
            let levelEnd = tail
            while head < levelEnd {
                let node = queue[head]
                var index = starts[Int(node)]
                let end = starts[Int(node) + 1]
                while index < end {
                    let other = targets[index]
                    index += 1
                    let isReached = parents[Int(other)] >= 0
                    if isReached { continue }
                    parents[Int(other)] = node
                    queue[tail] = other
                    tail += 1
                }
                head += 1
            }

            // The nodes that were added form the next level.
            if tail > levelEnd { hops += 1 }
            totalHops += hops * (tail - levelEnd)
        }

        reachedCount = tail
        return Reach(
            origin: origin, farthest: NodeID(Int(queue[tail - 1])), hopCount: hops,
            totalHopCount: totalHops, isComplete: tail == queue.count)
    }

    /// Returns true if the latest search reached `node`.
    package func hasReached(_ node: NodeID) -> Bool { parents[node.index] >= 0 }

    /// The lowest node that the latest search did not reach; nil if it reached all. O(n).
    var firstUnreached: NodeID? { parents.firstIndex(of: Self.noNode).map(NodeID.init) }

    /// Returns the number of hops from the latest origin to `node`; nil if there is no path.
    /// O(hops).
    package func hopCount(to node: NodeID) -> Int? {
        guard hasReached(node) else { return nil }

        // Walk back to the origin, which is its own parent.
        var current = node.index
        var count = 0
        while parents[current] != current {
            current = Int(parents[current])
            count += 1
        }
        return count
    }

    /// The number of messages when a value floods from the latest origin over equal latencies: each
    /// node sends to all neighbours but the node from which it has the value. O(links).
    package var floodMessageCount: Int {
        var count = 0
        for node in queue[..<reachedCount] {
            // The origin has the value from no node, so it sends to all its neighbours.
            let isOrigin = node == queue[0]
            let source = isOrigin ? Self.noNode : parents[Int(node)]
            let neighbors = targets[starts[Int(node)]..<starts[Int(node) + 1]]
            count += neighbors.count { $0 != source }
        }
        return count
    }
}
