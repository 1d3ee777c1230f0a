import Engine

/// The search for room for the labels of a chart, which is the last step of a `ChartLayout`.
///
/// The initializer places the labels greedily, the most important first. For each label, the layout
/// offers a list of candidate boxes. The label takes the first box that covers none of the
/// `obstacles`, and becomes an obstacle itself. A label without a free box is usually left out.
///
/// A *mark* is a plotted point. A *challenge* is an exercise with limits on both axes, which the
/// chart shows as the border of the allowed area.
struct ChartLabeler {
    typealias Box = ChartLayout.Box
    typealias Label = ChartLayout.Label
    typealias Mark = ChartLayout.Mark
    typealias Point = ChartLayout.Point

    private(set) var labels: [Label] = []
    private var obstacles: ChartObstacles
    private let layout: ChartLayout

    private var chart: TradeOffChart { layout.chart }
    private var plot: Box { layout.plot }
    private var unit: ChartLayout.Unit { layout.unit }

    /// Places the labels for `layout`, whose marks and reference curve are already in place.
    init(_ layout: ChartLayout) {
        self.layout = layout
        obstacles = ChartObstacles(in: layout)
        obstacles.reserveMarks()
        obstacles.reserveCaption()

        // The names of the challenges come before the lines are reserved, because in cells a name
        // lies on the border of the area that its challenge allows.
        for limits in chart.limits { addName(of: limits) }
        obstacles.reserveLines()

        // If `CellChart` joins the labels to the points' signs, as in `a16`, they leave no room for
        // the names of the series. The legend shows those names too.
        if layout.appendsLabelsToSigns { return }

        let visible = visibleMarks
        addNamesOfLines(among: visible)
        addPriorityLabels()
        addUsualLabels(among: visible)
    }

    // MARK: The labels, by priority

    /// Names a challenge at the upper border of its area, near the corner if possible.
    private mutating func addName(of limits: ChallengeLimits) {
        let name = chart.name(of: limits)
        let boxes = layout.boxes(for: name, atBorderOf: limits)
        addLabel(name, in: boxes, owner: .challenge(limits), isBold: true)
    }

    /// Names each line of a series, at its last point or else at its first.
    private mutating func addNamesOfLines(among visible: [Mark]) {
        for (index, line) in layout.lines.enumerated() {
            let name = chart.series[index].name
            let ends = [line.last, line.first].compactMap { end in
                visible.first { $0.series == index && $0.place == end }
            }
            let boxes = ends.flatMap { layout.boxes(for: name, beside: $0) }
            addLabel(name, in: boxes, owner: .series(index), isBold: true)
        }
    }

    /// Labels the points whose `labelPriority`, the priority of their label, is above the usual, even if
    /// another mark covers them. An absolute claim may put its label on top of obstacles.
    private mutating func addPriorityLabels() {
        for claim in [TradeOffChart.Point.LabelPriority.absolute, .high] {
            for mark in layout.marks where mark.point.labelPriority == claim {
                addLabel(
                    mark.point.label, in: layout.boxes(for: mark.point.label, beside: mark),
                    owner: .series(mark.series), isBold: true, force: claim == .absolute)
            }
        }
    }

    /// Labels the remaining points of the Pareto front, which no other point beats, and then the
    /// points that are not on it.
    private mutating func addUsualLabels(among visible: [Mark]) {
        var marks = visible.filter { $0.point.rank == .front && $0.point.labelPriority == .usual }

        // Cells have no room for the labels of all points. There, the points off the front are
        // labelled only if the labels are the values of one option, such as the fanout.
        let areLabelsOptionValues = chart.labelOptionName != nil
        if unit == .pixel || areLabelsOptionValues {
            marks += visible.filter { $0.point.rank != .front }
        }

        for mark in marks {
            let boxes = layout.boxes(for: mark.point.label, beside: mark)
            addLabel(
                mark.point.label, in: boxes.filter { !layout.isMisleading($0, for: mark) },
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
            (box: box, coveredCount: obstacles.count(under: box))
        }
        // Among equally good choices, `min` returns the first.
        guard let (box, coveredCount) = choices.min(by: { $0.coveredCount < $1.coveredCount }),
            coveredCount == 0 || force, !text.isEmpty
        else { return }
        labels.append(Label(text: text, box: box, owner: owner, isBold: isBold))
        obstacles.reserveLabel(box)
    }
}
