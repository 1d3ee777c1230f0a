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
///
/// The groups are those of the scenario's latency map. `ClusterLayout` prefers this layout to that
/// of the topology. The frames are placed first, then the nodes within them, and last the links.
///
/// Nodes show their names if those fit. Otherwise each node is a *patch*: a rectangle of colour
/// without a name. The patches of a group fill its frame.
struct GroupLayout: Hashable {
    typealias NodeSize = ClusterLayout.NodeSize

    /// A group with at least one node.
    struct Group: Hashable {
        let name: String
        let nodes: NodeSet
        /// The border around the nodes.
        var frame = Rect(columns: 0, rows: 0)
        /// The place among the frames, counted in frames rather than cells: the first frame of the
        /// second row is at column 0 and row 1.
        var position = Point(column: 0, row: 0)
    }

    let groups: [Group]
    /// Entry i is the index in `groups` of node i's group.
    let groupOfNode: [Int]
    /// The size of named nodes; nil if names do not fit, so that the nodes are patches.
    let nodeSize: NodeSize?
    /// Entry i has the cells of node i.
    let nodeAreas: [Rect]
    /// The links between groups, except for links that cannot be routed.
    private(set) var links: [GroupLink] = []

    /// The largest number of groups with links between them. More links would be indistinguishable.
    private static let maxLinkedGroups = 9
    /// The largest number of groups that count as few. Few groups get wide gaps between their
    /// frames, and keep their links even if their nodes then have no room for names.
    private static let maxFewGroups = 6
    /// The largest number of linked groups that are best arranged in two rows.
    private static let maxGroupsInTwoRows = 8
    /// The most rows between two rows of linked frames.
    private static let maxRowGap = 4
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
            map.namedGroups.nodes(of: name).flatMap {
                $0.isEmpty ? nil : Group(name: name, nodes: $0)
            }
        }
        guard groups.count > 1 else { return nil }

        // 1. Place the frames.
        let candidateLinks = GroupLink.all(between: groups, in: map)
        let nameColumns = NodeID(nodeCount - 1).description.columns
        guard
            let (placed, isLinked) = Self.arrange(
                groups, in: picture, links: candidateLinks, nameColumns: nameColumns)
        else { return nil }
        self.groups = placed

        // 2. Place the nodes within their frames.
        let size = Self.nodeSize(in: placed, nameColumns: nameColumns)
        // Each node is in one group, so the loop overwrites these placeholders.
        var groupOfNode = [Int](repeating: 0, count: nodeCount)
        var areas = [Rect](repeating: picture, count: nodeCount)
        for (index, group) in placed.enumerated() {
            let count = group.nodes.count
            // `frame.insideBorder` is all the room within the border, and patches fill it. Names get
            // `PaneFrame.contentArea`, which also leaves a blank column at the left and the right.
            let cells =
                if let size {
                    Self.areas(of: count, size, in: PaneFrame.contentArea(of: group.frame))
                } else {
                    Self.patches(of: count, in: group.frame.insideBorder)
                }
            for (node, area) in zip(group.nodes, cells) {
                groupOfNode[node.index] = index
                areas[node.index] = area
            }
        }
        self.groupOfNode = groupOfNode
        nodeAreas = areas
        nodeSize = size

        // 3. Route the links between the frames.
        if isLinked {
            links = GroupLink.routed(candidateLinks, between: placed, of: snapshot, in: picture)
        }
    }

    /// The number of pairs of groups without a line.
    var hiddenLinkCount: Int { groups.count * (groups.count - 1) / 2 - links.count }

    // MARK: Frames

    /// Returns the groups with their frames, and whether there are gaps for links between them; nil
    /// if the frames do not fit. `nameColumns` is the width of the longest node name.
    private static func arrange(
        _ groups: [Group], in picture: Rect, links: [GroupLink], nameColumns: Int
    ) -> (groups: [Group], isLinked: Bool)? {
        if groups.count <= maxLinkedGroups {
            // A gap must hold a label, such as `80 ms`, and a cell of the line on either side.
            let gap = (links.map(\.label.columns).max() ?? 0) + 2
            let linked = framed(groups, in: picture, gap: gap, isLinked: true)

            // Few groups keep their links in any case. More keep them only if names fit too.
            if groups.count <= maxFewGroups { return linked.map { ($0, true) } }
            if let linked, nodeSize(in: linked, nameColumns: nameColumns) != nil {
                return (linked, true)
            }
        }
        return framed(groups, in: picture, gap: 1, isLinked: false).map { ($0, false) }
    }

    /// Returns the groups with their frames, all of one size; nil if there is no room for them.
    /// `gap` is the least number of columns between two frames.
    private static func framed(
        _ groups: [Group], in picture: Rect, gap: Int, isLinked: Bool
    ) -> [Group]? {
        // Between few groups, the gap grows to a sixth of the picture's width, but stays between
        // the least gap and twice that.
        let hasWideGaps = isLinked && groups.count <= maxFewGroups
        let wideGap = max(gap, min(2 * gap, picture.columns / 6))
        let columnGap = hasWideGaps ? wideGap : gap
        // Vertical links get an eighth of the picture's height, within limits.
        let rowGap = isLinked ? max(1, min(picture.rows / 8, maxRowGap)) : 0

        // Take the first division into rows that leaves the frames large enough.
        for lengths in rowLengths(of: groups.count, isLinked: isLinked) {
            let longest = lengths.max() ?? 1
            // In a row of three or more frames, the link between the outer frames must pass above
            // the middle. It needs one row for its line, and one for its label.
            let hasLinkAbove = isLinked && longest > 2
            let top = hasLinkAbove ? 2 : 0
            let width = (picture.columns - (longest - 1) * columnGap) / longest
            let height = (picture.rows - top - (lengths.count - 1) * rowGap) / lengths.count
            guard width >= smallestFrame.columns, height >= smallestFrame.rows else { continue }

            var placed = groups
            var next = 0
            for (row, length) in lengths.enumerated() {
                // Each row is centred.
                let left = (picture.columns - length * width - (length - 1) * columnGap) / 2
                for column in 0..<length {
                    placed[next].position = Point(column: column, row: row)
                    placed[next].frame = Rect(
                        column: left + column * (width + columnGap),
                        row: top + row * (height + rowGap), columns: width, rows: height)
                    next += 1
                }
            }
            return placed
        }
        return nil
    }

    /// Returns the ways to divide `count` groups into rows, the best first. Each lists the number
    /// of groups in each row: for five groups, `[3, 2]` comes first.
    private static func rowLengths(of count: Int, isLinked: Bool) -> [[Int]] {
        // Many groups go into a square grid: nine groups take √9 = 3 rows.
        let bestRowCount =
            if count <= 2 {
                1
            } else if isLinked && count <= maxGroupsInTwoRows {
                2
            } else {
                Int(Double(count).squareRoot().rounded())
            }
        // The other numbers of rows are for pictures that are too low or too narrow for the best.
        let rowCounts = (1...count).sorted { abs($0 - bestRowCount) < abs($1 - bestRowCount) }
        let choices = rowCounts.map { rowCount in
            // The first rows each take one of the groups that are left over.
            (0..<rowCount).map { row in count / rowCount + (row < count % rowCount ? 1 : 0) }
        }
        // Four groups in a square would have crossing diagonals. With three groups in a row and one
        // below, no links need to cross.
        return count == 4 ? [[3, 1]] + choices : choices
    }

    // MARK: Nodes

    /// Returns the largest size of named nodes that fits all groups; nil if no size fits.
    private static func nodeSize(in groups: [Group], nameColumns: Int) -> NodeSize? {
        NodeSize.named(nameColumns).first { size in
            groups.allSatisfy { group in
                rowCount(of: group.nodes.count, size, in: PaneFrame.contentArea(of: group.frame))
                    != nil
            }
        }
    }

    /// Returns the number of rows for `count` nodes that leaves the fewest places empty, and of
    /// those the smallest; nil if there is no room.
    private static func rowCount(of count: Int, _ size: NodeSize, in area: Rect) -> Int? {
        // Nodes are a column apart. The last node of a row needs no gap after it, hence `+ 1`.
        let maxPerRow = (area.columns + 1) / (size.columns + 1)
        // Tall nodes would merge without a gap.
        let gap = size.rows > 1 ? 1 : 0
        let maxRows = (area.rows + gap) / (size.rows + gap)
        guard maxPerRow > 0, maxRows > 0, maxPerRow * maxRows >= count else { return nil }

        // Both divisions round up. Seven nodes in three rows take 3 × 3 = 9 places.
        func placeCount(rows: Int) -> Int { (count + rows - 1) / rows * rows }
        let minRows = (count + maxPerRow - 1) / maxPerRow
        return (minRows...max(minRows, maxRows)).min { placeCount(rows: $0) < placeCount(rows: $1) }
    }

    /// Returns the cells of `count` nodes with names, in rows.
    private static func areas(of count: Int, _ size: NodeSize, in area: Rect) -> [Rect] {
        let rowCount = rowCount(of: count, size, in: area) ?? 1
        let length = (count + rowCount - 1) / rowCount
        // Spread the top left cells of the nodes over the offsets at which a node still fits.
        let across = ClusterLayout.Region.evenly(length, over: area.columns - size.columns + 1)
        let down = ClusterLayout.Region.evenly(rowCount, over: area.rows - size.rows + 1)
        return (0..<count).map { index in
            Rect(
                column: area.column + across[index % length],
                row: area.row + down[index / length], columns: size.columns, rows: size.rows)
        }
    }

    /// Divides `area` among `count` nodes without names. Nodes share cells if cells are too few.
    private static func patches(of count: Int, in area: Rect) -> [Rect] {
        // Choose the number of rows, r, at which the patches look square. A row has count / r
        // patches. So a patch is area.columns * r / count cells wide, and area.rows / r cells high.
        // A cell is twice as high as wide, so the width must be twice the height. That gives
        // r² = 2 * area.rows * count / area.columns. For 18 nodes in 24 columns and 6 rows, r is 3,
        // and a patch is 4 cells wide and 2 high.
        let ideal = (2 * Double(area.rows * count) / Double(area.columns)).squareRoot()
        let rowCount = min(max(1, Int(ideal.rounded())), area.rows, count)

        // The nodes and the cells are both divided among the rows as evenly as whole numbers allow.
        return (0..<rowCount).flatMap { row in
            let length = count * (row + 1) / rowCount - count * row / rowCount
            let top = area.rows * row / rowCount
            let bottom = area.rows * (row + 1) / rowCount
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
