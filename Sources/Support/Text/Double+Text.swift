/// Numbers as text for people, such as `1,240.5` or `82.60 %`, the same in every locale.
extension Double {
    /// Returns the number with exactly `digits` digits after the point, rounded; with `isGrouped`,
    /// also with commas between thousands. A number with too many digits gets an exponent.
    ///
    /// `3.996.fixed(2)` is `4.00`.
    package func fixed(_ digits: Int, isGrouped: Bool = false) -> String {
        var scale = 1
        for _ in 0..<digits { scale *= 10 }

        // Count in units of the last digit: 400 for 3.996 with two digits. `Int.min` is refused
        // because `abs` would overflow on it.
        guard let scaled = Int(exactly: (self * Double(scale)).rounded()), scaled != .min else {
            return significant()
        }

        let (whole, fraction) = abs(scaled).quotientAndRemainder(dividingBy: scale)
        let sign = scaled < 0 ? "-" : ""
        let wholeText = sign + (isGrouped ? whole.grouped : "\(whole)")
        guard digits > 0 else { return wholeText }

        // Adding `scale` keeps the leading zeros: 5 hundredths become `105`, and then `05`.
        let fractionText = String(scale + fraction).dropFirst()
        return "\(wholeText).\(fractionText)"
    }

    /// Returns the number with about `digits` significant digits, however large or small it is:
    /// `50.25`, `1.2e-7`. Without an exponent, all digits before the point are kept: `123457`.
    package func significant(_ digits: Int = 4) -> String {
        guard isFinite else { return "\(self)" }
        if isZero || isSubnormal { return "0" }

        let (mantissa, exponent) = scientificNotation
        // With 4 digits, the numbers from 0.001 to 999,999,999 are written without an exponent.
        let plainExponents = -3...(2 * digits)
        if plainExponents.contains(exponent) {
            let decimals = max(0, digits - 1 - exponent)
            return Self.trimmingZeroDecimals(fixed(decimals))
        }
        return "\(Self.trimmingZeroDecimals(mantissa.fixed(digits - 1)))e\(exponent)"
    }

    /// The number as a mantissa with one digit before the point, and a power of ten: 1.5 and 3 for
    /// 1500. The number must be finite and not zero.
    private var scientificNotation: (mantissa: Double, exponent: Int) {
        var mantissa = self
        var exponent = 0
        while abs(mantissa) >= 10 {
            mantissa /= 10
            exponent += 1
        }
        while abs(mantissa) < 1 {
            mantissa *= 10
            exponent -= 1
        }
        return (mantissa, exponent)
    }

    /// Returns `2.5` for `2.500`, and `20` for `20.00`.
    private static func trimmingZeroDecimals(_ number: String) -> String {
        var text = number
        while text.contains(".") && (text.last == "0" || text.last == ".") { text.removeLast() }
        return text
    }

    /// Returns a positive number with `digits` decimals, or a bound such as `<0.01` if it would
    /// round to zero.
    package func fixedOrLessThan(_ digits: Int) -> String {
        let text = fixed(digits, isGrouped: true)
        let roundsToZero = text == Double.zero.fixed(digits)
        guard roundsToZero else { return text }

        // Replace the last zero: `0.00` becomes `0.01`.
        let smallestShown = "\(text.dropLast())1"
        return "<\(smallestShown)"
    }

    /// The number with thousands separators and no decimals: `1,240`. It is `no number` for NaN,
    /// and for a magnitude of 1e12 or more.
    package var withNoDecimals: String {
        abs(self) < 1e12 ? fixed(0, isGrouped: true) : "no number"
    }

    package var withOneDecimal: String { fixed(1, isGrouped: true) }
    package var withTwoDecimals: String { fixed(2, isGrouped: true) }

    /// The number as a percentage with two decimals: `82.60 %` for 0.826.
    package var percentText: String { "\((self * 100).fixed(2)) %" }

    /// The fraction as a percentage, without trailing zeros: `30 %`, `0.1 %`.
    package var percentage: String {
        let percentWithSixDecimals = (self * 1e8).rounded() / 1e6
        return "\(percentWithSixDecimals.compactText) %"
    }

    /// The number without a fraction if it is whole: `100`, `2.5`.
    package var compactText: String { Int(exactly: self).map { "\($0)" } ?? "\(self)" }

    /// The number like `compactText`, with thousands separators if it is whole: `1,240`, `0.05`.
    package var grouped: String { Int(exactly: self)?.grouped ?? "\(self)" }
}
