import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// GossipSub in the dashboard.
@Suite struct MeshTests {
    private static func player(_ words: String = "", nodeCount: Int = 25) throws -> Player {
        var scenario = NamedScenario.ethereum.scenario
        scenario.nodeCount = nodeCount
        if !words.isEmpty { scenario = try scenario.changed(by: Command.words(of: words)) }
        var player = Player(scenario)
        player.play(to: .zero + .seconds(3))
        return player
    }

    @Test func `A dense topology has lines only to the mesh of the selected node`() throws {
        let state = try Self.player().state
        let pane = MapView.mainMap(of: state, in: nil)
        let mesh = try #require(state.run.cluster.details.nodeReport?.links)
        let area = Rect(columns: 72, rows: 33)
        let lined = (0..<25).map(NodeID.init).filter {
            pane.line(from: state.run.selection.node, to: $0, inPicture: area) != nil
        }
        #expect(lined == mesh)
        #expect(pane.line(from: mesh[0], to: mesh[1], inPicture: area) == nil)
        let text = render(state).text
        #expect(text.contains("the mesh of n12 has \(mesh.count) of its 20 peers"), "\(text)")
    }

    @Test func `A large cluster marks the mesh with letters`() throws {
        let state = try Self.player(nodeCount: 300).state
        var canvas = Canvas(columns: 72, rows: 33)
        MapView.mainMap(of: state, in: nil).drawPicture(on: &canvas, in: canvas.bounds)
        let count = try #require(state.run.cluster.details.nodeReport?.links).count
        #expect(canvas.text.count { $0 == "m" } == count)
        #expect(canvas.text.count { $0 == "p" } == 20 - count)
    }

    @Test func `The node pane lists the mesh and the other peers once`() throws {
        var player = try Self.player()
        player.press("2")
        let count = try #require(player.state.run.cluster.details.nodeReport?.links).count
        let text = render(player.state).text
        #expect(text.contains("mesh of \(count): ") && text.contains("\(20 - count) other peers: "))
        #expect(!text.contains("sends to") && !text.contains("│ mesh n"))
    }

    @Test func `Silent nodes are marked, and keep their arrival times`() throws {
        var player = try Self.player("silent-nodes 0.2")
        player.play(to: .zero + .seconds(6))
        let text = render(player.state).text
        #expect(text.contains("s silent") && text.contains(" 0 "), "\(text)")
        #expect(player.state.run.shownValue.arrivalMaps[0] != nil)
    }

    @Test(.needsOptimizedEngine)
    func `Lazy gossip is not called anti-entropy`() throws {
        var player = try Self.player("d 1")
        player.play(to: .zero + .seconds(9))
        #expect(player.state.run.shownValue.arrivalMaps[0]?.repairedNodes.isEmpty == false)
        player.state.display.columns = 200
        let legend = HelpOverlay.lines(
            of: ClusterLegend(player.state.run.cluster, glyphs: player.state.glyphs).entries,
            width: 100)
        let text = render(player.state).text + legend.map(plain).joined()
        #expect(text.contains("IHAVE and IWANT") && !text.contains("anti-entropy"), "\(text)")
    }

    @Test func `Only GossipSub has its settings in the menu, and no fault adds anti-entropy`() {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.state.run.exploration.enablesAntiEntropyAtFault = true
        let hasSettings = { (player: Player) in
            player.state.menu.rows.contains { $0.name == "d-lazy" }
        }
        #expect(!hasSettings(player))
        player.type("dissemination gossipsub")
        player.press("p")
        #expect(hasSettings(player) && !player.state.run.cluster.snapshot.blockedLinks.isEmpty)
        #expect(player.state.run.cluster.snapshot.scenario.broadcastProtocol.antiEntropy == nil)
        player.type("dissemination flood")
        #expect(
            !hasSettings(player)
                && player.state.run.exploration.awaitsAntiEntropy(in: player.state.context))
    }

    @Test func `Another topology keeps the interval between values`() throws {
        var scenario = try Scenario.interactiveDefault.changed(by: ["value-interval", "2s"])
        scenario.broadcastProtocol.antiEntropy = nil
        var player = Player(scenario)
        player.play(to: .zero + .milliseconds(150))
        player.press("t")
        #expect(player.state.run.cluster.snapshot.topology != scenario.topology)
        #expect(player.state.run.cluster.snapshot.scenario.workload.valueInterval == .seconds(2))
    }

    @Test func `A protocol can be named as a rival`() throws {
        var player = try Self.player()
        player.type("race flood")
        #expect(player.state.run.mode.behavior.clusterNames == ["gossipsub", "flood"])
        #expect(player.state.run.cluster.snapshots.map(\.hasMesh) == [true, false])
    }
}
