/// A set of nodes, with one bit for each, in ascending order.
public struct NodeSet: Hashable, Sendable, Sequence {
    /// An iterator over the nodes in ascending order.
    public struct Iterator: IteratorProtocol {
        fileprivate var numbers: BitSet.Iterator

        /// Returns the next node; nil after the last node.
        public mutating func next() -> NodeID? { numbers.next().map(NodeID.init) }
    }

    private var bits = BitSet()

    /// Creates an empty set.
    public init() {}

    /// Creates a set of `nodes`.
    public init(_ nodes: some Sequence<NodeID>) {
        for node in nodes { insert(node) }
    }

    init(_ bits: BitSet) { self.bits = bits }

    /// The number of nodes in the set. O(highest index / 64).
    public var count: Int { bits.count }

    /// True if the set is empty.
    public var isEmpty: Bool { bits.isEmpty }

    /// True if the set contains `node`.
    public func contains(_ node: NodeID) -> Bool { bits.contains(node.index) }

    /// Adds `node`.
    public mutating func insert(_ node: NodeID) { _ = bits.insert(node.index) }

    /// Removes `node` if the set contains it.
    public mutating func remove(_ node: NodeID) { bits.remove(node.index) }

    /// Returns the nodes that are in this set or in `other`.
    public func union(_ other: NodeSet) -> NodeSet { NodeSet(bits.combined(other.bits, |)) }

    /// Returns the nodes that are in this set and in `other`.
    public func intersection(_ other: NodeSet) -> NodeSet { NodeSet(bits.combined(other.bits, &)) }

    /// Returns the nodes that are in this set, but not in `other`.
    package func subtracting(_ other: NodeSet) -> NodeSet {
        NodeSet(bits.combined(other.bits) { $0 & ~$1 })
    }

    /// Returns the nodes 0..<`nodeCount` that are not in this set.
    public func complement(nodeCount: Int) -> NodeSet {
        let allNodes = NodeSet(BitSet(below: nodeCount))
        return allNodes.subtracting(self)
    }

    /// Returns an iterator over the nodes in ascending order.
    public func makeIterator() -> Iterator { Iterator(numbers: BitSet.Iterator(bits)) }
}
