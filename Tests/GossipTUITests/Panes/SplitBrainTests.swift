import Drawing
import Engine
import Formats
import Testing

@testable import GossipTUI

/// The screens after memberlist's nodes have declared each other dead.
struct SplitBrainTests {
    /// Returns a healed cluster whose even nodes and odd nodes make no contact any more.
    private func splitCluster() throws -> Player {
        var scenario = try #require(NamedScenario.named("memberlist-lan"))
        scenario.nodeCount = 8
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        var player = Player(scenario)
        player.type("cut n0,n2,n4,n6|n1,n3,n5,n7")
        player.type("broadcast n0")
        player.play(to: .zero + .seconds(120))
        player.type("heal")
        player.play(to: .zero + .seconds(121))
        return player
    }

    @Test func `a crashed node is not listed with the other side`() throws {
        var player = try splitCluster()
        player.type("kill n7")
        player.state.run.views.current = .nodes
        player.play(to: .zero + .seconds(125))
        let rows = try player.lines(of: .membership).compactMap {
            $0.firstMatch(of: /^\W*(n\d)(?: [^n]|$)/)
        }
        #expect(rows.map(\.1) == ["n0", "n2", "n4", "n6", "n1", "n3", "n5", "n7"])
    }

    @Test func `the advice is a rejoin, and not gossip`() throws {
        let state = try splitCluster().state
        let snapshot = state.run.cluster.snapshot
        #expect(snapshot.needsRejoin && !snapshot.needsGossip)
        #expect(state.context.repairAdvice?.contains(":rejoin-interval") == true)
    }
}
