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
/// Nodes show their names if those fit. Otherwise each node is a *patch*: a rectangle of colour
/// without a name. The patches of a group fill its frame.
struct GroupLayout: Hashable {
    typealias NodeSize = ClusterLayout.NodeSize

    /// A group with at least one node.
    struct Group: Hashable {
        let name: String
        let nodes: NodeSet
        var frame = Rect(columns: 0, rows: 0)
        /// The place among the frames, counted in frames rather than cells: the first frame of the
        /// second row is at column 0 and row 1.
        var gridPosition = Point(column: 0, row: 0)

        /// The inside of the frame, less a blank column at the left and the right.
        fileprivate var areaForNames: Rect { PaneFrame.contentArea(of: frame) }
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

        let candidateLinks = GroupLink.all(between: groups, in: map)
        let nameColumns = NodeID(nodeCount - 1).description.displayWidth
        guard
            let frames = GroupFrames(
                groups, in: picture, links: candidateLinks, nameColumns: nameColumns)
        else { return nil }
        let placed = frames.groups
        self.groups = placed

        let size = Self.nodeSize(in: placed, nameColumns: nameColumns)
        // Each node is in one group, so the loop overwrites these placeholders.
        var groupOfNode = [Int](repeating: 0, count: nodeCount)
        var areas = [Rect](repeating: picture, count: nodeCount)
        for (index, group) in placed.enumerated() {
            let cells = Self.nodeAreas(in: group, nodeSize: size)
            for (node, area) in zip(group.nodes, cells) {
                groupOfNode[node.index] = index
                areas[node.index] = area
            }
        }
        self.groupOfNode = groupOfNode
        nodeAreas = areas
        nodeSize = size

        if frames.isLinked {
            links = GroupLink.routed(candidateLinks, between: placed, of: snapshot, in: picture)
        }
    }

    /// The number of pairs of groups without a line.
    var hiddenLinkCount: Int { groups.count * (groups.count - 1) / 2 - links.count }

    /// Returns the line between the groups of two nodes; nil if there is none.
    func link(from source: NodeID, to destination: NodeID) -> GroupLink? {
        guard max(source, destination).index < groupOfNode.count else { return nil }
        let ends = [groupOfNode[source.index], groupOfNode[destination.index]].sorted()
        return links.first { $0.ends == ends }
    }

    // MARK: Nodes

    /// Returns the cells of a group's nodes, which are patches if `nodeSize` is nil.
    private static func nodeAreas(in group: Group, nodeSize: NodeSize?) -> [Rect] {
        let count = group.nodes.count
        guard let nodeSize else { return patches(of: count, in: group.frame.insideBorder) }
        return namedAreas(of: count, nodeSize, in: group.areaForNames)
    }

    /// Returns the largest size of named nodes that fits all groups; nil if no size fits.
    /// `nameColumns` is the width of the longest node name.
    static func nodeSize(in groups: [Group], nameColumns: Int) -> NodeSize? {
        NodeSize.sizesForNameColumns(nameColumns).first { size in
            groups.allSatisfy { bestRowCount(of: $0.nodes.count, size, in: $0.areaForNames) != nil }
        }
    }

    /// Returns the number of rows for `count` nodes that leaves the fewest places empty, and of
    /// those the smallest; nil if there is no room.
    private static func bestRowCount(of count: Int, _ size: NodeSize, in area: Rect) -> Int? {
        // Nodes are a column apart. The last node of a row needs no gap after it, hence `+ 1`.
        let maxPerRow = (area.columns + 1) / (size.columns + 1)
        // Tall nodes would merge without a gap.
        let gap = size.rows > 1 ? 1 : 0
        let maxRows = (area.rows + gap) / (size.rows + gap)
        guard maxPerRow > 0, maxRows > 0, maxPerRow * maxRows >= count else { return nil }

        // Seven nodes in three rows take 3 × 3 = 9 places, of which two stay empty.
        func placeCount(rows: Int) -> Int { rows * count.dividedRoundingUp(by: rows) }
        let minRows = count.dividedRoundingUp(by: maxPerRow)
        return (minRows...max(minRows, maxRows)).min { placeCount(rows: $0) < placeCount(rows: $1) }
    }

    private static func namedAreas(of count: Int, _ size: NodeSize, in area: Rect) -> [Rect] {
        let nodeRowCount = bestRowCount(of: count, size, in: area) ?? 1
        let nodesPerRow = count.dividedRoundingUp(by: nodeRowCount)
        // Spread the top left cells of the nodes over the offsets at which a node still fits.
        let lefts = ClusterLayout.Region.evenly(nodesPerRow, over: area.columns - size.columns + 1)
        let tops = ClusterLayout.Region.evenly(nodeRowCount, over: area.rows - size.rows + 1)
        return (0..<count).map { index in
            Rect(
                column: area.column + lefts[index % nodesPerRow],
                row: area.row + tops[index / nodesPerRow], columns: size.columns, rows: size.rows)
        }
    }

    /// Divides `area` among `count` nodes without names. Nodes share cells if cells are too few.
    private static func patches(of count: Int, in area: Rect) -> [Rect] {
        // A patch looks square if it has twice as many columns as rows. With r rows of patches:
        //
        //     columns of a patch = area.columns / (count / r)
        //     rows of a patch    = area.rows / r
        //
        // Solve "columns = 2 × rows" for r. For 18 nodes in 24 by 6 cells, r is 3: 4 by 2 cells.
        let ideal = (2 * Double(area.rows * count) / Double(area.columns)).squareRoot()
        let patchRowCount = min(max(1, Int(ideal.rounded())), area.rows, count)

        // The nodes and the cells are both divided among the rows as evenly as whole numbers allow.
        return (0..<patchRowCount).flatMap { patchRow in
            let firstNode = count * patchRow / patchRowCount
            let endNode = count * (patchRow + 1) / patchRowCount
            let nodesInRow = endNode - firstNode
            let top = area.rows * patchRow / patchRowCount
            let bottom = area.rows * (patchRow + 1) / patchRowCount
            return (0..<nodesInRow).map { indexInRow in
                let left = area.columns * indexInRow / nodesInRow
                let right = max(left + 1, area.columns * (indexInRow + 1) / nodesInRow)
                return Rect(
                    column: area.column + left, row: area.row + top, columns: right - left,
                    rows: bottom - top)
            }
        }
    }
}

extension Int {
    /// Divides by a positive `divisor`, and rounds up. The number must not be negative.
    func dividedRoundingUp(by divisor: Int) -> Int { (self + divisor - 1) / divisor }
}
