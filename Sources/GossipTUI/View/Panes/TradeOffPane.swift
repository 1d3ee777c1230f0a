import Charts
import Drawing
import Engine

/// The latency of runs against their messages: this one, and the best combinations there are.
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
///  star, 200 ms  1.71 messages  485 ms  3d ✓ 3e ✓
/// ```
///
/// On the challenge's cluster, the latency is the maximum stable one, which the challenges limit.
/// On others it is the true one.
struct TradeOffPane: Pane {
    let snapshot: ClusterSnapshot
    let front: FrontSearch
    let glyphs: GlyphSet
    let keys: KeyTable

    /// The fewest columns and rows that make a chart.
    private static let smallest = (columns: 24, rows: 7)
    /// The ranges of the axes for the challenge, in milliseconds and in messages per operation;
    /// every combination of its search is in them.
    private static let challengeRanges = (latencies: 70.0...12_000.0, messages: 0.25...800.0)

    var title: String {
        front.choice == nil
            ? "trade-off ── messages against latency"
            : "best for \(front.plan.subject.nodeCount) nodes ── ← → choose, Enter runs"
    }

    private var isChallenge: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the front, or else the run, has the limits of the challenges.
    private var showsLimits: Bool { front.choice == nil ? isChallenge : front.isChallenge }

    /// The place of the run. The fewer reads there are, the lower is the stable latency, so that
    /// only a run with the challenge's load has a comparable one. For others it is the true one.
    private var place: TradeOff? {
        let figures = snapshot.figures
        return TradeOff(
            latency: isChallenge && showsLimits
                ? figures.stable.maximum : figures.propagation.maximum,
            messages: figures.traffic.messagesPerOperation)
    }

    func summary(within columns: Int) -> StyledText {
        guard let place else { return .faint("nothing measured yet") }
        let verdicts = (isChallenge ? ChallengeLimits.all : []).map { limits in
            let status = status(limits)
            return .label("\(limits.name) ") + StyledText(status.glyph, status.style)
        }
        let long = StyledText.joining(Self.figures(of: place, " per operation") + verdicts)
        return long.columns <= columns
            ? long : .joining(Self.figures(of: place) + verdicts, within: columns)
    }

    private static func figures(of place: TradeOff, _ base: String = "") -> [StyledText] {
        [
            .figure(place.messages.withTwoDecimals) + .label(" messages\(base)"),
            .figure(place.latency.whole) + .label(" ms"),
        ]
    }

    /// Returns the result of comparing the run with all limits of a challenge.
    private func status(_ limits: ChallengeLimits) -> LimitStatus {
        guard place != nil else { return .unmeasured }
        return ChallengeVerdict(limits: limits, snapshot: snapshot).status
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns >= Self.smallest.columns, area.rows >= Self.smallest.rows else {
            canvas.write(
                summary(within: area.columns), column: area.column, row: area.row,
                width: area.rows > 0 ? area.columns : 0)
            return
        }
        let chart = CellChart(
            chart(columns: area.columns), columns: area.columns,
            rows: area.rows - 1, isASCII: false)
        for (row, cells) in chart.rows.enumerated() {
            for (column, cell) in cells.enumerated() {
                guard let cell, let glyph = cell.character.unicodeScalars.first else { continue }
                canvas[area.column + column, area.row + row] = Cell(
                    glyph: glyph, style: style(of: cell.part))
            }
        }
        canvas.write(
            line(within: area.columns), column: area.column, row: area.row + area.rows - 1,
            width: area.columns)
    }

    // MARK: The chart

    /// The series of the chart, from the back to the front.
    private enum Layer: Int, CaseIterable {
        case others
        case front
        case best
        case choice
        case now
    }

    /// Returns the chart for this width; a narrow one has no room for the name of the best
    /// combination unless it is the chosen one.
    private func chart(columns: Int) -> TradeOffChart {
        let isNarrow = columns < 60
        let latency = showsLimits ? "stable latency" : "true latency"
        let captions = ["messages per operation, \(latency) in ms", "messages per operation"]
        let series = Layer.allCases.map { layer in
            TradeOffChart.Series(
                sign: sign(of: layer), points: points(of: layer, isNarrow: isNarrow),
                isBackground: layer == .others)
        }
        let places = series.flatMap(\.points).map(\.place)
        let ranges =
            showsLimits
            ? Self.challengeRanges
            : (places.map(\.latency).wholeDecades, places.map(\.messages).wholeDecades)
        return TradeOffChart(
            series, isChallenge: showsLimits, latencies: ranges.latencies,
            messages: ranges.messages,
            caption: captions.first { $0.count < columns - 8 } ?? "")
    }

    private func points(of layer: Layer, isNarrow: Bool) -> [TradeOffChart.Point] {
        let (best, choice) = (front.best, front.choice)
        switch layer {
        case .others: return front.others.map { TradeOffChart.Point($0) }
        case .front:
            return front.combinations.filter { $0 != best && $0 != choice }
                .map { Self.point($0.place, $0.label, .usual) }
        case .best:
            return best.flatMap { best in
                let name = isNarrow ? "best" : "best: \(best.label)"
                return best == choice ? nil : [Self.point(best.place, name, .high)]
            } ?? []
        case .now:
            let nodeCount = snapshot.scenario.nodeCount
            let isSameSize = front.choice == nil || nodeCount == front.plan.subject.nodeCount
            let name = isSameSize ? "now" : "now, \(nodeCount) nodes"
            return place.map { [Self.point($0, name, .high)] } ?? []
        case .choice:
            return choice.map { choice in
                let name = choice == best ? "best: \(choice.label)" : choice.label
                return [Self.point(choice.place, name, .absolute)]
            } ?? []
        }
    }

    private static func point(
        _ place: TradeOff, _ label: String, _ claim: TradeOffChart.Point.Claim
    ) -> TradeOffChart.Point {
        var point = TradeOffChart.Point(place, label: label)
        (point.rank, point.claim) = (.front, claim)
        return point
    }

    private func sign(of layer: Layer) -> Character {
        let signs: [Character] =
            switch glyphs {
            case .braille: ["◦", "●", "★", "◆"]
            case .blocks: ["°", "•", "*", "♦"]
            case .ascii: [".", "o", "*", "@"]
            }
        return switch layer {
        case .others: signs[0]
        case .front: signs[1]
        case .best: signs[2]
        case .now: signs[3]
        case .choice: signs[front.choice == front.best ? 2 : 1]
        }
    }

    private func style(of part: CellChart.Part) -> Style {
        switch part {
        case .frame: .frame
        case .tickLabel: .label
        case .reference: .faint
        case .limit: .pass
        case .series(let index):
            switch Layer(rawValue: index) {
            case .front: .figure
            case .best: .tree
            case .now: .partlyInformed
            case .choice: .selected
            case .others, nil: .faint
            }
        }
    }

    // MARK: The line below

    /// The chosen combination and the progress of the search, or the key that starts it.
    private func line(within columns: Int) -> StyledText {
        let progress = front.isSearching ? [progress] : []
        guard let choice = front.choice else {
            return .joining(
                progress.isEmpty ? hints : progress, by: " ", within: columns)
        }
        let verdicts = (front.isChallenge ? ChallengeLimits.all : []).map { limits in
            let status = choice.passed.contains(limits) ? LimitStatus.kept : .broken
            return .label("\(limits.shortName) ") + StyledText(status.glyph, status.style)
        }
        let figures = Self.figures(of: choice.place)
        let isLong = StyledText.joining([.figure(choice.name)] + figures).columns > columns
        return .joining(
            progress + [.figure(isLong ? choice.label : choice.name)] + figures
                + [.joining(verdicts, by: " "), searchAgain], within: columns)
    }

    /// The key for a search, or the reason why the last one found nothing.
    private var hints: [StyledText] {
        let isAbout = front.plan.isAbout(snapshot.scenario)
        if front.hasFailed && isAbout {
            return snapshot.scenario.broadcastProtocol.repairsLosses
                ? [.faint("no settings bring every value"), .faint("to every node within 10 s")]
                : [.faint("every choice loses values:"), .faint("turn on repair in the menu")]
        }
        let key = keys.label(for: .searchFront)
        return FrontPlan.isChallenge(snapshot.scenario)
            ? [
                .faint("\(key) finds the best combinations"),
                .faint("for the challenge, in a few seconds"),
            ]
            : [
                .faint("\(key) finds the best settings"), .faint("for this cluster,"),
                .faint("in a few seconds"),
            ]
    }

    /// The key for a search on the running cluster, if the front is for another one.
    private var searchAgain: StyledText {
        front.isSearching || front.plan.isAbout(snapshot.scenario)
            ? .empty
            : .faint("\(keys.label(for: .searchFront)) searches for yours")
    }

    private var progress: StyledText {
        let room = 8
        let full = Int(front.share * Double(room))
        return StyledText(String(repeating: "▰", count: full), .bar)
            + .faint(String(repeating: "▱", count: room - full))
            + .figure(" \(Int(front.share * 100))") + .label(" %")
    }
}

extension DashboardState {
    /// True if the front is on the screen, so that keys choose from it.
    var isFrontOpen: Bool {
        detail == .tradeOff && race == nil && front.choice != nil && ScreenLayout(self).showsDetails
    }
}

extension [Double] {
    /// The smallest range of whole powers of ten with all values above 0; it seldom moves.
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

extension TradeOff {
    /// Creates a place; nil if a figure is missing or 0.
    fileprivate init?(latency: TimeSpan?, messages: Double?) {
        guard let latency, latency > .zero, let messages, messages > 0 else { return nil }
        self.init(latency: latency.inMilliseconds, messages: messages)
    }
}
