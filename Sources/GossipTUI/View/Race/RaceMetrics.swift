import Drawing
import Engine
import Text

/// The statistics of the clusters of a race over thousands of values: a table, and a latency
/// histogram for each cluster.
///
/// ```
/// ╭ statistics ── 1,009 values ─────────╮
/// │                   grid    heap      │
/// │ max latency, ms    800     500 ✓    │
/// │ heap wins: it is faster             │
/// ├ grid ───────────────────────────────┤
/// │                   ▃   █   ▅         │
/// ├ heap ───────────────────────────────┤
/// │               ▂   █                 │
/// ╰─────────────────────────────────────╯
/// ```
struct RaceMetrics {
    let race: Race
    let cluster: ClusterState
    let preferences: Preferences

    /// The heights of the full table and of a table with only the main metrics.
    private static let tableRows = (all: 10, main: 7)

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard race.trials.count == race.names.count else { return }
        let count = race.names.count
        let table = RaceTable(names: race.names, snapshots: race.trials, glyphs: preferences.glyphs)
        let spare = area.rows - 3 - LatencyChart.smallest.rows
        guard area.columns >= 30 * count, spare >= Self.tableRows.main else {
            return table.draw(on: &canvas, in: area)
        }
        let top = area.highest(min(spare - 1, Self.tableRows.all) + 2)
        let below = area.droppingRows(top.rows)
        canvas.drawFrame(top, title: title(within: top.columns - 6))
        table.draw(on: &canvas, in: PaneFrame.inside(of: top))
        var charts = below.parts(count: count)
        // Stacked histograms are easier to compare. Each shares its upper edge with the one above.
        if below.rows > count * (LatencyChart.smallest.rows + 2) {
            let edges = (0...count).map { (below.rows - 1) * $0 / count }
            charts = (0..<count).map { below.highest(edges[$0 + 1] + 1).droppingRows(edges[$0]) }
        }
        for (side, frame) in charts.enumerated() {
            let titles = ["time to the last node", "latency"].map { "\(race.names[side]) ── \($0)" }
            let title = titles.first { $0.columns + 6 <= frame.columns } ?? titles[1]
            canvas.drawFrame(frame, title: title, isFirst: frame.row == charts[0].row)
            drawLatencies(side, on: &canvas, in: PaneFrame.inside(of: frame))
        }
    }

    private func title(within columns: Int) -> String {
        let count = race.trials.map(\.valueCount).max() ?? 0
        let rate = race.scenarios.first?.workload.rate.grouped ?? "0"
        // The load test has only the faults of the scenario.
        let lacksFaults =
            cluster.snapshot.disturbances.hasFaults && race.scenarios.first?.hasFaults == false
            && race.scenarios.first?.network.loss == 0
        let name = lacksFaults ? "another run, without your faults" : "statistics"
        let titles = [
            "\(name) ── \(count.grouped) values, from \(rate) requests a second; less is better",
            "\(name) ── \(count.grouped) values, less is better", name,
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
            latencies: latencies[side], scale: preferences.latencyScale, comparison: slowest,
            drawsComparison: false
        ).draw(on: &canvas, in: area)
    }
}
