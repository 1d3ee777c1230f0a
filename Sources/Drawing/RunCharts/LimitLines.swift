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
/// A line without a label would be a riddle, so it is left out. The axis fits the latencies, and
/// the first limit beyond it is named at its end.
struct LimitLines {
    /// The latencies that are judged.
    let latencies: LatencyHistogram
    let axis: any LatencyAxis
    /// The area of the bars. The labels may also use the row above it.
    let plot: Rect

    private struct Limit {
        /// The labels, longest first. Without "limit", one would read as the measured figure.
        var names: [String]
        let milliseconds: Int
        let style: Style
    }

    /// The styles that a limit can have.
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
                    style: measured.map { $0 < limit ? .pass : .fail } ?? .label)
            }
        }
    }

    /// The row above the bars.
    private var top: Rect {
        Rect(column: plot.column, row: plot.row - 1, columns: plot.columns, rows: 1)
    }

    /// Draws the limits into the cells that the bars have left free.
    func draw(on canvas: inout Canvas) {
        let limits = limits
        let columns = limits.compactMap { axis.column(at: $0.milliseconds) }.map {
            plot.column + $0
        }

        for (index, column) in columns.enumerated() {
            // A label that ends before the next line leaves room for the label of that line.
            let next = index + 1 < columns.count ? columns[index + 1] - 1 : plot.endColumn
            // The top row is kept for a limit under the tallest bars, or beyond the axis.
            let narrow = [plot, top].map { $0.leftmost(max(column + 1, next) - plot.column) }
            drawLine(limits[index], at: column, labelledInAnyOf: narrow + [top, plot], on: &canvas)
        }
        if let beyond = limits.dropFirst(columns.count).first { drawAtEnd(beyond, on: &canvas) }
    }

    /// Draws a line with its name in the first area that has room, or else with only its figure.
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

    /// Returns true if `text` stays above the axis, and touches nothing at its start.
    private func fits(_ text: String, at start: Int, _ row: Int, on canvas: Canvas) -> Bool {
        let end = start + text.columns
        guard start >= plot.column, end <= plot.endColumn else { return false }
        return (max(plot.column, start - 1)..<end).allSatisfy { canvas[$0, row] == .blank }
    }
}
