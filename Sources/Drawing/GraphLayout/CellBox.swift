/// The rectangle of terminal cells that a node covers in the drawing of a graph. Rows grow
/// downwards.
package struct CellBox: Hashable, Sendable {
    package struct Size: Hashable, Sendable {
        package var columns: Int
        package var rows: Int

        package init(columns: Int, rows: Int) {
            self.columns = columns
            self.rows = rows
        }
    }

    /// The upper left cell, counted from 0.
    package var column: Int
    package var row: Int
    package let size: Size

    /// The middle cell, at which links end. If two cells share the middle, it is the right or the
    /// lower one.
    package var center: (column: Int, row: Int) { (column + size.columns / 2, row + size.rows / 2) }

    /// The middle cell as a point whose unit is the width of a cell on both axes. A cell is twice
    /// as high as wide, so each row counts as 2.
    var point: LayoutPoint { LayoutPoint(x: Double(center.column), y: Double(2 * center.row)) }

    /// Returns the numbers of free columns and rows between two boxes.
    ///
    /// `columns` is 0 if one box begins in the column after the other's last, and negative if the
    /// boxes have a column in common. The same goes for `rows`. The boxes overlap if both numbers
    /// are negative.
    package func gap(to other: CellBox) -> Size {
        // On each axis, measure from the end of either box to the start of the other. The greater
        // result is the one that takes the boxes in their actual order.
        let columnsAfterOther = column - other.column - other.size.columns
        let columnsBeforeOther = other.column - column - size.columns
        let rowsBelowOther = row - other.row - other.size.rows
        let rowsAboveOther = other.row - row - size.rows
        return Size(
            columns: max(columnsAfterOther, columnsBeforeOther),
            rows: max(rowsBelowOther, rowsAboveOther))
    }

    /// Returns true if the straight line between the centres of two boxes passes through this one.
    package func isOnLink(from start: CellBox, to end: CellBox) -> Bool {
        // All coordinates are in half cells, so that the centre of the box is a whole number. In
        // this unit, column c spans 2c to 2c + 2 and has its middle at 2c + 1, and the box extends
        // by `size` to each side of its centre.
        let startX = 2 * start.center.column + 1
        let startY = 2 * start.center.row + 1
        let endX = 2 * end.center.column + 1
        let endY = 2 * end.center.row + 1
        let centerX = 2 * column + size.columns
        let centerY = 2 * row + size.rows

        // The box must overlap the bounding box of the link.
        guard centerX + size.columns > min(startX, endX),
            centerX - size.columns < max(startX, endX),
            centerY + size.rows > min(startY, endY), centerY - size.rows < max(startY, endY)
        else { return false }

        // Measure two lengths at right angles to the link: from the centre of the box to the line
        // (a cross product), and from the centre to the box's farthest corner. The line cuts the
        // box if it is nearer than that corner. Both lengths come out multiplied by the length of
        // the link, which does not affect the comparison and keeps them whole numbers.
        let linkX = endX - startX
        let linkY = endY - startY
        let distanceToLine: Int = abs(linkX * (centerY - startY) - linkY * (centerX - startX))
        let extentTowardsLine: Int = abs(linkX) * size.rows + abs(linkY) * size.columns
        return distanceToLine < extentTowardsLine
    }
}
