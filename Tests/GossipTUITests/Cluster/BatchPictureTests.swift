import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

struct BatchPictureTests {
    private func batching(_ topology: Overlay, nodeCount: Int) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot.example(topology, nodeCount: nodeCount).knowing([0])
        snapshot.scenario.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: true)
        return snapshot
    }

    @Test(.needsOptimizedEngine, arguments: [Overlay.grid, .heap], [(80, 24), (120, 40)])
    func `Under load, each link that carries values shows one batch for each direction`(
        topology: Overlay, size: (columns: Int, rows: Int)
    ) throws {
        var scenario = Preset.blogHeapBatched.scenario
        scenario.overlay = topology
        var player = Player(scenario, columns: size.columns, rows: size.rows)

        for frame in Int64(0)..<20 {
            player.play(to: .zero + .milliseconds(2_000 + 137 * frame))
            let area = try #require(ScreenGeometry(state: player.state).clusterArea)
            let picture = ClusterPicture(
                MapView.mainMap(of: player.state, in: nil),
                layout: ScreenGeometry(state: player.state).clusterLayout, columns: area.columns,
                rows: area.rows)
            let drawn = Set(
                (0..<area.rows).flatMap { row in
                    (0..<area.columns).map { picture.messageIndexAt[$0, row] }
                })
            let arcs = { (messages: [InFlightMessage]) in
                messages.filter { $0.content.kind == .dissemination && $0.content.valueCount > 0 }
                    .map { [$0.source, $0.destination] }
            }

            let shown = arcs(drawn.filter { $0 >= 0 }.map { picture.messages[Int($0)] })
            #expect(shown.count >= 30 && shown.count == Set(shown).count)
            #expect(
                Set(shown) == Set(arcs(player.state.run.cluster.snapshot.messages)),
                "\(picture.canvas.text)")
            if size.columns == 120 { #expect(picture.canvas.text.count { $0 == "[" } >= 8) }
        }
    }

    @Test func `The batch with the value in focus takes the link, stands out and travels`() {
        let other = batching(.line, nodeCount: 2).sending(
            .useful, from: 0, to: 1, hundredths: 95, values: [1, 2, 3])
        let pictures = [20, 50, 80].map {
            other.sending(.useful, from: 0, to: 1, hundredths: $0, values: [0, 4]).picture(
                60, 1, about: 0)
        }
        let columns = pictures.compactMap { $0.cells(styled: .batch).first?.column }
        #expect(Set(columns).count == 3 && columns == columns.sorted())
        #expect(pictures.allSatisfy { $0.text.contains("[2]▶") && !$0.text.contains("[3]") })
    }

    @Test func `A label lights up for a batch, and gets no size`() {
        let heap = batching(.heap, nodeCount: 25).sending(
            .useful, from: 17, to: 10, hundredths: 50, values: [1, 2, 3])
        for (columns, rows, label) in [(72, 33, "→n10"), (44, 17, "→10")] {
            let picture = heap.picture(columns, rows, about: 0)
            let lit = picture.cells(styled: .useful).map {
                String(picture[$0.column, $0.row].glyph)
            }
            #expect(lit.joined() == label && picture.text.contains(" \(label) "))
        }
    }

    @Test func `An empty batch is a dot on a link without values, and anti-entropy has no size`() {
        let pair = batching(.line, nodeCount: 2)
        let empty = pair.sending(.redundant, from: 0, to: 1, hundredths: 50, values: [])
        #expect(empty.picture(40, 1).text.contains("─•─"))
        let shared = empty.sending(.useful, from: 0, to: 1, hundredths: 10, values: [0, 1])
        #expect(!shared.picture(40, 1).text.contains("•"))
        let text = pair.sending(.repair, from: 0, to: 1, hundredths: 50, values: [0, 1]).picture(
            40, 1
        ).text
        #expect(text.contains("◆") && !text.contains("["))
    }
}
