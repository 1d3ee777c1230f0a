/// The rows of a file, divided at its header. The rows above the header are titles.
package struct Table {
    /// The number of rows in which a header is looked for.
    static let headerDepth = 20

    package let header: TableRow
    /// The rows below the header.
    package let body: ArraySlice<TableRow>

    /// Creates the table whose header is the first row that `isHeader` accepts, given the rows
    /// below it; nil if there is none.
    init?(_ rows: [TableRow], isHeader: (TableRow, ArraySlice<TableRow>) -> Bool) {
        let first = rows.indices.prefix(Self.headerDepth)
        guard let index = first.first(where: { isHeader(rows[$0], rows[($0 + 1)...]) }) else {
            return nil
        }
        (header, body) = (rows[index], rows[(index + 1)...])
    }

    /// Reads CSV with commas, semicolons or tabs; nil unless the first row has several fields, and
    /// most rows have as many.
    package init?(csv text: String) {
        let start = TableReader(Array(text.utf8).withPlainLineBreaks, dialect: TableDialect())
        for separator in [start.separator].compactMap(\.self) + start.dialect.separators {
            let rows = start.rows(separatedBy: separator)
            guard let table = Table(rows, isHeader: { _, _ in true }),
                case let width = table.header.fields.count, width > 1,
                2 * table.body.count(where: { $0.fields.count == width }) > table.body.count
            else { continue }
            self = table
            return
        }
        return nil
    }
}
