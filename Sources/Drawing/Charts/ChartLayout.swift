import Engine

/// The positions of all parts of a `TradeOffChart`, in pixels for its SVG picture or in cells for
/// `CellChart`; y grows downwards.
///
/// The initializer places the points (`marks`) and the reference curve by their values, and then
/// lets `ChartLabeler` find room for the labels.
struct ChartLayout {
    enum Unit {
        case pixel
        case cell

        /// The side of the squares into which the plot is divided. Points snap to their middles.
        var step: Double { self == .cell ? 1 : 0.5 }
        /// The size of a character of a label.
        var characterSize: (width: Double, height: Double) { self == .cell ? (1, 1) : (7, 13) }
        /// The distance from the middle of a point to its label.
        var gap: (x: Double, y: Double) { self == .cell ? (1.5, 0.5) : (8, 7) }
    }

    struct Point: Hashable {
        var x: Double
        var y: Double
    }

    /// A rectangle whose top left corner is at (`x`, `y`).
    struct Box: Equatable {
        var x: Double
        var y: Double
        var width: Double
        var height: Double

        /// Returns true if the two boxes have more than an edge in common.
        func overlaps(_ other: Box) -> Bool {
            x < other.x + other.width && other.x < x + width
                && y < other.y + other.height && other.y < y + height
        }

        func contains(_ other: Box) -> Bool {
            x <= other.x && other.x + other.width <= x + width
                && y <= other.y && other.y + other.height <= y + height
        }
    }

    /// A plotted point. If marks coincide, the last mark covers the others.
    struct Mark {
        let place: Point
        /// The index of the point's series in the chart.
        let series: Int
        let point: TradeOffChart.Point
    }

    struct Label {
        /// The thing that a label names, or whose point it names.
        enum Owner {
            /// The series at an index of the chart.
            case series(Int)
            case challenge(ChallengeLimits)
        }

        let text: String
        let box: Box
        let owner: Owner
        let isBold: Bool
    }

    let chart: TradeOffChart
    /// The area inside the axes.
    let plot: Box
    let unit: Unit
    /// True if the label of each point follows its mark directly, as in `a16`, and is not among the
    /// `labels`.
    let appendsLabelsToMarks: Bool
    /// The marks in the order to draw them: those on the Pareto front are last, and so on top.
    private(set) var marks: [Mark] = []
    /// The visible points of the reference curve, about one character apart.
    private(set) var referenceCurve: [Point] = []
    private(set) var labels: [Label] = []

    init(_ chart: TradeOffChart, in plot: Box, unit: Unit) {
        self.chart = chart
        self.plot = plot
        self.unit = unit
        appendsLabelsToMarks = unit == .cell && chart.appendsLabelsToSigns

        let all = chart.series.enumerated().flatMap { index, series in
            series.points.map { Mark(place: place(of: $0.tradeOff), series: index, point: $0) }
        }
        marks = all.filter { $0.point.rank != .front } + all.filter { $0.point.rank == .front }

        // Sample the reference curve once for each character across the plot.
        let columns = Int((plot.width - unit.step) / unit.characterSize.width)
        referenceCurve = (0...columns).compactMap { column in
            chart.referenceCurvePoint(at: Double(column) / Double(max(1, columns))).map(place)
        }

        labels = ChartLabeler(self).labels
    }

    /// The marks that no later mark covers, in the order of `marks`.
    var visibleMarks: [Mark] {
        var topmostIndices: [Point: Int] = [:]
        for (index, mark) in marks.enumerated() { topmostIndices[mark.place] = index }
        return marks.indices.filter { topmostIndices[marks[$0].place] == $0 }.map { marks[$0] }
    }

    /// Returns the position in the picture of a pair of measured values, clamped to the plot.
    func place(of tradeOff: TradeOff) -> Point {
        Point(x: x(of: tradeOff.x), y: y(of: tradeOff.y))
    }

    private func x(of value: Double) -> Double {
        plot.x + snappedOffset(chart.xScale.position(of: value), along: plot.width)
    }

    private func y(of value: Double) -> Double {
        // Values grow upwards, but y grows downwards.
        plot.y + snappedOffset(1 - chart.yScale.position(of: value), along: plot.height)
    }

    /// Returns the offset of the middle of a square, where `fraction` 0 stands for the first square
    /// and 1 for the last. Along 10 cells, the offsets run from 0.5 to 9.5.
    private func snappedOffset(_ fraction: Double, along length: Double) -> Double {
        let lastSquare = length / unit.step - 1
        let square = (fraction * lastSquare).rounded()
        return (square + 0.5) * unit.step
    }

    /// The values and positions of the horizontal ticks. The plot has room for one in 8 characters.
    var xTicks: [(tick: Double, x: Double)] {
        let fittingCount = Int(plot.width / unit.characterSize.width / 8)
        return chart.xScale.ticks(atMost: min(10, max(2, fittingCount)))
            .map { ($0, x(of: $0)) }
    }

    /// The values and positions of the vertical ticks. The plot has room for one in 2 lines.
    var yTicks: [(tick: Double, y: Double)] {
        let fittingCount = Int(plot.height / unit.characterSize.height / 2)
        return chart.yScale.ticks(atMost: min(8, max(2, fittingCount)))
            .map { ($0, y(of: $0)) }
    }

    /// The line through the points of each series; empty if the chart has no lines.
    var lines: [[Point]] {
        chart.hasLines ? chart.series.map { $0.points.map { place(of: $0.tradeOff) } } : []
    }

    /// The straight pieces of the `referenceCurve` of a layout in pixels, each as its two ends. No
    /// piece spans a gap in the curve.
    var referenceSegmentsInPixels: [[Point]] {
        // The curve's points are one character apart, about 7 pixels, and two or more across a gap.
        let gapThreshold = 10.0
        return zip(referenceCurve, referenceCurve.dropFirst())
            .filter { start, end in end.x - start.x < gapThreshold }
            .map { start, end in [start, end] }
    }

    func corner(of limits: ChallengeLimits) -> Point { place(of: TradeOff(limits)) }

    /// Returns the two ends of the confidence interval of `point` in x; empty if it has none.
    func horizontalErrorBar(of point: TradeOffChart.Point) -> [Point] {
        point.xBounds.map { place(of: TradeOff(x: $0, y: point.tradeOff.y)) }
    }

    /// Returns the two ends of the confidence interval of `point` in y; empty if it has none.
    func verticalErrorBar(of point: TradeOffChart.Point) -> [Point] {
        point.yBounds.map { place(of: TradeOff(x: point.tradeOff.x, y: $0)) }
    }
}
