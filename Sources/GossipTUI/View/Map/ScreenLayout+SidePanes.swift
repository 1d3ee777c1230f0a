import Drawing

/// The column of panes to the right of the map, in the map view.
///
/// ```
/// ╭ cluster ───────╮╭ statistics ─╮
/// │                ││             │  ┐
/// │                │├ values ─────┤  │
/// │                ││             │  │ height
/// │                │├ latency ────┤  │
/// │                ││             │  ┘
/// ╰────────────────╯╰─────────────╯
/// ```
///
/// Each function divides `height`, which includes one row for each edge between two panes. A pane
/// with no rows is left out.
extension ScreenLayout {
    func panesBesideMap(height: Int) -> [PaneHeight] {
        content.hasUplinkBesideMap
            ? panesWithUplink(height: height) : panesWithoutUplink(height: height)
    }

    /// Returns the pane of a node's uplink, and the other panes for which it leaves room. On a low
    /// screen, only the `.path` pane may share its column.
    private func panesWithUplink(height: Int) -> [PaneHeight] {
        let minHeightWithAllPanes = 30
        let isRequestedByUser = content.mainPane == .uplink

        guard height >= minHeightWithAllPanes else {
            let showsPath = content.hasPathPane && !isRequestedByUser
            let justUnderHalf = height * 4 / 9
            let pathRows = showsPath ? min(PathPane.rows.usual, justUnderHalf) : 0
            let edgeRows = pathRows > 0 ? 1 : 0
            return [(.path, pathRows), (.uplink, height - pathRows - edgeRows)]
        }

        // The uplink stands above the values, or else at the top.
        let rows = isRequestedByUser ? UplinkPane.rowsAsMainPane : UplinkPane.usualRows
        var panes = panesWithoutUplink(height: height - rows - 1)
        panes.insert((.uplink, rows), at: panes.firstIndex { $0.pane == .values } ?? 0)
        return panes
    }

    private func panesWithoutUplink(height: Int) -> [PaneHeight] {
        if let wantedRows = content.replyPaneRows {
            return panesWithReplies(wantedReplyRows: wantedRows, height: height)
        }

        var panes =
            if content.hasPathPane {
                panesWithPath(height: height)
            } else if content.hasProtocolCharts {
                panesWithProtocolCharts(height: height)
            } else if content.hasRaster {
                panesWithRaster(height: height)
            } else {
                usualPanes(height: height)
            }

        // The summary of the latest change's effect replaces the first pane, so that none moves.
        if content.hasChangeSummary, let first = panes.firstIndex(where: { $0.rows > 0 }) {
            panes[first].pane = .changeSummary
        }
        return panes
    }

    // MARK: Columns of fixed shares

    /// Returns the panes of a workload that broadcasts no values. They show the replies to clients,
    /// the keys if there are any, and the log.
    private func panesWithReplies(wantedReplyRows: Int, height: Int) -> [PaneHeight] {
        // In such a workload, these two panes have other contents than their names say.
        let replies = PaneKind.latency
        let keys = PaneKind.values

        let minReplyRows = 2
        let replyRows = min(max(minReplyRows, wantedReplyRows), height / 3)
        let rest = height - replyRows - 1
        guard content.hasKeyedData else { return [(replies, replyRows), (.log, rest)] }

        let keyRows = 13
        let minLogRows = 8
        let logRows = rest - keyRows - 1
        guard logRows >= minLogRows else { return [(keys, rest), (replies, replyRows)] }
        return [(keys, keyRows), (replies, replyRows), (.log, logRows)]
    }

    private func usualPanes(height: Int) -> [PaneHeight] {
        // Two edges separate the three panes.
        let rows = height - 2
        let valueRows = Self.valueRows(among: rows)

        // The statistics give up rows to keep the histogram legible, but not their last three.
        let minStatisticsRows = 3
        let roomForStatistics = rows - valueRows - Self.minLegibleChartRows
        let statisticsRows = max(
            minStatisticsRows, min(Self.wantedStatisticsRows(among: rows), roomForStatistics))
        return [
            (.statistics, statisticsRows), (.values, valueRows),
            (.latency, rows - statisticsRows - valueRows),
        ]
    }

    private static func valueRows(among rows: Int) -> Int {
        let isLow = rows < 15
        return isLow ? 2 : min(max(4, rows / 5), 8)
    }

    /// Returns the share of the statistics in `rows`: about a third, up to their usual height. In a
    /// very high column they grow further, because the summary of a change can take their place,
    /// and may use such rows for a plot.
    private static func wantedStatisticsRows(among rows: Int) -> Int {
        let usualRows = 9
        let maxRows = 16
        let rowsBeforeGrowth = 36
        guard rows > rowsBeforeGrowth else { return min(usualRows, rows / 3 + 1) }
        return min(maxRows, usualRows + rows - rowsBeforeGrowth)
    }

    // MARK: Columns of competing claims
    //
    // The panes take rows from a `RowBudget` in the order of importance. A pane opens only if its
    // least height fits. It may then grow in several steps, so that the others get their turns in
    // between. Each step names a height, and gets as many of the missing rows as are still spare.

    /// The height to which the latency grows before the statistics get a pane.
    private static let preferredLatencyRows = minLegibleChartRows + 1

    private func panesWithPath(height: Int) -> [PaneHeight] {
        var budget = RowBudget(height: height)
        var latencyRows = budget.openPane(rows: 4...4)
        var pathRows = budget.openPane(rows: PathPane.rows.least...PathPane.rows.usual)
        var valueRows = budget.openPane(rows: 2...2)
        budget.grow(&latencyRows, to: Self.preferredLatencyRows)
        let statisticsRows = budget.openPane(rows: MetricsPane.rows...MetricsPane.rows)

        // The path uses further rows for more hops, and then for its axis and a remark.
        budget.grow(&pathRows, to: PathPane.rows.usual + 2)
        budget.grow(&valueRows, to: 3)
        budget.grow(&pathRows, to: PathPane.rows.usual + 4)
        shareRest(of: &budget, valueRows: &valueRows, latencyRows: &latencyRows)
        return [
            (.statistics, statisticsRows), (.path, pathRows), (.values, valueRows),
            (.latency, latencyRows),
        ]
    }

    /// Returns the panes if the protocol shows its own charts in place of the values or the
    /// histogram, and there is no path.
    private func panesWithProtocolCharts(height: Int) -> [PaneHeight] {
        var budget = RowBudget(height: height)
        var latencyRows = budget.openPane(rows: 4...4)
        budget.grow(&latencyRows, to: Self.preferredLatencyRows)
        var valueRows = budget.openPane(rows: 3...5)
        let statisticsRows = budget.openPane(rows: MetricsPane.rows...MetricsPane.rows)

        shareRest(of: &budget, valueRows: &valueRows, latencyRows: &latencyRows)
        return [
            (.statistics, statisticsRows), (.values, valueRows),
            (.latency, latencyRows),
        ]
    }

    /// Returns the statistics, the values and the latency while values overlap. The values are
    /// then a raster, which needs rows for the nodes.
    private func panesWithRaster(height: Int) -> [PaneHeight] {
        let rasterRows = ValueRaster.preferredRows(nodeCount: content.nodeCount)
        // If the nodes get columns instead of rows, this is enough for a dozen values.
        let denseRasterRows = min(rasterRows, 7)

        var budget = RowBudget(height: height)
        // A table has a heading and a row for each interval. Other answers have sentences too.
        let summaryRows = content.intervalCount > 0 ? max(5, content.intervalCount + 1) : 6
        var answerRows = budget.openPane(rows: 3...(content.hasChangeSummary ? summaryRows : 3))
        var valueRows = budget.openPane(rows: 2...2)
        var latencyRows = budget.openPane(rows: 2...2)
        budget.grow(&latencyRows, to: HistogramPair.minSize.rows)
        if !content.hasChangeSummary {
            // A single histogram needs more rows, for its summary and a challenge's limits.
            budget.grow(&valueRows, to: min(rasterRows, 5))
            budget.grow(&answerRows, to: 4)
            let isJudged = content.outcomeRows > 0
            budget.grow(&latencyRows, to: Self.minLegibleChartRows - (isJudged ? 0 : 1))
        }
        if content.hasMissingCurve {
            let compactRasterRows = ValueRaster.compactRows(with: content.glyphs)
            budget.grow(&valueRows, to: min(rasterRows, compactRasterRows))
            // Two more rows give the curve a longer sentence and its time axis.
            budget.grow(&answerRows, to: 8)
        }
        budget.grow(&valueRows, to: denseRasterRows)

        budget.grow(&answerRows, to: 5)
        budget.grow(&valueRows, to: min(rasterRows, denseRasterRows + 1))
        budget.grow(&latencyRows, to: Self.minLegibleChartRows)
        budget.grow(&answerRows, to: content.hasMissingCurve ? 11 : 10)

        // The raster grows only to heights at which it can take a coarser form.
        for rows in [rasterRows - 1, rasterRows, content.nodeCount + 2]
        where valueRows + budget.spare >= rows {
            budget.grow(&valueRows, to: rows)
        }
        if content.hasMissingCurve { budget.grow(&answerRows, to: 14) }
        budget.grow(&latencyRows, to: 18)
        budget.grow(&answerRows, to: 14)
        budget.grow(&valueRows, to: valueRows + budget.spare)
        return [(.statistics, answerRows), (.values, valueRows), (.latency, latencyRows)]
    }

    /// Lets the latency and the values grow in turns, until no row is spare. The latency gets
    /// taller bars, and the values get room for more nodes.
    private func shareRest(of budget: inout RowBudget, valueRows: inout Int, latencyRows: inout Int)
    {
        budget.grow(&latencyRows, to: 12)
        budget.grow(&valueRows, to: 8)

        // The values get a row for each node only if there is room for all nodes.
        let headingAndSelectionRows = 2
        let rowsForAllNodes = content.nodeCount + headingAndSelectionRows
        if valueRows + budget.spare >= rowsForAllNodes {
            budget.grow(&valueRows, to: rowsForAllNodes)
        }
        budget.grow(&latencyRows, to: 18)

        budget.grow(&valueRows, to: valueRows + budget.spare)
        budget.grow(&latencyRows, to: latencyRows + budget.spare)
    }

    /// The rows of a column that no pane has taken yet.
    private struct RowBudget {
        private(set) var spare: Int

        /// `openPane` takes a row for each pane's upper edge. The edge of the top pane lies outside
        /// `height`, so the budget begins with one row more.
        init(height: Int) { spare = height + 1 }

        /// Takes as many of `rows` as are spare, and one more for the pane's edge. Returns the
        /// height of the new pane; 0 if even the least of `rows` does not fit.
        mutating func openPane(rows: ClosedRange<Int>) -> Int {
            let count = spare > rows.lowerBound ? min(rows.upperBound, spare - 1) : 0
            if count > 0 { spare -= count + 1 }
            return count
        }

        /// Adds spare rows to a pane's height, up to `limit`. A pane that was left out stays out.
        mutating func grow(_ rows: inout Int, to limit: Int) {
            guard rows > 0 else { return }
            let more = max(0, min(spare, limit - rows))
            rows += more
            spare -= more
        }
    }
}
