import Engine

/// The line between the sides of a partition, which follows the boundaries of the nodes' Voronoi
/// cells.
///
/// ```
///  n0    n1 ┃ n2
///       ┏━━━┛
///  n3   ┃ n4  n5
/// ```
struct CutWall: Sendable {
    /// The cells of the line with their glyphs.
    let cells: [(position: Point, glyph: Unicode.Scalar)]
    private let sides: [Int]

    /// The glyph for each bit mask of adjacent wall cells: 1 above, 2 right, 4 below, 8 left.
    private static let glyphs = Array("━┃━┗┃┃┏┣━┛━┻┓┫┳╋".unicodeScalars)

    /// Creates the line in a picture of `columns` by `rows` cells. `sides` has the side of each
    /// node, and `positions` its middle cell.
    ///
    /// Nil if all nodes are on one side, or if the sides are so scattered that the line would hide
    /// the picture. O(columns · rows).
    init?(between sides: [Int], at positions: [Point], columns: Int, rows: Int, isBroken: Bool) {
        guard sides.contains(where: { $0 > 0 }), columns > 1, rows > 1 else { return nil }
        self.sides = sides
        let nearest = Self.nearestNodes(to: positions, columns: columns, rows: rows)
        var side = CellMap(0, columns: columns, rows: rows)
        for row in 0..<rows {
            for column in 0..<columns where nearest[column, row] >= 0 {
                side[column, row] = sides[nearest[column, row]]
            }
        }
        var isWall = CellMap(false, columns: columns, rows: rows)
        var wallCells: [Point] = []
        for row in 0..<rows {
            for column in 0..<columns {
                let own = side[column, row]
                isWall[column, row] = (row - 1...row + 1).contains { row in
                    (column - 1...column + 1).contains { side[$0, row] > own }
                }
                if isWall[column, row] { wallCells.append(Point(column: column, row: row)) }
            }
        }
        guard wallCells.count <= 2 * (columns + rows) else { return nil }
        cells = wallCells.map { position in
            func bit(_ across: Int, _ down: Int, _ value: Int) -> Int {
                isWall[position.column + across, position.row + down] ? value : 0
            }
            let links = bit(0, -1, 1) + bit(1, 0, 2) + bit(0, 1, 4) + bit(-1, 0, 8)
            let isUpright = links & 5 != 0
            return (position, isBroken ? (isUpright ? "┊" : "┄") : Self.glyphs[links])
        }
    }

    /// True if the nodes are on different sides.
    func separates(_ one: NodeID, _ other: NodeID) -> Bool {
        max(one.index, other.index) < sides.count && sides[one.index] != sides[other.index]
    }

    /// Returns the approximately nearest node for each cell, by a two-pass distance transform.
    private static func nearestNodes(to positions: [Point], columns: Int, rows: Int) -> CellMap<Int>
    {
        var nearest = CellMap(-1, columns: columns, rows: rows)
        for (node, point) in positions.enumerated() { nearest[point.column, point.row] = node }
        /// The square of the distance; a cell is twice as high as wide.
        func distance(_ node: Int, _ column: Int, _ row: Int) -> Int {
            let across = positions[node].column - column
            let down = 2 * (positions[node].row - row)
            return across * across + down * down
        }
        func adopt(from steps: [(Int, Int)], at column: Int, _ row: Int) {
            for (across, down) in steps {
                let (own, other) = (nearest[column, row], nearest[column + across, row + down])
                guard other >= 0, other != own else { continue }
                if own < 0 || distance(other, column, row) < distance(own, column, row) {
                    nearest[column, row] = other
                }
            }
        }
        for row in 0..<rows {
            for column in 0..<columns {
                adopt(from: [(-1, 0), (-1, -1), (0, -1), (1, -1)], at: column, row)
            }
            for column in (0..<columns).reversed() { adopt(from: [(1, 0)], at: column, row) }
        }
        for row in (0..<rows).reversed() {
            for column in (0..<columns).reversed() {
                adopt(from: [(1, 0), (1, 1), (0, 1), (-1, 1)], at: column, row)
            }
            for column in 0..<columns { adopt(from: [(-1, 0)], at: column, row) }
        }
        return nearest
    }
}

extension ClusterPicture {
    /// Draws the line between the sides of a cut, under the nodes.
    mutating func drawWall() {
        let isCut = !snapshot.blockedLinks.isEmpty
        for (position, glyph) in wall?.cells ?? [] where !isCovered(position) {
            canvas[position] = Cell(glyph: glyph, style: isCut ? .cut : .label)
        }
    }

    /// Returns the wall of the current partition or, after it has healed, of the partition that
    /// delayed the value in focus; nil if there is none.
    static func wall(in pane: ClusterPane, _ layout: ClusterLayout, columns: Int, rows: Int)
        -> CutWall?
    {
        guard layout.groups == nil else { return nil }
        let isCut = !pane.snapshot.blockedLinks.isEmpty
        guard isCut || !pane.previousCut.isEmpty else { return nil }
        let sides =
            isCut ? pane.snapshot.sides : pane.previousCut.sides(nodeCount: layout.positions.count)
        let key = WallKey(
            sides: sides, positions: layout.positions, bounds: Rect(columns: columns, rows: rows),
            isCut: isCut)
        return walls.value(for: key) {
            CutWall(
                between: sides, at: layout.positions, columns: columns, rows: rows, isBroken: !isCut
            )
        }
    }

    private struct WallKey: Equatable {
        let sides: [Int]
        let positions: [Point]
        let bounds: Rect
        let isCut: Bool
    }

    private static let walls = Cache<WallKey, CutWall?>()
}
