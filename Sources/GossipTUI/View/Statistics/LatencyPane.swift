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
///     lastNode    the time until the last node has it: the *true* or *propagation* latency
///     stable      an estimate of that time from the clients' reads, as Maelstrom makes it
///
/// `LatencyChart` draws the bars, and `figureLines` chooses the lines below them.
/// `LatencyPane+Summary.swift` has the pane's one-line form.
struct LatencyPane: Pane {
    let snapshot: ClusterSnapshot
    var scale = LatencyScale.linear
    /// The run as it was before the user rewound and changed it; nil if there is none.
    var earlierRun: EarlierRun?
    /// True if real nodes (programs under test) have got their verdict. The figures then add a
    /// second measure, and leave it to the verdict to count the lost values.
    var hasVerdict = false
    /// The measure that the user has chosen; nil to let the scenario decide.
    var chosenMeasure: LatencyMeasure?

    // The remaining inputs are for the figures below the chart and for the one-line form.

    /// True to show only the median and the maximum of the histogram's own measure.
    var isBrief = false
    /// True if the pane stands beside a lesson's text.
    var isNarrated = false
    /// True to give only the maximum in the histogram's own line of figures. A lesson sets this
    /// while its question is open, if the run has no steady load. Such a run has few values, and
    /// their median could pass for the answer.
    var omitsMedian = false
    /// True if the statistics count per delivery of a value to a node, and not per client
    /// operation. The figures of the deliveries then begin with their mean.
    var measuresDeliveries = false
    /// The progress of the values sent under the present settings; nil once one of them has reached
    /// every node.
    var progressOfFirstValues: ComparedValues?

    /// The measure of the histogram.
    var measure: LatencyMeasure { chosenMeasure ?? .standard(for: snapshot.scenario) }

    /// The samples of the histogram.
    var latencies: LatencyHistogram { snapshot.statistics.latencies(measure) }

    /// The samples of the outline; nil if there is no earlier run.
    var earlierLatencies: LatencyHistogram? { earlierRun?.statistics.latencies(measure) }

    /// False if a value of real nodes could not be found in their messages. Only the clients' reads
    /// then show its arrival, which leaves only the stable latency.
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
        // Without samples, a text says that no value has reached every node. That text does not fit
        // the measure `delivery`, whose first sample needs just one hop. So that measure gets an
        // empty chart instead.
        guard hasSamples || measure == .delivery else {
            return canvas.write(placeholder, wrappedIn: area)
        }

        // Without room for the chart and one line below it, show the lines alone.
        let smallestChart = LatencyChart.minLiveSize
        let lines = figureLines(width: area.columns)
        guard area.rows > smallestChart.rows && area.columns >= smallestChart.columns else {
            return canvas.write(lines, in: area)
        }

        let shown = Array(lines.prefix(area.rows - smallestChart.rows))
        var chart = LatencyChart(
            latencies: latencies, hasLimits: isChallengeLoad && measure == .stable, scale: scale,
            comparison: earlierLatencies)
        chart.expectations = LatencyChart.Expectations(of: measure, in: snapshot.scenario)
        chart.sampleNoun = measure == .delivery ? "deliveries" : "values"
        chart.draw(on: &canvas, in: area.topRows(area.rows - shown.count))
        canvas.write(shown, in: area.bottomRows(shown.count))
    }

    /// The text in place of the chart if values are *hidden*: real nodes passed them on, but we
    /// could not find them in the messages.
    private var hiddenValuesNotice: String {
        // The snapshot has no count of hidden values, so a related flag stands in. An *outcome*
        // says if a message was useful or redundant. Outcomes count as known with one hidden value,
        // and as unknown with two or more.
        //
        // A single hidden value is probably 0, which some JSON libraries omit. Several suggest that
        // we look in the wrong fields, which the option `--value-keys` corrects.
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
            earlierRun: cluster.details.earlierRun, hasVerdict: cluster.realNodes?.verdict != nil,
            chosenMeasure: preferences.measure(of: cluster, in: mode), isBrief: view == .map,
            isNarrated: mode.traits.isNarrated,
            omitsMedian: mode.traits.withholdsAnswer && hasNoSteadyLoad,
            measuresDeliveries: cluster.measuresDeliveries,
            progressOfFirstValues: cluster.details.firstValues)
    }
}
