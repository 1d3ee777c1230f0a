import Drawing
import Engine

/// The layout of `RaceScreen`: a frame for each cluster, called its *lane*, perhaps a chart of the
/// nodes reached, and the sentences below them.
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
    /// The parts of one cluster's frame, from top to bottom.
    struct Lane {
        let frame: Rect
        /// The part of the upper edge for the name and the status.
        let title: Rect
        /// The cluster's map, or its *spread*: the tree along which the current value travelled.
        let picture: Rect
        /// The legend of the picture; nil if it shares the upper edge with the name.
        let legend: Rect?
        /// The line about the current value. In a very low frame, it is in the upper edge.
        let progress: Rect
        /// The line across the frame, with the histogram's title; nil if there is no room for it.
        let divider: Rect?
        /// The histogram of all values. A small one has its axis in the lower edge.
        let histogram: Rect
    }

    let lanes: [Lane]
    /// The frame of the chart of the nodes reached; nil if there is none.
    let chart: Rect?
    /// The sentences about the current value and about all values.
    let sentences: Rect

    /// The least width for maps.
    static let minColumns = 60
    /// The least height for maps: of two clusters without a chart, and of any other race.
    private static let minRowsForDuel = 14
    private static let minRowsForOthers = 17
    /// The least height at which the sentences get three rows instead of two.
    private static let minRowsForLongSentences = 30
    /// The least width of a lane for spreads side by side.
    private static let minSpreadColumns = 26
    /// The greatest height for which a lane with a spread is planned; see `Lane.init`.
    private static let maxPlannedRowsWithSpread = 20

    var pictures: [Rect] { lanes.map(\.picture) }

    /// Creates the layout of `race`; nil if `area` has room only for lines of text.
    ///
    /// `hasSpreads` is true if the lanes show the trees along which the value travelled, instead of
    /// maps. Trees need height, so they take the chart's room, and are side by side if they fit.
    init?(of race: Race, in area: Rect, hasSpreads: Bool = false) {
        let count = race.names.count
        // Values that spread in rounds of gossip are hard to follow on maps, so a chart is added.
        let needsChart = race.hasGossip && !hasSpreads
        let isDuel = count == 2 && !needsChart
        let minRows = isDuel ? Self.minRowsForDuel : Self.minRowsForOthers
        guard area.columns >= Self.minColumns, area.rows >= minRows else { return nil }

        let sentenceRows = area.rows >= Self.minRowsForLongSentences ? 3 : 2
        sentences = area.lowest(sentenceRows).inset(columns: 1)
        let body = area.highest(sentences.row - area.row)

        // Layouts with two tiers give the upper tier three fifths above a chart, or else half.
        let topRows = needsChart ? body.rows * 3 / 5 : (body.rows + 1) / 2
        let top = body.highest(topRows)
        let bottom = body.droppingRows(topRows)

        let frames: [Rect]
        if isDuel {
            frames = hasSpreads ? body.halves : Self.duelFrames(of: race, in: body)
            chart = nil
        } else if hasSpreads, area.columns / count >= Self.minSpreadColumns {
            frames = body.parts(count: count)
            chart = nil
        } else if needsChart {
            frames = top.parts(count: count)
            chart = bottom
        } else {
            // Of four quarters, three maps leave the last to the chart.
            let quarters = top.halves + bottom.halves
            frames = Array(quarters.prefix(count))
            chart = count == 3 && !hasSpreads ? quarters.last : nil
        }

        // All lanes are planned for the height of the lowest, so that their histograms are equally
        // high. A lower plan gives a smaller histogram, which leaves a spread more rows.
        let fewestRows = frames.map(\.rows).reduce(.max, min)
        let plannedRows = hasSpreads ? min(fewestRows, Self.maxPlannedRowsWithSpread) : fewestRows
        lanes = frames.map { Lane(in: $0, plannedRows: plannedRows) }
    }

    /// Returns the frames of two clusters, which are usually the halves of `area`.
    ///
    /// The exception is a small heap against a small grid on a narrow screen. Half of the screen is
    /// too narrow for the names of the heap's leaves, and more than the grid needs, so the heap
    /// gets the wider frame. Large clusters show no names, and keep equal areas to be compared.
    private static func duelFrames(of race: Race, in area: Rect) -> [Rect] {
        // The widths that the two maps need.
        let heapColumns = 46
        let gridColumns = 34

        let overlays = race.scenarios.map(\.overlay)
        let isSmall = race.scenarios.allSatisfy { $0.nodeCount < ClusterSnapshot.smallestLargeTree }
        let isGridAgainstHeap = Set(overlays) == [.grid, .heap]
        let bothFit = area.columns >= heapColumns + gridColumns
        let halfSufficesForHeap = area.columns >= 2 * heapColumns
        guard isGridAgainstHeap, isSmall, bothFit, !halfSufficesForHeap else { return area.halves }

        let leftColumns = overlays[0] == .heap ? heapColumns : area.columns - heapColumns
        return [area.leftmost(leftColumns), area.droppingColumns(leftColumns)]
    }
}

extension RaceLayout.Lane {
    /// The least planned height of a tall lane, and of a lane with a divider.
    private static let minTallRows = 25
    private static let minRowsForDivider = 11
    /// A lane lower than this has its progress in the upper edge, if it is wide enough.
    private static let minRowsForProgressLine = 10
    private static let minColumnsForProgressInEdge = 40
    /// The columns that the title then leaves to the progress.
    private static let progressColumnsInEdge = 17

    /// Divides `frame` from the bottom up. The heights of the parts are chosen as if the frame had
    /// `plannedRows`. These are the main forms:
    ///
    /// ```
    ///  tall             medium           very low
    ///  ╭ title ─────╮   ╭ title ─────╮   ╭ title ─ progress ╮
    ///  │ picture    │   │ picture    │   │ picture          │
    ///  │ legend     │   │ progress   │   │ histogram        │
    ///  │ progress   │   ├ divider ───┤   ╰ its axis ────────╯
    ///  ├ divider ───┤   │ histogram  │
    ///  │ histogram  │   ╰ its axis ──╯
    ///  ╰────────────╯
    /// ```
    fileprivate init(in frame: Rect, plannedRows: Int) {
        self.frame = frame

        let isTall = plannedRows >= Self.minTallRows
        let hasDivider = plannedRows >= Self.minRowsForDivider
        if isTall {
            // Beyond its least height, the histogram gets the rows that the other parts can spare,
            // up to a third of the lane.
            let leastRows = 5
            let rowsOfOtherParts = 23
            let spareRows = min(plannedRows - rowsOfOtherParts, plannedRows / 3)
            histogram = PaneFrame.inside(of: frame).lowest(max(leastRows, spareRows))
        } else {
            // The histogram gets a fifth of the lane, which includes the lower edge.
            let leastRows = hasDivider ? 3 : 2
            histogram = frame.inset(columns: 2).lowest(max(leastRows, plannedRows / 5))
        }
        let histogramOffset = histogram.row - frame.row
        divider = hasDivider ? frame.line(histogramOffset - 1) : nil

        let aboveHistogram = frame.inner.highest((divider ?? histogram).row - frame.inner.row)

        // In a very low lane, a line for the progress would leave the map too few rows to draw the
        // links between its nodes. So the progress moves into the upper edge.
        let hasProgressInEdge =
            plannedRows < Self.minRowsForProgressLine
            && frame.columns >= Self.minColumnsForProgressInEdge
        if hasProgressInEdge {
            title = frame.line(0).leftmost(frame.columns - Self.progressColumnsInEdge)
            // `RaceLane` writes nothing in the title's last two columns. The progress starts there.
            progress = frame.line(0).leftmost(frame.columns - 2).droppingColumns(title.columns - 2)

            // The upper edge takes one row, and the histogram two. If the frame is higher than
            // planned, the legend gets the extra row, and otherwise it has no rows.
            picture = aboveHistogram.highest(plannedRows - 3)
            legend = aboveHistogram.droppingRows(picture.rows).inset(columns: 1)
        } else {
            title = frame.line(0)
            progress = aboveHistogram.lowest(1).inset(columns: 1)
            let lineAboveProgress = progress.line(-1)
            legend = isTall ? lineAboveProgress : nil
            picture = aboveHistogram.highest((legend ?? progress).row - aboveHistogram.row)
        }
    }
}

extension Rect {
    /// Returns the rectangle in `count` parts, side by side.
    func parts(count: Int) -> [Rect] {
        (0..<count).map { index in
            leftmost(columns * (index + 1) / count).droppingColumns(columns * index / count)
        }
    }
}
