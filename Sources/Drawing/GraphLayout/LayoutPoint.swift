/// A position in the plane, with y growing upwards.
package struct LayoutPoint: Hashable, Sendable {
    package var x: Double
    package var y: Double

    package init(x: Double, y: Double) { (self.x, self.y) = (x, y) }

    static let zero = LayoutPoint(x: 0, y: 0)

    var length: Double { (x * x + y * y).squareRoot() }

    static func + (left: Self, right: Self) -> Self {
        Self(x: left.x + right.x, y: left.y + right.y)
    }
    static func - (left: Self, right: Self) -> Self {
        Self(x: left.x - right.x, y: left.y - right.y)
    }
    static func * (point: Self, factor: Double) -> Self {
        Self(x: point.x * factor, y: point.y * factor)
    }

    /// Returns the product of two complex numbers, which adds their angles.
    func rotated(by other: Self) -> Self {
        Self(x: x * other.x - y * other.y, y: x * other.y + y * other.x)
    }

    /// The unit vector with half the angle.
    var halfAngle: Self {
        let sum = Self(x: x + length, y: y)
        return sum.length > 1e-9 * length
            ? sum * (1 / sum.length) : Self(x: x < 0 ? 0 : 1, y: x < 0 ? 1 : 0)
    }

    /// Returns true if the segments from `a` to `b` and from `c` to `d` cross inside both.
    static func cross(_ a: Self, _ b: Self, _ c: Self, _ d: Self) -> Bool {
        func side(_ start: Self, _ end: Self, _ point: Self) -> Double {
            let (along, across) = (end - start, point - start)
            return along.x * across.y - along.y * across.x
        }
        return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0
    }
}

extension [LayoutPoint] {
    var centroid: LayoutPoint { reduce(.zero, +) * (1 / Double(Swift.max(1, count))) }

    /// The lower left corner and the size of the bounding box.
    var bounds: (origin: LayoutPoint, size: LayoutPoint) {
        var (low, high) = (first ?? .zero, first ?? .zero)
        for point in self {
            low = LayoutPoint(x: Swift.min(low.x, point.x), y: Swift.min(low.y, point.y))
            high = LayoutPoint(x: Swift.max(high.x, point.x), y: Swift.max(high.y, point.y))
        }
        return (low, high - low)
    }
}

/// SplitMix64. With it, and without the C library's functions, a layout is the same everywhere.
struct LayoutRandom {
    private var state: UInt64 = 0

    /// Returns a number in 0..<`limit`, which is below 2³².
    mutating func next(below limit: Int) -> Int {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ state >> 30) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ mixed >> 27) &* 0x94D0_49BB_1331_11EB
        return Int(((mixed >> 32) &* UInt64(limit)) >> 32)
    }

    /// Returns a number in 0..<1.
    mutating func fraction() -> Double { Double(next(below: 1 << 30)) / Double(1 << 30) }

    /// Returns a point in the unit square around the origin.
    mutating func point() -> LayoutPoint { LayoutPoint(x: fraction() - 0.5, y: fraction() - 0.5) }
}
