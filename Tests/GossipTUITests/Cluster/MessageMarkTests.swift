import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

/// The marks of messages under load and in batches, and the gauges in the nodes.
struct MessageMarkTests {
    private func batching(_ topology: ClusterTopology, nodeCount: Int) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot.example(topology, nodeCount: nodeCount).underLoad.knowing([0]
        )
        snapshot.scenario.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: true)
        return snapshot
    }

    @Test(arguments: [(GlyphSet.braille, "•▪▪■■▇▇"), (.blocks, "•■■▌▌██"), (.ascii, "*ooOO##")])
    func `A mark grows as its values double`(glyphs: GlyphSet, expected: String) {
        let marks = [1, 2, 3, 4, 7, 8, 500].map { size in
            let picture = batching(.line, nodeCount: 2)
                .sending(.useful, from: 0, to: 1, hundredths: 50, values: Array(0..<size))
                .picture(40, 1, glyphs)
            return picture.cells(styled: .message).map { String(picture[$0].glyph) }.joined()
        }
        #expect(marks.joined() == expected)
    }

    @Test(arguments: [(0, 1), (1, 0)])
    func `Among many messages, each mark moves towards its receiver`(source: Int, destination: Int)
        throws
    {
        let others = (0..<30).reduce(batching(.line, nodeCount: 3)) { snapshot, _ in
            snapshot.sending(.useful, from: 1, to: 2, hundredths: 50)
        }
        let columns = try [10, 50, 90].map { hundredths in
            let picture = others.sending(
                .useful, from: source, to: destination, hundredths: hundredths, values: Array(0..<9)
            ).picture(90, 1)
            #expect(picture.text.contains(source == 0 ? "▇▸" : "◂▇"))
            return try #require((0..<90).first { picture[$0, 0].glyph == "▇" })
        }
        #expect(Set(columns).count == 3 && columns == columns.sorted(by: source == 0 ? (<) : (>)))
    }

    @Test func `Only the batch with the value in focus has a colour`() {
        let picture = batching(.line, nodeCount: 2)
            .sending(.useful, from: 0, to: 1, hundredths: 80, values: [1, 2, 3, 4])
            .sending(.useful, from: 0, to: 1, hundredths: 20, values: [0, 5])
            .picture(60, 1, about: 0)
        #expect(picture.cells(styled: .focus).map { picture[$0].glyph } == ["▪", "▶"])
        #expect(picture.text.contains("■▸") && picture.cells(styled: .message).isEmpty)
    }

    @Test func `The arrow of a label lights up for a batch`() {
        let heap = batching(.heap, nodeCount: 25)
        let sending = heap.sending(.useful, from: 17, to: 10, hundredths: 50, values: [1, 2, 3])
        for (columns, rows, label) in [(72, 33, "→n10"), (44, 17, "→10")] {
            let picture = sending.picture(columns, rows)
            let idle = heap.picture(columns, rows).cells(styled: .message)
            let lit = picture.cells(styled: .message).filter { !idle.contains($0) }
            let texts = lit.map { cell in
                (0..<label.count).map { String(picture[cell.column + $0, cell.row].glyph) }.joined()
            }
            #expect(texts == [label])
        }
    }

    @Test func `An empty batch and anti-entropy have marks of their own`() {
        let text = batching(.line, nodeCount: 2)
            .sending(.redundant, from: 0, to: 1, hundredths: 80, values: [])
            .sending(.repair, from: 0, to: 1, hundredths: 50, values: [0, 1])
            .sending(.useful, from: 0, to: 1, hundredths: 10, values: [0, 1])
            .picture(60, 1).text
        #expect(text.filter("▪◆◦".contains) == "▪◆◦")
    }

    @Test(arguments: [(0, "▸◦", Style.selected), (3, "▸▪", .selected), (9, "▸▇", .metric)])
    func `A selected message keeps its mark, and an arrow points at it`(
        size: Int, expected: String, style: Style
    ) throws {
        let snapshot = batching(.line, nodeCount: 2)
            .sending(.useful, from: 0, to: 1, hundredths: 50, values: Array(0..<size))
            .sending(.useful, from: 0, to: 1, hundredths: 49, values: [20, 21, 22, 23])
            .sending(.useful, from: 0, to: 1, hundredths: 48, values: [24, 25, 26, 27])
        let picture = snapshot.picture(40, 1, selectingMessage: 0)
        let arrow = try #require(picture.cells(styled: .selected).first)
        #expect(picture.text.contains(expected) && picture[arrow.moved(.right)].style == style)
    }

    @Test(arguments: [3, 9])
    func `A selected batch of any size highlights the label of its link`(size: Int) {
        let picture = batching(.heap, nodeCount: 25)
            .sending(.useful, from: 17, to: 10, hundredths: 50, values: Array(0..<size))
            .picture(72, 33, selectingMessage: 0)
        let highlighted = picture.cells(styled: .selected).map { String(picture[$0].glyph) }
        #expect(highlighted.joined().contains("n10"))
    }

    @Test func `Gossip to a node that is down does not look like an empty batch`() {
        let text = batching(.grid, nodeCount: 9)
            .sending(.repair, from: 0, to: 5, hundredths: 30, values: [0, 1], fate: .lost)
            .picture(60, 15).text
        #expect(text.filter("◆◦".contains) == "◆")
    }

    @Test(arguments: [(72, 33), (44, 17)])
    func `A node fills with its next batch, and keeps its name`(columns: Int, rows: Int) {
        var heap = batching(.heap, nodeCount: 25)
        let area = heap.layout(columns, rows).area(of: 17)
        let lengths = [0, 1, 2, 4].map { count in
            heap.queuedValueCounts = (0..<25).map { $0 == 17 ? count : 0 }
            let picture = heap.picture(columns, rows)
            #expect(picture.words.contains("n17"))
            return picture.cells(styled: .message, .batch).count(where: area.contains)
        }
        #expect(lengths == [0, 1, 2, 3])
    }
}
