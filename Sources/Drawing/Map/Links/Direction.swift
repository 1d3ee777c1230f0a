/// The four directions on the screen, clockwise. The raw values index tables such as
/// `ClusterGlyphs.arrows`.
package enum Direction: Int, Sendable {
    case right
    case down
    case left
    case up
}

/// The geometry of a step from one cell to the next. Columns grow to the right, and rows downwards.
extension Direction {
    static let all: [Direction] = [.right, .down, .left, .up]

    init(across: Double, down: Double) {
        if abs(across) >= abs(down) {
            self = across >= 0 ? .right : .left
        } else {
            self = down > 0 ? .down : .up
        }
    }

    /// Creates the direction nearest to the line between two cells. A row counts as two columns,
    /// because a cell is twice as high as wide.
    init(from: Point, to: Point) {
        self.init(across: Double(to.column - from.column), down: Double(2 * (to.row - from.row)))
    }

    /// The direction's bit in a mask of a cell's sides: 1 for right, 2 down, 4 left and 8 up.
    var bit: UInt8 { 1 << UInt8(rawValue) }
    /// The reverse direction. `^ 2` swaps the raw values 0 and 2, and 1 and 3.
    var opposite: Direction { Self.all[rawValue ^ 2] }
    var isHorizontal: Bool { self == .right || self == .left }
}

extension Point {
    func moved(_ direction: Direction) -> Point {
        switch direction {
        case .right: Point(column: column + 1, row: row)
        case .down: Point(column: column, row: row + 1)
        case .left: Point(column: column - 1, row: row)
        case .up: Point(column: column, row: row - 1)
        }
    }
}

extension Rect {
    func nearest(to point: Point) -> Point {
        Point(
            column: min(max(point.column, column), endColumn - 1),
            row: min(max(point.row, row), endRow - 1))
    }

    /// Returns the direction in which one step leads from `cell` into the area; nil if none does.
    func side(facing cell: Point) -> Direction? {
        Direction.all.first { contains(cell.moved($0)) }
    }
}
