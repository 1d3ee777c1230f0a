/// A position or a vector in the plane, with y growing upwards. In points that stand for
/// terminal cells, such as `CellBox.point`, y grows downwards instead.
///
/// For rotations it also serves as the complex number x + iy, so that the layout needs no
/// trigonometric functions.
package struct LayoutPoint: Hashable, Sendable {
    package var x: Double
    package var y: Double

    package init(x: Double, y: Double) {
        self.x = x
        self.y = y
    }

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

    func dot(_ other: Self) -> Double { x * other.x + y * other.y }

    /// Returns the vector turned by the angle of `other`, and scaled by the length of `other`. This
    /// is the product of the two as complex numbers.
    func rotated(by other: Self) -> Self {
        Self(x: x * other.x - y * other.y, y: x * other.y + y * other.x)
    }

    /// The unit vector whose angle to the x axis is half that of this vector.
    var halfAngle: Self {
        // The sum of two vectors of equal length bisects the angle between them. Here they are
        // this vector and (length, 0), which lies on the x axis.
        let bisector = Self(x: x + length, y: y)
        let hasDirection = bisector.length > 1e-9 * length
        if hasDirection { return bisector * (1 / bisector.length) }

        // The sum vanishes if the vector points to the left, at 180 degrees; half of that points
        // up. It also vanishes for the zero vector, whose angle is taken to be 0.
        return x < 0 ? Self(x: 0, y: 1) : Self(x: 1, y: 0)
    }

    /// Returns true if the segments from `a` to `b` and from `c` to `d` cross. Segments that only
    /// touch do not cross.
    static func segmentsCross(_ a: Self, _ b: Self, _ c: Self, _ d: Self) -> Bool {
        /// Returns a cross product that is positive if `point` is left of the line from `start` to
        /// `end`, negative if it is right of the line, and 0 if it is on the line.
        func side(_ start: Self, _ end: Self, _ point: Self) -> Double {
            let along = end - start
            let across = point - start
            return along.x * across.y - along.y * across.x
        }
        // The ends of each segment must lie on opposite sides of the other segment, so that the
        // product of their sides is negative.
        return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0
    }
}

extension [LayoutPoint] {
    /// The mean of the points; zero if there are none.
    var centroid: LayoutPoint { reduce(.zero, +) * (1 / Double(Swift.max(1, count))) }

    /// The lower left corner and the size of the bounding box.
    var bounds: (origin: LayoutPoint, size: LayoutPoint) {
        var low = first ?? .zero
        var high = low
        for point in self {
            low = LayoutPoint(x: Swift.min(low.x, point.x), y: Swift.min(low.y, point.y))
            high = LayoutPoint(x: Swift.max(high.x, point.x), y: Swift.max(high.y, point.y))
        }
        return (low, high - low)
    }
}

extension Double {
    /// A tiny number that takes the place of a divisor of 0, as in `x / max(.leastDivisor, y)`.
    static var leastDivisor: Double { 1e-100 }
}
