import Charts
import Drawing
import Engine
import Formats
import Text

/// A chart of messages against latency, with the current run and the Pareto front of all
/// combinations of settings: those that no other combination beats in both. `ParetoSearch` finds
/// the front, and holds two points on it: the `best`, which it recommends, and the `selectedCombination`, which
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
/// The dashed corners are the limits of Fly.io's challenges 3d and 3e, two standard tests with a
/// prescribed cluster and load. They are drawn if the chart is about that cluster and load.
///
/// A point's latency is the maximum over all values, in one of two measures. Normally it is the
/// *true* latency, the time until the last node has a value. With the limits, the axis is the
/// *stable* latency, an estimate of that time from the clients' reads, as the challenges demand.
///
/// `TradeOffPane+Chart.swift` draws the chart, and `TradeOffPane+StatusLine.swift` the last row.
struct TradeOffPane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    @Indirect var search: ParetoSearch
    let glyphs: GlyphSet
    let keys: KeyMap
    /// True if the user has asked for this pane. Only then do the arrow keys and Enter act on it.
    let isMainPane: Bool

    /// The smallest size of a readable chart.
    private static let smallest = (columns: 24, rows: 7)

    var title: String {
        guard hasFront else { return "trade-off ── messages against latency" }
        let key = keys.label(for: .view(.show(.tradeOff)))
        let hint = isMainPane ? "← → choose, Enter runs" : "press \(key) to choose"
        return "best for \(searchedNodeCount) nodes ── \(hint)"
    }

    /// The size of the cluster that the search is about. The run may have another size by now.
    var searchedNodeCount: Int { search.plan.baseScenario.nodeCount }

    /// True once the search has found a front, which always has a chosen point.
    var hasFront: Bool { search.selectedCombination != nil }

    /// True if the current run has the cluster and the load of the challenges.
    private var runHasChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the chart has the challenges' limits, and so an axis of stable latency. Once there
    /// is a front, that depends on the scenario that was searched, and not on the current run.
    var showsLimits: Bool { hasFront ? search.showsChallengeLimits : runHasChallengeLoad }

    /// True if the point "now" has the run's stable latency, and false if it has its true latency.
    private var placesRunByStableLatency: Bool {
        // Without the limits, the axis is that of the true latency.
        guard showsLimits else { return false }

        // The user may have changed the load since the search. A stable latency depends on how
        // often clients read, so under another load it cannot be compared with the front. Use the
        // true latency then: it is the time that the front's figures estimate, and needs no reads.
        return runHasChallengeLoad
    }

    /// The position of the point "now"; nil until both figures are above zero, as the logarithmic
    /// axes require.
    var currentRunTradeOff: TradeOff? {
        let statistics = snapshot.statistics
        let latencies = placesRunByStableLatency ? statistics.stable : statistics.propagation
        guard let latency = latencies.maximum, latency > .zero,
            let messages = statistics.traffic.messagesPerOperation, messages > 0
        else { return nil }
        return TradeOff(latency: latency.inMilliseconds, messages: messages)
    }

    func summary(within columns: Int) -> StyledText {
        guard let place = currentRunTradeOff else { return .faint("nothing measured yet") }
        let verdicts = (runHasChallengeLoad ? BroadcastChallenge.withLimits : []).map { challenge in
            let status = Outcome(of: snapshot, in: challenge).status
            // A proviso qualifies a pass, as in "without partitions".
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
    static func figures(of place: TradeOff, _ suffix: String = "") -> [StyledText] {
        // `TradeOff(latency:messages:)` stores its figures as the coordinates in the chart.
        let messages = place.y
        let milliseconds = place.x
        return [
            .metric(messages.withTwoDecimals) + .label(" messages\(suffix)"),
            .metric(milliseconds.whole) + .label(" ms"),
        ]
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns >= Self.smallest.columns, area.rows >= Self.smallest.rows else {
            return canvas.writeLine(summary(within: area.columns), in: area)
        }

        drawChart(on: &canvas, in: area.topRows(area.rows - 1))
        canvas.writeLine(statusLine(within: area.columns), in: area.bottomRows(1))
    }
}
