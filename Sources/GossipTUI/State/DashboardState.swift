import Drawing
import Engine

/// Everything that the screen shows, divided into parts. The picture is a function of this state.
/// New behaviour belongs in a part: the methods of this type are for what concerns several parts.
///
/// Starting a new run, or undoing that, replaces `run`. The other parts, such as the user's
/// preferences, carry over from run to run.
///
/// The extensions are in `App/State`, because they need the layout of the screen or the clusters.
/// `+Keys`, `+Mouse` and `+CommandLine` turn input into actions, `+Actions` and `+Runs` apply
/// those, and `+Clusters` copies the clusters into the state.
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
        // Select the middle node, which in a grid of 5 × 5 is at the centre.
        let middleNode = NodeID(snapshot.scenario.nodeCount / 2)
        run = RunState(
            cluster: ClusterState(snapshot: snapshot),
            clock: PlaybackClock(speed: speed, pictureSpeed: speed),
            selection: Selection(node: middleNode))
        preferences = Preferences(glyphs: glyphs)
        display = Display(columns: columns, rows: rows, hasUnicode: glyphs != .ascii)
    }

    var columns: Int { display.columns }
    var rows: Int { display.rows }
    var keys: KeyMap { preferences.keys }
    var glyphs: GlyphSet { preferences.glyphs }

    var shownTheme: Theme { display.hasColor ? preferences.theme : .monochrome }

    /// The way in which the map shows the time at which each node got a value.
    var arrivalDisplay: ArrivalDisplay {
        if shownTheme == .monochrome { return .digits }
        return display.hasFewColors ? .digitsOnColors : .colors
    }

    // MARK: Facts that need several parts

    var context: ActionContext { ActionContext(mode: run.mode, cluster: run.cluster, keys: keys) }

    /// The commands for the cluster that keys such as `t` stand for in this state.
    var clusterCommands: ClusterCommands {
        ClusterCommands(
            context: context, getsVerdict: getsVerdict, hasChosenPace: run.exploration.hasChosenPace
        )
    }

    /// True if the dashboard fits the speed to the values of a `LargeFlood`.
    var fitsSpeedToValues: Bool { preferences.hasAutomaticSpeed && LargeFlood(run.cluster) != nil }

    /// True if the eye can follow a value at the present speed.
    var isSpeedWatchable: Bool {
        let speed = run.clock.speed
        if speed.isWatchable || fitsSpeedToValues { return true }
        return LargeFlood(run.cluster)?.isWatchable(at: speed) ?? false
    }

    var menu: ParameterMenu { ParameterMenu(self) }
    var latencyMeasure: LatencyMeasure { preferences.measure(of: run.cluster, in: run.mode) }

    /// True if the keys `.` and `,` step from one queued value to the next in the selected node's
    /// uplink. They do so while the uplink is on the screen, unless the user has chosen another
    /// step length.
    var stepsThroughUplink: Bool {
        let showsUplink = run.views.mainPane == .uplink && run.cluster.hasUplinks
        let hasDefaultStep = preferences.stepUnit == .wave
        return showsUplink && hasDefaultStep
    }

    // MARK: Judging the run

    /// The challenges in which a simulated run is judged.
    var challenges: [BroadcastChallenge] { challenges(for: run.cluster.snapshot.scenario) }

    private func challenges(for scenario: Scenario) -> [BroadcastChallenge] {
        // Only 3d and 3e have limits for latency and messages. They prescribe the same cluster and
        // load, so a scenario that fits one is judged in both, unless the user has chosen another.
        let chosen = preferences.challenge
        let choseChallengeWithoutLimits = chosen != nil && chosen?.limits == nil
        if !choseChallengeWithoutLimits, ChallengeLimits.areMeant(for: scenario) {
            return BroadcastChallenge.withLimits
        }

        // Otherwise only the user's choice applies, if there is one.
        return chosen.map { [$0] } ?? []
    }

    /// True if the run is judged: the mode judges runs, and either the nodes are real programs or a
    /// challenge applies.
    var getsVerdict: Bool { getsVerdict(in: run.cluster.snapshot.scenario) }

    func getsVerdict(in scenario: Scenario) -> Bool {
        guard run.mode.traits.allowsVerdict else { return false }
        let hasRealNodes = run.cluster.realNodes != nil
        return hasRealNodes || !challenges(for: scenario).isEmpty
    }

    /// The verdicts so far: those on the real programs, or else one for each of the `challenges`.
    /// A protocol file that has failed gets a single error instead.
    var outcomes: [Outcome] {
        guard getsVerdict else { return [] }
        if let realNodes = run.cluster.realNodes { return realNodes.outcomes }

        if let failure = run.cluster.fileStatus.failure {
            return [Outcome("ERROR", failure.place, .broken)]
        }
        return challenges.map { Outcome(of: run.cluster.snapshot, in: $0) }
    }
}
