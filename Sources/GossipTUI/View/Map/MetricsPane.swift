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
        return (
            .metric(cost.text) + .label(" messages per operation"),
            (snapshot.phase == .finished && snapshot.scenario.broadcastProtocol.batching.sendsEmpty
                ? [] : snapshot.scenario.remarkOnArticle) + [limits]
        )
    }

    private var duplicateCost: (total: StyledText, parts: [String]) {
        let messages = snapshot.settled(.messagesPerValue).map { "\($0.whole) messages per value" }
        return (snapshot.duplicatesText, [messages].compactMap(\.self))
    }

    private var valueCost: (total: StyledText, parts: [String]) {
        guard let cost = snapshot.statistics.valueCost,
            let mean = snapshot.settled(.messagesPerValue)
        else { return (.label("messages per value: –"), []) }
        let count = Int(mean.rounded())
        let useful = min(count, Int(cost.usefulCount.rounded()))
        let total =
            StyledText.metric(mean.whole)
            + .label(count == 1 ? " message per value" : " messages per value")
        let valueCount = cost.newValuesPerUsefulMessage
        if snapshot.scenario.broadcastProtocol.batching != .eager, valueCount >= 1.1 {
            let size = ((valueCount * 10).rounded() / 10).grouped
            return (
                total, ["a useful batch has \(size) new values", "\(size) new values per batch"]
            )
        }

        let starts = ["useful (first to arrive)", "useful (new)", "useful"]
        let lines = outcomeLists(ofOthers: count - useful).flatMap { others in
            starts.map { "\(useful.grouped) \($0), \(others)" }
        }
        return (total, lines)
    }

    /// Returns lists of the outcomes of `count` messages that are not useful, longest first. They
    /// have the proportions of the traffic pane, without its messages in flight.
    private func outcomeLists(ofOthers count: Int) -> [String] {
        guard count > 0 else { return ["0 \(MessageOutcome.redundant.rawValue)"] }
        let traffic = snapshot.statistics.traffic
        let outcomes = traffic.outcomes.occurring.filter { $0 != .useful }
        let weights = outcomes.map {
            $0 == .undelivered ? traffic.droppedCount : traffic.outcomes[$0]
        }
        let shortest = "\(count.grouped) other"
        guard weights.contains(where: { $0 > 0 }), !snapshot.hasHiddenValues else {
            return [shortest]
        }

        let parts = zip(outcomes, weights.apportioning(count)).filter { $0.1 > 0 }
        let words = parts.map { "\($1.grouped) \($0 == .undelivered ? "lost" : $0.rawValue)" }
        let brief = "\(words[0]), \((count - parts[0].1).grouped) other"
        return [words.joined(separator: ", "), brief, shortest]
    }
}
