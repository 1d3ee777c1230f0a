/// The latency and message cost of clusters of different sizes, for the report of a sweep over the
/// number of nodes.
///
/// Its SVG picture has two plots, one above the other: the time, and the messages. Both have the
/// number of nodes on the horizontal axis, logarithmic scales, and a line for each series.
package struct GrowthChart {
    /// The measurements of one cluster size.
    package struct Point: Hashable, Sendable {
        package let nodeCount: Int
        /// The maximum latency in milliseconds, or the rounds if the chart `countsRounds`.
        package let latency: Double
        /// The messages per value, or per node if the chart `countsRounds`.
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

    private static let left = SVGDocument.left
    private static let right = SVGDocument.right
    /// The top of the upper plot, the height of a plot, and the gap between the plots, in pixels.
    private static let top = 104.0
    private static let height = 200.0
    private static let gap = 66.0

    package let series: [Series]
    /// True if time is measured in rounds until convergence, and cost in messages per node.
    package let countsRounds: Bool
    private let subtitle: String
    /// The horizontal axis of both plots.
    private let sizes: AxisScale

    package init(_ series: [Series], subtitle: String, countsRounds: Bool = false) {
        self.series = series
        self.subtitle = subtitle
        self.countsRounds = countsRounds
        sizes = AxisScale(
            .logarithmic, covering: series.flatMap(\.points).map { Double($0.nodeCount) })
    }

    /// The chart as an SVG document.
    package var svg: String {
        var svg = SVGDocument(
            title: "\(countsRounds ? "Rounds" : "Latency") and cost against the number of nodes",
            subtitle: subtitle)

        let lowerTop = Self.top + Self.height + Self.gap
        let time = countsRounds ? "rounds until convergence" : "max latency, ms"
        plot(time, top: Self.top, in: &svg) { $0.latency }
        let cost = countsRounds ? "messages per node" : "messages per value"
        plot(cost, top: lowerTop, in: &svg) { $0.messagesPerBroadcast }

        // Below the plots: the title of the horizontal axis, and the legend.
        let floor = lowerTop + Self.height
        svg.write("nodes", at: ChartLayout.Point(x: Self.right, y: floor + 40), as: "end")
        for (index, series) in series.enumerated() where !series.name.isEmpty {
            let start = ChartLayout.Point(x: Self.left, y: floor + 62 + 18 * Double(index))
            svg.drawKey(series.name, ofSeries: index, at: start)
        }
        return svg.text(height: floor + 70 + 18 * Double(series.count))
    }

    /// Draws a plot of one metric, with its axes.
    private func plot(
        _ title: String, top: Double, in svg: inout SVGDocument, _ metric: (Point) -> Double
    ) {
        let scale = AxisScale(.logarithmic, covering: series.flatMap(\.points).map(metric))
        let floor = top + Self.height
        func y(of value: Double) -> Double { floor - scale.position(of: value) * Self.height }

        svg.write(title, at: ChartLayout.Point(x: 30, y: top - 10))
        svg.drawAxes(
            top: top, floor: floor, rows: scale.ticks(atMost: 6).map { ($0, y(of: $0)) },
            columns: sizeTicks.map { ($0, x(of: $0)) })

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
        let areApart = zip(counts, counts.dropFirst()).allSatisfy { x(of: $1) - x(of: $0) > 40 }
        return areApart ? counts : sizes.ticks()
    }

    private func x(of nodeCount: Double) -> Double {
        Self.left + sizes.position(of: nodeCount) * (Self.right - Self.left)
    }
}
