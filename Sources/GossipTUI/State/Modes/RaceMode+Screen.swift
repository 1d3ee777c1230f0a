import Drawing
import Engine
import Formats
import Lessons
import Text

/// A race has three views: the maps, the spread, and the statistics of the load test.
extension RaceMode {
    func showsChart(in state: DashboardState) -> Bool {
        race.hasChart && state.run.views.current != .statistics && !state.run.views.showsSpread
    }

    func focus(in run: RunState) -> ValueID? { race.course.heats.last?.value }

    func showsRunningLoadTest(in run: RunState) -> Bool {
        let hasProtocolFileFailed = run.cluster.fileStatus.failure != nil
        guard run.views.current == .statistics, !hasProtocolFileFailed else { return false }

        let isAboutToStart = race.loadTests.isEmpty
        return isAboutToStart || race.loadTests.contains { $0.phase != .finished }
    }

    // MARK: The footer

    /// The narrowest screen whose footer has the long words, and the keys for the speed.
    private static let minColumnsForFullFooter = 100

    /// The action that switches the measure of the chart, or the latency axis of the statistics.
    private static let switchAxis = Action.display(.nextLatencyScale)

    func footer(in state: DashboardState) -> FooterKeys {
        let isNarrow = state.columns < Self.minColumnsForFullFooter
        var footer = FooterKeys(
            actions: actionsByImportance(in: state), words: words(in: state, isNarrow: isNarrow))

        for action in omittedActions(in: state, isNarrow: isNarrow) {
            footer = footer.relabeling(action, nil)
        }
        return footer
    }

    /// Returns the actions that the footer may offer, most important first. The list ends with all
    /// actions of the main screen, so some occur twice.
    private func actionsByImportance(in state: DashboardState) -> [Action] {
        var actions = FooterKeys.leadingActions  // Quit, help, and so on.
        actions += [.time(.togglePause), .run(.toggleRace), .view(.toggleSpread)]
        if showsChart(in: state) { actions.append(Self.switchAxis) }
        actions += [.view(.toggleStatistics), .cluster(.togglePartition)]
        actions += FooterKeys.experiments  // The next topology, a broadcast, and so on.
        actions += state.keys.mainScreen.map(\.action)
        return actions
    }

    /// Returns the words that replace the usual ones. A word names what its key leads to.
    private func words(in state: DashboardState, isNarrow: Bool) -> [Action: String?] {
        let views = state.run.views
        return [
            .cluster(.broadcast(at: nil)): isNarrow ? "next" : "next value",
            .view(.toggleStatistics): views.current == .statistics ? "the race" : "statistics",
            .view(.toggleSpread): views.showsSpread ? "map" : "spread",
            .run(.toggleRace): isNarrow ? "end" : "end the race",
            Self.switchAxis: showsChart(in: state) ? race.curveMeasure.other.word : "axis",
        ]
    }

    private func omittedActions(in state: DashboardState, isNarrow: Bool) -> [Action] {
        var omitted: [Action] = [
            .time(.step(nil)), .time(.stepBack(nil)), .time(.skip(.seconds(-1))), .menu(.open),
            .lesson(.openChapter(nil)), .run(.openThousandNodes), .run(.again), .run(.newSeed),
        ]
        let hasAxis = showsChart(in: state) || state.run.views.current == .statistics
        if !hasAxis { omitted.append(Self.switchAxis) }
        // On a narrow screen, these keys make room for the key that ends the race.
        if isNarrow { omitted += [.time(.faster), .time(.slower)] }
        if state.run.cluster.timeline.isLive { omitted.append(.time(.goLive)) }
        return omitted
    }

    // MARK: The header

    /// Returns the race's title, and then those phrases of the `first` cluster that hold for all
    /// clusters. The clients' load is left out, because the race starts the values itself.
    func headerPhrases(_ first: [ScenarioPhrase], isBrief: Bool, in cluster: ClusterState)
        -> [ScenarioPhrase]
    {
        let phrasesOfRivals = cluster.rivals.map { $0.scenario.phrases(isBrief: isBrief) }
        var shared = first.filter { phrase in
            phrase.topic != .load && phrasesOfRivals.allSatisfy { $0.contains(phrase) }
        }

        if let text = roundsPhrase(in: cluster),
            let index = shared.firstIndex(where: { $0.topic == .dissemination })
        {
            shared[index].text = text
        }

        let title = ["race", "the same value in \(race.bothOrAll)"].map {
            ScenarioPhrase(.other, $0)
        }
        return title + shared
    }

    /// Returns the length of the rounds, as in "100 ms rounds", if the first cluster spreads values
    /// only by anti-entropy, and all clusters use the same synchronous rounds. Nil otherwise.
    private func roundsPhrase(in cluster: ClusterState) -> String? {
        let forwardingRule = cluster.snapshot.scenario.broadcastProtocol.rule
        guard forwardingRule.sendsNothing, let roundLength = cluster.snapshots.commonRoundLength
        else { return nil }
        return "\(roundLength.spaced) rounds"
    }
}
