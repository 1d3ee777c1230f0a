import Drawing
import Engine
import Formats
import Lessons
import Search
import Text

/// Starting runs, which concerns all parts of the state at once.
///
/// A new run has two halves. Here, `run.forNewRun` resets the screen's state for it. Then
/// `DashboardModel` performs the returned `Effect`, and replaces the clusters. Between the two,
/// `run.cluster.snapshot` still shows the old cluster.
///
/// A new run with `keepsExploration` continues the user's experiment, and so keeps the choices in
/// `run.exploration`.
extension DashboardState {
    /// Applies an `action` that the mode has not handled.
    mutating func startRun(_ action: RunAction) -> ActionResult {
        switch action {
        case .again: return runAgain(seed: run.cluster.snapshot.scenario.seed)
        case .newSeed: return runAgain(seed: run.cluster.snapshot.scenario.seed &+ 1)
        // A restart that the user has typed goes to `restart(as:typed:)` instead.
        case .restart(let scenario): return .perform(.restart(scenario))
        // Prompt for the contenders.
        case .toggleRace: return apply(.input(.openCommandLine("race ")))
        case .race(let scenarios, let names): return start(race: scenarios, names: names)
        // The intro opens the program, so there is no earlier state to reset.
        case .playIntro:
            run.mode = .intro(IntroMode())
            return .perform(.start([Intro.scene]))
        case .startPlayground: return startDefaultCluster()
        case .reset:
            let notice =
                "back to the opening cluster; \(keys.label(for: .run(.returnToPrevious))) undoes this"
            return .perform(open(preferences.openingCluster), notice: notice)
        case .openThousandNodes: return startWave()
        case .returnToPrevious: return .perform(.popRun())
        // Shrinking is up to the modes that offer it.
        case .shrink: return .done
        }
    }

    // MARK: The playground

    /// Starts `cluster` on the map, with its own speed and defaults.
    private mutating func open(_ cluster: OpeningCluster) -> Effect {
        run = run.forNewRun(cluster.scenario)
        let middleNode = NodeID(cluster.scenario.nodeCount / 2)
        run.selection.node = middleNode
        run.clock.speed = cluster.speed
        run.views.current = .map
        run.exploration.enablesAntiEntropyAtFault = cluster.defersAntiEntropy
        run.exploration.hasChosenPace = cluster.hasChosenPace
        return .open(cluster.scenario)
    }

    mutating func startDefaultCluster() -> ActionResult {
        let firstHint = TourStep.heap
        let notice =
            "Your turn: \(keys.label(for: firstHint.action)) \(firstHint.words), "
            + "\(keys.label(for: .cluster(.togglePartition))) partitions, "
            + "\(keys.label(for: .lesson(.openChapter(nil)))) is a lesson."
        return .perform(open(OpeningCluster()), notice: notice)
    }

    private mutating func startWave() -> ActionResult {
        run = run.forNewRun(.wave)
        run.clock.speed = .realTime
        run.views.current = .map
        let notice =
            "a wave through \(Scenario.wave.nodeCount.grouped) nodes; a partition starts at 6 s, "
            + "and \(keys.label(for: .run(.returnToPrevious))) goes back"
        return .perform(.start([Intro.wave]), notice: notice)
    }

    private mutating func runAgain(seed: UInt64) -> ActionResult {
        let scenario = run.cluster.snapshot.scenario.seeded(seed)
        run = run.forNewRun(scenario, keepsExploration: true)
        return .perform(.restart(scenario), notice: "new run, seed \(seed)")
    }

    /// Starts a new run of one cluster, which the typed `line` asks for.
    mutating func restart(as requested: Scenario, typed line: String) -> ActionResult {
        run = run.forNewRun(requested, keepsExploration: true)
        let words = Command.words(of: line)
        run.exploration.noteCommand(words)

        // A preset runs in real time, as it does when the program starts with it.
        let isPreset = words.contains("preset")
        if preferences.hasAutomaticSpeed, isPreset { run.clock.speed = .realTime }

        let antiEntropy =
            run.exploration.enablesAntiEntropyAtFault ? AntiEntropyActivation(for: requested) : nil
        var scenario = antiEntropy?.scenario ?? requested

        // Batching saves messages only if values keep coming, so the clients may get a steady pace.
        let pace = clusterCommands.pace(for: scenario)
        if let pace { scenario.workload.pace = pace }

        // A preset sets its own fan-outs, so it gets no note about them.
        let reductions = isPreset ? "" : reducedFanouts(in: scenario)
        var result = ActionResult.perform(
            .restart(scenario),
            notice: "new run: \(line)" + reductions
                + run.cluster.snapshot.topologyWarning(in: scenario))
        result.appendToNotice(antiEntropy?.clause)
        result.appendToNotice(pace.map(SteadyLoad.clause))
        if scenario.workload.rate == 0, words.contains(where: Setting.paceNames.contains) {
            result.appendToNotice(Scenario.clientsAreOffText)
        }
        return result
    }

    /// Returns a note for each fan-out that had to shrink with the cluster of `scenario`; empty if
    /// none had to. For example, `node-count 3` leaves each node 2 others, and may get ";
    /// gossip-fanout is reduced to 2".
    private func reducedFanouts(in scenario: Scenario) -> String {
        let highest = scenario.highestFanout
        let fanouts = ["dissemination-fanout", "gossip-fanout"].compactMap(Setting.named)

        var note = ""
        for setting in fanouts {
            guard case .integer(let old) = setting.value(run.cluster.snapshot.scenario),
                case .integer(let new) = setting.value(scenario)
            else { continue }
            let isReduced = old > highest && new == highest
            if isReduced { note += "; \(setting.name) is reduced to \(new)" }
        }
        return note
    }

    // MARK: Adding and removing nodes

    /// Starts a new run with a further node, which is linked to the selected node.
    mutating func addNode() -> ActionResult {
        let snapshot = run.cluster.snapshot
        let node = run.selection.node
        do {
            let edited = try snapshot.scenario.addingNode(linkedTo: [node])
            let added = NodeID(edited.nodeCount - 1)
            let change =
                "with \(edited.topology.nodeNames[added]), linked to \(snapshot.names[node])"
            return restart(as: edited, selecting: added, announcing: change)
        } catch {
            return .notice(snapshot.names.naming("\(error)"))
        }
    }

    mutating func removeNode() -> ActionResult {
        let snapshot = run.cluster.snapshot
        let node = run.selection.node
        do {
            let edited = try snapshot.scenario.removingNode(node)

            // Select a neighbour of the removed node, or else a node next to it in the order. The
            // later nodes keep their names, but their indices move down by one.
            let neighbor = snapshot.neighbors[node.index].first { $0 != node } ?? node
            let renumbered = neighbor > node ? NodeID(neighbor.index - 1) : neighbor
            let last = NodeID(edited.nodeCount - 1)
            return restart(
                as: edited, selecting: min(renumbered, last),
                announcing: "without \(snapshot.names[node])")
        } catch {
            return .notice(snapshot.names.naming("\(error)"))
        }
    }

    /// Starts a new run of the `edited` scenario. `change` is its description, such as "without
    /// n2".
    private mutating func restart(
        as edited: Scenario, selecting node: NodeID, announcing change: String
    ) -> ActionResult {
        let warning = run.cluster.snapshot.topologyWarning(in: edited)
        run = run.forNewRun(edited, keepsExploration: true)
        run.selection.highlight(node)
        let notice = "new run \(change); \(keys.label(for: .run(.returnToPrevious))) goes back"
        return .perform(.restart(edited), notice: notice + warning)
    }

    // MARK: The Pareto search

    /// Applies the combination of settings that the user has chosen from the results of the Pareto
    /// search. The run is not restarted if that can be avoided. Either way, the user can undo the
    /// choice.
    mutating func applyParetoChoice() -> ActionResult {
        guard let choice = paretoSearch.selectedCombination else { return .done }

        let present = run.cluster.snapshot.scenario
        let scenario = choice.applied(to: present)

        // The parts of the notice. The size and the rate are mentioned only if they change.
        let rate = scenario.workload.rate
        let size = scenario.nodeCount == present.nodeCount ? "" : ", \(scenario.nodeCount) nodes"
        let load = rate == present.workload.rate ? "" : ", at \(rate.grouped) requests/s"
        let back = "; \(keys.label(for: .run(.returnToPrevious))) brings yours back"

        // Use the combination's short label if its full name would make the notice too wide.
        let columnsForOtherWords = 60
        let hasRoomForName = choice.name.count + columnsForOtherWords <= columns
        let name = hasRoomForName ? choice.name : choice.label

        guard scenario != present else {
            revealCluster()
            return .notice("the cluster is \(name) already")
        }

        paretoSearch.appliedScenario = scenario
        if !run.cluster.isOver, let changes = scenario.changes(from: present) {
            let notice = "the cluster is now \(name)\(size)\(load)\(back)"
            return .perform(.commands(changes.map(ClusterCommand.change)), notice: notice)
        }
        run = run.forNewRun(scenario)
        return .perform(.restart(scenario), notice: "a new run of \(name)\(size)\(load)\(back)")
    }

    mutating func revealCluster() {
        if !ScreenLayout(self).isVisible(.cluster) { run.views.current = .map }
    }

    /// True if the cluster is a combination that the user has chosen, and not the user's own.
    var isRunningParetoChoice: Bool {
        paretoSearch.appliedScenario == run.cluster.snapshot.scenario
    }

    // MARK: Other modes

    /// Starts a race in slow motion: one cluster for each scenario, all with the same values.
    ///
    /// The race starts those values itself, so the clusters on the screen run without clients. The
    /// statistics view later runs a load test of the scenarios, with `workload` in place of any
    /// load that lacks clients or a time limit.
    mutating func start(
        race contenders: [Scenario], names: [String],
        fallbackLoadTestWorkload workload: Workload = Workload()
    ) -> ActionResult {
        let scenarios = contenders.map { $0.forLoadTest(fallingBackOn: workload) }

        run = run.forNewRun(
            scenarios[0], rivals: Array(scenarios.dropFirst()), keepsExploration: true)
        input.popup = .closed
        run.views.current = .map

        // The speed suits the cluster in which a value is expected to take longest.
        let times = scenarios.map { max($0.expectedPropagationTime(), $0.estimatedGossipTime) }
        let race = Race(
            names: names, course: RaceCourse(scenarios), loadTestScenarios: scenarios,
            expectedTime: times.reduce(.zero, max))
        run.clock.speed = .slowMotion(of: race.expectedTime)
        run.mode = .race(RaceMode(race: race))

        let notice =
            "\(Race.title(of: names)): the same value starts in \(race.bothOrAll). "
            + "\(keys.label(for: .run(.toggleRace))) ends the race"
        let scenes = scenarios.map { Chapter.Scene(name: "", scenario: $0.forRace) }
        return .perform(.start(scenes), notice: notice)
    }

    /// Shows a chapter, or another attempt at its puzzle, from the start of its run. The model
    /// calls this, and replaces the clusters itself.
    mutating func show(_ shown: ChapterState) {
        let scenarios = shown.scenes.map(\.scenario)
        let hasSpread = opensWithSpread(shown)

        run = run.forNewRun(scenarios[0], rivals: Array(scenarios.dropFirst()))
        var lesson = LessonMode(chapterState: shown)
        lesson.chapterState.hasEnded = false
        run.mode = .lesson(lesson)
        run.clock.speed = preferences.lessonSpeed ?? shown.speed

        if hasSpread {
            run.views.open(.spread)
        } else {
            // The map must not keep the previous run's spread, even if another view opens first.
            run.views.spread.isShown = false
            run.views.open(shown.viewWithoutSpread)
        }
        run.views.messages.scope = .all
    }

    private func opensWithSpread(_ shown: ChapterState) -> Bool {
        // If the user has opened or closed it in a puzzle, that choice lasts through the further
        // attempts at the same puzzle.
        let isPuzzle = shown.puzzle != nil
        if isPuzzle, case .lesson(let old) = run.mode,
            old.chapterState.lesson.id == shown.lesson.id,
            old.chapterState.index == shown.index
        {
            return run.views.showsSpread
        }
        return shown.chapter.view.hasSpread || preferences.opensChaptersInSpreadView
    }

    /// Shows a minimal failing run, the result of shrinking, from its start and slowly. The model
    /// calls this, and replaces the clusters itself.
    mutating func show(_ found: MinimalRun, of scenario: Scenario) -> Notice {
        run = run.forNewRun(scenario)
        let minimal = MinimalRunMode(run: found)
        run.mode = .minimalRun(minimal)
        run.clock.speed = minimal.speed
        run.views.current = .map
        input.popup = .closed
        run.selection.isNodeHighlighted = false

        let key = keys.label(for: .run(.returnToPrevious))
        return Notice("the minimal failing run, at \(minimal.speed.label); \(key) returns to yours")
    }
}

extension Scenario {
    /// Returns the scenario with a load that has clients and a time limit: its own if that has
    /// both, or else `fallback`. The size of the values stays.
    fileprivate func forLoadTest(fallingBackOn fallback: Workload) -> Scenario {
        if workload.rate != 0, workload.timeLimit != nil { return self }

        var scenario = self
        scenario.workload = fallback
        scenario.workload.valueSize = workload.valueSize
        return scenario
    }
}

extension ParetoFront.Point {
    /// Returns `present` with the cluster, the load and the protocol of the combination's own
    /// `scenario`.
    fileprivate func applied(to present: Scenario) -> Scenario {
        var wanted = present
        // Faults may name nodes that a smaller cluster lacks.
        if present.nodeCount != scenario.nodeCount { wanted.faults = [] }
        wanted.nodeCount = scenario.nodeCount
        wanted.network = scenario.network
        wanted.workload.rate = scenario.workload.rate
        wanted.workload.valueSize = scenario.workload.valueSize
        wanted.broadcastProtocol = scenario.broadcastProtocol
        let isTopologySearched = SearchSpace.isSearchable("topology", for: scenario)
        if isTopologySearched { wanted.topology = scenario.topology }
        return wanted
    }
}
