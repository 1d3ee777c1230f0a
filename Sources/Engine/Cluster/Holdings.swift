/// The values that each node of a cluster holds: a bit matrix of values and nodes.
///
/// The simulation keeps one for the whole cluster. A word holds 64 values of one node, and the
/// words of all nodes for the same values form a block. With three nodes, `words` is:
///
///     │ n0  n1  n2  │ n0  n1  n2    │ …
///     │ values 0-63 │ values 64-127 │
///
/// A spreading value thus touches only one block, which keeps it in the cache. Blocks are added
/// when a value first needs them.
///
/// In the code, `value.index >> 6` (the quotient by 64) is a value's block, and `value.index & 63`
/// (the remainder) is its bit.
struct Holdings: Hashable, Sendable {
    private let nodeCount: Int
    private var words: [UInt64] = []

    init(nodeCount: Int) {
        self.nodeCount = nodeCount
    }

    @inline(__always)
    func contains(_ value: ValueID, at node: NodeID) -> Bool {
        let wordIndex = wordIndex(of: value, at: node)
        return wordIndex < words.count && words[wordIndex] & Self.bit(of: value) != 0
    }

    /// The place of one value's bits in `words`. A loop that delivers one value to many nodes
    /// computes it only once.
    struct Row {
        /// The index in `words` at which the value's block starts.
        fileprivate let start: Int
        fileprivate let bit: UInt64

        /// A placeholder, for a variable that has no row yet.
        static let none = Row(start: 0, bit: 0)
    }

    /// Returns the row of `value`. Its block may not exist yet if no node has held the value.
    @inline(__always)
    func row(of value: ValueID) -> Row {
        Row(start: wordIndex(of: value, at: NodeID(0)), bit: Self.bit(of: value))
    }

    /// Adds the value of `row` to `node`; returns true if the node did not hold it. This adds no
    /// block, so some node must have held the value before.
    @inline(__always)
    mutating func insert(_ row: Row, at node: NodeID) -> Bool {
        let wordIndex = row.start + node.index
        if words[wordIndex] & row.bit != 0 { return false }
        words[wordIndex] |= row.bit
        return true
    }

    /// Adds `value` to `node`; returns true if the node did not hold it.
    @inline(__always)
    mutating func insert(_ value: ValueID, at node: NodeID) -> Bool {
        let wordIndex = wordIndex(of: value, at: node)
        let bit = Self.bit(of: value)
        if wordIndex >= words.count {
            grow(to: value)
        } else if words[wordIndex] & bit != 0 {
            return false
        }
        words[wordIndex] |= bit
        return true
    }

    /// Returns the nodes that hold `value`. O(nodes).
    func holders(of value: ValueID) -> NodeSet {
        let row = row(of: value)
        guard row.start < words.count else { return NodeSet() }
        let block = words[row.start..<(row.start + nodeCount)]
        let shift = UInt64(value.index & 63)

        // Take the value's bit from each node's word, and pack the bits of 64 nodes into one word.
        // The last node goes in first, so that the first ends up in the lowest bit.
        let holderWords = stride(from: block.startIndex, to: block.endIndex, by: 64).map { start in
            block[start...].prefix(64).reversed().reduce(0) { packed, word in
                (packed << 1) | ((word >> shift) & 1)
            }
        }
        return NodeSet(BitSet(words: holderWords))
    }

    /// Returns the values that `node` holds. O(values / 64).
    func values(at node: NodeID) -> ValueSet {
        // The values of a single block fit into one word, for which the set needs no array.
        let hasSingleBlock = words.count == nodeCount
        if hasSingleBlock { return ValueSet(BitSet(word: words[node.index])) }

        let indices = stride(from: node.index, to: words.count, by: nodeCount)
        return ValueSet(BitSet(words: indices.map { words[$0] }))
    }

    /// Removes all values of `nodes`. O(values / 64) for each.
    mutating func clear(_ nodes: NodeSet) {
        for node in nodes {
            for wordIndex in stride(from: node.index, to: words.count, by: nodeCount) {
                words[wordIndex] = 0
            }
        }
    }

    /// Adds empty blocks, up to and including that of `value`.
    @inline(never)
    private mutating func grow(to value: ValueID) {
        let blockCount = (value.index >> 6) + 1
        words.append(contentsOf: repeatElement(0, count: blockCount * nodeCount - words.count))
    }

    @inline(__always)
    private func wordIndex(of value: ValueID, at node: NodeID) -> Int {
        (value.index >> 6) * nodeCount + node.index
    }

    @inline(__always)
    private static func bit(of value: ValueID) -> UInt64 { 1 << UInt64(value.index & 63) }
}
