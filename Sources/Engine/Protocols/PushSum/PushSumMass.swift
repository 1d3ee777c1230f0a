import Text

/// The sum and the weight that a push-sum node holds, or that a message carries.
///
/// The arithmetic uses only basic IEEE 754 operations, which agree on all machines.
struct PushSumMass: Hashable, Sendable {
    var sum: Double
    var weight: Double

    /// The estimate of the mean.
    var estimate: Double { sum / weight }

    mutating func add(_ other: PushSumMass) {
        sum += other.sum
        weight += other.weight
    }

    /// True if the weight is large enough to send half of it.
    var isDivisible: Bool { PushSumShare.scales.contains(scale) }

    /// The binary places of a share of this mass.
    var scale: Int { 31 - Int(weight.exponent) }

    /// The mass in words; without details if a number is too large to write.
    var words: MessageWords {
        guard max(abs(sum), weight, abs(estimate)) < 1e12 else { return MessageWords() }
        let digits = weight < 0.01 ? 6 : 3
        let parts = "sum \(sum.fixed(digits)), weight \(weight.fixed(digits))"
        return MessageWords(details: "\(parts), estimate \(estimate.fixed(2))")
    }
}
