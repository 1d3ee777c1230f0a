import Engine

/// The line between the sides of a partition. Each side but the largest gets a line across the
/// picture or, if other nodes surround it, a frame.
///
/// ```
///  n0    n1 ┃ n2
///       ┏━━━┛
///  n3   ┃ n4  n5
/// ```
///
/// A side is a number that the nodes of one part of the partition share. `SeparatingLine` finds the
/// lines, and `ClusterPicture` draws the wall.
struct CutWall: Sendable {
    /// The cells of the line, each with a mask of `Direction.bit` for where the line continues.
    private(set) var cells: [Point: UInt8] = [:]
    /// Entry i is the side of node i.
    private let sides: [Int]

    /// The largest number of sides whose lines leave the picture legible.
    private static let maxSideCount = 5

    /// Creates the line among the nodes and links of `plan`. `sides` has the side of each node.
    ///
    /// Nil if all nodes are on one side, or if the sides are too scattered for a simple line. The
    /// map then has crosses on the cut links instead.
    init?(between sides: [Int], in plan: LinkPlan) {
        self.sides = sides

        // The nodes of each side, the smallest side first.
        let groups = Dictionary(grouping: sides.indices) { sides[$0] }.values
            .sorted { ($0.count, $0[0]) < ($1.count, $1[0]) }
        guard (2...Self.maxSideCount).contains(groups.count) else { return nil }

        for group in groups.dropLast() {
            guard let path = Self.boundary(of: group, sides: sides, in: plan) else { return nil }
            add(path)
        }

        // Where the line cannot avoid an intact link, it passes behind that link. But links that
        // come and go must not change the line.
        guard !plan.input.isVolatile else { return }
        for cell in plan.cellsOfLinks(within: sides) { cells[cell] = nil }
    }

    /// True if the nodes are on different sides.
    func separates(_ one: NodeID, _ other: NodeID) -> Bool {
        max(one.index, other.index) < sides.count && sides[one.index] != sides[other.index]
    }

    /// Returns the path that parts `group`, the nodes of one side, from the others; nil if there is
    /// none. A clear line with fewer corners than a frame is best, then a frame, then any line.
    private static func boundary(of group: [Int], sides: [Int], in plan: LinkPlan) -> [Point]? {
        let isInside = sides.map { $0 == sides[group[0]] }
        let line = SeparatingLine(around: isInside, in: plan)
        if let line, line.isClear, line.cornerCount < 4 { return line.path }
        return frame(around: group, in: plan) ?? line?.path
    }

    /// Adds horizontal and vertical pieces through the points of `path`.
    private mutating func add(_ path: [Point]) {
        var cell = path[0]
        for corner in path {
            while cell != corner {
                let heading = Direction(from: cell, to: corner)
                cells[cell, default: 0] |= heading.bit
                cell = cell.moved(heading)
                cells[cell, default: 0] |= heading.opposite.bit
            }
        }
    }

    /// Returns a closed path around `nodes` and their labels; nil if it would meet another node.
    private static func frame(around nodes: [Int], in plan: LinkPlan) -> [Point]? {
        let areas =
            nodes.map { plan.input.boxes[$0] }
            + plan.labels.filter { nodes.contains($0.source.index) }.map(\.area)
        let left = areas.map(\.column).reduce(.max, min) - 1
        let top = areas.map(\.row).reduce(.max, min) - 1
        let right = areas.map(\.endColumn).reduce(0, max)
        let bottom = areas.map(\.endRow).reduce(0, max)

        let enclosedCount = plan.input.boxes.count {
            $0.columnRange.overlaps(left...right) && $0.rowRange.overlaps(top...bottom)
        }
        guard enclosedCount == nodes.count else { return nil }
        let corners = [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)]
        return corners.map(Point.init)
    }
}

extension ClusterPicture {
    /// Draws the line between the sides of a cut, under the nodes and the messages.
    mutating func drawWall() {
        for (cell, directions) in wall?.cells ?? [:] where isVacant(cell) {
            canvas[cell] = Cell(glyph: LineWeight.heavy[Int(directions)], style: .cut)
        }
    }

    /// Returns the wall of the current partition; nil if there is none.
    static func wall(in snapshot: ClusterSnapshot, _ plan: LinkPlan) -> CutWall? {
        guard !snapshot.blockedLinks.isEmpty else { return nil }
        return walls.value(for: WallKey(sides: snapshot.sides, picture: plan.input)) {
            CutWall(between: snapshot.sides, in: plan)
        }
    }

    private struct WallKey: Equatable {
        let sides: [Int]
        let picture: LinkPlan.Input
    }

    private static let walls = Cache<WallKey, CutWall?>()
}
