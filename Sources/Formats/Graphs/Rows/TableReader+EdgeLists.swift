/// The splitting of a graph file into rows, with the separator that it seems to use: `a,b,5`,
/// `a;b;5`, `a|b|5`, tabs, or white space as in `a b 5`.
///
/// A *mark* is a character that may be the separator.
extension TableReader {
    /// CSV with comments, and with fields as Python prints them: `a b {'weight': 5}  # note`.
    private static let edgeList = TableDialect(
        separators: ["\t", ";", "|", ","], comments: .betweenFields, expectsStrayQuotes: true,
        hasPythonLiterals: true)

    /// The number of first rows that are examined to correct the choice of the separator.
    private static var sampleRowCount: Int { 1_000 }

    /// Creates a reader for an edge list, with the separator that splits most of its first rows.
    init(edgeList bytes: [UInt8]) {
        self.init(bytes.withPlainTypography, dialect: Self.edgeList)

        // 1. Choose a mark that gives two or more fields, of which the first could be a name. If no
        // mark does, white space stays the separator.
        detectSeparator { row in row.nonEmptyIndices.count > 1 && !row[0].isPartOfSpacedLine }

        // 2. The mark may belong to the names, as in `Paris,+France12 Lyon,+France7 4`.
        if let separator, separator != "\t", isPartOfNames(separator) { separateAtWhiteSpace() }

        // 3. If the file begins with a list of nodes, one per line, step 1 has seen too few rows
        // with a mark. Choose the mark of the header below that list.
        if separator == nil, let mark = separatorBelowNames {
            // This call just sets the separator to `mark`: every row that was split at `mark`
            // passes the test, and no other row does.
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
        // White space must split each row. And a mark between the first two words, as in `a, b` or
        // `a ,b`, is the separator after all.
        let mark = UInt8(ascii: separator)
        let spacedRows = rows(separatedBy: nil, atMost: Self.sampleRowCount)
        let canSplitAtSpaces = spacedRows.allSatisfy { row in
            row.fields.count > 1 && row[0].utf8.last != mark && row[1].utf8.first != mark
        }
        guard canSplitAtSpaces else { return false }

        // The right split tends to give more names that occur both as a source and as a target.
        let markedRows = rows(separatedBy: separator, atMost: Self.sampleRowCount)
        let countWithMark = Self.countNamesAtBothEnds(in: markedRows)
        let countWithSpaces = Self.countNamesAtBothEnds(in: spacedRows)
        if countWithSpaces > countWithMark { return true }
        if countWithMark > 0 { return false }

        // Both counts are 0. Then each row must be like the example above: two names that contain
        // the mark, and a weight.
        return spacedRows.allSatisfy { row in
            row.fields.count == 3 && Double(row[2]) != nil
                && row.fields.prefix(2).allSatisfy { $0.utf8.contains(mark) }
        }
    }

    /// Returns the number of names that occur in both the first and the second column.
    private static func countNamesAtBothEnds(in rows: [TableRow]) -> Int {
        // The names are compared as bytes, which are quick to hash.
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

extension String {
    /// True if this first field shows that its line was split at the wrong character, because
    /// spaces are the real separator:
    ///
    ///     line                    first field at a comma
    ///     0 1 10,5                0 1 10          true: only numbers
    ///     a: b, c                 a: b            true: a node with a colon
    ///     a b {'x': 1, 'y': 2}    a b {'x': 1     true: a dictionary
    ///     a -> b, 5               a -> b          true: an arrow
    ///     New York,Boston         New York        false
    fileprivate var isPartOfSpacedLine: Bool {
        let space = UInt8(ascii: " ")
        guard utf8.contains(space) else { return false }
        let words = utf8.prefix(1_000).split(separator: space).map {
            String(decoding: $0, as: UTF8.self)
        }

        let areNumbers = words.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) }
        // Two words begin with a parenthesis, as in `(0 1) (1 2)`.
        let areTuples = words[0].hasPrefix("(") && words.dropFirst().contains { $0.hasPrefix("(") }
        let beginsWithKey = words[0].hasSuffix(":")
        let hasDictionary = words.contains { $0.hasPrefix("{") }
        let hasArrow = words.contains("->") || words.contains("--")
        return areNumbers || areTuples || beginsWithKey || hasDictionary || hasArrow
    }
}
