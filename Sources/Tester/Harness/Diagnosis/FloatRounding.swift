import Checkers
import Maelstrom

/// The evidence that the unique identifiers which nodes gave out were rounded to 64-bit floats,
/// which cannot hold every integer above 2^53.
///
/// A float keeps the 53 highest bits of a number. The bits below them are *missing*, and read as 0.
/// Near 2^57, five bits are missing, so every float is a multiple of 32.
enum FloatRounding {
    /// All identifiers fit in floats, but they could also be integers whose low bits are always 0.
    case possible
    /// Some identifier has the rounded digits with which floats are printed. Or the lowest of its
    /// 53 bits is 1, so that its zeros begin exactly where the float's precision ends.
    case proven

    /// The number of bits that must be missing, summed over all identifiers. Each bit halves the
    /// chance that the identifiers are floats by coincidence.
    private static var minMissingBits: Int { 20 }

    /// Fails unless all identifiers are floats above 2^53: either exactly, as 2^57 in
    /// `144115188075855872`, or in their shortest digits, as in `144115188075855870`.
    init?(_ identifiers: [IssuedIdentifier]) {
        var missingBits = 0
        var isProven = false
        for value in Set(identifiers.map(\.value)) {
            let text = value.plainText
            guard let float = Double(text), float.isFinite, float.magnitude > 0x1p53 else {
                return nil
            }

            if let integer = UInt64(text), UInt64(exactly: float) == integer {
                let usesLowestBit = float.significandBitPattern & 1 == 1
                if usesLowestBit { isProven = true }
            } else if Self.significantDigits(of: text) == Self.significantDigits(of: "\(float)") {
                // Go and JavaScript print the shortest digits that identify the float, and then
                // zeros.
                isProven = true
            } else {
                return nil
            }

            // The distance to the next float, `ulp`, is 2 to the power of the missing bits.
            missingBits += float.ulp.exponent
        }

        guard missingBits >= Self.minMissingBits else { return nil }
        self = isProven ? .proven : .possible
    }

    /// Returns the digits without the exponent and trailing zeros: `125` for `1.25e+17` or `12500`.
    private static func significantDigits(of number: String) -> String {
        let mantissa = String(number.prefix { $0 != "e" && $0 != "E" })
        var digits = mantissa.filter(\.isNumber)
        while digits.last == "0" { digits.removeLast() }
        return digits
    }
}
