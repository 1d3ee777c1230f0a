import Drawing
import Engine
import Text

/// The latency and the message cost of a value, in large digits if there is room.
///
/// ```
///  value 7 took
///  ████  ████  █
///  █     █  █  █   ms
///  ████  ████  █
///  the grid would take 701 ms
///
///  56 messages per value:
///  24 useful, 32 redundant
/// ```
///
/// Below that is the legend of the cluster's symbols, if there is room.
struct MetricsPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The value whose spread is shown; nil for the newest.
    let value: ValueID?
    /// The stopwatch for that value; nil to show the maximum latency of all values.
    var stopwatch: Stopwatch?
    /// The symbols of the cluster's picture to explain.
    var signs: [HelpOverlay.Entry] = []
    /// True if the run's verdict, which reports lost values, is also on the screen.
    var isJudged = false

    var title: String { "statistics" }

    private var statistics: RunFigures { snapshot.statistics }

    func summary(within columns: Int) -> StyledText {
        .joining(
            [
                .metric(latency.map { "\($0) ms" } ?? "—"),
                .metric(cost?.text ?? "—") + .label(" messages per operation"),
            ], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rest = area
        if let headline = snapshot.protocolState.headline {
            let readout = Readout(
                heading: headline.heading, number: headline.number, unit: headline.unit,
                note: headline.notes.first)
            draw(readout, rowsBelow: 3, on: &canvas, in: &rest)
        } else if let stopwatch {
            let time = Readout(
                heading: stopwatch.words, number: stopwatch.text, unit: "ms",
                note: stopwatch.comparison)
            draw(time, rowsBelow: 3, on: &canvas, in: &rest)
        } else {
            draw(slowest, on: &canvas, in: &rest)
        }
        drawCost(on: &canvas, in: &rest)
        if stopwatch == nil { drawSpread(on: &canvas, in: &rest) }
        drawLegend(on: &canvas, in: rest)
    }

    /// A number below its heading.
    private struct Readout {
        let heading: String
        var number: String?
        var unit = ""
        /// The text shown if there is no number.
        var placeholder = ""
        var note: String?
    }

    /// The maximum latency, with the median as a note.
    private var slowest: Readout {
        let waiting = OverdueValues(snapshot)
        let heading = waiting == nil ? "max latency" : "max latency so far"
        // Some values will never reach every node, as the verdict says.
        if isJudged && statistics.incompleteCount > 0 {
            return Readout(heading: heading, placeholder: "some values were lost")
        }
        let median = snapshot[.latency(0.5)]?.whole
        return Readout(
            heading: heading, number: latency, unit: "ms", placeholder: "no data yet",
            note: waiting?.text ?? median.map { "median \($0) ms" })
    }

    /// Draws the cost of a value or, for the challenges, of an operation.
    private func drawCost(on canvas: inout Canvas, in area: inout Rect) {
        guard !ChallengeLimits.areMeant(for: snapshot.scenario) else {
            let readout = Readout(
                heading: "cost", number: cost?.text, unit: "messages per operation",
                placeholder: "after a few values", note: cost?.parts ?? "3d allows 30, 3e allows 20"
            )
            return draw(readout, on: &canvas, in: &area)
        }
        guard let cost = statistics.valueCost else {
            let readout = Readout(heading: "messages per value", placeholder: "–")
            return draw(readout, on: &canvas, in: &area)
        }
        let (useful, count) = (Int(cost.usefulCount.rounded()), Int(cost.messageCount.rounded()))
        // With batching, each useful message delivers several values.
        let valueCount = Double(snapshot.liveCount - 1) / max(1, cost.usefulCount)
        // Only a message with a value can be redundant.
        let traffic = statistics.traffic
        let rest = traffic.sentCopies < traffic.serverSendCount ? "other" : "redundant"
        let note =
            valueCount >= 1.1
            ? "\(((valueCount * 10).rounded() / 10).grouped) values per useful message"
            : "\(useful.grouped) useful, \((count - useful).grouped) \(rest)"
        let words = count == 1 ? "message per value" : "messages per value"
        if area.rows >= 14 {
            draw(Readout(heading: words, number: count.grouped, note: note), on: &canvas, in: &area)
        } else {
            let line = StyledText.metric(count.grouped) + .label(" \(words):")
            canvas.append([line, .label(note), .empty], to: &area)
        }
    }

    private var latency: String? { snapshot[.latency(1)]?.whole }

    private var cost: Cost? { Cost(snapshot) }

    /// Draws a number, in large digits if that leaves `rowsBelow` rows free, and removes the used
    /// rows from `area`.
    private func draw(
        _ readout: Readout, rowsBelow: Int = 0, on canvas: inout Canvas, in area: inout Rect
    ) {
        let sizes: [LargeText.Size] = glyphs == .ascii ? [.full] : [.full, .half]
        let large = readout.number.flatMap { number in
            sizes.map { LargeText(number, size: $0) }.first { $0.columns <= area.columns }
        }
        let heading = StyledText(readout.heading, .title)
        var lines = readout.note?.wrapped(to: area.columns, style: .label) ?? []
        if let large, area.rows >= large.height + 3 + rowsBelow {
            canvas.append([heading], to: &area)
            large.draw(on: &canvas, in: area, style: .metric)
            let beside = area.line(large.height - 1).droppingColumns(large.columns + 2)
            if large.columns + 2 + readout.unit.columns <= area.columns {
                canvas.writeLine(.label(readout.unit), in: beside)
            } else {
                lines.insert(.label(readout.unit), at: 0)
            }
            area = area.droppingRows(large.height)
        } else {
            let line = StyledText.metric(
                readout.number.map { "\($0) \(readout.unit)" } ?? readout.placeholder)
            // The note goes on the same line if it fits.
            let longer = line + .label(readout.note.map { " · \($0)" } ?? "")
            lines = [heading] + (longer.columns <= area.columns ? [longer] : [line] + lines)
        }
        canvas.append(lines, to: &area)
        if area.rows > 2 { area = area.droppingRows(1) }
    }

    /// Draws how far the value has spread.
    private func drawSpread(on canvas: inout Canvas, in area: inout Rect) {
        guard area.rows >= 2, let spread = snapshot.spread(of: value) ?? snapshot.recentValues.last
        else { return }
        let live = snapshot.liveCount
        let count = "\(spread.holderCount.grouped) of \(live.grouped)"
        let cells = max(0, area.columns - count.columns - 3)
        let filled = live == 0 ? 0 : cells * min(spread.holderCount, live) / live
        let style: Style = spread.holderCount >= live ? .informed : .partlyInformed
        let heading = StyledText("value \(spread.value) is known to", .title)
        canvas.append(
            [heading, .bar(filled, of: cells, style) + .metric(" \(count)"), .empty], to: &area)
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
