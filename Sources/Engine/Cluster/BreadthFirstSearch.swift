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

    /// The links, as in `CompactGraph`: node i sends to `targets[starts[i]..<starts[i + 1]]`.
    private let starts: [Int]
    private let targets: [Int32]
    /// The first `reachedCount` entries are the nodes of the latest search, in the order in which
    /// it reached them. The array has room for all nodes, and never changes its size.
    private var queue: [Int32]
    package private(set) var reachedCount = 0
    /// Entry i is the node from which the latest search reached node i; `noNode` if it did not
    /// reach node i. The origin is its own parent.
    private var parents: [Int32]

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

        // The search goes level by level. A level is the range of `queue` with the nodes that are
        // `hopCount` hops from the origin, and the nodes that they reach first form the next level.
        let nodeCount = queue.count
        var level = 0..<1
        var hopCount = 0
        var totalHopCount = 0
        while level.upperBound < nodeCount {
            let nextLevel = enqueueLevel(after: level)
            if nextLevel.isEmpty { break }
            level = nextLevel
            hopCount += 1
            totalHopCount += hopCount * level.count
        }

        reachedCount = level.upperBound
        return Reach(
            origin: origin, farthest: NodeID(Int(queue[reachedCount - 1])), hopCount: hopCount,
            totalHopCount: totalHopCount, isComplete: reachedCount == nodeCount)
    }

    /// Follows the links of the nodes in `level`, the last level in `queue`, and enqueues the nodes
    /// that were not reached before. Returns their range in `queue`.
    @inline(__always)
    private mutating func enqueueLevel(after level: Range<Int>) -> Range<Int> {
        var tail = level.upperBound
        for position in level {
            let node = queue[position]
            var link = starts[Int(node)]
            let endOfLinks = starts[Int(node) + 1]
            while link < endOfLinks {
                let neighbor = targets[link]
                link += 1
                guard parents[Int(neighbor)] == Self.noNode else { continue }
                parents[Int(neighbor)] = node
                queue[tail] = neighbor
                tail += 1
            }
        }
        return level.upperBound..<tail
    }

    package func hasReached(_ node: NodeID) -> Bool { parents[node.index] != Self.noNode }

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

    /// Entry k has the nodes that are k hops from the latest origin, in the order in which the
    /// search reached them. O(n).
    package var nodesByHop: [[NodeID]] {
        var hopOfNode = [Int32](repeating: -1, count: parents.count)
        var levels: [[NodeID]] = []
        for node in queue[..<reachedCount] {
            // The origin is its own parent, and so gets hop 0.
            let hop = hopOfNode[Int(parents[Int(node)])] + 1
            hopOfNode[Int(node)] = hop
            if hop == levels.count { levels.append([]) }
            levels[Int(hop)].append(NodeID(Int(node)))
        }
        return levels
    }

    /// The number of messages when a value floods from the latest origin over equal latencies: each
    /// node sends to all neighbours but the node from which it has the value. O(links).
    package var floodMessageCount: Int {
        var count = 0
        for node in queue[..<reachedCount] {
            // The origin has the value from no node, so it sends to all its neighbours. Its entry
            // in `parents` is the origin itself, which would leave out a self-loop.
            let isOrigin = node == queue[0]
            let source = isOrigin ? Self.noNode : parents[Int(node)]
            let neighbors = targets[starts[Int(node)]..<starts[Int(node) + 1]]
            count += neighbors.count { $0 != source }
        }
        return count
    }
}
