import Text

/// One glyph and its style. A double-width glyph is stored in the left of its two cells.
package struct Cell: Hashable, Sendable {
    package var glyph: Unicode.Scalar
    package var style: Style

    package init(glyph: Unicode.Scalar, style: Style) {
        self.glyph = glyph
        self.style = style
    }

    package static let blank = Cell(glyph: " ", style: .plain)
    /// The placeholder in the right cell of a double-width glyph.
    package static let rightHalf: Unicode.Scalar = "\0"
    /// The line with which a chart shows an earlier run, for comparison with the present run.
    package static let comparison = Cell(glyph: "═", style: .comparison)
}

/// A grid of cells that views draw on: the whole screen, or a picture to be drawn into it. Drawing
/// outside the grid is clipped.
///
/// A double-width glyph, such as `字`, takes two cells: the glyph itself, and `Cell.rightHalf` next
/// to it. Overwriting either half replaces the other half with a blank.
package struct Canvas: Hashable, Sendable {
    package let columns: Int
    package let rows: Int
    /// The cells, row by row.
    private(set) var cells: [Cell]

    package init(columns: Int, rows: Int) {
        self.columns = max(0, columns)
        self.rows = max(0, rows)
        cells = [Cell](repeating: .blank, count: self.columns * self.rows)
    }

    package var bounds: Rect { Rect(columns: columns, rows: rows) }

    /// The cell at a position. Outside the canvas, writes are ignored and reads return a blank.
    package subscript(column: Int, row: Int) -> Cell {
        get { isInBounds(column, row) ? cells[row * columns + column] : .blank }
        set {
            guard isInBounds(column, row) else { return }
            let index = row * columns + column
            if cells[index].glyph == Cell.rightHalf { cells[index - 1].glyph = " " }
            if column + 1 < columns, cells[index + 1].glyph == Cell.rightHalf {
                cells[index + 1].glyph = " "
            }
            cells[index] = newValue
        }
    }

    package subscript(point: Point) -> Cell {
        get { self[point.column, point.row] }
        set { self[point.column, point.row] = newValue }
    }

    package func row(_ row: Int) -> ArraySlice<Cell> { cells[row * columns..<(row + 1) * columns] }

    /// Writes `text` from a position, clipped to `width` cells if given. Combining marks are
    /// omitted, and characters that would control the terminal are shown as escapes.
    package mutating func write(
        _ text: String, column: Int, row: Int, style: Style = .plain, width: Int? = nil
    ) {
        var next = column
        let end = min(columns, width.map { column + $0 } ?? columns)
        for glyph in text.terminalEscaped.unicodeScalars {
            let cellCount = glyph.displayWidth
            guard cellCount > 0 else { continue }
            guard next + cellCount <= end else { return }

            // Line feeds and tabs become blanks. So does a wide glyph that starts left of the
            // canvas, because a terminal cannot show its right half alone.
            let isWide = cellCount == 2
            let isBlank = glyph == "\n" || glyph == "\t" || (isWide && next < 0)
            self[next, row] = Cell(glyph: isBlank ? " " : glyph, style: style)
            if isWide {
                self[next + 1, row] = Cell(glyph: isBlank ? " " : Cell.rightHalf, style: style)
            }
            next += cellCount
        }
    }

    package mutating func fill(_ area: Rect, with cell: Cell) {
        for row in area.rowRange.clamped(to: 0..<rows) {
            let indices = prepareToOverwrite(area, inRow: row)
            // `Array(repeating:)` is copied in one piece. `repeatElement` would save the array, but
            // is far slower in builds without optimization.
            cells.replaceSubrange(indices, with: Array(repeating: cell, count: indices.count))
        }
    }

    /// Draws another canvas with its top left cell at a position.
    package mutating func draw(_ picture: Canvas, column: Int, row: Int) {
        let area = Rect(column: column, row: row, columns: picture.columns, rows: picture.rows)
        for targetRow in area.rowRange.clamped(to: 0..<rows) {
            let indices = prepareToOverwrite(area, inRow: targetRow)
            let columnsLeftOfCanvas = max(0, -column)
            let line = picture.row(targetRow - row).dropFirst(columnsLeftOfCanvas)
            cells.replaceSubrange(indices, with: line.prefix(indices.count))
        }
    }

    /// Prepares one row of `area` for being overwritten: if a wide glyph straddles the left or the
    /// right edge, its half outside the area is erased.
    ///
    /// - Returns: The indices in `cells` to overwrite, clipped to the canvas.
    private mutating func prepareToOverwrite(_ area: Rect, inRow row: Int) -> Range<Int> {
        let shown = area.columnRange.clamped(to: 0..<columns)
        let first = row * columns + shown.lowerBound
        let end = row * columns + shown.upperBound
        guard first < end else { return first..<end }

        // A wide glyph straddles an edge if the cell to the right of that edge is `rightHalf`.
        if cells[first].glyph == Cell.rightHalf { cells[first - 1].glyph = " " }
        if shown.upperBound < columns, cells[end].glyph == Cell.rightHalf { cells[end].glyph = " " }
        return first..<end
    }

    /// Draws the border of `area` with round corners, and clears its inside.
    package mutating func drawBox(_ area: Rect, style: Style) {
        let right = area.endColumn - 1
        let bottom = area.endRow - 1

        // Each fill overwrites a part of the previous fill. What remains is `─` in the top and
        // bottom rows, and `│` in the first and last columns.
        fill(area, with: Cell(glyph: "─", style: style))
        fill(area.inset(columns: 0, rows: 1), with: Cell(glyph: "│", style: style))
        fill(area.insideBorder, with: .blank)

        self[area.column, area.row] = Cell(glyph: "╭", style: style)
        self[right, area.row] = Cell(glyph: "╮", style: style)
        self[area.column, bottom] = Cell(glyph: "╰", style: style)
        self[right, bottom] = Cell(glyph: "╯", style: style)
    }

    /// The glyphs, one line per row, without trailing blanks.
    package var text: String { plane { $0.glyph } }

    /// Returns one aspect of the cells, such as their glyphs or their styles, as text: the
    /// character that `scalar` gives for each cell, one line per row, without trailing blanks.
    package func plane(_ scalar: (Cell) -> Unicode.Scalar) -> String {
        (0..<rows).map { row in
            var line = String.UnicodeScalarView()
            line.append(contentsOf: self.row(row).map(scalar).filter { $0 != Cell.rightHalf })
            while line.last == " " { line.removeLast() }
            return String(line)
        }.joined(separator: "\n")
    }

    private func isInBounds(_ column: Int, _ row: Int) -> Bool {
        column >= 0 && column < columns && row >= 0 && row < rows
    }
}
