import ArgumentParser
import Engine
import JSON
import TestSupport
import Testing

@testable import Formats

struct TopologyOptionTests {
    /// A ring of five with awkward names.
    private static let named = "graph:net:New%20York/7/Zürich/all/x=Oslo:0-1/0-4/1-2/2-3/3-4"
    /// A path whose names look like other positions.
    private static let shifted = "graph:net:n3/n1/n2/one:0-1/1-2/2-3"

    private func scenario(_ topology: String, _ more: String...) throws -> Scenario {
        try ScenarioOptions.parse(reading: ["--topology", topology] + more).scenario(
            base: .dashboardBase)
    }

    private func refusal(_ body: () throws -> Any) -> String {
        let error = #expect(throws: (any Error).self) { try body() }
        return error.map { "\($0)" } ?? ""
    }

    @Test(arguments: [
        ("grid+n24-n0+n4-n20", "grid + 2 links", 25), ("watts-strogatz:6", "small-world:6:0.1", 25),
        ("ring=9+node+n0-n9~n3", "ring + 1 node - 1 node + 1 link", 9),
        ("heap~n0>n1", "heap - 1 link", 25), ("grid+n0-n24~n24-n0", "grid", 25),
        ("grid=25+n0-n24+n4-n20+n2-n22+node+n12-n25~n25", "grid + 3 links", 25),
        ("grid=25+n0-n24~n0-n1~n0", "grid - 1 node", 24),
        ("graph:a/path.dot:3:0-1/1>2+node", "path + 1 node", 4),
    ])
    func aTopologyIsReadAndWritten(text: String, title: String, nodeCount: Int) throws {
        let scenario = try scenario(text, "--time-limit", "1")
        #expect(scenario.topology.title == title && scenario.nodeCount == nodeCount)
        #expect(scenario.topology.neighbors(nodeCount: nodeCount).count == nodeCount)
        #expect(try ClusterTopology.parse(scenario.topology.text) == scenario.topology)
        #expect(try Scenario(scenario.json) == scenario)
    }

    @Test(
        arguments: LongTests.sample(
            [
                ("small-world:3", "an even number from 2 to 100"), ("torus:2", "write torus"),
                ("geometric:nan", "from 0.0001 to 1.5"), ("grid:5", "grid has no parameters"),
                ("toros", "did you mean 'torus'?"), ("grid+n0-n30", "'--node-count' 31 or more"),
                ("grid+node", "grid=25+node"), ("grid=4~n1+n1-n2", "n1, which is not in the graph"),
                ("grid+n1", "is not an edit"), ("line=1~n0", "must leave 1 to"),
                ("graph:a:2:0-2", "from 0 to 1"), ("no/such.dot", "no/such.dot"),
            ], oneIn: 3))
    func aMistakeIsExplained(text: String, advice: String) {
        let message = refusal { try scenario(text) }
        #expect(message.contains(advice), "\(message)")
    }

    @Test func aGraphSetsTheNumberOfNodes() throws {
        #expect(try scenario(Self.named, "--node-count", "5").nodeCount == 5)
        let message = refusal { try scenario(Self.named, "--node-count", "6") }
        #expect(message.contains("has 5 nodes, not 6"))
    }

    @Test(arguments: [
        (#"cut "New York"|7 at 7"#, "cut n0|n1 at 7s"),
        ("kill Zürich,Oslo at 2s", "kill n2,n4 at 2s"),
        ("kill 'all' at 2s", "kill n3 at 2s"), ("kill all at 2s", "kill * at 2s"),
        ("clog 7 ms 7>x at 2s", "clog 7ms n1>n4 at 2s"), ("pause n3 at 2s", "pause n3 at 2s"),
    ])
    func faultsTakeNames(text: String, numbered: String) throws {
        let faults = try scenario(Self.named, "--fault", text).faults
        #expect(try faults == scenario("grid", "--fault", numbered).faults)
    }

    @Test func aNameBeatsAPositionAndIsStoredAsAName() throws {
        let scenario = try scenario(
            Self.shifted, "--fault", "kill 'n3'-n2 at 1s", "--fault",
            "pause 'one' at 2s", "--time-limit", "5")
        #expect(scenario.faults.map(\.description) == ["kill n0-n2 at 1s", "pause n3 at 2s"])
        #expect(try Scenario(scenario.json) == scenario)
        let message = refusal { try self.scenario(Self.shifted, "--fault", "kill n0 at 1s") }
        #expect(message.contains("there is no node 'n0'"))
    }

    @Test(arguments: [
        ("grid", "link n0 n24@1 link n4 n20@2 unlink n0 n24@3 unlink n1>n0@4"),
        ("random-regular:4", "torus@1 unlink n0 n1@2 small-world:4:0.5@3"),
        ("grid=25~n7", "link n8 n24@1 kill n8@2 broadcast n24@3"),
        (shifted, "link n3 %6Fne@1 cut n3|n1@2"),
        ("ring", "graph:g:25:0-1@1 link n1 n2@2"),
    ])
    func aSessionKeepsItsEdits(topology: String, commands: String) throws {
        let start = try scenario(topology, "--seed", "3")
        let session = try Session(commandText: commands + " end@5", in: start)
        #expect(session.arguments?.suffix(2) == ["--do", commands + " end@5"])
        let history = session.history
        let stored = Session(scenario: start, entries: history.entries, end: history.end)
        let read = try Session(stored.json(with: history.run.report))
        #expect(
            read.scenario == start && read.history.run.report.digest == history.run.report.digest)
    }

    @Test func anEditThatUndoesAnotherCancelsIt() throws {
        let ends = (NodeID(24), NodeID(0))
        let linked = try Scenario().editing(link: ends, isPresent: true)
        #expect(linked.topology.name == "grid+n0-n24" && linked.topology.outline == .square)
        #expect(try CommandEffect(line: "unlink n0|n24", in: linked) == .edit(Scenario()))
        #expect(refusal { try CommandEffect(line: "link n0 n24", in: linked) }.contains("already"))
    }

    @Test func nodesChangeOnlyAtTheStart() throws {
        let session = try Session(commandText: "remove-node n7@0 add-node n8@0", in: .dashboardBase)
        #expect(session.scenario.topology.name == "grid=25~n7+node+n8-n25")
        #expect(session.scenario.topology.neighbors(nodeCount: 25)[24] == [NodeID(7)])
        let message = refusal { try Session(commandText: "add-node n8@1", in: .dashboardBase) }
        #expect(message.contains("--topology grid=25+node+n8-n25"))
    }

    @Test func aGraphThatIsNotConnectedGetsAWarning() throws {
        #expect(try scenario("line~n3-n4").topologyWarnings.first?.contains("2 parts") == true)
        #expect(try scenario("line~n3>n4").topologyWarnings.first?.contains("one-way") == true)
        #expect(try scenario("ring~n3-n4").topologyWarnings.isEmpty)
    }

    @Test(arguments: [
        ("grid~n0-n24", "'~n0-n24' has no effect on grid of 25 nodes: n0 has links only to n1 n5"),
        ("grid+n0-n1", "the link exists, and '~n0-n1' would remove it"),
        ("heap~n1>n0", "n1 has links only to n3 n4"),
        ("ring+n0-n9+n0-n9~n0-n5", "would remove it; 1 more edit has no effect"),
        ("line=4~n0+node+n1-n4~n2-n4", "on line: n2 has links only to n1 n3"),
        ("small-world:2:0~n0-n2", "of 25 nodes with seed 42: n0 has links only to n1 n24"),
    ])
    func anEditWithoutEffectGetsAWarning(topology: String, ending: String) throws {
        #expect(try scenario(topology).topologyWarnings.first?.hasSuffix(ending) == true)
    }

    @Test(arguments: ["grid", "heap+n0-n1", "grid~n0-n1+n0-n1", "grid=25~n7+node+n8-n25"])
    func editsWithAnEffectGetNoWarning(topology: String) throws {
        #expect(try scenario(topology).editWarning == nil)
    }

    @Test func anyGraphSurvivesAsOneWord() throws {
        var random = RandomStream(seed: 1, purpose: .node)
        let pieces = [
            "a", "1", " ", "%41", "/", ":", "=", "+", "~", "@", ",", "é", "\u{301}", "\u{1B}",
        ]
        for _ in 0..<100 {
            let count = 1 + random.integer(below: 5)
            let text = { (0..<3).map { _ in pieces[random.integer(below: pieces.count)] }.joined() }
            var graph = TopologyGraph(neighbors: [], names: (0..<count).map { text() + "\($0)" })
            graph.labels = (0..<count).map { $0 == 1 ? nil : text() }
            let name = text()
            graph.positions = (0..<count).map { $0 == 0 ? nil : .init(x: -1e-7, y: 1e20) }
            for _ in 0..<count {
                var list = (0..<count).filter { _ in random.coin() }.map(NodeID.init)
                random.shuffle(&list)
                graph.neighbors.append(list)
            }
            let topology = ClusterTopology(graph, name: name)
            #expect(try ClusterTopology.parse(topology.text) == topology)
            #expect(!topology.text.contains { " @,".contains($0) })
            #expect(!topology.nodeNames.list.joined().unicodeScalars.contains("\u{1B}"))
        }
    }

    @Test func noTextCrashesTheParser() {
        var random = RandomStream(seed: 2, purpose: .node)
        let starts = ["grid", "ring=3", "regular:", "geometric:", "graph:g:3:", "graph:g:a/b:0-1"]
        let pieces = [
            "+", "~", "n0", "n1", "+n0-n2", "~n1", "+node", "-", ">", ":", "=", "/", "2", "0.5",
            "%",
            "n99999999999", "+n1-n9223372036854775807",
        ]
        var readCount = 0
        for _ in 0..<600 {
            let rest = (0..<random.integer(below: 4)).map { _ in random.integer(below: pieces.count)
            }
            let text =
                starts[random.integer(below: starts.count)] + rest.map { pieces[$0] }.joined()
            guard let topology = try? ClusterTopology.parse(text) else { continue }
            readCount += 1
            let count = topology.nodeCounts.lowerBound
            #expect(topology.neighbors(nodeCount: count).count == count, "\(text)")
        }
        #expect(readCount > 50)
    }
}
