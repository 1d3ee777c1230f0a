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
/// The first line is the *headline*, with the cost of the run. The bar divides the messages by
/// their *outcomes*, and the last line is the rate. Further details appear if there is room.
///
/// That is the usual form. The form *by kind* puts a table of the kinds of message before the rate,
/// however few the rows, and has another cost in its headline:
///
/// ```
///  4.87 duplicates per node
///  (the bar of outcomes and its legend)
///  kind       messages    bytes
///  push          5,874   752 MB  ■■■■■■■■
///  2,781/s ▂▃▅▅▆▅▅▆▇▆▅▅▅▆▅
/// ```
struct TrafficPane: Pane {
    let snapshot: ClusterSnapshot
    /// True if the statistics count per delivery of a value to a node, and not per operation.
    var measuresDeliveries = false

    /// The rows that the usual form needs besides one for each kind, if it is to show the table of
    /// kinds: one for the heading, and three for the chart of the rate.
    private static let rowsBesideKinds = 4
    /// The least room for the number before the chart of the rate. It keeps the chart in place for
    /// rates up to 99,999/s.
    private static let minRateColumns = 9

    private var statistics: RunFigures { snapshot.statistics }

    private var isByKind: Bool {
        switch costUnit {
        case .messagesPerOperation, .messagesPerValue: false
        case .duplicatesPerNode, .messagesSent: true
        }
    }

    var title: String { "traffic ── messages between nodes" + statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        guard let cost = costText else { return .faint("after a few values") }
        if isByKind { return .joining([cost, lostText, rateText], within: columns) }

        let headline = StyledText.joining([cost, lostText])
        return .joining([headline, usefulShare] + perValueDetail + [rateText], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let cost = costText else {
            let unit = costUnit == .messagesPerValue ? "value" : "client operation"
            let text = "This pane will show the messages per \(unit), after a few values."
            return canvas.write(text, wrappedIn: area)
        }
        if isByKind {
            drawByKind(cost: cost, on: &canvas, in: area)
        } else {
            drawUsualForm(cost: cost, on: &canvas, in: area)
        }
    }

    // MARK: The two forms

    private func drawUsualForm(cost: StyledText, on canvas: inout Canvas, in area: Rect) {
        var rest = area
        canvas.append([.joining([cost, lostText])], to: &rest)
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

    private func drawByKind(cost: StyledText, on canvas: inout Canvas, in area: Rect) {
        var rest = area
        canvas.append([.joining([cost, lostText], within: area.columns)], to: &rest)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)
        canvas.append(kindTable.lines(columns: area.columns, rows: rest.rows), to: &rest)
        drawRate(on: &canvas, in: rest)
    }

    private var kindTable: KindTable {
        KindTable(statistics.traffic, under: snapshot.scenario.broadcastProtocol.rule)
    }

    // MARK: Details

    private var lostText: StyledText {
        let count = statistics.traffic.droppedCount
        return count == 0 ? .empty : StyledText("\(count.grouped) lost", .cut)
    }

    private var payload: [StyledText] {
        let traffic = statistics.traffic
        let perOperation = traffic.bytesPerOperation.map {
            StyledText.metric($0.withNoDecimals) + .label("/op")
        }
        let perMessage = traffic.bytesPerMessage.map {
            StyledText.metric($0.withNoDecimals) + .label("/msg")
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

    // MARK: The cost

    private enum CostUnit {
        /// `27.8 messages per operation`, the usual unit.
        case messagesPerOperation
        /// `56 messages per value`, for a run in which each operation is one value.
        case messagesPerValue
        /// `4.87 duplicates per node`, for a run that measures the deliveries of values to nodes.
        case duplicatesPerNode
        /// `4,800 messages sent`, for a protocol that has no values.
        case messagesSent
    }

    private var costUnit: CostUnit {
        guard snapshot.protocolState.hasValues else { return .messagesSent }
        if measuresDeliveries { return .duplicatesPerNode }
        // Under load, the cost per operation is far too low while the first values spread.
        let prefersCostPerValue = messagesPerValue != nil || snapshot.isUnderLoad
        if areBothCostsEquivalent && prefersCostPerValue { return .messagesPerValue }
        return .messagesPerOperation
    }

    /// The cost with its unit; nil while there are too few values for a cost per operation.
    private var costText: StyledText? {
        switch costUnit {
        case .messagesPerOperation:
            OperationCost(snapshot).map { .metric($0.text) + .label(" messages per operation") }
        case .messagesPerValue: perValueText
        case .duplicatesPerNode: snapshot.duplicatesText
        case .messagesSent: snapshot.sentText
        }
    }

    /// The messages per value as a further detail; empty if they are the cost or not known yet.
    private var perValueDetail: [StyledText] {
        guard costUnit != .messagesPerValue, let perValueText else { return [] }
        return [perValueText]
    }

    /// True if the messages per value and the messages per operation measure the same thing: every
    /// operation is a broadcast, and no steady load keeps some values spreading.
    private var areBothCostsEquivalent: Bool {
        let hasSteadyLoad = snapshot.scenario.workload.sendsAtRandomTimes
        let traffic = statistics.traffic
        return !hasSteadyLoad && traffic.operationCount == traffic.broadcastCount
    }

    /// The messages per value; nil until some value has finished spreading.
    private var messagesPerValue: Double? { snapshot.valueOnceSpread(.messagesPerValue) }

    private var perValueText: StyledText? {
        messagesPerValue.map { .metric($0.asMessageCount) + .label(" \($0.messageNoun) per value") }
    }

    // MARK: The outcomes

    private func outcomeLines(columns: Int) -> [StyledText] {
        guard snapshot.spreadsValues else { return [] }
        guard snapshot.areOutcomesKnown else {
            return "Outcomes unknown: some values were not found in the messages."
                .wrapped(to: columns, style: .label)
        }
        return outcomeBar.lines(columns: columns)
    }

    /// The share of useful messages, which stands in for the bar if the pane has a single line.
    private var usefulShare: StyledText {
        let outcomes = statistics.traffic.outcomes
        guard snapshot.spreadsValues, snapshot.areOutcomesKnown, outcomes.total > 0 else {
            return .empty
        }
        let percent = 100 * Double(outcomes[.useful]) / Double(outcomes.total)
        return .metric("\(percent.withNoDecimals) %") + .label(" useful")
    }

    private var outcomeBar: TrafficBar {
        switch costUnit {
        case .messagesPerOperation: barPerOperation
        case .messagesPerValue: barPerValue ?? barPerOperation
        case .duplicatesPerNode, .messagesSent: TrafficBar(counts: statistics.traffic.outcomes)
        }
    }

    private var barPerOperation: TrafficBar {
        let traffic = statistics.traffic
        var bar = TrafficBar(counts: traffic.outcomes, divisor: traffic.operationCount)

        if ChallengeLimits.areMeant(for: snapshot.scenario) {
            bar.limits = ChallengeLimits.all.map(\.messagesPerOperation).sorted()
        }
        return bar
    }

    /// The bar in messages per value; nil until some value has finished spreading.
    private var barPerValue: TrafficBar? {
        // The bar takes whole numbers, so it gets tenths of a message to keep one decimal.
        guard let tenths = snapshot.outcomesPerValue(scale: 10) else { return nil }
        return TrafficBar(counts: tenths, divisor: 10)
    }
}

extension ClusterSnapshot {
    /// The cost of a run without values: `4,800 messages sent`.
    var sentText: StyledText {
        let count = statistics.traffic.serverSendCount
        return .metric(count.grouped) + .label(count == 1 ? " message sent" : " messages sent")
    }
}
