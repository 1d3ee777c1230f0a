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
/// That is the usual form. A run that has no values, or that `measuresDeliveries`, gets the form
/// *by kind* instead, which centres on a table of the traffic by kind of message.
struct TrafficPane: Pane {
    let snapshot: ClusterSnapshot
    /// True if the statistics count per delivery of a value to a node, and not per operation.
    var measuresDeliveries = false

    /// The rows that the usual form needs besides one for each kind, if it is to show the table of
    /// kinds: one for the heading, and three for the chart of the rate.
    private static let rowsBesideKinds = 4
    /// The least room for the number before the chart of the rate, so that the chart stays in place
    /// when the number gains a digit.
    private static let minRateColumns = 9

    private var statistics: RunFigures { snapshot.statistics }

    /// True if the pane has the form by kind.
    private var isByKind: Bool { !snapshot.protocolState.hasValues || measuresDeliveries }

    var title: String { "traffic ── messages between nodes" + statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        if isByKind { return .joining([byKindHeadline, lost, rateText], within: columns) }
        guard let headline else { return .faint("after a few values") }
        return .joining([headline, usefulShare] + perValueDetail + [rateText], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if isByKind { return drawByKind(on: &canvas, in: area) }
        drawUsualForm(on: &canvas, in: area)
    }

    // MARK: The two forms

    private func drawUsualForm(on canvas: inout Canvas, in area: Rect) {
        guard let headline else {
            let text = "This pane will show the messages per client operation, after a few values."
            return canvas.write(text, wrappedIn: area)
        }

        var rest = area
        canvas.append([headline], to: &rest)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)

        // Each detail gets a line, as long as that leaves a row for the rate.
        for parts in [perValueDetail, payload] where rest.rows > 1 && !parts.isEmpty {
            canvas.append([.joining(parts, by: "   ", within: area.columns)], to: &rest)
        }

        let kinds = kindTable
        if kinds.kindCount > 1, rest.rows >= kinds.kindCount + Self.rowsBesideKinds {
            canvas.append(kinds.lines(columns: area.columns, rows: rest.rows), to: &rest)
        }
        drawRate(on: &canvas, in: rest)
    }

    private func drawByKind(on canvas: inout Canvas, in area: Rect) {
        var rest = area
        canvas.append([.joining([byKindHeadline, lost], within: area.columns)], to: &rest)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)
        canvas.append(kindTable.lines(columns: area.columns, rows: rest.rows), to: &rest)
        drawRate(on: &canvas, in: rest)
    }

    private var kindTable: KindTable {
        KindTable(statistics.traffic, under: snapshot.scenario.broadcastProtocol.rule)
    }

    // MARK: The headline

    /// The headline of the usual form: `27.8 messages per operation  1,015 lost`, or the same per
    /// value. Nil before there are enough values.
    private var headline: StyledText? {
        if isHeadlinePerValue, let count = messagesPerValue {
            return .joining([Self.perValue(count), lost])
        }
        guard let cost = OperationCost(snapshot) else { return nil }
        return .joining([.metric(cost.text) + .label(" messages per operation"), lost])
    }

    /// The headline of the form by kind: the duplicates per node or, in a run without values, the
    /// messages sent.
    private var byKindHeadline: StyledText {
        snapshot.protocolState.hasValues ? snapshot.duplicatesText : snapshot.sentText
    }

    /// True if the messages per value replace those per operation in the headline.
    private var isHeadlinePerValue: Bool { areBothCostsEquivalent && messagesPerValue != nil }

    /// True if the messages per value and the messages per operation measure the same thing: every
    /// operation is a broadcast, and no steady load keeps some values spreading.
    private var areBothCostsEquivalent: Bool {
        let hasSteadyLoad = snapshot.scenario.workload.sendsAtRandomTimes
        let traffic = statistics.traffic
        return !hasSteadyLoad && traffic.operationCount == traffic.broadcastCount
    }

    /// The messages per value; nil until some value has finished spreading.
    private var messagesPerValue: Double? { snapshot.valueOnceSpread(.messagesPerValue) }

    private static func perValue(_ count: Double) -> StyledText {
        .metric(count.withOneDecimal) + .label(" messages per value")
    }

    /// The number of dropped messages, in the style of a cut link; empty if there are none.
    private var lost: StyledText {
        let count = statistics.traffic.droppedCount
        return count == 0 ? .empty : StyledText("\(count.grouped) lost", .cut)
    }

    // MARK: Outcomes and details

    /// True if the protocol has values, and the workload spreads them. Otherwise every message
    /// would have the same outcome, "control", so outcomes are not shown.
    private var spreadsValues: Bool {
        snapshot.protocolState.hasValues && snapshot.hasSpreadingWorkload
    }

    /// Returns the bar that divides the messages by their outcomes, and its legend.
    private func outcomeLines(columns: Int) -> [StyledText] {
        guard spreadsValues else { return [] }
        guard snapshot.areOutcomesKnown else {
            return "Outcomes unknown: some values were not found in the messages."
                .wrapped(to: columns, style: .label)
        }
        return outcomeBar.lines(columns: columns)
    }

    /// The bar of outcomes: plain numbers of messages in the form by kind, and otherwise in the
    /// unit of the headline.
    private var outcomeBar: TrafficBar {
        let outcomes = statistics.traffic.outcomes
        if isByKind { return TrafficBar(counts: outcomes) }

        // The bar takes whole numbers, so it gets tenths of a message to keep one decimal.
        if isHeadlinePerValue, let tenths = snapshot.outcomesPerValue(scale: 10) {
            return TrafficBar(counts: tenths, divisor: 10)
        }

        var bar = TrafficBar(counts: outcomes, divisor: statistics.traffic.operationCount)
        if ChallengeLimits.areMeant(for: snapshot.scenario) {
            bar.limits = ChallengeLimits.all.map(\.messagesPerOperation).sorted()
        }
        return bar
    }

    /// The share of useful messages, which stands in for the bar in a single line.
    private var usefulShare: StyledText {
        let outcomes = statistics.traffic.outcomes
        guard spreadsValues, snapshot.areOutcomesKnown, outcomes.total > 0 else { return .empty }
        let percent = 100 * Double(outcomes[.useful]) / Double(outcomes.total)
        return .metric("\(percent.whole) %") + .label(" useful")
    }

    /// The messages per value, unless the headline gives them or they are not known yet.
    private var perValueDetail: [StyledText] {
        guard !isHeadlinePerValue, let count = messagesPerValue else { return [] }
        return [Self.perValue(count)]
    }

    /// The bytes per operation and per message, and the values per message.
    private var payload: [StyledText] {
        let traffic = statistics.traffic
        let perOperation = traffic.bytesPerOperation.map {
            StyledText.metric($0.whole) + .label("/op")
        }
        let perMessage = traffic.bytesPerMessage.map {
            StyledText.metric($0.whole) + .label("/msg")
        }
        let bytes = StyledText.joining([perOperation, perMessage].compactMap(\.self), by: ", ")

        var values = StyledText.empty
        if snapshot.areOutcomesKnown, let count = traffic.valuesPerMessage {
            values = .label("values ") + .metric(count.withTwoDecimals) + .label("/msg")
        }
        return [.label("bytes ") + bytes, values]
    }

    // MARK: The rate

    /// The message rate over the last second of simulated time; empty for the first 250 ms.
    private var rateText: StyledText {
        let quartersPerSecond = 4
        let counts = statistics.sentPerQuarterSecond.suffix(quartersPerSecond)
        guard !counts.isEmpty else { return .empty }

        // In the first second, there are fewer than four counts, so their mean is scaled up.
        let rate = counts.reduce(0, +) * quartersPerSecond / counts.count
        return .metric(rate.grouped) + .label("/s")
    }

    /// Draws the current rate, and a bar for each quarter of a second, newest last.
    private func drawRate(on canvas: inout Canvas, in area: Rect) {
        let rate = rateText
        canvas.writeLine(rate, in: area.bottomRows(1))
        let chart = area.droppingColumns(max(Self.minRateColumns, rate.columns + 1))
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
