import Drawing
import Engine

/// The time and the cost of a value, in large digits where there is room.
///
/// ```
///  value 7 took
///  ████  ████  █
///  █     █  █  █   ms
///  ████  ████  █
///  with the grid: 701 ms
///
///  56 messages for one value:
///  24 brought news, 32 did not
/// ```
///
/// Below that is the legend of the cluster's symbols, if there is room.
struct FiguresPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The value whose spread is shown; nil for the newest.
    let value: ValueID?
    /// The time of that value; nil to show the slowest one of all.
    var stopwatch: Stopwatch?
    /// The symbols of the cluster's picture to explain.
    var signs: [HelpOverlay.Entry] = []
    /// True if the verdict on the run is beside it, which tells of lost values.
    var isJudged = false

    var title: String { "figures" }

    private var figures: RunFigures { snapshot.figures }

    func summary(within columns: Int) -> StyledText {
        .joining(
            [
                .figure(latency.map { "\($0) ms" } ?? "—"),
                .figure(cost?.text ?? "—") + .label(" messages per operation"),
            ], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rest = area
        if let stopwatch {
            drawFigure(
                stopwatch.text, stopwatch.words, "ms", otherwise: "", note: stopwatch.comparison,
                rowsBelow: 3, on: &canvas, in: &rest)
        } else {
            drawSlowest(on: &canvas, in: &rest)
        }
        drawCost(on: &canvas, in: &rest)
        if stopwatch == nil { drawSpread(on: &canvas, in: &rest) }
        drawLegend(on: &canvas, in: rest)
    }

    private func drawSlowest(on canvas: inout Canvas, in area: inout Rect) {
        drawFigure(
            areValuesLost ? nil : latency,
            waiting == nil ? "slowest value" : "slowest value so far", "ms",
            otherwise: areValuesLost ? "some values were lost" : "no figure yet",
            note: areValuesLost
                ? nil
                : waiting?.text
                    ?? figures.propagation.quantile(0.5).map {
                        "half of the values within \($0.wholeMilliseconds) ms"
                    }, on: &canvas, in: &area)
    }

    /// Draws the cost of a value or, for the challenges, of an operation.
    private func drawCost(on canvas: inout Canvas, in area: inout Rect) {
        guard !ChallengeLimits.areMeant(for: snapshot.scenario) else {
            return drawFigure(
                cost?.text, "cost", "messages per operation", otherwise: "after a few values",
                note: cost?.parts ?? "3d allows 30, 3e allows 20", on: &canvas, in: &area)
        }
        guard let cost = snapshot.valueCost else {
            return drawFigure(
                nil, "messages for one value", "",
                otherwise: figures.since > .zero
                    ? "counted from the next one on" : "counted once one is there",
                note: nil, on: &canvas, in: &area)
        }
        let news = Int(cost.newsCount.rounded())
        let count = Int(cost.messageCount.rounded())
        // In batches, fewer messages bring a value to all nodes.
        let valueCount = Double(snapshot.liveCount - 1) / max(1, cost.newsCount)
        let note =
            valueCount >= 1.1
            ? "they bring \(((valueCount * 10).rounded() / 10).grouped) values at a time"
            : "\(news.grouped) brought news, \((count - news).grouped) did not"
        let words = count == 1 ? "message for one value" : "messages for one value"
        if area.rows >= 14 {
            drawFigure(
                count.grouped, words, "", otherwise: "", note: note, on: &canvas, in: &area)
        } else {
            let lines = [.figure(count.grouped) + .label(" \(words):"), StyledText.label(note)]
            canvas.write(lines, in: area)
            area = area.droppingRows(min(area.rows, lines.count + 1))
        }
    }

    private var waiting: WaitingValues? { WaitingValues(figures) }

    /// True if some values will never reach every node, as the verdict says.
    private var areValuesLost: Bool { isJudged && figures.incompleteCount > 0 }

    private var latency: String? { figures.propagation.maximum?.wholeMilliseconds }

    private var cost: Cost? { Cost(snapshot) }

    /// Draws a heading, a number in large digits if these leave `rowsBelow`, its unit, a note, and
    /// removes the used rows from `area`. Without a number, `otherwise` says why.
    private func drawFigure(
        _ number: String?, _ heading: String, _ unit: String, otherwise: String, note: String?,
        rowsBelow: Int = 0, on canvas: inout Canvas, in area: inout Rect
    ) {
        var lines = [StyledText(heading, .title)]
        let sizes = [false, true].map { LargeText(number ?? "", isHalf: $0) }
        let large = sizes.first { $0.columns <= area.columns } ?? sizes[1]
        let isLarge =
            number != nil && large.columns <= area.columns
            && area.rows >= large.height + 3 + rowsBelow
            && !(large.isHalf && glyphs == .ascii)
        var note = note
        if !isLarge {
            var line = StyledText.figure(number.map { "\($0) \(unit)" } ?? otherwise)
            // The note may find room beside a small figure.
            let longer = line + .label(" · \(note ?? "")")
            if note != nil, longer.columns <= area.columns { (line, note) = (longer, nil) }
            lines.append(line)
        }
        for line in lines where area.rows > 0 {
            canvas.write(line, column: area.column, row: area.row, width: area.columns)
            area = area.droppingRows(1)
        }
        if isLarge {
            large.draw(on: &canvas, column: area.column, row: area.row, style: .figure)
            let beside = large.columns + 2
            let fits = beside + unit.columns <= area.columns
            canvas.write(
                .label(fits ? unit : ""), column: area.column + beside,
                row: area.row + large.height - 1, width: max(0, area.columns - beside))
            area = area.droppingRows(large.height)
            if !fits {
                canvas.write(.label(unit), column: area.column, row: area.row, width: area.columns)
                area = area.droppingRows(1)
            }
        }
        for line in note?.wrapped(to: area.columns) ?? [] where area.rows > 0 {
            canvas.write(.label(line), column: area.column, row: area.row, width: area.columns)
            area = area.droppingRows(1)
        }
        if area.rows > 2 { area = area.droppingRows(1) }
    }

    /// Draws how far the value has spread.
    private func drawSpread(on canvas: inout Canvas, in area: inout Rect) {
        guard area.rows >= 2,
            let spread = snapshot.recentValues.last(where: { $0.value == value })
                ?? snapshot.recentValues.last
        else { return }
        let live = snapshot.liveCount
        let count = "\(spread.holderCount.grouped) of \(live.grouped)"
        canvas.write(
            StyledText("value \(spread.value) is known to", .title), column: area.column,
            row: area.row, width: area.columns)
        let cells = max(0, area.columns - count.columns - 3)
        let filled = live == 0 ? 0 : cells * min(spread.holderCount, live) / live
        let style: Style = spread.holderCount >= live ? .informed : .partlyInformed
        canvas.write(
            StyledText(String(repeating: "█", count: filled), style)
                + .faint(String(repeating: "░", count: cells - filled)) + .figure(" \(count)"),
            column: area.column, row: area.row + 1, width: area.columns)
        area = area.droppingRows(3)
    }

    /// Draws as many whole entries of the legend as fit at the bottom.
    private func drawLegend(on canvas: inout Canvas, in area: Rect) {
        let choices = signs.indices.reversed().lazy.map { last in
            HelpOverlay.lines(of: Array(signs[...last]), width: area.columns)
        }
        let lines = choices.first { $0.count <= area.rows } ?? []
        canvas.write(lines, in: area.lowest(lines.count))
    }
}
