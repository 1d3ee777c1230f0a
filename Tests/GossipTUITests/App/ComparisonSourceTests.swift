import Drawing
import Engine
import TestSupport
import Testing

@testable import Formats
@testable import GossipTUI

/// A comparison agrees with the live run, names all that differs, and survives an export.
struct ComparisonSourceTests {
    // MARK: The live run

    @Test(arguments: [
        ("--topology line --node-count 6", "unlink n2 n3@2 broadcast n0@2"),
        ("--rate 0 --loss 0.3", "ring@1 broadcast n0@1"),
    ])
    func `Gossip that will bring the missing values ends the comparison`(
        options: String, line: String
    ) throws {
        var player = try Player(options: "\(options) --gossip-mode none", doing: "\(line) end@5")
        #expect(try player.text(of: .changeSummary).contains("never"))

        player.type("gossip-mode push")
        #expect(player.comparison == nil)
        player.play(for: 12_000)
        #expect(!render(player.state).text.contains(/never|misses|missing/))

        player.type("seek 4")
        #expect(try player.text(of: .changeSummary).contains("never"))
    }

    @Test func `Gossip that both sides get leaves a complete comparison open`() throws {
        let player = try Player(
            options: "--rate 0", doing: "heap@1 broadcast n0@1 gossip-mode push@3 end@5")
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
    }

    @Test func `Gossip that only the changed side gets ends the comparison`() throws {
        let player = try Player(
            options: "--gossip-mode push", doing: "gossip-mode none@1 gossip-mode pull@3 end@4")
        #expect(player.comparison == nil)
    }

    @Test func `A value on very slow links is measured to its end`() throws {
        let player = try Player(
            options: "--rate 0 --node-count 4 --topology line --gossip-mode none",
            doing: "latency 130000@1 broadcast n0@1 end@600")
        #expect(try player.histogramHeadings()[1].hasSuffix("max 390000 ms"))
    }

    @Test func `A stalled value that moves on after all ends the comparison`() throws {
        var player = try Player(
            options: "--rate 0 --node-count 2 --topology line --gossip-mode push "
                + "--gossip-interval 300s --gossip-clock synchronous",
            doing: "unlink n0 n1@1 broadcast n0@1 end@200")
        #expect(player.comparison?.measuredSides?.changed.backlog.missing.deliveryCount == 1)

        player.play(for: 101_000)
        #expect(player.state.run.cluster.snapshot.valueStates.incomplete.isEmpty)
        #expect(player.comparison == nil)
    }

    // MARK: The labels

    @Test(arguments: [
        ("", "topology heap tcp", ["grid, tcp off", "heap, tcp on"]),
        ("", "tcp", ["off", "on"]),
        ("", "topology heap network ideal", ["grid, maelstrom", "heap, ideal"]),
        ("", "topology heap durable seed 7", ["grid", "heap"]),
        ("", "topology heap node-count 9", ["grid", "heap"]),
        ("", "topology heap bandwidth 1Mbit", ["grid", "heap, 1Mbit"]),
        ("", "bandwidth 1Mbit", ["no limit", "1Mbit"]),
        ("", "batch-interval 50ms send-empty-batches", ["unbatched", "50 ms, empty too"]),
        ("", "protocol push-pull", ["flood", "push-pull gossip"]),
        ("", "protocol infect-and-die fanout 2", ["flood", "infect-and-die, fan-out 2"]),
        ("--protocol gossipsub", "d 8", ["6", "8"]),
        (
            "--protocol memberlist", "retransmit-mult 1 latency 50",
            ["100 ms links, retransmit-mult 4", "50 ms links, retransmit-mult 1"]
        ),
        ("--node-count 4 --gossip-mode push", "gossip-mode none", ["push gossip", "no gossip"]),
    ])
    func `The labels name what differs, but no defaults`(
        options: String, line: String, labels: [String]
    ) throws {
        var player = try Player(options: options)
        player.type(line)
        #expect(player.comparison?.change.difference.sideLabels.map(\.short).both == labels)
    }

    @Test(arguments: [
        ("topology heap tcp", true), ("topology heap latency 900", true),
        ("topology ring latency 20", true), ("topology heap", false),
    ])
    func `The summary credits the paths only if nothing else differs`(
        line: String, hasOtherSettings: Bool
    ) throws {
        var player = try Player(options: "", columns: 160, rows: 50)
        player.type(line)

        // Before and after the times are known.
        for milliseconds in [50, 4_000] {
            player.play(for: milliseconds)
            let summary = try player.text(of: .changeSummary)
            #expect(summary.contains("Other settings differ too") == hasOtherSettings)
            #expect(summary.contains("twice as many nodes") == !hasOtherSettings)
        }
    }

    @Test func `A latency map that only one side has is named`() throws {
        let map = try TemporaryFile("eu eu 150\nus us 150\neu us 400\n")
        defer { map.remove() }
        var player = try Player(options: "")
        player.type("topology heap latency-map \(map.path)")

        let names = try #require(player.comparison?.change.difference.sideLabels)
        #expect(names.baseline.long == "grid, 100 ms per link, network maelstrom")
        #expect(
            names.changed.long.hasPrefix("heap, latency-map ")
                && names.changed.differsInSeveralSettings)
    }

    @Test func `The sentence does not time a graph in a network that its side lacks`() throws {
        let map = try TemporaryFile("eu eu 5\nus us 5\neu us 20\n")
        defer { map.remove() }
        var player = try Player(options: "")
        player.type("topology line latency-map \(map.path)")
        player.play(for: 2_000)

        let text = try player.text(of: .changeSummary)
        #expect(text.contains("8 hops apart on the grid, and 24 on the line"))
    }

    @Test func `The sides of a cut name a setting that has changed since`() throws {
        let player = try Player(
            options: "--rate 5", doing: "partition majority@2 topology ring@3 heal@4 end@4.1")
        let headings = try player.histogramHeadings()
        #expect(headings[0].contains(/^before.*, grid/))
        #expect(headings[1].contains(/^since.*, now ring/))
    }

    // MARK: Sessions

    /// Returns the dashboard that opens the exported session of `player`.
    private func reopen(_ player: Player) throws -> Player {
        let run = player.clusters.first
        let json = run.session.json(with: run.report)
        let files = [run.protocolFile].compactMap(\.self)
        return Player(ClusterRun(try Session(json) { try $0.withProtocolCode(from: files) }))
    }

    @Test(.needsPython)
    func `The session of a protocol file keeps the comparison with the run before it`() throws {
        var player = try Player(options: "--protocol flood.py")
        player.press("t")
        player.play(for: 750)
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
        #expect(try reopen(player).text(of: .changeSummary) == player.text(of: .changeSummary))
    }

    @Test func `The session of a new run keeps its comparison, unless that was closed`() throws {
        var player = try Player(options: "--rate 5 --node-count 9 --tcp")
        player.type("batch-interval 200ms no-tcp")
        player.play(for: 2_000)
        #expect(player.comparison?.change.id == .newRun && player.comparison?.measuredSides != nil)
        let isSame = try reopen(player).comparison == player.comparison
        #expect(isSame)

        player.press(.escape)
        #expect(try reopen(player).comparison == nil)
    }

    @Test(arguments: ["topology heap", "partition majority"])
    func `A comparison that was closed stays closed in the session`(line: String) throws {
        var player = try Player(options: "--rate 5 --node-count 9")
        player.play(for: 1_000)
        player.type(line)
        player.play(for: 1_000)
        #expect(try reopen(player).comparison != nil)

        player.press(.escape)
        #expect(player.comparison == nil)
        #expect(try reopen(player).comparison == nil)
    }
}
