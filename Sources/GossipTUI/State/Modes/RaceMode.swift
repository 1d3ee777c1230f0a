import Drawing
import Engine
import Formats
import Lessons
import Text

/// A race: the same values start in several clusters, one value at a time. The first cluster is the
/// user's own, and the others are its *rivals*.
///
/// The spreading of one value is a *heat*, and `race.course` keeps the heats so far. A race has
/// three views: the maps, the *spread* (each value's broadcast tree), and the statistics. The
/// statistics come from a *load test*: separate runs, in which clients send values.
///
/// This file has the race's actions, footer and header; `RaceMode+Pace.swift` decides when each
/// value starts.
struct RaceMode: ModeBehavior, Hashable {
    @Indirect var race: Race

    var traits: ModeTraits {
        // The header shows the number of the latest value, from 0, in place of the time.
        let valueNumber = race.course.heats.last?.value.index ?? 0
        return ModeTraits(
            demonstratesCommands: false, isJudged: false, headerClock: "value \(valueNumber)")
    }

    var clusterNames: [String] { race.names }

    /// True before the first value, and once the latest value has reached all nodes.
    private var isBetweenHeats: Bool { race.course.heats.last?.isOver ?? true }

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
            // Switch the chart between the nodes that have the value and those that lack it.
            var next = self
            next.race.measure = race.measure.other
            state.run.mode = .race(next)
            return .done
        // If the user has marked a node, the key for a broadcast starts a value there, as usual.
        case .cluster(.broadcast(at: nil)) where !state.run.selection.isMarked:
            return startNextValue(in: &state)
        case .time(.step(nil)) where isBetweenHeats: return startNextValue(in: &state)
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

    /// Restarts all clusters with a typed setting. `scenario` is the first cluster with that
    /// setting, and the same `line` is applied to its rivals.
    func restart(as scenario: Scenario, typed line: String, in state: inout DashboardState) throws
        -> ActionResult
    {
        let words = Command.words(of: line)
        let editsTopology = Scenario.editVerbs.contains(words.first ?? "")
        if editsTopology, let reason = refusal(of: .clusterSettings, keys: state.keys) {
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

    /// Starts another race. The racing clusters have silent clients (see `forRace`), so the
    /// workload for the next load test is taken from the present load test.
    private func start(_ scenarios: [Scenario], _ names: [String], in state: inout DashboardState)
        -> ActionResult
    {
        let loadTestWorkload = race.scenarios.first?.workload ?? Workload()
        return state.start(race: scenarios, names: names, workload: loadTestWorkload)
    }

    private func startNextValue(in state: inout DashboardState) -> ActionResult {
        let node = race.course.nextOrigin(in: state.run.cluster.snapshot)
        return state.clusterCommands.request(
            [.broadcast(at: node)],
            notice: "the next value starts at \(state.run.cluster.snapshot.names[node])")
    }

    // MARK: The screen

    /// Returns true if the screen has the chart of the value's progress.
    private func showsChart(in state: DashboardState) -> Bool {
        race.hasChart && state.run.views.current != .statistics && !state.run.views.showsSpread
    }

    /// The narrowest screen whose footer has the long words, and the keys for the speed.
    private static let minColumnsForFullFooter = 100

    func footer(in state: DashboardState) -> FooterKeys {
        let views = state.run.views
        let isNarrow = state.columns < Self.minColumnsForFullFooter

        var raceActions: [Action] = [
            .time(.togglePause), .run(.toggleRace), .view(.toggleSpread),
        ]
        if showsChart(in: state) { raceActions.append(Self.switchAxis) }
        raceActions += [.view(.toggleStatistics), .cluster(.toggleCut)]

        // The most important actions come first. A word names what the key leads to.
        let allBoundActions = state.keys.mainScreen.map(\.action)
        var footer = FooterKeys(
            actions: FooterKeys.first + raceActions + FooterKeys.experiments + allBoundActions,
            words: [
                .cluster(.broadcast(at: nil)): isNarrow ? "next" : "next value",
                .view(.toggleStatistics): views.current == .statistics ? "the race" : "statistics",
                .view(.toggleSpread): views.showsSpread ? "map" : "spread",
                .run(.toggleRace): isNarrow ? "end" : "end the race",
                Self.switchAxis: showsChart(in: state) ? race.measure.other.word : "axis",
            ])

        // A key without a word is left out.
        for action in omittedActions(in: state, isNarrow: isNarrow) {
            footer = footer.calling(action, nil)
        }
        return footer
    }

    /// The action that switches the measure of the chart, or the latency axis of the statistics.
    private static let switchAxis = Action.display(.nextLatencyScale)

    /// Returns the actions whose keys the footer leaves out.
    private func omittedActions(in state: DashboardState, isNarrow: Bool) -> [Action] {
        var omitted: [Action] = [
            .time(.step(nil)), .time(.stepBack(nil)), .time(.skip(.seconds(-1))), .menu(.open),
            .lesson(.chapter(nil)), .run(.wave), .run(.again), .run(.newSeed),
        ]
        let hasAxis = showsChart(in: state) || state.run.views.current == .statistics
        if !hasAxis { omitted.append(Self.switchAxis) }
        // On a narrow screen, these keys make room for the key that ends the race.
        if isNarrow { omitted += [.time(.faster), .time(.slower)] }
        if state.run.cluster.timeline.isLive { omitted.append(.time(.goLive)) }
        return omitted
    }

    /// Returns "race", and then those phrases of the `first` cluster that hold for all clusters.
    /// The clients' load is left out, because the race starts the values itself.
    func headerPhrases(_ first: [ScenarioPhrase], isBrief: Bool, in cluster: ClusterState)
        -> [ScenarioPhrase]
    {
        let phrasesOfRivals = cluster.rivals.map { $0.scenario.phrases(isBrief: isBrief) }
        var shared = first.filter { phrase in
            phrase.topic != .load && phrasesOfRivals.allSatisfy { $0.contains(phrase) }
        }

        // If values spread by anti-entropy alone, in rounds of the same length in all clusters, the
        // phrase about dissemination gives that length instead.
        let spreadsByAntiEntropyAlone = cluster.snapshot.scenario.broadcastProtocol.rule
            .sendsNothing
        if spreadsByAntiEntropyAlone, let roundLength = cluster.snapshots.commonRound,
            let index = shared.firstIndex(where: { $0.topic == .dissemination })
        {
            shared[index].text = "\(roundLength.spaced) rounds"
        }

        let title = ["race", "the same value in \(race.everyone)"].map {
            ScenarioPhrase(.other, $0)
        }
        return title + shared
    }

    func focus(in run: RunState) -> ValueID? { race.course.heats.last?.value }

    /// Returns true while the load test is on the screen and still running.
    func isMeasuring(in run: RunState) -> Bool {
        let hasProtocolFileFailed = run.cluster.fileStatus.failure != nil
        guard run.views.current == .statistics, !hasProtocolFileFailed else { return false }

        let isAboutToStart = race.loadTests.isEmpty
        return isAboutToStart || race.loadTests.contains { $0.phase != .finished }
    }
}

extension Scenario {
    /// The scenario for a cluster in a race.
    ///
    /// The race starts all values itself, so a rate of 0 keeps the clients silent. When the race
    /// ends, `Clusters.endRace` raises the rate. The clients then send one value at a time, with
    /// the playground's rest between values.
    var forRace: Scenario {
        let oneDay = TimeSpan.seconds(86_400)

        var scenario = self
        scenario.workload.rate = 0
        scenario.workload.rest = Scenario.playground.workload.rest
        scenario.workload.valueInterval = nil
        scenario.workload.timeLimit = oneDay
        return scenario
    }
}
