import Charts
import Drawing
import Engine
import Formats
import Text

/// A chart of messages against latency, with the current run and the Pareto front of all
/// combinations of settings: those that no other combination beats in both. `ParetoSearch` finds
/// the front, and holds two points on it: the `best`, which it recommends, and the `choice`, which
/// is under the user's cursor.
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
/// The dashed corners are the limits of Fly.io's challenges 3d and 3e. They apply to the *stable*
/// latency, an estimate from the clients' reads, so a chart with limits shows its maximum. Any
/// other chart shows the maximum *true* latency, the time until the last node has a value.
struct TradeOffPane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    @Indirect var search: ParetoSearch
    let glyphs: GlyphSet
    let keys: KeyMap
    /// True if the user has asked for this pane. Only then do the arrow keys and Enter act on it.
    let isMain: Bool

    /// The smallest size of a readable chart.
    private static let smallest = (columns: 24, rows: 7)
    /// The narrowest chart whose label of the best point also names its settings.
    private static let minColumnsForLongLabel = 60
    /// The columns that the caption leaves free for the vertical axis, its labels, and blanks.
    private static let columnsBesideCaption = 8
    /// The width of the progress bar of a search.
    private static let progressColumns = 8
    /// The fixed axis ranges of a chart with limits, in milliseconds and messages per operation.
    private static let challengeRanges = (latencies: 70.0...12_000.0, messages: 0.25...800.0)

    var title: String {
        guard hasFront else { return "trade-off ── messages against latency" }
        let key = keys.label(for: .view(.show(.tradeOff)))
        let hint = isMain ? "← → choose, Enter runs" : "press \(key) to choose"
        return "best for \(search.plan.subject.nodeCount) nodes ── \(hint)"
    }

    /// True once the search has found a front, which always has a chosen point.
    private var hasFront: Bool { search.choice != nil }

    /// True if the run has the cluster and the load for which the challenges' limits are meant.
    private var isRunOfChallenge: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the chart has the challenges' limits. The front may have been computed for another
    /// cluster than the run has now; if there is a front, its cluster decides.
    private var showsLimits: Bool { hasFront ? search.isChallenge : isRunOfChallenge }

    /// The run's position in the chart; nil until both figures are above zero, as the logarithmic
    /// axes require.
    ///
    /// The stable latency depends on how often clients read. It can be compared with the limits
    /// only under the challenges' load, so other runs use the true latency.
    private var runPlace: TradeOff? {
        let statistics = snapshot.statistics
        let latencies = isRunOfChallenge && showsLimits ? statistics.stable : statistics.propagation
        guard let latency = latencies.maximum, latency > .zero,
            let messages = statistics.traffic.messagesPerOperation, messages > 0
        else { return nil }
        return TradeOff(latency: latency.inMilliseconds, messages: messages)
    }

    func summary(within columns: Int) -> StyledText {
        guard let place = runPlace else { return .faint("nothing measured yet") }
        let verdicts = (isRunOfChallenge ? BroadcastChallenge.withLimits : []).map { challenge in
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

        // The last row is for the status line. The chart is drawn in Unicode like all panes, and
        // the finished screen is translated if the terminal needs ASCII.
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
    private static let styles: [Style] = [
        .faint,  // the combinations that others beat
        .metric,  // the front
        .best,  // the best combination
        .selected,  // the chosen combination
        .bar,  // the run, in the colour of bars
    ]

    /// Returns the chart for this width. A narrow chart names the best combination only if it is
    /// chosen.
    private func chart(columns: Int) -> TradeOffChart {
        let latency = showsLimits ? "stable latency" : "true latency"
        let captions = ["messages per operation, \(latency) in ms", "messages per operation"]
        let series = series(isNarrow: columns < Self.minColumnsForLongLabel)

        let places = series.flatMap(\.points).map(\.place)
        let ranges =
            showsLimits
            ? Self.challengeRanges
            : (places.map(\.x).wholeDecades, places.map(\.y).wholeDecades)
        return TradeOffChart(
            series, isChallenge: showsLimits, latencies: ranges.latencies,
            messages: ranges.messages,
            caption: captions.first { $0.count < columns - Self.columnsBesideCaption } ?? "")
    }

    /// Returns the series in drawing order: dominated combinations, the Pareto front, the best
    /// combination, the chosen combination, and the current run.
    private func series(isNarrow: Bool) -> [TradeOffChart.Series] {
        let best = search.best
        let choice = search.choice
        // `pick` takes a sign for each glyph set: full Unicode, block characters, and ASCII.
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
            let differsFromFront = choice != nil && nodeCount != search.plan.subject.nodeCount
            let label = differsFromFront ? "now, \(nodeCount) nodes" : "now"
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

    /// Returns a labelled point. `claim` is the priority of its label. The point gets the rank of
    /// the front, even if it is the run, so that it is drawn on top of the dominated points.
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

    /// Returns the chosen combination and the search's progress, or the key that starts a search.
    private func statusLine(within columns: Int) -> StyledText {
        let progress = search.isSearching ? [progressBar] : []
        guard let choice = search.choice else {
            let hint = hints.first { $0.columns <= columns }
            return .joining(progress.isEmpty ? [.faint(hint ?? "")] : progress, within: columns)
        }

        let figures = Self.figures(of: choice.place)
        let isNameTooLong = StyledText.joining([.metric(choice.name)] + figures).columns > columns
        let name = StyledText.metric(isNameTooLong ? choice.label : choice.name)
        let results = figures + [Self.verdicts(on: choice.results)]
        let named = progress + [name] + results

        // The chart shows the name too, so the line drops the name if that makes room for the
        // verdicts.
        func fits(_ parts: [StyledText]) -> Bool { StyledText.joining(parts).columns <= columns }
        let unnamed = progress + results
        let hasVerdicts = !choice.results.isEmpty
        let dropsName = hasVerdicts && !fits(named) && fits(unnamed)
        return .joining((dropsName ? unnamed : named) + [searchAgain], within: columns)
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
    /// shorter forms. For a protocol defined in a file, the hint names the sweep command instead.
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

    private var progressBar: StyledText {
        let filled = Int(search.share * Double(Self.progressColumns))
        return .bar(filled, of: Self.progressColumns, .bar, isThin: true)
            + .metric(" \(Int(search.share * 100))") + .label(" %")
    }
}

extension [Double] {
    /// The smallest range between powers of ten that covers all positive values, such as 10...1,000
    /// for 25 and 480. An axis with this range stays still while its values move a little.
    fileprivate var wholeDecades: ClosedRange<Double> {
        let positive = filter { $0 > 0 }
        guard let least = positive.min(), let greatest = positive.max() else { return 1...1_000 }

        // Move down, or up, to the largest power of ten that is at most `least`.
        var lower = 1.0
        while lower > least { lower /= 10 }
        while lower * 10 <= least { lower *= 10 }

        var upper = lower * 10
        while upper < greatest { upper *= 10 }
        return lower...upper
    }
}
