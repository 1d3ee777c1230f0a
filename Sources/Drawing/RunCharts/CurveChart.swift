import Charts
import Platform
import Text

/// The spread of a value over time in up to four clusters that race each other: the share of the
/// nodes that it has reached, or the number of nodes that still lack it.
///
/// Each curve is a thin line with marks of its own shape. The curves put their marks in different
/// columns, so that each can be seen even where the lines coincide.
///
/// The plot has two parts: the *goal* row, for 100 % reached (at the top) or 0 missing (at the
/// bottom), and the *body*, in which the lines run. Only a complete curve gets a mark in the goal
/// row, with its name and its finishing time. `CurveGoalRow` draws that row.
///
/// ```
/// 100%┤       pull 12 ○    ● push 16
///     │      ⡠●⠒○⠊●⠉○⠉●⠉⠉●⠉
///   0%┤●⠤○⠤●⠊○
///      0    5    10    15  rounds
/// ```
package struct CurveChart {
    package struct Point: Hashable {
        /// The time, in the unit of the horizontal axis.
        package let x: Double
        /// The share of the nodes reached, 0...1.
        package let share: Double

        package init(x: Double, share: Double) {
            self.x = x
            self.share = share
        }
    }

    package struct Curve: Hashable {
        package let name: String
        /// The corners of the line, from left to right.
        package let points: [Point]
        /// The number of nodes that the shares refer to.
        package let nodeCount: Int

        package init(name: String, points: [Point], nodeCount: Int) {
            self.name = name
            self.points = points
            self.nodeCount = nodeCount
        }
    }

    /// The quantity on the vertical axis.
    package enum Measure: Hashable, Sendable {
        /// The share of the nodes that have the value, on a linear axis.
        case reached
        /// The number of nodes that lack it, on a logarithmic axis. Even the last few nodes
        /// show on such an axis.
        case missing

        package var other: Measure { self == .reached ? .missing : .reached }

        /// The name in a footer.
        package var word: String { self == .reached ? "reached" : "missing" }
    }

    private let curves: [Curve]
    private let measure: Measure
    /// The unit of time, such as "rounds".
    private let unit: String
    /// The time at the end of the horizontal axis.
    private let endTime: Double
    private let marks: [Cell]
    private let glyphs: GlyphSet

    private static let maxCurveCount = 4
    /// The least time that the horizontal axis covers.
    private static let minEndTime = 4.0
    /// The room that each label of the horizontal axis is given.
    private static let columnsPerTick = 8
    /// The columns left of the plot that `100%` and the vertical axis need.
    private static let minMargin = 5
    /// The rows below the plot, for the horizontal axis and its labels.
    private static let axisRows = 2
    /// The size below which a plot is not drawn.
    private static let smallestPlot = (columns: 8, rows: 2)
    /// The least height of a body that has a label at 50 %.
    private static let minRowsForHalfLabel = 5

    /// Creates a chart whose horizontal axis has the given `unit`, and reaches at least `end`.
    package init(
        curves: [Curve], measure: Measure, reaching minimumAxis: (end: Double, unit: String),
        glyphs: GlyphSet
    ) {
        self.curves = Array(curves.prefix(Self.maxCurveCount))
        self.measure = measure
        unit = minimumAxis.unit
        self.glyphs = glyphs

        // The axis grows by half at a time, so that it does not move in every frame.
        let latestTime = curves.compactMap { $0.points.last?.x }.reduce(1, max)
        var endTime = max(Self.minEndTime, minimumAxis.end)
        while endTime < latestTime { endTime = (endTime * 1.5).rounded(.up) }
        self.endTime = endTime

        // The styles are chosen for their colours alone.
        let symbols: [Unicode.Scalar] =
            glyphs == .ascii ? ["#", "o", "+", "x"] : ["●", "○", "+", "x"]
        let styles: [Style] = [.bar, .lagging, .metric, .repair]
        marks = zip(symbols, styles).map { Cell(glyph: $0, style: $1) }
    }

    package func legend(gap: String) -> StyledText {
        let entries: [StyledText] = zip(curves, marks).map { curve, mark in
            StyledText.sign(mark.glyph, mark.style) + StyledText.label(" \(curve.name)")
        }
        return .joining(entries, by: gap)
    }

    /// The size of the largest cluster, at least 2. It is the top of the logarithmic axis.
    private var nodeCount: Int { curves.map(\.nodeCount).reduce(2, max) }

    package func draw(on canvas: inout Canvas, in area: Rect) {
        // The widest label of the vertical axis is `100%`, or else the number of nodes.
        let margin =
            switch measure {
            case .reached: Self.minMargin
            case .missing: max(Self.minMargin, nodeCount.grouped.displayWidth + 1)
            }
        let plot = area.droppingColumns(margin).topRows(area.rows - Self.axisRows)
        guard plot.columns >= Self.smallestPlot.columns, plot.rows >= Self.smallestPlot.rows else {
            return
        }
        let isGoalAtTop = measure == .reached
        let body = isGoalAtTop ? plot.droppingRows(1) : plot.topRows(plot.rows - 1)
        let goal = plot.line(isGoalAtTop ? 0 : plot.rows - 1)

        // All lines come before all marks, so that no line covers a mark.
        let lines = curves.map(corners)
        for (line, mark) in zip(lines, marks) {
            drawLine(line, style: mark.style, on: &canvas, in: body)
        }
        drawMarks(along: lines, on: &canvas, in: body)
        CurveGoalRow(curves: curves, marks: marks, area: goal)
            .draw(on: &canvas) { offset(of: $0, in: goal) }
        drawAxes(around: plot, body: body, goal: goal, on: &canvas)
    }

    private func drawAxes(around plot: Rect, body: Rect, goal: Rect, on canvas: inout Canvas) {
        let bodyLabels = labels(of: body).map { (row: $0.row - plot.row, label: $0.text) }
        let goalLabel = (row: goal.row - plot.row, label: measure == .reached ? "100%" : "0")
        let maxTickCount = max(2, plot.columns / Self.columnsPerTick)
        let ticks = AxisScale(.linear, range: 0...endTime).ticks(atMost: maxTickCount)
        let wholeTicks = ticks.filter { $0 == $0.rounded() }
        ChartAxes(plot: plot).draw(
            vertical: bodyLabels + [goalLabel],
            horizontal: wholeTicks.map { (offset(of: $0, in: plot), $0.grouped) }, unit: unit,
            on: &canvas)
    }

    // MARK: Positions

    /// A corner of a line: its time, and its height from 0 at the bottom of the body to 1 at the
    /// top.
    private typealias Corner = (x: Double, height: Double)

    private func corners(of curve: Curve) -> [Corner] {
        curve.points.map { point in
            let missing = (1 - point.share) * Double(curve.nodeCount)
            return (point.x, measure == .reached ? point.share : height(ofCount: missing))
        }
    }

    /// Returns the height of a number of missing nodes on the logarithmic axis.
    private func height(ofCount count: Double) -> Double {
        log10(max(1, count)) / log10(Double(nodeCount))
    }

    /// Returns the height of a line at the time `x`, interpolated between its corners; nil after
    /// its end.
    private static func height(of line: [Corner], at x: Double) -> Double? {
        let roundingError = 1e-9
        guard let last = line.last, x <= last.x + roundingError else { return nil }

        let next = indexOfFirstCorner(after: x, in: line)
        guard next > 0 else { return line[0].height }
        guard next < line.count else { return last.height }
        let left = line[next - 1]
        let right = line[next]
        return left.height + (right.height - left.height) * (x - left.x) / (right.x - left.x)
    }

    /// Returns `line.count` if no corner is after `x`. The search is binary, because the line of a
    /// million nodes may have a million corners.
    private static func indexOfFirstCorner(after x: Double, in line: [Corner]) -> Int {
        var low = 0
        var high = line.count
        while low < high {
            let middle = (low + high) / 2
            if line[middle].x > x { high = middle } else { low = middle + 1 }
        }
        return low
    }

    private func time(atOffset offset: Double, in plot: Rect) -> Double {
        max(0, offset) * endTime / Double(plot.columns - 1)
    }

    /// Returns the column of a time, counted from the left of `plot`.
    private func offset(of x: Double, in plot: Rect) -> Int {
        Int((x / endTime * Double(plot.columns - 1)).rounded())
    }

    /// Returns the row of braille dots at `height`, counted from the top of `body`. Each row of
    /// cells has four rows of dots.
    private func dotRow(of height: Double, in body: Rect) -> Int {
        let depth = 1 - min(1, max(0, height))
        let lastDotRow = 4 * body.rows - 1
        return Int((depth * Double(lastDotRow)).rounded())
    }

    private func row(of height: Double, in body: Rect) -> Int {
        body.row + dotRow(of: height, in: body) / 4
    }

    /// Returns the labels of the vertical axis, without that of the goal.
    private func labels(of body: Rect) -> [(row: Int, text: String)] {
        if measure == .reached {
            let hasRoomForHalf = body.rows >= Self.minRowsForHalfLabel
            let half = hasRoomForHalf ? [(row(of: 0.5, in: body), "50%")] : []
            return half + [(body.endRow - 1, "0%")]
        }

        // The size of the cluster, and the powers of ten below it whose rows are still free.
        var labels = [(row: body.row, text: nodeCount.grouped)]
        for count in sequence(first: 1, next: { 10 * $0 }).prefix(while: { $0 < nodeCount }) {
            let row = row(of: height(ofCount: Double(count)), in: body)
            if !labels.contains(where: { $0.row == row }) { labels.append((row, count.grouped)) }
        }
        return labels
    }

    // MARK: Lines

    /// The braille character without dots. The low byte of a character has a bit for each dot.
    private static let emptyBraille: UInt32 = 0x2800
    /// The bits of the 2 × 4 dots of a braille character, by column and row.
    private static let brailleBits: [[UInt32]] = [[0x1, 0x2, 0x4, 0x40], [0x8, 0x10, 0x20, 0x80]]

    /// Draws a line in braille dots or, if the terminal has none, in full stops.
    private func drawLine(_ line: [Corner], style: Style, on canvas: inout Canvas, in body: Rect) {
        var previousRow: Int?
        for dotColumn in 0..<2 * body.columns {
            // The two columns of dots are a quarter of a cell left and right of its middle.
            let x = time(atOffset: Double(dotColumn) / 2 - 0.25, in: body)
            guard let height = Self.height(of: line, at: x) else { return }

            // One dot per column would leave holes in a steep line. So the column gets a run of
            // dots, which starts one step from the previous dot and ends at the line's height.
            let endRow = dotRow(of: height, in: body)
            var startRow = endRow
            if let previousRow { startRow = previousRow + (endRow - previousRow).signum() }

            for dotRow in min(startRow, endRow)...max(startRow, endRow) {
                let column = body.column + dotColumn / 2
                let row = body.row + dotRow / 4
                // The dot joins those that are in the cell already.
                let oldDots =
                    canvas[column, row] == .blank ? 0 : canvas[column, row].glyph.value & 0xFF
                let newDot = Self.brailleBits[dotColumn % 2][dotRow % 4]
                let braille = Unicode.Scalar(Self.emptyBraille | oldDots | newDot) ?? "."
                canvas[column, row] = Cell(glyph: glyphs == .braille ? braille : ".", style: style)
            }
            previousRow = endRow
        }
    }

    /// Draws marks along each line at regular distances. The marks of each line start in a
    /// different column.
    private func drawMarks(along lines: [[Corner]], on canvas: inout Canvas, in body: Rect) {
        // The columns from one mark of a curve to its next. They are a multiple of the number of
        // curves, so that the curves take turns evenly: `● ○ ● ○` for two.
        let spacing =
            switch curves.count {
            case 1: 3
            case 3: 6
            default: 4
            }
        for (index, line) in lines.enumerated() {
            let firstOffset = index * spacing / curves.count
            for offset in stride(from: firstOffset, to: body.columns, by: spacing) {
                let x = time(atOffset: Double(offset), in: body)
                guard let height = Self.height(of: line, at: x) else { continue }
                canvas[body.column + offset, row(of: height, in: body)] = marks[index]
            }
        }
    }
}
