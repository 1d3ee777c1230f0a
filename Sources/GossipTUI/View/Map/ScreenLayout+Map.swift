import Drawing

/// The layout of the map view.
extension ScreenLayout {
    /// The smallest useful picture of the cluster.
    private static let smallestCluster = (columns: 28, rows: 6)
    /// The rows that the value sets and the histogram each need to be legible.
    private static let legibleRows = 7

    mutating func layOutMap() {
        let smallest = Self.smallestCluster
        if content.filling == .minimalRun {
            layOutMinimalRun()
        } else if columns >= 76 && body.rows >= 16 {
            layOutTwoColumns()
        } else if content.mainPane == .uplink {
            fillWithMainPane()
        } else if columns >= smallest.columns + 2 && body.rows >= smallest.rows + 3 {
            layOutOneColumn()
        } else {
            addLines([.latency, .traffic, .values, lastLine, .cluster], row: body.row)
        }
    }

    /// The pane in the last summary line. Advice takes priority.
    private var lastLine: PaneKind {
        if content.hasAdvice { return .challenge }
        if content.hasChangeSummary { return .changeSummary }
        return content.hasPath ? .path : .messages
    }

    /// The map over the verdict, beside the other panes. The map's frame does not depend on those
    /// panes, so that nodes keep their places.
    private mutating func layOutTwoColumns() {
        let hasVerdict = content.outcomeRows > 0 && body.rows - content.verdictRows >= 21
        let hasAdviceLine = content.hasAdvice && !hasVerdict
        let area = body.highest(body.rows - (hasAdviceLine ? 1 : 0))
        let height = area.rows - 2
        let right =
            content.answerRows == nil
            ? min(max(34, columns * 39 / 100), 64) : min(max(40, columns * 45 / 100), 84)

        let verdictRows = hasVerdict ? content.verdictRows : 0
        let mapRows = height - (hasVerdict ? verdictRows + 1 : 0)
        stack(
            [(.cluster, mapRows), (.challenge, verdictRows)],
            in: area.leftmost(columns - right))
        let side =
            content.hasUplinkBesideMap ? panesWithUplink(height: height) : sidePanes(height: height)
        stack(side, in: area.droppingColumns(columns - right))
        if hasAdviceLine { addLines([.challenge], row: area.endRow) }
    }

    /// Returns the uplink and the `sidePanes` for which it leaves room. On a low screen, it shares
    /// the column only with the path to its node.
    private func panesWithUplink(height: Int) -> [(PaneKind, Int)] {
        let isMain = content.mainPane == .uplink
        guard height >= 30 else {
            let pathRows = content.hasPath && !isMain ? min(PathPane.rows.usual, height * 4 / 9) : 0
            return [(.path, pathRows), (.uplink, height - (pathRows > 0 ? pathRows + 1 : 0))]
        }
        let rows = isMain ? UplinkPane.rows.most : UplinkPane.rows.usual
        var panes = sidePanes(height: height - rows - 1)
        panes.insert((.uplink, rows), at: panes.firstIndex { $0.0 == .values } ?? 0)
        return panes
    }

    /// Returns the panes beside the map with their rows, which fill `height` with their borders.
    private func sidePanes(height: Int) -> [(PaneKind, Int)] {
        if let answerRows = content.answerRows {
            // Workloads without broadcast values have replies, perhaps keys, and the log.
            let replyRows = min(max(2, answerRows), height / 3)
            let rest = height - replyRows - 1
            guard content.hasKeys else { return [(.latency, replyRows), (.log, rest)] }
            let keyRows = rest >= 22 ? 13 : rest
            return [(.values, keyRows), (.latency, replyRows), (.log, rest - keyRows - 1)]
        }

        var panes =
            content.hasPath || content.hasProtocolCharts
            ? panesOfProtocol(height: height) : usualPanes(height: height)
        // The summary of a change takes the place of the first pane, so that no pane moves.
        if content.hasChangeSummary, let first = panes.firstIndex(where: { $0.1 > 0 }) {
            panes[first].0 = .changeSummary
        }
        return panes
    }

    /// Returns the result, the value sets, and a latency pane with room for two histograms.
    /// `StatisticsView.panes` creates that pane, which the two views share.
    private func usualPanes(height: Int) -> [(PaneKind, Int)] {
        let rows = height - 2
        let values = rows < 15 ? 2 : min(max(4, rows / 5), 8)
        // Rows beyond those of a screen of 40 go first to the plot of origins, and then to the
        // histogram.
        let wanted = rows <= 33 ? min(9, rows / 3 + 1) : min(16, max(9, rows - 27))
        let top = max(3, min(wanted, rows - values - Self.legibleRows))
        return [(.statistics, top), (.values, values), (.latency, rows - top - values)]
    }

    /// Returns the panes if the path of a value or the protocol's charts need the room.
    private func panesOfProtocol(height: Int) -> [(PaneKind, Int)] {
        var spare = height + 1
        /// Returns as many `rows` as are spare, and one more for the pane's edge; 0 for no pane.
        func take(_ rows: ClosedRange<Int>) -> Int {
            let count = spare > rows.lowerBound ? min(rows.upperBound, spare - 1) : 0
            if count > 0 { spare -= count + 1 }
            return count
        }
        /// Gives a pane spare rows, up to a total of `limit`.
        func grow(_ rows: inout Int, to limit: Int) {
            let more = rows > 0 ? max(0, min(spare, limit - rows)) : 0
            (rows, spare) = (rows + more, spare - more)
        }
        let hasPath = content.hasPath
        var latency = take(4...4)
        // The path is worth a smaller histogram, and value sets of only the newest value.
        var path = hasPath ? take(PathPane.rows.least...PathPane.rows.usual) : 0
        var values = hasPath ? take(2...2) : 0
        grow(&latency, to: Self.legibleRows + 1)
        if !hasPath { values = take(3...5) }
        let top = take(MetricsPane.rows...MetricsPane.rows)
        grow(&path, to: PathPane.rows.usual + 2)
        if hasPath { grow(&values, to: 3) }
        grow(&path, to: PathPane.rows.usual + 4)
        grow(&latency, to: 12)
        grow(&values, to: 8)
        // The value sets get a heading and a row for each node, if there is room for all.
        if values + spare >= content.nodeCount + 2 { grow(&values, to: content.nodeCount + 2) }
        grow(&latency, to: 18)
        grow(&values, to: height)
        grow(&latency, to: height)
        return [
            (.statistics, top), (.path, path),
            (.values, values), (.latency, latency),
        ]
    }

    /// Places the cluster and the log beside the minimal run's events. A narrow screen has a small
    /// cluster above the events, or no cluster.
    private mutating func layOutMinimalRun() {
        let height = body.rows - 2
        let smallest = Self.smallestCluster
        guard columns >= 2 * smallest.columns + 16 else {
            let isHigh = height >= 2 * smallest.rows + 1
            let above = isHigh ? [(PaneKind.cluster, smallest.rows)] : []
            let rest = isHigh ? height - smallest.rows - 1 : height
            stack(above + [(.minimalRun, rest)], in: body)
            return
        }
        let left = max(smallest.columns + 2, columns * 2 / 5)
        let below = height >= 24 ? [(PaneKind.log, height / 2)] : []
        let rest = below.isEmpty ? height : height - height / 2 - 1
        stack([(.cluster, rest)] + below, in: body.leftmost(left))
        stack([(.minimalRun, height)], in: body.droppingColumns(left))
    }

    /// The cluster over as many panes as possible; a line each for the others.
    private mutating func layOutOneColumn() {
        let isTight = body.rows < Self.smallestCluster.rows + 6
        var asLines: [PaneKind] =
            isTight
            ? Array([.latency, .traffic].prefix(body.rows - Self.smallestCluster.rows - 2))
            : [.values, .latency, .traffic, lastLine]
        var clusterRows = body.rows - asLines.count - 2
        var below: [(PaneKind, Int)] = []
        var preferredRows: [(PaneKind, Int)] = [
            (.latency, Self.legibleRows), (.values, 4), (lastLine, 5), (.traffic, 4),
        ]
        if content.hasPath {
            preferredRows = [(lastLine, PathPane.rows.usual), (.latency, 6), (.values, 4)]
        }
        for (pane, paneRows) in preferredRows where clusterRows - paneRows >= 14 {
            clusterRows -= paneRows
            below.append((pane, paneRows))
            asLines.removeAll { $0 == pane }
        }
        stack([(.cluster, clusterRows)] + below, in: body)
        addLines(asLines, row: body.endRow - asLines.count)
    }
}
