import Engine
import Text

/// The latency limits of the challenges in a histogram: green if they are met, and red if not.
///
/// ```
///             3d max limit 600 ▶
///    ██  ┊3d median limit
///  ▂▂██▄▄┊
/// ```
///
/// Each of the two challenges, 3d and 3e (`ChallengeLimits`), limits the median and the maximum.
/// The lines are drawn after the bars, and the labels go into the cells that are still blank. A
/// line for whose label there is no room is left out, because nobody could tell what it means. The
/// axis may end before some limits; the first of these is named at the right end, with `▶`.
struct LimitLines {
    /// The latencies that are judged.
    let latencies: LatencyHistogram
    let axis: any LatencyAxis
    /// The area of the bars. The labels may also use the row above it.
    let plot: Rect

    private struct Limit {
        /// The labels, longest first. Without the word "limit", a label would read as a
        /// measurement.
        var names: [String]
        let milliseconds: Int
        let style: Style
    }

    /// The styles that a limit can have: met, exceeded, and not measured yet.
    private static let styles: [Style] = [.pass, .fail, .label]

    /// The limits, ascending.
    private var limits: [Limit] {
        ChallengeLimits.all.flatMap { challenge in
            [
                ("median", challenge.median, latencies.quantile(0.5)),
                ("max", challenge.maximum, latencies.maximum),
            ].map { name, limit, measured in
                // Two lines must not have the same short name.
                let short = challenge == .challenge3d ? ["\(name) limit"] : []
                return Limit(
                    names: ["\(challenge.shortName) \(name) limit"] + short,
                    milliseconds: Int(limit.inMilliseconds),
                    style: Self.style(of: limit, measured: measured))
            }
        }
    }

    private static func style(of limit: TimeSpan, measured: TimeSpan?) -> Style {
        guard let measured else { return .label }
        return measured < limit ? .pass : .fail
    }

    /// The row above the bars.
    private var top: Rect {
        Rect(column: plot.column, row: plot.row - 1, columns: plot.columns, rows: 1)
    }

    /// Draws the limits into the cells that the bars have left free.
    func draw(on canvas: inout Canvas) {
        let limits = limits
        // The limits ascend, so those on the axis come first, and entry i belongs to limit i.
        let columns = limits.compactMap { axis.column(at: $0.milliseconds) }.map {
            plot.column + $0
        }

        for (index, column) in columns.enumerated() {
            // Areas that end before the next line are tried first, which leaves room for the label
            // of that line. Of these, the plot comes first: the top row is kept for a limit under
            // the tallest bars, or beyond the axis.
            let end = index + 1 < columns.count ? columns[index + 1] - 1 : plot.endColumn
            let beforeNextLine = [plot, top].map { $0.leftmost(max(column + 1, end) - plot.column) }
            let areas = beforeNextLine + [top, plot]
            drawLine(limits[index], at: column, labelledInAnyOf: areas, on: &canvas)
        }

        if let beyond = limits.dropFirst(columns.count).first { drawAtEnd(beyond, on: &canvas) }
    }

    /// Draws a line with its name in the first area that has room, or else with only its
    /// number: `limit 400`.
    private func drawLine(
        _ limit: Limit, at column: Int, labelledInAnyOf areas: [Rect], on canvas: inout Canvas
    ) {
        var unnamed = limit
        unnamed.names = ["limit \(limit.milliseconds.grouped)"]

        for form in [limit, unnamed] {
            for area in areas {
                if drawLine(form, at: column, labelledIn: area, on: &canvas) { return }
            }
        }
    }

    /// Draws a line from the highest place for its label down to the axis. Returns false if no
    /// label fits into `area`.
    private func drawLine(
        _ limit: Limit, at column: Int, labelledIn area: Rect, on canvas: inout Canvas
    )
        -> Bool
    {
        // The line must start below the labels of other lines.
        let crossedRow =
            plot.rowRange.last { Self.styles.contains(canvas[column, $0].style) } ?? .min

        for name in limit.names {
            // A label includes the top of its line. It is right of the line if possible, else left.
            var labels = [("\(name)┊", column - name.columns)]
            if column + name.columns < area.endColumn { labels.insert(("┊\(name)", column), at: 0) }

            for row in area.rowRange where row > crossedRow {
                guard let (text, start) = labels.first(where: { fits($0, at: $1, row, on: canvas) })
                else { continue }

                canvas.write(text, column: start, row: row, style: limit.style)
                for below in row + 1..<plot.endRow where canvas[column, below] == .blank {
                    canvas[column, below] = Cell(glyph: "┊", style: limit.style)
                }
                return true
            }
        }
        return false
    }

    /// Names a limit above all lines, so that it cannot be taken for the label of one of them.
    private func drawAtEnd(_ limit: Limit, on canvas: inout Canvas) {
        let name = limit.names[0]
        for text in ["\(name) \(limit.milliseconds.grouped) ▶", "\(name) ▶"] {
            let start = plot.endColumn - text.columns
            guard fits(" " + text, at: start - 1, top.row, on: canvas) else { continue }
            canvas.write(text, column: start, row: top.row, style: limit.style)
            return
        }
    }

    /// Returns true if `text` stays within the plot's columns, and if its cells and the cell before
    /// them are blank.
    private func fits(_ text: String, at start: Int, _ row: Int, on canvas: Canvas) -> Bool {
        let end = start + text.columns
        guard start >= plot.column, end <= plot.endColumn else { return false }
        return (max(plot.column, start - 1)..<end).allSatisfy { canvas[$0, row] == .blank }
    }
}
