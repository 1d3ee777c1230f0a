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
