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
    private var cells: [Cell]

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

// MARK: Changes

/// The difference between two frames, so that only the cells that have changed are redrawn: as a
/// list of changes, or as terminal output for a screen recording.
extension Canvas {
    /// A run of adjacent changed cells in one row.
    package struct Change: Hashable {
        package let row: Int
        package let column: Int
        package let cells: ArraySlice<Cell>
    }

    /// Returns the changes that turn `previous` into this picture, row by row. Both have the same
    /// size; nil is a blank screen.
    package func changes(since previous: Canvas?) -> [Change] {
        let previous = previous ?? Canvas(columns: columns, rows: rows)
        precondition(previous.columns == columns && previous.rows == rows, "different sizes")
        var changes: [Change] = []
        for row in 0..<rows {
            let end = (row + 1) * columns
            var index = row * columns
            while index < end {
                guard cells[index] != previous.cells[index] else {
                    index += 1
                    continue
                }
                // If the run begins in the right half of a wide glyph, include the left half.
                let start = cells[index].glyph == Cell.rightHalf ? index - 1 : index
                repeat { index += 1 } while index < end && cells[index] != previous.cells[index]
                changes.append(
                    Change(row: row, column: start % columns, cells: cells[start..<index]))
            }
        }
        return changes
    }

    /// Returns the text and escape sequences that turn `previous` into this picture on a terminal.
    /// Both have the same size; nil is a blank screen.
    package func output(since previous: Canvas?, in theme: Theme) -> String {
        var output = ""
        // The style that the terminal is set to; nil before the first cell.
        var currentStyle: Style?
        var cachedSequences: [Style: String] = [:]
        for change in changes(since: previous) {
            // Move the cursor. The terminal counts rows and columns from 1.
            output += "\u{1b}[\(change.row + 1);\(change.column + 1)H"
            for cell in change.cells where cell.glyph != Cell.rightHalf {
                if cell.style != currentStyle {
                    let sequence =
                        cachedSequences[cell.style] ?? theme.appearance(of: cell.style).sequence
                    cachedSequences[cell.style] = sequence
                    output += sequence
                    currentStyle = cell.style
                }
                output.unicodeScalars.append(cell.glyph)
            }
        }
        return output
    }
}

extension Appearance {
    /// The ANSI escape sequence (SGR) for this appearance.
    fileprivate var sequence: String {
        // Each sequence begins with the code 0, which resets the previous appearance. The codes
        // 38;5 and 48;5 choose the colours of the text and the background from the palette of 256.
        if let background {
            return "\u{1b}[0;38;5;\(background.textPaletteIndex);48;5;\(background.paletteIndex)m"
        }

        var codes = [0]
        if attributes.contains(.bold) { codes.append(1) }
        if attributes.contains(.dim) { codes.append(2) }
        if attributes.contains(.underline) { codes.append(4) }
        if attributes.contains(.reverse) { codes.append(7) }
        // The codes 30...37 choose a basic colour for the text.
        if let color { codes.append(30 + Int(color.rawValue)) }
        return "\u{1b}[" + codes.map { "\($0)" }.joined(separator: ";") + "m"
    }
}
