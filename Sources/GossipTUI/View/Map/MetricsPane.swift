import Drawing
import Engine
import Text

/// The pane `statistics` beside the map: one result in large digits (see `MapHeadline`) with its
/// notes, and the message cost of a value.
///
/// ```
///  time to the last node, value 7
///  ▄▀▀▀▄ ▄▀▀▀▄ ▄▀▀▀▄
///  ▀▄▄▄▀ █   █ █   █
///  █   █ █   █ █   █
///   ▀▀▀   ▀▀▀   ▀▀▀  ms
///  8 hops from n0
///  56 messages per value
///  24 useful (first to arrive), 32 redundant
/// ```
struct MetricsPane: Pane {
    let snapshot: ClusterSnapshot
    let headline: ProtocolState.Headline
    let glyphs: GlyphSet
    /// True to give the cost as the duplicates that a node receives, and not in messages.
    var measuresDeliveries = false

    /// The rows for the whole example above: the digits, and four more for the heading, one note
    /// and two lines of cost.
    static let rows = LargeNumber.rows + 4

    /// The least mean number of new values in a batch that the detail of the cost reports. Below
    /// it, batches are much like single messages, and the detail gives their outcomes instead.
    private static let minNotableBatchSize = 1.1

    var title: String { "statistics" }

    func summary(within columns: Int) -> StyledText {
        .joining([.metric(result ?? "—"), costLines(within: columns)[0]], within: columns)
    }

    /// The headline's number with its unit.
    private var result: String? {
        headline.number.map { headline.unit.isEmpty ? $0 : "\($0) \(headline.unit)" }
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns > 0 else { return }
        var lines = [StyledText(headline.heading, .title)] + resultLines(in: area)

        let cost = costLines(within: area.columns)
        for (index, note) in headline.notes.enumerated() {
            // A note is shown only if it fits above the cost. The first note is more important than
            // the cost's second line, so it leaves room only for the cost's first line.
            let reservedRows = index == 0 ? 1 : cost.count
            let wrapped = note.wrapped(to: area.columns, style: .label)
            if wrapped.count <= area.rows - lines.count - reservedRows { lines += wrapped }
        }
        canvas.write(lines, in: area)
        canvas.write(cost, in: costArea(lineCount: cost.count, below: lines.count, in: area))
    }

    /// Returns the place for the cost's lines, below the `usedRows` at the top of `area`.
    ///
    /// The cost ends in a fixed row, which leaves room for large digits and two lines of notes. It
    /// moves down if the notes need more rows, and up if the pane ends before that row.
    private func costArea(lineCount: Int, below usedRows: Int, in area: Rect) -> Rect {
        let freeRows = max(0, area.rows - usedRows)
        let costRows = min(lineCount, freeRows)

        let secondNoteRows = 1
        let usualEndRow = Self.rows + secondNoteRows
        let endRow = min(max(usualEndRow, usedRows + costRows), area.rows)
        return area.highest(endRow).lowest(costRows)
    }

    /// Returns the result in large digits if they fit, or else in one line; empty if there is none.
    private func resultLines(in area: Rect) -> [StyledText] {
        guard let number = headline.number, let result else { return [] }
        let large = LargeNumber(number: number, unit: headline.unit, glyphs: glyphs)
        // The large digits have no sign and no exponent.
        let hasPlainDigits = !number.contains { $0 == "-" || $0 == "e" }
        let headingAndCostRows = 2
        let fits =
            large.columns <= area.columns && area.rows >= LargeNumber.rows + headingAndCostRows
        return hasPlainDigits && fits ? large.lines(style: .metric) : [.metric(result)]
    }

    // MARK: The cost

    /// The line with the cost, and wordings for a line of detail below it, of which the first that
    /// fits is shown.
    private typealias CostText = (line: StyledText, details: [String])

    /// Returns the line with the cost, and a second line with a detail if one fits. The cost is
    /// that of a value, except in the challenges of the Maelstrom test bench, which limit the
    /// messages per client operation.
    private func costLines(within columns: Int) -> [StyledText] {
        // A protocol that spreads no values has no cost per value, and reports what it has sent.
        guard snapshot.protocolState.hasValues else { return [snapshot.sentText] }
        let cost: CostText =
            if ChallengeLimits.areMeant(for: snapshot.scenario) {
                operationCost
            } else if measuresDeliveries {
                duplicateCost
            } else {
                valueCost
            }
        guard let detail = cost.details.first(where: { $0.columns <= columns }) else {
            return [cost.line]
        }
        return [cost.line, .label(detail)]
    }

    /// The messages per operation, with the limits of the challenges.
    private var operationCost: CostText {
        let bounds = ChallengeLimits.all.map {
            "\($0.messagesPerOperation.whole) in \($0.shortName)"
        }
        let limits = "limit \(bounds.joined(separator: ", "))"
        guard let cost = Cost(snapshot) else {
            return (.label("messages per operation: –"), [limits])
        }
        return (.metric(cost.text) + .label(" messages per operation"), remarkOnArticle + [limits])
    }

    /// The wordings of a remark on the article that this project reproduces. The article reports 16
    /// messages per operation for a heap with batches. If the cluster has that topology and batch
    /// interval, the remark says why its cost differs. It is empty if there is nothing to explain.
    private var remarkOnArticle: [String] {
        let article = NamedScenario.blogHeapBatched.scenario
        let broadcast = snapshot.scenario.broadcastProtocol
        guard snapshot.scenario.overlay == article.overlay, broadcast.rule.floods,
            broadcast.batching.interval == article.broadcastProtocol.batching.interval
        else { return [] }

        guard broadcast.batching.sendsEmpty else {
            return [
                "The article has 16, because it also sends empty batches.",
                "article: 16, as it sends empty batches too", "article: 16 with empty batches",
            ]
        }
        guard snapshot.phase != .finished else { return [] }
        return [
            "Empty batches after the last request will raise it to about 16.",
            "rises to about 16 once the clients stop", "will rise to about 16",
        ]
    }

    /// The duplicates per node, with the messages per value.
    private var duplicateCost: CostText {
        let messages = snapshot.settled(.messagesPerValue).map { "\($0.whole) messages per value" }
        return (snapshot.duplicatesText, [messages].compactMap(\.self))
    }

    /// The messages per value, with the size of a batch or with the outcomes of the messages.
    private var valueCost: CostText {
        // These figures are nil until the first value has finished spreading.
        guard let cost = snapshot.statistics.valueCost,
            let mean = snapshot.settled(.messagesPerValue),
            let outcomes = snapshot.outcomesPerValue()
        else { return (.label("messages per value: –"), []) }
        let messageCount = Int(mean.rounded())
        let line =
            StyledText.metric(mean.whole)
            + .label(messageCount == 1 ? " message per value" : " messages per value")
        guard snapshot.areOutcomesKnown else { return (line, []) }

        let valuesPerBatch = cost.newValuesPerUsefulMessage
        let sendsBatches = snapshot.scenario.broadcastProtocol.batching != .eager
        if sendsBatches, valuesPerBatch >= Self.minNotableBatchSize {
            let sizeToOneDecimal = ((valuesPerBatch * 10).rounded() / 10).grouped
            let details = [
                "a useful batch has \(sizeToOneDecimal) new values",
                "\(sizeToOneDecimal) new values per batch",
            ]
            return (line, details)
        }

        let usefulWords = ["useful (first to arrive)", "useful (new)", "useful"]
        let details = otherOutcomes(of: outcomes, among: messageCount).flatMap { others in
            usefulWords.map { "\(outcomes[.useful].grouped) \($0), \(others)" }
        }
        return (line, details)
    }

    /// Returns wordings for the messages among `total` that are not useful, longest first: every
    /// outcome by name, then only the first by name, and then all as `32 other`.
    private func otherOutcomes(of counts: OutcomeCounts, among total: Int) -> [String] {
        func words(_ outcome: MessageOutcome) -> String {
            "\(counts[outcome].grouped) \(outcome.rawValue)"
        }
        let rest = total - counts[.useful]
        // If all messages are useful, the line says `0 redundant`.
        guard rest > 0 else { return [words(.redundant)] }

        let shortest = "\(rest.grouped) other"
        let others = counts.occurring.filter { $0 != .useful }
        // The outcomes are named only if their counts add up to the total in the line above.
        guard let first = others.first, counts.total == total else { return [shortest] }

        let brief = "\(words(first)), \((rest - counts[first]).grouped) other"
        return [others.map(words).joined(separator: ", "), brief, shortest]
    }
}
