import Engine
import Formats
import TestSupport
import Testing

@Suite struct GraphFileTests {
    /// Returns the links as sorted words: `a-b` in both directions, `a>b` in one.
    static func links(in text: String) throws -> String {
        let graph = try TopologyGraph(parsing: text)
        let names = graph.names.isEmpty ? graph.neighbors.indices.map { "n\($0)" } : graph.names
        var words: [String] = []
        for (node, list) in graph.neighbors.enumerated() {
            for other in list {
                let (from, to) = (names[node], names[other.index])
                if !graph.neighbors[other.index].contains(NodeID(node)) {
                    words.append("\(from)>\(to)")
                } else if from <= to {
                    words.append("\(from)-\(to)")
                }
            }
        }
        return words.sorted().joined(separator: " ")
    }

    static let paths = [
        "a b\nb c", "```text\na b\nb c\n```\n", "from,to,n\na,b,1\nb,c,1\n,,note\nTotal,,2",
        "\u{FEFF}a b\r\n\r\nb c\r\n", "a b\rb c\r",
        "# c\n% c\n// c\na  b # one\nb\tc\nc b",
        "a b {}\nb c {'weight': 1.5, 'kind': 'x y'}", "a b 1.5\nb c", "a,b\nb,c",
        "a, b, 3\n\"b\",\"c\",4",
        "sep=;\r\nSource;Target;ms\r\na;b;1,5\r\nb;c;2,5\r\n;;\r\n",
        "My links;;\n;;\nfrom;to\na;b\nb;c",
        "weight,target,source\n1,b,a\n2,c,b", ",source,target\n0,a,b\n1,b,c",
        "node1,node2\na,b\nb,c",
        "left,right,km\na,b,1\nb,c,2", "| from | to |\n|---|---|\n| a | b |\n| b | c |",
        "a\t\tb\nb\tc",
        "a -- b -- c", "a <-> b\nb - c 5", "(a, b)\n(b, c)", "a\u{A0}b\n“b” c",
        "graph { a -- b -- c }",
        "/* c */ STRICT Graph \"g\" {\n# 1\n b -- { a c } [x=1; y=\"]\"][z=<<b>>] }",
        "graph { a:p:n -- \"b\":w; rankdir=LR; node [label=\"x -- y\"] subgraph s { c } b -- subgraph s {} }",
        "graph { a, c -- \"\" + \"b\" }", "digraph { a -> b -> c -> b -> a }",
        "digraph { a -> b [dir=both]; { edge [dir=none] b -> c } }",
        #"{"a": ["b"], "b": ["a", "c"], "c": ["b"]}"#,
        #"{"body": {"type": "init"}} {"body": {"topology": {"a": ["b"], "b": ["a", "c"], "c": ["b"]}}}"#,
        #"{"nodes": [{"id": "a"}, {"id": "b"}, {"id": "c"}], "edges": [{"source": "a", "target": "b"}, {"source": "c", "target": "b"}]}"#,
        #"{"nodes": [{"name": "a"}, {"name": "b"}, {"name": "c"}], "links": [{"source": 0, "target": 1}, {"source": 1, "target": 2}]}"#,
        #"{"links": [{"source": {"id": "a"}, "target": {"id": "b"}}, {"from": "b", "to": "c"}]}"#,
        #"[["a", "b"], ["b", "c"]]"#,
    ]

    @Test(arguments: paths)
    func everyFormGivesTheSamePath(text: String) throws {
        #expect(try Self.links(in: text) == "a-b b-c")
    }

    @Test(arguments: [
        ("digraph { a -> b; a -> c [dir=back]; c -> c }", "a>b c-c c>a"),
        ("a -> b\nc <- b", "a>b b>c"),
        ("Source,Target,Type\na,b,Directed\nb,c,Undirected", "a>b b-c"),
        (#"{"directed": true, "links": [{"source": 1, "target": 2}]}"#, "1>2"),
        ("graph { host-1--10.0.0.1 }", "10.0.0.1-host-1"), ("(0, 0) (0, 1) {}", "(0, 0)-(0, 1)"),
        ("\"a, \"\"b\"\"\",New York", "New York-a, \"b\""), ("0.0 1.0\n1.0 2.000e+00", "0-1 1-2"),
        ("1.1 1.10", "1.1-1.10"), ("0 1 2,5\n1 2 3,5", "0-1 1-2"), ("u v\n0 1\n1 2", "0-1 1-2"),
        ("node1 node2\nnode3 node4", "node1-node2 node3-node4"),
        ("graph tree\ntree leaf", "graph-tree leaf-tree"),
        ("4 3\n1 2\n2 3\n3 4", "1-2 2-3 3-4"), ("[[1], [0, 2], [1]]", "0-1 1-2"),
    ])
    func directionsAndNamesAreRead(text: String, links: String) throws {
        #expect(try Self.links(in: text) == links)
    }

    @Test(arguments: [
        ("Node 1 -> Node 2\nNode 2 -> Node 3", "Node 1>Node 2 Node 2>Node 3"),
        ("New York -- San Jose\nSan Jose -- Boston", "Boston-San Jose New York-San Jose"),
        ("0 1 -> 5\n1 2 -> 6", "0-1 1-2"),
    ])
    func namesBesideAnArrowMayHaveSeveralWords(text: String, links: String) throws {
        #expect(try Self.links(in: text) == links)
    }

    @Test func numberedNodesGetTheirOwnIndex() throws {
        let lists = [[2], [2], [0, 1]].map { $0.map { NodeID($0) } }
        #expect(try TopologyGraph(parsing: "n2 n1\nn0 n2") == TopologyGraph(neighbors: lists))
        #expect(
            try TopologyGraph(parsing: "2 1\n0 2")
                == TopologyGraph(neighbors: lists, names: ["0", "1", "2"]))
        #expect(try TopologyGraph(parsing: "n10 n9\nn1 n9").names == ["n1", "n9", "n10"])
    }

    @Test func labelsAndPositionsAreKept() throws {
        let graph = try TopologyGraph(
            parsing:
                #"graph { a [label="\N\nhub", pos="1,-2.5!"]; b [label=<<b>R&amp;D</b>>]; c [label="\N"] }"#
        )
        #expect(graph.labels == ["a hub", "R&D", nil])
        #expect(graph.positions == [TopologyGraph.Position(x: 1, y: -2.5), nil, nil])
        let screen = try TopologyGraph(
            parsing: #"{"nodes": [{"id": 7, "x": 1, "y": 2}], "links": []}"#)
        #expect(screen.positions == [TopologyGraph.Position(x: 1, y: -2)])
    }

    @Test(arguments: [
        ("", "f: there are no nodes"), ("a,\na,b\nb,c", "f:1: a link needs two nodes"),
        ("a b\nb c\nd\n", "f:3: a link needs two nodes"),
        ("a,b\n,c\nc,d", "f:2: a link needs two nodes"), ("a,b\nb,#N/A", "f:2: '#N/A' is an error"),
        ("a,b\nb,c\n\"c,d\n", "f:3: the quotation mark"),
        ("a b\nNew York b", "f:2: expected two nodes"),
        ("graph {\na -> b }", "f:2: '->' needs a 'digraph'"),
        ("graph {\na -- \n}", "f:3: expected the name"),
        ("graph {\na -- b\n", "f:2: expected '}'"), ("grpah {\na -- b\n}", "f:1: expected 'graph'"),
        ("graph {\n\n\"a -- b }", "f:3: the string is not closed"),
        ("graph { a -- node }", "keyword"),
        ("{\n\"a\": [\"b\",]}", "f:2: it is not valid JSON"),
        ("{\"a\": [],\n\"b\": 3}", "f:2: 'b' is 3"),
        (
            "{\"nodes\": [\"a,[\"], \"links\": [[\"a,[\", \"a,[\"],\n[\"a,[\",\ntrue]]}",
            "f:3: expected the name of a node"
        ),
        ("*Vertices 2\n1 a", "it is Pajek"), ("graph TD\nA --> B", "it is Mermaid"),
        ("graph " + String(repeating: "{", count: 10_000), "nested at most"),
        (String(repeating: "x", count: 401) + " b", "longer than 400 bytes"),
    ])
    func aBadFileGetsLineAndCause(text: String, message: String) {
        let error = #expect(throws: GraphFileError.self) {
            try TopologyGraph.read(text, called: "f")
        }
        #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
    }

    @Test func aShortFileWithTooManyLinksIsRefused() {
        let nodes = (0..<2_001).map(String.init).joined(separator: " ")
        let error = #expect(throws: GraphFileError.self) {
            try TopologyGraph(parsing: "graph { {\(nodes)} -- {\(nodes)} }")
        }
        #expect(error?.description == "line 1: a topology may have at most 4,000,000 links")
    }

    @Test(arguments: [
        ("a b\nc d", "2 parts"), ("digraph { a -> b }", "from 'b' to 'a'"),
        ("a b\nb b", "1 self-loop"), ("graph { a [pos=left] }", "f:1: the position"),
    ])
    func aRemarkableFileGetsOneWarning(text: String, warning: String) throws {
        let warnings = try TopologyGraph.read(text, called: "f").metadata.warnings
        #expect(warnings.count == 1 && warnings[0].contains(warning), "\(warnings)")
    }

    @Test(arguments: [
        ("a b\nb A", "look alike", GraphFormat.edgeList),
        ("graph { a } graph { b }", "first graph", .dot),
        ("0 localhost 5000\n1 localhost 5001", "a table of nodes", .edgeList),
        (#"{"nodes": ["a"], "links": [["a", "z"]]}"#, "f:1: a link names 'z'", .json),
        (#"{"n": 3, "edges": [["a", "b"]]}"#, "has 3 nodes, but names 2", .json),
        ("graph [ node [ id 0 ] edge [ source 0 target 1 ] ]", "a link names '1'", .gml),
    ])
    func aDoubtfulFileIsReadOnlyInAGivenFormat(text: String, cause: String, format: GraphFormat)
        throws
    {
        let error = try #require(throws: GraphFileError.self) {
            try TopologyGraph.read(text, called: "f")
        }
        #expect(error.description.contains(cause))
        #expect(error.problem.hasSuffix("give '--topology-format \(format.rawValue)'"))
        #expect(throws: Never.self) { try TopologyGraph.read(text, called: "f", format: format) }
    }

    @Test func writtenGraphsAreReadBack() throws {
        let pieces = [
            "a", "\"", "\\", "\\N", "x y", "--", "{", "&amp;", "<b>", "東", "//", "node", "“", ",",
        ]
        for seed: UInt64 in 0..<60 {
            var random = RandomStream(seed: seed, purpose: .node)
            var graph = (seed % 2 == 0 ? ClusterTopology.heap : .chords).graph(
                nodeCount: 3 + Int(seed % 5))
            func word() -> String {
                (0..<3).compactMap { _ in pieces.randomElement(using: &random) }.joined()
            }
            let nodes = graph.neighbors.indices
            if seed % 3 > 0 {
                graph.names = nodes.map { "\($0)" + word() }
                graph.labels = nodes.map { $0 == 1 ? nil : word() }
                graph.positions = nodes.map { node in
                    node == 2
                        ? nil
                        : TopologyGraph.Position(
                            x: .random(in: -9...9, using: &random), y: 100 * Double(node))
                }
            }
            #expect(try TopologyGraph(parsing: graph.dotText) == graph, "seed \(seed)")
            #expect(try TopologyGraph(parsing: graph.jsonText) == graph, "seed \(seed)")
        }
    }

    @Test(arguments: [0.001, 1, 1e6])
    func positionsAreWrittenInPoints(unit: Double) throws {
        var graph = ClusterTopology.ring.graph(nodeCount: 4)
        let corners: [(x: Double, y: Double)] = [(1, 1), (3, 1), (3, 2), (1, 2)]
        graph.positions = corners.map { TopologyGraph.Position(x: $0.x * unit, y: $0.y * unit) }
        let read = try TopologyGraph(parsing: graph.dotText).positions
        #expect(read.map { [$0?.x, $0?.y] } == [[0, 0], [400, 0], [400, 200], [0, 200]])
    }

    @Test func writtenJSONHasTheLinksUnderBothNamesOfNetworkx() {
        let text = ClusterTopology.ring.graph(nodeCount: 3).jsonText.filter { !$0.isWhitespace }
        for key in ["links", "edges"] {
            #expect(text.contains(#""\#(key)":[{"source":"n0","target":"n1"},"#))
        }
    }

    @Test func damagedFilesGiveASoundGraphOrAnError() throws {
        let alphabet = Array("{}[]()<>\"'\\,;:=+-#&!?/*\n\t 01ab.é“".utf8)
        var random = RandomStream(seed: 1, purpose: .node)
        let samples =
            Self.paths + RowFileTests.lists + RowFileTests.matrices + GraphJSONTests.samples
            + MarkupGraphTests.samples
        for round in 0..<(LongTests.areWanted ? 3_500 : 500) {
            var bytes = Array(samples[round % samples.count].utf8)
            for _ in 0...round % 4 {
                let start = Int.random(in: 0...bytes.count, using: &random)
                let end =
                    round % 7 == 0
                    ? bytes.count : min(bytes.count, start + .random(in: 0...2, using: &random))
                bytes.replaceSubrange(
                    start..<end, with: [alphabet[.random(in: alphabet.indices, using: &random)]])
            }
            let text = String(decoding: bytes, as: UTF8.self)
            let graph: TopologyGraph
            do {
                graph = try TopologyGraph(parsing: text)
            } catch {
                #expect(error.line <= 1 + bytes.count { $0 == 0x0A || $0 == 0x0D }, "\(text)")
                continue
            }
            #expect(Set(graph.names).count == graph.names.count, "\(text)")
            let copy = try TopologyGraph(parsing: graph.dotText)
            #expect(
                copy.names == graph.names
                    && copy.neighbors.map(Set.init) == graph.neighbors.map(Set.init), "\(text)")
        }
    }
}
