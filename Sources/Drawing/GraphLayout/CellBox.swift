/// The cells of a terminal that a node covers. Rows grow downwards.
package struct CellBox: Hashable, Sendable {
    /// A number of columns and rows.
    package struct Size: Hashable, Sendable {
        package var columns: Int
        package var rows: Int

        package init(columns: Int, rows: Int) { (self.columns, self.rows) = (columns, rows) }
    }

    /// The upper left cell, counted from 0.
    package var column: Int
    package var row: Int
    package let size: Size

    /// The middle cell, at which links end; of two, the right or lower one.
    package var center: (column: Int, row: Int) { (column + size.columns / 2, row + size.rows / 2) }

    /// The middle cell in widths of a cell, which is twice as high as wide.
    var point: LayoutPoint { LayoutPoint(x: Double(center.column), y: Double(2 * center.row)) }

    /// Returns the free columns and rows between two boxes; both are negative if they overlap.
    package func gap(to other: CellBox) -> Size {
        Size(
            columns: max(
                column - other.column - other.size.columns, other.column - column - size.columns),
            rows: max(row - other.row - other.size.rows, other.row - row - size.rows))
    }

    /// Returns true if the straight line between the centres of two boxes passes through this one.
    package func isOnLink(from start: CellBox, to end: CellBox) -> Bool {
        // In half cells, so that the centre of the box is a whole number.
        let (startX, startY) = (2 * start.center.column + 1, 2 * start.center.row + 1)
        let (endX, endY) = (2 * end.center.column + 1, 2 * end.center.row + 1)
        let (x, y) = (2 * column + size.columns, 2 * row + size.rows)
        guard x + size.columns > min(startX, endX), x - size.columns < max(startX, endX),
            y + size.rows > min(startY, endY), y - size.rows < max(startY, endY)
        else { return false }
        let (width, height) = (endX - startX, endY - startY)
        let distance: Int = abs(width * (y - startY) - height * (x - startX))
        return distance < abs(width) * size.rows + abs(height) * size.columns
    }
}
