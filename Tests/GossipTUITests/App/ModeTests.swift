import Drawing
import Engine
import Formats
import Lessons
import Testing

@testable import GossipTUI

@Suite struct ModeTests {
    private static let ways: [[Action]] = [
        [], [.run(.playIntro)], [.run(.race([Scenario(), Scenario()], names: ["one", "other"]))],
        [.lesson(.openChapter(0))],
    ]

    @Test(arguments: ways) func `The footer offers no key that the mode refuses`(way: [Action]) {
        var player = Player()
        for action in way { player.model.perform(action) }
        let offered = Footer(player.state).fitting(within: 1_000).map(\.action)
        #expect(offered.contains(.quit))
        for action in offered {
            var state = player.state
            #expect(state.context.refusal(of: action) == nil)
            // The key has a meaning, or is at least answered.
            #expect(state.perform(action) != nil || state != player.state, "\(action)")
        }
    }

    @Test func `A race that is left for a lesson comes back as a race`() {
        var player = Player()
        player.type("race heap")
        let race = player.state.run.mode
        player.press("L")
        #expect(player.state.run.mode.chapter != nil && player.state.race == nil)
        player.press(.escape)
        #expect(player.state.run.mode == race)
        player.press(.escape)
        #expect(
            player.state.run.mode == .playground(PlaygroundMode())
                && player.state.run.cluster.rivals.isEmpty)
    }

    @Test func `A command in the minimal run continues in the playground, which still knows it`() {
        var state = Scene.minimalRun(columns: 120, rows: 40)
        state.run.mode.behavior.noteCommand(in: &state)
        #expect(state.minimalRun == nil && state.run.cluster.realNodes != nil)
        #expect(state.perform(.run(.shrink)) == .showMinimalRun(.example))
    }

    @Test func `Views and their panes have different names`() {
        let panes = ViewKind.allCases.flatMap { view in
            view.definition.panes.map { (view, $0.kind) }
        }
        #expect(Set(ViewKind.allCases).count == ViewKind.allCases.count)
        #expect(Set(panes.map(\.1)).count == panes.count)
        #expect(panes.allSatisfy { $0 == $1.view })
    }

    @Test func `A new run starts at the end of the log`() {
        var views = ViewState()
        views.log.offset = 3
        #expect(views != ViewState() && views.forNewRun(nodeCount: 5) == ViewState())
    }
}
