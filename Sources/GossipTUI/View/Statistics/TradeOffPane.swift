import Charts
import Drawing
import Engine
import Formats
import Text

/// A chart of messages against latency, with the current run ("now") and the combinations of
/// settings that a search has tried. Those that no other beats in both form the *Pareto front*, on
/// which the user can select one.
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
/// The dashed corners are the limits of Fly.io's challenges 3d and 3e, two standard tests with a
/// prescribed cluster and load. They are drawn if the chart is about that cluster and load.
///
/// A point's latency is the maximum over all values. Normally it is the *true* latency, the time
/// until the last node has a value. A chart with limits has the *stable* latency, which the
/// challenges estimate from the clients' reads.
struct TradeOffPane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    @Indirect var search: ParetoSearch
    let glyphs: GlyphSet
    let keys: KeyMap
    /// True if the user has asked for this pane. Only then do the arrow keys and Enter act on it.
    let isMainPane: Bool

    /// The smallest size of a readable chart.
    private static let minChartSize = (columns: 24, rows: 7)

    var title: String {
        guard hasFront else { return "trade-off ── messages against latency" }
        let key = keys.label(for: .view(.show(.tradeOff)))
        let hint = isMainPane ? "← → choose, Enter runs" : "press \(key) to choose"
        return "best for \(searchedNodeCount) nodes ── \(hint)"
    }

    /// The size of the cluster that the search is about. The run may have another size by now.
    var searchedNodeCount: Int { search.plan.baseScenario.nodeCount }

    /// True once the search has found a front, on which one combination is always selected.
    var hasFront: Bool { search.selectedCombination != nil }

    /// True if the current run has the cluster and the load of the challenges.
    private var runHasChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the challenges' limits apply to the front or, without a front, to the run.
    var showsLimits: Bool { hasFront ? search.showsChallengeLimits : runHasChallengeLoad }

    /// The position of the point "now"; nil until both figures are above zero, as the logarithmic
    /// axes require.
    var currentRunTradeOff: TradeOff? {
        // Stable latency depends on how often clients read, so it is used only if the chart has
        // limits and the run has the load of the challenges. Otherwise the true latency is used.
        let usesStableLatency = showsLimits && runHasChallengeLoad
        let statistics = snapshot.statistics
        let latencies = usesStableLatency ? statistics.stable : statistics.propagation
        guard let latency = latencies.maximum, latency > .zero,
            let messages = statistics.traffic.messagesPerOperation, messages > 0
        else { return nil }
        return TradeOff(latency: latency.inMilliseconds, messages: messages)
    }

    func summary(within columns: Int) -> StyledText {
        guard let tradeOff = currentRunTradeOff else { return .faint("nothing measured yet") }
        let verdicts = runHasChallengeLoad ? BroadcastChallenge.withLimits.map(verdict) : []

        let long = StyledText.joining(Self.figures(of: tradeOff, " per operation") + verdicts)
        return long.columns <= columns
            ? long : .joining(Self.figures(of: tradeOff) + verdicts, within: columns)
    }

    /// Returns the run's status in `challenge`, with any proviso, such as "without partitions".
    private func verdict(in challenge: BroadcastChallenge) -> StyledText {
        let status = Outcome(of: snapshot, in: challenge).status
        let proviso = challenge.result(of: [ChallengeEvidence(snapshot)]).passQualifier
        let parts: [StyledText] = [
            .label("challenge \(challenge.name)"), StyledText(status.glyph, status.style),
            .faint(proviso ?? ""),
        ]
        return .joining(parts, by: " ")
    }

    /// Returns `1.71 messages` and `485 ms`. `suffix` follows the word "messages".
    static func figures(of tradeOff: TradeOff, _ suffix: String = "") -> [StyledText] {
        let messages = tradeOff.y
        let milliseconds = tradeOff.x
        return [
            .metric(messages.withTwoDecimals) + .label(" messages\(suffix)"),
            .metric(milliseconds.withNoDecimals) + .label(" ms"),
        ]
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns >= Self.minChartSize.columns, area.rows >= Self.minChartSize.rows else {
            return canvas.writeLine(summary(within: area.columns), in: area)
        }

        drawChart(on: &canvas, in: area.topRows(area.rows - 1))
        canvas.writeLine(statusLine(within: area.columns), in: area.bottomRows(1))
    }
}
