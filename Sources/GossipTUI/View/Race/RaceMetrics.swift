import Drawing
import Engine
import Text

/// The statistics of the clusters of a race over thousands of values: a table, and a latency
/// histogram for each cluster. The numbers come from `Race.loadTests`, a load test of each
/// scenario, and not from the single values on the maps.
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
    /// The least width of the screen for each cluster's histogram.
    private static let minChartColumns = 30

    func draw(on canvas: inout Canvas, in area: Rect) {
        let count = race.names.count
        guard race.loadTests.count == count else { return }
        let table = RaceTable(
            names: race.names, snapshots: race.loadTests, glyphs: preferences.glyphs)

        // A small screen has only the table, without a frame.
        let spareRows = area.rows - 3 - LatencyChart.smallest.rows
        guard area.columns >= Self.minChartColumns * count, spareRows >= Self.tableRows.main else {
            return table.draw(on: &canvas, in: area)
        }

        let tableFrame = area.highest(min(spareRows - 1, Self.tableRows.all) + 2)
        canvas.drawFrame(tableFrame, title: title(within: tableFrame.columns - 6))
        table.draw(on: &canvas, in: PaneFrame.inside(of: tableFrame))

        let frames = chartFrames(in: area.droppingRows(tableFrame.rows))
        for (side, frame) in frames.enumerated() {
            let longTitle = "\(race.names[side]) ── time to the last node"
            let title =
                longTitle.columns + 6 <= frame.columns
                ? longTitle : "\(race.names[side]) ── latency"
            canvas.drawFrame(frame, title: title, isFirst: frame.row == frames[0].row)
            drawLatencies(side, on: &canvas, in: PaneFrame.inside(of: frame))
        }
    }

    /// Returns a frame for each histogram. They are stacked if there is room, which makes them
    /// easier to compare, and otherwise side by side.
    private func chartFrames(in area: Rect) -> [Rect] {
        let count = race.names.count
        guard area.rows > count * (LatencyChart.smallest.rows + 2) else {
            return area.parts(count: count)
        }

        // Each frame shares its upper edge with the frame above.
        let edges = (0...count).map { (area.rows - 1) * $0 / count }
        return (0..<count).map { area.highest(edges[$0 + 1] + 1).droppingRows(edges[$0]) }
    }

    /// Returns the longest title of the table that fits.
    private func title(within columns: Int) -> String {
        let count = race.loadTests.map(\.valueCount).max() ?? 0
        let rate = race.scenarios.first?.workload.rate.grouped ?? "0"
        // The load test has only the faults of the scenario, and not those that the user has added.
        let lacksFaults =
            cluster.snapshot.disturbances.hasFaults && race.scenarios.first?.hasFaults == false
            && race.scenarios.first?.network.loss == 0
        let name = lacksFaults ? "another run, without your faults" : "statistics"
        let titles = [
            "\(name) ── \(count.grouped) values, from \(rate) requests a second; less is better",
            "\(name) ── \(count.grouped) values, less is better", name,
        ]
        return titles.first { $0.columns <= columns } ?? name
    }

    /// Draws a cluster's latency histogram. All clusters use the same axes.
    private func drawLatencies(_ side: Int, on canvas: inout Canvas, in area: Rect) {
        let latencies = race.loadTests.map(\.statistics.propagation)
        guard latencies[side].count > 0 else {
            let text = "The time that values take to reach every node will show here."
            return canvas.write(text, wrappedIn: area)
        }
        // The axes must also hold the slowest of the other clusters.
        let others = latencies.indices.filter { $0 != side }.map { latencies[$0] }
        let slowest = others.max { ($0.maximum ?? .zero) < ($1.maximum ?? .zero) }
        LatencyChart(
            latencies: latencies[side], scale: preferences.latencyScale, comparison: slowest,
            drawsComparison: false
        ).draw(on: &canvas, in: area)
    }
}
