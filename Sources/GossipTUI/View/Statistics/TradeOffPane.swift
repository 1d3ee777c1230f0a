import Charts
import Drawing
import Engine
import Formats
import Text

/// A chart of messages against latency, with the current run and the Pareto front of all
/// combinations of settings: those that no other combination beats in both. `ParetoSearch` finds
/// the front, and holds the user's `choice` of a point on it, which is nil while there is no front.
///
/// ```
///      │ messages per operation
///   100┤        ◦               ◆ now
///      │╌╌╌╌╌╌╌╌╌╌╌╌╌◦╌╌╌╌╌╌3d┐  ◦
///    10┤╌╌╌● star, 0 ms╌╌╌◦╌╌╌◦╌╌╌◦╌╌3e┐  ◦
///      │       ●           ◦ ┊  ◦   ◦  ┊
///     1┤ best: star, 200 ms ★┊  ◦   ◦  ◦   ◦
///      │                     ┊  ● star, 500 ms
///      └───┬─────────────────────┬─────────────
///         100                  1,000        ms
///  star, 200 ms  1.71 messages  485 ms
/// ```
///
/// For the challenge's cluster, the chart shows the maximum stable latency, which the challenges
/// limit. For other clusters, it shows the maximum true latency.
struct TradeOffPane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    @Indirect var search: ParetoSearch
    let glyphs: GlyphSet
    let keys: KeyMap
    /// True if this is the main pane. Otherwise the arrow keys and Enter do something else.
    let isMain: Bool

    /// The smallest size of a readable chart.
    private static let smallest = (columns: 24, rows: 7)
    /// The axis ranges for the challenge, in milliseconds and messages per operation. They include
    /// every combination that its sweep tries.
    private static let challengeRanges = (latencies: 70.0...12_000.0, messages: 0.25...800.0)

    var title: String {
        guard search.choice != nil else { return "trade-off ── messages against latency" }
        let key = keys.label(for: .view(.show(.tradeOff)))
        let hint = isMain ? "← → choose, Enter runs" : "press \(key) to choose"
        return "best for \(search.plan.subject.nodeCount) nodes ── \(hint)"
    }

    /// True if the run has the cluster and the load for which the challenges' limits are meant.
    private var isChallenge: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the challenge's limits apply to the front or, without a front, to the run.
    private var showsLimits: Bool { search.choice == nil ? isChallenge : search.isChallenge }

    /// The run's position in the chart. Stable latency falls with the read rate, so it is
    /// comparable only under the challenge's load. Other runs use the true latency.
    private var runPlace: TradeOff? {
        let statistics = snapshot.statistics
        let latencies = isChallenge && showsLimits ? statistics.stable : statistics.propagation
        guard let latency = latencies.maximum, latency > .zero,
            let messages = statistics.traffic.messagesPerOperation, messages > 0
        else { return nil }
        return TradeOff(latency: latency.inMilliseconds, messages: messages)
    }

    func summary(within columns: Int) -> StyledText {
        guard let place = runPlace else { return .faint("nothing measured yet") }
        let verdicts = (isChallenge ? BroadcastChallenge.withLimits : []).map { challenge in
            let status = Outcome(of: snapshot, in: challenge).status
            let proviso = challenge.result(of: [ChallengeEvidence(snapshot)]).proviso
            let parts: [StyledText] = [
                .label("challenge \(challenge.name)"), StyledText(status.glyph, status.style),
                .faint(proviso ?? ""),
            ]
            return StyledText.joining(parts, by: " ")
        }

        let long = StyledText.joining(Self.figures(of: place, " per operation") + verdicts)
        return long.columns <= columns
            ? long : .joining(Self.figures(of: place) + verdicts, within: columns)
    }

    /// Returns `1.71 messages` and `485 ms`. `suffix` follows the word "messages".
    private static func figures(of place: TradeOff, _ suffix: String = "") -> [StyledText] {
        [
            .metric(place.y.withTwoDecimals) + .label(" messages\(suffix)"),
            .metric(place.x.whole) + .label(" ms"),
        ]
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns >= Self.smallest.columns, area.rows >= Self.smallest.rows else {
            return canvas.writeLine(summary(within: area.columns), in: area)
        }

        let chart = CellChart(
            chart(columns: area.columns), columns: area.columns, rows: area.rows - 1, isASCII: false
        )
        for (row, cells) in chart.rows.enumerated() {
            for (column, cell) in cells.enumerated() {
                guard let cell, let glyph = cell.character.unicodeScalars.first else { continue }
                canvas[area.column + column, area.row + row] = Cell(
                    glyph: glyph, style: style(of: cell.part))
            }
        }
        canvas.writeLine(statusLine(within: area.columns), in: area.lowest(1))
    }

    // MARK: The chart

    /// The styles of the series, in the order of `series(isNarrow:)`.
    private static let styles: [Style] = [.faint, .metric, .best, .selected, .bar]

    /// Returns the chart for this width. A narrow chart names the best combination only if it is
    /// selected.
    private func chart(columns: Int) -> TradeOffChart {
        let latency = showsLimits ? "stable latency" : "true latency"
        let captions = ["messages per operation, \(latency) in ms", "messages per operation"]
        let series = series(isNarrow: columns < 60)

        let places = series.flatMap(\.points).map(\.place)
        let ranges =
            showsLimits
            ? Self.challengeRanges
            : (places.map(\.x).wholeDecades, places.map(\.y).wholeDecades)
        return TradeOffChart(
            series, isChallenge: showsLimits, latencies: ranges.latencies,
            messages: ranges.messages, caption: captions.first { $0.count < columns - 8 } ?? "")
    }

    /// Returns the series in drawing order: dominated combinations, the Pareto front, the best
    /// combination, the selected combination, and the current run.
    private func series(isNarrow: Bool) -> [TradeOffChart.Series] {
        let best = search.best
        let choice = search.choice
        let signs = ClusterGlyphs(glyphs)
        let dot = signs.pick("●", "•", "o")
        let star = signs.pick("★", "*", "*")

        let dominated = TradeOffChart.Series(
            sign: Character(signs.pick("◦", "°", ".")),
            points: search.others.map { TradeOffChart.Point($0) }, isBackground: true)

        // Each combination on the front is in one series only.
        let frontPoints = search.combinations.filter { $0 != best && $0 != choice }
            .map { Self.point(at: $0.place, label: $0.label, claim: .usual) }
        var bestPoints: [TradeOffChart.Point] = []
        if let best, best != choice {
            let label = isNarrow ? "best" : "best: \(best.label)"
            bestPoints = [Self.point(at: best.place, label: label, claim: .high)]
        }
        var chosenPoints: [TradeOffChart.Point] = []
        if let choice {
            let label = choice == best ? "best: \(choice.label)" : choice.label
            chosenPoints = [Self.point(at: choice.place, label: label, claim: .absolute)]
        }

        var runPoints: [TradeOffChart.Point] = []
        if let runPlace {
            let nodeCount = snapshot.scenario.nodeCount
            let isSameSize = choice == nil || nodeCount == search.plan.subject.nodeCount
            let label = isSameSize ? "now" : "now, \(nodeCount) nodes"
            runPoints = [Self.point(at: runPlace, label: label, claim: .high)]
        }

        return [
            dominated,
            TradeOffChart.Series(sign: Character(dot), points: frontPoints),
            TradeOffChart.Series(sign: Character(star), points: bestPoints),
            TradeOffChart.Series(
                sign: Character(choice == best ? star : dot), points: chosenPoints),
            TradeOffChart.Series(sign: Character(signs.pick("◆", "♦", "@")), points: runPoints),
        ]
    }

    /// Returns a labelled point that ranks with the front. `claim` is the priority of its label.
    private static func point(at place: TradeOff, label: String, claim: TradeOffChart.Point.Claim)
        -> TradeOffChart.Point
    {
        var point = TradeOffChart.Point(place, label: label)
        point.rank = .front
        point.claim = claim
        return point
    }

    private func style(of part: CellChart.Part) -> Style {
        switch part {
        case .frame: .frame
        case .tickLabel: .label
        case .reference: .faint
        case .limit: .label
        case .series(let index): Self.styles[index]
        }
    }

    // MARK: Status line

    /// Returns the selected combination and the search's progress, or the key that starts a search.
    private func statusLine(within columns: Int) -> StyledText {
        let progress = search.isSearching ? [progress] : []
        guard let choice = search.choice else {
            let hint = hints.first { $0.columns <= columns }
            return .joining(progress.isEmpty ? [.faint(hint ?? "")] : progress, within: columns)
        }

        let figures = Self.figures(of: choice.place)
        let isNameTooLong = StyledText.joining([.metric(choice.name)] + figures).columns > columns
        let name = StyledText.metric(isNameTooLong ? choice.label : choice.name)
        let results = figures + [Self.verdicts(on: choice.results)]
        let named = progress + [name] + results

        // The chart shows the name too, so the line drops it if the verdicts need the room.
        let forms = choice.results.isEmpty ? [named] : [named, progress + results]
        let parts = forms.first { StyledText.joining($0).columns <= columns } ?? named
        return .joining(parts + [searchAgain], within: columns)
    }

    /// Returns the verdicts and their provisos, such as "without partitions", in one piece, so that
    /// neither is cut off alone.
    private static func verdicts(on results: [ChallengeResult]) -> StyledText {
        let marks: [StyledText] = results.map { result in
            let status = Outcome(result).status
            return .label("\(result.name) ") + StyledText(status.glyph, status.style)
        }
        let provisos: [StyledText] = results.compactMap(\.proviso).map { .faint($0) }
        return .joining([.joining(marks, by: " ")] + provisos)
    }

    /// The key that starts a search, or the reason why the last search found nothing, in ever
    /// shorter forms.
    private var hints: [String] {
        if snapshot.runsProtocolFile { return ["gossip-lab sweep compares settings"] }
        if search.hasFailed && search.plan.isAbout(snapshot.scenario) {
            return snapshot.scenario.broadcastProtocol.repairsLosses
                ? [
                    "no settings bring every value to every node within 10 s",
                    "no settings are fast enough",
                ]
                : [
                    "every choice loses values: turn on repair in the menu",
                    "every choice loses values",
                ]
        }

        let isChallenge = ParetoPlan.isChallenge(snapshot.scenario)
        let short =
            "\(keys.label(for: .pareto(.toggleSearch))) finds the best "
            + (isChallenge ? "combinations" : "settings")
        let long = short + (isChallenge ? " for the challenge" : " for this cluster")
        return ["\(long), in a few seconds", long, short]
    }

    /// A hint to search again if the front was computed for a different cluster.
    private var searchAgain: StyledText {
        search.isSearching || search.plan.isAbout(snapshot.scenario)
            ? .empty : .faint("\(keys.label(for: .pareto(.toggleSearch))) searches for yours")
    }

    private var progress: StyledText {
        .bar(Int(search.share * 8), of: 8, .bar, isThin: true)
            + .metric(" \(Int(search.share * 100))") + .label(" %")
    }
}

extension [Double] {
    /// The smallest range between powers of ten that covers all positive values. Rounding keeps the
    /// axes steady.
    fileprivate var wholeDecades: ClosedRange<Double> {
        let positive = filter { $0 > 0 }
        guard let least = positive.min(), let greatest = positive.max() else { return 1...1_000 }
        var lower = 1.0
        while lower > least { lower /= 10 }
        while lower * 10 <= least { lower *= 10 }
        var upper = lower * 10
        while upper < greatest { upper *= 10 }
        return lower...upper
    }
}
