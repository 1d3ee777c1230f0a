/// The order in which Clojure iterates over a hash set of lists.
///
/// Maelstrom's checker, which is written in Clojure, takes the longest list that was read from a
/// key as the true order of the key's elements. In a tie, such as `[1, 2]` and `[2, 1]`, it takes
/// the list that comes last in a hash set. To reach the same verdict, we must choose the same list.
struct ClojureHashOrder: Comparable {
    /// The list's hash in groups of five bits, lowest first. The set is a trie, in which each group
    /// selects a branch, so these are the path to the list.
    private let branches: [UInt32]

    init(_ list: some Collection<Int>) {
        // Clojure's hash of an ordered collection.
        var combined: UInt32 = 1
        for element in list { combined = combined &* 31 &+ Self.hash(of: element) }
        let length = UInt32(truncatingIfNeeded: list.count)
        let hash = Self.finalMix(Self.mixHash(0, combined), length: length)

        branches = stride(from: 0, to: 32, by: 5).map { shift in (hash >> UInt32(shift)) & 0b11111 }
    }

    static func < (left: ClojureHashOrder, right: ClojureHashOrder) -> Bool {
        left.branches.lexicographicallyPrecedes(right.branches)
    }

    // MARK: MurmurHash3, by Austin Appleby, for 32 bits

    /// Returns Clojure's hash of a 64-bit integer (8 bytes), which is 0 for 0.
    private static func hash(of number: Int) -> UInt32 {
        guard number != 0 else { return 0 }

        let lowWord = UInt32(truncatingIfNeeded: number)
        let highWord = UInt32(truncatingIfNeeded: number >> 32)
        return finalMix(mixHash(mixHash(0, lowWord), highWord), length: 8)
    }

    private static func mixHash(_ hash: UInt32, _ word: UInt32) -> UInt32 {
        let word = rotated(word &* 0xCC9E_2D51, by: 15) &* 0x1B87_3593
        return rotated(hash ^ word, by: 13) &* 5 &+ 0xE654_6B64
    }

    private static func rotated(_ word: UInt32, by count: UInt32) -> UInt32 {
        (word << count) | (word >> (32 - count))
    }

    private static func finalMix(_ hash: UInt32, length: UInt32) -> UInt32 {
        var hash = hash ^ length
        hash = (hash ^ (hash >> 16)) &* 0x85EB_CA6B
        hash = (hash ^ (hash >> 13)) &* 0xC2B2_AE35
        return hash ^ (hash >> 16)
    }
}
