import Drawing
import Engine
import Testing

@testable import GossipTUI

/// Keys for the search and for the choice among its combinations.
@Suite struct ParetoActionsTests {
    private func state(columns: Int = 120, rows: Int = 40) -> DashboardState {
        Scene.state(Scene.busy(), columns: columns, rows: rows)
    }

    /// Returns a state with the front on the screen.
    private func choosing() -> DashboardState {
        var state = state()
        (state.paretoSearch, state.run.views.mainPane) = (.example, .tradeOff)
        return state
    }

    private func press(_ key: Key, in state: inout DashboardState) -> Effect? {
        state.action(for: key).flatMap { state.perform($0) }
    }

    @Test func `F opens the tab and searches, and stops the search`() {
        var state = state()
        #expect(press("F", in: &state) == nil)
        #expect(state.run.views.mainPane == .tradeOff && state.paretoSearch.isSearching)
        #expect(state.run.views.current == .statistics)
        #expect(press("F", in: &state) == nil)
        #expect(
            !state.paretoSearch.isSearching && state.notice.text?.contains("F resumes it") == true)
    }

    @Test func `On a small screen, the trade-off takes the whole screen`() {
        var state = state(columns: 80, rows: 24)
        _ = press("F", in: &state)
        #expect(ScreenLayout(state).slots.map(\.pane) == [.tradeOff])
        #expect(render(state).text.contains("3e┐"))
    }

    @Test func `Arrows and Enter are for the front only while it is on the screen`() {
        var state = choosing()
        #expect(state.action(for: .left) == .pareto(.choose(-1)))
        #expect(state.action(for: .right) == .pareto(.choose(1)))
        #expect(state.action(for: .enter) == .pareto(.run))
        #expect(state.action(for: .up) == .selection(.move(.up)))
        #expect(!render(state).text.contains("Enter menu"))
        state.input.popup = .menu
        #expect(state.action(for: .left) == .menu(.change(-1)))
        state.input.popup = .closed
        for hide in [
            { $0.run.views.current = .log }, { $0.run.views.current = .map },
            { $0.paretoSearch = ParetoSearch() }, { $0.display.rows = 4 },
        ] as [(inout DashboardState) -> Void] {
            var other = state
            hide(&other)
            #expect(other.action(for: .left) == .selection(.move(.left)))
            #expect(other.action(for: .enter) == .menu(.open))
        }
    }

    @Test func `The title of the front names only keys that work`() {
        var state = choosing()
        #expect(render(state).text.contains("← → choose, Enter runs"))

        state.run.views.current = .statistics
        #expect(state.action(for: .enter) == .menu(.open))
        #expect(render(state).text.contains("best for 25 nodes ── press 5 to choose"))

        _ = press("5", in: &state)
        #expect(state.action(for: .enter) == .pareto(.run))
    }

    @Test func `Enter turns the running cluster into the chosen combination`() throws {
        var state = choosing()
        state.run.cluster.snapshot.scenario.workload.rate = 2
        let choice = try #require(state.paretoSearch.selectedCombination)
        let effect = press(.enter, in: &state)
        #expect(
            effect
                == .commands([
                    .change(.topology(.tree4)),
                    .change(.broadcastProtocol(choice.scenario.broadcastProtocol)),
                    .change(.rate(100)),
                ]))
        let notice = "the cluster is now tree4, 100 ms, at 100 requests/s; u brings yours back"
        #expect(state.notice.text == notice && !state.isRunningParetoChoice)
        state.run.cluster.snapshot.scenario.topology = .tree4
        state.run.cluster.snapshot.scenario.workload.rate = 100
        state.run.cluster.snapshot.scenario.broadcastProtocol = choice.scenario.broadcastProtocol
        #expect(state.isRunningParetoChoice)
        #expect(press("u", in: &state) == .popRun())
        #expect(press(.enter, in: &state) == nil)
        #expect(state.notice.text == "the cluster is tree4, 100 ms already")
    }

    @Test func `A cluster of another size, or one that is over, starts again`() {
        var state = choosing()
        state.run.cluster.snapshot.phase = .finished
        var wanted = state.run.cluster.snapshot.scenario
        (wanted.topology, wanted.broadcastProtocol) = (
            .tree4, BroadcastProtocol(batching: .every(.milliseconds(100), sendsEmpty: false))
        )
        #expect(press(.enter, in: &state) == .restart(wanted))
        #expect(state.notice.text == "a new run of tree4, 100 ms; u brings yours back")
        #expect(state.run.views.mainPane == .tradeOff)
        state = choosing()
        state.run.cluster.snapshot = Scene.busy(nodeCount: 100)
        let screen = render(state).text
        #expect(screen.contains("best for 25 nodes") && screen.contains("now, 100 nodes"))
        guard case .restart(let scenario) = press(.enter, in: &state) else {
            Issue.record("a cluster cannot change its size")
            return
        }
        #expect(scenario.nodeCount == 25)
    }

    @Test func `The search is about the cluster on the screen, and Enter changes it`() throws {
        var state = state()
        state.run.cluster.snapshot.scenario = try #require(NamedScenario.named("memberlist-lan"))
        _ = press("F", in: &state)
        #expect(state.paretoSearch.plan.appliesTo(state.run.cluster.snapshot.scenario))
        state.paretoSearch = try ParetoSearchTests.finished()
        let choice = try #require(state.paretoSearch.selectedCombination)
        let spreading = choice.scenario.broadcastProtocol
        #expect(press(.enter, in: &state) == .commands([.change(.broadcastProtocol(spreading))]))
        #expect(state.notice.text == "the cluster is now \(choice.name); u brings yours back")
        #expect(!state.isRunningParetoChoice)
        state.run.cluster.snapshot.scenario.broadcastProtocol = spreading
        #expect(state.isRunningParetoChoice)
    }

    @Test func `A huge cluster has no search, and the reason is on the screen`() {
        var state = state()
        state.run.cluster.snapshot.scenario.nodeCount = 5_000
        #expect(press("F", in: &state) == nil)
        #expect(
            !state.paretoSearch.isSearching && state.notice.text?.contains("1,000 nodes") == true)
    }
}
