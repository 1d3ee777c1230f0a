import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

extension Player {
    fileprivate var notice: String { state.notice.text ?? "" }
    fileprivate var snapshot: ClusterSnapshot { state.run.cluster.snapshot }
    fileprivate var screen: String { render(state).text }

    /// The command at the end of the notice, without its colon.
    fileprivate var suggestion: String? {
        notice.firstMatch(of: /\s:([a-z][^:]*)$/).map { String($0.1) }
    }

    /// The nodes that are not on the side of n0.
    fileprivate var cutOffNodes: [Int] { snapshot.sides.indices.filter { snapshot.sides[$0] != 0 } }
}

/// Tasks of a user who has only the screen and the help.
struct ExploringTests {
    // MARK: Partitions

    @Test(arguments: [
        "isolate n3,n4", "isolate", "cut n3,n4", "cut n3 n4", "cut off 3 and 4", "partition 3 4",
        "partiton n3, n4", "cut n3,n4|*",
    ])
    func `Each attempt to cut two nodes off leads to a line that does`(line: String) throws {
        var player = try Player(options: "")
        player.type(line)
        #expect(!player.notice.contains("partitioned"))
        let suggestion = try #require(
            player.suggestion ?? player.notice.firstMatch(of: /write '(.*)'/).map { String($0.1) })

        player.type(suggestion)
        #expect(player.cutOffNodes == [3, 4] && player.snapshot.isPartitioned, "\(suggestion)")
    }

    @Test(arguments: ["latency n0|n1 1s", "delay n0|n1 1s", "lag 1s n0|n1"])
    func `An attempt to slow one link down leads to a clog`(line: String) throws {
        var player = try Player(options: "")
        player.type(line)
        #expect(player.suggestion == "clog 1s n0|n1")
    }

    @Test func `Two nodes are disconnected from each other, and not from the rest`() throws {
        var player = try Player(options: "")
        player.type("disconnect n1 n2")
        #expect(player.suggestion == "cut n1 n2")
    }

    @Test(arguments: ["gossip 2s", "add 3 nodes", "remove 3 nodes"])
    func `A guessed command gets no example that ignores the arguments`(line: String) throws {
        var player = try Player(options: "")
        player.type(line)
        #expect(player.notice.hasPrefix("there is no command") && player.suggestion == nil)
    }

    @Test func `After t, u names the key that goes back`() throws {
        var player = try Player(options: "")
        player.press("t")
        player.press("u")
        #expect(player.notice.hasSuffix("T goes back to grid"))
    }

    @Test(arguments: [
        "star", "latency 300", "batch-interval 50ms", "gossip-mode none", "cut n1|n2",
    ])
    func `After a change, u names the command that takes back only that`(line: String) throws {
        var player = try Player(options: "--gossip-mode push")
        player.type("heap")
        let before = player.snapshot.scenario
        player.type(line)
        player.press("u")

        player.type(try #require(player.suggestion, "\(player.notice)"))
        let after = player.snapshot.scenario
        #expect(after.topology == .heap && after.network == before.network)
        #expect(after.broadcastProtocol == before.broadcastProtocol)
        #expect(player.snapshot.faults.isEmpty)
    }

    @Test func `A partition of chosen nodes is a cut, which p heals`() throws {
        var player = try Player(options: "")
        player.press("C")
        #expect(player.screen.contains("or type :partition n3,n4"))
        player.type("partition n3,n4")
        #expect(player.snapshot.faults.map(\.description) == ["cut n3-n4|n0-n2,n5-n24"])
        #expect(player.screen.contains("p heal "))
        player.press("p")
        #expect(player.snapshot.blockedLinks.isEmpty)
    }

    @Test(arguments: ["n0-n24", "*", "20%", "n25", "n3,n99", "minority"])
    func `A partition needs two sides of existing nodes`(nodes: String) throws {
        var player = try Player(options: "")
        player.type("partition \(nodes)")
        #expect(player.snapshot.faults.isEmpty && player.suggestion != nil, "\(player.notice)")
    }

    @Test func `Links that gossip goes around are no partition`() throws {
        var player = try Player(options: "")
        for (action, row) in [(Mouse.Gesture.press, 2), (.release, 33)] {
            player.press(.mouse(Mouse(gesture: action, column: 44, row: row)))
        }
        #expect(player.notice.contains("gossip goes around the cut"))
        let suggestion = try #require(player.suggestion)

        player.state.notice.clear()
        #expect(
            player.screen.contains("gossip goes around") && !player.screen.contains("partitioned"))
        player.type(suggestion)
        #expect(player.cutOffNodes == (0..<25).filter { $0 % 5 > 2 })

        player.press("p")
        #expect(player.notice.hasPrefix("partition healed: 0 heals the other links"))
        player.press("0")
        #expect(player.snapshot.blockedLinks.isEmpty)
    }

    @Test(arguments: ["n3>*", "*>n3,n9"])
    func `A one-way cut is no partition`(links: String) throws {
        var player = try Player(options: "")
        player.type("cut \(links)")
        #expect(player.screen.contains("cut one way for") && !player.screen.contains("partitioned"))
    }

    @Test func `Digits choose a partition exactly while the screen offers them`() throws {
        var player = try Player(options: "", columns: 80, rows: 24)
        var offerCount = 0
        for keys: [Key] in [["p"], [], ["p"], ["C", "3"], ["p", "p"], ["b"], [.enter, "p"]] {
            for key in keys { player.press(key) }
            if keys.isEmpty { player.model.announce(Notice("something else")) }

            let isOffered = player.screen.contains("1-5 pick another partition")
            #expect((player.state.action(for: "2") != .view(.show(.node))) == isOffered)
            #expect(
                (player.state.action(for: "0") == .cluster(.heal))
                    == player.screen.contains("0 heals"))
            if isOffered { offerCount += 1 }
        }
        #expect(offerCount == 4)
    }

    @Test func `A node that is down cannot get a value`() throws {
        var player = try Player(options: "")
        for line in ["kill n7", "partition n3,n4"] { player.type(line) }
        player.play(for: 150)
        #expect(player.screen.contains("Only 22 of 24 can get"), "\(player.screen)")
    }

    // MARK: The way on

    @Test(arguments: [(80, 24), (120, 24), (120, 40), (200, 60)])
    func `The footer and the first page of the help lead on`(columns: Int, rows: Int) throws {
        var player = try Player(options: "", columns: columns, rows: rows)
        for key: Key in ["b", " ", "R"] {
            player.press(key)
            #expect(player.screen.contains("Enter settings") && player.screen.contains("Tab"))
        }
        player.press("?")
        let screen = player.screen
        for words in ["←↑↓→", "broadcast there", "drag", ":partition n3,n4", ":cut", ":reset"] {
            #expect(screen.contains(words), "\(screen)")
        }
    }

    @Test(arguments: [
        ("gossip off", "gossip-mode none"), ("anti-entropy on", "gossip-mode push"),
        ("kill 3 7", "kill n3,n7"), ("--latency=200", "latency 200"),
        ("set latency to 200", "latency 200"),
        ("loss 5", "loss 5%"), ("batch 100", "batch-interval 100"),
        ("plumtree", "protocol plumtree"),
        ("preset none", "reset"), ("select 3", "select n3"), ("topolgy rign", "topology ring"),
        ("partition n0-n4|n5-n24", "cut n0-n4|n5-n24"), ("cut n7", "partition n7"),
        ("rewind 2s", "back 2s"), ("rewind to 2s", "seek 2s"),
    ])
    func `A refused command shows the line that was meant`(line: String, meant: String) throws {
        var player = try Player(options: "")
        player.type(line)
        #expect(player.suggestion == meant, "\(player.notice)")
        for key: Key in [":", "x"] { player.press(key) }
        #expect(player.screen.contains(":\(meant)"))
    }

    @Test(arguments: ["gossip", "anti-entropy", "gossip-mode"])
    func `The example of a command changes something`(line: String) throws {
        var player = try Player(options: "")
        player.type(line)
        player.type(try #require(player.suggestion, "\(player.notice)"))
        #expect(player.snapshot.scenario.broadcastProtocol.antiEntropy != nil)
    }

    @Test(
        arguments: [
            ("delay 20", "message 20 is delayed", "latency 20"),
            ("delay 900", "no message 900 yet", "latency 900"),
            ("delay message 20", "message 20 is delayed", nil),
        ] as [(String, String, String?)])
    func `A delay with a bare number also names the latency`(
        line: String, outcome: String, suggestion: String?
    ) throws {
        var player = try Player(options: "", columns: 80, rows: 24)
        player.play(for: 3_000)
        player.type(line)
        #expect(player.screen.contains(outcome), "\(player.screen)")
        #expect(player.suggestion == suggestion, "\(player.notice)")
        #expect(player.screen.contains(":latency") == (suggestion != nil), "\(player.screen)")
    }

    @Test func `Tab lists the commands after an unknown word`() throws {
        var player = try Player(options: "", columns: 80, rows: 24)
        player.type("xyzzy")
        for key: Key in [":", .control("i")] { player.press(key) }
        let screen = player.screen
        #expect(TypedCommand.common.allSatisfy { screen.contains($0.value) })
    }

    @Test(arguments: ["", "--topology ring --node-count 9"])
    func `Reset returns to the opening cluster, and can be undone`(options: String) throws {
        var player = try Player(options: options)
        player.model.rememberSettingsForReset()
        let opening = player.clusters.first.session
        for line in ["node-count 16", "heap", "latency 20", "gossip-mode pull", "kill n1"] {
            player.type(line)
        }
        let changed = player.snapshot.scenario

        player.type("reset")
        #expect(player.snapshot.scenario == opening.scenario && player.comparison == nil)
        #expect(player.clusters.first.session.digest == opening.digest)
        player.press("p")
        #expect(player.notice.contains("anti-entropy is now on"))
        player.press("u")
        #expect(player.snapshot.scenario == changed)
    }

    // MARK: Notices

    @Test(arguments: [
        "loss 5%", "topology heap loss 5%", "node-count 16 loss 5%",
        "node-count 16 gossip-fanout 8",
        "gossip-interval 5s", "gossip-fanout 5 latency 50", "node-count 3 loss 5%", "node-count 16",
        "heap",
    ])
    func `A notice announces anti-entropy exactly if it was switched on`(line: String) throws {
        var player = try Player(options: "")
        player.type(line)
        let isOn = player.snapshot.scenario.broadcastProtocol.antiEntropy != nil
        #expect(isOn == (line.contains("loss") || line.contains("gossip")))
        #expect(player.notice.ranges(of: "anti-entropy is now on").count == (isOn ? 1 : 0))
        #expect(player.notice.contains(line) && !player.notice.contains("reduced"))
    }

    @Test func `A durable node shows its stored values as soon as it restarts`() throws {
        var player = try Player(options: "--durable --rate 0 --gossip-mode none")
        for line in ["broadcast n0", "broadcast n12"] { player.type(line) }
        player.play(for: 1_500)
        for _ in 0..<2 {
            player.press("x")
            #expect(player.notice.contains("stored"))
        }
        for _ in 0..<2 {
            #expect(player.screen.contains("n12 has {0 2}"), "\(player.screen)")
            #expect(player.snapshot.valueStates.values(missingAt: NodeID(12)) == [ValueID(1)])
            player.play(for: 2_500)
        }
    }

    // MARK: Pictures

    @Test(arguments: [(80, 24), (120, 40), (200, 60)])
    func `Both sides of a race show sets, or neither does`(columns: Int, rows: Int) throws {
        var player = try Player(options: "", columns: columns, rows: rows)
        player.type("race heap")
        #expect(
            player.screen.ranges(of: /\{0?\}/).count == (columns == 200 ? 50 : 0),
            "\(player.screen)")
    }

    @Test(.needsOptimizedEngine)
    func `A large window has one line for the verdict, and explains gossip once`() throws {
        var player = try Player(options: "--preset blog-heap-batched", columns: 200, rows: 60)
        for _ in 0..<40 {
            player.play(for: 200)
            #expect(try player.text(of: .cluster).ranges(of: /◆ [a-z]{4}/).count == 1)
        }
        #expect(ScreenLayout(player.state).outcomeArea.rows == 1)
    }
}
