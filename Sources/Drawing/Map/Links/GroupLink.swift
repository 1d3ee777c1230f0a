package import Engine
import Text

/// The link between two groups of nodes: a line that stands for all links between them.
///
/// ```
/// ╭ eu ───╮  80 ms  ╭ us ───╮
/// │ n0 n1 │─────────│ n2 n3 │
/// ╰───────╯         ╰───────╯
/// ```
///
/// `GroupLayout` creates the links with `all(between:in:)`, places the groups' frames with room for
/// the labels, and then calls `routed(_:between:of:in:)`, which gives the links their lines.
struct GroupLink: Hashable {
    /// The indices of both groups in the layout, in ascending order.
    let ends: [Int]
    /// The latency, such as `80 ms`, or `80–95 ms` if it differs by direction.
    let label: String
    /// The cells of the line, from the first group to the second.
    private(set) var cells: [Point] = []
    /// The cells of the first and the second group's frame that the line touches.
    private var startAnchor = Point(column: 0, row: 0)
    private var endAnchor = Point(column: 0, row: 0)
    /// The first cell of the label; nil if there is no room for it.
    private(set) var labelPosition: Point?

    var firstGroup: Int { ends[0] }
    var secondGroup: Int { ends[1] }

    /// The largest number of groups for which there is room for a line between any two.
    private static let maxFullyLinkedGroups = 4

    /// Returns a link for each pair of groups, still without a line.
    static func all(between groups: [GroupLayout.Group], in map: LatencyMap) -> [GroupLink] {
        // One node stands for each group.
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

    // MARK: Routing

    /// Returns those of `unrouted` that get a line, with their cells and labels. The busiest links
    /// are routed first, and no line may cross a group or an earlier line.
    static func routed(
        _ unrouted: [GroupLink], between groups: [GroupLayout.Group], of snapshot: ClusterSnapshot,
        in picture: Rect
    ) -> [GroupLink] {
        let ranked = unrouted.map {
            (link: $0, order: $0.routingOrder(among: groups, of: snapshot))
        }
        .sorted { $0.order < $1.order }

        var links: [GroupLink] = []
        func isFree(_ cell: Point) -> Bool {
            picture.contains(cell) && !groups.contains { $0.frame.contains(cell) }
                && !links.contains { $0.cells.contains(cell) }
        }
        for var link in ranked.map(\.link) {
            let (one, other) = link.endGroups(among: groups)
            let candidates = candidateRoutes(from: one, to: other, among: groups)
            guard let route = candidates.first(where: { !$0.isEmpty && $0.allSatisfy(isFree) }),
                let first = route.first, let last = route.last
            else { continue }
            link.cells = route
            link.startAnchor = one.frame.nearest(to: first)
            link.endAnchor = other.frame.nearest(to: last)
            links.append(link)
        }

        // The labels come after all lines, which they must avoid.
        for index in links.indices {
            let position = links[index].bestLabelPosition(among: links, groups, in: picture)
            links[index].labelPosition = position
        }
        return links
    }

    private func endGroups(among groups: [GroupLayout.Group])
        -> (first: GroupLayout.Group, second: GroupLayout.Group)
    {
        (groups[firstGroup], groups[secondGroup])
    }

    /// Returns the values by which links are sorted for routing, lowest first.
    ///
    /// 1. The load, negated so that the busiest link comes first. It is 0 with up to four groups.
    /// 2. The distance between the groups, in rows of frames. A link that must pass above another
    ///    group of its row counts as the longest.
    /// 3. The indices of the groups, which break ties.
    private func routingOrder(among groups: [GroupLayout.Group], of snapshot: ClusterSnapshot)
        -> (negatedLoad: Int, distance: Int, firstGroup: Int, secondGroup: Int)
    {
        let (one, other) = endGroups(among: groups)
        let doAllLinksFit = groups.count <= Self.maxFullyLinkedGroups
        let load = doAllLinksFit ? 0 : Self.load(between: one.nodes, other.nodes, of: snapshot)

        let frameRowsApart = other.gridPosition.row - one.gridPosition.row
        let passesAboveGroup =
            frameRowsApart == 0 && other.gridPosition.column - one.gridPosition.column > 1
        let distance = passesAboveGroup ? Int.max : frameRowsApart
        return (-load, distance, firstGroup, secondGroup)
    }

    /// Estimates the traffic between two groups from the number of links between their nodes.
    private static func load(
        between one: NodeSet, _ other: NodeSet, of snapshot: ClusterSnapshot
    ) -> Int {
        // Assume that any two nodes may talk if no links are shown, as for a protocol that picks
        // peers at random, or if the topology is `.total`, which links all pairs.
        let mayAllPairsTalk = !snapshot.showsLinks || snapshot.drawnTopology == .total
        if mayAllPairsTalk { return one.count * other.count }

        func arcCount(from sources: NodeSet, to destinations: NodeSet) -> Int {
            sources.reduce(0) {
                $0 + snapshot.mapLinks[$1.index].count(where: destinations.contains)
            }
        }
        return arcCount(from: one, to: other) + arcCount(from: other, to: one)
    }

    // MARK: Drawing

    func glyph(at position: Int) -> Unicode.Scalar {
        let cell = cells[position]
        let adjacent = [
            position > 0 ? cells[position - 1] : startAnchor,
            position + 1 < cells.count ? cells[position + 1] : endAnchor,
        ]
        let leadsUp = adjacent.contains { $0.row < cell.row }
        let leadsDown = adjacent.contains { $0.row > cell.row }
        let leadsLeft = adjacent.contains { $0.column < cell.column }
        return switch (leadsUp, leadsDown) {
        case (true, true): "│"
        case (true, false): leadsLeft ? "╯" : "╰"
        case (false, true): leadsLeft ? "╮" : "╭"
        case (false, false): "─"
        }
    }

    // MARK: Routes

    /// Returns the candidate routes between two groups, best first. They may be empty or blocked.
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
    /// always the earlier one in reading order.
    private static func candidateRoutes(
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

    // MARK: The label

    // A label stands beside the line or, if there is no room there, *inline*: `───80 ms───`.

    /// The cells of a line that must stay visible on each side of an inline label.
    private static let inlineLabelMargin = 2

    /// Returns the best free position for the label's first cell beside the line, or else the
    /// inline position; nil if there is no room for either. `links` are all links with their lines,
    /// and the labels placed so far.
    private func bestLabelPosition(
        among links: [GroupLink], _ groups: [GroupLayout.Group], in picture: Rect
    ) -> Point? {
        let free = positionsBesideLine.first { position in
            hasRoomForLabel(at: position, among: links, groups, in: picture)
        }
        return free ?? inlineLabelPosition
    }

    /// The candidate positions of the label, best first: from the middle of the line outwards,
    /// above or below a horizontal line, and to the left or right of any other.
    private var positionsBesideLine: [Point] {
        let middleIndex = Double(cells.count - 1) / 2
        let middleFirst = cells.indices.sorted { one, other in
            abs(Double(one) - middleIndex) < abs(Double(other) - middleIndex)
        }
        let isHorizontal = cells.first?.row == cells.last?.row
        return middleFirst.flatMap { index -> [Point] in
            let cell = cells[index]
            if isHorizontal {
                let centred = cell.column - label.displayWidth / 2
                return [cell.row - 1, cell.row + 1].map { Point(column: centred, row: $0) }
            }
            let gap = 1  // A blank cell stays between the line and the label.
            let startOnLeft = cell.column - gap - label.displayWidth
            let startOnRight = (cell.column + 1) + gap
            return [startOnLeft, startOnRight].map { Point(column: $0, row: cell.row) }
        }
    }

    private func labelArea(at position: Point) -> Rect {
        Rect(column: position.column, row: position.row, columns: label.displayWidth, rows: 1)
    }

    /// True if a label at `position` is in the picture, covers no line, and touches neither a
    /// frame, nor another label, nor the picture's right edge.
    private func hasRoomForLabel(
        at position: Point, among links: [GroupLink], _ groups: [GroupLayout.Group],
        in picture: Rect
    ) -> Bool {
        let area = labelArea(at: position)
        guard picture.contains(position), area.endColumn < picture.endColumn else { return false }
        if groups.contains(where: { $0.frame.touches(area) }) { return false }

        for link in links {
            if link.cells.contains(where: area.contains) { return false }
            if let taken = link.labelPosition, link.labelArea(at: taken).touches(area) {
                return false
            }
        }
        return true
    }

    /// The position of a label that is written on the line itself, as in `──80 ms──`, in the middle
    /// of the longest horizontal segment; nil if that segment is too short.
    private var inlineLabelPosition: Point? {
        // Of equally long segments, the one furthest down wins.
        let segments = Dictionary(grouping: cells, by: \.row).values
        let longest = segments.max { ($0.count, $0[0].row) < ($1.count, $1[0].row) }
        guard let longest, longest.count >= label.displayWidth + 2 * Self.inlineLabelMargin,
            let left = longest.map(\.column).min()
        else { return nil }
        return Point(column: left + (longest.count - label.displayWidth) / 2, row: longest[0].row)
    }
}

extension ClusterLayout {
    /// Returns the nodes of both groups for each `GroupLink` that the straight line from `start` to
    /// `end` crosses.
    package func groupsCrossed(from start: Point, to end: Point) -> [(NodeSet, NodeSet)] {
        guard let layout = groups else { return [] }
        let path = LinkPath(from: start, to: end, resolution: .cell)
        let cells = Set((0...path.lastStep).map(path.cell))
        return layout.links.filter { !cells.isDisjoint(with: $0.cells) }.map { link in
            (layout.groups[link.firstGroup].nodes, layout.groups[link.secondGroup].nodes)
        }
    }
}

extension Rect {
    /// True if the areas share a cell, or are side by side in a row.
    fileprivate func touches(_ other: Rect) -> Bool {
        column <= other.endColumn && other.column <= endColumn && row < other.endRow
            && other.row < endRow
    }
}
