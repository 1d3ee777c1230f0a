import Drawing
import Engine

/// The user's preferences. They are independent of the run, and persist when the run is replaced or
/// restored.
struct Preferences: Hashable {
    var keys = KeyMap.standard
    var glyphs: GlyphSet
    var theme = Theme.terminal
    /// True if the dashboard gets mouse events. Otherwise the terminal does, so that text can be
    /// copied.
    var usesMouse = true
    /// True if a run's outcome is in large letters wherever they fit.
    var isForProjector = false
    /// The challenge that `--challenge` names; nil for none.
    @Indirect var challenge: BroadcastChallenge?
    /// True if the dashboard may choose the speed, because the user has not.
    var hasAutomaticSpeed = false
    /// The cluster to which `:reset` returns.
    var opening = OpeningCluster()
    var latencyScale = LatencyScale.linear
    /// The measure of the histogram; nil until the user chooses one.
    var latencyMeasure: LatencyMeasure?
    /// The length of a step, as the user has chosen it. `stepUnit(in:)` is the unit in force.
    var stepUnit = StepUnit.wave
    /// The experiments that the screen need not suggest any more.
    var seenSteps: Set<TourStep> = []
    /// The available lessons, and the user's progress in them.
    @Indirect var catalog = LessonCatalog()
    /// The speed of all chapters; nil to use each chapter's own.
    var lessonSpeed: Speed?
    /// True if all chapters open with the spread, the view of a value's broadcast tree.
    var opensChaptersWithSpread = false

    /// Applies `action`, unless the terminal, `display`, cannot show the result.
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

    /// Shows `measure` in the histogram; nil for the next measure.
    private mutating func showHistogram(of measure: LatencyMeasure?, in context: ActionContext)
        -> ActionResult
    {
        // The stable latency is measured by the reads of clients.
        let available = LatencyMeasure.allCases.filter { $0 != .stable || context.cluster.hasReads }
        let next =
            measure
            ?? available.element(1, after: self.measure(of: context.cluster, in: context.mode))
        latencyMeasure = next

        guard available.contains(next) else {
            return .notice(
                "stable latency needs reads, which these clients do not send: try :rate 100")
        }
        return .notice("histogram: \(next.descriptions[0])")
    }

    /// Returns the measure that the histogram shows: that of a lesson's question, or else the
    /// user's choice, or else the default for the run.
    func measure(of cluster: ClusterState, in mode: Mode) -> LatencyMeasure {
        // A challenge's limits do not apply to a partition, whose summary is about deliveries.
        let isAboutPartition = cluster.comparison?.change.isAboutPartition ?? false
        let asked =
            mode.traits.latencyMeasure ?? latencyMeasure
            ?? (isAboutPartition ? .delivery : .standard(for: cluster.snapshot.scenario))

        // Without reads, there is only the latency that the stable latency estimates.
        return asked == .stable && !cluster.hasReads ? .lastNode : asked
    }

    /// Returns the unit of a step. A *wave* ends with the next messages that bring a node a new
    /// value, so in a protocol without values, a step ends at the next delivery instead.
    func stepUnit(in cluster: ClusterState) -> StepUnit {
        stepUnit == .wave && !cluster.snapshot.protocolState.hasValues ? .delivery : stepUnit
    }
}

/// The size and the capabilities of the terminal.
struct Display: Hashable {
    var columns: Int
    var rows: Int
    /// True if the terminal can show more than ASCII.
    var hasUnicode: Bool
    var hasColor = true
    /// True if the terminal has colours, but too few for the scale of arrival times.
    var hasFewColors = false
}
