import Drawing
import Engine

/// The user's preferences. They are independent of the run, and persist when the run is replaced or
/// restored.
struct Preferences: Hashable {
    var keys = KeyMap.standard
    var glyphs: GlyphSet
    var theme = Theme.terminal
    /// True if the dashboard gets the mouse events. If false, the terminal keeps the mouse, so that
    /// the user can select and copy text.
    var usesMouse = true
    /// True if results are drawn in large letters wherever those fit, to be read from afar.
    var isForProjector = false
    /// The challenge that `--challenge` names; nil for none.
    @Indirect var challenge: BroadcastChallenge?
    /// True if the dashboard may choose the speed, because the user has not.
    var hasAutomaticSpeed = false
    var openingCluster = OpeningCluster()
    var latencyScale = LatencyScale.linear
    /// The kind of latency that the user has chosen for the histogram; nil if there is no choice.
    /// `measure(of:in:)` returns the kind that is really shown.
    var latencyMeasure: LatencyMeasure?
    /// The distance by which the step keys move through time, as the user has chosen it.
    /// `effectiveStepUnit(in:)` returns the unit that is really used.
    var stepUnit = StepUnit.wave
    /// The steps of the tour that the user has seen already. They are not suggested again.
    var seenSteps: Set<TourStep> = []
    @Indirect var catalog = LessonCatalog()
    /// The playback speed for all chapters of lessons; nil to use each chapter's own speed.
    var lessonSpeed: Speed?
    var opensChaptersInSpreadView = false

    /// Applies `action`, unless the terminal, `display`, cannot show the result. An action that
    /// names no theme, glyph set or measure cycles on to the next one.
    mutating func apply(_ action: DisplayAction, on display: Display, in context: ActionContext)
        -> ActionResult
    {
        switch action {
        case .redraw: return .done
        case .toggleMouse:
            usesMouse.toggle()
            return .notice(usesMouse ? "mouse on" : "mouse off: the terminal can select text")
        case .theme where !display.hasColor:
            return .notice(
                "no colours: the terminal has none, or NO_COLOR is set, which --theme overrides")
        case .theme(let chosen):
            theme = chosen ?? Theme.allCases.element(1, after: theme)
            return .notice("theme: \(theme.rawValue)")
        case .glyphs where !display.hasUnicode:
            return .notice("this terminal shows only ASCII, or --glyphs ascii is set")
        case .glyphs(let chosen):
            glyphs = chosen ?? GlyphSet.allCases.element(1, after: glyphs)
            return .notice("symbols: \(glyphs.rawValue)")
        case .histogram(let measure): return showHistogram(of: measure, in: context)
        case .nextLatencyScale:
            latencyScale = LatencyScale.allCases.element(1, after: latencyScale)
            return .notice("latency axis: \(latencyScale.rawValue)")
        }
    }

    /// Shows the `requested` measure in the histogram or, if that is nil, the next measure.
    private mutating func showHistogram(of requested: LatencyMeasure?, in context: ActionContext)
        -> ActionResult
    {
        // The stable latency is estimated from the clients' reads. Without reads, cycling skips it.
        let available = LatencyMeasure.allCases.filter { $0 != .stable || context.cluster.hasReads }
        let shown = measure(of: context.cluster, in: context.mode)
        let chosen = requested ?? available.element(1, after: shown)

        // The choice is stored even if it is unavailable, and takes effect once clients read.
        latencyMeasure = chosen
        guard available.contains(chosen) else {
            return .notice(
                "stable latency needs reads, which these clients do not send: try :rate 100")
        }
        let longestDescription = chosen.descriptions[0]
        return .notice("histogram: \(longestDescription)")
    }

    /// Returns the measure that the histogram shows: that of a lesson's question, or else the
    /// user's choice, or else the default for the run. A measure that is unavailable is replaced.
    func measure(of cluster: ClusterState, in mode: Mode) -> LatencyMeasure {
        // The summary of a fault is about deliveries to single nodes, so they are its default.
        let isAboutFaults =
            cluster.comparison?.change.faults != nil && cluster.comparison?.measuredSides != nil
        let measureOfQuestion = mode.traits.latencyMeasure
        let wanted =
            measureOfQuestion ?? latencyMeasure
            ?? (isAboutFaults ? .delivery : .standard(for: cluster.snapshot.scenario))

        // The stable latency estimates the time to the last node from the clients' reads. If there
        // are no reads, show that time itself.
        let isUnavailable = wanted == .stable && !cluster.hasReads
        return isUnavailable ? .lastNode : wanted
    }

    /// Returns the unit by which the step keys move in `cluster`.
    ///
    /// Some protocols spread no values and thus have no waves, so they step to the next delivery.
    func effectiveStepUnit(in cluster: ClusterState) -> StepUnit {
        stepUnit == .wave && !cluster.snapshot.protocolState.hasValues ? .delivery : stepUnit
    }
}

/// The size and the capabilities of the terminal.
struct Display: Hashable {
    var columns: Int
    var rows: Int
    var hasUnicode: Bool
    var hasColor = true
    /// True if the terminal has colours, but too few for the scale of arrival times.
    var hasFewColors = false
}
