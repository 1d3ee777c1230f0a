import Engine
import Formats
import Testing

/// Neighbour lists and matrices, and how they are told from edge lists.
@Suite struct RowFileTests {
    /// Neighbour lists of the path 0, 1, 2.
    static let lists = [
        "0 1\n1 0 2\n2 1", "3\n0,1\n1,0,2\n2,1", "3 2\n0\t1\n1\t0\t2\n2\t1", "0 1\n1 2\n2",
        "0: 1\n1: 0, 2\n2: 1", "0:1\n1:0,2\n2:1",
        "0 -> 1\n1 -> 0, 2\n2 -> 1", "0 -> 1 -> NULL\n1 -> 0 -> 2 -> NULL\n2 -> 1 -> NULL",
        "0 [1]\n1 [0, 2]\n2 [1]", "0=1\n1=0,2\n2=1", "0\t1\n1\t0,2\n2\t1",
        "node,neighbors\n0,\"1\"\n1,\"0,2\"\n2,\"1\"", "0 1 1\n1 2 0 2\n2 1 1",
        "0 1 -1\n1 0 2 -1\n2 1 -1", "1\n0 2\n1", "[1]\n[0, 2]\n[1]",
        "var g = map[string][]string{\n\"0\": {\"1\"},\n\"1\": {\"0\", \"2\"},\n\"2\": {\"1\"},\n}",
        "g := map[int][]int{0: []int{1}, 1: []int{0, 2}, 2: []int{1}}",
        #"map[string]interface {}{"0":[]interface {}{"1"}, "1":[]interface {}{"0", "2"}, "#
            + #""2":[]interface {}{"1"}}"#,
        "g := map[int]interface{}{0: []interface{}{1}, 1: []any{0, 2}, 2: []int{1}}",
        "graph = {0: [1],\n 1: [0, 2],\n 2: [1]}", "{'0': {'1'}, '1': {'0', '2'}, '2': {'1'}}",
        "{0=[1], 1=[0, 2], 2=[1]}", "map[0:[1] 1:[0 2] 2:[1]]",
        "topology:\n  0: [1]\n  1: [0, 2]\n  2: [1]", "0:\n- 1\n1:\n- 0\n- 2\n2:\n- 1",
    ]

    /// Matrices of the same path.
    static let matrices = [
        "0 1 0\n1 0 1\n0 1 0", "3\n0,1,0\n1,0,1\n0,1,0", "010\n101\n010",
        "0.0e+00 1.0e+00 0.0e+00\n1.0e+00 0.0e+00 1.0e+00\n0.0e+00 1.0e+00 0.0e+00",
        ",0,1,2\n0,0,1,0\n1,1,0,1\n2,0,1,0", "0,1,2\n0,1,0\n1,0,1\n0,1,0",
        "[[0. 1. 0.]\n [1. 0. 1.]\n [0. 1. 0.]]", "A = [0 1 0; 1 0 1; 0 1 0];",
        "int g[3][3] = {{0,1,0},{1,0,1},{0,1,0}};", "0 5 inf\n5 0 2\ninf 2 0",
        "0 5 -1\n5 0 2\n-1 2 0", "1 -1 0\n-1 2 -1\n0 -1 1", "1/2 1/2 0\n1/3 1/3 1/3\n0 1/2 1/2",
        "0,5;0,5;0\n0,33;0,33;0,33\n0;0,5;0,5",
    ]

    @Test(arguments: lists.map { ($0, "neighbor-list") } + matrices.map { ($0, "matrix") })
    func everyFormGivesTheSamePathWithoutAWarning(text: String, format: String) throws {
        let metadata = try TopologyGraph.read(text, called: "f").metadata
        #expect(try GraphFileTests.links(in: text) == "0-1 1-2")
        #expect(metadata.format == format)
        #expect(metadata.warnings.isEmpty)
    }

    @Test(arguments: [
        ("0 1 4\n1 0 2\n2 1 3\n3 2 4\n4 3 0", "0-1 0-4 1-2 2-3 3-4"), ("a b c", "a-b a-c"),
        ("a b end\nb end\nend", "a-b a-end b-end"),
        (",a,b,c\na,,1,\nb,1,,1\nc,,1,", "a-b b-c"),
        ("  | a b c\n--+------\na | 0 1 0\nb | 1 0 1\nc | 0 1 0", "a-b b-c"),
        (
            "New York: Boston, San Jose\nBoston: New York\nSan Jose: New York",
            "Boston-New York New York-San Jose"
        ),
        (
            #"map[string][]string{"a":[]string{"b", "c"}, "b":[]string(nil), "c":[]string{}}"#,
            "a-b a-c"
        ),
        (#"map[string]interface {}{"a":[]interface {}{"b"}, "b":interface {}(nil)}"#, "a-b"),
        (
            #"map[string]map[string]struct {}{"a":map[string]struct {}{"b":struct {}{}}, "#
                + #""b":map[string]struct {}{"a":struct {}{}}}"#, "a-b"
        ),
        ("My graph\nnode,neighbors\na,b c\nb,a\nc,a", "a-b a-c"),
        ("neighbors,node\nb c,a\na,b\na,c", "a-b a-c"),
        ("0.6 0.4 0\n0.1 0.2 0.3\n0 0.7 0.9", "0-1 1-2"),
        ("5 3 0 1\n2 7 4 0\n0 1 2 5\n7 0 2 9", "0-1 0-3 1-2 2-3"),
        ("a,+x b,+y 4\nb,+y c,+z 7", "a,+x-b,+y b,+y-c,+z"),
        ("3 2\n0\t310\t720\n1\t150\t480\n2\t905\t260\n0\t1\t288\n1\t2\t786", "0-1 1-2"),
        ("Nodes\na\nb\nc\nEdges\na b\nb c", "a-b b-c"),
        ("0 1 0\n0 0 1\n1 0 0", "0>1 1>2 2>0"), ("0 1 1\n0 0 1\n0 0 0", "0-1 0-2 1-2"),
        ("0 -> 1, 2\n1 -> 3, 4\n2 -> 5, 6", "0>1 0>2 1>3 1>4 2>5 2>6"),
        ("0 -> 1, 20\n1 -> 2, 30", "0>1 1>2"),
        ("array([[0, 2, 3, 9],\n[2, 0, 0, 0],\n[3, 0, 0, 0],\n[9, 0, 0, 0]])", "0-1 0-2 0-3"),
    ])
    func theEvidenceDecides(text: String, links: String) throws {
        #expect(try GraphFileTests.links(in: text) == links)
    }

    @Test(arguments: [
        ("a = {b: 3}\nb = {a: 3}", "a-b"), ("a = {b: 3, c: 1}\nb = {a: 3}\nc = {a: 1}", "a-b a-c"),
        ("a = 1\nb = 2\ng = {a: [b], b: [a]}", "a-b"), ("0 = {1: 3}\n1 = {2: 3}", "0-1 1-2"),
    ])
    func aDictionaryInTheLastLineIsOneListIfItContinuesThoseAbove(text: String, links: String)
        throws
    {
        #expect(try GraphFileTests.links(in: text) == links)
    }

    @Test(arguments: [
        ("{0: [1, 2], 1: [], 2: []}", "taken to go both ways"),
        ("0: 1 2\n1: 0 2\n2: 0 1\n3: 2", "f:4: '3' has a link to '2', but there is none back"),
        ("0 5 999 1\n5 0 2 999\n999 2 0 3\n1 999 3 0", "999 is taken for a missing link"),
    ])
    func aGuessGetsAWarning(text: String, warning: String) throws {
        let warnings = try TopologyGraph.read(text, called: "f").metadata.warnings
        #expect(warnings.contains { $0.contains(warning) }, "\(warnings)")
    }

    @Test(arguments: [
        ("0 1 2\n1 2 3\n2 3 4\n3 4 0\n4 0 1", GraphFormat.neighborList),
        ("0 1 2\n1 3 4\n2 5 6", .neighborList), ("a,b,c\nb,d", .neighborList),
        ("0 -> 1, 2\n1 -> 2, 3", .neighborList), ("1 4\n0 2\n1 3\n2 4\n0 3", .neighborList),
        ("0 3 16 4\n1 4 10 17\n4 2 3 8\n3 4 14 4", .matrix),
    ])
    func rowsThatCouldBeTwoGraphsAreRefused(text: String, other: GraphFormat) throws {
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        let options = "'--topology-format edge-list' or '--topology-format \(other.rawValue)'"
        #expect(error.problem.contains("could be an edge list") && error.problem.contains(options))

        let links = try TopologyGraph.read(text, called: "f", format: .edgeList).graph
        #expect(try TopologyGraph.read(text, called: "f", format: other).graph != links)
    }

    @Test(arguments: [
        "0 1 5\n1 2 3\n2 3 4", "0 1 2\n1 2 3\n2 3 1", "0 1 12\n1 2 30\n2 3 7\n3 0 55",
        "1 2 3\n0 2 4\n0 1 3\n1 4 2\n0 3 2", "0 -> 1 3\n1 -> 2 4",
        "source,target,ms,loss\n0,3,16,4\n1,4,10,17\n4,2,3,8\n3,4,14,4",
    ])
    func aWeightedEdgeListNeedsNoOption(text: String) throws {
        let (graph, metadata) = try TopologyGraph.read(text, called: "f")
        let given = try TopologyGraph.read(text, called: "f", format: .edgeList)
        #expect(graph == given.graph && metadata.warnings == given.metadata.warnings)
    }

    @Test(arguments: [(GraphFormat.edgeList, 4), (.neighborList, 6)])
    func aGivenFormatDecidesWithoutAWarning(format: GraphFormat, linkCount: Int) throws {
        let text = "0 1 2\n1 2 3\n2 3 0\n3 0 1"
        let (graph, metadata) = try TopologyGraph.read(text, called: "f", format: format)
        let pairs = graph.neighbors.enumerated().flatMap { node, list in
            list.map { Set([node, $0.index]) }
        }
        #expect(Set(pairs).count == linkCount)
        #expect(metadata.format == format.rawValue && metadata.warnings.isEmpty)
    }

    @Test(arguments: [
        ("0 1 1 0\n1 0 0 1\n1 0 0\n0 1 1 0", "f:3: this row of the adjacency matrix has 3 entries"),
        ("0 1 1 0\n1 0 0 1\n1 0 0 1", "3 rows and 4 columns"),
        ("0.5 0.5 0 0\n0.3 0.3 0.3 0\n0 0.3 0.3 0.3", "3 rows and 4 columns"),
        (",a,b,c\na,0,some,0\nb,1,0,1\nc,0,1,0", "must be a number, not 'some'"),
        ("0-1,2\n1-0\n2-0", "a link needs two nodes"),
        ("{0: [1, 2], 1: [0", "a bracket is not closed"),
        ("host: localhost\nport: 8080\nfanout: 3", "may be no node"),
        ("nodes:\n  - a\n  - b\nedges:\n  - [a, b]", "expected only links"),
        ("Paris, FR -> Lyon, FR\nLyon, FR -> Nice, FR", "names with commas in quotes"),
        ("0-1, 1-2, 2-3", "several links"), ("a-b\nb-c", "a link needs two nodes"),
        ("0 1\n1 2\n2 0\nEND", "f:4: expected only the graph"),
        ("3\n0 1 0\n1 0 1\n0 1 0\n0 2", "f:5: expected nothing below the matrix"),
        ("0 1 7 2 9\n1 0 7 2 8\n2 0 9 1 8", "as in 'a b:3 c:5'"),
        ("(0, 1)\t1.0\n(1, 2)\t1.0", "the nodes are in parentheses"),
        ("edge 0 1\nedge 1 2", "the links begin with a keyword"),
        ("Node A: B C\nNode B: A C\nNode C: A B", "'Node A' is called 'A' in the lists"),
        ("3 2\n0 1\n1 2", "f:1: the line could be the numbers of nodes and links, or a link"),
        ("0 310 720\n1 150 480\n2 905 260\n0 1\n1 2", "lines 1 to 3 could be nodes or links"),
    ])
    func aBadFileGetsItsCause(text: String, message: String) {
        let error = #expect(throws: GraphFileError.self) {
            try TopologyGraph.read(text, called: "f")
        }
        #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
    }

    @Test(arguments: [
        ("source,target,latency_ms\na,b,8\nb,c,160", "latency_ms"), ("a b 8\nb c 160", "3"),
        ("a b {'delay': 8}\nb c {'delay': 160}", "delay"), ("a -- b 8\nb -- c 160", "weight"),
        ("0 8 0\n8 0 160\n0 160 0", "weight"), ("a: b(8)\nb: a(8), c(160)\nc: b(160)", "weight"),
        ("{0: [(1, 8)], 1: [(0, 8), (2, 160)], 2: [(1, 160)]}", "weight"),
    ])
    func numbersBesideLinksAreKept(text: String, name: String) throws {
        let attributes = try TopologyGraph.read(text, called: "f").metadata.linkAttributes
        #expect(attributes.map(\.name) == [name])
        for value in try #require(attributes.first).values {
            #expect(value.text == (value.source.index + value.target.index == 1 ? "8" : "160"))
        }
    }

    @Test(arguments: UInt64(0)..<40)
    func randomGraphsAreReadBackFromEveryForm(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .node)
        let nodes = 0..<Int.random(in: 5...12, using: &random)
        var lists = nodes.map { _ in Set<Int>() }
        // Node 0 has three neighbours, and every further node is linked to earlier ones.
        for node in nodes.dropFirst() {
            for _ in 0...node % 2 {
                let other = node < 4 ? 0 : Int.random(in: 0..<node, using: &random)
                lists[node].insert(other)
                lists[other].insert(node)
            }
        }
        let sorted = lists.map { $0.sorted() }
        func text(_ separator: String, _ row: (Int) -> [Int]) -> String {
            nodes.map { row($0).map { "\($0)" }.joined(separator: separator) }.joined(
                separator: "\n")
        }
        let texts = [
            text(" ") { [$0] + sorted[$0] }, "\(nodes.count)\n" + text(",") { sorted[$0] },
            text(" ") { node in [node] + sorted[node].filter { $0 > node } },
            nodes.map { "\($0): \(sorted[$0])" }.joined(separator: "\n"),
            text("\t") { node in nodes.map { lists[node].contains($0) ? 1 : 0 } },
            text(";") { node in nodes.map { lists[node].contains($0) ? node + $0 : 0 } },
        ]
        for text in texts {
            let graph = try TopologyGraph(parsing: text)
            #expect(graph.neighbors.map { $0.map(\.index) } == sorted, "\(text)")
        }
    }
}
