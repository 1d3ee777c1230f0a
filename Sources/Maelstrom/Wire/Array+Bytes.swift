/// Searches in long texts, such as the search for the end of a line in `LineSplitter`.
///
/// Each search first skips the blocks that cannot contain the answer, and then goes on byte by
/// byte. The loop over a block has no early exit, so the compiler can make it handle many bytes per
/// instruction (SIMD). In a long text, that is over ten times as fast as `firstIndex(of:)`.
extension Array where Element == UInt8 {
    /// The number of bytes that are tested together. Longer blocks mean fewer tests, but leave more
    /// bytes for the slow search at the end.
    private static var blockLength: Int { 256 }

    /// Returns the first index of `byte` from `start` on; nil if there is none.
    package func firstIndex(of byte: UInt8, from start: Int) -> Int? {
        var start = start
        while count - start >= Self.blockLength {
            // The XOR of equal bytes is 0, so the minimum is 0 if the block contains `byte`.
            var least = UInt8.max
            for index in start..<start + Self.blockLength {
                least = Swift.min(least, self[index] ^ byte)
            }
            if least == 0 { break }
            start += Self.blockLength
        }

        return self[start...].firstIndex(of: byte)
    }

    /// Returns the length of the prefix that is shared with `other`.
    package func commonPrefixLength(with other: [UInt8]) -> Int {
        let end = Swift.min(count, other.count)
        var start = 0
        while end - start >= Self.blockLength {
            // This stays 0 if the two blocks are equal.
            var difference: UInt8 = 0
            for index in start..<start + Self.blockLength {
                difference |= self[index] ^ other[index]
            }
            if difference != 0 { break }
            start += Self.blockLength
        }

        while start < end, self[start] == other[start] { start += 1 }
        return start
    }
}
