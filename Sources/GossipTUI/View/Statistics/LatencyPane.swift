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
///
/// The histogram shows one `LatencyMeasure`:
///
///     delivery    the time until one node has a value, with a sample for each node
///     lastNode    the time until the last node has it: the *true* latency
///     stable      an estimate of that time from the clients' reads, as Maelstrom makes it
struct LatencyPane: Pane {
    let snapshot: ClusterSnapshot
    var scale = LatencyScale.linear
    /// The run as it was before the user rewound and changed it; nil if there is none.
    var earlierRun: EarlierRun?
    /// The measure that the user has chosen; nil to let the scenario decide.
    var chosenMeasure: LatencyMeasure?

    // MARK: Inputs of `figureLines` and `summary`

    /// True if real nodes (programs under test) have got their verdict.
    var hasVerdict = false
    /// True to show only the median and the maximum of the histogram's own measure.
    var isBrief = false
    /// True if the pane stands beside a lesson's text.
    var isInLesson = false
    /// True to give only the maximum of the histogram: the median of a lesson's few values could
    /// pass for the answer to its open question.
    var omitsMedian = false
    /// True if the statistics count per delivery, and not per client operation.
    var measuresDeliveries = false
    /// The progress of the values sent under the present settings; nil once one of them has reached
    /// every node.
    var progressOfFirstValues: ComparedValues?

    // MARK: The histogram

    /// The measure of the histogram.
    var measure: LatencyMeasure { chosenMeasure ?? .standard(for: snapshot.scenario) }

    /// The samples of the histogram.
    var latencies: LatencyHistogram { snapshot.statistics.latencies(measure) }

    /// The samples of the outline; nil if there is no earlier run.
    var earlierLatencies: LatencyHistogram? { earlierRun?.statistics.latencies(measure) }

    /// True unless a value is *hidden*: real nodes passed it on, but it cannot be found in their
    /// messages. Only the clients' reads then show its arrival, which leaves the stable latency.
    var areTrueLatenciesKnown: Bool { !snapshot.hasHiddenValues }

    /// True if the run has the cluster and the load of Fly.io's challenges that limit latency.
    var isChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the figures begin with the mean.
    var showsMean: Bool { measuresDeliveries && measure == .delivery }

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
        // The placeholder is about complete values, so deliveries get an empty chart instead.
        guard hasSamples || measure == .delivery else {
            return canvas.write(placeholder, wrappedIn: area)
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
    /// JSON libraries omit. Several suggest that we look in the wrong fields.
    private var hiddenValuesNotice: String {
        // The outcomes of messages (useful or redundant) count as known up to one hidden value.
        let isSingleValueHidden = snapshot.areOutcomesKnown
        return isSingleValueHidden
            ? "Unknown: one value was not found in the messages. Is a 0 left out?"
            : "Unknown: some values were not found in the messages. See --value-keys."
    }

    /// The text in place of a chart without samples.
    private var placeholder: String {
        let since = snapshot.statistics.since > .zero ? " since the last change" : ""
        return "No value\(since) has reached every node"
            + (snapshot.phase == .finished ? "." : " yet.")
    }
}

extension LatencyPane {
    /// Creates the pane for a cluster, as the mode, the preferences and the view ask for it.
    init(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        let hasNoSteadyLoad = cluster.snapshot.scenario.workload.rate == 0
        self.init(
            snapshot: cluster.snapshot, scale: preferences.latencyScale,
            earlierRun: cluster.details.earlierRun,
            chosenMeasure: preferences.measure(of: cluster, in: mode),
            hasVerdict: cluster.realNodes?.verdict != nil, isBrief: view == .map,
            isInLesson: mode.traits.isNarrated,
            omitsMedian: mode.traits.withholdsAnswer && hasNoSteadyLoad,
            measuresDeliveries: cluster.measuresDeliveries,
            progressOfFirstValues: cluster.details.firstValues)
    }
}
