import Text

/// One line of text in several styles.
package struct StyledText: Hashable {
    /// A part of the line in one style.
    package struct Span: Hashable {
        package var text: String
        package var style: Style
    }

    package private(set) var spans: [Span]

    package init(_ text: String, _ style: Style) {
        spans = [Span(text: text, style: style)]
    }

    private init(spans: [Span]) {
        self.spans = spans
    }

    package static let empty = StyledText(spans: [])

    package static func label(_ text: String) -> StyledText { StyledText(text, .label) }

    package static func figure(_ text: String) -> StyledText { StyledText(text, .figure) }

    package static func faint(_ text: String) -> StyledText { StyledText(text, .faint) }

    package static func + (left: StyledText, right: StyledText) -> StyledText {
        StyledText(spans: left.spans + right.spans)
    }

    package static func += (left: inout StyledText, right: StyledText) { left.spans += right.spans }

    /// Joins the parts with `separator` between them, as many as fit into `columns`.
    ///
    /// Empty parts are left out.
    package static func joining(
        _ parts: [StyledText], by separator: String = "  ", within columns: Int = .max
    ) -> StyledText {
        var line = StyledText.empty
        for part in parts where part.columns > 0 {
            let longer = line.columns == 0 ? part : line + .label(separator) + part
            if longer.columns > columns { break }
            line = longer
        }
        return line
    }

    /// The width in cells.
    package var columns: Int { spans.reduce(0) { $0 + $1.text.columns } }
}

extension Canvas {
    /// Writes a line within `width` cells; one that is too long ends in an ellipsis.
    package mutating func write(_ line: StyledText, column: Int, row: Int, width: Int) {
        let isShortened = line.columns > width
        let end = column + (isShortened ? width - 1 : width)
        var next = column
        for span in line.spans {
            write(span.text, column: next, row: row, style: span.style, width: max(0, end - next))
            next += span.text.columns
        }
        if isShortened && width > 0 { self[end, row] = Cell(glyph: "…", style: .label) }
    }

    /// Writes lines one below the other, as many as fit into `area`.
    package mutating func write(_ lines: [StyledText], in area: Rect) {
        for (offset, line) in lines.prefix(max(0, area.rows)).enumerated() {
            write(line, column: area.column, row: area.row + offset, width: area.columns)
        }
    }

    /// Writes a sentence over as many rows of `area` as it needs.
    package mutating func write(_ sentence: String, wrappedIn area: Rect, style: Style) {
        let lines = sentence.wrapped(to: area.columns).prefix(max(0, area.rows))
        for (offset, line) in lines.enumerated() {
            write(
                line.shortened(to: area.columns), column: area.column, row: area.row + offset,
                style: style)
        }
    }
}
