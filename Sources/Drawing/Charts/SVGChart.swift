import Engine
import Text

extension TradeOffChart {
    package var svg: String { SVGChart(self).text }

    /// The text with which `svg` begins in every version; `%` stands for any number. Before a
    /// program overwrites a file with a chart, it checks that the file begins like this.
    package static let svgStart = """
        <svg xmlns="http://www.w3.org/2000/svg" width="960.0" height="%" viewBox="0 0 960.0 %" \
        fill="#787878" role="img" aria-label="
        """
}

/// A trade-off chart drawn as an SVG document. From top to bottom, it has:
///
///     the title and the subtitle
///     a line that names the best points
///     a plot for each panel, a group of points with a vertical scale of its own
///     the legend of the series
///     the notes, which explain the limits and the symbols
///
/// All lengths are in pixels, and y grows downwards.
private struct SVGChart {
    typealias Point = ChartLayout.Point

    private struct Plot {
        /// The heading above the plot; empty for none.
        let name: String
        let layout: ChartLayout
    }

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
    private var document: SVGDocument
    /// The y coordinate of the next line below the plots.
    private var nextLineY = 0.0

    init(_ chart: TradeOffChart) {
        self.chart = chart
        let xName = chart.hasChosenAxes ? chart.xTitle : "latency"
        let title = "\(chart.yTitle) against \(xName)"
        document = SVGDocument(
            title: title.withCapitalInitial, subtitle: chart.subtitle,
            textColor: SVGDocument.ink)
        writeBestPoints()

        let plots = Self.plots(of: chart)
        for (index, plot) in plots.enumerated() { draw(plot, isLast: index == plots.count - 1) }
        guard let last = plots.last?.layout else { return }

        nextLineY = last.plot.y + last.plot.height + Self.legendOffset
        drawLegend()
        writeNotes(explainsCurve: !last.referenceCurve.isEmpty)
    }

    var text: String { document.text(height: nextLineY) }

    // MARK: The plots

    private static func plots(of chart: TradeOffChart) -> [Plot] {
        let panels = chart.panels
        let height = panels.count > 1 ? stackedPlotHeight : singlePlotHeight
        return panels.enumerated().map { index, panel in
            let top = firstPlotTop + Double(index) * (height + gapBetweenPlots)
            let box = ChartLayout.Box(x: left, y: top, width: right - left, height: height)
            return Plot(name: panel.name, layout: ChartLayout(panel.chart, in: box, unit: .pixel))
        }
    }

    /// Draws one plot, from the back to the front. Only the last plot has the title of the x axis.
    private mutating func draw(_ plot: Plot, isLast: Bool) {
        let layout = plot.layout
        let top = layout.plot.y
        let bottom = layout.plot.y + layout.plot.height

        // The area that each challenge allows is a shaded rectangle in the lower left of the plot.
        // The first challenge is drawn last, so that it is on top.
        for corner in chart.limits.reversed().map(layout.corner) {
            document.draw(
                "M\(Self.left) \(corner.y)H\(corner.x)V\(bottom)H\(Self.left)", as: "limit")
        }

        document.drawAxes(
            top: top, bottom: bottom, yTicks: layout.yTicks, xTicks: layout.xTicks,
            label: chart.label(ofTick:))
        document.writeVerticalAxisTitle(chart.yHeading, plotTop: top)
        if !plot.name.isEmpty {
            let middle = Point(x: (Self.left + Self.right) / 2, y: top - 10)
            document.write(plot.name, at: middle, as: "middle strong")
        }
        if isLast {
            let end = Point(x: Self.right, y: bottom + Self.axisTitleOffset)
            document.write(chart.xHeading, at: end, as: "end")
        }

        drawReferenceCurve(of: layout)

        for (index, line) in layout.lines.enumerated() where !line.isEmpty {
            document.draw(
                SVGDocument.line(line), as: "line", color: SVGDocument.color(ofSeries: index))
        }

        for mark in layout.marks {
            document.elements.append(SVGChartMark(mark, in: layout).element)
        }
        for label in layout.labels { write(label) }
    }

    private mutating func write(_ label: ChartLayout.Label) {
        let color: String? =
            switch label.owner {
            case .series(let index): SVGDocument.color(ofSeries: index)
            case .challenge: nil
            }
        let topToBaseline = 10.0
        document.write(
            label.text, at: Point(x: label.box.x, y: label.box.y + topToBaseline),
            as: label.isBold ? "note strong" : "note", color: color)
    }

    /// Draws the reference curve in grey. It has gaps where a measured point is at least as good.
    private mutating func drawReferenceCurve(of layout: ChartLayout) {
        for segment in layout.referenceSegmentsInPixels {
            document.draw(SVGDocument.line(segment), as: "line")
        }
    }

    // MARK: Around the plots

    /// Names the points that meet a challenge with the fewest messages, below the subtitle.
    private mutating func writeBestPoints() {
        let best = chart.points.filter(\.isBest).map { point in
            "\(point.name) for \(point.bestForChallenges.joined(separator: " and ")) "
                + "(\(point.tradeOff.y.fixed(2)) msgs/op)"
        }
        if best.isEmpty { return }
        let text = "Best: \(best.joined(separator: ", "))"
        document.write(text, at: Point(x: Self.left, y: Self.bestLineY), as: "strong")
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
            document.drawLegendEntry(series.name, ofSeries: index, at: Point(x: x, y: nextLineY))
            x += width
            isLineEmpty = false
        }
        if !isLineEmpty { nextLineY += Self.legendToNotes }
    }

    private mutating func writeNotes(explainsCurve: Bool) {
        for note in notes(explainsCurve: explainsCurve) {
            document.write(note, at: Point(x: Self.left, y: nextLineY), as: "note")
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
            // The axes usually ignore such points, so their values may lie beyond an edge.
            notes.append("Crosses: values were lost or not measured; at an edge, beyond it.")
        }

        if explainsCurve {
            // The "true latencies" are propagation latencies. They are "never lower" than the
            // stable latencies, by which the points are plotted.
            notes.append("Grey curve: a well-run hub by true latencies, which are never lower.")
        }
        return notes
    }
}
