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
