/// Numbers and tuples in the fields of a graph file, where they may be nodes or weights.
extension String {
    /// True if the text begins like a number, whatever follows: `-3`, `.5`, `40ms` or `2-3`.
    var looksLikeNumber: Bool {
        let firstAfterSigns = utf8.first { !"+-.".utf8.contains($0) }
        return firstAfterSigns?.isASCIIDigit ?? false
    }

    /// The plain form of a whole number: `1` for `1`, and for `1.0` or `1.000e+00`, as numpy and
    /// pandas write it. Nil for other text, such as `1.5` or `n1`.
    var wholeNumberText: String? {
        if utf8.allSatisfy(\.isASCIIDigit) { return self }

        // Only text with a point or an exponent such as `e+03` is converted; `1e3` and `+1` are
        // not. A plus sign after the first character belongs to an exponent.
        let hasPointOrExponent =
            utf8.contains(UInt8(ascii: ".")) || utf8.dropFirst().contains(UInt8(ascii: "+"))
        guard hasPointOrExponent, let number = Double(self), let whole = Int(exactly: number)
        else { return nil }
        return String(whole)
    }

    /// The pieces of a tuple, without quotes; nil for other text. `(b, 3)` has two parts and an
    /// empty prefix, and `b(3)` has the prefix `b` and one part.
    var tupleComponents: (prefix: String, parts: [String])? {
        guard utf8.last?.ascii == ")", let open = utf8.firstIndex(of: UInt8(ascii: "(")) else {
            return nil
        }

        let contents = utf8[open...].dropFirst().dropLast()
        let parts = contents.split(separator: UInt8(ascii: ",")).map { part in
            let unquoted = part.filter { !"'\"".utf8.contains($0) }
            return String(decoding: unquoted, as: UTF8.self).withSingleSpaces
        }
        let prefix = String(decoding: utf8[..<open], as: UTF8.self).withSingleSpaces
        return (prefix, parts)
    }
}
