import Engine

/// The positions of all parts of a `TradeOffChart`, in pixels for its SVG picture or in cells for
/// `CellChart`; y grows downwards.
///
/// The initializer does the work. It places the points (`marks`) and the reference curve by their
/// values. Then it places the labels greedily, the most important first: each label has a list of
/// candidate boxes, and takes the first box that covers none of the `reservedBoxes`.
///
/// Besides points, a chart may have the `limits` of challenges. Each is drawn as the upper and the
/// right border of the area that the challenge allows. A *small* chart is the one in the dashboard.
struct ChartLayout {
    enum Unit {
        case pixel
        case cell

        /// The side of the squares into which the plot is divided. Points snap to their middles.
        var step: Double { self == .cell ? 1 : 0.5 }
        /// The size of a character of a label.
        var letter: (width: Double, height: Double) { self == .cell ? (1, 1) : (7, 13) }
        /// The distance from the middle of a point to its label.
        var gap: (x: Double, y: Double) { self == .cell ? (1.5, 0.5) : (8, 7) }
    }

    struct Point: Hashable {
        var x: Double
        var y: Double
    }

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
        /// The position in the picture.
        let place: Point
        /// The index of the point's series in the chart.
        let series: Int
        /// The data of the point. Its own `place` has the measured values, not a position.
        let point: TradeOffChart.Point

        /// True if the point is the cheapest that passes some challenge. In SVG, it has a ring.
        fileprivate var isBestForChallenge: Bool { !point.bestFor.isEmpty }
    }

    struct Label {
        let text: String
        let box: Box
        /// The index of the label's series; nil for the name of a challenge.
        let series: Int?
        let isBold: Bool
    }

    let chart: TradeOffChart
    /// The area inside the axes.
    let plot: Box
    let unit: Unit
    /// True if `CellChart` writes the label of each point right after its sign. These labels are
    /// then not among the `labels`.
    let joinsLabels: Bool
    /// The marks in the order to draw them: those on the Pareto front, which no other point beats,
    /// are last, and so on top.
    private(set) var marks: [Mark] = []
    /// The visible points of the reference curve, about one character apart.
    private(set) var reference: [Point] = []
    private(set) var labels: [Label] = []
    /// The boxes that labels must not cover.
    private var reservedBoxes: [Box] = []

    /// Creates the layout of `chart` with its axes around `plot`.
    init(_ chart: TradeOffChart, in plot: Box, unit: Unit) {
        self.chart = chart
        self.plot = plot
        self.unit = unit
        joinsLabels = unit == .cell && chart.joinsLabels

        let all = chart.series.enumerated().flatMap { index, series in
            series.points.map { Mark(place: place(of: $0.place), series: index, point: $0) }
        }
        marks = all.filter { $0.point.rank != .front } + all.filter { $0.point.rank == .front }

        // Sample the reference curve once for each character across the plot.
        let columns = Int((plot.width - unit.step) / unit.letter.width)
        reference = (0...columns).compactMap { column in
            chart.reference(at: Double(column) / Double(max(1, columns))).map(place)
        }

        reserveMarks()
        reserveCaption()
        // The names of the challenges come before the lines are reserved, because in cells a name
        // lies on the border of its area.
        for limits in chart.limits { addName(of: limits) }
        reserveLines()
        // Labels right after the signs leave no room for the names of the series. The legend shows
        // those names too.
        if !joinsLabels { labelMarks() }
    }

    /// The values and positions of the horizontal ticks: at most one for every 8 characters of
    /// width, with that limit kept between 2 and 10.
    var xTicks: [(tick: Double, x: Double)] {
        let fittingCount = Int(plot.width / unit.letter.width / 8)
        return chart.xScale.ticks(atMost: min(10, max(2, fittingCount)))
            .map { ($0, place(of: TradeOff(x: $0, y: 0)).x) }
    }

    /// The values and positions of the vertical ticks: at most one for every 2 lines of height,
    /// with that limit kept between 2 and 8.
    var yTicks: [(tick: Double, y: Double)] {
        let fittingCount = Int(plot.height / unit.letter.height / 2)
        return chart.yScale.ticks(atMost: min(8, max(2, fittingCount)))
            .map { ($0, place(of: TradeOff(x: 0, y: $0)).y) }
    }

    /// The line through the points of each series; empty if the chart has no lines.
    var lines: [[Point]] {
        chart.hasLines ? chart.series.map { $0.points.map { place(of: $0.place) } } : []
    }

    /// Returns the corner of the area that `limits` allow.
    func corner(of limits: ChallengeLimits) -> Point { place(of: TradeOff(limits)) }

    /// Returns the ends of the error bar of `point`; empty for a single run.
    func xBar(of point: TradeOffChart.Point) -> [Point] {
        point.xBounds.map { place(of: TradeOff(x: $0, y: point.place.y)) }
    }
    func yBar(of point: TradeOffChart.Point) -> [Point] {
        point.yBounds.map { place(of: TradeOff(x: point.place.x, y: $0)) }
    }

    /// Returns the position of a point, clamped to the plot.
    func place(of point: TradeOff) -> Point {
        // `across` and `down` count squares of the size `unit.step`, from 0 to the last square.
        let across = chart.xScale.position(of: point.x) * (plot.width / unit.step - 1)
        let down = (1 - chart.yScale.position(of: point.y)) * (plot.height / unit.step - 1)
        // Adding half a step gives the middle of the square.
        return Point(
            x: plot.x + (across.rounded() + 0.5) * unit.step,
            y: plot.y + (down.rounded() + 0.5) * unit.step)
    }

    // MARK: Labels

    /// Names a challenge at the upper border of its area, near the corner if possible.
    private mutating func addName(of limits: ChallengeLimits) {
        let corner = corner(of: limits)
        let name = chart.name(of: limits)
        let width = Double(name.count) * unit.letter.width

        // In cells, the name goes on the border. In SVG, it goes 4 pixels below the border or,
        // failing that, above it. At each height, there are five candidates, from right to left:
        //
        //     ╌╌╌╌[ 5 ][ 4 ][ 3 ][ 2 ][ 1 ]┐
        let yOffsets = unit == .cell ? [-0.5] : [4, -4 - unit.letter.height]
        let right = corner.x - unit.letter.width / 2
        let boxes = yOffsets.flatMap { yOffset in
            (1...5).map { count in
                let left = right - Double(count) * width
                return Box(x: left, y: corner.y + yOffset, width: width, height: unit.letter.height)
            }
        }
        addLabel(name, in: boxes, series: nil, isBold: true)
    }

    /// Places the labels of lines and points. Earlier labels take the room of later ones.
    private mutating func labelMarks() {
        let visible = visibleMarks

        // 1. The name of each line, at its last point or else at its first.
        for (index, line) in lines.enumerated() {
            let name = chart.series[index].name
            let ends = [line.last, line.first].compactMap { end in
                visible.first { $0.series == index && $0.place == end }
            }
            let boxes = ends.flatMap { self.boxes(for: name, beside: $0) }
            addLabel(name, in: boxes, series: index, isBold: true)
        }

        // 2. The points whose labels claim priority, even if another mark covers the point. An
        // absolute claim gets its label even if no box is free.
        for claim in [TradeOffChart.Point.Claim.absolute, .high] {
            for mark in marks where mark.point.claim == claim {
                addLabel(
                    mark.point.label, in: boxes(for: mark.point.label, beside: mark),
                    series: mark.series, isBold: true, force: claim == .absolute)
            }
        }

        // 3. The Pareto front, and then the other points. Cells have no room for the labels of all
        // points. There, the others are labelled only if the labels are the values of one option,
        // such as the fanout.
        let front = visible.filter { $0.point.rank == .front && $0.point.claim == .usual }
        let areLabelsOptionValues = chart.labelName != nil
        let labelsOthers = unit == .pixel || areLabelsOptionValues
        let others = labelsOthers ? visible.filter { $0.point.rank != .front } : []
        for mark in front + others {
            let boxes = boxes(for: mark.point.label, beside: mark)
            addLabel(
                mark.point.label, in: boxes.filter { !isMisleading($0, for: mark) },
                series: mark.series, isBold: mark.isBestForChallenge)
        }
    }

    /// The marks that no later mark covers.
    private var visibleMarks: [Mark] {
        var topmostIndices: [Point: Int] = [:]
        for (index, mark) in marks.enumerated() { topmostIndices[mark.place] = index }
        return marks.indices.filter { topmostIndices[marks[$0].place] == $0 }.map { marks[$0] }
    }

    /// Returns true if a label in `box` could be mistaken for another point's: the box is above or
    /// below `mark`, and in the same row as a nearby point. This applies only to small charts.
    /// Large charts have colours and letters that prevent the confusion.
    private func isMisleading(_ box: Box, for mark: Mark) -> Bool {
        func isInRowOfBox(_ place: Point) -> Bool {
            box.y <= place.y && place.y <= box.y + box.height
        }
        guard chart.isSmall, !isInRowOfBox(mark.place) else { return false }

        let nearDistance = 8 * unit.letter.width
        return marks.contains { other in
            guard other.place != mark.place, !chart.series[other.series].isBackground,
                isInRowOfBox(other.place)
            else { return false }
            let x = other.place.x
            return box.x - nearDistance <= x && x <= box.x + box.width + nearDistance
        }
    }

    /// Adds a label in the first free box inside the plot. If no box is free, omits the label or,
    /// with `force`, uses the box with the fewest overlaps.
    private mutating func addLabel(
        _ text: String, in boxes: [Box], series: Int?, isBold: Bool, force: Bool = false
    ) {
        let choices = boxes.filter(plot.contains).map { box in
            (box: box, coveredCount: reservedBoxes.count { $0.overlaps(box) })
        }
        // Among equally good choices, `min` returns the first.
        guard let (box, coveredCount) = choices.min(by: { $0.coveredCount < $1.coveredCount }),
            coveredCount == 0 || force, !text.isEmpty
        else { return }
        labels.append(Label(text: text, box: box, series: series, isBold: isBold))

        // Reserve the box and a margin at each end. In a small chart, two labels with a single
        // blank between them would read as one label, so the margin is three characters.
        let margin = (chart.isSmall ? 3 : 1) * unit.letter.width
        reservedBoxes.append(
            Box(x: box.x - margin, y: box.y, width: box.width + 2 * margin, height: box.height))
    }

    /// Returns boxes for `text` beside `mark`, the best first.
    private func boxes(for text: String, beside mark: Mark) -> [Box] {
        let width = Double(text.count) * unit.letter.width
        let height = unit.letter.height
        let place = mark.place
        let gap = gap(around: mark)

        // The coordinates of the box's top left corner, for each side of the point.
        let left = place.x - gap.x - width
        let right = place.x + gap.x
        let above = place.y - gap.y - height
        let below = place.y + gap.y
        let middleX = place.x - width / 2
        let middleY = place.y - height / 2

        // Right of the point, above, left and below; then the four diagonals, which are a third of
        // a line closer to the point's row.
        let usualCorners = [
            (right, middleY), (middleX, above), (left, middleY), (middleX, below),
            (right, above + height / 3), (right, below - height / 3),
            (left, above + height / 3), (left, below - height / 3),
        ]
        // In a small chart, a label above or below may also start or end in the column of its
        // point. That column reaches half a cell to each side of `place`.
        let starting = place.x - 0.5
        let ending = place.x + 0.5 - width
        let alignedCorners = [
            (ending, below), (starting, above), (starting, below), (ending, above),
        ]

        return (usualCorners + (chart.isSmall ? alignedCorners : [])).map { x, y in
            Box(
                x: unit == .cell ? x.rounded() : x, y: unit == .cell ? y.rounded() : y,
                width: width, height: height)
        }
    }

    /// Returns the distance from `mark` to its label, which is larger if the mark has a ring.
    private func gap(around mark: Mark) -> (x: Double, y: Double) {
        let hasRing = unit == .pixel && mark.isBestForChallenge
        let ringWidth = hasRing ? 5.0 : 0
        return (unit.gap.x + ringWidth, unit.gap.y + ringWidth)
    }

    // MARK: Room that labels must not cover

    /// Keeps labels off the points, except those in the background.
    private mutating func reserveMarks() {
        for mark in marks where !chart.series[mark.series].isBackground {
            // Reserve slightly less than the gap, so that the mark's own label stays clear of it.
            let x = gap(around: mark).x - 0.1
            let y = gap(around: mark).y - 0.1
            reservedBoxes.append(
                Box(x: mark.place.x - x, y: mark.place.y - y, width: 2 * x, height: 2 * y))
        }
    }

    /// Keeps labels off the caption at the top left of the plot, with three characters for blanks.
    private mutating func reserveCaption() {
        guard !chart.caption.isEmpty else { return }
        let width = Double(chart.caption.count + 3) * unit.letter.width
        reservedBoxes.append(Box(x: plot.x, y: plot.y, width: width, height: unit.letter.height))
    }

    /// Keeps labels off the borders of the challenges. In SVG, it also keeps them off the reference
    /// curve, the lines of the series and, on the default axes, the horizontal error bars.
    private mutating func reserveLines() {
        for limits in chart.limits {
            let corner = corner(of: limits)
            reserveLine(from: Point(x: plot.x, y: corner.y), to: corner)
            reserveLine(from: corner, to: Point(x: corner.x, y: plot.y + plot.height))
        }

        guard unit == .pixel else { return }
        // A line from a place to itself reserves just that place.
        for place in reference { reserveLine(from: place, to: place) }
        let hasDefaultAxes = chart.axes == nil
        let errorBars = hasDefaultAxes ? chart.points.map(xBar) : []
        for line in errorBars + lines {
            for (start, end) in zip(line, line.dropFirst()) { reserveLine(from: start, to: end) }
        }
    }

    /// Reserves tiny boxes along a line, at most one character's width apart in x and in y.
    private mutating func reserveLine(from start: Point, to end: Point) {
        let width = end.x - start.x
        let height = end.y - start.y
        let count = max(
            1, (max(width.magnitude, height.magnitude) / unit.letter.width).rounded(.up))
        for part in stride(from: 0, through: count, by: 1) {
            let x = start.x + part / count * width
            let y = start.y + part / count * height
            reservedBoxes.append(Box(x: x - 0.1, y: y - 0.1, width: 0.2, height: 0.2))
        }
    }
}
