/// The directed links over which no message passes; never includes a node's link to itself.
///
/// In most partitions, many destinations are cut off from the same sources, so they share one set
/// of sources, which saves memory. For example, if n0 and n1 are cut off from n2 and n3:
///
///     destination       n0        n1        n2        n3
///     blocked sources   {n2, n3}  {n2, n3}  {n0, n1}  {n0, n1}
public struct BlockedLinks: Hashable, Sendable {
    /// The sets of blocked sources. A set may contain a destination that refers to it, but that
    /// destination still receives its own messages.
    private(set) var sourceSets: [NodeSet] = []
    /// Entry i is the index in `sourceSets` of the sources that are blocked towards node i, or
    /// `noSourceSet`. The array is empty if nothing is blocked.
    private(set) var sourceSetIndex: [Int32] = []
    /// The side of each node, as returned by `sides(nodeCount:)`; empty if all are on one side.
    private var sideOfNode: [Int] = []

    /// The entry of `sourceSetIndex` for a node that receives from all nodes.
    private static let noSourceSet: Int32 = -1

    /// No blocked links.
    public static let none = BlockedLinks()

    /// True if no link is blocked.
    public var isEmpty: Bool { sourceSetIndex.isEmpty }

    /// True if the nodes fall into several sides, as defined at `sides(nodeCount:)`.
    package var separatesNodes: Bool { !sideOfNode.isEmpty }

    /// True if messages from `source` to `destination` are dropped.
    public func contains(from source: NodeID, to destination: NodeID) -> Bool {
        // There is no entry if nothing is blocked, or if the destination is a service. Services are
        // numbered after the nodes, and are never cut off.
        guard destination.index < sourceSetIndex.count else { return false }
        let index = sourceSetIndex[destination.index]
        let hasBlockedSources = index > Self.noSourceSet
        return hasBlockedSources && sourceSets[Int(index)].contains(source) && source != destination
    }

    func includes(_ other: BlockedLinks) -> Bool {
        other.sourceSetIndex.indices.allSatisfy { index in
            let destination = NodeID(index)
            var open = other.sources(towards: destination).subtracting(
                sources(towards: destination))
            open.remove(destination)
            return open.isEmpty
        }
    }

    private func sources(towards destination: NodeID) -> NodeSet {
        guard destination.index < sourceSetIndex.count else { return NodeSet() }
        let index = sourceSetIndex[destination.index]
        return index == Self.noSourceSet ? NodeSet() : sourceSets[Int(index)]
    }

    /// The blocked links as pairs of sets. Nothing passes from any of a pair's sources to any of
    /// its destinations, except what a node sends to itself. No destination is in two pairs.
    public var pairs: [(sources: NodeSet, destinations: NodeSet)] {
        var destinations = sourceSets.map { _ in NodeSet() }
        for (node, index) in sourceSetIndex.enumerated() where index != Self.noSourceSet {
            destinations[Int(index)].insert(NodeID(node))
        }
        return zip(sourceSets, destinations)
            .map { (sources: $0, destinations: $1) }
            .filter { !$0.destinations.isEmpty }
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

    /// Returns the links to block so that node i receives only from the nodes in `audible[i]`.
    ///
    /// The sides are not computed, so all nodes count as one side. That is right for
    /// `PartitionKind.majoritiesRing`, in which all nodes still reach each other through others.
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

        // A node is cut off from one of three sets, depending on its role in the group.
        let sets = [sources, destinations, sources.union(destinations)]
        let fromSources = SourceSet(at: 0, in: sets)
        let fromDestinations = SourceSet(at: 1, in: sets)
        let fromBoth = SourceSet(at: 2, in: sets)

        // A destination no longer receives from the sources. If the cut is mutual, a source no
        // longer receives from the destinations either, and a node that is both loses both sets.
        let indices = (0..<nodeCount).map(NodeID.init).map { node -> Int32 in
            let isDestination = destinations.contains(node)
            let isMutualSource = group.isMutual && sources.contains(node)
            return switch (isDestination, isMutualSource) {
            case (true, false): fromSources.entry(for: node)
            case (false, true): fromDestinations.entry(for: node)
            case (true, true): fromBoth.entry(for: node)
            case (false, false): Self.noSourceSet
            }
        }

        let blocksAnyLink = indices.contains { $0 != Self.noSourceSet }
        guard blocksAnyLink else { return }
        sourceSets = sets
        sourceSetIndex = indices
        findSides()
    }

    /// One of the `sourceSets`, with its size and its index among them.
    private struct SourceSet {
        let nodes: NodeSet
        let count: Int
        let index: Int32

        init(at index: Int, in sets: [NodeSet]) {
            nodes = sets[index]
            count = sets[index].count
            self.index = Int32(index)
        }

        /// Returns the entry of `sourceSetIndex` that cuts `node` off from this set. A node's link
        /// to itself is never blocked, so a set without any other node blocks nothing.
        func entry(for node: NodeID) -> Int32 {
            let otherCount = nodes.contains(node) ? count - 1 : count
            return otherCount > 0 ? index : BlockedLinks.noSourceSet
        }
    }

    // MARK: Unions of cuts

    /// Returns the links that any of `cuts` blocks. O(cuts x nodes), plus a `PartitionSideSearch`.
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
        // Each pair of source sets is united once. `indexOfPair` holds the index of the result.
        let noSet = Self.noSourceSet
        var indexOfPair = [IndexPair(left: noSet, right: noSet): noSet]
        merged.sourceSetIndex = zip(sourceSetIndex, other.sourceSetIndex).map { left, right in
            let pair = IndexPair(left: left, right: right)
            if let index = indexOfPair[pair] { return index }

            let leftSet = left == noSet ? NodeSet() : sourceSets[Int(left)]
            let rightSet = right == noSet ? NodeSet() : other.sourceSets[Int(right)]
            let index = Int32(merged.sourceSets.count)
            merged.sourceSets.append(leftSet.union(rightSet))
            indexOfPair[pair] = index
            return index
        }
        return merged
    }

    private mutating func findSides() {
        let sides = PartitionSideSearch(sourceSets: sourceSets, sourceSetIndex: sourceSetIndex)
            .sides
        let hasSeveralSides = sides.contains { $0 > 0 }
        sideOfNode = hasSeveralSides ? sides : []
    }
}
