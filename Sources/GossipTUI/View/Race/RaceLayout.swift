import Drawing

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
    /// The area from the stopwatch down to the end of the frame.
    let clocks: [Rect]
    /// The frame of the chart of the nodes reached; nil if there is none.
    let chart: Rect?
    let score: Rect
    let words: Rect
    /// The size of the stopwatches' digits; nil if each has one line.
    let digits: LargeText.Size?

    /// Creates the layout of `count` clusters; nil if `area` has room only for lines of text.
    init?(in area: Rect, count: Int, needsChart: Bool) {
        let isDuel = count == 2 && !needsChart
        guard area.columns >= 60, area.rows >= (isDuel ? 14 : 17) else { return nil }
        let isHigh = area.rows >= 34
        words = area.lowest(2).inset(columns: 2)
        score = area.highest(area.rows - 2).lowest(isHigh && isDuel ? 4 : 1)
        let body = area.highest(score.row - area.row)
        let topRows = needsChart ? max(8, body.rows * 4 / 9) : body.rows / 2
        let (top, bottom) = (body.highest(topRows), body.droppingRows(topRows))
        if isDuel {
            (frames, chart) = (body.halves, nil)
        } else if needsChart {
            (frames, chart) = (top.parts(count: count), bottom)
        } else {
            frames = Array((top.halves + bottom.halves).prefix(count))
            chart = count == 3 ? bottom.halves[1] : nil
        }
        let size: LargeText.Size = isHigh && area.columns >= 114 ? .double : .full
        digits = isDuel ? size : nil
        // Below large digits are a blank row, the bar and, with enough room, two facts.
        let below = isDuel ? size.rawValue + 2 + (isHigh ? 2 : 0) : 1
        pictures = frames.map { $0.inner.highest($0.inner.rows - below) }
        clocks = frames.map { $0.inner.lowest(below) }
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
