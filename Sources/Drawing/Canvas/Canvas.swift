import Text

/// A place on the screen; the top left cell is (0, 0).
package struct Point: Hashable, Sendable {
    package var column: Int
    package var row: Int

    package init(column: Int, row: Int) {
        self.column = column
        self.row = row
    }
}

/// A rectangle of cells.
package struct Rect: Hashable, Sendable {
    package var column: Int
    package var row: Int
    package var columns: Int
    package var rows: Int

    package init(column: Int, row: Int, columns: Int, rows: Int) {
        self.column = column
        self.row = row
        self.columns = columns
        self.rows = rows
    }

    /// The rectangle without a border one cell wide.
    package var inner: Rect {
        Rect(
            column: column + 1, row: row + 1, columns: max(0, columns - 2),
            rows: max(0, rows - 2))
    }

    /// Returns the rectangle without its first rows.
    package func droppingRows(_ count: Int) -> Rect {
        let count = min(count, rows)
        return Rect(column: column, row: row + count, columns: columns, rows: rows - count)
    }

    /// Returns the lowest rows of the rectangle, at most `count`.
    package func lowest(_ count: Int) -> Rect { droppingRows(max(0, rows - count)) }

    package func contains(_ point: Point) -> Bool {
        (column..<column + columns).contains(point.column)
            && (row..<row + rows).contains(point.row)
    }
}

/// One glyph and its style. A glyph that is two columns wide is in the left one of two cells.
package struct Cell: Hashable, Sendable {
    package var glyph: Unicode.Scalar
    package var style: Style

    package init(glyph: Unicode.Scalar, style: Style) {
        self.glyph = glyph
        self.style = style
    }

    package static let blank = Cell(glyph: " ", style: .plain)
    /// The glyph of a cell that the one to its left covers.
    package static let covered: Unicode.Scalar = "\0"
    /// The dashes of an earlier run in a chart.
    package static let comparison = Cell(glyph: "═", style: .comparison)
}

/// A grid of cells that views draw on; what falls outside is clipped.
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

    package var bounds: Rect { Rect(column: 0, row: 0, columns: columns, rows: rows) }

    /// The cell at a place; a write outside the canvas is dropped, a read there is blank.
    package subscript(column: Int, row: Int) -> Cell {
        get { holds(column, row) ? cells[row * columns + column] : .blank }
        set {
            guard holds(column, row) else { return }
            let index = row * columns + column
            // Half of a wide glyph cannot stay.
            if cells[index].glyph == Cell.covered { cells[index - 1].glyph = " " }
            if column + 1 < columns, cells[index + 1].glyph == Cell.covered {
                cells[index + 1].glyph = " "
            }
            cells[index] = newValue
        }
    }

    /// The cells of row `row`, left to right.
    package func row(_ row: Int) -> ArraySlice<Cell> { cells[row * columns..<(row + 1) * columns] }

    /// Writes `text` to the right from a place, within `width` cells when given. Marks on letters
    /// are left out.
    package mutating func write(
        _ text: String, column: Int, row: Int, style: Style = .plain, width: Int? = nil
    ) {
        var next = column
        let end = min(columns, width.map { column + $0 } ?? columns)
        for glyph in text.visible.unicodeScalars where glyph.columns > 0 {
            let isWide = glyph.columns == 2
            guard next + glyph.columns <= end else { return }
            let isBlank = glyph == "\n" || glyph == "\t" || isWide && next < 0
            self[next, row] = Cell(glyph: isBlank ? " " : glyph, style: style)
            if isWide {
                self[next + 1, row] = Cell(glyph: isBlank ? " " : Cell.covered, style: style)
            }
            next += glyph.columns
        }
    }

    package mutating func fill(_ area: Rect, with cell: Cell) {
        let columns = cleared(area)
        let line = [Cell](repeating: cell, count: columns.count)
        for row in (area.row..<area.row + max(0, area.rows)).clamped(to: 0..<rows) {
            cells.replaceSubrange(
                row * self.columns + columns.lowerBound..<row * self.columns + columns.upperBound,
                with: line)
        }
    }

    /// Draws another canvas with its top left cell at a place.
    package mutating func draw(_ picture: Canvas, column: Int, row: Int) {
        let columns = cleared(
            Rect(column: column, row: row, columns: picture.columns, rows: picture.rows))
        for target in (row..<row + picture.rows).clamped(to: 0..<rows) {
            let start = (target - row) * picture.columns - column
            cells.replaceSubrange(
                target * self.columns + columns.lowerBound..<target * self.columns
                    + columns.upperBound,
                with: picture.cells[start + columns.lowerBound..<start + columns.upperBound])
        }
    }

    /// Returns the columns of `area` that are on the canvas. What would remain of wide glyphs
    /// beside it becomes blank.
    private mutating func cleared(_ area: Rect) -> Range<Int> {
        let columns = (area.column..<area.column + max(0, area.columns))
            .clamped(to: 0..<self.columns)
        guard !columns.isEmpty else { return columns }
        for row in (area.row..<area.row + max(0, area.rows)).clamped(to: 0..<rows) {
            let (first, next) = (
                row * self.columns + columns.lowerBound, row * self.columns + columns.upperBound
            )
            if cells[first].glyph == Cell.covered { cells[first - 1].glyph = " " }
            if columns.upperBound < self.columns, cells[next].glyph == Cell.covered {
                cells[next].glyph = " "
            }
        }
        return columns
    }

    /// Draws the border of `area` with round corners, and clears its inside.
    package mutating func drawBox(_ area: Rect, style: Style) {
        let (right, bottom) = (area.column + area.columns - 1, area.row + area.rows - 1)
        fill(area, with: .blank)
        for column in area.column...max(area.column, right) {
            self[column, area.row] = Cell(glyph: "─", style: style)
            self[column, bottom] = Cell(glyph: "─", style: style)
        }
        for row in area.row...max(area.row, bottom) {
            self[area.column, row] = Cell(glyph: "│", style: style)
            self[right, row] = Cell(glyph: "│", style: style)
        }
        self[area.column, area.row] = Cell(glyph: "╭", style: style)
        self[right, area.row] = Cell(glyph: "╮", style: style)
        self[area.column, bottom] = Cell(glyph: "╰", style: style)
        self[right, bottom] = Cell(glyph: "╯", style: style)
    }

    /// The glyphs, one line per row, without trailing blanks.
    package var text: String { plane { $0.glyph } }

    /// The styles, one letter per cell (`Style.code`), one line per row, without trailing plain
    /// cells.
    package var styleText: String { plane { $0.style == .plain ? " " : $0.style.code } }

    private func plane(_ scalar: (Cell) -> Unicode.Scalar) -> String {
        (0..<rows).map { row in
            var line = String.UnicodeScalarView()
            line.append(contentsOf: self.row(row).map(scalar).filter { $0 != Cell.covered })
            while line.last == " " { line.removeLast() }
            return String(line)
        }.joined(separator: "\n")
    }

    private func holds(_ column: Int, _ row: Int) -> Bool {
        column >= 0 && column < columns && row >= 0 && row < rows
    }
}
