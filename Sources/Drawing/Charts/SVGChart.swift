import Engine
import Text

extension TradeOffChart {
    /// The chart as an SVG document.
    package var svg: String { SVGChart(self).text }

    /// The start of every chart of any version, with `%` for each number. By this start, a program
    /// recognizes a file as a chart of ours, which it may replace.
    package static let svgStart = """
        <svg xmlns="http://www.w3.org/2000/svg" width="960.0" height="%" viewBox="0 0 960.0 %" \
        fill="#787878" role="img" aria-label="
        """
}

/// A trade-off chart drawn as an SVG document. `ChartLayout` places the points and their labels.
///
/// The initializer draws everything, from top to bottom: the title, a line that names the best
/// points, a plot for each of the chart's `panels`, the key (legend) of the series, and the notes.
private struct SVGChart {
    typealias Point = ChartLayout.Point

    private static let left = SVGDocument.left
    private static let right = SVGDocument.right
    /// The top of the first plot. All lengths are in pixels.
    private static let top = 104.0
    /// The space between two plots.
    private static let gap = 62.0

    private let chart: TradeOffChart
    private var svg: SVGDocument
    /// The y coordinate of the next line below the plots.
    private var bottom = 0.0
    /// True if the last plot shows the reference curve, which then needs a note.
    private var hasReference = false

    init(_ chart: TradeOffChart) {
        self.chart = chart
        let title = "\(chart.yTitle) against \(chart.axes == nil ? "latency" : chart.xTitle)"
        svg = SVGDocument(
            title: title.prefix(1).uppercased() + title.dropFirst(), subtitle: chart.subtitle,
            textColor: SVGDocument.ink)
        drawBest()

        let panels = chart.panels
        let height = panels.count > 1 ? 210.0 : 430
        for (index, panel) in panels.enumerated() {
            let plot = ChartLayout.Box(
                x: Self.left, y: Self.top + Double(index) * (height + Self.gap),
                width: Self.right - Self.left, height: height)
            draw(
                ChartLayout(panel.chart, in: plot, unit: .pixel), called: panel.name,
                isLast: index == panels.count - 1)
            bottom = plot.y + height + 66
        }

        drawKey()
        drawNotes()
    }

    var text: String { svg.text(height: bottom) }

    /// Draws one plot, from the back to the front. Only the last plot has the title of the x axis.
    private mutating func draw(_ layout: ChartLayout, called name: String, isLast: Bool) {
        let top = layout.plot.y
        let floor = layout.plot.y + layout.plot.height

        // The area that each challenge allows is a shaded rectangle.
        for corner in chart.limits.reversed().map(layout.corner) {
            svg.draw("M\(Self.left) \(corner.y)H\(corner.x)V\(floor)H\(Self.left)", as: "limit")
        }

        svg.drawAxes(
            top: top, floor: floor, rows: layout.yTicks, columns: layout.xTicks,
            label: chart.label(ofTick:))
        svg.write(chart.yHeading, at: Point(x: 30, y: top - 10))
        if !name.isEmpty {
            let middle = Point(x: (Self.left + Self.right) / 2, y: top - 10)
            svg.write(name, at: middle, as: "middle strong")
        }
        if isLast { svg.write(chart.xHeading, at: Point(x: Self.right, y: floor + 40), as: "end") }

        // The reference curve has gaps where the Pareto front dominates it. Adjacent points are
        // about 7 pixels apart, so a longer step is such a gap.
        for (start, end) in zip(layout.reference, layout.reference.dropFirst())
        where end.x - start.x < 10 {
            svg.draw(SVGDocument.line([start, end]), as: "line")
        }
        hasReference = !layout.reference.isEmpty
        for (index, line) in layout.lines.enumerated() where !line.isEmpty {
            svg.draw(SVGDocument.line(line), as: "line", color: SVGDocument.color(ofSeries: index))
        }

        for mark in layout.marks { draw(mark, in: layout) }
        for label in layout.labels {
            svg.write(
                label.text, at: Point(x: label.box.x, y: label.box.y + 10),
                as: label.isBold ? "note strong" : "note",
                color: label.series.map(SVGDocument.color))
        }
    }

    // MARK: Around the plot

    /// Names the points that meet a challenge with the fewest messages, below the subtitle.
    private mutating func drawBest() {
        let best = chart.points.filter { !$0.bestFor.isEmpty }.map { point in
            "\(point.name) for \(point.bestFor.joined(separator: " and ")) "
                + "(\(point.place.y.fixed(2)) msgs/op)"
        }
        if best.isEmpty { return }
        let text = "Best: \(best.joined(separator: ", "))"
        svg.write(text, at: Point(x: Self.left, y: 69), as: "strong")
    }

    /// Names the series below the plot.
    private mutating func drawKey() {
        var x = Self.left
        for (index, series) in chart.series.enumerated() where !series.name.isEmpty {
            let width = 30 + 7 * Double(series.name.count)
            if x > Self.left && x + width > Self.right {
                x = Self.left
                bottom += 18
            }
            svg.drawKey(series.name, ofSeries: index, at: Point(x: x, y: bottom))
            x += width
        }
        if x > Self.left { bottom += 22 }
    }

    /// Writes the limits and the meaning of the symbols.
    private mutating func drawNotes() {
        var notes = chart.limits.map { limits in
            "\(limits.name): below \(limits.messagesPerOperation.fixed(0)) msgs/op, "
                + "median below \(limits.median.inMilliseconds.fixed(0)) ms, "
                + "maximum below \(limits.maximum.inMilliseconds.fixed(0)) ms."
        }
        if let name = chart.labelName { notes.append("Beside each point: the value of \(name).") }
        let points = chart.points
        if points.contains(where: { !$0.bestFor.isEmpty }) {
            notes.append("Ringed: fewest messages with every run within the limits.")
        }
        if points.contains(where: { $0.rank == .front }) {
            let rule =
                chart.axes == nil
                ? "no other point is both as fast and cheaper"
                : "no point under the same conditions is lower on both axes"
            notes.append("Large: on the Pareto front; \(rule).")
        }
        if points.contains(where: { !$0.yBounds.isEmpty }) {
            notes.append("Bars: 95 % confidence intervals.")
        }
        if points.contains(where: { $0.rank == .incomparable }) {
            notes.append("Crosses: values were lost or not measured; at an edge, beyond it.")
        }
        if hasReference {
            notes.append("Grey curve: a well-run hub by true latencies, which are never lower.")
        }
        for note in notes {
            svg.write(note, at: Point(x: Self.left, y: bottom), as: "note")
            bottom += 18
        }
    }

    // MARK: Points

    /// Draws a point as a group of its tooltip, its error bars, its marker or a cross, and a ring
    /// if it is the best for a challenge.
    private mutating func draw(_ mark: ChartLayout.Mark, in layout: ChartLayout) {
        let point = mark.point
        let mean = mark.point.place

        let bars = [layout.xBar(of: point), layout.yBar(of: point)]
        var strokes = bars.filter { !$0.isEmpty }.map(SVGDocument.line).joined()
        if point.rank == .incomparable {
            let cross = "m-4 -4l8 8m0 -8l-8 8"
            strokes += SVGDocument.line([mark.place]) + cross
        }

        let radius =
            switch point.rank {
            case .front: 5.5
            case .dominated: 3.2
            case .incomparable: 0.0
            }
        let marker = SVGDocument.marker(ofSeries: mark.series, at: mark.place, radius: radius)
        let x = mark.place.x
        let y = mark.place.y
        let color = SVGDocument.color(ofSeries: mark.series)
        let ring = #"<circle cx="\#(x)" cy="\#(y)" r="10" fill="none" stroke-width="2"/>"#

        let values =
            chart.axes == nil
            ? "\(mean.y.fixed(2)) msgs/op, \(mean.x.fixed(0)) ms"
            : "\(chart.yHeading): \(mean.y.fixed(2)); \(chart.xHeading): \(mean.x.fixed(2))"
        let tooltip = "\(point.name): \(values)"

        // On axes that the user chose, error bars can be long. They are faint, so that they do not
        // hide the lines.
        let opacity = chart.axes == nil || point.rank == .incomparable ? "" : #" opacity="0.35""#
        svg.elements.append(
            #"<g fill="\#(color)" stroke="\#(color)"><title>\#(tooltip.escapedForXML)</title>"#
                + #"<path d="\#(strokes)"\#(opacity)/>\#(marker)"#
                + "\(point.bestFor.isEmpty ? "" : ring)</g>")
    }
}
