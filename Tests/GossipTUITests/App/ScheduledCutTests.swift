import Drawing
import Engine
import Formats
import Testing

@testable import GossipTUI

/// The key for partitions during a cut that `--fault` has scheduled.
struct ScheduledCutTests {
    private static let links = LinkGroup(
        from: .nodes(NodeSet((0..<10).map(NodeID.init))),
        to: .nodes(NodeSet((10..<25).map(NodeID.init))), isMutual: true)

    private static func playerDuringCut() -> Player {
        var scenario = Scenario.interactiveDefault
        scenario.faults = [ScheduledFault(.cut(links), from: .milliseconds(100), to: .seconds(30))]
        var player = Player(scenario)
        player.play(to: .zero + .milliseconds(200))
        return player
    }

    @Test func `the key does not claim to have healed the cut`() {
        var player = Self.playerDuringCut()

        player.press("p")

        #expect(player.state.notice.text?.contains("only the scenario can end") == true)
        #expect(player.state.run.cluster.snapshot.faults == [.cut(Self.links)])
    }

    @Test func `a loss of the user's own does not make the cut look healed`() {
        var player = Self.playerDuringCut()
        player.type("loss 0.3 n0>n1")
        #expect(player.state.run.cluster.snapshot.faults.count == 2)

        player.press("p")

        #expect(player.state.notice.text == "the scheduled cut stays, and ends by itself")
        #expect(player.state.run.cluster.snapshot.faults.count == 2)
    }

    @Test func `the key heals the user's cut, and says that the scheduled cut stays`() {
        var player = Self.playerDuringCut()
        player.type("cut n3|n4")
        #expect(player.state.run.cluster.snapshot.faults.count == 2)

        player.press("p")

        #expect(player.state.notice.text?.contains("the scheduled cut stays") == true)
        #expect(player.state.run.cluster.snapshot.faults == [.cut(Self.links)])
    }

    @Test func `a comparison does not advise to heal the cut`() throws {
        var player = Self.playerDuringCut()

        player.press("t")

        #expect(try player.text(of: .changeSummary).contains("Wait for the fault to end"))
    }

    @Test func `the footer offers neither to heal nor to partition`() throws {
        let screen = render(Self.playerDuringCut().state).text

        let footer = try #require(screen.split(separator: "\n").last)

        #expect(footer.contains("t topology") && !footer.contains(/p (heal|partition)/))
    }
}
