import Drawing
import Engine
import Text

/// The protocol's headline in large digits, and the message cost of a value.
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
        var lines = [StyledText(headline.heading, .title)]
        if let number = headline.number, let result {
            let large = LargeNumber(number: number, unit: headline.unit, glyphs: glyphs)
            // The large digits have no sign and no exponent.
            let fits =
                !number.contains { $0 == "-" || $0 == "e" } && large.columns <= area.columns
                && area.rows >= LargeNumber.rows + 2
            lines += fits ? large.lines(style: .metric) : [.metric(result)]
        }
        let cost = costLines(within: area.columns)
        for (index, note) in headline.notes.enumerated() {
            // Only the first note matters more than the parts of the cost.
            let room = area.rows - lines.count - (index == 0 ? 1 : cost.count)
            let wrapped = note.wrapped(to: area.columns, style: .label)
            if wrapped.count <= room { lines += wrapped }
        }
        canvas.write(lines, in: area)
        let costCount = min(cost.count, area.rows - lines.count)
        canvas.write(
            cost,
            in: area.highest(max(Self.rows + 1, lines.count + costCount)).lowest(max(0, costCount)))
    }

    /// Returns the cost of a value or, for the challenges, of an operation, and its parts.
    private func costLines(within columns: Int) -> [StyledText] {
        guard snapshot.protocolState.hasValues else { return [snapshot.sentText] }
        let (total, parts) =
            ChallengeLimits.areMeant(for: snapshot.scenario)
            ? operationCost : measuresDeliveries ? duplicateCost : valueCost
        return [total] + parts.filter { $0.columns <= columns }.prefix(1).map(StyledText.label)
    }

    private var operationCost: (total: StyledText, parts: [String]) {
        let bounds = ChallengeLimits.all.map {
            "\($0.messagesPerOperation.whole) in \($0.shortName)"
        }
        let limits = "limit \(bounds.joined(separator: ", "))"
        guard let cost = Cost(snapshot) else {
            return (.label("messages per operation: –"), [limits])
        }
        return (.metric(cost.text) + .label(" messages per operation"), remarkOnArticle + [limits])
    }

    /// The reason why the article's batched heap has another cost, in several lengths; empty for
    /// any other cluster.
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

    private var duplicateCost: (total: StyledText, parts: [String]) {
        let messages = snapshot.settled(.messagesPerValue).map { "\($0.whole) messages per value" }
        return (snapshot.duplicatesText, [messages].compactMap(\.self))
    }

    private var valueCost: (total: StyledText, parts: [String]) {
        guard let cost = snapshot.statistics.valueCost,
            let mean = snapshot.settled(.messagesPerValue), let counts = snapshot.outcomesPerValue()
        else { return (.label("messages per value: –"), []) }
        let count = Int(mean.rounded())
        let total =
            StyledText.metric(mean.whole)
            + .label(count == 1 ? " message per value" : " messages per value")
        guard snapshot.areOutcomesKnown else { return (total, []) }

        let valueCount = cost.newValuesPerUsefulMessage
        if snapshot.scenario.broadcastProtocol.batching != .eager, valueCount >= 1.1 {
            let size = ((valueCount * 10).rounded() / 10).grouped
            return (
                total, ["a useful batch has \(size) new values", "\(size) new values per batch"]
            )
        }

        let starts = ["useful (first to arrive)", "useful (new)", "useful"]
        let lines = otherOutcomes(of: counts, among: count).flatMap { others in
            starts.map { "\(counts[.useful].grouped) \($0), \(others)" }
        }
        return (total, lines)
    }

    /// Returns lists of those among `total` messages that are not useful, longest first.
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
