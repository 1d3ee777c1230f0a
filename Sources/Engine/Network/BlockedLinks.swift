/// The directed links over which no message passes; never includes a node's link to itself.
///
/// Most destinations of a partition are cut off from the same sources, so each destination refers
/// to one of a few shared source sets. Memory grows with the number of different sets, not with the
/// number of links. For example, if n0 and n1 are cut off from n2 and n3:
///
///     destination       n0        n1        n2        n3
///     blocked sources   {n2, n3}  {n2, n3}  {n0, n1}  {n0, n1}
public struct BlockedLinks: Hashable, Sendable {
    /// The sets of blocked sources. A destination that is in its own set still reaches itself.
    private(set) var sourceSets: [NodeSet] = []
    /// `sourceSetIndex[i]` is the index of the source set that is blocked towards node i; -1 for
    /// none. Empty if nothing is blocked.
    private(set) var sourceSetIndex: [Int32] = []
    /// The side of each node, as returned by `sides(nodeCount:)`; empty if all are on one side.
    private var sideOfNode: [Int] = []

    /// No blocked links.
    public static let none = BlockedLinks()

    /// True if no link is blocked.
    public var isEmpty: Bool { sourceSetIndex.isEmpty }

    /// True if there are several `sides`.
    var separatesNodes: Bool { !sideOfNode.isEmpty }

    /// True if messages from `source` to `destination` are dropped.
    public func contains(from source: NodeID, to destination: NodeID) -> Bool {
        // Services come after the nodes, and are never cut off.
        guard destination.index < sourceSetIndex.count else { return false }
        let index = sourceSetIndex[destination.index]
        return index >= 0 && sourceSets[Int(index)].contains(source) && source != destination
    }

    /// The blocked links as pairs of sets. Nothing passes from any of the sources to any of the
    /// destinations, except what a node sends to itself. Each destination is in one pair.
    public var pairs: [(sources: NodeSet, destinations: NodeSet)] {
        var destinations = sourceSets.map { _ in NodeSet() }
        for (node, index) in sourceSetIndex.enumerated() where index >= 0 {
            destinations[Int(index)].insert(NodeID(node))
        }
        return zip(sourceSets, destinations).filter { !$1.isEmpty }
            .map { (sources: $0, destinations: $1) }
    }

    /// Returns the side of the partition for each of `nodeCount` nodes. Nodes are on the same side
    /// if they reach each other in both directions, directly or through other nodes.
    ///
    /// Entry i is the side of node i. Sides are numbered from 0 in order of their lowest node, so
    /// all entries are 0 if there is no partition.
    public func sides(nodeCount: Int) -> [Int] {
        sideOfNode.isEmpty ? [Int](repeating: 0, count: nodeCount) : sideOfNode
    }
}

// MARK: Cuts

extension BlockedLinks {
    /// Returns every link between two groups of nodes, in both directions.
    public static func between(
        _ left: some Sequence<NodeID>, _ right: some Sequence<NodeID>, nodeCount: Int
    ) -> BlockedLinks {
        let group = LinkGroup(
            from: .nodes(NodeSet(left)), to: .nodes(NodeSet(right)), isMutual: true)
        return BlockedLinks(group, nodeCount: nodeCount)
    }

    /// Returns every link except those from `audible[i]` to node i.
    ///
    /// `audible[i]` contains i and a majority of the nodes, so all nodes still reach each other,
    /// directly or through others.
    static func allBut(_ audible: [NodeSet]) -> BlockedLinks {
        var links = BlockedLinks()
        links.sourceSets = audible.map { $0.complement(nodeCount: audible.count) }
        links.sourceSetIndex = links.sourceSets.indices.map(Int32.init)
        return links.sourceSets.allSatisfy(\.isEmpty) ? .none : links
    }

    /// Creates the links of `group` in a cluster of `nodeCount` nodes. O(nodes).
    public init(_ group: LinkGroup, nodeCount: Int) {
        let sources = group.sources.nodes(nodeCount: nodeCount)
        let destinations = group.destinations.nodes(nodeCount: nodeCount)

        // A destination is cut off from the sources and, if the cut is mutual, a source from the
        // destinations. A node that is both is then cut off from both sets.
        let sets = [sources, destinations, sources.union(destinations)]
        let counts = sets.map(\.count)
        let indices = (0..<nodeCount).map(NodeID.init).map { node -> Int32 in
            let blocksSources = destinations.contains(node)
            let blocksDestinations = group.isMutual && sources.contains(node)
            let index: Int
            switch (blocksSources, blocksDestinations) {
            case (true, false): index = 0
            case (false, true): index = 1
            case (true, true): index = 2
            case (false, false): return -1
            }

            // A node's link to itself is never blocked, so the set must contain another node.
            let otherCount = counts[index] - (sets[index].contains(node) ? 1 : 0)
            return otherCount > 0 ? Int32(index) : -1
        }

        guard indices.contains(where: { $0 >= 0 }) else { return }
        sourceSets = sets
        sourceSetIndex = indices
        findSides()
    }

    /// Returns the links that any of `cuts` blocks. O(cuts x nodes), and O(classes²) for the
    /// classes of nodes that all cuts treat alike.
    public static func union(of cuts: [BlockedLinks]) -> BlockedLinks {
        let blocking = cuts.filter { !$0.isEmpty }
        guard let first = blocking.first else { return .none }
        if blocking.count == 1 { return first }
        var union = blocking.dropFirst().reduce(first) { $0.merged(with: $1) }
        union.findSides()
        return union
    }

    /// Returns the union with `other`, without computing its sides. Neither operand may be empty.
    /// Destinations that share a source set in both operands also share a set in the result.
    private func merged(with other: BlockedLinks) -> BlockedLinks {
        struct IndexPair: Hashable {
            let left: Int32
            let right: Int32
        }

        var merged = BlockedLinks()
        // Each pair of source sets is united once. Where neither operand has a set, there is none.
        var indexOfPair = [IndexPair(left: -1, right: -1): Int32(-1)]
        merged.sourceSetIndex = zip(sourceSetIndex, other.sourceSetIndex).map { left, right in
            let pair = IndexPair(left: left, right: right)
            if let index = indexOfPair[pair] { return index }

            let leftSet = left < 0 ? NodeSet() : sourceSets[Int(left)]
            let rightSet = right < 0 ? NodeSet() : other.sourceSets[Int(right)]
            let index = Int32(merged.sourceSets.count)
            merged.sourceSets.append(leftSet.union(rightSet))
            indexOfPair[pair] = index
            return index
        }
        return merged
    }

    /// Computes `sideOfNode` from the source sets.
    private mutating func findSides() {
        let sides = PartitionSideSearch(sourceSets: sourceSets, sourceSetIndex: sourceSetIndex)
            .sides
        sideOfNode = sides.contains { $0 > 0 } ? sides : []
    }
}
