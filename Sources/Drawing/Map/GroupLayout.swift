import Engine
import Text

/// The layout of groups of nodes, such as data centres: a frame around each group, and links
/// between the frames.
///
/// ```
/// ╭ eu ── 9 nodes ───╮  80 ms   ╭ us ── 8 nodes ───╮
/// │ n0   n1   n2  n3 │──────────│ n9  n10  n11 n12 │
/// ╰──────────────────╯          ╰──────────────────╯
///     120 ms │                          │ 160 ms
///            │ ╭ asia ── 8 nodes ────╮  │
///            ╰─│ n17  n18  n19  n20  │──╯
///              ╰─────────────────────╯
/// ```
struct GroupLayout: Hashable {
    typealias NodeSize = ClusterLayout.NodeSize

    /// A group with at least one node.
    struct Group: Hashable {
        let name: String
        let nodes: NodeSet
        /// The border around the nodes.
        var frame = Rect(columns: 0, rows: 0)
        /// The group's row, and its index within that row.
        var position = Point(column: 0, row: 0)
    }

    let groups: [Group]
    /// Entry i is the index in `groups` of node i's group.
    let groupOfNode: [Int]
    /// The size of named nodes; nil if names do not fit, in which case nodes share their group's
    /// area.
    let nodeSize: NodeSize?
    /// Entry i has the cells of node i.
    let nodeAreas: [Rect]
    /// The links between groups, except for links that cannot be routed.
    private(set) var links: [GroupLink] = []

    /// The largest number of groups with links between them. More links would be indistinguishable.
    private static let maxLinkedGroups = 9
    /// The largest number of groups with wide gaps between them.
    private static let maxDistantGroups = 6
    /// The smallest frame, which has room for a short name and one row of nodes.
    private static let smallestFrame = (columns: 8, rows: 3)

    /// Lays out the groups of the latency map; nil if there are fewer than two, or if they do not
    /// fit.
    init?(_ snapshot: ClusterSnapshot, in picture: Rect) {
        let nodeCount = snapshot.neighbors.count
        guard let map = snapshot.scenario.network.latencyMap, map.nodeCount == nodeCount else {
            return nil
        }
        let groups = map.groups.compactMap { name in
            map.division.nodes(of: name).flatMap { $0.isEmpty ? nil : Group(name: name, nodes: $0) }
        }
        guard groups.count > 1 else { return nil }
        let pairs = GroupLink.all(between: groups, in: map)
        let nameColumns = NodeID(nodeCount - 1).description.columns
        func position(isLinked: Bool) -> [Group]? {
            let gap = isLinked ? (pairs.map(\.label.columns).max() ?? 0) + 2 : 1
            return Self.placed(groups, in: picture, gap: gap, isLinked: isLinked)
        }
        var isLinked = groups.count <= Self.maxLinkedGroups
        var choice = position(isLinked: isLinked)
        // With many groups, node names take priority over links.
        if isLinked && groups.count > Self.maxDistantGroups
            && choice.flatMap({ Self.nodeSize(in: $0, nameColumns: nameColumns) }) == nil
        {
            isLinked = false
            choice = position(isLinked: false)
        }
        guard let placed = choice else { return nil }
        self.groups = placed
        let size = Self.nodeSize(in: placed, nameColumns: nameColumns)
        var groupOfNode = [Int](repeating: 0, count: nodeCount)
        var areas = [Rect](repeating: picture, count: nodeCount)
        for (index, group) in placed.enumerated() {
            let count = group.nodes.count
            let cells =
                size.map { Self.areas(of: count, $0, in: PaneFrame.inside(of: group.frame)) }
                ?? Self.shares(of: count, in: group.frame.inner)
            for (node, area) in zip(group.nodes, cells) {
                (groupOfNode[node.index], areas[node.index]) = (index, area)
            }
        }
        (self.groupOfNode, nodeAreas, nodeSize) = (groupOfNode, areas, size)
        if isLinked { links = GroupLink.routed(pairs, between: placed, of: snapshot, in: picture) }
    }

    /// The number of pairs of groups without a line.
    var hiddenLinkCount: Int { groups.count * (groups.count - 1) / 2 - links.count }

    // MARK: Groups

    /// Returns the groups with their frames, all of one size; nil if there is no room for them.
    private static func placed(
        _ groups: [Group], in picture: Rect, gap: Int, isLinked: Bool
    ) -> [Group]? {
        let (columns, rows) = (picture.columns, picture.rows)
        for lengths in rowLengths(of: groups.count, isLinked: isLinked) {
            let longest = lengths.max() ?? 1
            let isWide = isLinked && groups.count <= maxDistantGroups
            let across = isWide ? max(gap, min(columns / 6, 2 * gap)) : gap
            let down = isLinked ? max(1, min(rows / 8, 4)) : 0
            // Leave room for a link and its label to pass above the middle of three groups.
            let top = isLinked && longest > 2 ? 2 : 0
            let width = (columns - (longest - 1) * across) / longest
            let height = (rows - top - (lengths.count - 1) * down) / lengths.count
            guard width >= smallestFrame.columns, height >= smallestFrame.rows else { continue }
            var placed = groups
            var next = 0
            for (row, length) in lengths.enumerated() {
                let start = (columns - length * width - (length - 1) * across) / 2
                for column in 0..<length {
                    placed[next].position = Point(column: column, row: row)
                    placed[next].frame = Rect(
                        column: start + column * (width + across),
                        row: top + row * (height + down), columns: width, rows: height)
                    next += 1
                }
            }
            return placed
        }
        return nil
    }

    /// Returns the possible numbers of groups in each row, the best first.
    private static func rowLengths(of count: Int, isLinked: Bool) -> [[Int]] {
        let usual =
            count <= 2 ? 1 : isLinked && count <= 8 ? 2 : Int(Double(count).squareRoot().rounded())
        // Fewer rows need more columns, and the other way round.
        let choices = (1...count).sorted { abs($0 - usual) < abs($1 - usual) }.map { rowCount in
            (0..<rowCount).map { count / rowCount + ($0 < count % rowCount ? 1 : 0) }
        }
        // With three of four groups in a row, no links need to cross.
        return count == 4 ? [[3, 1]] + choices : choices
    }

    // MARK: Nodes

    /// Returns the largest size of named nodes that fits all groups; nil if no size fits.
    private static func nodeSize(in groups: [Group], nameColumns: Int) -> NodeSize? {
        NodeSize.named(nameColumns).first { size in
            groups.allSatisfy { group in
                rowCount(of: group.nodes.count, size, in: PaneFrame.inside(of: group.frame)) != nil
            }
        }
    }

    /// Returns the number of rows for `count` nodes, as few as possible without gaps at the end;
    /// nil if there is no room.
    private static func rowCount(of count: Int, _ size: NodeSize, in area: Rect) -> Int? {
        let longest = (area.columns + 1) / (size.columns + 1)
        // Tall nodes would merge without a gap.
        let gap = size.rows > 1 ? 1 : 0
        let most = (area.rows + gap) / (size.rows + gap)
        guard longest > 0, most > 0, longest * most >= count else { return nil }
        let least = (count + longest - 1) / longest
        return (least...max(least, most)).min { one, other in
            let lengths = [one, other].map { (count + $0 - 1) / $0 }
            return lengths[0] * one < lengths[1] * other
        }
    }

    /// Returns the cells of `count` nodes with names, in rows.
    private static func areas(of count: Int, _ size: NodeSize, in area: Rect) -> [Rect] {
        let rowCount = rowCount(of: count, size, in: area) ?? 1
        let length = (count + rowCount - 1) / rowCount
        let across = ClusterLayout.Region.evenly(length, over: area.columns - size.columns + 1)
        let down = ClusterLayout.Region.evenly(rowCount, over: area.rows - size.rows + 1)
        return (0..<count).map { index in
            Rect(
                column: area.column + across[index % length],
                row: area.row + down[index / length], columns: size.columns, rows: size.rows)
        }
    }

    /// Divides `area` among `count` nodes. Nodes share cells if there are too few.
    private static func shares(of count: Int, in area: Rect) -> [Rect] {
        // A cell is twice as high as wide, and nodes look best as squares.
        let ideal = (2 * Double(area.rows * count) / Double(area.columns)).squareRoot()
        let rowCount = min(max(1, Int(ideal.rounded())), area.rows, count)
        return (0..<rowCount).flatMap { row in
            let length = count * (row + 1) / rowCount - count * row / rowCount
            let (top, bottom) = (area.rows * row / rowCount, area.rows * (row + 1) / rowCount)
            return (0..<length).map { position in
                let left = area.columns * position / length
                let right = max(left + 1, area.columns * (position + 1) / length)
                return Rect(
                    column: area.column + left, row: area.row + top, columns: right - left,
                    rows: bottom - top)
            }
        }
    }
}

extension GroupLayout {
    /// Returns the line between the groups of two nodes; nil if there is none.
    func link(from source: NodeID, to destination: NodeID) -> GroupLink? {
        guard max(source, destination).index < groupOfNode.count else { return nil }
        let ends = [groupOfNode[source.index], groupOfNode[destination.index]].sorted()
        return links.first { $0.ends == ends }
    }
}
