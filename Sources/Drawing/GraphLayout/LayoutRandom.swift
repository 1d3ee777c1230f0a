/// The random numbers of the layout algorithms: the generator SplitMix64, always with the same
/// seed.
///
/// With this generator, and without the C library's trigonometric and exponential functions, a
/// layout is the same on every platform.
struct LayoutRandom {
    private var state: UInt64 = 0

    /// Returns a number in 0..<`limit`. The limit must be below 2³².
    mutating func next(below limit: Int) -> Int {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ state >> 30) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ mixed >> 27) &* 0x94D0_49BB_1331_11EB

        // Scale the upper 32 bits to the range.
        return Int(((mixed >> 32) &* UInt64(limit)) >> 32)
    }

    /// Returns a number in 0..<1.
    mutating func fraction() -> Double { Double(next(below: 1 << 30)) / Double(1 << 30) }

    /// Returns a point in the unit square around the origin.
    mutating func point() -> LayoutPoint { LayoutPoint(x: fraction() - 0.5, y: fraction() - 0.5) }
}
