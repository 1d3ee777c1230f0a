import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

struct ClusterRunTests {
    private func snapshot(
        _ scenario: Scenario, at milliseconds: Int64, _ commands: [ClusterCommand] = []
    ) -> ClusterSnapshot {
        var run = ClusterRun(scenario)
        for command in commands { run.apply(command) }
        run.advance(to: Instant(microseconds: milliseconds * 1_000))
        return run.snapshot(recentValueCount: 80)
    }

    @Test func theOpeningSceneHasAValueOnItsWayFromTheStart() {
        let opening = snapshot(Scenario.dashboardBase, at: 0)
        #expect(opening.valueCount == 1)
        #expect(opening.messages.count == 4)
        #expect(opening.messages.allSatisfy { $0.source == NodeID(12) && $0.role == .useful })
    }

    @Test(.needsOptimizedEngine)
    func aScenarioWithAnEndStartsAsItDoesWithoutAScreen() {
        let preset = snapshot(NamedScenario.maelstromGrid.scenario, at: 0)
        #expect(preset.valueCount == 0)
        let end = snapshot(NamedScenario.maelstromGrid.scenario, at: 60_000)
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run()
        #expect(end.phase == .finished)
        #expect(end.statistics.traffic == report.traffic)
        #expect(end.statistics.propagation.maximum == report.propagation.latencies[1])
    }

    @Test func aMessageThatComesTooLateIsRedundant() {
        var scenario = Scenario.dashboardBase
        scenario.workload.rate = 0
        scenario.broadcastProtocol.antiEntropy = .none
        // A node diagonally next to the centre of the grid gets the value twice, at 200 ms.
        let late = snapshot(scenario, at: 250)
        #expect(late.messages.contains { $0.role == .redundant })
        #expect(late.messages.contains { $0.role == .useful })
    }

    @Test func statisticsStartAnewWithTheTopology() {
        var run = ClusterRun(Scenario.dashboardBase)
        run.advance(to: Instant(microseconds: 5_000_000))
        #expect(run.snapshot(recentValueCount: 80).statistics.propagation.count > 0)
        run.apply(.change(.topology(.star)))
        let changed = run.snapshot(recentValueCount: 80)
        #expect(changed.scenario.topology == .star)
        #expect(changed.statistics.since == Instant(microseconds: 5_000_000))
        #expect(changed.statistics.propagation.count == 0)
        #expect(changed.statistics.traffic.serverSendCount == 0)
        run.advance(to: Instant(microseconds: 8_000_000))
        let longest =
            run.snapshot(recentValueCount: 80).statistics.propagation.maximum?.inMilliseconds ?? 0
        #expect((198...215).contains(longest))
    }

    @Test(.needsOptimizedEngine)
    func whatIsLeftOverFromBeforeAChangeIsNotCounted() {
        var scenario = Scenario.dashboardBase
        scenario.broadcastProtocol.antiEntropy = nil
        scenario.workload.rate = 100
        var run = ClusterRun(scenario)
        for topology in [ClusterTopology.total, .star, .tree3] {
            run.apply(.change(.topology(topology)))
            run.advance(by: .milliseconds(900))
        }
        run.apply(.change(.topology(.ring)))
        let change = run.snapshot(recentValueCount: 80)
        #expect(change.messages.contains { $0.content.kind == .dissemination })
        run.advance(by: .seconds(40))
        // A flood in a ring takes 26 messages per broadcast. Those of the last second are still
        // under way.
        let traffic = run.snapshot(recentValueCount: 80).statistics.traffic
        let perBroadcast = traffic.messagesPerBroadcast ?? 0
        #expect(perBroadcast <= 26 && perBroadcast > 24.5, "\(perBroadcast)")
    }

    @Test func aValueThatSomeNodeLacksGrowsOld() {
        var scenario = Scenario.dashboardBase
        scenario.broadcastProtocol.antiEntropy = nil
        scenario.workload.rate = 0
        var run = ClusterRun(scenario)
        run.apply(.partition(.majority))
        run.advance(to: Instant(microseconds: 7_000_000))
        #expect(run.snapshot(recentValueCount: 80).statistics.oldestIncompleteAge == .seconds(7))
        run.apply(.change(.topology(.line)))
        #expect(run.snapshot(recentValueCount: 80).statistics.oldestIncompleteAge == nil)
    }

    @Test func aPartitionShowsItsSidesAndHealingSpreadsWhatWasMissed() {
        var scenario = Scenario.dashboardBase
        scenario.workload.rate = 0
        var run = ClusterRun(scenario)
        run.apply(.partition(.majority))
        run.advance(to: Instant(microseconds: 3_000_000))
        let cut = run.snapshot(recentValueCount: 80)
        #expect(Set(cut.sides) == [0, 1])
        #expect(cut.recentValues.map(\.holderCount).allSatisfy { $0 < 25 })
        run.apply(.heal)
        run.advance(to: Instant(microseconds: 20_000_000))
        let healed = run.snapshot(recentValueCount: 80)
        #expect(Set(healed.sides) == [0])
        #expect(healed.recentValues.map(\.holderCount) == [25])
    }

    @Test func advancingStopsWhenTheHostHasNoMoreTime() {
        var run = ClusterRun(Scenario.dashboardBase)
        run.advance(by: .seconds(1_000)) { _ in false }
        #expect(run.snapshot(recentValueCount: 80).now == Instant(microseconds: 50))
    }
}

extension ClusterRun {
    /// Runs one step as the dashboard does, and returns true if its event came.
    mutating func step(_ unit: StepUnit) -> Bool {
        advance(to: unit.waypoint(from: now)) { _ in true } == .succeeded
    }

    /// Runs for `span`, while `shouldContinue` returns true.
    mutating func advance(
        by span: TimeSpan, while shouldContinue: (Instant) -> Bool = { _ in true }
    ) {
        _ = advance(to: Waypoint(limit: now + span), while: shouldContinue)
    }
}

/// The state of the dashboard after a new run has replaced the previous one.
@Suite struct RestartTests {
    @Test func aNewRunForgetsWhatOnlyTheOneBeforeHad() {
        for line in [nil, "node-count 5"] {
            var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
            _ = state.perform(.selection(.toggleFollowing))
            state.run.selection.drag.node = NodeID(20)
            state.run.selection.node = NodeID(20)
            state.run.views.values.end = 40
            (state.run.views.log.offset, state.run.views.log.end) = (60, 4_000)
            let effect = line.map { state.type($0) } ?? state.perform(.run(.again))
            guard case .restart = effect else { return #expect(Bool(false), "no new run") }
            #expect(
                state.run.selection.followedValue == nil && state.run.views.values.end == nil
                    && state.run.views.log.offset == 0 && state.run.views.log.end == nil)
            #expect(state.run.selection.drag.node == nil && state.run.selection.focus == nil)
            #expect(state.run.selection.node == NodeID(line == nil ? 20 : 4))
        }
    }

    @Test func aButtonThatComesUpWhereItsNodeIsGoneDoesNothing() {
        let state = Scene.state(Scene.quiet(nodeCount: 5), columns: 120, rows: 40)
        #expect(state.clusterCommands.drag(from: NodeID(20), to: NodeID(0)) == .done)
    }

    @Test func lostValuesAreNamed() {
        var snapshot = Scene.busy()
        #expect(
            !render(Scene.state(snapshot, columns: 120, rows: 40)).text.contains("were lost"))
        snapshot.loseValues(87)
        let words = "87 values were lost at a cut"
        var state = Scene.state(snapshot, columns: 120, rows: 40)
        state.run.views.current = .statistics
        #expect(render(state).text.contains(words))
        state.run.views.current = .map
        let projected = render(state).text
        #expect(projected.contains("only values that reached"))
    }
}
