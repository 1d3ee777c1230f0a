/// The shapes that the line between the frames of two groups of nodes can take.
/// `GroupLink.routed` gives each link the first of its candidates that is free.
///
/// ```
/// in one row:       level    ▢───▢       above     ╭───────╮
///                                                  ▢   ▢   ▢
///
/// in other rows:    elbow    ▢           vertical  ▢           detour  ▢
///                            │                     │                   ╰───╮
///                            ╰──▢                  ▢                       ▢
/// ```
///
/// A route is a list of adjacent cells from the first group to the second. The first group is
/// always the earlier one in reading order. A group's `gridPosition` is its place in the grid of
/// groups, and its `frame` is in cells.
extension GroupLink {
    /// Returns the candidate routes between two groups, best first. They may be empty or blocked.
    static func candidateRoutes(
        from first: GroupLayout.Group, to second: GroupLayout.Group,
        among groups: [GroupLayout.Group]
    ) -> [[Point]] {
        let start = first.frame
        let end = second.frame
        if first.gridPosition.row == second.gridPosition.row {
            let level = (start.endColumn..<end.column).map {
                Point(column: $0, row: start.middle.row)
            }
            let above = (start.middle.column...end.middle.column).map {
                Point(column: $0, row: start.row - 1)
            }
            return [level, above]
        }

        var routes: [[Point]] = []
        if let elbow = elbow(from: start, to: end) { routes.append(elbow) }
        if let vertical = vertical(from: start, to: end) { routes.append(vertical) }
        return routes + detours(from: first, to: second, among: groups)
    }

    /// Returns the route down from the middle of `upper`, and then sideways to `lower`; nil if no
    /// column lies between that middle and `lower`.
    private static func elbow(from upper: Rect, to lower: Rect) -> [Point]? {
        let bend = Point(column: upper.middle.column, row: lower.middle.row)
        let down = (upper.endRow...bend.row).map { Point(column: bend.column, row: $0) }
        let leadsRight = bend.column < lower.column
        let columns =
            if leadsRight {
                Array(bend.column + 1..<lower.column)
            } else {
                Array(stride(from: bend.column - 1, through: lower.endColumn, by: -1))
            }
        guard !columns.isEmpty else { return nil }
        return down + columns.map { Point(column: $0, row: bend.row) }
    }

    /// Returns the route straight down in the middle of the columns that both frames have; nil if
    /// they share so few that it would miss a frame or meet a corner.
    private static func vertical(from upper: Rect, to lower: Rect) -> [Point]? {
        let left = max(upper.column, lower.column)
        let right = min(upper.endColumn, lower.endColumn)
        let middle = (left + right) / 2
        let lastSharedColumn = right - 1
        guard left < middle && middle < lastSharedColumn else { return nil }
        return (upper.endRow..<lower.row).map { Point(column: middle, row: $0) }
    }

    /// Returns a route through each row of the gap between two adjacent rows of groups. Each group
    /// has a separate exit for every group in the other row, so that few routes cross.
    private static func detours(
        from first: GroupLayout.Group, to second: GroupLayout.Group,
        among groups: [GroupLayout.Group]
    ) -> [[Point]] {
        guard second.gridPosition.row == first.gridPosition.row + 1 else { return [] }

        // The exits are spread evenly over the group's width, in the order of the other groups.
        func exitColumn(of group: GroupLayout.Group, to other: GroupLayout.Group) -> Int {
            let exitCount = groups.count { $0.gridPosition.row == other.gridPosition.row }
            let offset = group.frame.columns * (other.gridPosition.column + 1) / (exitCount + 1)
            return group.frame.column + offset
        }
        let start = exitColumn(of: first, to: second)
        let end = exitColumn(of: second, to: first)
        let columns = start <= end ? Array(start...end) : Array((end...start).reversed())

        let gap = first.frame.endRow..<second.frame.row
        let routes = gap.map { row -> [Point] in
            let leaving = (gap.lowerBound..<row).map { Point(column: start, row: $0) }
            let across = columns.map { Point(column: $0, row: row) }
            let arriving = (row + 1..<gap.upperBound).map { Point(column: end, row: $0) }
            return leaving + across + arriving
        }

        // A long route tries the lowest row first, which leaves the upper rows to short routes.
        let isLong = abs(start - end) > first.frame.columns
        return isLong ? routes.reversed() : routes
    }
}
