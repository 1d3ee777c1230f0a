import Engine
import Formats
import Testing

@testable import GossipTUI

/// The key for partitions during a cut that `--fault` has scheduled.
struct ScheduledCutTests {
    @Test func `the key does not claim to have healed the cut`() {
        let left = NodeSet((0..<10).map(NodeID.init))
        let right = NodeSet((10..<25).map(NodeID.init))
        let links = LinkGroup(from: .nodes(left), to: .nodes(right), isMutual: true)
        var scenario = Scenario.playground
        scenario.faults = [ScheduledFault(.cut(links), from: .milliseconds(100), to: .seconds(30))]
        var player = Player(scenario)
        player.play(to: .zero + .milliseconds(200))

        player.press("p")

        #expect(player.state.notice.text?.contains("end by themselves") == true)
        #expect(player.state.run.cluster.snapshot.faults == [.cut(links)])
    }
}
