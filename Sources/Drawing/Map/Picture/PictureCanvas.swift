import Engine
import Text

/// A `ClusterPicture` while it is drawn: a canvas that knows which cells belong to which message.
///
/// It decides where there is still room for a message or a text, and finds a message by its cell.
struct PictureCanvas {
    /// The cells so far, at first the lines of the plan. A cell stays with its message even if
    /// something else is drawn over it here.
    var base: Canvas
    private let scene: ClusterScene
    /// The index in `scene.messages` of the message that a cell belongs to, or else `noMessage`.
    private var messageIndexAt: CellMap<Int32>

    private static var noMessage: Int32 { -1 }

    init(for scene: ClusterScene) {
        self.scene = scene
        base = scene.plan.canvas
        messageIndexAt = CellMap(Self.noMessage, columns: base.columns, rows: base.rows)
    }

    subscript(cell: Point) -> Cell {
        get { base[cell] }
        set { base[cell] = newValue }
    }

    // MARK: Messages

    /// Draws `look`, and records that `cell` belongs to the message at `index`.
    mutating func put(_ look: Cell, at cell: Point, for index: Int) {
        base[cell] = look
        messageIndexAt[cell] = Int32(index)
    }

    /// Records that `area`, such as a label, belongs to the message at `index`.
    mutating func reserve(_ area: Rect, for index: Int) {
        messageIndexAt.fill(area, with: Int32(index))
    }

    func hasMessage(at cell: Point) -> Bool { messageIndexAt[cell] != Self.noMessage }

    func message(at cell: Point) -> InFlightMessage? {
        hasMessage(at: cell) ? scene.messages[Int(messageIndexAt[cell])] : nil
    }

    /// Returns the message that is drawn at a cell or, failing that, right beside it.
    func message(near cell: Point) -> InFlightMessage? {
        let candidates = [cell] + Direction.all.map(cell.moved)
        guard let found = candidates.first(where: hasMessage) else { return nil }
        return message(at: found)
    }

    /// Returns true if `cell` is in the picture, and holds no message, node, label, or heavy line
    /// of a repair, which has the style `.crossing`. It may hold the line of a link.
    func isVacant(_ cell: Point) -> Bool {
        guard !hasMessage(at: cell), !scene.isCovered(cell), base.bounds.contains(cell) else {
            return false
        }
        return base[cell].style != .crossing
    }

    /// True if `cell` is vacant, and a message there would hide no bend, fork or arrowhead, and
    /// touch no other message.
    func isVacantAndUncluttered(_ cell: Point) -> Bool {
        guard isVacant(cell), message(near: cell) == nil else { return false }

        // A box-drawing character is a bend or a fork unless it joins just two opposite sides.
        let horizontal = Direction.left.bit | Direction.right.bit
        let vertical = Direction.up.bit | Direction.down.bit
        if case .box(let sides)? = scene.plan.router.strokes[cell], sides != horizontal,
            sides != vertical
        {
            return false
        }
        return !scene.glyphs.arrows.contains(base[cell].glyph)
    }

    // MARK: Texts

    /// Writes `text` above, beside or below the tile of a node. Returns false if it has no room.
    @discardableResult
    mutating func annotate(_ index: Int, with text: String, style: Style) -> Bool {
        let tile = scene.layout.area(of: index)
        if scene.layout.hasMarginsAroundGroupedNodes {
            // The top row of the node's area is an empty margin, which takes the text.
            base.write(
                text, column: tile.column + 1, row: tile.row, style: style, width: tile.columns - 1)
            return true
        }

        let aboveRight = Point(
            column: max(tile.middle.column + 1, tile.endColumn - text.displayWidth),
            row: tile.row - 1)
        let right = Point(column: tile.endColumn + 1, row: tile.row)
        let belowRight = Point(column: tile.middle.column + 1, row: tile.endRow)
        let aboveLeft = Point(column: tile.middle.column - text.displayWidth, row: tile.row - 1)
        return write(text, atFirstFreeOf: [aboveRight, right, belowRight, aboveLeft], style: style)
    }

    /// Writes the first of `texts` that fits beside a line, as near to its middle as possible.
    /// Returns false if none does.
    @discardableResult
    mutating func drawFirstFittingText(_ texts: [String], along route: LinkRoute, style: Style)
        -> Bool
    {
        let middleFirst = route.steps.indices.ordered(from: route.steps.count / 2).map {
            route.steps[$0]
        }
        for text in texts {
            let starts = middleFirst.flatMap { step -> [Point] in
                let cell = step.cell
                if step.forward.isHorizontal {
                    // Centred above the line, or below it.
                    let column = cell.column - text.displayWidth / 2
                    return [
                        Point(column: column, row: cell.row - 1),
                        Point(column: column, row: cell.row + 1),
                    ]
                }
                // To the right of the line, or to its left, with a cell between them.
                return [
                    Point(column: cell.column + 2, row: cell.row),
                    Point(column: cell.column - 1 - text.displayWidth, row: cell.row),
                ]
            }
            if write(text, atFirstFreeOf: starts, style: style) { return true }
        }
        return false
    }

    /// Draws `lines`, and returns true, if a corner has room for them. With `atTop`, only the upper
    /// corners count.
    mutating func drawInFreeCorner(_ lines: [StyledText], atTop: Bool = false) -> Bool {
        let width = lines.map(\.columns).reduce(0, max)
        let right = base.columns - width
        let bottom = base.rows - lines.count
        let corners = [(0, bottom), (0, 0), (right, bottom), (right, 0)].filter {
            !atTop || $0.1 == 0
        }
        // The text needs a blank cell on either side too.
        let free = corners.first { column, row in
            (-1...width).allSatisfy { across in
                lines.indices.allSatisfy { base[column + across, row + $0] == .blank }
            }
        }
        let isPictureLargerThanText = bottom > 0 && right > 0
        guard let (column, row) = free, isPictureLargerThanText else { return false }

        let corner = Rect(column: column, row: row, columns: width, rows: lines.count)
        base.write(lines, in: corner)
        return true
    }

    /// Writes `text` at the first of `starts` where it hides nothing, and touches no tile or
    /// message at its ends. Returns false if there is none.
    @discardableResult
    private mutating func write(_ text: String, atFirstFreeOf starts: [Point], style: Style) -> Bool
    {
        let width = text.displayWidth
        let start = starts.first { start in
            (-1...width).allSatisfy { offset in
                let cell = Point(column: start.column + offset, row: start.row)
                let isMargin = offset == -1 || offset == width
                return isMargin ? mayTouchText(cell) : mayHoldText(cell)
            }
        }
        guard let start else { return false }
        base.write(text, column: start.column, row: start.row, style: style)
        return true
    }

    /// Returns true if `cell` has no node, label or message, which would run together with a text.
    private func mayTouchText(_ cell: Point) -> Bool {
        !scene.isCovered(cell) && !hasMessage(at: cell)
    }

    /// Returns true if `cell` is blank, and not reserved for a node or the wall of a cut, which may
    /// be drawn after the text.
    private func mayHoldText(_ cell: Point) -> Bool {
        isVacant(cell) && base[cell] == .blank && !scene.isOnWall(cell)
    }
}

extension Range<Int> {
    /// Returns the numbers by their distance from `start`; of two equally distant, the higher
    /// first. For `0..<5` and a start of 2, that is 2, 3, 1, 4, 0.
    fileprivate func ordered(from start: Int) -> some Sequence<Int> {
        (0...2 * count).lazy.map { turn in
            // The turns 0, 1, 2, 3, 4 have the offsets 0, +1, -1, +2, -2.
            turn.isMultiple(of: 2) ? start - turn / 2 : start + turn / 2 + 1
        }
        .filter { contains($0) }
    }
}
