import Drawing
import Engine

/// The figures of both clusters of a race over thousands of values: a table, and a histogram of the
/// latencies of each.
///
/// ```
/// ╭ figures ── 1,009 values ────────────╮╭ grid ──────────────────╮
/// │                   grid    heap      ││          ▃ █ ▅         │
/// │ slowest value, ms  806     512 ✓    │├ heap ──────────────────┤
/// │ heap wins: it is faster             ││        █ ▂             │
/// ╰─────────────────────────────────────╯╰────────────────────────╯
/// ```
struct RaceFigures {
    let state: DashboardState
    let race: Race

    /// The rows of the whole table, and of one with the main figures.
    private static let tableRows = (all: 10, main: 7)

    private var table: RaceTable {
        RaceTable(
            names: race.names, snapshots: race.trials, glyphs: state.glyphs)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard race.trials.count == 2 else { return }
        var top = area
        var charts: [Rect]
        if area.columns >= 110 && area.rows >= 2 * LatencyChart.smallest.rows + 3 {
            // One above the other, the histograms are compared at a glance.
            top.columns = area.columns / 2
            let half = area.rows / 2
            charts = [0, 1].map { side in
                Rect(
                    column: area.column + top.columns, row: area.row + side * half,
                    columns: area.columns - top.columns,
                    rows: side == 0 ? half + 1 : area.rows - half)
            }
        } else {
            let spare = area.rows - 3 - LatencyChart.smallest.rows
            guard area.columns >= 60, spare >= Self.tableRows.main else {
                table.draw(on: &canvas, in: area)
                return
            }
            top.rows = min(spare - 1, Self.tableRows.all) + 2
            let half = area.columns / 2
            charts = [0, 1].map { side in
                Rect(
                    column: area.column + side * half, row: area.row + top.rows,
                    columns: side == 0 ? half : area.columns - half, rows: area.rows - top.rows)
            }
        }
        canvas.drawFrame(top, title: title(within: top.columns - 6))
        table.draw(on: &canvas, in: PaneFrame.inside(of: top))
        drawLargeFigures(
            on: &canvas, in: PaneFrame.inside(of: top).droppingRows(Self.tableRows.all + 1))
        for (side, frame) in charts.enumerated() {
            let title = "\(race.names[side]) ── how long the values took"
            canvas.drawFrame(frame, title: title, isFirst: frame.row == charts[0].row)
            drawLatencies(side, on: &canvas, in: PaneFrame.inside(of: frame))
        }
    }

    /// Draws the two figures that matter, to be read across a room, as far as there is room below
    /// the table.
    private func drawLargeFigures(on canvas: inout Canvas, in area: Rect) {
        let figures: [(title: String, texts: [String?])] = [
            (
                "slowest value, ms",
                race.trials.map { $0.figures.propagation.maximum?.wholeMilliseconds }
            ),
            (
                "messages for one value",
                race.trials.map { $0.figures.traffic.messagesPerBroadcast?.whole }
            ),
        ]
        var rest = area
        for (title, texts) in figures {
            let numbers = texts.map { LargeText($0 ?? "") }
            guard rest.rows >= 8, numbers.allSatisfy({ $0.columns <= area.columns / 2 - 2 }) else {
                return
            }
            canvas.write(title, column: rest.column, row: rest.row + 1, style: .title)
            for (side, number) in numbers.enumerated() {
                let column = rest.column + side * area.columns / 2
                number.draw(on: &canvas, column: column, row: rest.row + 2, style: .figure)
                canvas.write(
                    race.names[side].shortened(to: area.columns / 2 - 2), column: column,
                    row: rest.row + 7, style: .label)
            }
            rest = rest.droppingRows(9)
        }
    }

    private func title(within columns: Int) -> String {
        let count = race.trials.map(\.valueCount).max() ?? 0
        let rate = race.scenarios.first?.workload.rate.grouped ?? "0"
        let titles = [
            "figures ── \(count.grouped) values, from \(rate) requests a second; less is better",
            "figures ── \(count.grouped) values, less is better", "figures",
        ]
        return titles.first { $0.columns <= columns } ?? titles[2]
    }

    /// Draws the latencies of a cluster, on the same axes as those of the other one.
    private func drawLatencies(_ side: Int, on canvas: inout Canvas, in area: Rect) {
        let latencies = race.trials.map(\.figures.propagation)
        guard latencies[side].count > 0 else {
            canvas.write(
                "The time that values take to reach every node will show here.",
                wrappedIn: area, style: .faint)
            return
        }
        LatencyChart(
            latencies: latencies[side], scale: state.latencyScale, comparison: latencies[1 - side],
            drawsComparison: false
        ).draw(on: &canvas, in: area)
    }
}
