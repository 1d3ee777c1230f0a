import Drawing
import Engine

/// The places of the statistics view's panes on the screen: two columns, or three on a wide screen.
/// The *main pane* is the one that the user has asked for.
extension StatisticsView {
    /// The narrowest screen on which the trade-off chart fits beside other panes.
    private static let minColumnsForTradeOff = 96

    static func layOut(_ layout: inout ScreenLayout) {
        let isTradeOffMain = layout.content.mainPane == .tradeOff
        if isTradeOffMain, layout.columns < minColumnsForTradeOff {
            return layout.fillWithMainPane()
        }

        // If rows are short, earlier panes of a column have priority. Running points of the
        // trade-off chart fills the table, which must not displace the map that shows those runs.
        let claims = Claims(in: layout)
        let mapAndTable = isTradeOffMain ? [claims.map, claims.table] : [claims.table, claims.map]
        if layout.isWide {
            let left = [claims.latency, claims.traffic]
            let middle = [claims.path, claims.value, claims.tradeOff]
            let right = [claims.verdict] + mapAndTable
            layout.layOutStacks([left, middle, right])
        } else {
            let left = [claims.latency, claims.traffic] + mapAndTable
            let right = [claims.verdict, claims.path, claims.value, claims.tradeOff]
            layout.layOutStacks([left, right])
        }
    }

    /// The room that each pane asks for. Its `rows` are the fewest in which it is useful, and its
    /// `weight` is its share of the spare rows. A claim of 0 rows omits the pane.
    private struct Claims {
        let latency: PaneClaim
        let traffic: PaneClaim
        /// The table of topologies.
        let table: PaneClaim
        let verdict: PaneClaim
        /// The spread of the followed value over all nodes.
        let value: PaneClaim
        /// The time that a value took for each hop of one route.
        let path: PaneClaim
        let tradeOff: PaneClaim
        let map = PaneClaim.map

        init(in layout: ScreenLayout) {
            let content = layout.content

            // In a run that broadcasts no values, the latency pane shows the nodes' replies.
            let broadcastsValues = content.replyPaneRows == nil
            if let replyRows = content.replyPaneRows {
                latency = PaneClaim(.latency, rows: min(max(2, replyRows), 12))
            } else {
                latency = PaneClaim(.latency, rows: 8, weight: 3)
            }
            value = PaneClaim(.value, rows: broadcastsValues ? 6 : 0, weight: 2)
            path = PaneClaim(.path, rows: content.hasPathPane ? PathPane.rows.usual : 0, weight: 1)

            // Statistics per delivery of a value need more rows, for a table of message kinds.
            traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)

            let maxTableRows = max(4, layout.body.rows / 4)
            table = PaneClaim(.topologies, rows: min(content.topologyRows, maxTableRows))

            // The verdict explains the result that the bar below the header shows.
            let hasOutcomeBar = content.outcomeRows > 0
            verdict = PaneClaim(.challenge, rows: hasOutcomeBar ? content.verdictRows : 0)

            // The trade-off chart counts per client operation, so statistics per delivery include
            // it only if the user asks.
            let wantsChart =
                (content.hasTradeOff && !content.measuresDeliveries)
                || content.mainPane == .tradeOff
            let hasRoomForChart = layout.columns >= minColumnsForTradeOff
            let showsChart = broadcastsValues && wantsChart && hasRoomForChart
            tradeOff = PaneClaim(.tradeOff, rows: showsChart ? 14 : 0, weight: 2)
        }
    }
}
