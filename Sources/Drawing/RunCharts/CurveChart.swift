import Charts
import Platform
import Text

/// The course of a value in up to four clusters: the share of the nodes that it has reached, or
/// the number of nodes that it still misses.
///
/// Each curve is a thin line with marks of its own shape. The marks take turns from column to
/// column, so that no curve hides another. A curve enters the row of its goal only when it is
/// complete, and has its name and its end there.
///
/// ```
/// 100%┤       pull 12 ○    ● push 16
///     │      ⡠●⠒○⠊●⠉○⠉●⠉⠉●⠉
///   0%┤●⠤○⠤●⠊○
///      0    5    10    15  rounds
/// ```
package struct CurveChart {
    package struct Point: Hashable {
        package let x: Double
        /// The share of the nodes reached, 0...1.
        package let share: Double

        package init(x: Double, share: Double) { (self.x, self.share) = (x, share) }
    }

    package struct Curve: Hashable {
        package let name: String
        /// The corners of the line, from left to right.
        package let points: [Point]
        /// The number of nodes that the shares refer to.
        package let nodeCount: Int

        package init(name: String, points: [Point], nodeCount: Int) {
            (self.name, self.points, self.nodeCount) = (name, points, nodeCount)
        }
    }

    /// The quantity on the vertical axis.
    package enum Measure: Hashable, Sendable {
        /// The share of the nodes that have the value, on a linear axis.
        case reached
        /// The number of nodes that lack it, on a logarithmic axis, which shows the last rounds.
        case missing

        package var other: Measure { self == .reached ? .missing : .reached }

        /// The name in a footer.
        package var word: String { self == .reached ? "reached" : "missing" }
    }

    private let curves: [Curve]
    private let measure: Measure
    private let unit: String
    /// The end of the horizontal axis.
    private let end: Double
    private let marks: [Cell]
    private let glyphs: GlyphSet

    /// Creates a chart whose horizontal axis reaches at least to `least.end`.
    package init(
        curves: [Curve], measure: Measure, reaching least: (end: Double, unit: String),
        glyphs: GlyphSet
    ) {
        (self.curves, self.measure) = (Array(curves.prefix(4)), measure)
        (unit, self.glyphs) = (least.unit, glyphs)
        let last = curves.compactMap { $0.points.last?.x }.reduce(1, max)
        // The axis grows in steps, so that it does not move in every frame.
        var end = max(4, least.end)
        while end < last { end = (end * 1.5).rounded(.up) }
        self.end = end
        let symbols: [Unicode.Scalar] =
            glyphs == .ascii ? ["#", "o", "+", "x"] : ["●", "○", "+", "x"]
        let styles: [Style] = [.bar, .lagging, .metric, .repair]
        marks = zip(symbols, styles).map { Cell(glyph: $0, style: $1) }
    }

    /// Returns the names of the curves with their marks.
    package func legend(gap: String) -> StyledText {
        let entries: [StyledText] = zip(curves, marks).map { curve, mark in
            StyledText.sign(mark.glyph, mark.style) + StyledText.label(" \(curve.name)")
        }
        return .joining(entries, by: gap)
    }

    private var nodeCount: Int { curves.map(\.nodeCount).reduce(2, max) }

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let margin = measure == .reached ? 5 : max(5, nodeCount.grouped.columns + 1)
        let plot = area.droppingColumns(margin).highest(area.rows - 2)
        guard plot.columns >= 8, plot.rows >= 2 else { return }
        let body = measure == .reached ? plot.droppingRows(1) : plot.highest(plot.rows - 1)
        let lines = curves.map(corners)
        for (line, mark) in zip(lines, marks) {
            drawLine(line, style: mark.style, on: &canvas, in: body)
        }
        let spacing = curves.count == 1 ? 3 : curves.count == 3 ? 6 : 4
        for (index, line) in lines.enumerated() {
            for offset in stride(
                from: index * spacing / curves.count, to: body.columns, by: spacing)
            {
                guard let height = Self.height(of: line, at: x(of: Double(offset), in: body)) else {
                    continue
                }
                canvas[body.column + offset, row(of: height, in: body)] = marks[index]
            }
        }
        let goal = plot.line(measure == .reached ? 0 : plot.rows - 1)
        drawEnds(on: &canvas, in: goal)
        let ticks = AxisScale(.linear, range: 0...end).ticks(atMost: max(2, plot.columns / 8))
        ChartAxes(plot: plot).draw(
            vertical: labels(of: body).map { ($0.row - plot.row, $0.text) }
                + [(goal.row - plot.row, measure == .reached ? "100%" : "0")],
            horizontal: ticks.filter { $0 == $0.rounded() }.map {
                (offset(of: $0, in: plot), $0.grouped)
            }, unit: unit, on: &canvas)
    }

    // MARK: Positions

    /// A corner of a line, with its height in the chart's body, 0...1.
    private typealias Corner = (x: Double, height: Double)

    private func corners(of curve: Curve) -> [Corner] {
        curve.points.map { point in
            let missing = (1 - point.share) * Double(curve.nodeCount)
            return (point.x, measure == .reached ? point.share : height(ofCount: missing))
        }
    }

    private func height(ofCount count: Double) -> Double {
        log10(max(1, count)) / log10(Double(nodeCount))
    }

    /// Returns the height of a line at `x`; nil beyond its ends.
    private static func height(of line: [Corner], at x: Double) -> Double? {
        guard let last = line.last, x <= last.x + 1e-9 else { return nil }
        // A million nodes may give as many corners.
        var (low, high) = (0, line.count)
        while low < high {
            let middle = (low + high) / 2
            if line[middle].x > x { high = middle } else { low = middle + 1 }
        }
        guard low > 0 else { return line[0].height }
        guard low < line.count else { return last.height }
        let (left, right) = (line[low - 1], line[low])
        return left.height + (right.height - left.height) * (x - left.x) / (right.x - left.x)
    }

    private func x(of offset: Double, in plot: Rect) -> Double {
        max(0, offset) * end / Double(plot.columns - 1)
    }

    private func offset(of x: Double, in plot: Rect) -> Int {
        Int((x / end * Double(plot.columns - 1)).rounded())
    }

    /// Returns the quarter of a row at `height`, counted from the top of `body`.
    private func dot(of height: Double, in body: Rect) -> Int {
        Int(((1 - min(1, max(0, height))) * Double(4 * body.rows - 1)).rounded())
    }

    private func row(of height: Double, in body: Rect) -> Int {
        body.row + dot(of: height, in: body) / 4
    }

    /// Returns the labels of the vertical axis, without that of the goal.
    private func labels(of body: Rect) -> [(row: Int, text: String)] {
        guard measure == .missing else {
            let half = body.rows >= 5 ? [(row(of: 0.5, in: body), "50%")] : []
            return half + [(body.endRow - 1, "0%")]
        }
        var labels = [(row: body.row, text: nodeCount.grouped)]
        for count in sequence(first: 1, next: { 10 * $0 }).prefix(while: { $0 < nodeCount }) {
            let row = row(of: height(ofCount: Double(count)), in: body)
            if !labels.contains(where: { $0.row == row }) { labels.append((row, count.grouped)) }
        }
        return labels
    }

    // MARK: Lines

    /// The bits of a braille character, by column and row.
    private static let brailleBits: [[UInt32]] = [[0x1, 0x2, 0x4, 0x40], [0x8, 0x10, 0x20, 0x80]]

    private func drawLine(_ line: [Corner], style: Style, on canvas: inout Canvas, in body: Rect) {
        var previous: Int?
        for step in 0..<2 * body.columns {
            let x = x(of: Double(step) / 2 - 0.25, in: body)
            guard let height = Self.height(of: line, at: x) else { return }
            let dot = dot(of: height, in: body)
            // A steep line continues from the previous dot.
            let start = previous.map { $0 + (dot - $0).signum() } ?? dot
            for down in min(start, dot)...max(start, dot) {
                let (column, row) = (body.column + step / 2, body.row + down / 4)
                let dots = 0x2800 | canvas[column, row].glyph.value & 0xFF
                let bits = canvas[column, row] == .blank ? 0x2800 : dots
                let glyph = Unicode.Scalar(bits | Self.brailleBits[step % 2][down % 4])
                canvas[column, row] = Cell(
                    glyph: glyphs == .braille ? glyph ?? "." : ".", style: style)
            }
            previous = dot
        }
    }

    /// Draws the marks of the complete curves in the row of the goal, with as much of their names
    /// and ends as fits beside them.
    private func drawEnds(on canvas: inout Canvas, in goal: Rect) {
        var ends: [(index: Int, x: Double, column: Int)] = []
        for (index, curve) in curves.enumerated() {
            guard let last = curve.points.last, last.share >= 1 else { continue }
            let wanted = goal.column + offset(of: last.x, in: goal)
            let column = [0, 1, -1, 2, -2, 3, -3].map { wanted + $0 }.first {
                goal.columnRange.contains($0) && canvas[$0, goal.row] == .blank
            }
            guard let column else { continue }
            canvas[column, goal.row] = marks[index]
            ends.append((index, last.x, column))
        }
        for (index, x, column) in ends.sorted(by: { $0.column < $1.column }) {
            let number = x.whole
            let texts = curves.count == 1 ? [number] : ["\(curves[index].name) \(number)", number]
            let places = texts.flatMap { [($0, column - 1 - $0.columns), ($0, column + 2)] }
            let free = places.first { text, start in
                start >= goal.column && start + text.columns <= goal.endColumn
                    && (start - 2...start + text.columns + 1).allSatisfy {
                        $0 == column || !goal.columnRange.contains($0)
                            || canvas[$0, goal.row] == .blank
                    }
            }
            guard let (text, start) = free else { continue }
            canvas.write(text, column: start, row: goal.row, style: marks[index].style)
        }
    }
}
