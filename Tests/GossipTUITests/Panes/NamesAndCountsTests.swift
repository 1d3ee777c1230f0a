import Drawing
import Engine
import Testing

@testable import GossipTUI

/// Names and counts that a reader could mistake for something else.
struct NamesAndCountsTests {
    @Test func `A name that is a number does not read as a count`() {
        var snapshot = Scene.quiet(nodeCount: 2)
        snapshot.names = NodeNames(["14", "MIT"])
        #expect((0..<2).map { snapshot.label(of: NodeID($0)) } == ["node 14", "MIT"])
    }

    @Test func `Long names of lifelines get distinct abbreviations`() {
        let names = ["New York", "Chicago", "Sunnyvale", "server-017", "server-018"]
        let expected = [
            "New York": "NY", "Sunnyvale": "Sun", "server-017": "017", "server-018": "018",
        ]
        #expect(SequenceChart.abbreviations(of: names, to: 7) == expected)
    }

    @Test func `The links that real nodes chose are not those of their topology`() {
        var pane = ClusterPane(snapshot: Scene.quiet(nodeCount: 4), glyphs: .braille)
        pane.hasObservedLinks = true
        #expect(pane.sizePhrase == "4 nodes, 4 links in use")
    }
}
