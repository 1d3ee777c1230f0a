import Drawing
import Engine

/// Everything that the screen shows, divided into parts. The picture is a function of this state.
/// New behaviour belongs in a part: the methods of this type are for what concerns several parts.
///
/// Only `run` belongs to the present run. A new run and undo do not replace the other parts.
struct DashboardState: Hashable {
    var run: RunState
    var preferences: Preferences
    var display: Display
    var input = InputState()
    var notice = ShownNotice()
    @Indirect var paretoSearch = ParetoSearch()

    init(
        snapshot: ClusterSnapshot, speed: Speed = .opening, glyphs: GlyphSet = .braille,
        columns: Int, rows: Int
    ) {
        // For a square grid, this node is in the middle.
        let node = NodeID(snapshot.scenario.nodeCount / 2)
        run = RunState(
            cluster: ClusterState(snapshot: snapshot),
            clock: PlaybackClock(speed: speed, pictureSpeed: speed),
            selection: Selection(node: node))
        preferences = Preferences(glyphs: glyphs)
        display = Display(columns: columns, rows: rows, hasUnicode: glyphs != .ascii)
    }

    var columns: Int { display.columns }
    var rows: Int { display.rows }
    var keys: KeyMap { preferences.keys }
    var glyphs: GlyphSet { preferences.glyphs }

    var shownTheme: Theme { display.hasColor ? preferences.theme : .monochrome }

    /// The way in which the map shows the time at which each node got a value.
    var arrivalScale: ArrivalScale {
        if shownTheme == .monochrome { return .digits }
        return display.hasFewColors ? .digitsOnColors : .colors
    }

    // MARK: Facts that need several parts

    var context: ActionContext { ActionContext(mode: run.mode, cluster: run.cluster, keys: keys) }
    var clusterCommands: ClusterCommands {
        ClusterCommands(
            context: context, hasOutcome: hasOutcome, hasChosenPace: run.exploration.hasChosenPace)
    }
    var menu: ParameterMenu { ParameterMenu(self) }
    var latencyMeasure: LatencyMeasure { preferences.measure(of: run.cluster, in: run.mode) }

    /// True if the keys for steps move from one queued value to the next in the selected node's
    /// uplink. A step length other than the default, `wave`, takes priority.
    var stepsThroughUplink: Bool {
        run.views.mainPane == .uplink && run.cluster.hasUplinks && preferences.stepUnit == .wave
    }

    /// The Gossip Glomers challenges, such as 3d, in which a simulated run is judged.
    var challenges: [BroadcastChallenge] { challenges(for: run.cluster.snapshot.scenario) }

    private func challenges(for scenario: Scenario) -> [BroadcastChallenge] {
        let chosen = preferences.challenge
        // The two challenges with limits, 3d and 3e, have the same run, so choosing either shows
        // both.
        let showsBoth = chosen?.limits != nil && ChallengeLimits.areMeant(for: scenario)
        return BroadcastChallenge.judging(scenario, chosen: showsBoth ? nil : chosen)
    }

    /// True if the run is judged: it has real nodes, or a challenge applies to it.
    var hasOutcome: Bool { hasOutcome(in: run.cluster.snapshot.scenario) }

    /// Returns true if the run is judged once it has the settings of `scenario`.
    func hasOutcome(in scenario: Scenario) -> Bool {
        run.mode.traits.isJudged
            && (run.cluster.realNodes != nil || !challenges(for: scenario).isEmpty)
    }

    /// The results so far.
    var outcomes: [Outcome] {
        guard hasOutcome else { return [] }
        if let realNodes = run.cluster.realNodes { return realNodes.outcomes }
        if let failure = run.cluster.fileStatus.failure {
            return [Outcome("ERROR", failure.place, .broken)]
        }
        return challenges.map { Outcome(of: run.cluster.snapshot, in: $0) }
    }
}
