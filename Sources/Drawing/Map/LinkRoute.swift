/// The cells of a link's line, from its source to its destination, without those of both nodes.
struct LinkRoute: Sendable {
    /// The part of a line within one cell.
    enum Stroke: Equatable, Sendable {
        /// A box-drawing line to the sides in a mask of `Direction.bit`.
        case box(UInt8)
        /// The dots of a braille glyph.
        case dots(UInt8)
        /// A piece of a slanted line on a terminal without braille.
        case slant(Unicode.Scalar)

        var glyph: Unicode.Scalar {
            switch self {
            case .box(let sides): LineWeight.light[Int(sides)]
            case .dots(let dots): Unicode.Scalar(0x2800 + UInt32(dots)) ?? " "
            case .slant(let glyph): glyph
            }
        }
    }

    struct Step: Sendable {
        let cell: Point
        var stroke: Stroke
        /// The directions in which the line leaves the cell towards its destination and its source.
        let forward: Direction
        let backward: Direction
    }

    /// The steps; never empty.
    let steps: [Step]

    private init(steps: [Step]) { self.steps = steps }

    /// Returns the start of the route, up to the step with this index.
    func prefix(through index: Int) -> LinkRoute { LinkRoute(steps: Array(steps[...index])) }

    init(reversing route: LinkRoute) {
        steps = route.steps.reversed().map {
            Step(cell: $0.cell, stroke: $0.stroke, forward: $0.backward, backward: $0.forward)
        }
    }

    /// Creates a route of horizontal and vertical lines. `path` has adjacent cells, of which the
    /// first and the last belong to the nodes; nil if there is no cell between them.
    init?(orthogonal path: [Point]) {
        guard path.count > 2 else { return nil }
        steps = (1..<path.count - 1).map { index in
            let forward = Direction(from: path[index], to: path[index + 1])
            let backward = Direction(from: path[index], to: path[index - 1])
            return Step(
                cell: path[index], stroke: .box(forward.bit | backward.bit), forward: forward,
                backward: backward)
        }
    }

    /// Creates a line between the middles of two nodes; nil if no cell lies between them.
    ///
    /// The line is a parabola whose apex is `bulge` columns to the side of the straight line.
    init?(from source: Rect, to destination: Rect, bulge: Double, hasDots: Bool) {
        // In braille dots, which are about as wide as high.
        let (x, y) = (Double(2 * source.middle.column) + 0.5, Double(4 * source.middle.row) + 1.5)
        let across = Double(2 * (destination.middle.column - source.middle.column))
        let down = Double(4 * (destination.middle.row - source.middle.row))
        let bend = 8 * bulge / max(1, (across * across + down * down).squareRoot())
        let count = max(1, Int(max(abs(across), abs(down)) + 6 * abs(bulge)))
        var steps: [Step] = []
        for index in 0...count {
            let share = Double(index) / Double(count)
            let (side, turn) = (bend * share * (1 - share), bend * (1 - 2 * share))
            let dotX = Int((x + across * share - down * side).rounded(.down))
            let dotY = Int((y + down * share + across * side).rounded(.down))
            let cell = Point(column: dotX >> 1, row: dotY >> 2)
            if source.contains(cell) || destination.contains(cell) { continue }
            let bit = Self.brailleBits[(dotY & 3) * 2 + (dotX & 1)]
            if let last = steps.last, last.cell == cell {
                if case .dots(let dots) = last.stroke {
                    steps[steps.count - 1].stroke = .dots(dots | bit)
                }
                continue
            }
            let heading = Direction(across: across - down * turn, down: down + across * turn)
            steps.append(
                Step(cell: cell, stroke: .dots(bit), forward: heading, backward: heading.opposite))
        }
        guard let first = steps.first, let last = steps.last else { return nil }
        // An arrowhead points at its node, from whichever side the line arrives.
        steps[steps.count - 1] = Step(
            cell: last.cell, stroke: last.stroke,
            forward: destination.side(facing: last.cell) ?? last.forward, backward: last.backward)
        steps[0] = Step(
            cell: first.cell, stroke: first.stroke, forward: steps[0].forward,
            backward: source.side(facing: first.cell) ?? first.backward)
        self.steps = hasDots ? steps : Self.slanted(steps)
    }

    /// The bits of a cell's dots, row by row.
    private static let brailleBits: [UInt8] = [0x01, 0x08, 0x02, 0x10, 0x04, 0x20, 0x40, 0x80]

    /// Returns the line in `─`, `│`, `/` and `\`, one cell thick.
    private static func slanted(_ steps: [Step]) -> [Step] {
        var thin: [Step] = []
        for (index, step) in steps.enumerated() {
            if let last = thin.last?.cell, index + 1 < steps.count {
                let next = steps[index + 1].cell
                if abs(next.column - last.column) == 1 && abs(next.row - last.row) == 1 { continue }
            }
            thin.append(step)
        }
        for index in thin.indices {
            let from = thin[max(0, min(index, thin.count - 2))].cell
            let to = thin[min(index + 1, thin.count - 1)].cell
            let slope = (to.column - from.column) * (to.row - from.row)
            let isLevel = from == to ? thin[index].forward.isHorizontal : from.row == to.row
            thin[index].stroke = .slant(slope > 0 ? "\\" : slope < 0 ? "/" : isLevel ? "─" : "│")
        }
        return thin
    }

    /// The cell for a mark on the link.
    var middle: Point { steps[steps.count / 2].cell }
}

/// The variants of a box-drawing line. Each table is indexed by a mask of `Direction.bit`.
enum LineWeight {
    static let light = Array(" ─│╭──╮┬│╰│├╯┴┤┼".unicodeScalars)
    /// A link with much traffic.
    static let heavy = Array(" ━┃┏━━┓┳┃┗┃┣┛┻┫╋".unicodeScalars)
    /// A link of the selected node.
    static let double = Array(" ═║╔══╗╦║╚║╠╝╩╣╬".unicodeScalars)
}

extension Direction {
    static let all: [Direction] = [.right, .down, .left, .up]

    /// Creates the direction nearest to a vector.
    init(across: Double, down: Double) {
        self = abs(across) >= abs(down) ? (across >= 0 ? .right : .left) : down > 0 ? .down : .up
    }

    /// Creates the direction nearest to the line between two cells, which are twice as high as
    /// wide.
    init(from: Point, to: Point) {
        self.init(across: Double(to.column - from.column), down: Double(2 * (to.row - from.row)))
    }

    var bit: UInt8 { 1 << UInt8(rawValue) }
    var opposite: Direction { Self.all[rawValue ^ 2] }
    var isHorizontal: Bool { self == .right || self == .left }
}

extension Point {
    /// Returns the adjacent cell in a direction.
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
    /// Returns the direction in which one step leads from `cell` into the area; nil if none does.
    func side(facing cell: Point) -> Direction? {
        Direction.all.first { contains(cell.moved($0)) }
    }
}

extension Range<Int> {
    /// Returns the numbers by their distance from `start`; of two equally distant, the higher
    /// first.
    func ordered(from start: Int) -> some Sequence<Int> {
        (0...2 * count).lazy.map { $0.isMultiple(of: 2) ? start - $0 / 2 : start + $0 / 2 + 1 }
            .filter { contains($0) }
    }
}
