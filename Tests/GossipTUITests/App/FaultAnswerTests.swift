import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The answer to each kind of fault, in examples. `RandomFaultsTests` checks its figures.
struct FaultAnswerTests {
    private func player(_ options: String, _ line: String) throws -> Player {
        try Player(options: options, doing: line)
    }

    private func expect(_ phrases: String..., in player: Player) throws {
        let text = try player.text(of: .changeSummary)
        for phrase in phrases { #expect(text.contains(phrase), "\(text)") }
    }

    @Test func `The partition of the nemesis has a curve, which stays after the repair`() throws {
        var player = try Player(options: "--preset blog-fault-tolerant")
        player.play(for: 16_500)
        try expect(
            "partition healed after 16.2 s", "missing values: 89 now",
            "72 values are missing at n4, and 17 at each of n0-n3", "Gossip will bring them",
            in: player)
        #expect(!ScreenLayout(player.state).isVisible(.statistics))

        player.play(for: 20_000)
        try expect(
            "partition healed after 16.2 s", "missing values: none now",
            "72 values were late at n4",
            "Gossip brought them, finishing 631 ms after the healing", in: player)
        let curve = try #require(player.comparison?.change.faults?.curve)
        #expect(curve.hasEnded && curve.samples.map(\.count).max() == 89)
    }

    @Test func `Without the answer, no small latency heads the pane while values wait`() throws {
        var player = try Player(options: "--preset blog-fault-tolerant")
        player.play(for: 16_500)
        player.press(.escape)
        let text = try player.text(of: .statistics)
        #expect(text.contains("missing values") && !text.contains(" ms"), "\(text)")
    }

    @Test func `A node that gossip reaches before the flood would is not late`() throws {
        let player = try player(
            "--topology line --gossip-mode push --gossip-interval 100ms --rate 0",
            "cut n20|n21@0.5 broadcast n0@1 end@2")
        try expect("link n20|n21 cut for 1.5 s", "No harm so far", in: player)
        #expect(player.orangeNodes.isEmpty && !render(player.state).text.contains("Repaired"))
    }

    @Test(.needsOptimizedEngine, arguments: ["--protocol rumor", "--latency-dist uniform"])
    func `A tiny delay makes no value late that is slow by chance`(options: String) throws {
        let player = try player("\(options) --rate 20", "clog 1ms n0|n1@1 heal@1.1 end@12")
        #expect(try #require(player.comparison?.change.faults).episode.late.values.isEmpty)
    }

    @Test func `A value that dies out by itself is not blamed on a fault`() throws {
        let player = try player(
            "--protocol infect-and-die --gossip-mode none --rate 20",
            "duplicate 0.01 n0|n1@1 heal@1.1 end@10")
        try expect("No fault is to blame", in: player)
    }

    @Test(.needsOptimizedEngine)
    func `The curve leaves out the values that a rumour misses by itself`() throws {
        let player = try player(
            "--protocol rumor --gossip-mode none --rate 10", "pause n24@3 resume@4 end@12")
        let faults = try #require(player.comparison?.change.faults)
        let count = try #require(faults.curve.samples.last).count
        try expect(" now, \(count) due to faults", "Most of them met no fault", in: player)
    }

    @Test func `The timely deliveries of a value that a cut surprises are in the histogram`() throws
    {
        let player = try player("--rate 0", "broadcast n0@1 partition n20-n24@1.05 end@3")
        let since = try #require(player.comparison?.measuredSides?.changed)
        #expect(since.deliveries.count == 19 && since.backlog.missing.deliveryCount == 5)
    }

    @Test func `A crash has a before and after, and gossip's messages are named`() throws {
        let player = try player(
            "--topology heap --rest 250ms --gossip-mode none",
            "gossip-mode push@2 kill n24@2 end@6")
        try expect("n24 down for 4.0 s", "before crash 500 ms", "since crash 600 ms", in: player)

        let cost = try #require(player.state.run.cluster.snapshot.statistics.valueCost)
        let share = "\(cost.gossipCount.asMessageCount) of them gossip"
        #expect(render(player.state).text.contains(share))
        #expect((45...50).contains(cost.messageCount - cost.gossipCount))
    }

    @Test(arguments: [
        ("pause n3@1 broadcast n0@1 end@3", "is missing at n3", "end of the pause will bring"),
        ("pause n3@1 broadcast n0@1 resume@3 end@5", "n3 resumed after 2.0 s", "Delayed messages"),
        ("cut n1>n0@1 broadcast n1@1 end@3", "link n1>n0 cut", "detours brought"),
        ("kill n3@1 restart@2 end@4", "is missing at n3", "gossip-mode push"),
        ("duplicate 0.5 *|*@1 broadcast n0@1 heal@3 end@4", "ended after 2.0 s", "did no harm"),
        ("cut n0|*@1 broadcast n0@1 kill n0@2 end@3", "n0 down", "missing values: 1 now"),
        ("kill n3,n4,n5@1 restart@3 end@4", "3 nodes restarted empty after 2.0 s", "1 now"),
        ("loss 10%@1 loss 50% n1|n3@2 loss 40%@3 heal@4 end@5", "40 % loss for", "missing"),
        ("gossip-mode push@1 loss 100%@1 broadcast n0@1 end@3", "100 % loss", "nce the loss ends"),
        ("partition n3@1 broadcast n0@1 heal@3 pause n9@50 resume@51 end@52", "after 1.0 s", "n3"),
        ("loss 1 n0>*@1 broadcast n0@1 kill n0@2 end@3", "at 24 nodes", "lost for good"),
    ])
    func `The answer says what will become of a value`(line: String, fact: String, fate: String)
        throws
    {
        try expect(fact, fate, in: player("--rate 0 --gossip-mode none", line))
    }

    @Test(arguments: [
        ("", "kill n3@1 kill n0-n2@4 restart@6 end@8", "push would help"),
        ("", "pause n5@2 kill n5@3 restart n5@4 end@5", "After the pause, :gossip-mode push"),
        ("--gossip-peers neighbors", "cut n3|n4@1 end@5", "after healing, :gossip-mode push"),
    ])
    func `The advice on gossip names its limits`(options: String, line: String, advice: String)
        throws
    {
        let player = try Player(
            options: "--topology line --node-count 8 --rate 10 --gossip-mode none \(options)",
            doing: line, columns: 80, rows: 24)
        try expect(advice, in: player)
    }

    @Test(arguments: [("", "never heals"), (" for 9s", "fter healing")])
    func `A healing is promised only if it can come`(length: String, prospect: String) throws {
        let base = try Player(options: "--rate 10 --gossip-mode push").clusters.first.scenario
        let fault = ["--fault", "partition n0-n4 at 1s\(length)"]
        var player = Player(
            try ScenarioOptions.parse(reading: fault).given.interactiveScenario(base: base))
        player.play(for: 3_000)
        try expect(prospect, in: player)

        // A cut that the user can heal changes nothing about the scenario's.
        player.type("cut n20|n21")
        player.play(for: 1_000)
        try expect(prospect, in: player)
        player.press("p")
        #expect(player.state.notice.text?.hasSuffix("stays for good") == length.isEmpty)
    }

    @Test func `A value that no node has any more was lost in the crash, not at a cut`() throws {
        let player = try player(
            "--rate 0 --gossip-mode push",
            "partition n0@1 broadcast n0@2 kill n0@3 restart@4 heal@4.5 end@9")
        try expect("lost for good", in: player)
        #expect(player.state.run.cluster.snapshot.missingEntries.map(\.state) == [.lost(.down)])
    }

    @Test func `A pause of all nodes is not called harmless`() throws {
        let line = "pause n0-n24@1"
        try expect("No node is running", in: player("--rate 0", "\(line) end@2"))
        let text = try player("--rate 0", "\(line) resume@2 end@3").text(of: .changeSummary)
        #expect(text.contains("none was late") && !text.contains("harm"), "\(text)")
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            ("plumtree --gossip-mode push", "pause n24@2 resume@2.001 end@15", "takes longer"),
            ("plumtree", "pause n24@2 resume@2.001 end@3", "n24 resumed after 1 ms"),
            ("rumor --gossip-mode none", "kill n3@2 end@5", "even without faults"),
        ])
    func `The answer tells what the protocol does by itself`(
        name: String, line: String, fact: String
    ) throws {
        try expect(fact, in: player("--rate 10 --protocol \(name)", line))
    }

    @Test func `A low histogram names both kinds of delivery in its extra column`() throws {
        let player = try Player(
            options: "--topology heap --rate 20 --gossip-mode push", doing: "loss 30%@2 end@7",
            columns: 80, rows: 24)
        #expect(try player.text(of: .latency).hasSuffix("ms late+miss"))
    }

    @Test func `A cut that outlasts a partition keeps its start`() throws {
        var scenario = try Player(options: "--rate 4").clusters.first.scenario
        let faults = ["--fault", "cut n0|n1 at 1s", "--fault", "partition n0-n9 at 2s for 1s"]
        scenario = try ScenarioOptions.parse(reading: faults).given.interactiveScenario(
            base: scenario)
        var player = Player(scenario, columns: 160, rows: 50)
        player.play(to: .zero + .milliseconds(2_500))
        try expect("link n0|n1 cut for 1.5 s, partitioned for 0.5 s", in: player)
        player.play(to: .zero + .seconds(4))
        try expect("link n0|n1 cut for 3.0 s", in: player)
    }

    @Test func `A cut that began during a partition has its own age`() throws {
        let base = try Player(options: "--rate 4").clusters.first.scenario
        let fault = ["--fault", "partition n0-n4 at 1s for 3s"]
        var player = Player(
            try ScenarioOptions.parse(reading: fault).given.interactiveScenario(base: base),
            columns: 160, rows: 50)
        player.play(to: .zero + .seconds(2))
        player.type("cut n20|n21")
        player.play(to: .zero + .seconds(3))
        #expect(!render(player.state).text.contains("heals the cut"))
        player.play(to: .zero + .seconds(5))
        try expect("link n20|n21 cut for 3.0 s", in: player)
    }

    @Test func `A narrow title does not give several faults the age of the oldest`() throws {
        let player = try Player(
            options: "--rate 0", doing: "kill n14@1 loss 20%@2 pause n15@3 end@4", columns: 80,
            rows: 24)
        try expect("3 faults for up to 3.0 s", in: player)
    }

    @Test func `A harmless fault is not named as the cause of what another has done`() throws {
        let player = try player(
            "--rate 0 --gossip-mode push", "pause n20@1 clog 1ms n1|n2@1 broadcast n0@1 end@3")
        try expect("is missing at n20", "The end of the pause will bring it", in: player)
        #expect(try !player.text(of: .changeSummary).contains("take longer"))
    }

    @Test(arguments: ["pause n24", "partition n24"])
    func `A node does not miss a value that the flood has yet to bring near`(fault: String) throws {
        let player = try player(
            "--topology line --rate 0 --gossip-mode none", "\(fault)@3 broadcast n0@3 end@4")
        #expect(player.state.run.cluster.snapshot.missingEntries.isEmpty)
    }

    @Test func `A narrow title does not blame the last of several faults`() throws {
        let line = "kill n4@1 loss 20%@1.5 restart@2 loss 0@3 end@4"
        let player = try Player(options: "--rate 0", doing: line, columns: 80, rows: 24)
        try expect("2 faults ended after 2.0 s", in: player)
    }

    @Test func `A low pane still says that nothing repairs a loss`() throws {
        let player = try Player(
            options: "--rate 0 --gossip-mode none", doing: "kill n0@2 restart@3 end@4", columns: 80,
            rows: 24)
        try expect("n0 back empty after 1.0 s", "missing at n0. Nothing repairs that.", in: player)
    }

    @Test func `The parts of the wait add up to the bar`() throws {
        var player = try Player(options: "")
        for (wait, key): (Int, Key) in [(950, "t"), (650, "p"), (600, "p")] {
            player.play(for: wait)
            player.press(key)
        }
        player.play(for: 4_000)

        let text = try player.text(of: .changeSummary).replacing(/(\d),(\d)/) { "\($0.1)\($0.2)" }
        let bar = try #require(text.firstMatch(of: /since cut (\d+) ms/), "\(text)")
        let parts = try #require(
            text.firstMatch(of: /(\d+) ms until the healing, and (\d+) ms more/), "\(text)")
        let wait = try #require(Int(parts.1))
        let rest = try #require(Int(parts.2))
        let total = try #require(Int(bar.1))
        #expect(wait + rest == total)
    }

    @Test(.needsOptimizedEngine)
    func `A repair has both of its words on the map, or neither`() throws {
        for seed in 0..<6 {
            var player = try Player(options: "--node-count 100 --seed \(seed)")
            for key: Key in ["t", "p", "p"] {
                player.play(for: 900)
                player.press(key)
            }
            for _ in 0..<8 {
                player.play(for: 150)
                let canvas = render(player.state)
                let marks = (0..<canvas.rows).flatMap(canvas.row).filter { $0.style == .crossing }
                let words = String(String.UnicodeScalarView(marks.map(\.glyph)))
                #expect(words.contains("from") == words.contains("to"), "\(canvas.text)")
            }
        }
    }

    @Test(.needsOptimizedEngine)
    func `A run that is over suggests no command`() throws {
        var player = try player("--preset maelstrom-grid", "partition n0-n9@2 heal@4 end@5")
        #expect(render(player.state).text.contains(":gossip-mode push"))

        player.play(for: 60_000)
        #expect(!render(player.state).text.contains(":gossip-mode"))
        try expect("Nothing repaired that", in: player)
    }

    @Test func `A fault of the user's that is over does not keep a judged run from restarting`()
        throws
    {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.faults = [ScheduledFault(.partition(.one), from: .milliseconds(500))]
        var player = Player(scenario)
        player.type("kill n1")
        player.type("restart")
        player.play(for: 700)
        try #require(player.state.run.cluster.snapshot.isPartitioned)
        player.press("t")
        #expect(player.state.run.cluster.hasPreviousRun)
    }
}
