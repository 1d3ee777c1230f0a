/// A place on the Earth's surface, as Cartesian coordinates in whole metres from its centre.
///
/// Latitudes and longitudes would need trigonometric functions, whose results differ between
/// machines. The distance between two Cartesian points needs only arithmetic and square roots.
package struct EarthPoint: Hashable, Sendable {
    /// The Earth's mean radius in metres.
    package static let radius = 6_371_009.0
    /// The speed of light in fibre, two thirds of that in a vacuum.
    package static let metresPerMicrosecond = 200.0

    package let coordinates: SIMD3<Int32>

    package init(coordinates: SIMD3<Int32>) { self.coordinates = coordinates }

    /// Returns the time that light takes in a fibre along the great circle to `other`.
    package func latency(to other: EarthPoint) -> TimeSpan {
        // The chord is the straight line between the places, in Earth radii. The coordinates are
        // rounded, so it is limited to the diameter, 2.
        let gap = (SIMD3<Double>(coordinates) - SIMD3<Double>(other.coordinates)) / Self.radius
        var chord = min(2, (gap.x * gap.x + gap.y * gap.y + gap.z * gap.z).squareRoot())

        // Archimedes' method: each step halves the arc, and computes the chord of the half. In the
        // end, the piece of the arc is so short that its chord has practically the same length.
        //
        // On the unit circle, if an arc has the chord c, its half has c / √(2 + √(4 - c²)). For
        // example, a semicircle has the chord 2, and a quarter circle has 2 / √2 = √2.
        let halvingCount = 10
        let pieceCount = Double(1 << halvingCount)
        for _ in 0..<halvingCount { chord /= (2 + (4 - chord * chord).squareRoot()).squareRoot() }

        let metres = pieceCount * chord * Self.radius
        return .microseconds(Int64((metres / Self.metresPerMicrosecond).rounded()))
    }
}
