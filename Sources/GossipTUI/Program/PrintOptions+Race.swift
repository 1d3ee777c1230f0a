import Drawing
import Engine

/// The output of `gossip-tui race --print`: a picture or a recording of a race, in which a cluster
/// for each scenario runs side by side with the others.
extension PrintOptions {
    /// Prints a race at the time of `--at`. Returns false, and does nothing, if `--print` was not
    /// given.
    func printIfRequested(
        race scenarios: [Scenario], names: [String], _ configuration: Configuration
    ) throws -> Bool {
        guard let size = requestedSize else { return false }

        // `forRace` silences the clients, because the race starts all values itself.
        let runs = scenarios.map { ClusterRun($0.forRace) }
        var state = configuration.state(
            showing: runs[0], size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: .realTime)

        // Enter race mode. Discard the returned effect: it would create the clusters a second time.
        _ = state.start(race: scenarios, names: names)
        state.run.clock.speed = configuration.speed ?? state.run.clock.speed
        state.run.views.open(configuration.view ?? .map)

        var clusters = Clusters(runs[0], against: Array(runs.dropFirst()))
        if state.run.views.current == .statistics { Self.runLoadTest(for: &state, &clusters) }

        try printRace(of: clusters, from: state)
        return true
    }

    /// Runs each scenario separately under load, and stores the results for the statistics view.
    private static func runLoadTest(for state: inout DashboardState, _ clusters: inout Clusters) {
        guard case .race(var racing) = state.run.mode else { return }

        var loadTest = RaceLoadTest(racing.race.loadTestScenarios)
        loadTest.advance(while: { true })
        racing.race.loadTests = loadTest.snapshots
        state.run.mode = .race(racing)
        clusters.loadTest = loadTest
    }

    /// Plays the race from its `initial` state, and writes it in the chosen format.
    private func printRace(of clusters: Clusters, from initial: DashboardState) throws {
        let end = requestedMoment ?? Self.defaultPrintTime
        let player = RunPlayer(initial: initial)

        var finalState = initial
        func play(frameRate: Int64, onFrame: (DashboardState, Double) -> Void = { _, _ in }) {
            finalState = player.race(clusters, until: end, rate: frameRate, onFrame)
        }

        // The format decides which of the two closures runs.
        let text = encode(
            in: initial.preferences.theme,
            still: {
                // A race starts its values only while it is played, so a picture must play it too.
                play(frameRate: Self.animationFrameRate)
                return render(finalState)
            },
            recording: { frameRate, receive in
                play(frameRate: frameRate) { state, time in receive(render(state), time) }
            })

        // A protocol file, the user's own code, may have stopped the race with an error.
        try write(text, thenReport: finalState.run.cluster.fileStatus.failure)
    }
}
