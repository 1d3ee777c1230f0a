/// A row of a table, as `TableReader` has split it: `a,"b c",5` has the fields `a`, `b c` and `5`.
package struct TableRow: Hashable, Sendable {
    /// The fields, without quotes and without blanks at their ends.
    package var fields: [String]
    /// The number of the row's first line, counted from 1.
    package let line: Int
    /// The character between the fields; nil for white space.
    var separator: Unicode.Scalar?
    /// The number of the line with a quotation mark that is never closed; nil if there is none.
    /// Such a quote ends with its line.
    var lineOfOpenQuote: Int?
    /// The Python dictionary after the fields, such as `{'weight': 5}`; empty if there is none.
    var pythonDictionary = ""

    /// The errors that spreadsheets write into cells. They look like comments, but are fields.
    static let spreadsheetErrors = [
        "#N/A", "#REF!", "#DIV/0!", "#VALUE!", "#NAME?", "#NUM!", "#NULL!",
    ]

    /// The field at `index`; empty beyond the last.
    subscript(index: Int) -> String { index < fields.count ? fields[index] : "" }

    var nonEmptyIndices: [Int] { fields.indices.filter { !fields[$0].isEmpty } }

    mutating func removeTrailingEmptyFields() {
        while let last = fields.last, last.isEmpty { fields.removeLast() }
    }

    /// Returns the rows of `text` for each separator that it may have: the one that a first
    /// line such as `sep=;` declares, or else tabs, semicolons, commas and bars.
    package static func candidateParses(ofCSV text: String) -> [[TableRow]] {
        let dialect = TableDialect(separators: ["\t", ";", ",", "|"], expectsStrayQuotes: true)
        let reader = TableReader(Array(text.utf8).withPlainLineBreaks, dialect: dialect)

        if let declared = reader.separator { return [reader.rows(separatedBy: declared)] }
        return dialect.separators.map { reader.rows(separatedBy: $0) }
    }
}

// MARK: - Headers of links

/// The recognition of a header such as `source,target,weight`, in a table with one link of a graph
/// in each row. Its headings tell which two columns hold the ends of the links.
extension TableRow {
    /// The headings for the first end of a link, in several languages.
    static let sourceWords: Set = [
        "source", "src", "from", "origin", "start", "sender", "parent", "tail", "von", "quelle",
        "origen", "origem", "origine",
    ]
    private static let targetWords: Set = [
        "target", "tgt", "dst", "dest", "destination", "to", "end", "receiver", "recipient",
        "child", "head", "sink", "neighbor", "neighbour", "nach", "ziel", "destino", "cible",
    ]
    /// The words for a node, which a heading may add to a word for an end: `source_node`.
    static let nodeWords: Set = [
        "node", "id", "name", "vertex", "host", "site", "city", "router", "station", "airport",
    ]

    /// The limit on the number of columns whose headings are examined.
    private static var maxHeadingCount: Int { 100 }
    /// The length at which a heading is cut off before it is examined.
    private static var maxHeadingByteCount: Int { 40 }

    /// The columns whose headings name the two ends of a link; nil if there are none.
    var linkColumns: (source: Int, target: Int)? {
        guard let source = column(for: Self.sourceWords),
            let target = column(for: Self.targetWords), source != target
        else { return nil }
        return (source, target)
    }

    /// Returns the first column whose heading is one of `words`, such as `Source`, or else the
    /// first with a compound of one, such as `from_node` or `FromNodeId`.
    private func column(for words: Set<String>) -> Int? {
        let headings = fields.prefix(Self.maxHeadingCount).map(Self.normalizedHeading)
        if let exact = headings.firstIndex(where: words.contains) { return exact }

        return headings.firstIndex { heading in
            words.contains { word in Self.isCompound(heading, of: word) }
        }
    }

    /// Returns only the letters and digits of `field`, in lower case: `fromnode` for `From_Node`.
    private static func normalizedHeading(_ field: String) -> String {
        let start = String(decoding: field.utf8.prefix(maxHeadingByteCount), as: UTF8.self)
        return start.lowercased().filter { $0.isLetter || $0.isNumber }
    }

    /// Returns true if `heading` is `word` with a word for a node after it or before it, as
    /// `fromnode` and `nodefrom` are. `nodeid` and `ip` count as such words too: `srcip`.
    private static func isCompound(_ heading: String, of word: String) -> Bool {
        let rest: Substring
        if heading.hasPrefix(word) {
            rest = heading.dropFirst(word.count)
        } else if heading.hasSuffix(word) {
            rest = heading.dropLast(word.count)
        } else {
            return false
        }
        return nodeWords.contains(String(rest)) || rest == "nodeid" || rest == "ip"
    }
}
