/// The checks for rows that split into two nodes, but were probably not meant as those links.
///
/// Almost any table is a valid edge list: `New York Boston` would link `New` with `York`. Clear
/// cases are errors, and the others are doubts. `refuseOtherTables` and `checkLinkRows` run
/// only if the user has not named the format.
extension EdgeListParser {
    /// The number of rows on which a doubt about the format is based.
    private static var sampleRowCount: Int { 1_000 }
    /// The number of names that are compared for similar spellings.
    private static var comparedNameCount: Int { 10_000 }

    // MARK: Other formats

    /// Throws if the rows have two fields or more, but the first two are not the ends of a link.
    func refuseOtherNotations() throws(GraphFileError) {
        let advice = "write only the two nodes and perhaps a weight, as in 'a b 5'"

        // SciPy prints a sparse matrix as `(0, 1)  2.5`, perhaps below some headings.
        if let last = rows.last, last.fields.count == 2, Double(last[1]) != nil,
            let tuple = last[0].tupleComponents, tuple.prefix.isEmpty, tuple.parts.count == 2
        {
            throw GraphFileError("the nodes are in parentheses: \(advice)", line: last.line)
        }

        // `link a b`. But `edge core 5` is a link from the node `edge` beside `access edge 3`.
        let rowsWithKeyword = rows.filter { row in
            row.fields.count > 2 && ["link", "edge", "connect"].contains(row[0].lowercased())
        }
        if rowsWithKeyword.count > 1, let first = rowsWithKeyword.first,
            !rows.contains(where: { $0[1] == first[0] })
        {
            throw GraphFileError("the links begin with a keyword: \(advice)", line: first.line)
        }
    }

    /// Throws if the rows, which still include any titles and header, are not links.
    func refuseOtherTables() throws(GraphFileError) {
        let first = rows[0]

        if areBrokenLists {
            let culprit = rows.dropFirst().first { !Self.beginsLikeList($0) } ?? first
            throw GraphFileError(
                "expected only links, as in 'a b', or only neighbour lists, as in 'a: b, c'",
                line: culprit.line)
        }

        // Split at its commas, `Paris, FR -> Lyon, FR` has the second field `FR -> Lyon`.
        if rows.allSatisfy({ $0[1].contains(" -> ") || $0[1].contains(" -- ") }) {
            throw GraphFileError("put names with commas in quotes", line: first.line)
        }

        // A whole graph in one or two lines would lose all but the first link of each line.
        if rows.count <= 2 && rows.allSatisfy(hasSeveralLinks) {
            throw GraphFileError(
                "the line seems to have several links: write one per line, as in 'a b', or give "
                    + "'--topology-format edge-list' to read only its first two fields",
                line: first.line)
        }

        // networkx can write each neighbour with its attributes on a line of its own: `b {}`.
        if rows.contains(where: { $0[1] == "{}" || $0[1].hasPrefix("{'") }) {
            throw GraphFormat.unsupportedFormatError(
                "a multiline adjacency list", networkxReader: "read_multiline_adjlist")
        }

        // The header `Id,Label` belongs to a table of nodes, unless a column is called `Source`.
        let headings = first.fields.lazy.map { $0.lowercased() }
        if headings.starts(with: ["id", "label"]) && !headings.contains("source") {
            throw GraphFormat.unsupportedFormatError(
                "a table of nodes", advice: "export the table of edges")
        }
    }

    /// True if the rows look like malformed lists rather than links. Either most rows, or the last
    /// ten, begin like `a: b` or `- a`, or all rows begin like `[0, 1]`.
    private var areBrokenLists: Bool {
        2 * rows.count(where: Self.beginsLikeList) > rows.count
            || rows.suffix(10).allSatisfy(Self.beginsLikeList)
            || rows.allSatisfy(Self.beginsWithUnclosedBracket)
    }

    /// Returns true if the first word ends in its only colon, as in `a: b`, or is the dash of YAML,
    /// as in `- a`. Returns false for an address such as `fe80::`.
    private static func beginsLikeList(_ row: TableRow) -> Bool {
        if row[0] == "-" { return true }
        let word = row[0].utf8.prefix { $0.ascii != " " }
        return word.last?.ascii == ":" && word.count { $0.ascii == ":" } == 1
    }

    /// Returns true if the first field is like `[0`, as when `[0, 1]` is split at its comma.
    private static func beginsWithUnclosedBracket(_ row: TableRow) -> Bool {
        let field = row[0].utf8
        guard let first = field.first, "[{".utf8.contains(first) else { return false }
        return !field.contains(where: "]}".utf8.contains)
    }

    /// Returns true if a row in a file of one or two rows seems to hold several links:
    ///
    ///     0 1 1 2 2 0      true: too many fields for one link
    ///     0-1, 1-2, 2-3    true: the third field is no weight
    ///     0 1 5            false: a link with its weight
    ///     0 1 5 7          true in a file of one row; false in a file of two rows
    private func hasSeveralLinks(_ row: TableRow) -> Bool {
        guard row.fields.allSatisfy(\.looksLikeNumber) else { return false }

        let maxFieldCount = rows.count == 1 ? 3 : 4
        if row.fields.count > maxFieldCount { return true }

        // `entryValue` reads `5`, `1/3` and `8ms`, and also the empty field of a row without a
        // weight, but not `2-3`.
        let isThirdFieldWeight = AdjacencyMatrix.entryValue(row[2]) != nil
        return !isThirdFieldWeight
    }

    // MARK: Further columns

    /// Checks the rows that remain without titles and header, and returns the doubts about them.
    func checkLinkRows(_ columns: EdgeListColumns) throws(GraphFileError) -> [GraphFileError] {
        if isSplitAtSpaces {
            // A third field may be a weight, a further neighbour, or the rest of a name.
            let widths = Set(rows.map { $0.fields.count })
            try refuseRaggedNumbers(widths: widths)
            try refuseNamesWithSpaces(
                hasHeader: columns.header != nil, hasOneWidth: widths.count == 1)
        } else if columns.header == nil && mayBeNeighborLists(columns) {
            // With a separator such as a comma, names stay whole, so only neighbours are in doubt.
            throw GraphFileError.ambiguousRows([.edgeList, .neighborList])
        }

        if looksLikeNodeTable(columns) {
            return [.doubt("the rows look like a table of nodes: write one link per line")]
        }
        guard let header = columns.header, looksLikeMeasurements(columns) else { return [] }
        return [
            .doubt(
                "most rows repeat a link between the columns "
                    + "\(header[columns.source].quotedExcerpt) and "
                    + "\(header[columns.target].quotedExcerpt): call the columns of the nodes "
                    + "'source' and 'target'", line: header.line)
        ]
    }

    /// Throws if the rows have only digits, and their `widths`, the numbers of their fields, vary
    /// more than an optional weight explains. They may be neighbour lists that do not *agree*:
    /// some link is listed at only one of its ends.
    private func refuseRaggedNumbers(widths: Set<Int>) throws(GraphFileError) {
        // The rows `9`, `0 1` and `5 2 7` have the widths 1, 2 and 3.
        let variesDownToOneField = widths.count > 2 && widths.contains(1)
        // The rows `0 1` and `1 2 3 4` have the widths 2 and 4. A link with a weight has only 3.
        let variesBeyondWeight = widths.count > 1 && widths.contains { $0 > 3 }
        guard variesDownToOneField || variesBeyondWeight, rows.allSatisfy(Self.hasOnlyDigits)
        else { return }

        throw GraphFileError(
            "the rows differ in length, but do not agree as neighbour lists: say what they are "
                + "with '--topology-format neighbor-list' or 'edge-list'")
    }

    /// Throws if a word in the third field may be part of a name, as in `New York Boston`.
    private func refuseNamesWithSpaces(hasHeader: Bool, hasOneWidth: Bool) throws(GraphFileError) {
        let wordyRow = rows.first { $0.fields.count > 2 && !$0[2].looksLikeNumber }
        guard let wordyRow else { return }

        // `0 1 fibre`: after two numbers, a word is no part of a name.
        if rows.allSatisfy({ $0[0].looksLikeNumber && $0[1].looksLikeNumber }) { return }

        // `a b fibre`: if all rows have the same number of fields, the third may be an attribute.
        // It is accepted below a header, or if there are more than three rows and none of them has
        // a node in its third field.
        if hasOneWidth && hasHeader { return }
        if hasOneWidth && rows.count > 3 && !hasNodeInThirdColumn { return }

        throw GraphFileError(
            "expected two nodes and perhaps a weight: write one link per line, as in "
                + "'a b', and put names with spaces in quotes, or give "
                + "'--topology-format neighbor-list'",
            line: wordyRow.line)
    }

    private static func hasOnlyDigits(_ row: TableRow) -> Bool {
        row.fields.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) }
    }

    private var hasNodeInThirdColumn: Bool {
        let nodes = Set(rows.flatMap { $0.fields.prefix(2) })
        return rows.contains { nodes.contains($0[2]) }
    }

    /// Returns true if the fields after the first two seem to be further neighbours.
    private func mayBeNeighborLists(_ columns: EdgeListColumns) -> Bool {
        let sample = rows.prefix(Self.sampleRowCount)
        let ends = sample.flatMap { [$0[columns.source], $0[columns.target]] }
        // As bytes, even a long field with many combining marks is quick to hash.
        let nodes = Set(ends.map { Array($0.utf8) })
        func isNode(_ field: String) -> Bool { nodes.contains(Array(field.utf8)) }

        let furtherFields = sample.map { row in row.fields.filter { !$0.isEmpty }.dropFirst(2) }

        // A word is no weight, so one word that is a node is enough: `c` in `a,b,c` above `c,a`.
        if furtherFields.joined().contains(where: { !$0.looksLikeNumber && isNode($0) }) {
            return true
        }

        // Numbers may be weights. They count only if all are nodes, and the rows have three or
        // more lengths: `0,1,2,3`, `1,0,2`, `2,0,1` and `3,0`.
        let lengths = Set(furtherFields.map(\.count))
        return lengths.count > 2 && furtherFields.joined().allSatisfy(isNode)
    }

    /// Returns true for rows such as `0 localhost 5000`, which describe one node each: every row
    /// pairs a number with a word, and its source occurs nowhere else at either end. Returns false
    /// below a header such as `source,target`.
    private func looksLikeNodeTable(_ columns: EdgeListColumns) -> Bool {
        let sample = rows.prefix(Self.sampleRowCount)
        guard sample.count > 1 else { return false }
        let hasHeaderOfLinks = columns.header?.linkColumns != nil
        if hasHeaderOfLinks { return false }

        let pairsNumbersWithWords = sample.allSatisfy { row in
            let isSourceNumber = row[columns.source].wholeNumberText != nil
            let isTargetNumber = row[columns.target].wholeNumberText != nil
            return isSourceNumber != isTargetNumber
        }
        guard pairsNumbersWithWords else { return false }

        // The names are compared as bytes, which are quick to hash.
        let sources = Set(sample.map { Array($0[columns.source].utf8) })
        return sources.count == sample.count
            && sources.isDisjoint(with: sample.map { Array($0[columns.target].utf8) })
    }

    /// Returns true for a wide table whose header names no ends of links, and whose first columns
    /// seem to be settings: at least half of the rows repeat a pair, and no name is in both.
    private func looksLikeMeasurements(_ columns: EdgeListColumns) -> Bool {
        guard let header = columns.header, header.linkColumns == nil, header.fields.count > 3
        else { return false }

        let sample = rows.prefix(Self.sampleRowCount)
        let sources = sample.map { Array($0[columns.source].utf8) }
        let targets = sample.map { Array($0[columns.target].utf8) }
        let pairs = Set(zip(sources, targets).map { [$0, $1] })
        return !pairs.isEmpty && 2 * pairs.count <= sample.count
            && Set(sources).isDisjoint(with: targets)
    }

    // MARK: Names

    /// Returns a doubt about the first two names that may differ only by a typo, such as
    /// `'a' and 'A' look alike, but are two nodes`; nil if there is none.
    static func similarNamesWarning(for names: [String]) -> GraphFileError? {
        var namesByPlainSpelling: [String: String] = [:]
        for name in names.prefix(comparedNameCount) {
            let spelling = plainSpelling(of: name)
            if let other = namesByPlainSpelling.updateValue(name, forKey: spelling) {
                return .doubt(
                    "\(other.quotedExcerpt) and \(name.quotedExcerpt) look alike, but are two "
                        + "nodes: spell each node in one way")
            }
        }
        return nil
    }

    /// Returns `name` in lower case, without spaces and a final period, and with ASCII in place of
    /// its full-width forms, such as `Ａ`.
    private static func plainSpelling(of name: String) -> String {
        let fullWidthForms: ClosedRange<UInt32> = 0xFF01...0xFF5E
        let distanceFromASCII: UInt32 = 0xFEE0

        var spelling = String.UnicodeScalarView()
        let scalars = name.unicodeScalars.dropLast(name.hasSuffix(".") ? 1 : 0)
        for scalar in scalars where scalar != " " {
            let isFullWidth = fullWidthForms.contains(scalar.value)
            spelling.append(isFullWidth ? UInt8(scalar.value - distanceFromASCII).ascii : scalar)
        }
        return String(spelling).lowercased()
    }
}
