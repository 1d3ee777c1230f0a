/// The ways in which Maelstrom's nemesis partitions a cluster, with Maelstrom's names.
public enum PartitionKind: String, CaseIterable, Hashable, Sendable {
    /// One random node is cut off from the rest.
    case one
    /// Fewer than a third of the nodes, drawn at random, are cut off.
    case minorityThird = "minority-third"
    /// Two random halves are cut off from each other; the smaller has floor(n/2) nodes.
    case majority
    /// Every node still receives from a majority of the nodes, but the nodes have different,
    /// overlapping majorities. No group is cut off from the rest.
    case majoritiesRing = "majorities-ring"

    /// The largest cluster that can be partitioned in this way.
    ///
    /// Only the ring has a limit. It stores a set of nodes for every node, so its memory grows with
    /// the square of the cluster's size. The other kinds store a few sets in all.
    public var largestNodeCount: Int { self == .majoritiesRing ? 5_000 : .max }

    /// The largest cluster that gets an `exactRing`. Larger clusters get a `stochasticRing`, as in
    /// Jepsen, the library on which Maelstrom is built.
    private static let largestExactRing = 5

    /// Returns the kinds that apply to a cluster of `nodeCount` nodes, in the order of `allCases`.
    public static func kinds(nodeCount: Int) -> [PartitionKind] {
        allCases.filter { nodeCount <= $0.largestNodeCount }
    }

    func blockedLinks(nodeCount: Int, random: inout RandomStream) -> BlockedLinks {
        var nodes = (0..<nodeCount).map(NodeID.init)
        random.shuffle(&nodes)

        func cutOffFirst(_ count: Int) -> BlockedLinks {
            .between(nodes.prefix(count), nodes.dropFirst(count), nodeCount: nodeCount)
        }

        switch self {
        case .one: return cutOffFirst(1)
        case .minorityThird: return cutOffFirst((nodeCount - 1) / 3)
        case .majority: return cutOffFirst(nodeCount / 2)
        case .majoritiesRing:
            // Entry i holds the nodes that node i still receives from.
            let audible =
                nodeCount <= Self.largestExactRing
                ? Self.exactRing(shuffled: nodes)
                : Self.stochasticRing(nodeCount: nodeCount, random: &random)
            return .allBut(audible)
        }
    }

    /// Returns the nodes that each node receives from, entry i for node i.
    ///
    /// The nodes form a ring in the given order, and each receives from a window of the ring around
    /// itself, of the size of a majority. In the ring n3 n0 n4 n1 n2, for example, n0 receives from
    /// n3, n0 and n4.
    private static func exactRing(shuffled nodes: [NodeID]) -> [NodeSet] {
        let majority = nodes.count / 2 + 1
        var audible = [NodeSet](repeating: NodeSet(), count: nodes.count)
        for start in nodes.indices {
            let window = (start..<start + majority).map { nodes[$0 % nodes.count] }
            let middleNode = window[majority / 2]
            audible[middleNode.index] = NodeSet(window)
        }
        return audible
    }

    /// Returns the nodes that each node receives from, entry i for node i. The relation is
    /// symmetric.
    ///
    /// This is Jepsen's algorithm: while the least connected node lacks a majority, connect it to
    /// the least connected node that it is not yet connected to. Ties are broken at random. O(n²)
    /// on average.
    private static func stochasticRing(nodeCount: Int, random: inout RandomStream) -> [NodeSet] {
        let majority = nodeCount / 2 + 1
        var audible = (0..<nodeCount).map { NodeSet([NodeID($0)]) }
        var connections = ConnectionCounts(nodeCount: nodeCount)
        while connections.lowest < majority {
            let node = connections.randomLowest(using: &random)
            let partner = connections.randomLowest(using: &random) { candidate in
                !audible[node.index].contains(candidate)
            }
            // `node` lacks a majority, so there is a node to which it is not connected yet.
            guard let partner else { return audible }

            audible[node.index].insert(partner)
            audible[partner.index].insert(node)
            connections.increment(node)
            connections.increment(partner)
        }
        return audible
    }
}

/// The nodes, grouped by their number of connections, each node's connection to itself included.
/// This lets `stochasticRing` find a least connected node without a search.
private struct ConnectionCounts {
    /// Entry c holds the nodes with c connections, in arbitrary order.
    private var buckets: [[NodeID]]
    /// Entry i is the number of connections of node i.
    private var counts: [Int]
    /// Entry i is the index of node i within its bucket.
    private var positions: [Int]
    private(set) var lowest = 1

    init(nodeCount: Int) {
        // A node has at most `nodeCount` connections. The spare bucket lets `buckets[1]` exist even
        // without nodes.
        buckets = Array(repeating: [], count: nodeCount + 2)

        // At first, each node has one connection: to itself.
        buckets[1] = (0..<nodeCount).map(NodeID.init)
        counts = Array(repeating: 1, count: nodeCount)
        positions = Array(0..<nodeCount)
    }

    func randomLowest(using random: inout RandomStream) -> NodeID {
        buckets[lowest][random.integer(below: buckets[lowest].count)]
    }

    /// Returns a random eligible node with the fewest connections; nil if no node is eligible.
    func randomLowest(
        using random: inout RandomStream, where isEligible: (NodeID) -> Bool
    ) -> NodeID? {
        for bucket in buckets[lowest...] where !bucket.isEmpty {
            // Search the bucket once around, from a random position.
            let start = random.integer(below: bucket.count)
            if let node = bucket[start...].first(where: isEligible)
                ?? bucket[..<start].first(where: isEligible)
            {
                return node
            }
        }
        return nil
    }

    /// Counts a new connection of `node`. Amortized O(1).
    mutating func increment(_ node: NodeID) {
        let count = counts[node.index]

        // Remove the node from its bucket, by moving the last node of the bucket into its place.
        if let last = buckets[count].popLast(), last != node {
            buckets[count][positions[node.index]] = last
            positions[last.index] = positions[node.index]
        }

        counts[node.index] = count + 1
        positions[node.index] = buckets[count + 1].count
        buckets[count + 1].append(node)

        while buckets[lowest].isEmpty { lowest += 1 }
    }
}
