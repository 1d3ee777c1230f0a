/// The rows of a file, divided at its header. The rows above the header are titles.
package struct Table {
    /// The number of rows at the top of the file among which the header must be.
    static let headerSearchRowCount = 20

    package let header: TableRow
    /// The rows below the header.
    package let body: ArraySlice<TableRow>

    /// Creates the table whose header is the first row that `isHeader` accepts; nil if there is
    /// none. `isHeader` gets a row and all rows below that row.
    init?(_ rows: [TableRow], isHeader: (TableRow, ArraySlice<TableRow>) -> Bool) {
        for index in rows.indices.prefix(Self.headerSearchRowCount) {
            let rowsBelow = rows[(index + 1)...]
            guard isHeader(rows[index], rowsBelow) else { continue }

            header = rows[index]
            body = rowsBelow
            return
        }
        return nil
    }
}
