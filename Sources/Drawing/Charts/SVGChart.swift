import Engine
import Text

extension TradeOffChart {
    /// The chart as an SVG document.
    package var svg: String { SVGChart(self).text }

    /// The start of every chart of any version, with `%` for each number.
    package static let svgStart = """
        <svg xmlns="http://www.w3.org/2000/svg" width="960.0" height="%" viewBox="0 0 960.0 %" \
        fill="#787878" role="img" aria-label="
        """
}

/// A trade-off chart drawn as an SVG document.
private struct SVGChart {
    typealias Point = ChartLayout.Point

    private static let (left, right) = (SVGDocument.left, SVGDocument.right)
    private static let plot = ChartLayout.Box(x: left, y: 104, width: right - left, height: 430)
    private static let floor = plot.y + plot.height

    private let chart: TradeOffChart
    private let layout: ChartLayout
    private var svg: SVGDocument
    /// The y coordinate of the next line below the plot.
    private var bottom = floor + 66

    init(_ chart: TradeOffChart) {
        self.chart = chart
        layout = ChartLayout(chart, in: Self.plot, unit: .pixel)
        svg = SVGDocument(
            title: "Messages per operation against latency", subtitle: chart.subtitle,
            textColor: SVGDocument.ink)
        drawBest()
        for corner in chart.limits.reversed().map(layout.corner) {
            let area = "M\(Self.left) \(corner.y)H\(corner.x)V\(Self.floor)H\(Self.left)"
            svg.draw(area, as: "limit")
        }
        drawAxes()
        // The reference curve has gaps where the Pareto front dominates it.
        for (start, end) in zip(layout.reference, layout.reference.dropFirst())
        where end.x - start.x < 10 {
            svg.draw(SVGDocument.line([start, end]), as: "line")
        }
        for (index, line) in layout.lines.enumerated() {
            svg.draw(SVGDocument.line(line), as: "line", color: SVGDocument.color(ofSeries: index))
        }
        for mark in layout.marks { draw(mark) }
        for label in layout.labels {
            svg.write(
                label.text, at: Point(x: label.box.x, y: label.box.y + 10),
                as: label.isBold ? "note strong" : "note",
                color: label.series.map(SVGDocument.color))
        }
        drawKey()
        drawNotes()
    }

    var text: String { svg.text(height: bottom) }

    // MARK: Around the plot

    private mutating func drawBest() {
        let best = chart.points.filter { !$0.bestFor.isEmpty }.map { point in
            "\(point.name) for \(point.bestFor.joined(separator: " and ")) "
                + "(\(point.place.messages.fixed(2)) msgs/op)"
        }
        if best.isEmpty { return }
        let text = "Best: \(best.joined(separator: ", "))"
        svg.write(text, at: Point(x: Self.left, y: 69), as: "strong")
    }

    private mutating func drawAxes() {
        svg.drawAxes(
            top: Self.plot.y, floor: Self.floor, rows: layout.messageTicks,
            columns: layout.latencyTicks)
        svg.write("messages per operation", at: Point(x: 30, y: Self.plot.y - 10))
        svg.write(
            "\(chart.latencyTitle), ms", at: Point(x: Self.right, y: Self.floor + 40), as: "end")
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
        let points = chart.points
        if points.contains(where: { !$0.bestFor.isEmpty }) {
            notes.append("Ringed: fewest messages with every run within the limits.")
        }
        if points.contains(where: { $0.rank == .front }) {
            notes.append("Large: on the Pareto front; no other point is both as fast and cheaper.")
        }
        if points.contains(where: { !$0.messagesBounds.isEmpty }) {
            notes.append("Bars: 95 % confidence intervals.")
        }
        if points.contains(where: { $0.rank == .incomparable }) {
            notes.append("Crosses: values were lost or not measured; at an edge, beyond it.")
        }
        if !layout.reference.isEmpty {
            notes.append("Grey curve: a well-run hub by true latencies, which are never lower.")
        }
        for note in notes {
            svg.write(note, at: Point(x: Self.left, y: bottom), as: "note")
            bottom += 18
        }
    }

    // MARK: Points

    private mutating func draw(_ mark: ChartLayout.Mark) {
        let (point, mean) = (mark.point, mark.point.place)
        let bars = [layout.latencyBar(of: point), layout.messagesBar(of: point)]
        var strokes = bars.filter { !$0.isEmpty }.map(SVGDocument.line).joined()
        if point.rank == .incomparable {
            strokes += SVGDocument.line([mark.place]) + "m-4 -4l8 8m0 -8l-8 8"
        }
        let radius =
            switch point.rank {
            case .front: 5.5
            case .dominated: 3.2
            case .incomparable: 0.0
            }
        let marker = SVGDocument.marker(ofSeries: mark.series, at: mark.place, radius: radius)
        let (x, y, color) = (mark.place.x, mark.place.y, SVGDocument.color(ofSeries: mark.series))
        let ring = #"<circle cx="\#(x)" cy="\#(y)" r="10" fill="none" stroke-width="2"/>"#
        let title = "\(point.name): \(mean.messages.fixed(2)) msgs/op, \(mean.latency.fixed(0)) ms"
        svg.elements.append(
            #"<g fill="\#(color)" stroke="\#(color)"><title>\#(title.escapedForXML)</title>"#
                + #"<path d="\#(strokes)"/>\#(marker)\#(point.bestFor.isEmpty ? "" : ring)</g>"#)
    }
}
