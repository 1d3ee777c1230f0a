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
        guard let size = print else { return false }

        // `forRace` silences the clients, because the race starts all values itself.
        let runs = scenarios.map { ClusterRun($0.forRace) }
        var state = configuration.state(
            showing: runs[0], size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: .realTime)
        // Enter race mode. The result only asks for the clusters, which `runs` has already.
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

        // `encode` calls one of its two closures, which sets this.
        var finalState = initial
        let text = encode(
            in: initial.preferences.theme,
            still: {
                // The clusters of a race get their values only as it is played. So play it as for
                // an animation, and draw only the last frame.
                finalState = player.race(clusters, until: end, rate: Self.animationFrameRate) {
                    _, _ in
                }
                return render(finalState)
            },
            recording: { rate, receive in
                finalState = player.race(clusters, until: end, rate: rate) { state, time in
                    receive(render(state), time)
                }
            })
        try write(text, thenReport: finalState.run.cluster.fileStatus.failure)
    }
}
