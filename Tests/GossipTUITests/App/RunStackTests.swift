import Engine
import Formats
import Lessons
import Testing

@testable import GossipTUI

/// The way back to the runs before this one.
struct RunStackTests {
    /// Returns a dashboard with a ring, whose user has watched it for a while.
    private func player() -> Player {
        var scenario = Scenario.playground
        scenario.overlay = .ring
        var player = Player(scenario)
        player.wait(10)
        return player
    }

    private func isHome(_ player: Player) -> Bool {
        player.state.snapshot.overlay == .ring && player.state.snapshot.scenario.nodeCount == 25
            && player.state.lesson == nil && player.state.race == nil && !player.state.isPast
    }

    @Test(arguments: ["wave", "lesson", "race", "again", "node-count 9", "past"])
    func `A key leads back from every run that took the place of another`(line: String) {
        var player = player()
        let now = player.now
        switch line {
        case "wave": player.press("w")
        case "past":
            player.type("seek 0.1")
            player.press("b")
        default: player.type(line)
        }
        #expect(player.state.hasPreviousRun && (line == "again" || player.now < now))
        player.press("u")
        #expect(isHome(player) || line == "past" && player.state.isPast)
        #expect(player.state.notice == "back to your cluster" && !player.state.hasPreviousRun)
        player.press("u")
        #expect(player.state.notice?.contains("no previous run") == true)
    }

    @Test func `Each run leads to the one before it`() {
        var player = player()
        player.press("w")
        player.press("L")
        player.press(.right)
        player.press(.right)
        player.press(.right)
        player.press(.right)
        #expect(player.state.lesson?.index == 1)
        player.press(.escape)
        #expect(player.state.lesson == nil && player.state.snapshot.scenario == .wave)
        player.press(.escape)
        #expect(isHome(player))
    }

    @Test func `At the end, the user's own run counts and not the lesson`() throws {
        var player = player()
        player.press("b")
        player.press("L")
        player.model.returnToUserRun()
        #expect(isHome(player) && player.clusters.first.hasUserCommands)
    }

    @Test func `A lesson without a run before it leads to free play`() {
        var player = player()
        player.model.teach(.first, chapter: 3)
        player.press("u")
        #expect(player.state.lesson == nil && player.state.snapshot.overlay == .grid)
        #expect(!player.state.hasPreviousRun)
    }
}
