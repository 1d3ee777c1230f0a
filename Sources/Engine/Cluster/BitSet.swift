/// A set of non-negative integers, with one bit for each.
///
/// The first 64 bits are stored inline, so that a million nodes with a few values each fit in
/// memory. Like `Holdings`, it manages its own words, because the bit set of swift-collections
/// cannot be inlined into the event loop.
struct BitSet: Hashable, Sendable {
    /// The numbers below 64: bit i is number i.
    private var low: UInt64 = 0
    /// The larger numbers: bit i of word w is number 64 * (w + 1) + i. The last word is not zero.
    private var high: [UInt64] = []

    /// The bytes that the set takes on the heap.
    var bufferBytes: Int { high.bufferBytes }

    init() {}

    /// Creates the set in which bit i of word w is number 64 * w + i.
    init(words: [UInt64]) {
        low = words.first ?? 0
        high = Array(words.dropFirst())
        trim()
    }

    /// Creates the set of all numbers below `limit`.
    init(below limit: Int) {
        self.init(words: Array(repeating: .max, count: limit >> 6) + [Self.bit(limit) - 1])
    }

    /// Creates the set of the numbers below 64 whose bits are set in `word`.
    init(word: UInt64) { low = word }

    var count: Int { high.reduce(low.nonzeroBitCount) { $0 + $1.nonzeroBitCount } }

    func count(below limit: Int) -> Int {
        let word = limit >> 6
        let part = (self[word: word] & (Self.bit(limit) - 1)).nonzeroBitCount
        guard word > 0 else { return part }
        return high.prefix(word - 1).reduce(part + low.nonzeroBitCount) { $0 + $1.nonzeroBitCount }
    }

    /// Bit i of word w is number 64 * w + i.
    var words: [UInt64] { [low] + high }

    var isEmpty: Bool { low == 0 && high.isEmpty }

    func contains(_ number: Int) -> Bool { self[word: number >> 6] & Self.bit(number) != 0 }

    /// Adds `number`; returns true if the set did not contain it.
    @inline(__always)
    mutating func insert(_ number: Int) -> Bool {
        if contains(number) { return false }
        let word = number >> 6
        if word > high.count { high += repeatElement(0, count: word - high.count) }
        if word == 0 { low |= Self.bit(number) } else { high[word - 1] |= Self.bit(number) }
        return true
    }

    mutating func remove(_ number: Int) {
        guard contains(number) else { return }
        if number < 64 {
            low ^= Self.bit(number)
        } else {
            high[number >> 6 - 1] ^= Self.bit(number)
        }
        trim()
    }

    /// Returns the result of applying `operation` to both sets word by word.
    /// O(highest number / 64).
    func combined(_ other: BitSet, _ operation: (UInt64, UInt64) -> UInt64) -> BitSet {
        var result = BitSet()
        result.low = operation(low, other.low)
        result.high = (1..<max(high.count, other.high.count) + 1).map {
            operation(self[word: $0], other[word: $0])
        }
        result.trim()
        return result
    }

    private mutating func trim() { while high.last == 0 { high.removeLast() } }

    /// The bits of the 64 numbers that start at 64 * `word`; 0 beyond the last word.
    private subscript(word word: Int) -> UInt64 {
        if word == 0 { return low }
        return word > 0 && word <= high.count ? high[word - 1] : 0
    }

    private static func bit(_ number: Int) -> UInt64 { 1 << UInt64(number & 63) }

    /// An iterator over the numbers in ascending order.
    struct Iterator {
        private let set: BitSet
        private var word = 0
        /// The bits of the current word that are still to come.
        private var rest: UInt64

        init(_ set: BitSet) { (self.set, rest) = (set, set.low) }

        mutating func next() -> Int? {
            while rest == 0 {
                guard word < set.high.count else { return nil }
                word += 1
                rest = set[word: word]
            }
            defer { rest &= rest - 1 }
            return word << 6 + rest.trailingZeroBitCount
        }
    }
}
