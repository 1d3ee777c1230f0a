import Engine

/// The *wall* that the map draws between the sides of a partition. Each side but the largest is
/// fenced off, by a line across the picture or by a frame around its nodes.
///
/// ```
///  n0    n1 ┃ n2
///       ┏━━━┛
///  n3   ┃ n4  n5
/// ```
struct CutWall: Sendable {
    /// The cells of the wall. Each has a mask with the `Direction.bit` of every direction in which
    /// the wall leaves the cell: up and right for `┗`.
    private(set) var cells: [Point: UInt8] = [:]
    private let sides: [Int]

    /// The largest number of sides whose lines leave the picture legible.
    private static let maxSideCount = 5

    private static let frameCornerCount = 4

    private struct CacheKey: Equatable {
        let sides: [Int]
        let planInput: LinkPlan.Input
    }

    private static let cache = Cache<CacheKey, CutWall?>()

    /// Returns the wall of the current partition; nil if no link is cut or no wall can be drawn.
    static func wall(in snapshot: ClusterSnapshot, _ plan: LinkPlan) -> CutWall? {
        guard !snapshot.blockedLinks.isEmpty else { return nil }
        return cache.value(for: CacheKey(sides: snapshot.sides, planInput: plan.input)) {
            CutWall(between: snapshot.sides, in: plan)
        }
    }

    /// Creates the wall; nil if all nodes are on one side, if there are too many sides, or if a
    /// side is too scattered for a line or a frame. The map then has crosses on the cut links
    /// instead.
    ///
    /// Entry i of `sides` is the side of node i.
    init?(between sides: [Int], in plan: LinkPlan) {
        self.sides = sides

        // The node indices of each side, the smallest side first. Among sides of the same size, the
        // side with the lowest node index comes first.
        let nodesBySide = Dictionary(grouping: sides.indices) { sides[$0] }.values
            .sorted { ($0.count, $0[0]) < ($1.count, $1[0]) }
        guard (2...Self.maxSideCount).contains(nodesBySide.count) else { return nil }

        for nodes in nodesBySide.dropLast() {
            guard let path = Self.boundary(of: nodes, sides: sides, in: plan) else { return nil }
            add(path)
        }

        // A link between two nodes of the same side should not look cut. So where the wall has to
        // cross such a link, the wall gets a hole. But if the links can change from frame to frame,
        // the holes would come and go with them, so the wall then gets none.
        let linksCanChange = plan.input.linksMayChangeEachFrame
        if !linksCanChange {
            for cell in plan.cellsOfLinks(within: sides) { cells[cell] = nil }
        }
    }

    /// True if the nodes are on different sides; false if the wall knows no side for one.
    func separates(_ one: NodeID, _ other: NodeID) -> Bool {
        max(one.index, other.index) < sides.count && sides[one.index] != sides[other.index]
    }

    /// Draws the wall with heavy box-drawing characters. It may cover links, but no node, label or
    /// message.
    func draw(on canvas: inout PictureCanvas) {
        for (cell, directions) in cells where canvas.isVacant(cell) {
            canvas[cell] = Cell(glyph: LineWeight.heavy[Int(directions)], style: .cut)
        }
    }

    /// Returns the path that parts `nodes`, which form one side, from the other nodes. It is the
    /// first of these that exists, or nil:
    ///
    /// 1. a line that has room between the sides all the way, and fewer corners than a frame;
    /// 2. a frame;
    /// 3. any line.
    private static func boundary(of nodes: [Int], sides: [Int], in plan: LinkPlan) -> [Point]? {
        let side = sides[nodes[0]]
        let line = SeparatingLine(around: sides.map { $0 == side }, in: plan)
        if let line, line.hasRoomEverywhere, line.cornerCount < frameCornerCount {
            return line.path
        }
        return frame(around: nodes, in: plan) ?? line?.path
    }

    /// Adds the cells from each point of `path` to the next, which is in the same row or column.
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

    /// Returns a rectangle around `nodes` as a closed path; nil if it would cross or enclose
    /// another node.
    private static func frame(around nodes: [Int], in plan: LinkPlan) -> [Point]? {
        let boxes = nodes.map { plan.input.boxes[$0] }
        let labelAreas = plan.labels.filter { nodes.contains($0.source.index) }.map(\.area)
        let areas = boxes + labelAreas

        // The frame runs one cell outside the areas. `endColumn` and `endRow` are outside already.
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
