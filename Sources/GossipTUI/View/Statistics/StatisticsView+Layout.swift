import Drawing
import Engine

/// The places of the statistics view's panes on the screen: two columns, or three on a wide screen.
///
/// Each pane has a *claim* on rows. If a column is too short for all its claims, the earlier ones
/// have priority. The *main pane* is the one that the user has asked for.
extension StatisticsView {
    /// The narrowest screen on which the trade-off chart, which plots messages against latency for
    /// various settings, fits beside other panes.
    private static let minColumnsForTradeOff = 96

    static func layOut(_ layout: inout ScreenLayout) {
        let isTradeOffMain = layout.content.mainPane == .tradeOff
        if isTradeOffMain, layout.columns < minColumnsForTradeOff {
            return layout.fillWithMainPane()
        }

        let claims = Claims(in: layout)

        // From the trade-off chart, the user tries out settings and watches them on the map. Each
        // new topology lengthens the table of topologies, so the map then has priority over it.
        let mapAndTable =
            isTradeOffMain
            ? [claims.map, claims.topologyTable] : [claims.topologyTable, claims.map]

        if !claims.hasPaneBesideMap {
            let left = [claims.latency, claims.traffic, claims.topologyTable]
            layout.layOutStacks([left, [claims.verdict, claims.map]])
        } else if layout.isWide {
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
        /// The table of the topologies that the user has tried.
        let topologyTable: PaneClaim
        /// The reasons why the run has passed or failed.
        let verdict: PaneClaim
        /// The spread of one selected value over all nodes.
        let value: PaneClaim
        /// The time that a value took for each hop of one route.
        let path: PaneClaim
        let tradeOff: PaneClaim
        let map = PaneClaim.map

        /// False if no pane would fill a column of its own, which then goes to the map.
        let hasPaneBesideMap: Bool

        init(in layout: ScreenLayout) {
            let content = layout.content

            // A run that broadcasts no values has a pane of the nodes' replies in this place.
            if let replyRows = content.replyPaneRows {
                latency = PaneClaim(.latency, rows: min(max(2, replyRows), 12))
            } else {
                latency = PaneClaim(.latency, rows: 8, weight: 3)
            }
            // A value that does not stand out has a pane only if the user asks for it.
            let hidesValue = !content.hasNotableValue && content.mainPane != .value
            value = PaneClaim(
                .value, rows: content.broadcastsValues && !hidesValue ? 6 : 0, weight: 2)
            path = PaneClaim(.path, rows: content.hasPathPane ? PathPane.rows.usual : 0, weight: 1)

            // Traffic is counted per client operation, unless the run `measuresDeliveries` of
            // values to nodes. The pane then needs more rows, for a table of message kinds.
            traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)

            let maxTableRows = max(4, layout.body.rows / 4)
            topologyTable = PaneClaim(.topologies, rows: min(content.topologyRows, maxTableRows))

            // The verdict appears together with the bar that announces the run's outcome.
            let hasOutcomeBar = content.outcomeRows > 0
            verdict = PaneClaim(.challenge, rows: hasOutcomeBar ? content.verdictRows : 0)

            let hasTradeOff = showsTradeOff(in: layout)
            tradeOff = PaneClaim(.tradeOff, rows: hasTradeOff ? 14 : 0, weight: 2)
            hasPaneBesideMap = !hidesValue || hasTradeOff || content.hasPathPane
        }
    }

    /// Returns true if the trade-off chart is one of the panes.
    private static func showsTradeOff(in layout: ScreenLayout) -> Bool {
        let content = layout.content
        guard content.broadcastsValues, layout.columns >= minColumnsForTradeOff else {
            return false
        }
        if content.mainPane == .tradeOff { return true }

        // The chart counts per client operation, which does not suit a run that counts deliveries.
        return content.hasTradeOff && !content.measuresDeliveries
    }
}
