/// The rows of a file, divided at its header. The rows above the header are titles.
package struct Table {
    /// The number of rows in which a header is looked for.
    static let headerSearchRowCount = 20

    package let header: TableRow
    /// The rows below the header.
    package let body: ArraySlice<TableRow>

    /// Creates the table whose header is the first row that `isHeader` accepts, given the rows
    /// below it; nil if there is none.
    init?(_ rows: [TableRow], isHeader: (TableRow, ArraySlice<TableRow>) -> Bool) {
        let first = rows.indices.prefix(Self.headerSearchRowCount)
        guard let index = first.first(where: { isHeader(rows[$0], rows[($0 + 1)...]) }) else {
            return nil
        }
        (header, body) = (rows[index], rows[(index + 1)...])
    }
}
