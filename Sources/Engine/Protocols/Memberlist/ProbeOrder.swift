/// The order in which a `SWIMNode` probes the nodes: a random permutation in constant memory.
///
/// A cipher maps different numbers to different numbers, so encrypting the positions 0, 1, 2, …
/// yields each node once. A new key gives a new order.
///
/// The cipher is a four-round Feistel network (Luby and Rackoff, "How to construct pseudorandom
/// permutations", 1988) with cycle walking: it is repeated until the result is a valid node (Black
/// and Rogaway, "Ciphers with arbitrary finite domains", 2002).
struct ProbeOrder: Sendable {
    private let nodeCount: Int
    private let key: UInt64
    /// The number of bits in each half of the cipher's block.
    private let width: Int

    init(nodeCount: Int, key: UInt64) {
        self.nodeCount = nodeCount
        self.key = key

        let bitsOfHighestID = Int.bitWidth - (nodeCount - 1).leadingZeroBitCount
        width = max(1, (bitsOfHighestID + 1) / 2)
    }

    /// The node at `index`, which is in 0..<`nodeCount`.
    subscript(index: Int) -> NodeID {
        var number = index
        repeat { number = encrypt(number) } while number >= nodeCount
        return NodeID(number)
    }

    private func encrypt(_ number: Int) -> Int {
        let mask = (1 << width) - 1
        var left = number >> width
        var right = number & mask

        // Each round mixes a hash of the right half into the left half, and swaps the halves.
        for round in 0..<4 {
            var noise = RandomStream(state: key &+ UInt64((round << 32) | right))
            let hash = Int(truncatingIfNeeded: noise.next()) & mask
            (left, right) = (right, left ^ hash)
        }
        return (left << width) | right
    }
}
