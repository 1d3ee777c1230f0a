/// The simple lines of horizontal and vertical pieces: straight lines, U-turns and elbows.
extension LinkRouter {
    /// Returns a horizontal or vertical line; nil if the boxes are not aligned, or if it is
    /// blocked.
    func straight(from source: Int, to destination: Int) -> LinkRoute? {
        let start = boxes[source].middle
        let end = boxes[destination].middle
        guard start.row == end.row || start.column == end.column else { return nil }
        return orthogonalLine(through: [start, end], from: source, to: destination)
    }

    /// Returns a U-turn beside two boxes of which one is right above the other, on the outer side
    /// if possible; nil if both sides are blocked.
    func uTurn(from source: Int, to destination: Int) -> LinkRoute? {
        let start = boxes[source].middle
        let end = boxes[destination].middle
        let left = boxes[source].column - 1
        let right = boxes[source].endColumn
        let outerSideFirst = start.column < bounds.middle.column ? [left, right] : [right, left]
        for column in outerSideFirst where bounds.columnRange.contains(column) {
            let bends = [start, end].map { Point(column: column, row: $0.row) }
            let line = orthogonalLine(
                through: [start] + bends + [end], from: source, to: destination)
            if let line { return line }
        }
        return nil
    }

    // MARK: Elbows

    /// Returns a line from a parent in a tree down, across and down again to its child; nil if it
    /// is blocked. If no row lies between the boxes, the line leaves the parent at its side.
    ///
    /// The stem is the first piece, down from the parent. It should be `stemRows` long, so that the
    /// piece across passes below the labels of the parent's neighbours. In a crowded picture, it
    /// may be shorter.
    ///
    /// ```
    ///  n1    n2
    ///  │     →n0     a stem of one row
    ///  ╰───────╮
    ///          n3
    /// ```
    func elbow(from source: Int, to destination: Int, stemRows: Int) -> LinkRoute? {
        let parent = boxes[source]
        let child = boxes[destination]
        func line(_ corners: Point...) -> LinkRoute? {
            orthogonalLine(through: corners, from: source, to: destination, bundle: source)
        }

        let hasRowBetween = parent.endRow < child.row
        guard hasRowBetween else {
            let bend = Point(column: child.middle.column, row: parent.middle.row)
            return line(parent.middle, bend, child.middle)
        }

        let rows = Self.rowsToRunAcross(in: parent.endRow..<child.row, stemRows: stemRows)
        let lastRowOfParent = parent.endRow - 1
        for (parentColumn, childColumn) in Self.columnsToAttach(parent: parent, child: child) {
            for row in rows {
                let route = line(
                    Point(column: parentColumn, row: lastRowOfParent),
                    Point(column: parentColumn, row: row),
                    Point(column: childColumn, row: row),
                    Point(column: childColumn, row: child.row))
                if let route { return route }
            }
        }
        return nil
    }

    /// Returns the rows in which an elbow may run across the `gap` between two boxes, best first.
    private static func rowsToRunAcross(in gap: Range<Int>, stemRows: Int) -> [Int] {
        let halfway = (gap.lowerBound + gap.upperBound - 1) / 2
        let belowStem = gap.lowerBound + stemRows
        let best = gap.contains(belowStem) ? max(halfway, belowStem) : halfway
        return [best, best + 1, best - 1].filter { gap.contains($0) }
    }

    /// Returns the columns at which an elbow may leave the parent and enter the child, best first:
    /// the middles of the boxes, and then the columns beside them.
    private static func columnsToAttach(parent: Rect, child: Rect) -> [(parent: Int, child: Int)] {
        let parentMiddle = parent.middle.column
        let childMiddle = child.middle.column
        // The nodes of a tree are equally wide, so the parent's width stands for both.
        let hasColumnsBesideMiddle = parent.columns >= 3
        guard hasColumnsBesideMiddle else { return [(parentMiddle, childMiddle)] }

        let towardsParent = (parentMiddle - childMiddle).signum()
        let childColumns = [childMiddle, childMiddle + towardsParent, childMiddle - towardsParent]
        let parentColumns = [parentMiddle, parentMiddle + 1, parentMiddle - 1]
        return childColumns.flatMap { childColumn in
            parentColumns.map { (parent: $0, child: childColumn) }
        }
    }

    // MARK: Walking along a line

    /// Returns the line through `corners`, of which the first lies in the source and the last in
    /// the destination; nil if it is blocked. Without a `bundle`, it joins no other line.
    private func orthogonalLine(
        through corners: [Point], from source: Int, to destination: Int, bundle: Int? = nil
    ) -> LinkRoute? {
        // The path leads from the last cell in the source to the first cell in the destination.
        var path = [corners[0]]
        var cell = corners[0]
        for corner in corners {
            while cell != corner {
                cell = cell.moved(Direction(from: cell, to: corner))
                switch owners[cell] {
                case source:
                    // The line has not left the source yet, so the path starts here instead.
                    path[0] = cell
                case destination:
                    path.append(cell)
                    return LinkRoute(orthogonal: path)
                case Self.noOwner:
                    guard mayPass(cell, onLineThrough: corners, bundle: bundle) else { return nil }
                    path.append(cell)
                default:
                    // Another box or a label is in the way.
                    return nil
                }
            }
        }
        return nil
    }

    /// True if `cell` holds no earlier line, or one that the new line may join or cross.
    private func mayPass(_ cell: Point, onLineThrough corners: [Point], bundle: Int?) -> Bool {
        guard let other = strokes[cell] else { return true }
        if let bundle, bundles[cell] == bundle { return true }
        return Self.mayCross(other, through: corners)
    }

    /// True if the line through `corners` may cross a line of another bundle. Only a line without
    /// bends may, and only at a right angle.
    private static func mayCross(_ other: LinkRoute.Stroke, through corners: [Point]) -> Bool {
        guard corners.count == 2 else { return false }
        let isHorizontal = corners[0].row == corners[1].row
        let perpendicular =
            isHorizontal
            ? Direction.up.bit | Direction.down.bit : Direction.left.bit | Direction.right.bit
        return other == .box(perpendicular)
    }
}
