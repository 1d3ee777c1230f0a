/// A JSON number, stored as its text so that it is passed on unchanged.
///
/// Equality compares the text, so 1, 1.0 and 1e0 are three different numbers.
package struct JSONNumber: Hashable, Sendable {
    /// The number's JSON text.
    package let text: String

    /// Creates a number from `text`, which must be a valid JSON number.
    package init(validated text: String) {
        self.text = text
    }

    /// Creates a whole number.
    package init(_ integer: some BinaryInteger) {
        text = String(integer)
    }

    /// Creates a number with the shortest text that reads back as `double`; nil if `double` is not
    /// finite.
    package init?(_ double: Double) {
        guard double.isFinite else { return nil }
        text = double.description
    }

    /// The number as an `Int`; nil if it has a fraction or an exponent, or does not fit.
    package var integer: Int? {
        // The digits are converted by hand, because `Int(text)` takes several times as long.
        //
        // The loop skips the sign, and builds the negative of the digits: -1, -12, -123 for `123`.
        // Building the positive number would overflow for `Int.min`, whose magnitude is greater
        // than `Int.max`.
        var negated = 0
        for byte in text.utf8 where byte != UInt8(ascii: "-") {
            // The subtraction wraps around, so a byte such as `.` or `e` gives 10 or more.
            let digit = Int(byte &- UInt8(ascii: "0"))
            guard digit < 10 else { return nil }

            // This is `negated * 10 - digit`, with checks for overflow.
            let (shifted, didShiftOverflow) = negated.multipliedReportingOverflow(by: 10)
            let (next, didDigitOverflow) = shifted.subtractingReportingOverflow(digit)
            if didShiftOverflow || didDigitOverflow { return nil }
            negated = next
        }

        if text.utf8.first == UInt8(ascii: "-") { return negated }
        // The number is positive. The negative of `Int.min` does not fit in an `Int`.
        return negated == .min ? nil : -negated
    }

    /// True if the number has neither a fraction nor an exponent. It may be too large for an `Int`.
    package var isWhole: Bool {
        !text.utf8.contains {
            $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "e") || $0 == UInt8(ascii: "E")
        }
    }
}
