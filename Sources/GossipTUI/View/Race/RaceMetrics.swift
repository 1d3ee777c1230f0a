import Drawing
import Engine
import Text

/// The statistics of the clusters of a race over thousands of values: a table, and a latency
/// histogram for each cluster.
///
/// ```
/// ╭ statistics ── 1,009 values ─────────╮╭ grid ──────────────────╮
/// │                   grid    heap      ││          ▃ █ ▅         │
/// │ max latency, ms    806     512 ✓    │├ heap ──────────────────┤
/// │ heap wins: it is faster             ││        █ ▂             │
/// ╰─────────────────────────────────────╯╰────────────────────────╯
/// ```
struct RaceMetrics {
    let state: DashboardState
    let race: Race

    /// The heights of the full table and of a table with only the main metrics.
    private static let tableRows = (all: 10, main: 7)

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard race.trials.count == race.names.count else { return }
        let count = race.names.count
        let table = RaceTable(names: race.names, snapshots: race.trials, glyphs: state.glyphs)
        let top: Rect
        let charts: [Rect]
        if area.columns >= 110 && area.rows >= count * LatencyChart.smallest.rows + count + 1 {
            // Stacked histograms are easier to compare.
            top = area.leftmost(max(area.columns / 2, count == 2 ? 0 : 30 + 10 * count))
            let right = area.droppingColumns(top.columns)
            // Each chart shares its upper edge with the chart above.
            let edges = (0...count).map { $0 == count ? area.rows - 1 : area.rows * $0 / count }
            charts = (0..<count).map { right.highest(edges[$0 + 1] + 1).droppingRows(edges[$0]) }
        } else {
            let spare = area.rows - 3 - LatencyChart.smallest.rows
            guard area.columns >= 30 * count, spare >= Self.tableRows.main else {
                return table.draw(on: &canvas, in: area)
            }
            top = area.highest(min(spare - 1, Self.tableRows.all) + 2)
            charts = area.droppingRows(top.rows).parts(count: count)
        }
        canvas.drawFrame(top, title: title(within: top.columns - 6))
        table.draw(on: &canvas, in: PaneFrame.inside(of: top))
        drawLargeMetrics(
            on: &canvas, in: PaneFrame.inside(of: top).droppingRows(Self.tableRows.all + 1))
        for (side, frame) in charts.enumerated() {
            let title = "\(race.names[side]) ── latency"
            canvas.drawFrame(frame, title: title, isFirst: frame.row == charts[0].row)
            drawLatencies(side, on: &canvas, in: PaneFrame.inside(of: frame))
        }
    }

    /// Draws the two main metrics in large digits, if there is room below the table.
    private func drawLargeMetrics(on canvas: inout Canvas, in area: Rect) {
        let metrics = [
            (Metric.latency(1).heading, race.trials.map { $0[.latency(1)]?.whole }),
            (Metric.messagesPerValue.heading, race.trials.map(\.settledMessagesPerValue?.whole)),
        ]
        let width = area.columns / race.names.count - 2
        var rest = area
        for (title, texts) in metrics {
            let numbers = texts.map { LargeText($0 ?? "") }
            guard rest.rows >= 8, numbers.allSatisfy({ $0.columns <= width }) else { return }
            canvas.write(title, column: rest.column, row: rest.row + 1, style: .title)
            for (side, half) in rest.parts(count: numbers.count).enumerated() {
                numbers[side].draw(on: &canvas, in: half.line(2), style: .metric)
                canvas.writeLine(.label(race.names[side].shortened(to: width)), in: half.line(7))
            }
            rest = rest.droppingRows(9)
        }
    }

    private func title(within columns: Int) -> String {
        let count = race.trials.map(\.valueCount).max() ?? 0
        let rate = race.scenarios.first?.workload.rate.grouped ?? "0"
        let titles = [
            "statistics ── \(count.grouped) values, from \(rate) requests a second; less is better",
            "statistics ── \(count.grouped) values, less is better", "statistics",
        ]
        return titles.first { $0.columns <= columns } ?? titles[2]
    }

    /// Draws a cluster's latency histogram. All clusters use the same axes.
    private func drawLatencies(_ side: Int, on canvas: inout Canvas, in area: Rect) {
        let latencies = race.trials.map(\.statistics.propagation)
        guard latencies[side].count > 0 else {
            let text = "The time that values take to reach every node will show here."
            return canvas.write(text, wrappedIn: area)
        }
        // The axes must also hold the slowest of the other clusters.
        let others = latencies.indices.filter { $0 != side }.map { latencies[$0] }
        let slowest = others.max { $0.maximum ?? .zero < $1.maximum ?? .zero }
        LatencyChart(
            latencies: latencies[side], scale: state.preferences.latencyScale,
            comparison: slowest,
            drawsComparison: false
        ).draw(on: &canvas, in: area)
    }
}
