import Engine
import Formats
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

/// The hub protocol is drawn as a star, whatever the topology.
struct HubPictureTests {
    private func linkedNodes(of hub: Int, _ player: Player) throws -> [Int] {
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        let pane = MapView.mainMap(of: player.state, in: nil)
        return (0..<25).filter {
            pane.line(from: NodeID(hub), to: NodeID($0), inPicture: area) != nil
        }
    }

    @Test(.needsOptimizedEngine, arguments: [ClusterTopology.grid, .heap, .star])
    func `The current hub is marked, and in the middle of its spokes`(topology: ClusterTopology)
        throws
    {
        var scenario = NamedScenario.defaultNode.scenario
        scenario.topology = topology
        var player = Player(scenario)
        player.play(to: .zero + .seconds(1))
        #expect(try linkedNodes(of: 0, player) == Array(1..<25))
        #expect(["*n0", "* hub"].allSatisfy(render(player.state).text.contains))
        let middle = ScreenGeometry(state: player.state).clusterLayout.positions[0]

        player.type("kill n0")
        player.play(to: .zero + .seconds(5))
        let hub = try #require(player.state.run.cluster.snapshot.protocolState.center)
        #expect(
            hub != NodeID(0)
                && ScreenGeometry(state: player.state).clusterLayout.positions[hub.index] == middle)
        #expect(try linkedNodes(of: hub.index, player).count == 24)
        #expect(render(player.state).text.contains("*\(hub)"))
    }

    @Test(.needsOptimizedEngine)
    func `Each side of a partition has its own star`() throws {
        var player = Player(NamedScenario.defaultNode.scenario)
        player.type("cut n0-n12|n13-n24")
        player.play(to: .zero + .seconds(8))

        let hubs = player.state.run.cluster.snapshot.protocolState.marking(about: nil)?.groups
            .first?.nodes
        let other = try #require(hubs?.first { $0.index > 12 }).index
        #expect(hubs?.count == 2)
        #expect(try linkedNodes(of: 0, player) == Array(1...12))
        #expect(try linkedNodes(of: other, player) == (13..<25).filter { $0 != other })
    }
}
