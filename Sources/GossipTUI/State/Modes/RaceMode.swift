import Drawing
import Engine
import Formats
import Lessons

/// A race: the same values start in several clusters, one value at a time. The first cluster is the
/// user's own, and the others are its *rivals*.
///
/// The race starts each value itself, so the clients of the clusters on the screen are silent.
/// `Race` has its state, and `RaceCourse` its heats and laps.
///
/// This file has the race's actions. `RaceMode+Pace.swift` decides when each value starts, and
/// `RaceMode+Screen.swift` has the footer and the header.
struct RaceMode: ModeBehavior, Hashable {
    @Indirect var race: Race

    var traits: ModeTraits {
        // The header shows the number of the latest value, from 0, in place of the time.
        let valueNumber = race.course.heats.last?.value.index ?? 0
        return ModeTraits(
            mayBroadcastOrStartNewRun: false, allowsVerdict: false, isAboutSingleValues: true,
            headerClock: "value \(valueNumber)")
    }

    var clusterNames: [String] { race.names }

    /// True before the first value, and once the latest value has reached all live nodes.
    private var isBetweenHeats: Bool { race.course.heats.last?.isFinishedInAllClusters ?? true }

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
            return switchChartMeasure(in: &state)
        // The keys for a broadcast and for a step start the next value early. If the user has
        // highlighted a node, a broadcast starts there as usual.
        case .cluster(.broadcast(at: nil)) where !state.run.selection.isNodeHighlighted:
            return startNextValue(in: &state)
        case .time(.step(nil)) where isBetweenHeats: return startNextValue(in: &state)
        case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .message,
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

    /// Returns the reason why a race does not offer `feature`; nil if it does.
    ///
    /// `.clusterSettings` is the changing of a running cluster. `.protocolSettings` only means that
    /// the protocol has settings that the dashboard controls, which is true in a race too.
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
        return start(scenarios, race.updatedNames(changing: previous, to: scenarios), in: &state)
    }

    /// Switches the chart between the nodes that have the value and those that lack it. This uses
    /// the key that elsewhere switches the latency axis.
    private func switchChartMeasure(in state: inout DashboardState) -> ActionResult {
        var next = self
        next.race.curveMeasure = race.curveMeasure.other
        state.run.mode = .race(next)
        return .done
    }

    private func again(seed: UInt64, in state: inout DashboardState) -> ActionResult {
        start(state.run.cluster.snapshots.map { $0.scenario.seeded(seed) }, race.names, in: &state)
    }

    /// Starts another race of `scenarios`. Their clients may be silent, like those on the screen,
    /// so the workload of the present load test is passed on as a fallback for the next one.
    private func start(_ scenarios: [Scenario], _ names: [String], in state: inout DashboardState)
        -> ActionResult
    {
        let loadTestWorkload = race.loadTestScenarios.first?.workload ?? Workload()
        return state.start(
            race: scenarios, names: names, fallbackLoadTestWorkload: loadTestWorkload)
    }

    private func startNextValue(in state: inout DashboardState) -> ActionResult {
        let node = race.course.nextOrigin(in: state.run.cluster.snapshot)
        return state.clusterCommands.request(
            [.broadcast(at: node)],
            notice: "the next value starts at \(state.run.cluster.snapshot.names[node])")
    }
}

extension Scenario {
    /// The scenario for a cluster on the screen of a race. Its clients are silent until the race
    /// ends, and then send one value at a time.
    var forRace: Scenario {
        let practicallyEndless = TimeSpan.seconds(86_400)

        var scenario = self
        scenario.workload.rate = 0  // `Clusters.endRace` raises it.

        // After the race, the clients send a value, wait until it has spread, and pause.
        scenario.workload.pauseAfterSpread = Scenario.interactiveDefault.workload.pauseAfterSpread
        scenario.workload.valueInterval = nil  // An interval would override `pauseAfterSpread`.
        scenario.workload.timeLimit = practicallyEndless
        return scenario
    }
}
