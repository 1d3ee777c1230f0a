import Engine

/// The parts of a chart that labels should not cover, as boxes in the layout's `unit`: the marks,
/// the caption, the lines and the earlier labels.
struct ChartObstacles {
    typealias Box = ChartLayout.Box
    typealias Point = ChartLayout.Point

    private let layout: ChartLayout
    private var reservedBoxes: [Box] = []

    private var chart: TradeOffChart { layout.chart }
    private var plot: Box { layout.plot }
    private var unit: ChartLayout.Unit { layout.unit }

    init(in layout: ChartLayout) { self.layout = layout }

    func count(under box: Box) -> Int { reservedBoxes.count { $0.overlaps(box) } }

    /// Reserves the box of a label, and a margin at each end.
    mutating func reserveLabel(_ box: Box) {
        // In the small chart of the dashboard, two labels with a single blank between them would
        // read as one label, so the margin is three characters.
        let margin = (chart.isSmall ? 3 : 1) * unit.characterSize.width
        reservedBoxes.append(
            Box(x: box.x - margin, y: box.y, width: box.width + 2 * margin, height: box.height))
    }

    /// Keeps labels off the points, except those of a background series, which matter little.
    mutating func reserveMarks() {
        for mark in layout.marks where !chart.series[mark.series].isBackground {
            // Stop just short of where the mark's own label begins, so that the label is free.
            let distance = layout.labelDistance(from: mark)
            reserveBox(
                around: mark.place, halfWidth: distance.x - 0.1, halfHeight: distance.y - 0.1)
        }
    }

    /// Keeps labels off the caption, which begins one character from the plot's top left corner.
    mutating func reserveCaption() {
        guard !chart.caption.isEmpty else { return }
        let blanksBefore = 1
        let blanksAfter = 2
        let width =
            Double(blanksBefore + chart.caption.count + blanksAfter) * unit.characterSize.width
        reservedBoxes.append(
            Box(x: plot.x, y: plot.y, width: width, height: unit.characterSize.height))
    }

    /// Keeps labels off the chart's lines. In cells, only the borders count: the other lines are
    /// rows of dots, which labels may overwrite.
    mutating func reserveLines() {
        reserveChallengeBorders()
        if unit == .pixel { reserveCurvesAndErrorBars() }
    }

    /// Reserves the border of each challenge. The results within its limits lie in the lower left
    /// of the plot:
    ///
    /// ```
    /// │╌╌╌╌╌╌╌╌┐ ← corner
    /// │ within ┊
    /// └────────────
    /// ```
    private mutating func reserveChallengeBorders() {
        for limits in chart.limits {
            let corner = layout.corner(of: limits)
            reserveLine(from: Point(x: plot.x, y: corner.y), to: corner)
            reserveLine(from: corner, to: Point(x: corner.x, y: plot.y + plot.height))
        }
    }

    private mutating func reserveCurvesAndErrorBars() {
        for place in layout.referenceCurve { reserveLine(from: place, to: place) }
        for line in layout.lines { reserveLine(through: line) }

        // On axes that the user chose, error bars are drawn faintly, so labels may cover them.
        if chart.hasChosenAxes { return }
        for point in chart.points { reserveLine(through: layout.horizontalErrorBar(of: point)) }
    }

    private mutating func reserveLine(through places: [Point]) {
        for (start, end) in zip(places, places.dropFirst()) { reserveLine(from: start, to: end) }
    }

    /// Reserves tiny boxes along a line, at most one character's width apart in x and in y.
    private mutating func reserveLine(from start: Point, to end: Point) {
        let width = end.x - start.x
        let height = end.y - start.y
        let stepCount = max(
            1, (max(width.magnitude, height.magnitude) / unit.characterSize.width).rounded(.up))
        for step in stride(from: 0, through: stepCount, by: 1) {
            let x = start.x + step / stepCount * width
            let y = start.y + step / stepCount * height
            reserveBox(around: Point(x: x, y: y), halfWidth: 0.1, halfHeight: 0.1)
        }
    }

    private mutating func reserveBox(around center: Point, halfWidth: Double, halfHeight: Double) {
        reservedBoxes.append(
            Box(
                x: center.x - halfWidth, y: center.y - halfHeight, width: 2 * halfWidth,
                height: 2 * halfHeight))
    }
}
