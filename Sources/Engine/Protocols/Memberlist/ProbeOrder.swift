/// A random permutation of the nodes in constant memory.
///
/// It is a four-round Feistel cipher (Luby and Rackoff, "How to construct pseudorandom
/// permutations", 1988) with cycle walking: the cipher is repeated until the result is a valid node
/// (Black and Rogaway, "Ciphers with arbitrary finite domains", 2002).
struct ProbeOrder: Sendable {
    private let nodeCount: Int
    private let key: UInt64
    /// The number of bits in each half of the cipher's block.
    private let width: Int

    init(nodeCount: Int, key: UInt64) {
        (self.nodeCount, self.key) = (nodeCount, key)
        width = max(1, (Int.bitWidth - (nodeCount - 1).leadingZeroBitCount + 1) / 2)
    }

    /// The node at `index`, which is in 0..<`nodeCount`.
    subscript(index: Int) -> NodeID {
        var number = index
        repeat { number = encrypt(number) } while number >= nodeCount
        return NodeID(number)
    }

    private func encrypt(_ number: Int) -> Int {
        let mask = 1 << width - 1
        var (left, right) = (number >> width, number & mask)
        for round in 0..<4 {
            var noise = RandomStream(state: key &+ UInt64(round << 32 | right))
            (left, right) = (right, left ^ Int(truncatingIfNeeded: noise.next()) & mask)
        }
        return left << width | right
    }
}
