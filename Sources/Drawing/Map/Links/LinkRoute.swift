/// The cells of a link's line, from its source to its destination, without those of both nodes.
///
/// A route consists either of horizontal and vertical box-drawing lines, or of a slanted or curved
/// line, which is drawn in braille dots if the terminal has them. A braille cell has 2 dots across
/// and 4 down.
struct LinkRoute: Sendable {
    /// The part of a line within one cell.
    enum Stroke: Equatable, Sendable {
        /// A box-drawing line to the sides in a mask of `Direction.bit`.
        case box(UInt8)
        /// The dots of a braille glyph.
        case dots(UInt8)
        /// A piece of a slanted line on a terminal without braille.
        case slant(Unicode.Scalar)

        /// The character to draw. A braille character is U+2800 plus a bit for each dot.
        var glyph: Unicode.Scalar {
            switch self {
            case .box(let sides): LineWeight.light[Int(sides)]
            case .dots(let dots): Unicode.Scalar(0x2800 + UInt32(dots)) ?? " "
            case .slant(let glyph): glyph
            }
        }
    }

    /// One cell of the line.
    struct Step: Sendable {
        let cell: Point
        var stroke: Stroke
        /// The directions in which the line leaves the cell towards its destination and its source.
        var forward: Direction
        var backward: Direction

        /// True if the line does not bend in this cell.
        var isStraight: Bool { forward == backward.opposite }
    }

    /// The steps; never empty.
    let steps: [Step]

    var lastStep: Step { steps[steps.count - 1] }

    /// True if the line consists of horizontal and vertical pieces, and is not slanted or curved.
    var isOrthogonal: Bool {
        if case .box = steps[0].stroke { true } else { false }
    }

    /// The cell for a mark on the link.
    var middle: Point { steps[steps.count / 2].cell }

    private init(steps: [Step]) { self.steps = steps }

    /// Returns the start of the route, up to the step with this index.
    func prefix(through index: Int) -> LinkRoute { LinkRoute(steps: Array(steps[...index])) }

    /// Returns a parallel line, with each cell replaced by the one `beside` it.
    func moved(to beside: (Point) -> Point) -> LinkRoute {
        LinkRoute(
            steps: steps.map {
                Step(
                    cell: beside($0.cell), stroke: $0.stroke, forward: $0.forward,
                    backward: $0.backward)
            })
    }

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
    /// The line is a parabola whose apex is `bulge` columns to the right of the straight line, as
    /// seen when travelling to the destination. It is drawn in braille dots if `hasDots`, and
    /// otherwise in characters such as `/`.
    init?(from source: Rect, to destination: Rect, bulge: Double, hasDots: Bool) {
        var steps = Self.parabola(from: source, to: destination, bulge: bulge)
        guard let first = steps.first, let last = steps.last else { return nil }

        // Turn both end steps towards their nodes, so that an arrowhead there points at the node. A
        // step that lies diagonally off a corner keeps its direction.
        steps[steps.count - 1].forward = destination.side(facing: last.cell) ?? last.forward
        steps[0].backward = source.side(facing: first.cell) ?? first.backward
        self.steps = hasDots ? steps : Self.slanted(steps)
    }

    /// Plots a parabola dot by dot, and returns its cells outside both nodes.
    private static func parabola(from source: Rect, to destination: Rect, bulge: Double) -> [Step] {
        // Lengths are in braille dots, which are about as wide as high. The line starts in the
        // middle of a cell's dots, which are numbered 0...1 across and 0...3 down.
        let startX = Double(2 * source.middle.column) + 0.5
        let startY = Double(4 * source.middle.row) + 1.5
        let across = Double(2 * (destination.middle.column - source.middle.column))
        let down = Double(4 * (destination.middle.row - source.middle.row))
        let length = max(1, (across * across + down * down).squareRoot())

        // There is a sample for each dot of the straight line. A bulge makes the line longer.
        let extraSamples = extraSamplesPerColumnOfBulge * abs(bulge)
        let lastSample = max(1, Int(max(abs(across), abs(down)) + extraSamples))

        // The `normal` is at a right angle to the straight line, and just as long. An offset from
        // the straight line is given as a multiple of it.
        let normal = (across: -down, down: across)
        let bulgeInDots = 2 * bulge
        // Halfway, `share * (1 - share)` is ¼, and the offset must be `bulgeInDots / length`.
        let bend = 4 * bulgeInDots / length

        var steps: [Step] = []
        for sample in 0...lastSample {
            // Go `share` of the way along the straight line, then `offset` along the normal.
            let share = Double(sample) / Double(lastSample)
            let offset = bend * share * (1 - share)
            let dotX = Int((startX + across * share + normal.across * offset).rounded(.down))
            let dotY = Int((startY + down * share + normal.down * offset).rounded(.down))
            // The shifts divide by 2 and 4, rounding down.
            let cell = Point(column: dotX >> 1, row: dotY >> 2)
            if source.contains(cell) || destination.contains(cell) { continue }

            let dotInCell = (column: dotX & 1, row: dotY & 3)
            let bit = brailleBits[dotInCell.row * 2 + dotInCell.column]

            if let last = steps.last, last.cell == cell {
                if case .dots(let dots) = last.stroke {
                    steps[steps.count - 1].stroke = .dots(dots | bit)
                }
                continue
            }

            // The heading follows the tangent; `slope` is the derivative of `offset`.
            let slope = bend * (1 - 2 * share)
            let heading = Direction(
                across: across + normal.across * slope, down: down + normal.down * slope)
            steps.append(
                Step(cell: cell, stroke: .dots(bit), forward: heading, backward: heading.opposite))
        }
        return steps
    }

    private static let extraSamplesPerColumnOfBulge = 6.0

    /// The bits of a cell's dots, row by row.
    static let brailleBits: [UInt8] = [0x01, 0x08, 0x02, 0x10, 0x04, 0x20, 0x40, 0x80]

    /// Returns the steps without the corners of a staircase: those whose neighbours touch
    /// diagonally.
    private static func thinned(_ steps: [Step]) -> [Step] {
        var thin: [Step] = []
        for (index, step) in steps.enumerated() {
            if let last = thin.last?.cell, index + 1 < steps.count {
                let next = steps[index + 1].cell
                if abs(next.column - last.column) == 1 && abs(next.row - last.row) == 1 { continue }
            }
            thin.append(step)
        }
        return thin
    }

    /// Returns the line in `─`, `│`, `/` and `\`, one cell thick.
    private static func slanted(_ steps: [Step]) -> [Step] {
        var thin = thinned(steps)
        for index in thin.indices {
            // Each step points at the next one; the last step continues the previous direction.
            let isLast = index == thin.count - 1
            let from = thin[isLast ? max(0, index - 1) : index].cell
            let to = thin[isLast ? index : index + 1].cell
            // This is positive for down and right or the reverse, and 0 along a row or column.
            let slope = (to.column - from.column) * (to.row - from.row)
            // A line of a single cell has only its heading to go by.
            let isLevel = from == to ? thin[index].forward.isHorizontal : from.row == to.row
            let glyph: Unicode.Scalar =
                switch slope.signum() {
                case 1: "\\"
                case -1: "/"
                default: isLevel ? "─" : "│"
                }
            thin[index].stroke = .slant(glyph)
        }
        return thin
    }
}
