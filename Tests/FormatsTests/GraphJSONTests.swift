import Engine
import Formats
import Testing

@Suite struct GraphJSONTests {
    /// The path a, b, c.
    static let samples = [
        #"{"a": {"port": 1, "neighbors": {"b": {"ms": 2}}}, "b": {"neighbors": ["a", "c"]}, "c": {"peers": ["b"]}}"#,
        #"[{"id": "a", "peers": ["b"]}, {"id": "b", "peers": ["a", "c"]}, {"id": "c", "peers": ["b"]}]"#,
        #"{"a": [["b", 1.5]], "b": [["a", 1.5], ["c", 2]], "c": [["b", 2]]}"#,
        #"{"a": {"a": 0, "b": 1, "c": 0}, "b": {"a": 1, "b": 0, "c": 1}, "c": {"a": 0, "b": 1, "c": 0}}"#,
        #"{"edges": {"a": ["b"], "b": ["a", "c"], "c": ["b"]}}"#,
        #"{"edges": {"e1": ["a", "b"], "e2": ["b", "c"]}}"#,
        #"{"connections": [["a", "b"], ["b", "c"]]}"#,
        #"{"labels": ["a", "b", "c"], "matrix": [[0, 1, 0], [1, 0, 1], [0, 1, 0]]}"#,
        #"{"directed": false, "nodes": [{"id": "a"}, {"id": "b"}, {"id": "c"}], "adjacency": [[{"id": "b"}], [{"id": "c"}], []]}"#,
        #"[{"data": {"id": "a"}}, {"data": {"source": "a", "target": "b"}}, {"data": {"id": "b"}}, {"data": {"id": "c"}}, {"data": {"source": "b", "target": "c"}}]"#,
        #"{"result": {"nodes": [{"mac": "a"}, {"mac": "b"}, {"mac": "c"}], "links": [{"src": "a", "dst": "b"}, {"src": "b", "dst": "c"}]}}"#,
    ]

    @Test(arguments: samples)
    func everyFormGivesTheSamePath(text: String) throws {
        #expect(try GraphFileTests.links(in: text) == "a-b b-c")
        #expect(try TopologyGraph.read(text, called: "f").metadata.warnings.isEmpty)
    }

    @Test(arguments: [
        (
            #"{"directed": true, "elements": {"edges": [{"data": {"source": 0, "target": 1}}]}}"#,
            "0>1"
        ),
        (
            #"{"edges": [{"source": [[0, 0], 0], "target": [[0, 0], 1]}]}"#,
            "((0, 0), 0)-((0, 0), 1)"
        ),
        (#"{"edges": {"a": ["b", "c"], "b": ["c", "a"], "c": ["a", "b"]}}"#, "a-b a-c b-c"),
        ("[[0, 1, 0], [1, 0, 1], [0, 1, 0]]", "0-1 1-2"), ("[[0, 1, 5], [1, 2, 5]]", "0-1 1-2"),
    ])
    func directionsAndNamesAreRead(text: String, links: String) throws {
        #expect(try GraphFileTests.links(in: text) == links)
    }

    @Test(arguments: ["peers", "Neighbors", "adj", "links", "edges", "nodes", "network", "graph"])
    func aNodeMayBeCalledLikeAPartOfAGraph(name: String) throws {
        let forms = [
            #"{"a": {"X": {}, "b": {}}, "b": {"a": {}}, "X": {"a": {}}}"#,
            #"{"a": ["X", "b"], "b": ["a"], "X": ["a"]}"#,
            #"{"X": {"a": {}}, "a": {"b": 1}, "b": {}}"#,
            #"{"a": {"X": {}, "b": {}}, "X": {"a": {}}}"#,
            #"{"a": {"peers": ["X", "b"]}, "b": {"peers": ["a"]}, "X": {"peers": ["a"]}}"#,
            #"{"topology": {"a": {"X": {}, "b": {}}, "b": {"a": {}}, "X": {"a": {}}}}"#,
        ]
        for form in forms {
            let graph = try TopologyGraph(parsing: form.replacing("X", with: name))
            #expect(Set(graph.names) == ["a", "b", name] && graph.linkCount >= 2, "\(form)")
        }
    }

    @Test func nodesThatAreOnlyCountedAreKept() throws {
        #expect(
            try TopologyGraph(parsing: #"{"n": 3, "edges": [[0, 1]]}"#).names == ["0", "1", "2"])
    }

    @Test(arguments: [
        #"[{"name":"a", "nodeId":0, "peers":["b"]}, {"name":"b", "nodeId":1, "peers":["a"]}]"#,
        #"[{"id": 7, "host": "a", "peers": ["b"]}, {"id": 8, "host": "b", "peers": ["a"]}]"#,
        #"{"0": {"name": "a", "peers": ["b"]}, "1": {"name": "b", "peers": ["a"]}}"#,
    ])
    func nodesHaveTheNamesThatTheirNeighboursUse(text: String) throws {
        #expect(try GraphFileTests.links(in: text) == "a-b")
    }

    @Test func rowsThatFitTwoFormatsAreRefused() throws {
        let text = "[[1, 2], [2, 3], [3, 0], [0, 1]]"
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error.problem.contains("edge-list' or '--topology-format neighbor-list'"))
        #expect(try TopologyGraph.read(text, called: "f", format: .edgeList).graph.linkCount == 4)
        let chosen = try TopologyGraph.read(text, called: "f", format: .neighborList)
        #expect(chosen.graph.linkCount == 8 && chosen.metadata.warnings.isEmpty)
    }

    @Test func theAdviceOnADoubtfulSquareNamesOnlyAFormatThatReadsIt() throws {
        let text = "[[1, 2, 3, 4], [5, 6, 7, 8], [2, 3, 4, 5], [9, 8, 7, 6]]"
        let error = try #require(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error.problem.contains("'--topology-format matrix'"))
        #expect(!error.problem.contains("edge-list"))
        #expect(try TopologyGraph.read(text, called: "f", format: .matrix).graph.nodeCount == 4)
    }

    @Test func theUserCanSayThatEveryKeyIsANeighbor() throws {
        let text = #"{"a": {"b": 1}, "c": {"b": 2}}"#
        let error = #expect(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error?.problem.contains("'--topology-format neighbor-list'") == true)
        let graph = try TopologyGraph.read(text, called: "f", format: .neighborList).graph
        #expect(graph.names == ["a", "c", "b"])
    }

    @Test(arguments: [
        #"{"a": {"port": 1}, "b": {"port": 2}}"#, #"{"source": ["a"], "target": ["b"]}"#,
        #"{"routers": ["a", "b"], "cables": [["a", "b"]]}"#,
    ])
    func theKeysOfAnotherProgramDoNotBecomeNodes(text: String) {
        #expect(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
    }

    @Test func locationsAndNumbersOfLinksAreKept() throws {
        let text = """
            {"nodes": [{"id": "a", "location": {"latitude": 50, "longitude": 8}}, {"id": "b"}],
             "links": [{"source": "a", "target": "b", "type": "wifi", "rtt": 12.5}]}
            """
        let metadata = try TopologyGraph.read(text, called: "f").metadata
        #expect(metadata.locations == [TopologyGraph.Position(x: 8, y: 50), nil])
        #expect(
            metadata.linkAttributes.map { [$0.name] + $0.values.map(\.text) } == [["rtt", "12.5"]])
    }
}
