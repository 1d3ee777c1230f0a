extension Int32 {
    /// A table for counting digits. Adding entry b to a number whose highest set bit is b leaves
    /// the number of its digits in the upper 32 bits of the sum.
    ///
    /// If all such numbers have d digits, the entry is `d << 32`. If some have d digits and some
    /// d + 1, the entry is `(d + 1) << 32` less the power of ten between them. For example, entry 3
    /// serves 8...15, and is `(2 << 32) - 10`: the upper bits are 1 for 8 and 9, and carry to 2
    /// from 10 on.
    private static let digitCountTable: [UInt64] = [
        1 << 32, 1 << 32, 1 << 32, (2 << 32) - 10,
        2 << 32, 2 << 32, (3 << 32) - 100,
        3 << 32, 3 << 32, (4 << 32) - 1_000,
        4 << 32, 4 << 32, 4 << 32, (5 << 32) - 10_000,
        5 << 32, 5 << 32, (6 << 32) - 100_000,
        6 << 32, 6 << 32, (7 << 32) - 1_000_000,
        7 << 32, 7 << 32, 7 << 32, (8 << 32) - 10_000_000,
        8 << 32, 8 << 32, (9 << 32) - 100_000_000,
        9 << 32, 9 << 32, (10 << 32) - 1_000_000_000,
        10 << 32,
    ]

    /// The number of decimal digits of a non-negative number. The simulation needs it for the
    /// sizes of messages, which contain numbers as text.
    ///
    /// The code is branchless, because the CPU could not predict a branch for numbers in arbitrary
    /// order (Lemire, "Computing the number of digits of an integer even faster", 2021).
    @inline(__always)
    var decimalDigitCount: Int {
        // Setting bit 0 gives 0 the same entry as 1, and changes no other number's highest bit.
        let highestBit = Self.bitWidth - 1 - (self | 1).leadingZeroBitCount
        let sum = Self.digitCountTable[highestBit] &+ UInt64(UInt32(bitPattern: self))
        return Int(sum >> 32)
    }
}
