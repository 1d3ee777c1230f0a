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
/// The pane has two forms:
///
/// * The usual form, above, begins with a `headline`: the messages per client operation, or per
///   value. It has the `KindTable`, the traffic by kind of message, only if rows are left over.
/// * The form *by kind* is for runs that have no cost per operation to show: those without values,
///   and those that count per delivery. It begins with a `total`, and has the `KindTable` in place
///   of the lines of details.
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

    /// The first figure of the form by kind: the duplicates per node or, in a run without values,
    /// the messages sent.
    private var total: StyledText {
        snapshot.protocolState.hasValues ? snapshot.duplicatesText : snapshot.sentText
    }

    // MARK: The two forms

    var title: String { "traffic ── messages between nodes" + statistics.sinceNote }

    func summary(within columns: Int) -> StyledText {
        if isByKind { return .joining([total, lost, rateText], within: columns) }
        guard let headline else { return .faint("after a few values") }
        return .joining([headline, usefulShare] + perValueDetail + [rateText], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if isByKind { return drawByKind(on: &canvas, in: area) }
        drawUsualForm(on: &canvas, in: area)
    }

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
        let first = StyledText.joining([total, lost], within: area.columns)
        canvas.append([first], to: &rest)
        canvas.append(outcomeLines(columns: area.columns), to: &rest)
        canvas.append(kindTable.lines(columns: area.columns, rows: rest.rows), to: &rest)
        drawRate(on: &canvas, in: rest)
    }

    private var kindTable: KindTable {
        KindTable(statistics.traffic, under: snapshot.scenario.broadcastProtocol.rule)
    }

    // MARK: The headline

    /// `27.8 messages per operation  1,015 lost`, or the same per value; nil before there are
    /// enough values.
    private var headline: StyledText? {
        if isHeadlinePerValue, let count = messagesPerValue {
            return .joining([Self.perValue(count), lost])
        }
        guard let cost = OperationCost(snapshot) else { return nil }
        return .joining([.metric(cost.text) + .label(" messages per operation"), lost])
    }

    /// True if the headline has the messages per value, and false if it has those per operation.
    ///
    /// If the two figures measure the same, the pane shows only the one per value. If they differ,
    /// it shows both: per operation in the headline, and per value in `perValueDetail`.
    private var isHeadlinePerValue: Bool {
        // The figures differ under a steady load. Some values are then always still spreading, and
        // only the figure per operation includes them.
        if snapshot.scenario.workload.sendsAtRandomTimes { return false }

        // The two figures also differ if clients read, since a read is an operation too.
        let traffic = statistics.traffic
        let areAllBroadcasts = traffic.operationCount == traffic.broadcastCount
        return areAllBroadcasts && messagesPerValue != nil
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
    /// would count as a control message, so outcomes are not shown.
    private var spreadsValues: Bool {
        snapshot.protocolState.hasValues && snapshot.hasSpreadingWorkload
    }

    /// Returns the `TrafficBar`, which divides the messages by their outcomes. It has the plain
    /// numbers of messages if the pane `measuresDeliveries`, because there is no headline then.
    /// Otherwise it has the unit of the headline: per value or per operation.
    private func outcomeLines(columns: Int) -> [StyledText] {
        guard spreadsValues else { return [] }
        guard snapshot.areOutcomesKnown else {
            return "Outcomes unknown: some values were not found in the messages."
                .wrapped(to: columns, style: .label)
        }

        let outcomes = statistics.traffic.outcomes
        if measuresDeliveries { return TrafficBar(counts: outcomes).lines(columns: columns) }

        // The bar takes whole numbers. To keep one decimal, it gets ten times the messages per
        // value, and divides them by ten.
        if isHeadlinePerValue, let tenths = snapshot.outcomesPerValue(scale: 10) {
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
