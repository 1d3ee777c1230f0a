import Drawing

/// The layout of the map view. As the screen shrinks, it goes from two columns to one, and then to
/// a summary line for each pane:
///
/// ```
/// ╭ cluster ─╮╭ statistics ╮    ╭ cluster ─╮     latency  …
/// │          │├ values ────┤    │          │     traffic  …
/// ├ verdict ─┤├ latency ───┤    ╰──────────╯     values   …
/// ╰──────────╯╰────────────╯     latency  …      cluster  …
/// ```
///
/// The verdict, which is the pane `.challenge`, gives the reasons for the outcome of a judged run.
extension ScreenLayout {
    /// The smallest useful picture of the cluster.
    private static let smallestCluster = (columns: 28, rows: 6)
    /// The rows that the value sets and the histogram each need to be legible.
    static let legibleRows = 7
    /// The rows that the map keeps in a single column before another pane gets a frame.
    private static let preferredClusterRows = 14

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
            addLines([.latency, .traffic, .values, lastSummaryPane, .cluster], row: body.row)
        }
    }

    /// The pane in the last summary line. Advice takes priority.
    private var lastSummaryPane: PaneKind {
        if content.hasAdvice { return .challenge }
        if content.hasChangeSummary { return .changeSummary }
        return content.hasPath ? .path : .messages
    }

    /// Places the map over the verdict, beside the other panes. The map's frame does not depend on
    /// those panes, so that nodes keep their places.
    private mutating func layOutTwoColumns() {
        let hasVerdict = content.outcomeRows > 0 && body.rows - content.verdictRows >= 21
        // Without a frame for the verdict, its advice gets a line below both columns.
        let hasAdviceLine = content.hasAdvice && !hasVerdict
        let area = body.highest(body.rows - (hasAdviceLine ? 1 : 0))
        let height = area.rows - 2
        let mapColumns = columns - sideColumns

        let verdictRows = hasVerdict ? content.verdictRows : 0
        let mapRows = height - (hasVerdict ? verdictRows + 1 : 0)
        stack([(.cluster, mapRows), (.challenge, verdictRows)], in: area.leftmost(mapColumns))
        stack(panesBesideMap(height: height), in: area.droppingColumns(mapColumns))
        if hasAdviceLine { addLines([.challenge], row: area.endRow) }
    }

    /// The width of the panes beside the map. Workloads that show replies instead of values get
    /// more.
    private var sideColumns: Int {
        content.answerRows == nil
            ? min(max(34, columns * 39 / 100), 64) : min(max(40, columns * 45 / 100), 84)
    }

    /// Places the cluster and the log beside the minimal run's events. A narrow screen has a small
    /// cluster above the events, or no cluster.
    private mutating func layOutMinimalRun() {
        let height = body.rows - 2
        let smallest = Self.smallestCluster
        guard columns >= 2 * smallest.columns + 16 else {
            let hasRoomForCluster = height >= 2 * smallest.rows + 1
            let clusterRows = hasRoomForCluster ? smallest.rows : 0
            let eventRows = hasRoomForCluster ? height - clusterRows - 1 : height
            stack([(.cluster, clusterRows), (.minimalRun, eventRows)], in: body)
            return
        }

        let leftColumns = max(smallest.columns + 2, columns * 2 / 5)
        let hasLog = height >= 24
        let logRows = hasLog ? height / 2 : 0
        let clusterRows = hasLog ? height - logRows - 1 : height
        stack([(.cluster, clusterRows), (.log, logRows)], in: body.leftmost(leftColumns))
        stack([(.minimalRun, height)], in: body.droppingColumns(leftColumns))
    }

    /// Places the cluster over as many panes as fit, and gives the others a line each.
    private mutating func layOutOneColumn() {
        // 1. Begin with summary lines only. A low screen keeps those that fit below the smallest
        //    map.
        let isTight = body.rows < Self.smallestCluster.rows + 6
        var asLines: [PaneKind] =
            isTight
            ? Array([.latency, .traffic].prefix(body.rows - Self.smallestCluster.rows - 2))
            : [.values, .latency, .traffic, lastSummaryPane]
        var clusterRows = body.rows - asLines.count - 2

        // 2. Turn lines into framed panes while the map can spare the rows. The row of the line
        //    becomes the pane's edge.
        let candidates: [PaneHeight] =
            content.hasPath
            ? [(lastSummaryPane, PathPane.rows.usual), (.latency, 6), (.values, 4)]
            : [(.latency, Self.legibleRows), (.values, 4), (lastSummaryPane, 5), (.traffic, 4)]
        var framed: [PaneHeight] = []
        for candidate in candidates {
            guard clusterRows - candidate.rows >= Self.preferredClusterRows else { continue }
            clusterRows -= candidate.rows
            framed.append(candidate)
            asLines.removeAll { $0 == candidate.pane }
        }

        stack([(.cluster, clusterRows)] + framed, in: body)
        addLines(asLines, row: body.endRow - asLines.count)
    }
}
