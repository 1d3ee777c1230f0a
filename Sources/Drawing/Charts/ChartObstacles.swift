import Engine

/// The parts of a chart that labels should not cover, as boxes. `ChartLabeler` reserves the plotted
/// points (*marks*), the caption and the lines, and each label that it places.
struct ChartObstacles {
    typealias Box = ChartLayout.Box
    typealias Point = ChartLayout.Point

    private let layout: ChartLayout
    private var reservedBoxes: [Box] = []

    private var chart: TradeOffChart { layout.chart }
    private var plot: Box { layout.plot }
    private var unit: ChartLayout.Unit { layout.unit }

    /// Creates an empty set of obstacles.
    init(in layout: ChartLayout) { self.layout = layout }

    /// Returns the number of reserved boxes that `box` overlaps.
    func count(under box: Box) -> Int { reservedBoxes.count { $0.overlaps(box) } }

    /// Reserves the box of a label, and a margin at each end.
    mutating func reserveLabel(_ box: Box) {
        // In the small chart of the dashboard, two labels with a single blank between them would
        // read as one label, so the margin is three characters.
        let margin = (chart.isSmall ? 3 : 1) * unit.letter.width
        reservedBoxes.append(
            Box(x: box.x - margin, y: box.y, width: box.width + 2 * margin, height: box.height))
    }

    /// Keeps labels off the points, except those in the background.
    mutating func reserveMarks() {
        for mark in layout.marks where !chart.series[mark.series].isBackground {
            // Stop just short of where the mark's own label begins, so that the label is free.
            let distance = layout.labelDistance(from: mark)
            let x = distance.x - 0.1
            let y = distance.y - 0.1
            reservedBoxes.append(
                Box(x: mark.place.x - x, y: mark.place.y - y, width: 2 * x, height: 2 * y))
        }
    }

    /// Keeps labels off the caption at the top left of the plot, with three characters for blanks.
    mutating func reserveCaption() {
        guard !chart.caption.isEmpty else { return }
        let width = Double(chart.caption.count + 3) * unit.letter.width
        reservedBoxes.append(Box(x: plot.x, y: plot.y, width: width, height: unit.letter.height))
    }

    /// Keeps labels off the borders of the areas that the limits allow and, in pixels, off the
    /// other lines too.
    mutating func reserveLines() {
        for limits in chart.limits {
            let corner = layout.corner(of: limits)
            reserveLine(from: Point(x: plot.x, y: corner.y), to: corner)
            reserveLine(from: corner, to: Point(x: corner.x, y: plot.y + plot.height))
        }

        guard unit == .pixel else { return }
        // The reference curve is a row of points. A line from a place to itself reserves just that
        // place.
        for place in layout.reference { reserveLine(from: place, to: place) }
        for line in layout.lines { reserveLine(through: line) }

        // If the user chose the quantities on the axes, error bars can be long and are drawn
        // faintly, so labels may cover them.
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
        let count = max(
            1, (max(width.magnitude, height.magnitude) / unit.letter.width).rounded(.up))
        for part in stride(from: 0, through: count, by: 1) {
            let x = start.x + part / count * width
            let y = start.y + part / count * height
            reservedBoxes.append(Box(x: x - 0.1, y: y - 0.1, width: 0.2, height: 0.2))
        }
    }
}
