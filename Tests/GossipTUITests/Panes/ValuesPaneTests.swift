import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct ValuesPaneTests {
    /// Four nodes and three values: the first is at all nodes, the second at n0 and n3, the third
    /// at n1.
    private static var snapshot: ClusterSnapshot {
        var snapshot = Scene.calm(nodeCount: 4)
        snapshot.valueCount = 3
        snapshot.recentValues = [[0, 1, 2, 3], [0, 3], [1]].enumerated().map { index, holders in
            ValueSpread(
                value: ValueID(index), origin: NodeID(0), acceptedAt: .zero,
                holders: NodeSet(holders.map(NodeID.init)))
        }
        return snapshot
    }

    private static let pane = ValuesPane(snapshot: snapshot, glyphs: .braille)

    @Test func `With a row per node, numbered columns show the values`() {
        #expect(
            drawn(Self.pane, columns: 32, rows: 5).text
                == "    0 1 2\nn0  ■ ■ ·\nn1  ■ · ■\nn2  ■ · ·\nn3  ■ ■ ·")
    }

    @Test func `A node that is down has a flat line, a paused one its sign and its values`() {
        var snapshot = Self.snapshot
        snapshot.nodeStates = [.running, .down, .paused, .running]
        let text = drawn(ValuesPane(snapshot: snapshot, glyphs: .braille), columns: 32, rows: 5)
            .text
        #expect(text.contains("n1⊗ ─ ─ ─\nn2‖ ■ · ·"))
    }

    /// Returns a pane in which all nodes have the values 0 to 30, and the first 8 nodes value 31.
    private static func spreading(nodeCount: Int) -> ValuesPane {
        let holders = { NodeSet((0..<$0).map(NodeID.init)) }
        return ValuesPane(
            snapshot: Scene.calm(nodeCount: nodeCount), glyphs: .braille,
            ranges: [
                HeldRange(values: 0...30, holders: holders(nodeCount)),
                HeldRange(values: 31...31, holders: holders(8)),
            ], node: NodeID(7))
    }

    @Test func `In a small pane, each of 25 nodes has a column`() {
        let pane = Self.spreading(nodeCount: 25)
        let canvas = drawn(pane, columns: 32, rows: 6)
        #expect(
            canvas.text == """
                 value n0   n5   n10  n15  n20
                  0-28 ■■■■■■■■■■■■■■■■■■■■■■■■■
                    29 ■■■■■■■■■■■■■■■■■■■■■■■■■
                    30 ■■■■■■■■■■■■■■■■■■■■■■■■■
                    31 ■■■■■■■■·················
                n7 has {0-31}
                """)
        #expect(pane.value(at: Point(column: 9, row: 4), in: canvas.bounds) == ValueID(31))
        // A value that is on its way has its own colour, and nothing is red.
        #expect(canvas[7, 4].style == .label && canvas[31, 4].style == .faint)
    }

    private static func text(names: [String], holders: Int) -> String {
        var snapshot = Scene.calm(nodeCount: names.count)
        snapshot.names = NodeNames(names)
        let nodes = NodeSet((0..<holders).map(NodeID.init))
        let pane = ValuesPane(
            snapshot: snapshot, glyphs: .braille, ranges: [HeldRange(values: 0...0, holders: nodes)]
        )
        return String(drawn(pane, columns: 44, rows: 3).text.prefix { $0 != "\n" })
    }

    @Test func `Nodes without a row or a numbered column are listed by name`() {
        let names = [
            "MIT", "UTAH", "東京", "CASE", "RAND", "SDC", "SRI", "UCLA", "USC", "NBS", "ARPA", "ETAC",
            "UCSB", "AMES",
        ]
        let endings = [
            (2, " MIT, UTAH"), (3, " MIT, UTAH, 東京"), (7, " MIT, UTAH, 東京, CASE and 3 more"),
            (12, " all but UCSB, AMES"), (14, " all 14 nodes"), (0, " no node"),
        ]
        for (holders, ending) in endings {
            #expect(Self.text(names: names, holders: holders).hasSuffix(ending))
        }
    }

    @Test func `Long names keep the part in which they differ`() {
        let names = (0..<20).map { "gossip-prod-eu-west-\($0).cluster.example.org" }
        #expect(Self.text(names: names, holders: 2).hasSuffix(" west-0, west-1"))
        let alike = (0..<20).map { String(repeating: "x", count: 50) + "\($0)" }
        #expect(Self.text(names: alike, holders: 2).hasSuffix(" 2 of 20 nodes"))
    }

    @Test func `A thousand nodes are counted, and the selected node has its set`() {
        let text = drawn(Self.spreading(nodeCount: 1_000), columns: 32, rows: 8).text
        #expect(text.contains("1,000 nodes") && text.contains(" n0, n1, n2 and 5 more"))
        #expect(text.hasSuffix("n7 has {0-31}"))
    }

    @Test func `A value that no read has shown is lighter`() {
        var snapshot = Self.snapshot
        snapshot.recentValues[1].presumedHolders = NodeSet([NodeID(3)])
        let pane = ValuesPane(snapshot: snapshot, glyphs: .braille, node: NodeID(3))
        let canvas = drawn(pane, columns: 32, rows: 6)
        #expect(canvas.text.hasSuffix("n3  ■ □ ·\nn3 has {0 (1)}"))
        #expect(canvas[8, 5].style == .metric && canvas[10, 5].style == .faint)
        #expect(pane.title.contains("□ inferred"))
    }

    @Test func `The ranges agree with every value under load, a partition and a restart`() {
        var run = WatchedRun(Scenario())
        let commands: [ClusterCommand] = [
            .partition(.majority), .strike(.kill(.nodes(.nodes(NodeSet([NodeID(7)]))))),
            .restart(NodeID(7)), .heal,
        ]
        for (step, command) in commands.enumerated() {
            run.run(until: .zero + .milliseconds(Int64(1_000 + 300 * step)))
            let ranges = run.heldRanges(limit: 5_000)
            let spreads = run.spreads(of: 0..<1_000)
            #expect(ranges.flatMap { Array($0.values) } == spreads.map(\.value.index))
            #expect(
                ranges.flatMap { range in range.values.map { _ in range.holders } }
                    == spreads.map(\.holders))
            // However many ranges there are, the chart gives a selected value a row to itself.
            var snapshot = run.snapshot(newest: 9)
            snapshot.scenario.workload.rate = 0
            let pane = ValuesPane(
                snapshot: snapshot, glyphs: .braille, ranges: ranges,
                selected: ValueID(20), node: NodeID(3))
            let text = drawn(pane, columns: 32, rows: 8).text
            #expect(text.contains("\n    20 ") && text.hasSuffix("}"), "\(text)")
            run.apply(command)
        }
    }

    @Test func `When all nodes are down nobody knows anything`() {
        var snapshot = Self.snapshot
        snapshot.nodeStates = [NodeState](repeating: .down, count: 4)
        for index in 0..<3 { snapshot.recentValues[index] = Scene.spread(of: index, to: 0) }
        let pane = ValuesPane(snapshot: snapshot, glyphs: .braille)
        #expect(
            plain(pane.summary(within: 80))
                == "3 broadcast  all nodes are down  of the newest 3")
        #expect(drawn(pane, columns: 32, rows: 5).text.contains("n0⊗ ─ ─ ─"))
    }

    @Test func `What all live nodes know is known to all that can`() {
        var snapshot = Scene.calm(nodeCount: 4)
        snapshot.valueCount = 1
        snapshot.recentValues = [Scene.spread(of: 0, to: 3)]
        snapshot.nodeStates[3] = .down
        let pane = ValuesPane(snapshot: snapshot, glyphs: .braille)
        #expect(plain(pane.summary(within: 80)).contains("all complete"))
        #expect(drawn(pane, columns: 32, rows: 5)[4, 1].style == .faint)
        snapshot.nodeStates[3] = .paused
        #expect(
            plain(ValuesPane(snapshot: snapshot, glyphs: .braille).summary(within: 80))
                .contains("1 still spreading  "))
    }

    @Test func `When room runs out, older values are merged`() {
        let text = drawn(Self.pane, columns: 10, rows: 3).text
        #expect(text.hasSuffix("0 ■■■■\n  1-2 ▒▒·▒"), "\(text)")
    }

    @Test func `The summary counts incomplete values`() {
        #expect(
            plain(Self.pane.summary(within: 80))
                == "3 broadcast  2 still spreading  of the newest 3")
        var over = Self.snapshot
        over.phase = .finished
        let pane = ValuesPane(snapshot: over, glyphs: .braille)
        #expect(plain(pane.summary(within: 80)).contains("  2 not everywhere  "))
    }
}
