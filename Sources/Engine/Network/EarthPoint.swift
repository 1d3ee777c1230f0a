/// A place on the Earth's surface, as Cartesian coordinates in whole metres from its centre.
/// `LinkLatencies` derives latencies from the distances between the places of nodes.
///
/// Distances between such points need no trigonometry, whose results differ between machines.
package struct EarthPoint: Hashable, Sendable {
    /// The Earth's mean radius in metres.
    package static let radius = 6_371_009.0
    /// The speed of light in fibre, two thirds of that in a vacuum.
    package static let metresPerMicrosecond = 200.0

    package let coordinates: SIMD3<Int32>

    package init(coordinates: SIMD3<Int32>) { self.coordinates = coordinates }

    /// Returns the time that light takes in a fibre along the great circle to `other`.
    package func latency(to other: EarthPoint) -> TimeSpan {
        // The straight line between the places, on a sphere of radius 1, whose diameter is 2.
        let gap = (SIMD3<Double>(coordinates) - SIMD3<Double>(other.coordinates)) / Self.radius
        var chord = min(2, (gap.x * gap.x + gap.y * gap.y + gap.z * gap.z).squareRoot())

        // Archimedes' method: each step finds the chord of half the arc. After ten steps, 2^10 such
        // chords are practically as long as the whole arc.
        for _ in 0..<10 { chord /= (2 + (4 - chord * chord).squareRoot()).squareRoot() }
        let metres = 1_024 * chord * Self.radius
        return .microseconds(Int64((metres / Self.metresPerMicrosecond).rounded()))
    }
}
