extension TableReader {
    private static let edgeList = TableDialect(
        separators: ["\t", ";", "|", ","], comments: .betweenFields, expectsStrayQuotes: true,
        hasPythonLiterals: true)

    /// Creates a reader for an edge list, with the separator that splits most of its first rows.
    init(edgeList bytes: [UInt8]) {
        self.init(bytes.withPlainTypography, dialect: Self.edgeList)
        detectSeparator { $0.filled.count > 1 && !$0[0].isPartOfSpacedLine }
    }
}

extension String {
    /// True for a number in any notation, with or without a unit.
    var looksLikeNumber: Bool {
        utf8.first { !"+-.".utf8.contains($0) }?.isASCIIDigit ?? false
    }

    /// True for text such as `0 1 10`, `a b {'x': 1` or `a: b`, which a comma or a tab has cut off
    /// from a line with spaces between its fields.
    fileprivate var isPartOfSpacedLine: Bool {
        guard utf8.contains(0x20) else { return false }
        let words = utf8.prefix(1_000).split(separator: 0x20).map {
            String(decoding: $0, as: UTF8.self)
        }
        let isNumeric = words.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) }
        let areTuples = words[0].hasPrefix("(") && words.dropFirst().contains { $0.hasPrefix("(") }
        return isNumeric || areTuples || words[0].hasSuffix(":")
            || words.contains { $0.hasPrefix("{") || $0 == "->" || $0 == "--" }
    }
}
