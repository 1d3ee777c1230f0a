import Drawing
import Engine
import Text

/// A bar chart of the messages that each node sends and receives, which shows how evenly the
/// protocol spreads its load.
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

    /// The least height for the bars. A shorter pane has only its headline.
    private static let minRowsForBars = 4
    private static let minRowsForLegendRow = 6
    /// The greatest width of a bar, with the gap after it.
    private static let maxBarColumns = 4
    private static let receivedStyle = Style.redundant

    /// If a change has reset the statistics, the title ends in a note such as `, since 1:12`.
    var title: String { "load ── messages per node" + snapshot.statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        headline.map { .joining([$0], within: columns) } ?? .faint("no messages yet")
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0, area.columns > 0 else { return }
        guard let headline else {
            let text = "No messages yet. This tab will show how many each node sends and receives."
            return canvas.write(text, wrappedIn: area)
        }
        canvas.writeLine(headline, in: area)
        guard area.rows >= Self.minRowsForBars else { return }

        let nodesPerBar = (loads.count + area.columns - 1) / area.columns

        let legend = legend(nodesPerBar: nodesPerBar)
        let isLegendBeside = headline.columns + 2 + legend.columns <= area.columns
        let isLegendBelow = !isLegendBeside && area.rows >= Self.minRowsForLegendRow
        if isLegendBeside || isLegendBelow {
            let line = area.line(isLegendBelow ? 1 : 0)
            canvas.writeLine(
                legend, in: line.droppingColumns(max(0, area.columns - legend.columns)))
        }

        // The last row is left for the names of the nodes.
        let plot = area.topRows(area.rows - 1).droppingRows(isLegendBelow ? 2 : 1)
        drawBars(nodesPerBar: nodesPerBar, on: &canvas, in: plot)
    }

    /// The busiest node, the mean, and their ratio; nil before the first message.
    private var headline: StyledText? {
        let counts = loads.map(\.messageCount)
        guard let most = counts.max(), most > 0, let busiest = counts.firstIndex(of: most) else {
            return nil
        }
        let mean = Double(counts.reduce(0, +)) / Double(counts.count)
        return .metric("\(snapshot.names[NodeID(busiest)]) \(most.grouped)")
            + .label(" · mean ") + .metric(mean.withNoDecimals)
            + .label(" · max/mean ") + .metric((Double(most) / mean).withTwoDecimals)
    }

    /// Draws a bar for the busiest of every `nodesPerBar` nodes, and names below `plot`.
    private func drawBars(nodesPerBar: Int, on canvas: inout Canvas, in plot: Rect) {
        let bars = stride(from: 0, to: loads.count, by: nodesPerBar).compactMap { first in
            loads[first...].prefix(nodesPerBar).max { $0.messageCount < $1.messageCount }
        }
        let barColumns = max(1, min(Self.maxBarColumns, plot.columns / bars.count))
        let gap = barColumns > 1 ? 1 : 0

        // Each bar is drawn twice: its total in a light shade, and over that its sent messages in a
        // solid one. The light part that stays visible is the received messages.
        let totals = bars.map(\.messageCount)
        let peak = totals.max() ?? 0
        ColumnChart(heights: totals, peak: peak, barColumns: barColumns, gap: gap)
            .draw(on: &canvas, in: plot, style: Self.receivedStyle, glyph: "░")
        ColumnChart(heights: bars.map(\.sentCount), peak: peak, barColumns: barColumns, gap: gap)
            .draw(on: &canvas, in: plot, style: .bar)

        // A bar is named after the first of its nodes, if there is room for the name.
        var firstFreeColumn = 0
        for bar in bars.indices {
            let name = snapshot.names[NodeID(bar * nodesPerBar)]
            let column = bar * barColumns
            guard column >= firstFreeColumn, column + name.displayWidth <= plot.columns else {
                continue
            }
            canvas.write(name, column: plot.column + column, row: plot.endRow, style: .label)
            firstFreeColumn = column + name.displayWidth + 1
        }
    }

    private func legend(nodesPerBar: Int) -> StyledText {
        StyledText("█", .bar) + .label(" sent ") + StyledText("░", Self.receivedStyle)
            + .label(" received") + .label(nodesPerBar > 1 ? ", 1 of \(nodesPerBar) nodes" : "")
    }
}
