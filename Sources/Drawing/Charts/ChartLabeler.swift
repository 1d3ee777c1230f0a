import Engine

/// The search for room for the labels of a chart, which is the last step of a `ChartLayout`.
///
/// The initializer places the labels greedily, the most important first. Each label has a list of
/// candidate boxes, and takes the first box that covers none of the `reservedBoxes`. Its box is
/// then reserved too. A label without a free box is usually left out.
///
/// There are three kinds of chart: a large one in pixels, a large one in cells, and the *small* one
/// in the dashboard (`isSmall`), which is also in cells. In all of them, y grows downwards.
struct ChartLabeler {
    typealias Box = ChartLayout.Box
    typealias Label = ChartLayout.Label
    typealias Mark = ChartLayout.Mark
    typealias Point = ChartLayout.Point

    private(set) var labels: [Label] = []
    /// The boxes that labels must not cover.
    private var reservedBoxes: [Box] = []
    private let layout: ChartLayout

    private var chart: TradeOffChart { layout.chart }
    private var plot: Box { layout.plot }
    private var unit: ChartLayout.Unit { layout.unit }

    /// Places the labels for `layout`, whose marks and reference curve are already in place.
    init(_ layout: ChartLayout) {
        self.layout = layout
        reserveMarks()
        reserveCaption()

        // The names of the challenges come before the lines are reserved, because in cells a name
        // lies on the border of the area that its challenge allows.
        for limits in chart.limits { addName(of: limits) }
        reserveLines()

        // If `CellChart` writes the labels right after the points' signs, they leave no room for
        // the names of the series. The legend shows those names too.
        if layout.joinsLabels { return }
        let visible = visibleMarks
        addNamesOfLines(among: visible)
        addPriorityLabels()
        addUsualLabels(among: visible)
    }

    // MARK: The labels, by priority

    /// Names a challenge at the upper border of its area, near the corner if possible.
    private mutating func addName(of limits: ChallengeLimits) {
        let corner = layout.corner(of: limits)
        let name = chart.name(of: limits)
        let width = Double(name.count) * unit.letter.width

        // In cells, the name goes on the border, whose row begins half a cell above the corner. In
        // pixels, it goes a little below the border or, failing that, above it.
        let halfCell = 0.5
        let padding = 4.0
        let yOffsets = unit == .cell ? [-halfCell] : [padding, -padding - unit.letter.height]

        // At each height, there are five candidates, from right to left:
        //
        //     ╌╌╌╌[ 5 ][ 4 ][ 3 ][ 2 ][ 1 ]┐
        let right = corner.x - unit.letter.width / 2
        let boxes = yOffsets.flatMap { yOffset in
            (1...5).map { count in
                let left = right - Double(count) * width
                return Box(x: left, y: corner.y + yOffset, width: width, height: unit.letter.height)
            }
        }
        addLabel(name, in: boxes, owner: .challenge(limits), isBold: true)
    }

    /// Names each line of a series, at its last point or else at its first.
    private mutating func addNamesOfLines(among visible: [Mark]) {
        for (index, line) in layout.lines.enumerated() {
            let name = chart.series[index].name
            let ends = [line.last, line.first].compactMap { end in
                visible.first { $0.series == index && $0.place == end }
            }
            let boxes = ends.flatMap { self.boxes(for: name, beside: $0) }
            addLabel(name, in: boxes, owner: .series(index), isBold: true)
        }
    }

    /// Labels the points that claim priority, even those that another mark covers. A point with an
    /// absolute claim gets its label even if none of its boxes is free.
    private mutating func addPriorityLabels() {
        for claim in [TradeOffChart.Point.Claim.absolute, .high] {
            for mark in layout.marks where mark.point.claim == claim {
                addLabel(
                    mark.point.label, in: boxes(for: mark.point.label, beside: mark),
                    owner: .series(mark.series), isBold: true, force: claim == .absolute)
            }
        }
    }

    /// Labels the remaining points of the Pareto front, and then the points that are not on it.
    private mutating func addUsualLabels(among visible: [Mark]) {
        var marks = visible.filter { $0.point.rank == .front && $0.point.claim == .usual }

        // Cells have no room for the labels of all points. There, the points off the front are
        // labelled only if the labels are the values of one option, such as the fanout.
        let areLabelsOptionValues = chart.labelName != nil
        if unit == .pixel || areLabelsOptionValues {
            marks += visible.filter { $0.point.rank != .front }
        }

        for mark in marks {
            let boxes = boxes(for: mark.point.label, beside: mark)
            addLabel(
                mark.point.label, in: boxes.filter { !isMisleading($0, for: mark) },
                owner: .series(mark.series), isBold: mark.point.isBest)
        }
    }

    /// The marks that no later mark covers.
    private var visibleMarks: [Mark] {
        let marks = layout.marks
        var topmostIndices: [Point: Int] = [:]
        for (index, mark) in marks.enumerated() { topmostIndices[mark.place] = index }
        return marks.indices.filter { topmostIndices[marks[$0].place] == $0 }.map { marks[$0] }
    }

    // MARK: Placing one label

    /// Adds a label in the first free box inside the plot. If no box is free, omits the label or,
    /// with `force`, uses the box with the fewest overlaps.
    private mutating func addLabel(
        _ text: String, in boxes: [Box], owner: Label.Owner, isBold: Bool, force: Bool = false
    ) {
        let choices = boxes.filter(plot.contains).map { box in
            (box: box, coveredCount: reservedBoxes.count { $0.overlaps(box) })
        }
        // Among equally good choices, `min` returns the first.
        guard let (box, coveredCount) = choices.min(by: { $0.coveredCount < $1.coveredCount }),
            coveredCount == 0 || force, !text.isEmpty
        else { return }
        labels.append(Label(text: text, box: box, owner: owner, isBold: isBold))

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
        // point. `place` is the middle of that column.
        let halfCell = 0.5
        let starting = place.x - halfCell
        let ending = place.x + halfCell - width
        let alignedCorners = [
            (ending, below), (starting, above), (starting, below), (ending, above),
        ]

        return (usualCorners + (chart.isSmall ? alignedCorners : [])).map { x, y in
            Box(
                x: unit == .cell ? x.rounded() : x, y: unit == .cell ? y.rounded() : y,
                width: width, height: height)
        }
    }

    /// Returns the distance from `mark` to its label, which is larger if the mark has a ring. In
    /// SVG, a ring surrounds the best point for a challenge.
    private func gap(around mark: Mark) -> (x: Double, y: Double) {
        let hasRing = unit == .pixel && mark.point.isBest
        let ringWidth = hasRing ? 5.0 : 0
        return (unit.gap.x + ringWidth, unit.gap.y + ringWidth)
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
        return layout.marks.contains { other in
            guard other.place != mark.place, !chart.series[other.series].isBackground,
                isInRowOfBox(other.place)
            else { return false }
            let x = other.place.x
            return box.x - nearDistance <= x && x <= box.x + box.width + nearDistance
        }
    }

    // MARK: Room that labels must not cover

    /// Keeps labels off the points, except those in the background.
    private mutating func reserveMarks() {
        for mark in layout.marks where !chart.series[mark.series].isBackground {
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

    /// Keeps labels off the borders of the challenges. In pixels, it also keeps them off the
    /// reference curve, the lines of the series and the horizontal error bars. The exception is the
    /// error bars on axes that the user chose, which can be long and are drawn faintly.
    private mutating func reserveLines() {
        for limits in chart.limits {
            let corner = layout.corner(of: limits)
            reserveLine(from: Point(x: plot.x, y: corner.y), to: corner)
            reserveLine(from: corner, to: Point(x: corner.x, y: plot.y + plot.height))
        }

        guard unit == .pixel else { return }
        // A line from a place to itself reserves just that place.
        for place in layout.reference { reserveLine(from: place, to: place) }
        let errorBars = chart.hasChosenAxes ? [] : chart.points.map(layout.xBar)
        for line in errorBars + layout.lines {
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
