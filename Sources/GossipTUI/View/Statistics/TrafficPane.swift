import Drawing
import Engine
import Text

/// The message traffic between nodes: cost per operation, outcomes, payload, kinds and rate.
///
/// ```
///  27.8 messages per operation  1,015 lost
///  ███████████████▒▒▒▒▒▒▒▒▒▒│▒▒▒▒▒▒▒▒▒·▁▁▁│
///  █ 11.5 useful  ▒ 15.3 redundant
///  · 1.0 undelivered  │ 20 and 30 allowed
///  2,781/s ▂▃▅▅▆▅▅▆▇▆▅▅▅▆▅
/// ```
///
/// The pane has two forms. The usual form, above, begins with a `headline`: the messages per client
/// operation, or per value. A run without values, or one that is measured per delivery, begins with
/// a `total` instead, and gives the room of the details to the table of message kinds.
struct TrafficPane: Pane {
    let snapshot: ClusterSnapshot
    /// True to give the cost in duplicates and by kind, and not per operation.
    var measuresDeliveries = false

    private var statistics: RunFigures { snapshot.statistics }

    /// The figure above the traffic by kind; nil if the cost is per operation.
    private var total: StyledText? {
        guard snapshot.protocolState.hasValues else { return snapshot.sentText }
        return measuresDeliveries ? snapshot.duplicatesText : nil
    }

    var title: String { "traffic ── messages between nodes" + statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        if let total {
            return .joining([total, lost, rateText], within: columns)
        }
        guard let headline else { return .faint("after a few values") }
        return .joining([headline, usefulShare] + costDetails + [rateText], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if let total { return drawKinds(below: total, on: &canvas, in: area) }
        guard let headline else {
            let text = "This pane will show the messages per client operation, after a few values."
            return canvas.write(text, wrappedIn: area)
        }

        var rest = area
        canvas.append([headline], to: &rest)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)

        // The details leave a row for the rate.
        for parts in [costDetails, payload] where rest.rows > 1 && !parts.isEmpty {
            canvas.append([.joining(parts, by: "   ", within: area.columns)], to: &rest)
        }
        let kinds = KindTable(statistics.traffic, under: snapshot.scenario.broadcastProtocol.rule)
        if kinds.kindCount > 1, rest.rows >= kinds.kindCount + 4 {
            canvas.append(kinds.lines(columns: area.columns, rows: rest.rows), to: &rest)
        }
        drawRate(on: &canvas, in: rest)
    }

    /// Draws the form of the pane that begins with a `total`.
    private func drawKinds(below total: StyledText, on canvas: inout Canvas, in area: Rect) {
        var rest = area
        let first = StyledText.joining([total, lost], within: area.columns)
        canvas.append([first], to: &rest)
        let kinds = KindTable(statistics.traffic, under: snapshot.scenario.broadcastProtocol.rule)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)
        canvas.append(kinds.lines(columns: area.columns, rows: rest.rows), to: &rest)
        drawRate(on: &canvas, in: rest)
    }

    private var cost: Cost? { Cost(snapshot) }

    /// The messages per value, if they replace those per operation; otherwise nil. Where every
    /// operation is a broadcast, the two would be different figures for the same thing.
    private var headlineMessagesPerValue: Double? {
        let traffic = statistics.traffic
        let hasOnlyBroadcasts =
            !snapshot.scenario.workload.isConcurrent
            && traffic.operationCount == traffic.broadcastCount
        return hasOnlyBroadcasts ? snapshot.settled(.messagesPerValue) : nil
    }

    /// `27.8 messages per operation  1,015 lost`; nil before there are enough values.
    private var headline: StyledText? {
        let figure =
            headlineMessagesPerValue.map(Self.perValue)
            ?? cost.map { .metric($0.text) + .label(" messages per operation") }
        return figure.map { .joining([$0, lost]) }
    }

    private static func perValue(_ count: Double) -> StyledText {
        .metric(count.withOneDecimal) + .label(" messages per value")
    }

    private var lost: StyledText {
        let count = statistics.traffic.droppedCount
        return count == 0 ? .empty : StyledText("\(count.grouped) lost", .cut)
    }

    /// True if the run spreads values. Without values, every message would count as a control
    /// message, so outcomes are not shown.
    private var spreadsValues: Bool { snapshot.protocolState.hasValues && snapshot.answers == nil }

    /// Returns the `TrafficBar` in the unit of the first line: per value, per operation, or in
    /// numbers of messages.
    private func outcomeLines(columns: Int) -> [StyledText] {
        guard spreadsValues else { return [] }
        guard snapshot.areOutcomesKnown else {
            return "Outcomes unknown: some values were not found in the messages."
                .wrapped(to: columns, style: .label)
        }

        let outcomes = statistics.traffic.outcomes
        if measuresDeliveries { return TrafficBar(counts: outcomes).lines(columns: columns) }

        // Counts are integers, so those per value are in tenths.
        if headlineMessagesPerValue != nil, let tenths = snapshot.outcomesPerValue(scale: 10) {
            return TrafficBar(counts: tenths, divisor: 10).lines(columns: columns)
        }

        var bar = TrafficBar(counts: outcomes, divisor: statistics.traffic.operationCount)
        if ChallengeLimits.areMeant(for: snapshot.scenario) {
            bar.limits = ChallengeLimits.all.map(\.messagesPerOperation).sorted()
        }
        return bar.lines(columns: columns)
    }

    /// The share of useful messages, which stands in for the bar in a single line.
    private var usefulShare: StyledText {
        let outcomes = statistics.traffic.outcomes
        guard spreadsValues, snapshot.areOutcomesKnown, outcomes.total > 0 else { return .empty }
        let percent = 100 * Double(outcomes[.useful]) / Double(outcomes.total)
        return .metric("\(percent.whole) %") + .label(" useful")
    }

    /// The messages per value, unless the headline gives them or they are not known yet.
    private var costDetails: [StyledText] {
        guard headlineMessagesPerValue == nil, let count = snapshot.settled(.messagesPerValue)
        else { return [] }
        return [Self.perValue(count)]
    }

    /// The bytes per operation and per message, and the values per message.
    private var payload: [StyledText] {
        let traffic = statistics.traffic
        let bytes = [(traffic.bytesPerOperation, "/op"), (traffic.bytesPerMessage, "/msg")]
            .compactMap { count, unit in count.map { StyledText.metric($0.whole) + .label(unit) } }
        let values = (snapshot.areOutcomesKnown ? traffic.valuesPerMessage : nil).map {
            StyledText.label("values ") + .metric($0.withTwoDecimals) + .label("/msg")
        }
        return [.label("bytes ") + .joining(bytes, by: ", "), values ?? .empty]
    }

    /// The message rate over the last second of simulated time; empty for the first 250 ms.
    private var rateText: StyledText {
        let last = statistics.sentPerQuarterSecond.suffix(4)
        guard !last.isEmpty else { return .empty }
        return .metric((last.reduce(0, +) * 4 / last.count).grouped) + .label("/s")
    }

    /// Draws the current rate, and a bar for each quarter of a second, newest last.
    private func drawRate(on canvas: inout Canvas, in area: Rect) {
        let rate = rateText
        canvas.writeLine(rate, in: area.lowest(1))
        let chart = area.droppingColumns(max(9, rate.columns + 1))
        let newest = Array(statistics.sentPerQuarterSecond.suffix(chart.columns))
        ColumnChart(heights: newest, peak: newest.max() ?? 0).draw(
            on: &canvas, in: chart, style: .bar)
    }
}

extension ClusterSnapshot {
    /// The cost of a run without values: `4,800 messages sent`.
    var sentText: StyledText {
        let count = statistics.traffic.serverSendCount
        return .metric(count.grouped) + .label(count == 1 ? " message sent" : " messages sent")
    }
}
