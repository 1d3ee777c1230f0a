package import Engine
import Text

/// The number of missing values over time, above a lane for each kind of fault, and one for the
/// repairs.
///
/// ```
/// missing values: none now
///       100│                  ▂▄▆█
///          │      ▁▂▃▄▅▆▇█████████
///         0│▁▃▅▇██████████████████
/// partition ━━━━━━━━━━━━━━━━━━━━━────
///    gossip ─────────────────────◆───
///           0       5      10      15     s
/// ```
package struct MissingValuesChart {
    /// The times at which faults of one kind were active.
    package struct Lane {
        /// The name of the kind, in a long and a short form.
        let names: [String]
        let times: [ClosedRange<Instant>]

        package init(names: [String], times: [ClosedRange<Instant>]) {
            self.names = names
            self.times = times
        }
    }

    private let curve: MissingCurve
    private let missingCount: Int
    /// Those of them that are due to faults. The curve has no others.
    private let countByFaults: Int
    /// The time at which the curve ends: the present, unless nothing more can happen.
    private let end: Instant
    private let now: Instant
    private let lanes: [Lane]
    private let repairName: String

    /// The least width at which the lanes have their long names.
    private static let minColumnsForLongNames = 38
    /// The fewest rows that the curve keeps before the axis, or a lane of its own, gets one.
    private static let minPlotRows = 2

    package init(
        _ curve: MissingCurve, missingCount: Int, byFaults countByFaults: Int, at now: Instant,
        lanes: [Lane], repairName: String
    ) {
        self.curve = curve
        self.missingCount = missingCount
        self.countByFaults = countByFaults
        end = curve.hasEnded ? curve.time(ofSample: curve.samples.count - 1) : now
        self.now = now
        self.lanes = lanes
        self.repairName = repairName
    }

    package func draw(on canvas: inout Canvas, in area: Rect, glyphs: GlyphSet) {
        // The heading and one lane come first. The other parts take the rows that are spare.
        var spareRows = area.rows - 2 - Self.minPlotRows
        func take(_ rows: Int) -> Bool {
            guard rows <= spareRows else { return false }
            spareRows -= rows
            return true
        }
        let hasAxis = take(1)
        let shownLanes = take(lanes.count - 1) ? lanes : [mergedLane]
        let hasRepairs = curve.samples.contains(where: \.hasRepair)
        let hasRepairLane = hasRepairs && take(1)

        let names = shownLanes.map { $0.names[area.columns < Self.minColumnsForLongNames ? 1 : 0] }
        let top = Self.top(above: max(countByFaults, curve.samples.map(\.count).max() ?? 0))
        let laneName = repairName.count <= "partition".count ? repairName : "repair"
        let labels = names + [top.grouped] + (hasRepairLane ? [laneName] : [])
        let margin = (labels.map(\.displayWidth).max() ?? 0) + 1

        let laneCount = shownLanes.count + (hasRepairLane ? 1 : 0)
        let plotRows = max(0, area.rows - 1 - laneCount - (hasAxis ? 1 : 0))
        let plot = area.droppingRows(1).topRows(plotRows).droppingColumns(margin)
        guard plot.columns > 0 else { return }

        // A curve that has ended needs some room behind it, to show that it has fallen to zero.
        let room = TimeSpan.microseconds(curve.hasEnded ? (end - curve.start).microseconds / 10 : 0)
        let axis = TimeAxis(from: curve.start, to: end + room, columns: plot.columns)

        let repairMark = Cell(glyph: ClusterGlyphs(glyphs).repair, style: .repair)
        // On one of several lanes, the marks would seem to belong to its fault.
        let sharesLane = hasRepairs && !hasRepairLane && shownLanes.count == 1
        let legend = sharesLane ? repairMark : nil
        canvas.writeLine(heading(within: area.columns, explaining: legend), in: area)
        drawCurve(on: &canvas, in: plot, axis: axis, top: top)

        var row = plot.endRow
        func beginLane(_ name: StyledText) {
            canvas.write(name, column: plot.column - 1 - name.columns, row: row, width: margin)
            for column in 0...axis.column(of: now) {
                canvas[plot.column + column, row] = Cell(glyph: "─", style: .frame)
            }
            row += 1
        }
        for (lane, name) in zip(shownLanes, names) {
            beginLane(StyledText(name, .cut))
            for times in lane.times {
                for column in axis.column(of: times.lowerBound)...axis.column(of: times.upperBound)
                {
                    canvas[plot.column + column, row - 1] = Cell(glyph: "━", style: .cut)
                }
            }
        }
        if hasRepairLane { beginLane(StyledText(laneName, .repair)) }
        if hasRepairLane || sharesLane {
            drawRepairs(repairMark, on: &canvas, in: plot.line(row - 1 - plot.row), axis: axis)
        }

        guard hasAxis else { return }
        let line = plot.line(row - plot.row)
        ChartAxes.drawLabels(axis.labels, ending: .label("s"), on: &canvas, in: line)
    }

    private var mergedLane: Lane {
        Lane(names: ["faults", "faults"], times: lanes.flatMap(\.times))
    }

    /// Returns the name of the curve and its present height, with the legend of `repairMark`.
    private func heading(within columns: Int, explaining repairMark: Cell?) -> StyledText {
        let name = StyledText("missing values", .lagging)
        let count = StyledText.metric(missingCount == 0 ? "none" : missingCount.grouped)
        let legend = repairMark.map { StyledText("\($0.glyph) \(repairName)", $0.style) }

        let long = name + .label(": ") + count + .label(" now")
        guard let legend else {
            let share = long + .label(", \(countByFaults.grouped) due to faults")
            return countByFaults < missingCount && share.columns <= columns ? share : long
        }
        let forms = [long, name + .label(": ") + count]
        let fitting = forms.first { $0.columns + legend.columns < columns }
        return fitting.map { $0.padded(to: columns - legend.columns) + legend } ?? long
    }

    /// Returns the round number at the top of the vertical axis.
    private static func top(above peak: Int) -> Int {
        // Steps of about an eighth keep the curve high, and its scale calm.
        let step = Int(Int64.roundNumbers.first { 8 * $0 >= peak && $0 >= 5 } ?? 1)
        return max(1, (peak + step - 1) / step) * step
    }

    private func drawCurve(on canvas: inout Canvas, in plot: Rect, axis: TimeAxis, top: Int) {
        guard plot.rows > 0 else { return }
        ColumnChart(heights: heights(on: axis), peak: top).draw(
            on: &canvas, in: plot, style: .lagging)

        for row in plot.rowRange { canvas[plot.column - 1, row] = Cell(glyph: "│", style: .frame) }
        let labels = plot.rows > 1 ? [(plot.row, top), (plot.endRow - 1, 0)] : [(plot.row, top)]
        for (row, count) in labels {
            let label = count.grouped
            canvas.write(label, column: plot.column - 1 - label.count, row: row, style: .label)
        }
    }

    /// Returns the highest count in each column up to the `end`. A column without a sample has the
    /// count of the sample before it.
    private func heights(on axis: TimeAxis) -> [Int] {
        var sampled = [Int?](repeating: nil, count: axis.column(of: end) + 1)
        for (index, sample) in curve.samples.enumerated() {
            let column = min(sampled.count - 1, axis.column(of: curve.time(ofSample: index)))
            sampled[column] = max(sampled[column] ?? 0, sample.count)
        }
        if !curve.hasEnded { sampled[sampled.count - 1] = countByFaults }

        var previous = 0
        return sampled.map { count in
            previous = count ?? previous
            return previous
        }
    }

    /// Marks the columns in which repairs have arrived, sparsely where that hides a fault.
    private func drawRepairs(_ mark: Cell, on canvas: inout Canvas, in line: Rect, axis: TimeAxis) {
        for (index, sample) in curve.samples.enumerated() where sample.hasRepair {
            let column = line.column + axis.column(of: curve.time(ofSample: index))
            let isBesideMark = (1...3).contains { canvas[column - $0, line.row] == mark }
            let isOnFault = canvas[column, line.row].style == .cut
            if !(isOnFault && isBesideMark) { canvas[column, line.row] = mark }
        }
    }
}

/// The horizontal axis of a `MissingValuesChart`, in the run's own time. It covers whole steps of a
/// round length, so that the curve grows into it, and it seldom changes.
private struct TimeAxis {
    private let firstTick: Int64
    private let stepMicroseconds: Int64
    private let stepCount: Int64
    private let columns: Int

    private static let stepCounts: ClosedRange<Int64> = 4...6

    init(from start: Instant, to end: Instant, columns: Int) {
        func ticks(_ step: Int64) -> Range<Int64> {
            (start.microseconds / step)..<(max(start, end).microseconds / step + 1)
        }
        let tenthOfSecond: Int64 = 100_000
        let step = Int64.roundNumbers.dropFirst(2).lazy.map { $0 * tenthOfSecond }
            .first { ticks($0).count <= Self.stepCounts.upperBound }
        stepMicroseconds = step ?? tenthOfSecond
        firstTick = ticks(stepMicroseconds).lowerBound
        stepCount = max(Self.stepCounts.lowerBound, Int64(ticks(stepMicroseconds).count))
        self.columns = columns
    }

    func column(of instant: Instant) -> Int {
        let length = stepCount * stepMicroseconds
        let offset = min(max(0, instant.microseconds - firstTick * stepMicroseconds), length - 1)
        return Int(offset * Int64(columns) / length)
    }

    /// The seconds at each step.
    var labels: [(column: Int, label: String)] {
        (0..<stepCount).map { index in
            let time = TimeSpan.microseconds((firstTick + index) * stepMicroseconds)
            return (column(of: .zero + time), time.inSeconds.grouped)
        }
    }
}
