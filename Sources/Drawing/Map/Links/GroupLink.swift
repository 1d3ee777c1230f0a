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
        let mayAllPairsTalk = !snapshot.showsLinks || snapshot.drawnOverlay == .total
        if mayAllPairsTalk { return one.count * other.count }

        func arcCount(from sources: NodeSet, to destinations: NodeSet) -> Int {
            sources.reduce(0) {
                $0 + snapshot.mapLinks[$1.index].count(where: destinations.contains)
            }
        }
        return arcCount(from: one, to: other) + arcCount(from: other, to: one)
    }

    // MARK: Drawing

    /// Returns the character for `cells[position]`.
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
