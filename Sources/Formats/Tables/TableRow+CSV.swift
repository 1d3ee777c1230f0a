/// The reading of a CSV file whose separator is not known, as in `a;b` or `a,b`.
extension TableRow {
    /// Returns the rows of `text` for each separator that it may have: the one that a first
    /// line such as `sep=;` declares, or else tabs, semicolons, commas and bars.
    package static func candidateParses(ofCSV text: String) -> [[TableRow]] {
        let dialect = TableDialect(separators: ["\t", ";", ",", "|"], expectsStrayQuotes: true)
        let reader = TableReader(Array(text.utf8).withPlainLineBreaks, dialect: dialect)

        if let declared = reader.separator { return [reader.rows(separatedBy: declared)] }
        return dialect.separators.map { reader.rows(separatedBy: $0) }
    }
}
