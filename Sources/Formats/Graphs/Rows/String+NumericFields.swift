/// The recognition of numbers in the fields of a graph file, where they may be nodes or weights.
extension String {
    /// True for a number in any notation, with or without a unit: `-3`, `.5` or `40ms`.
    var looksLikeNumber: Bool {
        let firstAfterSigns = utf8.first { !"+-.".utf8.contains($0) }
        return firstAfterSigns?.isASCIIDigit ?? false
    }

    /// The text of a whole number without its point; nil for other text. numpy and pandas write
    /// whole numbers as `1.0` or `1.000e+00`.
    var wholeNumberText: String? {
        if utf8.allSatisfy(\.isASCIIDigit) { return self }

        // A plus sign after the first character belongs to an exponent, as in `1e+03`.
        let hasPointOrExponent =
            utf8.contains(UInt8(ascii: ".")) || utf8.dropFirst().contains(UInt8(ascii: "+"))
        guard hasPointOrExponent, let number = Double(self), let whole = Int(exactly: number)
        else { return nil }
        return String(whole)
    }
}
