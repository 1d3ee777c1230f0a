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
    /// True to give the cost in duplicates, and not in messages.
    var measuresDeliveries = false

    /// The rows in which the pane is complete.
    static let rows = LargeNumber.rows + 4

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
            // The first note may displace the detail of the cost; later notes may not.
            let reservedRows = index == 0 ? 1 : cost.count
            let wrapped = note.wrapped(to: area.columns, style: .label)
            if wrapped.count <= area.rows - lines.count - reservedRows { lines += wrapped }
        }
        canvas.write(lines, in: area)

        // The cost ends in a fixed row, unless the notes push it down or the pane is lower.
        let costRows = min(cost.count, area.rows - lines.count)
        let usedArea = area.highest(max(Self.rows + 1, lines.count + costRows))
        canvas.write(cost, in: usedArea.lowest(max(0, costRows)))
    }

    /// Returns the result in large digits if they fit, or else in one line; empty if there is none.
    private func resultLines(in area: Rect) -> [StyledText] {
        guard let number = headline.number, let result else { return [] }
        let large = LargeNumber(number: number, unit: headline.unit, glyphs: glyphs)
        // The large digits have no sign and no exponent.
        let hasPlainDigits = !number.contains { $0 == "-" || $0 == "e" }
        let fits = large.columns <= area.columns && area.rows >= LargeNumber.rows + 2
        return hasPlainDigits && fits ? large.lines(style: .metric) : [.metric(result)]
    }

    // MARK: The cost

    /// The line with the cost, and wordings for a line of detail below it, of which the first that
    /// fits is shown.
    private typealias CostText = (total: StyledText, details: [String])

    /// Returns the cost of a value or, for the challenges, of an operation. A second line has a
    /// detail, if one fits.
    private func costLines(within columns: Int) -> [StyledText] {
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
            return [cost.total]
        }
        return [cost.total, .label(detail)]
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

    /// The reason why the cost differs from the 16 messages per operation that the article behind
    /// this project reports for a heap with batches, in several lengths; empty for any other
    /// cluster.
    private var remarkOnArticle: [String] {
        let article = NamedScenario.blogHeapBatched.scenario
        let spreading = snapshot.scenario.broadcastProtocol
        guard snapshot.scenario.overlay == article.overlay, spreading.rule.floods,
            spreading.batching.interval == article.broadcastProtocol.batching.interval
        else { return [] }

        guard spreading.batching.sendsEmpty else {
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
        guard let cost = snapshot.statistics.valueCost,
            let mean = snapshot.settled(.messagesPerValue), let counts = snapshot.outcomesPerValue()
        else { return (.label("messages per value: –"), []) }
        let count = Int(mean.rounded())
        let total =
            StyledText.metric(mean.whole)
            + .label(count == 1 ? " message per value" : " messages per value")
        guard snapshot.areOutcomesKnown else { return (total, []) }

        let valuesPerBatch = cost.newValuesPerUsefulMessage
        if snapshot.scenario.broadcastProtocol.batching != .eager, valuesPerBatch >= 1.1 {
            let size = ((valuesPerBatch * 10).rounded() / 10).grouped
            return (
                total, ["a useful batch has \(size) new values", "\(size) new values per batch"]
            )
        }

        let usefulWords = ["useful (first to arrive)", "useful (new)", "useful"]
        let lines = otherOutcomes(of: counts, among: count).flatMap { others in
            usefulWords.map { "\(counts[.useful].grouped) \($0), \(others)" }
        }
        return (total, lines)
    }

    /// Returns wordings for the messages among `total` that are not useful, longest first: every
    /// outcome by name, then only the first by name, and then all as `32 other`.
    private func otherOutcomes(of counts: OutcomeCounts, among total: Int) -> [String] {
        func words(_ outcome: MessageOutcome) -> String {
            "\(counts[outcome].grouped) \(outcome.rawValue)"
        }
        let rest = total - counts[.useful]
        guard rest > 0 else { return [words(.redundant)] }

        let shortest = "\(rest.grouped) other"
        let others = counts.occurring.filter { $0 != .useful }
        guard let first = others.first, counts.total == total else {
            return [shortest]
        }
        let brief = "\(words(first)), \((rest - counts[first]).grouped) other"
        return [others.map(words).joined(separator: ", "), brief, shortest]
    }
}
