import Text

/// One line of text in several styles. Views join the parts with `+`, and write the line on a
/// `Canvas`: `.metric("25") + .label(" nodes")`. Widths are in terminal cells, not in characters.
package struct StyledText: Hashable {
    /// A part of the line in one style.
    package struct Span: Hashable {
        package var text: String
        package var style: Style
    }

    package private(set) var spans: [Span]
    /// True if the line is part of a wrapped paragraph that continues in the next line.
    package var isContinued = false

    package static let empty = StyledText(spans: [])

    package static func label(_ text: String) -> StyledText { StyledText(text, .label) }

    package static func metric(_ text: String) -> StyledText { StyledText(text, .metric) }

    package static func faint(_ text: String) -> StyledText { StyledText(text, .faint) }

    /// Returns the name of a key on the keyboard and the words that explain it: `q quit`.
    package static func key(_ key: String, _ words: String) -> StyledText {
        StyledText(key, .key) + .label(" \(words)")
    }

    package static func sign(_ glyph: Unicode.Scalar, _ style: Style, count: Int = 1) -> StyledText
    {
        StyledText(String(repeating: String(glyph), count: max(0, count)), style)
    }

    /// Returns a bar of `cells` cells, the first `filled` of them filled. A thin bar looks
    /// like `▰▰▱▱`, and any other bar like `██░░`.
    package static func bar(
        _ filled: Int, of cells: Int, _ style: Style, isThin: Bool = false
    ) -> StyledText {
        sign(isThin ? "▰" : "█", style, count: filled)
            + sign(isThin ? "▱" : "░", .faint, count: cells - filled)
    }

    package static func + (left: StyledText, right: StyledText) -> StyledText {
        StyledText(spans: left.spans + right.spans, isContinued: right.isContinued)
    }

    package static func += (left: inout StyledText, right: StyledText) {
        left.spans += right.spans
        left.isContinued = right.isContinued
    }

    /// Joins the parts with `separator`, in `style`, between them. Empty parts are left out, and
    /// the line ends before the first part that does not fit into `columns`.
    package static func joining(
        _ parts: [StyledText], by separator: String = "  ", style: Style = .label,
        within columns: Int = .max
    ) -> StyledText {
        var line = StyledText.empty
        var room = columns
        for part in parts {
            let width = part.columns
            guard width > 0 else { continue }
            let isFirst = line.spans.isEmpty
            room -= isFirst ? width : separator.displayWidth + width
            if room < 0 { break }
            line += isFirst ? part : StyledText(separator, style) + part
        }
        return line
    }

    /// Joins the parts into lines of at most `columns`, without breaking any part. A part that is
    /// wider than that gets a line of its own.
    package static func packing(
        _ parts: [StyledText], by separator: String = "  ", within columns: Int
    ) -> [StyledText] {
        var lines: [StyledText] = []
        for part in parts {
            if let last = lines.last,
                last.columns + separator.displayWidth + part.columns <= columns
            {
                lines[lines.count - 1] += .label(separator) + part
            } else {
                lines.append(part)
            }
        }
        return lines
    }

    /// Returns the line with blanks at its end, at least `width` cells wide.
    package func padded(to width: Int, style: Style = .label) -> StyledText {
        self + .sign(" ", style, count: width - columns)
    }

    package var columns: Int { spans.reduce(0) { $0 + $1.text.displayWidth } }

    package var text: String { spans.map(\.text).joined() }

    /// Returns the first `count` characters, followed by `ending` in the style of the last one.
    func prefix(_ count: Int, ending: String) -> StyledText {
        var kept = [Span]()
        var room = count
        for span in spans where room > 0 {
            kept.append(Span(text: String(span.text.prefix(room)), style: span.style))
            room -= span.text.count
        }
        if !kept.isEmpty { kept[kept.count - 1].text += ending }
        return StyledText(spans: kept)
    }
}

extension StyledText {
    package init(_ text: String, _ style: Style) { spans = [Span(text: text, style: style)] }
}

extension [StyledText] {
    /// Returns the index of the part at `column`, if the parts are written in one line with `gap`
    /// cells between them; nil if `column` is in a gap or outside the line.
    package func index(atColumn column: Int, gap: Int) -> Int? {
        var start = 0
        for (index, part) in enumerated() {
            let end = start + part.columns
            if (start..<end).contains(column) { return index }
            start = end + gap
        }
        return nil
    }
}

extension Canvas {
    /// Writes a line within `width` cells, cut after a whole word and with an ellipsis if
    /// necessary.
    package mutating func write(_ line: StyledText, column: Int, row: Int, width: Int) {
        let isShortened = line.columns > width
        // A shortened line leaves a cell for the ellipsis.
        let keptColumns =
            isShortened ? line.text.wordPrefix(fittingColumns: width - 1).displayWidth : width
        let end = column + keptColumns

        var next = column
        for span in line.spans {
            write(span.text, column: next, row: row, style: span.style, width: max(0, end - next))
            next += span.text.displayWidth
        }
        if isShortened && width > 0 { self[end, row] = Cell(glyph: "…", style: .label) }
    }

    /// Writes a line in the first row of `area`, if it has one.
    package mutating func writeLine(_ line: StyledText, in area: Rect) {
        if area.rows > 0 { write(line, column: area.column, row: area.row, width: area.columns) }
    }

    /// Writes a line in the middle of `area`. The line is not cut, even if it is wider.
    package mutating func write(_ line: StyledText, centeredIn area: Rect) {
        let start = area.column + (area.columns - line.columns) / 2
        write(line, column: start, row: area.middle.row, width: line.columns)
    }

    /// Writes lines one below the other, abridged to the rows of `area`.
    package mutating func write(_ lines: [StyledText], in area: Rect) {
        for (offset, line) in lines.abridged(toRows: area.rows).enumerated() {
            writeLine(line, in: area.line(offset))
        }
    }

    /// Writes lines at the top of `area`, and shrinks `area` to the rows below them, so that the
    /// next call continues there.
    package mutating func append(_ lines: [StyledText], to area: inout Rect) {
        write(lines, in: area)
        area = area.droppingRows(lines.count)
    }

    /// Writes a sentence, wrapped to `area`. The default style suits placeholder text.
    package mutating func write(_ sentence: String, wrappedIn area: Rect, style: Style = .faint) {
        write(sentence.wrapped(to: area.columns, style: style), in: area)
    }
}
