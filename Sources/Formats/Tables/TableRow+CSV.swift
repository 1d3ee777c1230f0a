extension TableRow {
    /// Returns the rows of `text` for each separator that it may have: the declared one, or else
    /// tabs, semicolons, commas and bars.
    package static func candidateParses(ofCSV text: String) -> [[TableRow]] {
        let dialect = TableDialect(separators: ["\t", ";", ",", "|"], expectsStrayQuotes: true)
        let reader = TableReader(Array(text.utf8).withPlainLineBreaks, dialect: dialect)
        return (reader.separator.map { [$0] } ?? dialect.separators).map {
            reader.rows(separatedBy: $0)
        }
    }
}
