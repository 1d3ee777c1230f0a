import Engine
import Formats
import Testing

/// Text that could be split into links, but is no list of links.
@Suite struct PastedTextTests {
    @Test(
        "a line that is no link is refused, with its text and an accepted form",
        arguments: [
            "EdgeView([(0, 1), (1, 2), (2, 3), (3, 0)])", "G.add_edge(0, 1)\nG.add_edge(1, 2)",
            "List((0,1), (1,2), (2,0))", "dict_items([(0, [1, 2]), (1, [0]), (2, [0])])",
            "2026/12/31 14:00:00 map[n0:[n1 n2] n1:[n0] n2:[n0]]",
            "2026/12/31 14:00:00 0 1\n2026/12/31 14:00:01 1 2\n2026/12/31 14:00:02 2 0",
            "2026/12/31 14:00:00 n0 -> n1\n2026/12/31 14:00:00 n1 -> n2",
            #"Received {"n0":["n1"],"n1":["n0","n2"],"n2":["n1"]}"#,
            "(0, 1), (1, 2), (2, 0)", "a->b c->d", "a b; b c; c a", "a,b;b,c;c,a",
            "a -> b; b -> c; c -> a", "0 1 1 2 2 0",
            "topology: map[n0:[n1] n1:[n0 n2] n2:[n1]]", "a b; a c; a d",
            "(0, 1), (0, 2), (0, 3)",
        ])
    func refusal(text: String) throws {
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error.line == 1)
        #expect(error.problem.contains("the line is '\(text.prefix(8))"))
        #expect(error.problem.contains("'a b'") || error.problem.contains("'a -> b'"))
    }

    @Test(
        "a line that may be one link is read only in a given format",
        arguments: [
            "dc-1,dc-2,link-1", "eu-west,west-us", "a-b, b-c", "0-1, 0-2", "12:34:56 gateway",
            "a b {'path': [[1, 2], [3, 4]]}", "Graph with 4 nodes and 4 edges", "node[a[1]] b",
        ])
    func doubt(text: String) throws {
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error.problem.hasSuffix("give '--topology-format edge-list'"))
        #expect(try TopologyGraph.read(text, called: nil, format: .edgeList).graph.nodeCount == 2)
    }

    @Test(
        "names that resemble other text are read once the format is confirmed",
        arguments: [
            ("2026-01-01 12:00:00\tdepot\n2026-01-01 12:05:00\tdepot", 3),
            ("source,target\n\"1\",2,5\n\"2\",3,5", 3),
        ])
    func resemblance(text: String, nodeCount: Int) throws {
        #expect(try Self.confirmedGraph(in: text).nodeCount == nodeCount)
    }

    /// Returns the graph in `text`, as an edge list if the reader asks only for that confirmation.
    private static func confirmedGraph(in text: String) throws -> TopologyGraph {
        do {
            return try TopologyGraph(parsing: text)
        } catch  where error.problem.contains("to read the file as it is") {
            return try TopologyGraph.read(text, called: nil, format: .edgeList).graph
        }
    }

    /// Each text that is refused stands beside a similar graph, with its number of nodes.
    @Test(
        "the border between a graph and other text",
        arguments: [
            (
                #"got topology {"n0": ["n1"], "n1": ["n0", "n2"], "n2": ["n1"]}"#,
                #"got topology {"path": ["n0", "n1"], "hops": [1, 2]}"#, 2
            ),
            (
                #"n0 got {"body":{"type":"topology","topology":{"n0":["n1"],"n1":["n0"]}}}"#,
                "a b {'path': [[1, 2], [3, 4]]}", 2
            ),
            (#"INFO,topology,{"n0":["n1"],"n1":["n0"]}"#, "dc-1,dc-2,link-1", 2),
            (
                "n0 got {:n0 [:n1], :n1 [:n0]}\nn1 got {:n0 [:n1], :n1 [:n0]}",
                "# from {n0: [n1], n1: [n0]}\nn0 n1\nn1 n2", 3
            ),
            ("a b\ngot topology {n0=[n1], n1=[n0]}", "a b # {a: [b], b: [a]}\nb c", 3),
            ("'from' 'to'\n'1' 2 3\n'2' 3 1\n'3' 1 2", "'Ring'\n'1' 2\n'2' 3\n'3' 1", 3),
            ("'from','to'\n'1',2,3\n'2',3,1\n'3',1,2", "'Ring'\n'1',2\n'2',3\n'3',1", 3),
            // pandas leaves a gap above the numbers of its rows.
            (
                "   source  target\n0  5  7\n1  7  9\n2  9  5",
                "source  target\n0  5  7\n1  7  9\n2  9  5", 6
            ),
        ])
    func border(other: String, graph: String, nodeCount: Int) throws {
        #expect(throws: GraphFileError.self) {
            try Self.confirmedGraph(in: other.replacing("'", with: "\""))
        }
        let read = try Self.confirmedGraph(in: graph.replacing("'", with: "\""))
        #expect(read.nodeCount == nodeCount)
    }

    @Test("attributes that resemble a graph are read if the links join up")
    func attributesLikeGraph() throws {
        let text = "a b {'via': ['x'], 'x': ['via']}\nb c {'via': ['x'], 'x': ['via']}"
        #expect(try GraphFileTests.links(in: text) == "a-b b-c")

        let log = "n0 got {'n0': ['n1'], 'n1': ['n0']}\nn1 got {'n0': ['n1'], 'n1': ['n0']}"
        #expect(throws: GraphFileError.self) { try TopologyGraph(parsing: log) }
    }

    @Test(
        "our own tables of results are refused, also from a spreadsheet",
        arguments: [
            "version,node-count,topology,rate\n0.14.0,25,ring,100",
            "\"version\";\"node-count\";\"topology\"\n0.14.0;25;ring",
            "contender,start-seconds,end-seconds,node-count\ngrid,0,5,25",
            "seconds,metric,value\n0,sent.count,0", "round,milliseconds,informed,live\n1,250,2,25",
            "line,student,puzzle,result\n1,Ada,chord,solved", "student,id,solved\nAda,7,1",
            "chapter,line,kind,claim\nmesh,4,expect,fast",
        ])
    func results(text: String) throws {
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error.problem.contains("table of results"))
        #expect(try TopologyGraph.read(text, called: nil, format: .edgeList).graph.linkCount > 0)
    }

    @Test(
        "a wide table is refused only if its first columns seem to be settings",
        arguments: [
            ("size,shape,seed,cost\n25,ring,1,7\n25,ring,2,8", true),
            ("left,right,seed,cost\na,b,1,7\nb,c,2,8", false),
            ("source,target,seed,cost\na,b,1,7\na,b,2,8", false),
        ])
    func wideTable(text: String, isRefused: Bool) {
        #expect(((try? TopologyGraph(parsing: text)) == nil) == isRefused)
    }

    @Test("a part of a hardware address is no time")
    func devices() throws {
        let text =
            "source,target\nGateway_12:34:56,Sensor_ab:cd:01\nSensor_ab:cd:01,Sensor_0f:3c:9a"
        let file = try TopologyGraph.read(text, called: nil)
        #expect(file.graph.nodeCount == 3 && file.metadata.warnings.isEmpty)
    }

    @Test(
        "the row names of R are refused, with or without quotes",
        arguments: [" ", "\t", ","])
    func rowNames(separator: String) throws {
        let text = "'from' 'to'\n'1' 2 1\n'2' 3 1\n'3' 4 1".replacing(" ", with: separator)
        #expect(throws: GraphFileError.self) {
            try TopologyGraph(parsing: text.replacing("'", with: "\""))
        }

        let error = try #require(throws: GraphFileError.self) {
            try TopologyGraph(parsing: text.replacing("'", with: ""))
        }
        #expect(error.problem.contains("only numbers the rows"))
    }

    @Test("such a line is also found among links")
    func amongLinks() {
        let text = "0,1\n1,2\nEdgeView([(2, 3), (3, 4)])"
        let error = #expect(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error?.line == 3)
    }

    @Test(
        "a single link is a graph, with unusual names and with attributes",
        arguments: [
            "a b", "a b 5 ms", "a,b,1.5,7", "a,b,fast", "London,Paris,Channel Tunnel",
            "a,b,2020-01-01", "a,b,10,long-haul,up", "map[0:[1] 1:[0]]", "a b {'pos': [1, 2]}",
            "a -> b [delay=5]",
            "New York,Los Angeles,40ms", "us-east,us-west", "(0, 0) (0, 1) {}", "[::1]:80 [::2]:80",
            "00:11:22:33:44:55 gateway", "Frankfurt (Oder),Berlin", "Frankfurt (Od,Halle (Saale)",
            #""a (" "b )""#, "08:00:00,08:15:00", "source,target,kind,note\na,b,fast,built in 1990",
        ])
    func singleLink(text: String) throws {
        #expect(try TopologyGraph(parsing: text).nodeCount == 2)
    }

    @Test("a named format overrules the checks")
    func namedFormat() throws {
        let graph = try TopologyGraph.read("f(a, b), c d", called: nil, format: .edgeList).graph
        #expect(graph.names == ["f(a", "b)"])
    }
}
