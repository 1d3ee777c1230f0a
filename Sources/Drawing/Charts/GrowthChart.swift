/// The latency and message cost of clusters of different sizes, for the report of a sweep over the
/// number of nodes.
///
/// Its SVG picture has two plots, one above the other: the time, and the messages. Both have the
/// number of nodes on the horizontal axis, logarithmic scales, and a line for each series.
///
/// The meaning of the two values of a `Point` depends on `countsRounds`:
///
///     countsRounds   latency                     messagesPerBroadcast
///     false          maximum latency, in ms      messages per broadcast value
///     true           rounds until convergence    messages per node
package struct GrowthChart {
    /// The measurements of one cluster size.
    package struct Point: Hashable, Sendable {
        package let nodeCount: Int
        /// The value in the upper plot.
        package let latency: Double
        /// The value in the lower plot.
        package let messagesPerBroadcast: Double

        package init(nodeCount: Int, latency: Double, messagesPerBroadcast: Double) {
            self.nodeCount = nodeCount
            self.latency = latency
            self.messagesPerBroadcast = messagesPerBroadcast
        }
    }

    /// Clusters that differ only in their size, by ascending size.
    package struct Series: Sendable {
        package let name: String
        package let points: [Point]

        package init(name: String, points: [Point]) {
            self.name = name
            self.points = points
        }
    }

    // All lengths are in pixels, and y grows downwards.
    private static let upperPlotTop = 104.0
    private static let plotHeight = 200.0
    private static let gapBetweenPlots = 66.0
    /// The distances from the bottom of the lower plot to the title of the horizontal axis, to the
    /// first line of the legend, and to the end of a document that has no series.
    private static let axisTitleOffset = 40.0
    private static let legendOffset = 62.0
    private static let bottomMargin = 70.0
    private static let legendLineHeight = 18.0
    /// The room that the label of a tick on the horizontal axis needs.
    private static let tickLabelWidth = 40.0

    package let series: [Series]
    package let countsRounds: Bool
    private let subtitle: String
    /// The horizontal axis of both plots.
    private let sizeScale: AxisScale

    package init(_ series: [Series], subtitle: String, countsRounds: Bool = false) {
        self.series = series
        self.subtitle = subtitle
        self.countsRounds = countsRounds
        sizeScale = AxisScale(
            .logarithmic, covering: series.flatMap(\.points).map { Double($0.nodeCount) })
    }

    package var svg: String {
        var svg = SVGDocument(
            title: "\(countsRounds ? "Rounds" : "Latency") and cost against the number of nodes",
            subtitle: subtitle)

        let timeTitle = countsRounds ? "rounds until convergence" : "max latency, ms"
        drawPlot(timeTitle, top: Self.upperPlotTop, in: &svg) { $0.latency }

        let lowerPlotTop = Self.upperPlotTop + Self.plotHeight + Self.gapBetweenPlots
        let costTitle = countsRounds ? "messages per node" : "messages per value"
        drawPlot(costTitle, top: lowerPlotTop, in: &svg) { $0.messagesPerBroadcast }

        let bottom = lowerPlotTop + Self.plotHeight
        let axisTitleEnd = ChartLayout.Point(x: SVGDocument.right, y: bottom + Self.axisTitleOffset)
        svg.write("nodes", at: axisTitleEnd, as: "end")
        for (index, series) in series.enumerated() where !series.name.isEmpty {
            let y = bottom + Self.legendOffset + Self.legendLineHeight * Double(index)
            let start = ChartLayout.Point(x: SVGDocument.left, y: y)
            svg.drawLegendEntry(series.name, ofSeries: index, at: start)
        }

        let legendHeight = Self.legendLineHeight * Double(series.count)
        return svg.text(height: bottom + Self.bottomMargin + legendHeight)
    }

    private func drawPlot(
        _ title: String, top: Double, in svg: inout SVGDocument, _ metric: (Point) -> Double
    ) {
        let scale = AxisScale(.logarithmic, covering: series.flatMap(\.points).map(metric))
        let bottom = top + Self.plotHeight
        func y(of value: Double) -> Double { bottom - scale.position(of: value) * Self.plotHeight }

        svg.writeVerticalAxisTitle(title, plotTop: top)
        let yTicks = scale.ticks(atMost: 6).map { ($0, y(of: $0)) }
        let xTicks = sizeTicks.map { ($0, x(of: $0)) }
        svg.drawAxes(top: top, bottom: bottom, yTicks: yTicks, xTicks: xTicks)

        for (index, series) in series.enumerated() {
            let positions = series.points.map {
                ChartLayout.Point(x: x(of: Double($0.nodeCount)), y: y(of: metric($0)))
            }
            let color = SVGDocument.color(ofSeries: index)
            svg.draw(SVGDocument.line(positions), as: "line", color: color)
            svg.drawMarkers(ofSeries: index, at: positions, radius: 4)
        }
    }

    /// The ticks of the horizontal axis: the sizes of the clusters or, if these are too close to
    /// each other, round numbers.
    private var sizeTicks: [Double] {
        let counts = Set(series.flatMap(\.points).map { Double($0.nodeCount) }).sorted()
        let doLabelsFit = zip(counts, counts.dropFirst()).allSatisfy { smaller, larger in
            x(of: larger) - x(of: smaller) > Self.tickLabelWidth
        }
        return doLabelsFit ? counts : sizeScale.ticks()
    }

    private func x(of nodeCount: Double) -> Double {
        let plotWidth = SVGDocument.right - SVGDocument.left
        return SVGDocument.left + sizeScale.position(of: nodeCount) * plotWidth
    }
}
