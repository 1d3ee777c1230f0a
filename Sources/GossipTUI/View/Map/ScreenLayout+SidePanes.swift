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
    /// Returns the panes beside the map, from top to bottom.
    func panesBesideMap(height: Int) -> [PaneHeight] {
        content.hasUplinkBesideMap ? panesWithUplink(height: height) : sidePanes(height: height)
    }

    /// Returns the pane of a node's uplink (its queue of outgoing messages), and the `sidePanes`
    /// for which it leaves room. On a low screen, it shares the column only with the path to its
    /// node.
    private func panesWithUplink(height: Int) -> [PaneHeight] {
        let isMain = content.mainPane == .uplink
        guard height >= 30 else {
            let pathRows = content.hasPath && !isMain ? min(PathPane.rows.usual, height * 4 / 9) : 0
            return [(.path, pathRows), (.uplink, height - (pathRows > 0 ? pathRows + 1 : 0))]
        }

        let rows = isMain ? UplinkPane.rows.most : UplinkPane.rows.usual
        var panes = sidePanes(height: height - rows - 1)
        panes.insert((.uplink, rows), at: panes.firstIndex { $0.pane == .values } ?? 0)
        return panes
    }

    /// Returns the panes other than the uplink.
    private func sidePanes(height: Int) -> [PaneHeight] {
        if let answerRows = content.answerRows {
            return panesOfReplies(answerRows: answerRows, height: height)
        }

        var panes =
            content.hasPath || content.hasProtocolCharts
            ? panesOfProtocol(height: height) : usualPanes(height: height)
        // The summary of a change takes the place of the first pane, so that no pane moves.
        if content.hasChangeSummary, let first = panes.firstIndex(where: { $0.rows > 0 }) {
            panes[first].pane = .changeSummary
        }
        return panes
    }

    /// Returns the panes of a workload that broadcasts no values: perhaps its keys, in the place of
    /// the values; its replies, in the place of the latency; and the log.
    private func panesOfReplies(answerRows: Int, height: Int) -> [PaneHeight] {
        let replyRows = min(max(2, answerRows), height / 3)
        let rest = height - replyRows - 1
        guard content.hasKeys else { return [(.latency, replyRows), (.log, rest)] }

        let hasRoomForLog = rest >= 22
        let keyRows = hasRoomForLog ? 13 : rest
        return [(.values, keyRows), (.latency, replyRows), (.log, rest - keyRows - 1)]
    }

    /// Returns the statistics, the value sets, and a latency pane with room for two histograms.
    /// `StatisticsView.panes` creates the latency pane, which the two views share.
    private func usualPanes(height: Int) -> [PaneHeight] {
        // Two edges separate the three panes.
        let rows = height - 2
        let valueRows = rows < 15 ? 2 : min(max(4, rows / 5), 8)

        // Rows beyond those of a screen of 40 go first to the top pane, for the plot of origins,
        // and then to the histogram.
        let wantedTopRows = rows <= 33 ? min(9, rows / 3 + 1) : min(16, max(9, rows - 27))
        let topRows = max(3, min(wantedTopRows, rows - valueRows - Self.legibleRows))
        return [
            (.statistics, topRows), (.values, valueRows), (.latency, rows - topRows - valueRows),
        ]
    }

    /// Returns the panes if the path of a value or the protocol's charts need the room. The steps
    /// are in order of priority: on a low screen, the later steps find no spare rows.
    private func panesOfProtocol(height: Int) -> [PaneHeight] {
        let hasPath = content.hasPath
        var budget = RowBudget(height: height)

        // 1. Open the panes that fit. The path is worth a smaller histogram, and value sets of only
        //    the newest value.
        var latency = budget.openPane(rows: 4...4)
        var path = hasPath ? budget.openPane(rows: PathPane.rows.least...PathPane.rows.usual) : 0
        var values = hasPath ? budget.openPane(rows: 2...2) : 0
        budget.grow(&latency, to: Self.legibleRows + 1)
        if !hasPath { values = budget.openPane(rows: 3...5) }
        let statistics = budget.openPane(rows: MetricsPane.rows...MetricsPane.rows)

        // 2. Let them grow in turns.
        budget.grow(&path, to: PathPane.rows.usual + 2)
        if hasPath { budget.grow(&values, to: 3) }
        budget.grow(&path, to: PathPane.rows.usual + 4)
        budget.grow(&latency, to: 12)
        budget.grow(&values, to: 8)
        // The value sets get a heading and a row for each node, if there is room for all.
        let rowsForAllNodes = content.nodeCount + 2
        if values + budget.spare >= rowsForAllNodes { budget.grow(&values, to: rowsForAllNodes) }
        budget.grow(&latency, to: 18)

        // 3. The rest goes to the value sets or, if they were left out, to the histogram.
        budget.grow(&values, to: height)
        budget.grow(&latency, to: height)
        return [(.statistics, statistics), (.path, path), (.values, values), (.latency, latency)]
    }

    /// The rows of a column that no pane has taken yet.
    private struct RowBudget {
        private(set) var spare: Int

        /// Each pane pays a row for its upper edge, but the topmost edge lies outside `height`.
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
