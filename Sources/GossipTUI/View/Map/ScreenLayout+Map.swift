import Drawing

extension PaneKind {
    /// The pane that explains the result of a run that is *judged*: it passes or fails a test, such
    /// as a challenge. For a program under test, it may include advice on how to repair it.
    fileprivate static var verdict: PaneKind { .challenge }
}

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
/// The height of a pane excludes its frame. A column of panes needs `frameSize` more rows for its
/// top and bottom, and one for each edge between two panes.
extension ScreenLayout {
    /// The rows, or the columns, of a frame's two opposite edges.
    private static let frameSize = 2
    private static let smallestMap = (columns: 28, rows: 6)
    /// The height at which a pane with a chart, such as the latency histogram, is legible.
    static let minLegibleChartRows = 7
    /// The rows that the map keeps in a single column before another pane gets a frame.
    private static let preferredMapRows = 14
    /// The smallest body that has panes beside the map.
    private static let minTwoColumnBody = (columns: 76, rows: 16)
    /// The rows of the body that must remain if the verdict gets a frame below the map.
    private static let minRowsAboveVerdict = 21

    mutating func layOutMap() {
        let fitsTwoColumns =
            columns >= Self.minTwoColumnBody.columns && body.rows >= Self.minTwoColumnBody.rows
        // A single column needs the smallest map with its frame, and one summary line.
        let fitsOneColumn =
            columns >= Self.smallestMap.columns + Self.frameSize
            && body.rows >= Self.smallestMap.rows + Self.frameSize + 1

        if content.bodyKind == .minimalRun {
            layOutMinimalRun()
        } else if fitsTwoColumns {
            layOutTwoColumns()
        } else if content.mainPane == .uplink {
            // A single column has no place for the uplink, so it replaces the map.
            fillWithMainPane()
        } else if fitsOneColumn {
            layOutOneColumn()
        } else {
            addSummaryLines([.latency, .traffic, .values, explainingPane, .cluster], row: body.row)
        }
    }

    /// The pane that explains the run. A small screen has one place for it, which goes to the first
    /// that exists: a verdict with advice, the effect of the latest change, the path of a value to
    /// its last node, or the messages in flight.
    private var explainingPane: PaneKind {
        if content.hasAdvice { return .verdict }
        if content.hasChangeSummary { return .changeSummary }
        return content.hasPathPane ? .path : .messages
    }

    // MARK: A minimal run

    /// Places the map and the log beside the events of a minimal run. A narrow screen has a small
    /// map above the events, or no map.
    private mutating func layOutMinimalRun() {
        let minColumnsSideBySide = 72
        let minHeightWithLog = 24
        let height = body.rows - Self.frameSize
        let smallest = Self.smallestMap

        guard columns >= minColumnsSideBySide else {
            // The events must get at least as many rows as the map.
            let rowsBelowMap = height - smallest.rows - 1
            if rowsBelowMap >= smallest.rows {
                stack([(.cluster, smallest.rows), (.minimalRun, rowsBelowMap)], in: body)
            } else {
                stack([(.minimalRun, height)], in: body)
            }
            return
        }

        let leftColumns = max(smallest.columns + Self.frameSize, columns * 2 / 5)
        let hasLog = height >= minHeightWithLog
        let logRows = hasLog ? height / 2 : 0
        let mapRows = hasLog ? height - logRows - 1 : height
        stack([(.cluster, mapRows), (.log, logRows)], in: body.leftColumns(leftColumns))
        stack([(.minimalRun, height)], in: body.droppingColumns(leftColumns))
    }

    // MARK: Two columns

    /// Places the map over the verdict, beside the other panes. The map keeps its size when a pane
    /// beside it comes or goes during a run, so the nodes keep their places.
    private mutating func layOutTwoColumns() {
        let isJudged = content.outcomeRows > 0  // Only a judged run has a bar for its outcome.
        let verdictFits = body.rows - content.verdictRows >= Self.minRowsAboveVerdict
        let hasVerdictPane = isJudged && verdictFits

        let hasAdviceLine = content.hasAdvice && !hasVerdictPane
        let area = body.topRows(body.rows - (hasAdviceLine ? 1 : 0))
        let height = area.rows - Self.frameSize
        let mapColumns = columns - sideColumns

        let verdictRows = hasVerdictPane ? content.verdictRows : 0
        let mapRows = height - (hasVerdictPane ? verdictRows + 1 : 0)
        stack([(.cluster, mapRows), (.verdict, verdictRows)], in: area.leftColumns(mapColumns))
        stack(panesBesideMap(height: height), in: area.droppingColumns(mapColumns))
        if hasAdviceLine { addSummaryLines([.verdict], row: area.endRow) }
    }

    /// The width of the panes beside the map: a share of the screen, within limits. It is larger if
    /// they show the replies to clients instead of broadcast values.
    private var sideColumns: Int {
        func share(percent: Int, atLeast least: Int, atMost most: Int) -> Int {
            min(max(least, columns * percent / 100), most)
        }
        let showsReplies = content.replyPaneRows != nil
        return showsReplies
            ? share(percent: 45, atLeast: 40, atMost: 84)
            : share(percent: 39, atLeast: 34, atMost: 64)
    }

    // MARK: One column

    private mutating func layOutOneColumn() {
        var asLines: [PaneKind] = [.values, .latency, .traffic, explainingPane]
        let rowsInsideFrame = body.rows - Self.frameSize

        // If those do not fit below the smallest map, keep at most two lines, and frame no pane.
        let roomForLines = rowsInsideFrame - Self.smallestMap.rows
        guard roomForLines >= asLines.count else {
            let kept: [PaneKind] = Array([.latency, .traffic].prefix(roomForLines))
            stack([(.cluster, rowsInsideFrame - kept.count)], in: body)
            addSummaryLines(kept, row: body.endRow - kept.count)
            return
        }

        // Turn lines into framed panes while the map can spare the rows. The edge above such a
        // pane costs the map nothing, because it takes the row that the pane's line gives up.
        var mapRows = rowsInsideFrame - asLines.count
        var framed: [PaneHeight] = []
        for candidate in panesBelowMap {
            guard mapRows - candidate.rows >= Self.preferredMapRows else { continue }
            mapRows -= candidate.rows
            framed.append(candidate)
            asLines.removeAll { $0 == candidate.pane }
        }

        stack([(.cluster, mapRows)] + framed, in: body)
        addSummaryLines(asLines, row: body.endRow - asLines.count)
    }

    /// The panes that may get a frame in a single column, with their heights, most important first.
    private var panesBelowMap: [PaneHeight] {
        // With a path, the explaining pane comes first, and the traffic stays a line. It keeps the
        // path's height even while it shows a verdict or a change's summary instead.
        if content.hasPathPane {
            return [
                (pane: explainingPane, rows: PathPane.rows.usual), (pane: .latency, rows: 6),
                (pane: .values, rows: 4),
            ]
        }
        return [
            (pane: .latency, rows: Self.minLegibleChartRows), (pane: .values, rows: 4),
            (pane: explainingPane, rows: 5), (pane: .traffic, rows: 4),
        ]
    }
}
