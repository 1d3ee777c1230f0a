/// The random numbers of the layout algorithms: the generator SplitMix64, always with the same
/// seed.
///
/// A layout should be the same on every run and every platform. For that reason, the algorithms
/// take their random numbers only from here, and also avoid the C library's trigonometric and
/// exponential functions.
struct LayoutRandom {
    private var state: UInt64 = 0

    /// Returns a number in 0..<`limit`. The limit must be positive and below 2³².
    mutating func next(below limit: Int) -> Int {
        // One step of SplitMix64 with its published constants, but without its final shift and XOR.
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB

        // Scale the upper 32 bits from 0..<2³² to 0..<limit by multiplying with limit / 2³².
        let upperBits = mixed >> 32
        return Int((upperBits &* UInt64(limit)) >> 32)
    }

    /// Returns a number in 0..<1.
    mutating func fraction() -> Double { Double(next(below: 1 << 30)) / Double(1 << 30) }

    /// Returns a point whose coordinates are both in -0.5..<0.5.
    mutating func point() -> LayoutPoint { LayoutPoint(x: fraction() - 0.5, y: fraction() - 0.5) }
}
