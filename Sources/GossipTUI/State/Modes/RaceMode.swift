import Drawing
import Engine
import Formats
import Lessons
import Text

/// A race: the same values start in several clusters, one at a time. The statistics view shows a
/// load test of the clusters instead.
struct RaceMode: ModeBehavior, Hashable {
    @Indirect var race: Race

    var traits: ModeTraits {
        ModeTraits(
            demonstratesCommands: false, isJudged: false,
            headerClock: "value \(race.course.heats.last?.value.index ?? 0)")
    }

    var clusterNames: [String] { race.names }

    // MARK: Actions

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        let seed = state.run.cluster.snapshot.scenario.seed
        switch action {
        case .run(.toggleRace): return close(in: &state)
        case .run(.again): return again(seed: seed, in: &state)
        case .run(.newSeed): return again(seed: seed &+ 1, in: &state)
        case .run(.race(let scenarios, let names)): return start(scenarios, names, in: &state)
        case .run(.shrink):
            let key = state.keys.label(for: .run(.toggleRace))
            return .notice("a race cannot be shrunk; \(key) ends it")
        case .display(.nextLatencyScale) where showsChart(in: state):
            var next = self
            next.race.measure = race.measure.other
            state.run.mode = .race(next)
            return .done
        // Once the user has chosen a node, a broadcast starts there.
        case .cluster(.broadcast(at: nil)) where !state.run.selection.isMarked,
            .time(.step(nil)) where race.course.heats.last?.isOver ?? true:
            return startNextValue(in: &state)
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .message,
            .time, .cluster, .run, .lesson, .puzzle, .pareto, .output:
            return nil
        }
    }

    /// Ends the race: its first cluster continues alone.
    func close(in state: inout DashboardState) -> ActionResult {
        state.run.mode = .playground(PlaygroundMode())
        state.run.clock.speed = .opening
        return .perform(.endRace, notice: "the race is over; \(race.names[0]) continues")
    }

    func refusal(of feature: Feature, keys: KeyMap) -> String? {
        let reason: String? =
            switch feature {
            case .clusterSettings: "in a race each cluster keeps its topology and protocol"
            case .panes: "a race has no tabs"
            case .messages, .messageCommands: "each cluster of a race has its own messages"
            case .simulator, .realNodes, .protocolSettings, .values, .broadcasts, .topology,
                .nodeCount, .liveNodes, .givenLinks, .commands:
                nil
            }
        return reason.map { "\($0); \(keys.label(for: .run(.toggleRace))) ends the race" }
    }

    /// A typed setting restarts all clusters.
    func restart(as scenario: Scenario, typed line: String, in state: inout DashboardState) throws
        -> ActionResult
    {
        let words = Command.words(of: line)
        if Scenario.editVerbs.contains(words.first ?? ""),
            let reason = refusal(of: .clusterSettings, keys: state.keys)
        {
            return .notice(reason)
        }
        let scenarios =
            try [scenario] + state.run.cluster.rivals.map { try $0.scenario.changed(by: words) }
        try Contenders.checkFairness(of: scenarios, called: race.names)
        let previous = state.run.cluster.snapshots.map(\.scenario)
        return start(scenarios, race.names(changing: previous, to: scenarios), in: &state)
    }

    private func again(seed: UInt64, in state: inout DashboardState) -> ActionResult {
        start(state.run.cluster.snapshots.map { $0.scenario.seeded(seed) }, race.names, in: &state)
    }

    /// Starts another race, which keeps the workload of the load test.
    private func start(_ scenarios: [Scenario], _ names: [String], in state: inout DashboardState)
        -> ActionResult
    {
        state.start(
            race: scenarios, names: names, workload: race.scenarios.first?.workload ?? Workload())
    }

    private func startNextValue(in state: inout DashboardState) -> ActionResult {
        let node = race.course.nextOrigin(in: state.run.cluster.snapshot)
        return state.clusterCommands.request(
            [.broadcast(at: node)],
            notice: "the next value starts at \(state.run.cluster.snapshot.names[node])")
    }

    // MARK: The screen

    private func showsChart(in state: DashboardState) -> Bool {
        race.hasChart && state.run.views.current != .statistics && !state.run.views.showsSpread
    }

    func footer(in state: DashboardState) -> FooterKeys {
        let axis = Action.display(.nextLatencyScale)
        var next: [Action] = [
            .time(.togglePause), .run(.toggleRace), .view(.toggleSpread), .view(.toggleStatistics),
            .cluster(.toggleCut),
        ]
        if showsChart(in: state) { next.insert(axis, at: 3) }
        // A narrow screen drops some keys, but keeps the key that ends the race.
        let isNarrow = state.columns < 100
        var omitted: [Action] = [
            .time(.step(nil)), .time(.stepBack(nil)), .time(.skip(.seconds(-1))), .menu(.open),
            .lesson(.chapter(nil)), .run(.wave), .run(.again), .run(.newSeed),
        ]
        if !showsChart(in: state) && state.run.views.current != .statistics { omitted.append(axis) }
        if isNarrow { omitted += [.time(.faster), .time(.slower)] }
        if state.run.cluster.timeline.isLive { omitted.append(.time(.goLive)) }
        let footer = FooterKeys(
            actions: FooterKeys.first + next + FooterKeys.experiments
                + state.keys.watching.map(\.action),
            words: [
                .cluster(.broadcast(at: nil)): isNarrow ? "next" : "next value",
                .view(.toggleStatistics): state.run.views.current == .statistics
                    ? "the race" : "statistics",
                .view(.toggleSpread): state.run.views.showsSpread ? "map" : "spread",
                .run(.toggleRace): isNarrow ? "end" : "end the race",
                axis: showsChart(in: state) ? race.measure.other.word : "axis",
            ])
        return omitted.reduce(footer) { $0.calling($1, nil) }
    }

    /// The header has only the phrases that all clusters share.
    func headerPhrases(_ first: [ScenarioPhrase], isBrief: Bool, in cluster: ClusterState)
        -> [ScenarioPhrase]
    {
        let others = cluster.rivals.map { $0.scenario.phrases(isBrief: isBrief) }
        var shared = first.filter { part in
            part.topic != .load && others.allSatisfy { $0.contains(part) }
        }
        if let round = cluster.snapshots.commonRound,
            cluster.snapshot.scenario.broadcastProtocol.rule.sendsNothing,
            let index = shared.firstIndex(where: { $0.topic == .dissemination })
        {
            shared[index].text = "\(round.spaced) rounds"
        }
        return ["race", "the same value in \(race.everyone)"].map { ScenarioPhrase(.other, $0) }
            + shared
    }

    func focus(in run: RunState) -> ValueID? { race.course.heats.last?.value }

    /// Returns true while the load test is on the screen and still running.
    func isMeasuring(in run: RunState) -> Bool {
        run.views.current == .statistics && run.cluster.fileStatus.failure == nil
            && (race.trials.isEmpty || race.trials.contains { $0.phase != .finished })
    }
}

extension Scenario {
    /// The scenario for a cluster in a race, which supplies the values. Clients are silent until
    /// the race ends, and then send one value at a time.
    var forRace: Scenario {
        var scenario = self
        (scenario.workload.rate, scenario.workload.rest) = (0, Scenario.playground.workload.rest)
        scenario.workload.valueInterval = nil
        scenario.workload.timeLimit = .seconds(86_400)
        return scenario
    }
}
