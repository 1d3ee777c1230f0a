import Drawing
import Engine

/// The layout of a race's first screen.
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
    /// The frames of the clusters, and the pictures in them.
    let frames: [Rect]
    let pictures: [Rect]
    /// The line below each picture, about the current value.
    let progress: [Rect]
    /// The areas of the results in large digits; empty if there is no room for them.
    let results: [Rect]
    /// The frame of the chart of the nodes reached; nil if there is none.
    let chart: Rect?
    let score: Rect
    let words: Rect

    /// Creates the layout of `race`; nil if `area` has room only for lines of text.
    /// Spreads need height, so they take the chart's room, and are side by side if they fit.
    init?(of race: Race, in area: Rect, hasSpreads: Bool = false) {
        let (count, needsChart) = (race.names.count, race.hasGossip && !hasSpreads)
        let isDuel = count == 2 && !needsChart
        guard area.columns >= 60, area.rows >= (isDuel ? 14 : 17) else { return nil }
        words = area.lowest(2).inset(columns: 2)
        score = area.highest(area.rows - 2).lowest(1).inset(columns: 2)
        let body = area.highest(score.row - area.row)
        let topRows = needsChart ? max(8, body.rows * 4 / 9) : body.rows / 2
        let (top, bottom) = (body.highest(topRows), body.droppingRows(topRows))
        if isDuel {
            frames = hasSpreads ? body.halves : Self.duelFrames(of: race, in: body)
            chart = nil
        } else if hasSpreads, area.columns / count >= 26 {
            (frames, chart) = (body.parts(count: count), nil)
        } else if needsChart {
            (frames, chart) = (top.parts(count: count), bottom)
        } else {
            frames = Array((top.halves + bottom.halves).prefix(count))
            chart = count == 3 && !hasSpreads ? bottom.halves[1] : nil
        }
        let hasResults = isDuel && area.rows >= 32 && area.columns >= 100
        let below = hasResults ? LargeNumber.rows + 1 : 1
        pictures = frames.map { $0.inner.highest($0.inner.rows - below) }
        let text = frames.map { $0.inner.lowest(below).inset(columns: 1) }
        progress = text.map { $0.line(0) }
        results = hasResults ? text.map { $0.droppingRows(1) } : []
    }

    /// Returns the halves of `area`. On a narrow screen, a heap takes the columns for the names of
    /// its leaves from a grid, which can spare them.
    private static func duelFrames(of race: Race, in area: Rect) -> [Rect] {
        let heapColumns = 46
        let gridColumns = 34
        let overlays = race.scenarios.map(\.overlay)
        guard Set(overlays) == [.grid, .heap],
            (heapColumns + gridColumns..<2 * heapColumns).contains(area.columns)
        else { return area.halves }

        let first = overlays[0] == .heap ? heapColumns : area.columns - heapColumns
        return [area.leftmost(first), area.droppingColumns(first)]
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
