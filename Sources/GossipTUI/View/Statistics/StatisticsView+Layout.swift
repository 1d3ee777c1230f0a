import Drawing
import Engine

/// The places of the statistics view's panes on the screen: two columns, or three on a wide screen.
///
/// The *main pane* is the pane that the user has asked for. A run is *measured per delivery* if its
/// statistics count per arrival of a value at a node, and not per client operation.
extension StatisticsView {
    /// The narrowest screen on which the trade-off chart fits beside other panes.
    private static let minColumnsForTradeOff = 96

    static func layOut(_ layout: inout ScreenLayout) {
        let isTradeOffMain = layout.content.mainPane == .tradeOff
        if isTradeOffMain, layout.columns < minColumnsForTradeOff {
            return layout.fillWithMainPane()
        }

        // If rows are short, earlier panes of a column have priority. Each point of the trade-off
        // chart that the user runs adds a row to the table of topologies. The map comes first in
        // that case, so that the growing table does not displace the map that shows the runs.
        let claims = Claims(in: layout)
        let mapAndTable = isTradeOffMain ? [claims.map, claims.table] : [claims.table, claims.map]
        if layout.isWide {
            let left = [claims.latency, claims.traffic]
            let middle = [claims.path, claims.value, claims.tradeOff]
            let right = [claims.verdict] + mapAndTable
            layout.layOutColumns([left, middle, right])
        } else {
            let left = [claims.latency, claims.traffic] + mapAndTable
            let right = [claims.verdict, claims.path, claims.value, claims.tradeOff]
            layout.layOutColumns([left, right])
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

            // `replyPaneRows` is set if the latency pane shows replies, for lack of broadcast values.
            let broadcastsValues = content.replyPaneRows == nil
            if let answerRows = content.replyPaneRows {
                latency = PaneClaim(.latency, rows: min(max(2, answerRows), 12))
            } else {
                latency = PaneClaim(.latency, rows: 8, weight: 3)
            }
            value = PaneClaim(.value, rows: broadcastsValues ? 6 : 0, weight: 2)
            path = PaneClaim(.path, rows: content.hasPathPane ? PathPane.rows.usual : 0, weight: 1)

            // A run that is measured per delivery needs more rows, for the table of message kinds.
            traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)

            let maxTableRows = max(4, layout.body.rows / 4)
            table = PaneClaim(.topologies, rows: min(content.topologyRows, maxTableRows))

            // The verdict explains the result that the `OutcomeBar` shows.
            let hasOutcomeBar = content.outcomeRows > 0
            verdict = PaneClaim(.challenge, rows: hasOutcomeBar ? content.verdictRows : 0)

            // The trade-off chart counts messages per client operation. A run that is measured per
            // delivery does not count in that way, so it has the chart only if the user asks.
            let wantsChart =
                (content.hasTradeOff && !content.measuresDeliveries)
                || content.mainPane == .tradeOff
            let hasRoomForChart = layout.columns >= minColumnsForTradeOff
            let showsChart = broadcastsValues && wantsChart && hasRoomForChart
            tradeOff = PaneClaim(.tradeOff, rows: showsChart ? 14 : 0, weight: 2)
        }
    }
}
