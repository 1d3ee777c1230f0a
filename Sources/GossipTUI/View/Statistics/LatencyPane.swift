import Drawing
import Engine
import Text

/// The live histogram of latencies, with lines of figures below it. If the user has rewound the
/// run and changed it, the histogram of the earlier run is drawn too, as an outline.
///
/// ```
///   8┤     ██╭─────╮
///    │  ╭██─██ ██  ╰──╮
///     0    200   400   600   ms
///  median 300  p95 400  max 400 ms
///  ╭╮ earlier  median 400  max 800 ms
/// ```
struct LatencyPane: Pane {
    let snapshot: ClusterSnapshot
    var scale = LatencyScale.linear
    /// The run as it was before the user rewound and changed it; nil if there is none.
    var earlierRun: EarlierRun?
    /// The measure that the user has chosen; nil to let the scenario decide.
    var chosenMeasure: LatencyMeasure?
    var figureOptions = LatencyFigureOptions()

    // MARK: The histogram

    var measure: LatencyMeasure { chosenMeasure ?? .standard(for: snapshot.scenario) }

    var latencies: LatencyHistogram { snapshot.statistics.latencies(measure) }

    /// The samples of the outline; nil if there is no earlier run.
    var earlierLatencies: LatencyHistogram? { earlierRun?.statistics.latencies(measure) }

    /// True unless a value is *hidden*. The arrivals at real nodes are read from their messages,
    /// and a hidden value has reached a node without appearing in them. The stable latency needs
    /// only the clients' reads, so it is known even then.
    var areTrueLatenciesKnown: Bool { !snapshot.hasHiddenValues }

    var isChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the histogram is at most one bar, as after a single value. It is false if more bars
    /// are expected: while clients send at random, or if deliveries add a bar with each hop.
    var isSingleBar: Bool {
        let scenario = snapshot.scenario
        let hasBarForEachHop = measure == .delivery && scenario.topology != .total
        guard !scenario.workload.sendsAtRandomTimes, !hasBarForEachHop else { return false }

        guard let shortest = latencies.minimum, let longest = latencies.maximum else { return true }
        return longest - shortest <= scenario.constantHopTimeOrZero / 2
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        measure.title(within: columns, note: snapshot.statistics.sinceNote)
    }

    // MARK: Drawing

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard areTrueLatenciesKnown || measure == .stable else {
            return canvas.write(hiddenValuesNotice, wrappedIn: area)
        }

        let earlierLatencies = earlierLatencies
        let hasSamples = latencies.count > 0 || earlierLatencies != nil
        // The notice is about values that reach every node, so it does not suit `delivery`.
        if !hasSamples && measure != .delivery {
            return canvas.write(noCompleteValueNotice, wrappedIn: area)
        }

        // Without room for the chart and one line below it, show the lines alone.
        let minChartSize = LatencyChart.minLiveSize
        let lines = figureLines(width: area.columns)
        guard area.rows > minChartSize.rows && area.columns >= minChartSize.columns else {
            return canvas.write(lines, in: area)
        }

        let shownLines = Array(lines.prefix(area.rows - minChartSize.rows))
        var chart = LatencyChart(
            latencies: latencies, hasLimits: isChallengeLoad && measure == .stable, scale: scale,
            comparison: earlierLatencies)
        chart.expectations = LatencyChart.Expectations(of: measure, in: snapshot.scenario)
        chart.sampleNoun = measure == .delivery ? "deliveries" : "values"
        chart.draw(on: &canvas, in: area.topRows(area.rows - shownLines.count))
        canvas.write(shownLines, in: area.bottomRows(shownLines.count))
    }

    /// The text in place of the chart if values are hidden. A single one is probably 0, which some
    /// JSON libraries omit. Several suggest that we look in the wrong fields of the messages.
    private var hiddenValuesNotice: String {
        snapshot.hasSeveralHiddenValues
            ? "Unknown: some values were not found in the messages. See --value-keys."
            : "Unknown: one value was not found in the messages. Is a 0 left out?"
    }

    private var noCompleteValueNotice: String {
        let since = snapshot.statistics.since > .zero ? " since the last change" : ""
        return "No value\(since) has reached every node"
            + (snapshot.phase == .finished ? "." : " yet.")
    }
}

extension LatencyPane {
    init(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        self.init(
            snapshot: cluster.snapshot, scale: preferences.latencyScale,
            earlierRun: cluster.details.earlierRun,
            chosenMeasure: preferences.measure(of: cluster, in: mode),
            figureOptions: LatencyFigureOptions(cluster, mode, in: view))
    }
}

extension ClusterSnapshot {
    /// True if more than one value is hidden. The snapshot has no count of them, but the second
    /// hidden value is what clears `areOutcomesKnown`.
    fileprivate var hasSeveralHiddenValues: Bool { !areOutcomesKnown }
}
