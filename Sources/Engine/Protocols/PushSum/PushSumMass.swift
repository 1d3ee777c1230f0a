import Text

/// The sum and the weight that a push-sum node holds, or that a message carries. Nodes keep
/// passing on half of their mass, so that each ratio of sum to weight approaches the mean input.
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

    /// The number of binary places with which a `PushSumShare` encodes half of this mass. The
    /// smaller the weight is, the more places it gets, so that it always has about 31 bits.
    var scale: Int { 31 - Int(weight.exponent) }

    /// The mass in words; without details if a number is too large to write.
    var words: MessageWords {
        guard max(abs(sum), weight, abs(estimate)) < 1e12 else { return MessageWords() }

        let digits = weight < 0.01 ? 6 : 3
        let parts = "sum \(sum.fixed(digits)), weight \(weight.fixed(digits))"
        return MessageWords(details: "\(parts), estimate \(estimate.fixed(2))")
    }
}
