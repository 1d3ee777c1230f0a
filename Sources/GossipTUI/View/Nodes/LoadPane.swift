import Drawing
import Engine
import Text

/// The messages that each node sends and receives.
///
/// ```
///  n0 412 · mean 231 · max/mean 1.78      █ sent ░ received
///  ░
///  █     ░
///  █  ░  █  ░
///  n0    n3
/// ```
///
/// If there are more nodes than columns, each bar shows the busiest of several nodes.
struct LoadPane: Pane {
    let snapshot: ClusterSnapshot
    /// Entry i is the load of node i.
    let loads: [NodeLoad]

    var title: String { "load ── messages per node" + snapshot.statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        headline.map { .joining([$0], within: columns) } ?? .faint("no messages yet")
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0, area.columns > 0 else { return }
        guard let headline else {
            let promise = "This tab will show how many each node sends and receives."
            return canvas.write("No messages yet. \(promise)", wrappedIn: area)
        }
        canvas.writeLine(headline, in: area)
        guard area.rows >= 4 else { return }
        let step = (loads.count + area.columns - 1) / area.columns
        let key = key(nodesPerBar: step)
        let isBeside = headline.columns + 2 + key.columns <= area.columns
        let keyRows = isBeside || area.rows < 6 ? 0 : 1
        if isBeside || keyRows > 0 {
            canvas.writeLine(
                key, in: area.line(keyRows).droppingColumns(max(0, area.columns - key.columns)))
        }
        drawBars(
            nodesPerBar: step, on: &canvas,
            in: area.highest(area.rows - 1).droppingRows(1 + keyRows))
    }

    /// The busiest node, the mean, and their ratio; nil before the first message.
    private var headline: StyledText? {
        let counts = loads.map(\.messageCount)
        guard let most = counts.max(), most > 0, let busiest = counts.firstIndex(of: most) else {
            return nil
        }
        let mean = Double(counts.reduce(0, +)) / Double(counts.count)
        return .metric("\(snapshot.names[NodeID(busiest)]) \(most.grouped)")
            + .label(" · mean ") + .metric(mean.whole)
            + .label(" · max/mean ") + .metric((Double(most) / mean).withTwoDecimals)
    }

    /// Draws the busiest node of each column, and names below `plot`.
    private func drawBars(nodesPerBar step: Int, on canvas: inout Canvas, in plot: Rect) {
        let bars = stride(from: 0, to: loads.count, by: step).compactMap { first in
            loads[first...].prefix(step).max { $0.messageCount < $1.messageCount }
        }
        let width = max(1, min(4, plot.columns / bars.count))
        let (all, gap) = (bars.map(\.messageCount), width > 1 ? 1 : 0)
        ColumnChart(heights: all, peak: all.max() ?? 0, barColumns: width, gap: gap)
            .draw(on: &canvas, in: plot, style: .redundant, glyph: "░")
        ColumnChart(
            heights: bars.map(\.sentCount), peak: all.max() ?? 0, barColumns: width, gap: gap
        )
        .draw(on: &canvas, in: plot, style: .bar)
        var free = 0
        for bar in bars.indices {
            let (name, column) = (snapshot.names[NodeID(bar * step)], bar * width)
            guard column >= free, column + name.columns <= plot.columns else { continue }
            canvas.write(name, column: plot.column + column, row: plot.endRow, style: .label)
            free = column + name.columns + 1
        }
    }

    /// Returns the legend for the two shades.
    private func key(nodesPerBar step: Int) -> StyledText {
        StyledText("█", .bar) + .label(" sent ") + StyledText("░", .redundant)
            + .label(" received") + .label(step > 1 ? ", 1 of \(step) nodes" : "")
    }
}
