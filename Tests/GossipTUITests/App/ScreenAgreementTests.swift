import Drawing
import Engine
import TestSupport
import Testing

@testable import Formats
@testable import GossipTUI

/// Single moments at which the panes of a screen could easily contradict each other.
struct ScreenAgreementTests {
    private static let halves = "cut n0-n9|n10-n24"
    private static let cutGrid = "gossip-mode push@1.4 \(halves)@1.4 broadcast n12@1.4"
    private static let cutHeap =
        "heap@1.29 broadcast n0@1.29 gossip-mode push@1.9 "
        + "cut n1,n3-n4,n7-n10,n15-n22|n0,n2,n5-n6,n11-n14,n23-n24@1.9 broadcast n19@1.9"

    private static func player(
        _ line: String, in scenario: Scenario = .interactiveDefault.withoutAntiEntropy,
        rows: Int = 40
    ) throws -> Player {
        Player(
            ClusterRun(try Session(commandText: line, in: scenario)),
            columns: rows == 24 ? 80 : 120,
            rows: rows)
    }

    @Test(arguments: [
        ("\(cutHeap) heal@3.69 end@4.33", "before cut 400 ms"),
        ("\(halves)@0.66 end@0.7", "a message already under way still arrives"),
        ("cut n0-n9>n10-n24@1.4 broadcast n12@1.4 end@2", "only from n0-n9 to n10-n24"),
        (
            "\(cutHeap) end@5.6",
            "12 of 15 right 0 of 10 The flood also misses 3 nodes on the origin's side"
        ),
        (
            cutHeap.replacing("gossip-mode push@1.9 ", with: "") + " end@3",
            "12 of 15 right 0 of 10 The flood also misses 3 nodes on the origin's side"
        ),
        ("cut n0-n9|*@1.4 end@4", "between 11 sides"),
        ("batch-interval 20ms@1 heap@3 end@5", "the heap 4 (up to 5 from other nodes)."),
    ])
    func `The answer follows from the state of the values`(line: String, words: String) throws {
        let text = try Self.player(line).text(of: .changeSummary)
        #expect(text.contains(words))
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            (
                "\(cutHeap) heal@8 batch-interval 20ms@9 end@14",
                #"same values without batches max [45]\d\d ms [^+]* max 5\d\d ms"#
            ),
            ("origin=n0 heap@0.8 broadcast n0@0.8 rate 0@5 end@6", "heap, 6 values max 500 ms"),
            ("loss 0.3@1 heap@4 broadcast n0@4 end@15", "grid .*missing.* heap.* missing"),
            ("batch-interval 50ms@2 latency 10@2 end@5", "100 ms links.* 10 ms"),
            ("heap@8.2 end@20", "on the grid max 800 ms.* heap, .* max 500 ms"),
            ("\(cutGrid) heal@1.45 end@3", "since cut max 700 ms, 2 deliveries late"),
        ])
    func `Each histogram has the maximum of its own values`(line: String, pattern: String) throws {
        let text = try Self.player(line).text(of: .latency)
        #expect(text.contains(try Regex(pattern)), "\(text)")
    }

    @Test func `The messages of a partition are counted while it lasts`() throws {
        var player = try Self.player("\(Self.cutGrid) end@30")
        let cost = try #require(
            player.state.run.cluster.snapshot.valueOnceSpread(.messagesPerValue))
        #expect(cost == player.clusters.first.report.traffic.messagesPerBroadcast)
        player.state.run.views.current = .statistics
        #expect(abs(cost - 78.5) < 0.05)
        #expect(try player.text(of: .traffic).contains("\(cost.asMessageCount) messages per value"))
    }

    @Test(.needsOptimizedEngine)
    func `The periods add up to the report`() throws {
        let line = "engine=4 latency 50@5 latency 200@10 latency 100@15 end@30"
        let run = try Self.player(line, in: NamedScenario.maelstromGrid.scenario).clusters.first
        let periods = run.stretches.map(\.statistics)
        #expect(periods.map(\.traffic.serverSendCount).reduce(0, +) == 56_504)
        #expect(
            periods.map(\.deliveryLatencies.count).reduce(0, +)
                == run.report.deliveryLatencies.count)
    }

    @Test func `Under load, each recent value is on one side of a partition`() throws {
        let player = try Self.player(
            "\(Self.halves)@2 end@5", in: NamedScenario.maelstromGrid.scenario, rows: 24)
        let dots = try RasterReading(player).holders
        let sides = [0..<10, 10..<25].map { Set($0) }
        #expect(dots.values.allSatisfy { holders in sides.contains(where: holders.isSubset) })
        #expect(sides.contains(where: dots.values.contains))
        for side in sides {
            #expect(dots.values.contains { !$0.isEmpty && $0.isSubset(of: side) })
        }
    }

    @Test(.needsOptimizedEngine)
    func `In a large cluster too, the values of a cut are left out`() throws {
        var scenario = Scenario.interactiveDefault.withoutAntiEntropy
        scenario.nodeCount = 500
        var player = Player(scenario)
        player.state.run.exploration.enablesAntiEntropyAtFault = true
        for (key, tenths) in [("t", 50), ("p", 30), ("p", 120), ("i", 20)] as [(Key, Int)] {
            player.press(key)
            player.wait(tenths)
        }
        let text = try player.text(of: .latency)
        #expect(
            text.contains("same values without batches max") && !text.contains("late "), "\(text)")
    }

    @Test(.needsOptimizedEngine)
    func `Batches wait for the value in flight, also while the clock is paused`() throws {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.wait(10)
        for key: Key in [" ", "i"] { player.press(key) }
        #expect(try player.lines(of: .latency)[1].hasSuffix("max 800 ms"))
    }

    @Test func `Topologies that the nodes ignore are not compared`() {
        var scenario = Scenario.interactiveDefault
        scenario.broadcastProtocol = .rumor()
        var player = Player(scenario)
        player.wait(10)
        player.press("t")
        #expect(
            player.state.run.cluster.snapshot.topology == .heap
                && player.state.run.cluster.comparison == nil)
    }

    @Test(.needsOptimizedEngine)
    func `The parts of a cost add up`() throws {
        let player = try Self.player("end@40", in: NamedScenario.blogHeapBatched.scenario)
        let cost = try #require(OperationCost(player.state.run.cluster.snapshot))
        #expect(cost.text == "15.9")
        let text = drawn(
            TrafficPane(snapshot: player.state.run.cluster.snapshot), columns: 80, rows: 5
        ).text
        #expect(text.contains("█ 7.1 useful  ▒ 2.8 redundant  ░ 5.9 empty  · 0.1 undelivered"))
    }

    @Test(.needsOptimizedEngine)
    func `The statistics have a line on the article's figure`() throws {
        var player = Player(NamedScenario.maelstromGrid.scenario)
        for key: Key in ["t", "i", .escape] { player.press(key) }
        player.play(for: 5_000)
        #expect(try player.text(of: .statistics).contains("article: 16"))
    }

    @Test func `A cut between a list and all nodes says that it isolates each`() {
        var player = Player()
        player.type("cut n3|*")
        #expect(player.state.notice.text?.contains("isolates") == false)
        player.type("cut n0-n9|*")
        #expect(
            player.state.notice.text?.hasSuffix(
                "each of 10 nodes; for two sides, write 'partition n0-n9'") == true)
    }

    @Test func `A round that a cut interrupts is not scored`() throws {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.type("race heap")
        player.clusters.startRaceValue(at: NodeID(11))
        player.play(to: player.now + .milliseconds(20))
        player.press("p")
        player.play(to: player.now + .seconds(1))
        let text = render(player.state).text
        #expect(text.contains("not counted") && !text.contains("first!"), "\(text)")
    }
}
