import Drawing
import Engine

/// The layout of `RaceScreen`: a frame for each cluster, called its *lane*, perhaps a chart of the
/// nodes reached, and the sentences below them.
///
/// ```
///   two        three           four           with gossip alone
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
    let words: Rect

    /// The least width for maps.
    static let minColumns = 60
    /// The least width of a lane for spreads side by side.
    private static let minSpreadColumns = 26

    var pictures: [Rect] { lanes.map(\.picture) }

    /// Creates the layout of `race`; nil if `area` has room only for lines of text.
    ///
    /// `hasSpreads` is true if the lanes show the trees along which the value travelled, instead of
    /// maps. Trees need height, so they take the chart's room, and are side by side if they fit.
    init?(of race: Race, in area: Rect, hasSpreads: Bool = false) {
        let count = race.names.count
        // If values spread in rounds of gossip, the maps explain little.
        let needsChart = race.hasGossip && !hasSpreads
        let isDuel = count == 2 && !needsChart
        guard area.columns >= Self.minColumns, area.rows >= (isDuel ? 14 : 17) else { return nil }

        words = area.lowest(area.rows >= 30 ? 3 : 2).inset(columns: 1)
        let body = area.highest(words.row - area.row)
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

        // Planning a lane as if it were lower leaves more of it to the picture.
        let fewestRows = frames.map(\.rows).reduce(.max, min)
        let plannedRows = hasSpreads ? min(fewestRows, 20) : fewestRows
        lanes = frames.map { Lane(in: $0, plannedRows: plannedRows) }
    }

    /// Returns the halves of `area`. On a narrow screen, a heap takes the columns for the names of
    /// its leaves from a grid, which can spare them. Large clusters have no names, and need equal
    /// areas to be compared.
    private static func duelFrames(of race: Race, in area: Rect) -> [Rect] {
        let heapColumns = 46
        let gridColumns = 34
        let overlays = race.scenarios.map(\.overlay)
        let isSmall = race.scenarios.allSatisfy { $0.nodeCount < ClusterSnapshot.smallestLargeTree }
        let isGridAgainstHeap = Set(overlays) == [.grid, .heap]
        let bothFit = area.columns >= heapColumns + gridColumns
        let halfSufficesForHeap = area.columns >= 2 * heapColumns
        guard isGridAgainstHeap, isSmall, bothFit, !halfSufficesForHeap else { return area.halves }

        let first = overlays[0] == .heap ? heapColumns : area.columns - heapColumns
        return [area.leftmost(first), area.droppingColumns(first)]
    }
}

extension RaceLayout.Lane {
    /// Divides `frame` like a frame of `plannedRows`, so that all histograms have the same height.
    fileprivate init(in frame: Rect, plannedRows: Int) {
        self.frame = frame

        // The lane is divided from the bottom up. A small histogram extends into the lower edge.
        let isTall = plannedRows >= 25
        let hasDivider = plannedRows >= 11
        if isTall {
            histogram = PaneFrame.inside(of: frame).lowest(
                max(5, min(plannedRows - 23, plannedRows / 3)))
        } else {
            histogram = frame.inset(columns: 2).lowest(max(hasDivider ? 3 : 2, plannedRows / 5))
        }
        divider = hasDivider ? frame.line(histogram.row - frame.row - 1) : nil

        let above = frame.inner.highest((divider ?? histogram).row - frame.inner.row)
        // A picture of fewer than six rows would lose its links. So a very low frame that is wide
        // enough has the progress in its upper edge.
        let hasProgressInEdge = plannedRows < 10 && frame.columns >= 40
        if hasProgressInEdge {
            title = frame.line(0).leftmost(frame.columns - 17)
            progress = frame.line(0).inset(columns: 2).droppingColumns(title.columns - 4)
            picture = above.highest(plannedRows - 3)
            legend = above.droppingRows(picture.rows).inset(columns: 1)
        } else {
            title = frame.line(0)
            progress = above.lowest(1).inset(columns: 1)
            legend = isTall ? progress.line(-1) : nil
            picture = above.highest((legend ?? progress).row - above.row)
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
