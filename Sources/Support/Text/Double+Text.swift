extension Double {
    /// Returns the number with exactly `digits` digits after the point, rounded; with `isGrouped`,
    /// also with commas between thousands. A number with too many digits gets an exponent.
    package func fixed(_ digits: Int, isGrouped: Bool = false) -> String {
        var scale = 1
        for _ in 0..<digits { scale *= 10 }
        guard let scaled = Int(exactly: (self * Double(scale)).rounded()), scaled != .min else {
            return significant()
        }
        let (whole, rest) = abs(scaled).quotientAndRemainder(dividingBy: scale)
        let start = (scaled < 0 ? "-" : "") + (isGrouped ? whole.grouped : "\(whole)")
        return digits > 0 ? "\(start).\(String(scale + rest).dropFirst())" : start
    }

    /// Returns the number with about `digits` significant digits, however large or small it is:
    /// `50.25`, `123457`, `1.2e-7`.
    package func significant(_ digits: Int = 4) -> String {
        guard isNormal else { return isFinite ? "0" : "\(self)" }
        var (mantissa, exponent) = (self, 0)
        while abs(mantissa) >= 10 { (mantissa, exponent) = (mantissa / 10, exponent + 1) }
        while abs(mantissa) < 1 { (mantissa, exponent) = (mantissa * 10, exponent - 1) }
        let isPlain = (-3...2 * digits).contains(exponent)
        var text = isPlain ? fixed(max(0, digits - 1 - exponent)) : mantissa.fixed(digits - 1)
        while text.contains("."), text.last == "0" || text.last == "." { text.removeLast() }
        return isPlain ? text : "\(text)e\(exponent)"
    }

    /// Returns a positive number with `digits` decimals, or a bound such as `<0.01` if it would
    /// round to zero.
    package func fixedOrBound(_ digits: Int) -> String {
        let text = fixed(digits, isGrouped: true)
        return text == 0.0.fixed(digits) ? "<\(text.dropLast())1" : text
    }

    /// The number with thousands separators and no decimals: `1,240`.
    package var withNoDecimals: String {
        abs(self) < 1e12 ? fixed(0, isGrouped: true) : "no number"
    }
    package var withOneDecimal: String { fixed(1, isGrouped: true) }
    package var withTwoDecimals: String { fixed(2, isGrouped: true) }

    /// The share as a percentage with two decimals: `82.60 %`.
    package var percentText: String { "\((self * 100).fixed(2)) %" }

    /// The number without a fraction if it is whole: `100`, `2.5`.
    package var compactText: String { Int(exactly: self).map { "\($0)" } ?? "\(self)" }

    /// The number like `plain`, with thousands separators if it is whole: `1,240`, `0.05`.
    package var grouped: String { Int(exactly: self)?.grouped ?? "\(self)" }
}
