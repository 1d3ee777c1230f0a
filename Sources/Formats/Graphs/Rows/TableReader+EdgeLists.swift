/// The splitting of a graph file into rows, with the separator that it seems to use: `a,b,5`,
/// `a;b;5`, `a|b|5`, tabs, or white space as in `a b 5`.
extension TableReader {
    private static let edgeList = TableDialect(
        separators: ["\t", ";", "|", ","], comments: .betweenFields, expectsStrayQuotes: true,
        hasPythonLiterals: true)

    /// The number of first rows that are examined to correct the choice of the separator.
    private static var sampleRowCount: Int { 1_000 }

    /// Creates a reader for an edge list, with the separator that splits most of its first rows.
    init(edgeList bytes: [UInt8]) {
        self.init(bytes.withPlainTypography, dialect: Self.edgeList)

        // 1. Look for a mark that splits the rows. Without one, `separator` is nil: white space.
        detectSeparator { row in row.nonEmptyIndices.count > 1 && !row[0].isPartOfSpacedLine }

        // 2. The mark may belong to the names, as in `Paris,+France12 Lyon,+France7 4`.
        if let separator, separator != "\t", isPartOfNames(separator) { separateAtWhiteSpace() }

        // 3. A list of nodes above the links has no marks, and may have hidden theirs.
        if separator == nil, let mark = separatorBelowNames {
            detectSeparator { row in row.separator == mark }
        }
    }

    /// The separator in a header such as `source,target` that follows a list of single names: the
    /// comma in the lines `a`, `b`, `source,target`, `a,b`.
    private var separatorBelowNames: Unicode.Scalar? {
        let marks: [Unicode.Scalar] = [",", ";"]
        for mark in marks {
            let sample = rows(separatedBy: mark, atMost: Self.sampleRowCount)
            let firstSplitRow = sample.first { $0.fields.count > 1 }
            let isHeaderOfLinks = firstSplitRow?.linkColumns != nil
            guard isHeaderOfLinks else { continue }

            let beginsWithSingleName = rows(separatedBy: nil, atMost: 1).first?.fields.count == 1
            if beginsWithSingleName { return mark }
        }
        return nil
    }

    /// Returns true if `separator` is part of the names, as the comma is in rows such as
    /// `Paris,+France12 Lyon,+France7 4`.
    private func isPartOfNames(_ separator: Unicode.Scalar) -> Bool {
        // Between the first two words, as in 'a, b' or 'a ,b', the mark does separate.
        let mark = UInt8(ascii: separator)
        let spacedRows = rows(separatedBy: nil, atMost: Self.sampleRowCount)
        let canSplitAtSpaces = spacedRows.allSatisfy { row in
            row.fields.count > 1 && row[0].utf8.last != mark && row[1].utf8.first != mark
        }
        guard canSplitAtSpaces else { return false }

        // Only if a line is split at the right place do the same names occur at both ends of links.
        let markedRows = rows(separatedBy: separator, atMost: Self.sampleRowCount)
        let sharedWithMark = Self.countNamesAtBothEnds(in: markedRows)
        if Self.countNamesAtBothEnds(in: spacedRows) > sharedWithMark { return true }

        // If no name recurs, each row must be two names with the mark, and a weight.
        guard sharedWithMark == 0 else { return false }
        return spacedRows.allSatisfy { row in
            row.fields.count == 3 && Double(row[2]) != nil
                && row.fields.prefix(2).allSatisfy { $0.utf8.contains(mark) }
        }
    }

    /// Returns the number of names that occur in both the first and the second column.
    private static func countNamesAtBothEnds(in rows: [TableRow]) -> Int {
        let sources = Set(rows.map { Array($0[0].utf8) })
        let targets = rows.map { Array($0[1].utf8) }
        return sources.intersection(targets).count
    }

    /// Returns the remaining rows, without empty fields at their ends. Lines that only underline
    /// a title or the header of a Markdown table, such as `===` or `---|:--`, are left out.
    func graphRows() throws(GraphFileError) -> [TableRow] {
        var reader = self
        var rows: [TableRow] = []
        while var row = reader.next() {
            if let line = row.lineOfOpenQuote {
                throw GraphFileError("the quotation mark is not closed", line: line)
            }
            row.removeTrailingEmptyFields()

            let isUnderline = row.fields.allSatisfy { $0.utf8.allSatisfy("-:=+".utf8.contains) }
            if !isUnderline { rows.append(row) }
        }
        return rows
    }
}

extension TableRow {
    /// The one to three whole numbers of a first row such as `5 4`, whatever separates the fields
    /// below it; nil if the row has anything else.
    var declaredCounts: [Int]? {
        guard fields.count <= 3 else { return nil }
        let words = fields.flatMap { $0.utf8.split(separator: UInt8(ascii: " "), maxSplits: 3) }
        let numbers = words.compactMap { Int(Substring($0)) }
        return numbers.count == words.count && (1...3).contains(words.count) ? numbers : nil
    }
}

extension String {
    /// True for text such as `0 1 10`, `a b {'x': 1` or `a: b`, which a comma or a tab has cut off
    /// from a line with spaces between its fields.
    fileprivate var isPartOfSpacedLine: Bool {
        let space = UInt8(ascii: " ")
        guard utf8.contains(space) else { return false }
        let words = utf8.prefix(1_000).split(separator: space).map {
            String(decoding: $0, as: UTF8.self)
        }

        let areNumbers = words.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) }
        let areTuples = words[0].hasPrefix("(") && words.dropFirst().contains { $0.hasPrefix("(") }
        let beginsWithKey = words[0].hasSuffix(":")
        let hasDictionary = words.contains { $0.hasPrefix("{") }
        let hasArrow = words.contains("->") || words.contains("--")
        return areNumbers || areTuples || beginsWithKey || hasDictionary || hasArrow
    }
}
