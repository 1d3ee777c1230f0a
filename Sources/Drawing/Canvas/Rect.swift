/// A position on the screen; the top left cell is (0, 0).
package struct Point: Hashable, Sendable {
    package var column: Int
    package var row: Int

    package init(column: Int, row: Int) {
        self.column = column
        self.row = row
    }
}

/// A rectangle of cells: its top left cell is at `column` and `row`, and its size is `columns` by
/// `rows`. Views divide their area with its methods: `area.droppingRows(1).leftColumns(10)`.
package struct Rect: Hashable, Sendable {
    package var column: Int
    package var row: Int
    package var columns: Int
    package var rows: Int

    package init(column: Int = 0, row: Int = 0, columns: Int, rows: Int) {
        self.column = column
        self.row = row
        self.columns = columns
        self.rows = rows
    }

    /// The first column to the right of the rectangle.
    package var endColumn: Int { column + columns }
    /// The first row below the rectangle.
    package var endRow: Int { row + rows }

    /// The columns and the rows that the rectangle covers; empty if its size is negative.
    var columnRange: Range<Int> { column..<max(column, endColumn) }
    var rowRange: Range<Int> { row..<max(row, endRow) }

    package var middle: Point { Point(column: column + columns / 2, row: row + rows / 2) }

    /// The rectangle without a border one cell wide.
    package var insideBorder: Rect { inset(columns: 1, rows: 1) }

    package var halves: [Rect] { [leftColumns(columns / 2), droppingColumns(columns / 2)] }

    /// Returns the rectangle without `across` columns at the left and at the right, and without
    /// `down` rows at the top and at the bottom.
    package func inset(columns across: Int, rows down: Int = 0) -> Rect {
        Rect(
            column: column + across, row: row + down, columns: max(0, columns - 2 * across),
            rows: max(0, rows - 2 * down))
    }

    package func droppingRows(_ count: Int) -> Rect {
        Rect(
            column: column, row: row + min(count, rows), columns: columns,
            rows: max(0, rows - count))
    }

    package func droppingColumns(_ count: Int) -> Rect {
        Rect(column: column + count, row: row, columns: max(0, columns - count), rows: rows)
    }

    /// Returns the top `count` rows, or all rows if there are fewer.
    package func topRows(_ count: Int) -> Rect {
        Rect(column: column, row: row, columns: columns, rows: max(0, min(count, rows)))
    }

    /// Returns the bottom `count` rows, or all rows if there are fewer.
    package func bottomRows(_ count: Int) -> Rect { droppingRows(max(0, rows - count)) }

    /// Returns the first `count` columns, or all columns if there are fewer.
    package func leftColumns(_ count: Int) -> Rect {
        Rect(column: column, row: row, columns: max(0, min(count, columns)), rows: rows)
    }

    /// Returns the single row that is `offset` below the first one.
    package func line(_ offset: Int) -> Rect {
        Rect(column: column, row: row + offset, columns: columns, rows: 1)
    }

    package func contains(_ point: Point) -> Bool {
        columnRange.contains(point.column) && rowRange.contains(point.row)
    }
}
