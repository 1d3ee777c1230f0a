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

    /// The most and the fewest rows for a table that has histograms below it.
    private static let maxTableRows = 10
    private static let minTableRows = 6
    private static let edgeRows = 2
    /// The columns of a frame's upper edge that are not available for the title.
    private static let titleMargin = 6
    /// The least width of the screen for each cluster's histogram.
    private static let minHistogramColumns = 30

    func draw(on canvas: inout Canvas, in area: Rect) {
        // The load tests run only once this screen is open, so at first there are no results.
        let clusterCount = race.names.count
        guard race.loadTests.count == clusterCount else { return }
        let table = RaceTable(
            names: race.names, snapshots: race.loadTests, glyphs: preferences.glyphs)

        // The table gets the rows that its own frame and the smallest framed histogram leave.
        let histogramFrameRows = LatencyChart.minSize.rows + Self.edgeRows
        let tableRoom = area.rows - histogramFrameRows - Self.edgeRows

        let isWideEnough = area.columns >= Self.minHistogramColumns * clusterCount
        guard isWideEnough, tableRoom >= Self.minTableRows else {
            return table.draw(on: &canvas, in: area)
        }

        let tableFrame = area.topRows(min(tableRoom, Self.maxTableRows) + Self.edgeRows)
        canvas.drawFrame(tableFrame, title: title(within: tableFrame.columns - Self.titleMargin))
        table.draw(on: &canvas, in: PaneFrame.contentArea(of: tableFrame))

        drawHistograms(on: &canvas, in: area.droppingRows(tableFrame.rows))
    }

    private func drawHistograms(on canvas: inout Canvas, in area: Rect) {
        let frames = histogramFrames(in: area)
        for (side, frame) in frames.enumerated() {
            let longTitle = "\(race.names[side]) ── time to the last node"
            let title =
                longTitle.displayWidth + Self.titleMargin <= frame.columns
                ? longTitle : "\(race.names[side]) ── latency"
            // A frame below another gets the corners `├` and `┤`, which join the two.
            let isInTopRow = frame.row == frames[0].row
            canvas.drawFrame(frame, title: title, isFirst: isInTopRow)
            drawLatencies(side, on: &canvas, in: PaneFrame.contentArea(of: frame))
        }
    }

    /// Returns a frame for each histogram. They are stacked if there is room, which makes them
    /// easier to compare, and otherwise side by side.
    private func histogramFrames(in area: Rect) -> [Rect] {
        let count = race.names.count
        guard area.rows > count * (LatencyChart.minSize.rows + Self.edgeRows) else {
            return area.parts(count: count)
        }

        // The edges are evenly spaced, from the first row to the last. Frame i reaches from edge i
        // to edge i + 1, so it shares an edge with the next frame.
        let edges = (0...count).map { (area.rows - 1) * $0 / count }
        return (0..<count).map { index in
            area.topRows(edges[index + 1] + 1).droppingRows(edges[index])
        }
    }

    private func title(within columns: Int) -> String {
        let valueCount = race.loadTests.map(\.valueCount).max() ?? 0
        let rate = race.loadTestScenarios.first?.workload.rate.grouped ?? "0"
        // The load tests lack the faults that the user has added to the race. The title says so,
        // unless the scenario has faults or losses of its own.
        let isScenarioFaultless =
            race.loadTestScenarios.first.map { !$0.hasFaults && $0.network.loss == 0 } ?? false
        let hasUserFaults = cluster.snapshot.disturbances.hasFaults && isScenarioFaultless
        let name = hasUserFaults ? "another run, without your faults" : "statistics"
        let titles = [
            "\(name) ── \(valueCount.grouped) values, from \(rate) requests a second; less is better",
            "\(name) ── \(valueCount.grouped) values, less is better", name,
        ]
        return titles.first { $0.displayWidth <= columns } ?? name
    }

    private func drawLatencies(_ side: Int, on canvas: inout Canvas, in area: Rect) {
        let latencies = race.loadTests.map(\.statistics.propagation)
        guard latencies[side].count > 0 else {
            let text = "The time that values take to reach every node will show here."
            return canvas.write(text, wrappedIn: area)
        }
        // The slowest of the other clusters is passed as a comparison that is not drawn. It only
        // widens the axes, so that they hold that cluster's latencies too.
        let others = latencies.indices.filter { $0 != side }.map { latencies[$0] }
        let slowest = others.max { ($0.maximum ?? .zero) < ($1.maximum ?? .zero) }
        LatencyChart(
            latencies: latencies[side], scale: preferences.latencyScale, comparison: slowest,
            drawsComparison: false
        ).draw(on: &canvas, in: area)
    }
}
