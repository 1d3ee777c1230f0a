import Engine

/// The search for room for the labels of a chart.
///
/// The initializer places the labels greedily, the most important first. For each label, the layout
/// offers a list of candidate boxes. The label takes the first box that covers none of the
/// `obstacles`, and becomes an obstacle itself. A label without a free box is usually left out.
struct ChartLabeler {
    typealias Box = ChartLayout.Box
    typealias Label = ChartLayout.Label
    typealias Mark = ChartLayout.Mark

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

        // In cells, the name of a challenge is written over its border. So the names must be placed
        // before the borders and other lines become obstacles.
        for limits in chart.limits { addName(of: limits) }
        obstacles.reserveLines()

        // If each label directly follows its mark, as `16` does in `a16`, `CellChart` writes those
        // labels itself, and they leave no room for any others.
        if layout.appendsLabelsToMarks { return }

        let visible = layout.visibleMarks
        addSeriesNames(among: visible)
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

    /// Names the line of each series, at its last point or else at its first.
    private mutating func addSeriesNames(among visible: [Mark]) {
        for (index, line) in layout.lines.enumerated() {
            let name = chart.series[index].name
            let ends = [line.last, line.first].compactMap { end in
                visible.first { $0.series == index && $0.place == end }
            }
            let boxes = ends.flatMap { layout.boxes(for: name, beside: $0) }
            addLabel(name, in: boxes, owner: .series(index), isBold: true)
        }
    }

    /// Labels the points of `absolute` and then of `high` priority, even if another mark covers
    /// them. A label of `absolute` priority may lie on top of obstacles.
    private mutating func addPriorityLabels() {
        for priority in [TradeOffChart.Point.LabelPriority.absolute, .high] {
            for mark in layout.marks where mark.point.labelPriority == priority {
                addLabel(
                    mark.point.label, in: layout.boxes(for: mark.point.label, beside: mark),
                    owner: .series(mark.series), isBold: true, mayOverlap: priority == .absolute)
            }
        }
    }

    /// Labels the remaining points of the Pareto front, and then the points that are not on it.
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
            let unambiguous = boxes.filter { !layout.isMisleading($0, for: mark) }
            addLabel(
                mark.point.label, in: unambiguous, owner: .series(mark.series),
                isBold: mark.point.isBest)
        }
    }

    // MARK: Placing one label

    /// Adds a label in the first free box inside the plot. If no box is free, omits the label or,
    /// with `mayOverlap`, uses the first box with the fewest overlaps.
    private mutating func addLabel(
        _ text: String, in boxes: [Box], owner: Label.Owner, isBold: Bool, mayOverlap: Bool = false
    ) {
        guard !text.isEmpty else { return }
        let candidates = boxes.filter(plot.contains).map { box in
            (box: box, overlaps: obstacles.count(under: box))
        }
        guard let best = candidates.min(by: { $0.overlaps < $1.overlaps }) else { return }
        guard best.overlaps == 0 || mayOverlap else { return }

        labels.append(Label(text: text, box: best.box, owner: owner, isBold: isBold))
        obstacles.reserveLabel(best.box)
    }
}
