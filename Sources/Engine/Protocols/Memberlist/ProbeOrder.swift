/// The order in which a `SWIMNode` probes the nodes: a random permutation in constant memory.
///
/// A cipher maps different numbers to different numbers, so encrypting the positions 0, 1, 2, …
/// yields each node once. A new key gives a new order.
///
/// The cipher is a four-round Feistel network (Luby and Rackoff, "How to construct pseudorandom
/// permutations", 1988). It permutes all numbers with a certain even number of bits: for 10 nodes,
/// the numbers 0...15. A result that is too high for a node is encrypted again, until it is in
/// range. This "cycle walking" still yields each node once (Black and Rogaway, "Ciphers with
/// arbitrary finite domains", 2002).
struct ProbeOrder: Sendable {
    private static let roundCount = 4

    private let nodeCount: Int
    private let key: UInt64
    /// The number of bits in the left half, and in the right half, of a number to be encrypted.
    private let halfWidth: Int

    init(nodeCount: Int, key: UInt64) {
        self.nodeCount = nodeCount
        self.key = key

        let bitsOfHighestID = Int.bitWidth - (nodeCount - 1).leadingZeroBitCount
        // Round up, so that the two halves together can hold every ID.
        halfWidth = max(1, (bitsOfHighestID + 1) / 2)
    }

    /// The node at `index`, which is in 0..<`nodeCount`.
    subscript(index: Int) -> NodeID {
        var number = index
        repeat { number = encrypt(number) } while number >= nodeCount
        return NodeID(number)
    }

    private func encrypt(_ number: Int) -> Int {
        let mask = (1 << halfWidth) - 1
        var left = number >> halfWidth
        var right = number & mask

        // Each round mixes a hash of the right half into the left half, and swaps the halves.
        for round in 0..<Self.roundCount {
            // The hash is the first draw of a generator seeded with key, round and right half.
            var generator = RandomStream(state: key &+ UInt64((round << 32) | right))
            let hash = Int(truncatingIfNeeded: generator.next()) & mask
            (left, right) = (right, left ^ hash)
        }
        return (left << halfWidth) | right
    }
}
