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
/// The challenges are two broadcast exercises, named "3d" and "3e". Each limits the median and the
/// maximum latency.
///
/// A line for whose label there is no room is left out, because nobody could tell what it means.
/// The axis may end before some limits; the first of these is named at the right end, with `▶`.
struct LimitLines {
    /// The latencies that are judged.
    let latencies: LatencyHistogram
    let axis: any LatencyAxis
    /// The area of the bars. The labels may also use the row above it.
    let plot: Rect

    private struct Limit {
        /// The versions of the name, longest first. Each has the word "limit", because "median"
        /// alone would read as the measured median.
        let names: [String]
        let milliseconds: Int
        let style: Style
    }

    /// The styles that a limit can have: met, exceeded, and not measured yet. No bar has them.
    private static let styles: [Style] = [.pass, .fail, .label]

    /// The median and the maximum limit of each challenge. In this order, the limits ascend.
    private var limits: [Limit] {
        ChallengeLimits.all.flatMap { challenge -> [Limit] in
            func limit(_ name: String, _ bound: TimeSpan, measured: TimeSpan?) -> Limit {
                // Only the labels of 3d may drop the challenge's name. If those of 3e did so too,
                // two lines could both read "median limit".
                var names = ["\(challenge.shortName) \(name) limit"]
                if challenge == .challenge3d { names.append("\(name) limit") }
                return Limit(
                    names: names, milliseconds: Int(bound.inMilliseconds),
                    style: Self.style(of: bound, measured: measured))
            }

            return [
                limit("median", challenge.median, measured: latencies.quantile(0.5)),
                limit("max", challenge.maximum, measured: latencies.maximum),
            ]
        }
    }

    private static func style(of limit: TimeSpan, measured: TimeSpan?) -> Style {
        guard let measured else { return .label }
        return measured < limit ? .pass : .fail
    }

    /// The row above the bars.
    private var topRow: Rect {
        Rect(column: plot.column, row: plot.row - 1, columns: plot.columns, rows: 1)
    }

    /// Draws the limits into the cells that the bars have left free.
    func draw(on canvas: inout Canvas) {
        let limits = limits
        // The limits ascend, so those on the axis come first, and entry i belongs to limit i.
        let offsets = limits.compactMap { axis.column(at: $0.milliseconds) }
        let columns = offsets.map { plot.column + $0 }

        for (index, column) in columns.enumerated() {
            let nextLineColumn = columns.dropFirst(index + 1).first
            let areas = labelAreas(forLineAt: column, before: nextLineColumn)
            drawLine(limits[index], at: column, labelledInAnyOf: areas, on: &canvas)
        }

        if let firstBeyondAxis = limits.dropFirst(columns.count).first {
            drawAtEnd(firstBeyondAxis, on: &canvas)
        }
    }

    /// Returns the areas in which a line's label may stand, the best first. The label should end
    /// before the next line, if there is one, to leave room for that line's label. It should also
    /// stay in the plot, because other labels may fit only into the top row.
    private func labelAreas(forLineAt column: Int, before nextLineColumn: Int?) -> [Rect] {
        let blankBeforeNextLine = nextLineColumn.map { $0 - 1 }
        let endOfOwnLine = column + 1
        let endColumn = max(endOfOwnLine, blankBeforeNextLine ?? plot.endColumn)

        let plotBeforeNextLine = plot.leftColumns(endColumn - plot.column)
        let topRowBeforeNextLine = topRow.leftColumns(endColumn - plot.column)
        return [plotBeforeNextLine, topRowBeforeNextLine, topRow, plot]
    }

    /// Draws a line with its name in the first of `areas` that has room. If none has, the areas are
    /// tried again with only the limit's number: `limit 400`.
    private func drawLine(
        _ limit: Limit, at column: Int, labelledInAnyOf areas: [Rect], on canvas: inout Canvas
    ) {
        let numberOnly = ["limit \(limit.milliseconds.grouped)"]
        for names in [limit.names, numberOnly] {
            for area in areas {
                guard let label = label(from: names, at: column, in: area, on: canvas) else {
                    continue
                }

                // The line runs from the label down to the axis, behind the bars.
                canvas.write(label.text, column: label.start, row: label.row, style: limit.style)
                for row in label.row + 1..<plot.endRow where canvas[column, row] == .blank {
                    canvas[column, row] = Cell(glyph: "┊", style: limit.style)
                }
                return
            }
        }
    }

    /// A limit's name together with the top of its line, such as `┊max limit`, and its place.
    private struct Label {
        let text: String
        /// The first column of the text.
        let start: Int
        let row: Int
    }

    /// Returns the label of a line in `column`: the first of `names` that fits into `area`, in the
    /// highest row that has room. Nil if no name fits.
    private func label(from names: [String], at column: Int, in area: Rect, on canvas: Canvas)
        -> Label?
    {
        // The line must start below the labels of other limits, or it would run through them.
        let firstFreeRow = rowBelowOtherLimits(in: column, on: canvas) ?? area.row

        for name in names {
            let endsWithinArea = column + name.columns < area.endColumn
            let rightText = "┊\(name)"
            let leftText = "\(name)┊"
            let leftStart = column - name.columns

            // In each row, the name is tried right of the line, and then left of it.
            for row in area.rowRange where row >= firstFreeRow {
                if endsWithinArea, fits(rightText, at: column, row, on: canvas) {
                    return Label(text: rightText, start: column, row: row)
                }
                if fits(leftText, at: leftStart, row, on: canvas) {
                    return Label(text: leftText, start: leftStart, row: row)
                }
            }
        }
        return nil
    }

    /// Returns the row below the lowest cell of the plot's `column` that has a limit's style; nil
    /// if no limit has been drawn there.
    private func rowBelowOtherLimits(in column: Int, on canvas: Canvas) -> Int? {
        let lowestRow = plot.rowRange.last { Self.styles.contains(canvas[column, $0].style) }
        return lowestRow.map { $0 + 1 }
    }

    /// Names a limit that is beyond the axis. The text is at the right end of the top row, above
    /// the plot, so that it is not taken for the label of a line in the plot.
    private func drawAtEnd(_ limit: Limit, on canvas: inout Canvas) {
        let name = limit.names[0]
        for text in ["\(name) \(limit.milliseconds.grouped) ▶", "\(name) ▶"] {
            let start = plot.endColumn - text.columns
            // The added space widens the gap to a label on the left from one column to two.
            guard fits(" " + text, at: start - 1, topRow.row, on: canvas) else { continue }
            canvas.write(text, column: start, row: topRow.row, style: limit.style)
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
