extension TableReader {
    private static let edgeList = TableDialect(
        separators: ["\t", ";", "|", ","], comments: .betweenFields, expectsStrayQuotes: true,
        hasPythonLiterals: true)

    /// Creates a reader for an edge list, with the separator that splits most of its first rows.
    init(edgeList bytes: [UInt8]) {
        self.init(bytes.withPlainTypography, dialect: Self.edgeList)
        detectSeparator { $0.nonEmptyIndices.count > 1 && !$0[0].isPartOfSpacedLine }
        if separator != nil && separator != "\t" && isSeparatorInNames { separateAtWhiteSpace() }
        if separator == nil, let mark = separatorBelowNames {
            detectSeparator { $0.separator == mark }
        }
    }

    /// The separator in a header such as `source,target` that follows a list of single names.
    private var separatorBelowNames: Unicode.Scalar? {
        [",", ";"].first { (mark: Unicode.Scalar) in
            let first = rows(separatedBy: mark, atMost: 1_000).first { $0.fields.count > 1 }
            return first?.linkColumns != nil
                && rows(separatedBy: nil, atMost: 1).first?.fields.count == 1
        }
    }

    /// True for rows such as `Paris,+France12 Lyon,+France7 4`. Only if a line is split at the
    /// right place do the same names occur at both ends of links.
    private var isSeparatorInNames: Bool {
        guard let mark = separator.map({ UInt8(ascii: $0) }),
            case let spaced = rows(separatedBy: nil, atMost: 1_000),
            spaced.allSatisfy({
                $0.fields.count > 1 && $0[0].utf8.last != mark && $0[1].utf8.first != mark
            })
        else { return false }
        let sharedCount = { (rows: [TableRow]) in
            Set(rows.map { Array($0[0].utf8) }).intersection(rows.map { Array($0[1].utf8) }).count
        }
        let (withSpaces, withMark) = (
            sharedCount(spaced), sharedCount(rows(separatedBy: separator, atMost: 1_000))
        )
        let areBothMarked = spaced.allSatisfy { row in
            row.fields.count == 3 && Double(row[2]) != nil
                && row.fields.prefix(2).allSatisfy { $0.utf8.contains(mark) }
        }
        return withSpaces > withMark || withMark == 0 && areBothMarked
    }

    /// Returns the remaining rows, without rules and without empty fields at their ends.
    func graphRows() throws(GraphFileError) -> [TableRow] {
        var (reader, rows) = (self, [TableRow]())
        while var row = reader.next() {
            if let line = row.lineOfOpenQuote {
                throw GraphFileError("the quotation mark is not closed", line: line)
            }
            row.removeTrailingEmptyFields()
            // The rule below the header of a Markdown table, or below a title.
            let isRule = row.fields.allSatisfy { $0.utf8.allSatisfy("-:=+".utf8.contains) }
            if !isRule { rows.append(row) }
        }
        return rows
    }
}

extension TableRow {
    /// The one to three whole numbers of a first row such as `5 4`, whatever separates the fields
    /// below it; nil if the row has anything else.
    var declaredCounts: [Int]? {
        guard fields.count <= 3 else { return nil }
        let words = fields.flatMap { $0.utf8.split(separator: 0x20, maxSplits: 3) }
        let numbers = words.compactMap { Int(Substring($0)) }
        return numbers.count == words.count && (1...3).contains(words.count) ? numbers : nil
    }
}

extension String {
    /// True for a number in any notation, with or without a unit.
    var looksLikeNumber: Bool {
        utf8.first { !"+-.".utf8.contains($0) }?.isASCIIDigit ?? false
    }

    /// The text of a whole number without its point; nil for other text. numpy and pandas write
    /// whole numbers as `1.0` or `1.000e+00`.
    var wholeNumberText: String? {
        if utf8.allSatisfy(\.isASCIIDigit) { return self }
        guard utf8.contains(0x2E) || utf8.dropFirst().contains(0x2B) else { return nil }
        return Double(self).flatMap { Int(exactly: $0) }.map { String($0) }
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
