import Engine
import Formats
import Testing

/// The expected nodes, edges and labels are those of Graphviz.
@Suite struct DOTTests {
    @Test(arguments: [
        ("digraph { subgraph A { subgraph s { a } } subgraph B { x -> subgraph s { b } } }", "x>b"),
        ("digraph { subgraph s { a } x -> subgraph s { b } }", "x>a x>b"),
        ("digraph { subgraph s { edge [dir=both] } subgraph s { a -> b } b -> c }", "a-b b>c"),
        ("strict digraph { a -> b [dir=both]; a -> b [dir=forward] }", "a>b"),
        (#"graph { "a\\b" -- "a\b" }"#, #"a\\b-a\b"#),
    ])
    func subgraphsAndNamesFollowGraphviz(text: String, links: String) throws {
        #expect(try GraphFileTests.links(in: text) == links)
    }

    @Test(arguments: [
        ("a [label=<-1>]", "-1"), (#"a [label="caf&eacute; &#228; &alpha;"]"#, "café ä α"),
        (#"node [label="host \N"]; a"#, "host a"), ("a [label=<x<b>y</b><br/>z>]", "xy z"),
        (#"a [shape=record, label="<p> one|two"]"#, "one two"),
    ])
    func aLabelIsTheTextThatGraphvizShows(statements: String, label: String) throws {
        #expect(try TopologyGraph(parsing: "graph { \(statements) }").labels == [label])
    }

    @Test func anUnusableLocationGivesWayToThePosition() throws {
        let graph = try TopologyGraph(parsing: #"graph { a [lon="1e20", lat=0, pos="1,2"] }"#)
        #expect(graph.positions == [TopologyGraph.Position(x: 1, y: 2)])
    }

    @Test func locationsAndNumbersOfLinksAreKept() throws {
        let text = #"graph { a [lon=8, lat=50]; edge [delay=5]; a -- b; b -- c [delay="7ms"] }"#
        let metadata = try TopologyGraph.read(text, called: "f").metadata
        #expect(metadata.locations == [TopologyGraph.Position(x: 8, y: 50), nil, nil])
        #expect(
            metadata.linkAttributes.map { [$0.name] + $0.values.map(\.text) } == [
                ["delay", "5", "7ms"]
            ])
    }
}
