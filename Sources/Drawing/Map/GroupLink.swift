package import Engine
import Text

/// The link between two groups of nodes: a line that stands for all links between them.
struct GroupLink: Hashable {
    /// The indices of both groups in the layout, in ascending order.
    let ends: [Int]
    /// The latency, such as `80 ms`, or `80–95 ms` if it differs by direction.
    let label: String
    /// The cells of the line, from the first group to the second.
    private(set) var cells: [Point] = []
    /// The cells of both frames at which the line ends.
    private(set) var anchors: [Point] = []
    /// The first cell of the label; nil if there is no room for it.
    private(set) var labelPosition: Point?

    /// Returns a link for each pair of groups, still without a line.
    static func all(between groups: [GroupLayout.Group], in map: LatencyMap) -> [GroupLink] {
        let nodes = groups.map { $0.nodes.min() ?? NodeID(0) }
        return groups.indices.flatMap { one in
            (one + 1..<groups.count).map { other in
                let there = map.meanMilliseconds(from: nodes[one], to: nodes[other])
                let back = map.meanMilliseconds(from: nodes[other], to: nodes[one])
                let time = there == back ? "\(there)" : "\(min(there, back))–\(max(there, back))"
                return GroupLink(ends: [one, other], label: "\(time) ms")
            }
        }
    }

    /// Returns the share of the cluster's messages that pass between two groups, in any unit.
    private static func load(
        between one: NodeSet, _ other: NodeSet, of snapshot: ClusterSnapshot
    ) -> Int {
        if !snapshot.showsLinks || snapshot.drawnOverlay == .total {
            return one.count * other.count
        }
        func arcs(from sources: NodeSet, to destinations: NodeSet) -> Int {
            sources.reduce(0) {
                $0 + snapshot.drawnLinks[$1.index].count(where: destinations.contains)
            }
        }
        return arcs(from: one, to: other) + arcs(from: other, to: one)
    }

    /// Routes as many of `pairs` as possible without crossing groups or other lines, busiest first.
    static func routed(
        _ pairs: [GroupLink], between groups: [GroupLayout.Group], of snapshot: ClusterSnapshot,
        in screen: Rect
    ) -> [GroupLink] {
        // With equal loads, neighbours come first, and links over other groups last.
        func order(_ link: GroupLink) -> [Int] {
            let (one, other) = (groups[link.ends[0]], groups[link.ends[1]])
            // With up to four groups, all links fit.
            let load = groups.count > 4 ? load(between: one.nodes, other.nodes, of: snapshot) : 0
            let down = other.position.row - one.position.row
            let isAbove = down == 0 && other.position.column - one.position.column > 1
            return [-load, isAbove ? groups.count : down] + link.ends
        }
        let ranked = zip(pairs.map(order), pairs).sorted { $0.0.lexicographicallyPrecedes($1.0) }
        var links: [GroupLink] = []
        for var link in ranked.map(\.1) {
            let (one, other) = (groups[link.ends[0]], groups[link.ends[1]])
            let free = routes(from: one, to: other, among: groups).first { route in
                !route.isEmpty
                    && route.allSatisfy { cell in
                        screen.contains(cell) && !groups.contains { $0.frame.contains(cell) }
                            && !links.contains { $0.cells.contains(cell) }
                    }
            }
            guard let free, let first = free.first, let last = free.last else { continue }
            link.cells = free
            link.anchors = [one.frame.nearest(to: first), other.frame.nearest(to: last)]
            links.append(link)
        }
        for index in links.indices {
            let position = links[index].labelPositions.first { position in
                let label = links[index].labelArea(at: position)
                return screen.contains(position) && label.endColumn < screen.endColumn
                    && !groups.contains { $0.frame.touches(label) }
                    && !links.contains { other in
                        other.cells.contains(where: label.contains)
                            || other.labelPosition.map(other.labelArea)?.touches(label) ?? false
                    }
            }
            links[index].labelPosition = position ?? links[index].inlineLabelPosition
        }
        return links
    }

    private func labelArea(at position: Point) -> Rect {
        Rect(column: position.column, row: position.row, columns: label.columns, rows: 1)
    }

    /// Returns the character for a cell of the line.
    func glyph(at position: Int) -> Unicode.Scalar {
        let cell = cells[position]
        let others = [
            position > 0 ? cells[position - 1] : anchors[0],
            position + 1 < cells.count ? cells[position + 1] : anchors[1],
        ]
        let leadsUp = others.contains { $0.row < cell.row }
        let leadsDown = others.contains { $0.row > cell.row }
        let leadsLeft = others.contains { $0.column < cell.column }
        return switch (leadsUp, leadsDown) {
        case (true, true): "│"
        case (true, false): leadsLeft ? "╯" : "╰"
        case (false, true): leadsLeft ? "╮" : "╭"
        case (false, false): "─"
        }
    }

    /// The position of a label within the longest horizontal segment; nil if that segment is too
    /// short.
    private var inlineLabelPosition: Point? {
        let rows = Dictionary(grouping: cells, by: \.row).values
        guard let level = rows.max(by: { ($0.count, $0[0].row) < ($1.count, $1[0].row) }),
            level.count >= label.columns + 4, let left = level.map(\.column).min()
        else { return nil }
        return Point(column: left + (level.count - label.columns) / 2, row: level[0].row)
    }

    /// The candidate positions of the label, best first: above the middle of a horizontal line, or
    /// beside a vertical line.
    private var labelPositions: [Point] {
        let order = cells.indices.sorted { one, other in
            abs(2 * one - cells.count + 1) < abs(2 * other - cells.count + 1)
        }
        let isLevel = cells.first?.row == cells.last?.row
        return order.flatMap { index in
            let cell = cells[index]
            let middle = cell.column - label.columns / 2
            let beside = [cell.column - label.columns - 1, cell.column + 2]
            return isLevel
                ? [cell.row - 1, cell.row + 1].map { Point(column: middle, row: $0) }
                : beside.map { Point(column: $0, row: cell.row) }
        }
    }

    // MARK: Routing

    /// Returns the candidate routes between two groups, best first.
    private static func routes(
        from first: GroupLayout.Group, to second: GroupLayout.Group,
        among groups: [GroupLayout.Group]
    ) -> [[Point]] {
        let (one, other) = (first.frame, second.frame)
        let middle = one.middle.column
        if first.position.row == second.position.row {
            return [
                (one.endColumn..<other.column).map { Point(column: $0, row: one.middle.row) },
                (middle...other.middle.column).map { Point(column: $0, row: one.row - 1) },
            ]
        }
        let bottom = other.middle.row
        let down = (one.endRow...bottom).map { Point(column: middle, row: $0) }
        // Down and to the side, or straight down where one group is below the other.
        let across =
            middle < other.column
            ? Array(middle + 1..<other.column)
            : Array(stride(from: middle - 1, through: other.endColumn, by: -1))
        let (left, right) = (max(one.column, other.column), min(one.endColumn, other.endColumn))
        let shared = (left + right) / 2
        let straight = (one.endRow..<other.row).map { Point(column: shared, row: $0) }
        let isBelow = left < shared && shared < right - 1
        return (across.isEmpty ? [] : [down + across.map { Point(column: $0, row: bottom) }])
            + (isBelow ? [straight] : []) + detours(from: first, to: second, among: groups)
    }

    /// Returns routes through the gap between two rows of groups. Each group has a separate exit
    /// for every group in the other row, so that few routes cross.
    private static func detours(
        from first: GroupLayout.Group, to second: GroupLayout.Group,
        among groups: [GroupLayout.Group]
    ) -> [[Point]] {
        guard second.position.row == first.position.row + 1 else { return [] }
        func exit(of group: GroupLayout.Group, to other: GroupLayout.Group) -> Int {
            let count = groups.count { $0.position.row == other.position.row }
            return group.frame.column + group.frame.columns * (other.position.column + 1)
                / (count + 1)
        }
        let (start, end) = (exit(of: first, to: second), exit(of: second, to: first))
        let gap = first.frame.endRow..<second.frame.row
        let routes = gap.map { row in
            let across = start <= end ? Array(start...end) : Array((end...start).reversed())
            return (gap.lowerBound..<row).map { Point(column: start, row: $0) }
                + across.map { Point(column: $0, row: row) }
                + (row + 1..<max(row + 1, gap.upperBound)).map { Point(column: end, row: $0) }
        }
        // Long routes pass below short routes.
        return abs(start - end) > first.frame.columns ? routes.reversed() : routes
    }
}

extension ClusterLayout {
    /// True if groups of nodes have frames, with a line for all links between two.
    package var isGrouped: Bool { groups != nil }

    /// Returns the nodes at both ends of each line between groups that a straight line crosses.
    package func groupsCrossed(from start: Point, to end: Point) -> [(NodeSet, NodeSet)] {
        guard let groups else { return [] }
        let path = LinkPath(from: start, to: end, resolution: .cell)
        let cells = Set((0...path.lastStep).map(path.cell))
        return groups.links.filter { !cells.isDisjoint(with: $0.cells) }.map { link in
            (groups.groups[link.ends[0]].nodes, groups.groups[link.ends[1]].nodes)
        }
    }
}

extension Rect {
    /// Returns the cell of the area that is nearest to `point`.
    func nearest(to point: Point) -> Point {
        Point(
            column: min(max(point.column, column), endColumn - 1),
            row: min(max(point.row, row), endRow - 1))
    }

    /// True if the areas share a cell, or are side by side in a row.
    fileprivate func touches(_ other: Rect) -> Bool {
        column <= other.endColumn && other.column <= endColumn && row < other.endRow
            && other.row < endRow
    }
}
