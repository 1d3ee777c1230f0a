import Drawing

/// The layout of the map view.
extension ScreenLayout {
    /// The smallest useful picture of the cluster.
    private static let smallestCluster = (columns: 28, rows: 6)
    /// The rows that the value sets and the histogram each need to be legible.
    private static let legibleRows = 7
    /// The rows of the stopwatch in large type, with the cost of a value.
    private static let stopwatchRows = 11

    mutating func layOutMap() {
        let smallest = Self.smallestCluster
        if content.filling == .minimalRun {
            layOutMinimalRun()
        } else if columns >= 76 && body.rows >= 16 {
            layOutTwoColumns()
        } else if columns >= smallest.columns + 2 && body.rows >= smallest.rows + 3 {
            layOutOneColumn()
        } else {
            addLines([.latency, .traffic, .values, lastLine, .cluster], row: body.row)
        }
    }

    /// The pane in the last summary line. Advice takes priority.
    private var lastLine: PaneKind { content.hasAdvice ? .challenge : .messages }

    /// The map over the table of topologies and the verdict; the stopwatch over the value sets over
    /// the histogram.
    private mutating func layOutTwoColumns() {
        let hasVerdict = content.outcomeRows > 0 && body.rows - content.verdictRows >= 21
        let hasAdviceLine = content.hasAdvice && !hasVerdict
        let area = body.highest(body.rows - (hasAdviceLine ? 1 : 0))
        let height = area.rows - 2
        let right =
            content.answerRows == nil
            ? min(max(34, columns * 39 / 100), 64) : min(max(40, columns * 45 / 100), 84)

        let verdictRows = hasVerdict ? content.verdictRows : 0
        var mapRows = height - (hasVerdict ? verdictRows + 1 : 0)
        let tableRows = min(content.topologyRows, max(mapRows >= 17 ? 5 : 4, mapRows / 4))
        if tableRows > 0 { mapRows -= tableRows + 1 }
        stack(
            [(.cluster, mapRows), (.topologies, tableRows), (.challenge, verdictRows)],
            in: area.leftmost(columns - right))
        stack(sidePanes(height: height), in: area.droppingColumns(columns - right))
        if hasAdviceLine { addLines([.challenge], row: area.endRow) }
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
        let hasStopwatch = height >= Self.stopwatchRows + 22
        let shared = height - 1 - (hasStopwatch ? Self.stopwatchRows + 1 : 0)
        // The value sets get a heading and a row for each node, if the histogram stays tall.
        let fullRows = content.nodeCount + 2
        let wanted = shared - fullRows >= 10 ? fullRows : shared * 45 / 100
        let valueRows = min(
            max(Self.legibleRows, wanted), shared - min(Self.legibleRows, shared / 2))
        let latencyRows = hasStopwatch ? min(18, shared - valueRows) : shared - valueRows
        let statisticsRows = hasStopwatch ? height - valueRows - latencyRows - 2 : 0
        return [(.statistics, statisticsRows), (.values, valueRows), (.latency, latencyRows)]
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
        let preferredRows: [(PaneKind, Int)] = [
            (.values, Self.legibleRows), (.latency, Self.legibleRows + 1), (.traffic, 4),
            (lastLine, 5),
        ]
        for (pane, paneRows) in preferredRows where clusterRows - paneRows >= 14 {
            clusterRows -= paneRows
            below.append((pane, paneRows))
            asLines.removeAll { $0 == pane }
        }
        stack([(.cluster, clusterRows)] + below, in: body)
        addLines(asLines, row: body.endRow - asLines.count)
    }
}
