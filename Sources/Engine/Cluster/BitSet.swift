/// A set of non-negative integers, with one bit for each.
///
/// It is the storage of `NodeSet` and `ValueSet`. The bits are kept in words of 64: number n is bit
/// n mod 64 of word n / 64. Word 0 is `low`, and word w is `high[w - 1]`.
///
/// Word 0 is stored inline, so a set of numbers below 64 needs no allocation. The bit set of
/// swift-collections is not used, because its methods cannot be inlined into the simulation's
/// event loop.
struct BitSet: Hashable, Sendable {
    /// The numbers below 64: bit i is number i.
    private var low: UInt64 = 0
    /// The larger numbers: bit i of `high[k]` is number 64 * (k + 1) + i. The last element is
    /// never zero, so that equal sets have equal arrays.
    private var high: [UInt64] = []

    var bufferBytes: Int { high.bufferBytes }

    init() {}

    /// Creates the set in which bit i of word w is number 64 * w + i.
    init(words: [UInt64]) {
        low = words.first ?? 0
        high = Array(words.dropFirst())
        trim()
    }

    init(below limit: Int) {
        let fullWordCount = Self.wordIndex(of: limit)
        let lastWord = Self.bits(below: limit)
        self.init(words: Array(repeating: .max, count: fullWordCount) + [lastWord])
    }

    /// Creates the set of the numbers below 64 whose bits are set in `word`.
    init(word: UInt64) { low = word }

    var count: Int { high.reduce(low.nonzeroBitCount) { $0 + $1.nonzeroBitCount } }

    /// Returns the number of members below `limit`.
    func count(below limit: Int) -> Int {
        // Of the word that `limit` falls into, only the lower bits count.
        let wordIndex = Self.wordIndex(of: limit)
        let partialCount = (self[word: wordIndex] & Self.bits(below: limit)).nonzeroBitCount
        guard wordIndex > 0 else { return partialCount }

        // The words before it count in full.
        return high.prefix(wordIndex - 1).reduce(partialCount + low.nonzeroBitCount) {
            $0 + $1.nonzeroBitCount
        }
    }

    var words: [UInt64] { [low] + high }

    var isEmpty: Bool { low == 0 && high.isEmpty }

    func contains(_ number: Int) -> Bool {
        self[word: Self.wordIndex(of: number)] & Self.bit(number) != 0
    }

    /// Adds `number`; returns true if the set did not contain it.
    @inline(__always)
    mutating func insert(_ number: Int) -> Bool {
        if contains(number) { return false }
        let wordIndex = Self.wordIndex(of: number)
        if wordIndex == 0 {
            low |= Self.bit(number)
        } else {
            if wordIndex > high.count { high += repeatElement(0, count: wordIndex - high.count) }
            high[wordIndex - 1] |= Self.bit(number)
        }
        return true
    }

    mutating func remove(_ number: Int) {
        guard contains(number) else { return }

        let wordIndex = Self.wordIndex(of: number)
        if wordIndex == 0 {
            low &= ~Self.bit(number)
        } else {
            high[wordIndex - 1] &= ~Self.bit(number)
        }
        trim()
    }

    /// Returns the result of applying `operation` to both sets word by word.
    /// O(highest number / 64).
    func combined(_ other: BitSet, _ operation: (UInt64, UInt64) -> UInt64) -> BitSet {
        var result = BitSet()
        result.low = operation(low, other.low)
        let wordCount = 1 + max(high.count, other.high.count)
        result.high = (1..<wordCount).map {
            operation(self[word: $0], other[word: $0])
        }
        result.trim()
        return result
    }

    private mutating func trim() { while high.last == 0 { high.removeLast() } }

    /// The word with this index; 0 if the index is negative, or beyond the last word.
    private subscript(word index: Int) -> UInt64 {
        if index == 0 { return low }
        return index > 0 && index <= high.count ? high[index - 1] : 0
    }

    @inline(__always)
    private static func wordIndex(of number: Int) -> Int { number >> 6 }

    /// Returns the mask of `number` within its word.
    private static func bit(_ number: Int) -> UInt64 { 1 << UInt64(number & 63) }

    /// Returns the mask of the numbers that are lower than `number`, and in the same word.
    private static func bits(below number: Int) -> UInt64 { bit(number) - 1 }

    struct Iterator {
        private let set: BitSet
        private var wordIndex = 0
        /// The bits of the current word that are still to come.
        private var rest: UInt64

        init(_ set: BitSet) {
            self.set = set
            rest = set.low
        }

        mutating func next() -> Int? {
            while rest == 0 {
                guard wordIndex < set.high.count else { return nil }
                wordIndex += 1
                rest = set[word: wordIndex]
            }

            // Return the lowest bit that is set. `rest & (rest - 1)` is `rest` without that bit.
            defer { rest &= rest - 1 }
            return (wordIndex << 6) + rest.trailingZeroBitCount
        }
    }
}
