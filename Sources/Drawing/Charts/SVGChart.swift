import Engine
import Text

extension TradeOffChart {
    /// The chart as an SVG document.
    package var svg: String { SVGChart(self).text }

    /// The text with which `svg` begins in every version; `%` stands for any number. Before a
    /// program overwrites a file with a chart, it checks that the file begins like this.
    package static let svgStart = """
        <svg xmlns="http://www.w3.org/2000/svg" width="960.0" height="%" viewBox="0 0 960.0 %" \
        fill="#787878" role="img" aria-label="
        """
}

/// A trade-off chart drawn as an SVG document. `ChartLayout` places the points and their labels.
///
/// The initializer draws everything, from top to bottom: the title, a line that names the best
/// points, a plot for each of the chart's `panels` (groups of points with a vertical scale of their
/// own), the legend of the series, and the notes. In calls to `svg`, `as:` gives the CSS classes.
///
/// The axes show messages per operation against latency, unless the user has chosen other
/// quantities (`hasChosenAxes`).
///
/// A *challenge* is an exercise with limits on messages and latency; see `ChallengeLimits`. The
/// *best* point for a challenge has the fewest messages among the points within its limits. All
/// lengths are in pixels, and y grows downwards.
private struct SVGChart {
    typealias Point = ChartLayout.Point

    private static let left = SVGDocument.left
    private static let right = SVGDocument.right
    /// The baseline of the line that names the best points.
    private static let bestLineY = 69.0
    private static let firstPlotTop = 104.0
    private static let singlePlotHeight = 430.0
    /// The height of each plot if there are several.
    private static let stackedPlotHeight = 210.0
    private static let gapBetweenPlots = 62.0
    /// The distances from the bottom of the last plot to the x axis's title, and to the legend.
    private static let axisTitleOffset = 40.0
    private static let legendOffset = 66.0
    /// The height of a line of the legend or of the notes.
    private static let lineHeight = 18.0
    /// The distance from the last line of the legend to the first note.
    private static let legendToNotes = 22.0

    private let chart: TradeOffChart
    private var svg: SVGDocument
    /// The y coordinate of the next line below the plots.
    private var nextLineY = 0.0

    init(_ chart: TradeOffChart) {
        self.chart = chart
        let xName = chart.hasChosenAxes ? chart.xTitle : "latency"
        let title = "\(chart.yTitle) against \(xName)"
        svg = SVGDocument(
            title: title.prefix(1).uppercased() + title.dropFirst(), subtitle: chart.subtitle,
            textColor: SVGDocument.ink)
        drawBest()

        let panels = chart.panels
        let height = panels.count > 1 ? Self.stackedPlotHeight : Self.singlePlotHeight
        var lastPlotHasCurve = false
        for (index, panel) in panels.enumerated() {
            let plot = ChartLayout.Box(
                x: Self.left,
                y: Self.firstPlotTop + Double(index) * (height + Self.gapBetweenPlots),
                width: Self.right - Self.left, height: height)
            let layout = ChartLayout(panel.chart, in: plot, unit: .pixel)
            draw(layout, called: panel.name, isLast: index == panels.count - 1)
            lastPlotHasCurve = !layout.referenceCurve.isEmpty
            nextLineY = plot.y + height + Self.legendOffset
        }

        drawLegend()
        // The notes explain the grey reference curve only if the last plot shows it.
        drawNotes(explainsCurve: lastPlotHasCurve)
    }

    var text: String { svg.text(height: nextLineY) }

    /// Draws one plot, from the back to the front. Only the last plot has the title of the x axis.
    private mutating func draw(_ layout: ChartLayout, called name: String, isLast: Bool) {
        let top = layout.plot.y
        let floor = layout.plot.y + layout.plot.height

        // The area that each challenge allows is a shaded rectangle in the lower left of the plot.
        for corner in chart.limits.reversed().map(layout.corner) {
            svg.draw("M\(Self.left) \(corner.y)H\(corner.x)V\(floor)H\(Self.left)", as: "limit")
        }

        svg.drawAxes(
            top: top, floor: floor, rows: layout.yTicks, columns: layout.xTicks,
            label: chart.label(ofTick:))
        svg.writeVerticalAxisTitle(chart.yHeading, plotTop: top)
        if !name.isEmpty {
            let middle = Point(x: (Self.left + Self.right) / 2, y: top - 10)
            svg.write(name, at: middle, as: "middle strong")
        }
        if isLast {
            let end = Point(x: Self.right, y: floor + Self.axisTitleOffset)
            svg.write(chart.xHeading, at: end, as: "end")
        }

        drawReferenceCurve(through: layout.referenceCurve)

        for (index, line) in layout.lines.enumerated() where !line.isEmpty {
            svg.draw(SVGDocument.line(line), as: "line", color: SVGDocument.color(ofSeries: index))
        }

        for mark in layout.marks { svg.elements.append(SVGChartMark(mark, in: layout).element) }
        for label in layout.labels { write(label) }
    }

    /// Writes a label, in the colour of its series if it has one.
    private mutating func write(_ label: ChartLayout.Label) {
        let color: String? =
            switch label.owner {
            case .series(let index): SVGDocument.color(ofSeries: index)
            case .challenge: nil
            }
        let topToBaseline = 10.0
        svg.write(
            label.text, at: Point(x: label.box.x, y: label.box.y + topToBaseline),
            as: label.isBold ? "note strong" : "note", color: color)
    }

    /// Draws the grey curve that shows, for comparison, the messages that an efficient hub needs.
    ///
    /// The curve has gaps where a point of the Pareto front is at least as good. Such a gap must
    /// not be bridged by a line.
    private mutating func drawReferenceCurve(through points: [Point]) {
        // Consecutive points are about 7 pixels apart, and at least twice as far across a gap.
        let gapThreshold = 10.0
        for (start, end) in zip(points, points.dropFirst()) {
            let isUnbroken = end.x - start.x < gapThreshold
            guard isUnbroken else { continue }
            svg.draw(SVGDocument.line([start, end]), as: "line")
        }
    }

    // MARK: Around the plot

    /// Names the points that meet a challenge with the fewest messages, below the subtitle.
    private mutating func drawBest() {
        let best = chart.points.filter(\.isBest).map { point in
            "\(point.name) for \(point.bestForChallenges.joined(separator: " and ")) "
                + "(\(point.tradeOff.y.fixed(2)) msgs/op)"
        }
        if best.isEmpty { return }
        let text = "Best: \(best.joined(separator: ", "))"
        svg.write(text, at: Point(x: Self.left, y: Self.bestLineY), as: "strong")
    }

    /// Names the series below the plots, side by side, and in as many lines as they need.
    private mutating func drawLegend() {
        let markerAndGapWidth = 30.0
        let characterWidth = 7.0

        var x = Self.left
        var isLineEmpty = true
        for (index, series) in chart.series.enumerated() where !series.name.isEmpty {
            let width = markerAndGapWidth + characterWidth * Double(series.name.count)
            if !isLineEmpty && x + width > Self.right {
                x = Self.left
                nextLineY += Self.lineHeight
            }
            svg.drawKey(series.name, ofSeries: index, at: Point(x: x, y: nextLineY))
            x += width
            isLineEmpty = false
        }
        if !isLineEmpty { nextLineY += Self.legendToNotes }
    }

    private mutating func drawNotes(explainsCurve: Bool) {
        for note in notes(explainsCurve: explainsCurve) {
            svg.write(note, at: Point(x: Self.left, y: nextLineY), as: "note")
            nextLineY += Self.lineHeight
        }
    }

    /// Returns the limits and the meaning of the symbols, and optionally of the reference curve.
    private func notes(explainsCurve: Bool) -> [String] {
        var notes = chart.limits.map { limits in
            "\(limits.name): below \(limits.messagesPerOperation.fixed(0)) msgs/op, "
                + "median below \(limits.median.inMilliseconds.fixed(0)) ms, "
                + "maximum below \(limits.maximum.inMilliseconds.fixed(0)) ms."
        }
        if let name = chart.labelOptionName {
            notes.append("Beside each point: the value of \(name).")
        }

        // A symbol is explained only if some point has it.
        let points = chart.points
        if points.contains(where: \.isBest) {
            notes.append("Ringed: fewest messages with every run within the limits.")
        }
        if points.contains(where: { $0.rank == .front }) {
            let rule =
                chart.hasChosenAxes
                ? "no point under the same conditions is lower on both axes"
                : "no other point is both as fast and cheaper"
            notes.append("Large: on the Pareto front; \(rule).")
        }
        let hasErrorBars = points.contains { !$0.yBounds.isEmpty }
        if hasErrorBars { notes.append("Bars: 95 % confidence intervals.") }
        if points.contains(where: { $0.rank == .incomparable }) {
            // A cross is a point whose runs lost values or could not be measured. The axes are not
            // stretched for it, so a cross at the edge of the plot may really lie further out.
            notes.append("Crosses: values were lost or not measured; at an edge, beyond it.")
        }

        if explainsCurve {
            // The curve and the points use different latencies. The curve has the *true* latency,
            // the time until all nodes have a value. The points have an estimate of it from the
            // clients' reads. The note warns that the true latency is never lower than that
            // estimate, so that the comparison favours the points.
            notes.append("Grey curve: a well-run hub by true latencies, which are never lower.")
        }
        return notes
    }
}
