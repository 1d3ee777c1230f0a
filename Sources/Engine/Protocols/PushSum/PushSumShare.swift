/// The only message of push-sum: half of its sender's mass.
///
/// A message can carry only whole numbers, so the sum and the weight are fixed-point numbers: the
/// stored `sum` stands for `sum` / 2^`fractionBitCount`. The sender chooses that count so that the
/// stored weight has about 31 significant bits, however small the real weight is.
struct PushSumShare: Hashable, Sendable {
    static let verb = MessageVerb("share", .computation)
    /// The limits of `fractionBitCount`. A smaller weight needs more bits, so the upper limit stops
    /// a node from halving its weight, well before a `Double` underflows near 2^-1022.
    static let allowedFractionBitCounts = -64...900

    private let sum: Int
    private let weight: Int
    private let fractionBitCount: Int

    /// Creates a share with half of `mass`; nil if the weight is too small to divide, or if a
    /// number is too large to encode.
    init?(halfOf mass: PushSumMass) {
        // The factor 2^(fractionBitCount - 1) both halves a number and converts it to fixed point.
        let factor = Double(sign: .plus, exponent: mass.fractionBitCount - 1, significand: 1)
        guard mass.isDivisible, let sum = Int(exactly: (mass.sum * factor).rounded()),
            let weight = Int(exactly: (mass.weight * factor).rounded())
        else { return nil }

        self.sum = sum
        self.weight = weight
        fractionBitCount = mass.fractionBitCount
    }

    /// Decodes a share; nil if the message is malformed, or belongs to another protocol.
    init?(_ message: ControlMessage) {
        var numbers = message.numbers[...]
        guard message.verb == Self.verb.name,
            let sum = numbers.popFirst(),
            let weight = numbers.popFirst(), weight > 0,
            let fractionBitCount = numbers.popFirst(),
            Self.allowedFractionBitCounts.contains(fractionBitCount),
            numbers.isEmpty
        else { return nil }

        self.sum = sum
        self.weight = weight
        self.fractionBitCount = fractionBitCount
    }

    /// The mass that the share carries, after rounding.
    var mass: PushSumMass {
        let unit = Double(sign: .plus, exponent: -fractionBitCount, significand: 1)
        return PushSumMass(sum: Double(sum) * unit, weight: Double(weight) * unit)
    }

    func content(carrying values: ValueSet) -> Message.Content {
        Message.Content(Self.verb, payload: .all(values), numbers: [sum, weight, fractionBitCount])
    }
}
