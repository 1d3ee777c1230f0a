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
/// A line for whose label there is no room is left out, because nobody could tell what it means.
/// The first limit beyond the axis is named at the right end, with `▶`, if there is room.
struct LimitLines {
    let latencies: LatencyHistogram
    let axis: any LatencyAxis
    /// The area of the bars. The labels may also use the row above it.
    let plot: Rect

    private struct Limit {
        /// The wordings of the name. Each has the word "limit", because "median" alone would read
        /// as the measured median.
        let names: [String]
        let milliseconds: Int
        let style: Style
    }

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

    /// The styles of a limit that is met, exceeded, and not measured yet. No bar has them, so they
    /// identify the cells in which a limit has been drawn.
    private static let limitStyles: [Style] = [.pass, .fail, .label]

    private static func style(of limit: TimeSpan, measured: TimeSpan?) -> Style {
        guard let measured else { return .label }
        return measured < limit ? .pass : .fail
    }

    private var topRow: Int { plot.row - 1 }

    /// Draws the limits into the cells that the bars have left free.
    func draw(on canvas: inout Canvas) {
        let limits = limits
        // The limits ascend, so those on the axis come first, and entry i belongs to limit i.
        let offsets = limits.compactMap { axis.column(at: $0.milliseconds) }
        let columns = offsets.map { plot.column + $0 }

        for (index, column) in columns.enumerated() {
            let nextLineColumn = columns.dropFirst(index + 1).first
            let areas = labelAreas(beforeLineAt: nextLineColumn)
            drawLine(limits[index], at: column, labelledInAnyOf: areas, on: &canvas)
        }

        if let firstBeyondAxis = limits.dropFirst(columns.count).first {
            drawAtEnd(firstBeyondAxis, on: &canvas)
        }
    }

    /// The room for the label of a line.
    private struct LabelArea {
        let rows: Range<Int>
        /// The first column that a label to the right of its line must leave free. A label to the
        /// left of its line may reach to the left edge of the plot.
        let endColumn: Int
    }

    /// Returns the areas for a line's label, the best first. `nextLineColumn` is nil for the last
    /// line.
    private func labelAreas(beforeLineAt nextLineColumn: Int?) -> [LabelArea] {
        let onlyTopRow = topRow..<plot.row
        let gapBeforeNextLine = nextLineColumn.map { $0 - 1 } ?? plot.endColumn
        return [
            // In the plot, which leaves the top row to labels that fit nowhere else.
            LabelArea(rows: plot.rowRange, endColumn: gapBeforeNextLine),
            // Above the plot, and still clear of the next line.
            LabelArea(rows: onlyTopRow, endColumn: gapBeforeNextLine),
            // Above the next line, which can still use the whole height of the plot.
            LabelArea(rows: onlyTopRow, endColumn: plot.endColumn),
            // Across the next line, which must then start below this label.
            LabelArea(rows: plot.rowRange, endColumn: plot.endColumn),
        ]
    }

    /// Draws a line with its name in the first of `areas` that has room. If none has, the areas are
    /// tried again with only the limit's number: `limit 400`.
    private func drawLine(
        _ limit: Limit, at column: Int, labelledInAnyOf areas: [LabelArea], on canvas: inout Canvas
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
    private func label(from names: [String], at column: Int, in area: LabelArea, on canvas: Canvas)
        -> Label?
    {
        // The line must start below the labels of other limits, or it would run through them.
        let firstFreeRow = rowBelowOtherLimits(in: column, on: canvas) ?? topRow

        for name in names {
            let hasRoomOnRight = column + name.displayWidth < area.endColumn
            let rightText = "┊\(name)"
            let leftText = "\(name)┊"
            let leftStart = column - name.displayWidth

            for row in area.rows where row >= firstFreeRow {
                if hasRoomOnRight, fits(rightText, at: column, row, on: canvas) {
                    return Label(text: rightText, start: column, row: row)
                }
                if fits(leftText, at: leftStart, row, on: canvas) {
                    return Label(text: leftText, start: leftStart, row: row)
                }
            }
        }
        return nil
    }

    /// Returns the row below the labels and lines that earlier limits have drawn into `column` of
    /// the plot; nil if there are none.
    private func rowBelowOtherLimits(in column: Int, on canvas: Canvas) -> Int? {
        let lowestRow = plot.rowRange.last { Self.limitStyles.contains(canvas[column, $0].style) }
        return lowestRow.map { $0 + 1 }
    }

    /// Names a limit that is beyond the axis. The text is at the right end of the top row, above
    /// the plot, so that it is not taken for the label of a line in the plot.
    private func drawAtEnd(_ limit: Limit, on canvas: inout Canvas) {
        let name = limit.names[0]
        for text in ["\(name) \(limit.milliseconds.grouped) ▶", "\(name) ▶"] {
            let start = plot.endColumn - text.displayWidth
            // The added space widens the gap to a label on the left from one column to two.
            guard fits(" " + text, at: start - 1, topRow, on: canvas) else { continue }
            canvas.write(text, column: start, row: topRow, style: limit.style)
            return
        }
    }

    /// Returns true if `text` stays within the plot's columns, and if its cells and the cell before
    /// them are blank.
    private func fits(_ text: String, at start: Int, _ row: Int, on canvas: Canvas) -> Bool {
        let end = start + text.displayWidth
        guard start >= plot.column, end <= plot.endColumn else { return false }
        return (max(plot.column, start - 1)..<end).allSatisfy { canvas[$0, row] == .blank }
    }
}
