import Drawing
import Engine

/// The cost in messages.
///
/// ```
///  27.8 messages per operation   1,015 lost
///  ▕██████████████┃█████░░┃░░░░░░░▏ 20 and 30 allowed
///  15 to spread + 13 to repair   43 % useful
///  2,781/s ▂▃▅▅▆▅▅▆▇▆▅▅▅▆▅
/// ```
struct TrafficPane: Pane {
    let snapshot: ClusterSnapshot

    private var figures: RunFigures { snapshot.figures }

    var title: String {
        "traffic ── messages between nodes"
            + (figures.since > .zero ? ", since \(figures.since.briefClock)" : "")
    }

    func summary(within columns: Int) -> StyledText {
        guard let headline else { return .faint("after a few values") }
        return .joining([headline] + costs + [rateText], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }
        guard let headline else {
            canvas.write(
                "This pane will show the messages per client operation, after a few values.",
                wrappedIn: area, style: .faint)
            return
        }
        canvas.write(headline, column: area.column, row: area.row, width: area.columns)
        var rest = area.droppingRows(1)
        if ChallengeLimits.areMeant(for: snapshot.scenario), rest.rows > 2 {
            drawGauge(on: &canvas, in: rest)
            rest = rest.droppingRows(1)
        }
        // The payload gets a line if two rows are left for the rate.
        for line in area.rows >= 6 ? [costs, payload] : [costs] where rest.rows > 0 {
            canvas.write(
                .joining(line, by: "   ", within: rest.columns), column: rest.column,
                row: rest.row, width: rest.columns)
            rest = rest.droppingRows(1)
        }
        drawRate(on: &canvas, in: rest)
    }

    private var cost: Cost? { Cost(snapshot) }

    /// `27.8 messages per operation   1,015 lost`; nil before there are enough values.
    private var headline: StyledText? {
        cost.map {
            .joining(
                [
                    .figure($0.text) + .label(" messages per operation"),
                    lostCount == 0 ? .empty : StyledText("\(lostCount.grouped) lost", .cut),
                ], by: "   ")
        }
    }

    /// The messages that never arrived: at cut links, by the network, or at nodes that are down.
    private var lostCount: Int {
        figures.traffic.cutCount + figures.traffic.lostCount + figures.traffic.downCount
    }

    /// Draws the messages per operation as a bar, with marks at the challenges' limits.
    private func drawGauge(on canvas: inout Canvas, in area: Rect) {
        let limits = ChallengeLimits.all.map(\.messagesPerOperation).sorted()
        let words = limits.map { Int($0).grouped }.joined(separator: " and ") + " allowed"
        let columns = min(60, area.columns - words.columns - 1)
        guard let value = figures.traffic.messagesPerOperation, let most = limits.last, columns > 9
        else { return }
        let cellsPerMessage = Double(columns) / (most * 1.3)
        // At its limit, a bar ends at the mark.
        let filled = min(columns, Int(value * cellsPerMessage))
        let style: Style = value < limits[0] ? .pass : value < most ? .partlyInformed : .fail
        for column in 0..<columns {
            canvas[area.column + column, area.row] =
                column < filled
                ? Cell(glyph: "█", style: style) : Cell(glyph: "░", style: .faint)
        }
        for limit in limits {
            canvas[area.column + Int(limit * cellsPerMessage), area.row] = Cell(
                glyph: "┃", style: .figure)
        }
        canvas.write(words, column: area.column + columns + 1, row: area.row, style: .label)
    }

    private var costs: [StyledText] {
        let traffic = figures.traffic
        var parts: [StyledText] = []
        if let split = cost?.parts {
            parts.append(.label(split))
        } else if let perBroadcast = traffic.messagesPerBroadcast {
            parts.append(.figure(perBroadcast.withOneDecimal) + .label(" per value"))
        }
        if let share = traffic.usefulShare {
            parts.append(.figure("\(Int((share * 100).rounded())) %") + .label(" useful"))
        }
        return parts
    }

    /// The bytes and values in messages.
    private var payload: [StyledText] {
        let traffic = figures.traffic
        func ratio(_ figure: String, _ unit: String) -> StyledText {
            .figure(figure) + .label(unit)
        }
        let bytes = [
            traffic.bytesPerOperation.map { ratio($0.whole, "/op") },
            traffic.bytesPerMessage.map { ratio($0.whole, "/msg") },
        ].compactMap(\.self)
        let values = traffic.valuesPerMessage.map { ratio($0.withTwoDecimals, "/msg") }
        return [
            .label("bytes ") + .joining(bytes, by: ", "),
            values.map { .label("values ") + $0 } ?? .empty,
        ]
    }

    private var rateText: StyledText {
        guard let perSecond = figures.sentInLastSecond else { return .empty }
        return .figure(perSecond.grouped) + .label("/s")
    }

    /// Draws the current rate, and a bar for each quarter of a second, newest last.
    private func drawRate(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0, figures.sentInLastSecond != nil else { return }
        let rate = rateText
        canvas.write(
            rate, column: area.column, row: area.row + area.rows - 1, width: area.columns)
        var chart = area
        chart.column += max(9, rate.columns + 1)
        chart.columns -= max(9, rate.columns + 1)
        guard chart.columns > 0 else { return }
        let newest = Array(figures.sentPerQuarterSecond.suffix(chart.columns))
        ColumnChart(heights: newest, peak: newest.max() ?? 0)
            .draw(on: &canvas, in: chart, style: .bar)
    }
}

extension RunFigures {
    /// The messages in the last second of the cluster's time; nil in the first quarter of a second.
    var sentInLastSecond: Int? {
        let last = sentPerQuarterSecond.suffix(4)
        return last.isEmpty ? nil : last.reduce(0, +) * 4 / last.count
    }
}
