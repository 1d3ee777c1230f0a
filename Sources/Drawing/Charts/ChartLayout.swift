import Engine

/// The positions of all parts of a `TradeOffChart`, in pixels for its SVG picture or in cells for
/// `CellChart`; y grows downwards.
///
/// The initializer places the points (`marks`) and the reference curve by their values, and then
/// lets `ChartLabeler` find room for the labels.
///
/// There are three kinds of chart: a large one in pixels, a large one in cells, and the small one
/// in the dashboard, which is also in cells.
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

    /// A rectangle; (`x`, `y`) is its top left corner.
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
    /// True if the label of each point follows its mark directly, and is not among the `labels`. In
    /// cells, a mark is drawn as the letter, or *sign*, of its series. So `a16` is a point of
    /// series `a` with the label `16`.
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

    /// Returns the point at both `limits`: the top right corner of the area that passes a
    /// challenge.
    func corner(of limits: ChallengeLimits) -> Point { place(of: TradeOff(limits)) }

    /// Returns the two ends of the confidence interval of `point` in x; empty if it has none.
    func horizontalErrorBar(of point: TradeOffChart.Point) -> [Point] {
        point.xBounds.map { place(of: TradeOff(x: $0, y: point.tradeOff.y)) }
    }

    /// Returns the two ends of the confidence interval of `point` in y; empty if it has none.
    func verticalErrorBar(of point: TradeOffChart.Point) -> [Point] {
        point.yBounds.map { place(of: TradeOff(x: point.tradeOff.x, y: $0)) }
    }

    // MARK: Candidate boxes for labels

    /// The distance from the edge of a cell to its middle, where points and corners lie.
    private static let halfCell = 0.5

    /// Returns boxes for the `name` of a challenge, along the upper border of the area that its
    /// `limits` allow, the best first.
    func boxes(for name: String, atBorderOf limits: ChallengeLimits) -> [Box] {
        let corner = corner(of: limits)
        let width = Double(name.count) * unit.characterSize.width

        // In cells, the name goes on the border. In pixels, it goes a little below the border or,
        // failing that, above it.
        let padding = 4.0
        let yOffsets =
            unit == .cell ? [-Self.halfCell] : [padding, -padding - unit.characterSize.height]

        // At each height, there are five candidates, from right to left:
        //
        //     ╌╌╌╌[ 5 ][ 4 ][ 3 ][ 2 ][ 1 ]┐
        let right = corner.x - unit.characterSize.width / 2
        return yOffsets.flatMap { yOffset in
            (1...5).map { count in
                let left = right - Double(count) * width
                return Box(
                    x: left, y: corner.y + yOffset, width: width, height: unit.characterSize.height)
            }
        }
    }

    /// Returns boxes for `text` beside `mark`, the best first.
    func boxes(for text: String, beside mark: Mark) -> [Box] {
        let width = Double(text.count) * unit.characterSize.width
        let height = unit.characterSize.height
        func box(_ x: Double, _ y: Double) -> Box {
            unit == .cell
                ? Box(x: x.rounded(), y: y.rounded(), width: width, height: height)
                : Box(x: x, y: y, width: width, height: height)
        }

        // The coordinates of the box's top left corner, for each side of the point.
        let place = mark.place
        let distance = labelDistance(from: mark)
        let left = place.x - distance.x - width
        let right = place.x + distance.x
        let above = place.y - distance.y - height
        let below = place.y + distance.y
        let middleX = place.x - width / 2
        let middleY = place.y - height / 2
        let sides = [
            box(right, middleY), box(middleX, above), box(left, middleY), box(middleX, below),
        ]

        // The diagonal boxes are a third of a line closer to the point's row.
        let upper = above + height / 3
        let lower = below - height / 3
        let diagonals = [box(right, upper), box(right, lower), box(left, upper), box(left, lower)]
        guard chart.isSmall else { return sides + diagonals }

        // In a small chart, a label above or below may also start or end in its point's column.
        let starting = place.x - Self.halfCell
        let ending = place.x + Self.halfCell - width
        let aligned = [
            box(ending, below), box(starting, above), box(starting, below), box(ending, above),
        ]
        return sides + diagonals + aligned
    }

    /// Returns the distance from `mark` to its label, which is larger if the mark has a ring. In
    /// SVG, a ring surrounds the best point for a challenge.
    func labelDistance(from mark: Mark) -> (x: Double, y: Double) {
        let hasRing = unit == .pixel && mark.point.isBest
        let ringWidth = hasRing ? 5.0 : 0
        return (unit.gap.x + ringWidth, unit.gap.y + ringWidth)
    }

    /// Returns true if a label in `box` could be mistaken for another point's: the box is above or
    /// below `mark`, and in the same row as a nearby point. This applies only to small charts.
    /// Large charts have colours and letters that prevent the confusion.
    func isMisleading(_ box: Box, for mark: Mark) -> Bool {
        func isInRowOfBox(_ place: Point) -> Bool {
            box.y <= place.y && place.y <= box.y + box.height
        }
        guard chart.isSmall, !isInRowOfBox(mark.place) else { return false }

        let nearDistance = 8 * unit.characterSize.width
        return marks.contains { other in
            // Labels may cover the points of a background series, so those do not count.
            if other.place == mark.place || chart.series[other.series].isBackground { return false }
            guard isInRowOfBox(other.place) else { return false }
            let x = other.place.x
            return box.x - nearDistance <= x && x <= box.x + box.width + nearDistance
        }
    }
}
