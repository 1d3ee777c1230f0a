import Text

/// The sum and the weight that a `PushSumNode` holds, or that a message carries.
///
/// The arithmetic uses only basic IEEE 754 operations, which agree on all machines.
struct PushSumMass: Hashable, Sendable {
    var sum: Double
    var weight: Double

    var estimate: Double { sum / weight }

    mutating func add(_ other: PushSumMass) {
        sum += other.sum
        weight += other.weight
    }

    /// True if half of the mass can be sent, because a message (`PushSumShare`) can encode its
    /// `fractionBitCount`. That fails once lost messages have left the node with a tiny weight.
    var isDivisible: Bool { PushSumShare.allowedFractionBitCounts.contains(fractionBitCount) }

    /// The number of binary places with which a message encodes half of this mass as whole numbers.
    /// The smaller the weight is, the more places it gets, so that it keeps its precision. Half of
    /// the weight 1 is sent as 2^30 with 31 places, and half of 1/4 as 2^30 with 33 places.
    var fractionBitCount: Int { Self.encodedWeightBits - Int(weight.exponent) }

    /// The approximate number of significant bits of the weight in a message.
    private static let encodedWeightBits = 31

    /// The description of a message with this mass; without details if a number is too large.
    var words: MessageWords {
        let tooLargeToWrite = 1e12
        guard max(abs(sum), weight, abs(estimate)) < tooLargeToWrite else { return MessageWords() }

        // With three decimal places, a small weight would lose most of its significant digits.
        let isWeightSmall = weight < 0.01
        let places = isWeightSmall ? 6 : 3
        let parts = "sum \(sum.fixed(places)), weight \(weight.fixed(places))"
        return MessageWords(details: "\(parts), estimate \(estimate.fixed(2))")
    }
}
