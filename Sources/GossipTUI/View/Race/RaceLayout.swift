import Drawing
import Engine

/// The layout of `RaceScreen`: a frame for each cluster, perhaps a chart of the nodes reached, and
/// the sentences below them.
///
/// A cluster's frame is its *lane*, which holds a picture above a histogram. The picture is the
/// cluster's map or, if the user asks for it, a `SpreadPane`.
///
/// ```
///   two        three           four           with gossip in rounds
///  ┌───┬───┐  ┌───┬───────┐   ┌───┬───┐      ┌───┬───┬───┐
///  │ A │ B │  │ A │   B   │   │ A │ B │      │ A │ B │ C │
///  │   │   │  ├───┼───────┤   ├───┼───┤      ├───┴───┴───┤
///  │   │   │  │ C │ chart │   │ C │ D │      │   chart   │
///  └───┴───┘  └───┴───────┘   └───┴───┘      └───────────┘
/// ```
struct RaceLayout {
    let lanes: [Lane]
    let chart: Rect?
    /// The sentences about the current value and about all values.
    let sentences: Rect

    /// The least width for maps.
    static let minColumns = 60
    /// The least height for maps: in a *duel* (two clusters and no chart), and in any other race.
    private static let minRowsForDuel = 14
    private static let minRowsForOthers = 17
    private static let minRowsForLongSentences = 30
    /// The least width of a lane for spreads side by side.
    private static let minSpreadColumns = 26
    /// The lane height beyond which the histogram below a spread stops growing, so that further
    /// rows go to the spread.
    private static let maxPlannedRowsWithSpread = 20

    var pictureAreas: [Rect] { lanes.map(\.picture) }

    /// Creates the layout of `race`; nil if `area` has room only for lines of text.
    ///
    /// Spreads need height, so they take the chart's room, and are side by side if they fit.
    init?(of race: Race, in area: Rect, hasSpreads: Bool = false) {
        let count = race.names.count
        // Values that spread in rounds of gossip are hard to follow on maps, so a chart is added.
        let needsChart = race.hasGossip && !hasSpreads
        let isDuel = count == 2 && !needsChart
        let minRows = isDuel ? Self.minRowsForDuel : Self.minRowsForOthers
        guard area.columns >= Self.minColumns, area.rows >= minRows else { return nil }

        let sentenceRows = area.rows >= Self.minRowsForLongSentences ? 3 : 2
        sentences = area.bottomRows(sentenceRows).inset(columns: 1)
        let body = area.topRows(sentences.row - area.row)

        let frames: [Rect]
        if isDuel {
            frames = hasSpreads ? body.halves : Self.duelFrames(of: race, in: body)
            chart = nil
        } else if hasSpreads {
            let fitSideBySide = area.columns / count >= Self.minSpreadColumns
            frames = fitSideBySide ? body.parts(count: count) : Array(body.quarters.prefix(count))
            chart = nil
        } else if needsChart {
            let laneRows = body.rows * 3 / 5
            frames = body.topRows(laneRows).parts(count: count)
            chart = body.droppingRows(laneRows)
        } else {
            // Three maps leave the last quarter to the chart.
            frames = Array(body.quarters.prefix(count))
            chart = count == 3 ? body.quarters.last : nil
        }

        // Frames may differ in height. All are divided as if they had the same `plannedRows`, so
        // that their histograms are equally high.
        let fewestRows = frames.map(\.rows).reduce(.max, min)
        let plannedRows = hasSpreads ? min(fewestRows, Self.maxPlannedRowsWithSpread) : fewestRows
        lanes = frames.map { Lane(in: $0, plannedRows: plannedRows) }
    }

    /// Returns the frames of two clusters, which are usually the halves of `area`.
    ///
    /// The exception is a small heap (a tree) against a small grid, on a narrow screen. There the
    /// heap gets the wider frame, which it needs for the names of its leaves. A larger heap would
    /// not have room for them even there.
    private static func duelFrames(of race: Race, in area: Rect) -> [Rect] {
        // The widths that the two maps need.
        let heapColumns = 46
        let gridColumns = 34

        let topologies = race.scenarios.map(\.topology)
        let isSmall = race.scenarios.allSatisfy {
            $0.nodeCount <= ClusterLayout.maxNodeCountWithPartialLinks
        }
        let isGridAgainstHeap = Set(topologies) == [.grid, .heap]
        let bothFit = area.columns >= heapColumns + gridColumns
        let halfSufficesForHeap = area.columns >= 2 * heapColumns
        guard isGridAgainstHeap, isSmall, bothFit, !halfSufficesForHeap else { return area.halves }

        let leftColumns = topologies[0] == .heap ? heapColumns : area.columns - heapColumns
        return [area.leftColumns(leftColumns), area.droppingColumns(leftColumns)]
    }

    // MARK: Lanes

    /// The parts of one cluster's frame in a race. A lane has one of four forms, by its size:
    ///
    /// ```
    ///  tall             medium           low              very low
    ///  ╭ title ─────╮   ╭ title ─────╮   ╭ title ─────╮   ╭ title ─ progress ╮
    ///  │ picture    │   │ picture    │   │ picture    │   │ picture          │
    ///  │ legend     │   │ progress   │   │ progress   │   │ histogram        │
    ///  │ progress   │   ├ divider ───┤   │ histogram  │   ╰ its axis ────────╯
    ///  ├ divider ───┤   │ histogram  │   ╰ its axis ──╯
    ///  │ histogram  │   ╰ its axis ──╯
    ///  ╰────────────╯
    /// ```
    struct Lane {
        let frame: Rect
        /// The part of the upper edge for the cluster's name and status.
        let title: Rect
        let picture: Rect
        let legend: LegendPlace
        /// The line about the current value.
        let progress: Rect
        /// The line across the frame, with the histogram's title; nil if there is no room for it.
        let divider: Rect?
        /// The histogram of all values.
        let histogram: Rect

        enum LegendPlace {
            /// In the upper edge, to the right of the status.
            case upperEdge
            /// In an area below the picture, which may be empty.
            case belowPicture(Rect)

            var isInUpperEdge: Bool { if case .upperEdge = self { true } else { false } }
        }

        private enum Form {
            case tall, medium, low, veryLow

            private static let minRowsForTall = 25
            private static let minRowsForMedium = 11
            /// The upper edge (1), a picture large enough to show links (6), the progress (1) and
            /// the histogram (2).
            private static let minRowsForLow = 1 + 6 + 1 + 2
            /// The least width at which the upper edge holds both the title and the progress.
            private static let minColumnsForVeryLow = 40

            init(rows: Int, columns: Int) {
                if rows >= Self.minRowsForTall {
                    self = .tall
                } else if rows >= Self.minRowsForMedium {
                    self = .medium
                } else if rows >= Self.minRowsForLow {
                    self = .low
                } else {
                    let fitsProgressInEdge = columns >= Self.minColumnsForVeryLow
                    self = fitsProgressInEdge ? .veryLow : .low
                }
            }
        }

        private static let progressColumnsInEdge = 17

        /// Divides `frame` from the bottom up.
        ///
        /// `plannedRows` decides the height of the histogram and, with the frame's width, the form.
        /// It is the same for all lanes of a race. The frame has at least that many rows.
        init(in frame: Rect, plannedRows: Int) {
            let form = Form(rows: plannedRows, columns: frame.columns)
            let hasDivider = form == .tall || form == .medium

            self.frame = frame
            histogram =
                form == .tall
                ? Self.tallHistogram(in: frame, plannedRows: plannedRows)
                : Self.smallHistogram(in: frame, plannedRows: plannedRows, hasDivider: hasDivider)
            let histogramOffset = histogram.row - frame.row
            divider = hasDivider ? frame.line(histogramOffset - 1) : nil

            // The other parts share the upper edge, between `╭` and `─╮`, and the rows below it.
            let edge = frame.line(0).leftColumns(frame.columns - 2).droppingColumns(1)
            let inside = frame.insideBorder
            let body = inside.topRows((divider ?? histogram).row - inside.row)

            switch form {
            case .tall:
                title = edge
                progress = body.bottomRows(1).inset(columns: 1)
                let legendAndProgress = body.bottomRows(2).inset(columns: 1)
                legend = .belowPicture(legendAndProgress.line(0))
                picture = body.topRows(legendAndProgress.row - body.row)
            case .medium, .low:
                title = edge
                progress = body.bottomRows(1).inset(columns: 1)
                legend = .upperEdge
                picture = body.topRows(progress.row - body.row)
            case .veryLow:
                title = edge.leftColumns(edge.columns - Self.progressColumnsInEdge)
                progress = edge.droppingColumns(title.columns)
                let edgeAndHistogramRows = 1 + histogram.rows
                picture = body.topRows(plannedRows - edgeAndHistogramRows)
                // The edge is full, so there is a legend only if the frame is taller than planned.
                legend = .belowPicture(body.droppingRows(picture.rows).inset(columns: 1))
            }
        }

        /// Returns a histogram inside the frame. As a lane grows from 25 to 28 rows, the picture
        /// gets the new rows, and the histogram keeps 5. Beyond that, the histogram gets them, up
        /// to a third of the lane.
        private static func tallHistogram(in frame: Rect, plannedRows: Int) -> Rect {
            let leastRows = 5
            let laneRowsBeforeGrowth = 28
            let furtherRows = max(0, plannedRows - laneRowsBeforeGrowth)
            let rows = min(leastRows + furtherRows, plannedRows / 3)
            return PaneFrame.contentArea(of: frame).bottomRows(rows)
        }

        /// Returns a histogram of about a fifth of the lane, with its axis in the lower edge.
        private static func smallHistogram(in frame: Rect, plannedRows: Int, hasDivider: Bool)
            -> Rect
        {
            let leastRows = hasDivider ? 3 : 2
            return frame.inset(columns: 2).bottomRows(max(leastRows, plannedRows / 5))
        }
    }
}

extension Rect {
    /// The four quarters in reading order. An odd row goes to the upper two.
    fileprivate var quarters: [Rect] {
        let upperRows = (rows + 1) / 2
        return topRows(upperRows).halves + droppingRows(upperRows).halves
    }

    func widened(by margin: Int) -> Rect { inset(columns: -margin) }

    func parts(count: Int) -> [Rect] {
        (0..<count).map { index in
            leftColumns(columns * (index + 1) / count).droppingColumns(columns * index / count)
        }
    }
}
