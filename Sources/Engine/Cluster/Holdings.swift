/// The values that each node of a cluster holds: a bit matrix of values and nodes.
///
/// A word holds 64 values of one node, and the words of all nodes are contiguous. A spreading value
/// therefore touches little memory, which keeps it in the cache.
struct Holdings: Hashable, Sendable {
    private let nodeCount: Int
    /// Bit b of word w * `nodeCount` + i is value 64 * w + b at node i.
    private var words: [UInt64] = []

    /// Creates the table of a cluster whose nodes hold nothing.
    init(nodeCount: Int) {
        self.nodeCount = nodeCount
    }

    /// True if `node` holds `value`.
    @inline(__always)
    func contains(_ value: ValueID, at node: NodeID) -> Bool {
        let index = index(of: value, at: node)
        return index < words.count && words[index] & Self.bit(of: value) != 0
    }

    /// The position of one value: the index of its word for node 0, and its bit in each word.
    struct Row {
        fileprivate let start: Int
        fileprivate let bit: UInt64

        static let none = Row(start: 0, bit: 0)
    }

    /// Returns the row of `value`, which some node must have held.
    @inline(__always)
    func row(of value: ValueID) -> Row {
        Row(start: index(of: value, at: NodeID(0)), bit: Self.bit(of: value))
    }

    /// Adds the value of `row` to `node`; returns true if the node did not hold it.
    @inline(__always)
    mutating func insert(_ row: Row, at node: NodeID) -> Bool {
        let index = row.start + node.index
        if words[index] & row.bit != 0 { return false }
        words[index] |= row.bit
        return true
    }

    /// Adds `value` to `node`; returns true if the node did not hold it.
    @inline(__always)
    mutating func insert(_ value: ValueID, at node: NodeID) -> Bool {
        let index = index(of: value, at: node)
        let bit = Self.bit(of: value)
        if index >= words.count { grow(to: value) } else if words[index] & bit != 0 { return false }
        words[index] |= bit
        return true
    }

    /// Returns the nodes that hold `value`. O(nodes).
    func holders(of value: ValueID) -> NodeSet {
        let row = row(of: value)
        guard row.start < words.count else { return NodeSet() }
        let column = words[row.start..<(row.start + nodeCount)]
        let shift = UInt64(value.index & 63)
        let words = stride(from: column.startIndex, to: column.endIndex, by: 64).map { start in
            column[start...].prefix(64).reversed().reduce(0) { $0 << 1 | ($1 >> shift & 1) }
        }
        return NodeSet(BitSet(words: words))
    }

    /// Returns the values that `node` holds. O(values / 64).
    func values(at node: NodeID) -> ValueSet {
        if words.count == nodeCount { return ValueSet(BitSet(word: words[node.index])) }
        let indices = stride(from: node.index, to: words.count, by: nodeCount)
        return ValueSet(BitSet(words: indices.map { words[$0] }))
    }

    /// Removes all values of `nodes`. O(values / 64) for each.
    mutating func clear(_ nodes: NodeSet) {
        for node in nodes {
            for index in stride(from: node.index, to: words.count, by: nodeCount) {
                words[index] = 0
            }
        }
    }

    @inline(never)
    private mutating func grow(to value: ValueID) {
        let count = (value.index >> 6 + 1) * nodeCount
        words.append(contentsOf: repeatElement(0, count: count - words.count))
    }

    @inline(__always)
    private func index(of value: ValueID, at node: NodeID) -> Int {
        (value.index >> 6) * nodeCount + node.index
    }

    @inline(__always)
    private static func bit(of value: ValueID) -> UInt64 { 1 << UInt64(value.index & 63) }
}
