import Engine
import Formats
import Lessons
import Testing

@testable import GossipTUI

/// The way back to the runs before this one.
struct RunStackTests {
    /// Returns a dashboard with a ring, whose user has watched it for a while.
    private func player() -> Player {
        var scenario = Scenario.interactiveDefault
        scenario.topology = .ring
        var player = Player(scenario)
        player.wait(10)
        return player
    }

    private func isHome(_ player: Player) -> Bool {
        player.state.run.cluster.snapshot.topology == .ring
            && player.state.run.cluster.snapshot.scenario.nodeCount == 25
            && player.state.run.mode.chapter == nil && player.state.race == nil
            && !player.state.run.cluster.isRewound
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
        #expect(player.state.run.cluster.hasPreviousRun && (line == "again" || player.now < now))
        player.press("u")
        #expect(isHome(player) || line == "past" && player.state.run.cluster.isRewound)
        #expect(
            player.state.notice.text == "back to your cluster"
                && !player.state.run.cluster.hasPreviousRun)
        player.press("u")
        #expect(player.state.notice.text?.contains("no previous run") == true)
    }

    @Test func `Each run leads to the one before it`() {
        var player = player()
        player.press("w")
        player.press("L")
        player.press(.right)
        player.press(.right)
        player.press(.right)
        player.press(.right)
        #expect(player.state.run.mode.chapter?.index == 1)
        player.press(.escape)
        #expect(
            player.state.run.mode.chapter == nil
                && player.state.run.cluster.snapshot.scenario == .wave)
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
        player.model.startLesson(.defaultCourse, chapter: 3)
        player.press("u")
        #expect(
            player.state.run.mode.chapter == nil
                && player.state.run.cluster.snapshot.topology == .grid)
        #expect(!player.state.run.cluster.hasPreviousRun)
    }
}
