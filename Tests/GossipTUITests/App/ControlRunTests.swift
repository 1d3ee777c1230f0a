import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The comparison of a setting with its control run, away from the README's path.
struct ControlRunTests {
    private static let halves = "n1,n3-n4,n7-n10,n15-n22|n0,n2,n5-n6,n11-n14,n23-n24"
    private static let tour = """
        origin=n0 heap@1 broadcast n0@1 gossip-mode push@1.61 cut \(halves)@1.61 \
        broadcast n1@1.61 heal \(halves)@2.12
        """

    /// Presses `keys` on the opening screen, with a second before each key and after the last.
    private func player(pressing keys: Key..., options: String = "") throws -> Player {
        var player = try Player(options: options)
        player.play(for: 1_000)
        for key in keys {
            player.press(key)
            player.play(for: 1_000)
        }
        return player
    }

    @Test func `The bars name their only origin, and grow to the worst case`() throws {
        var player = try player()
        player.press("t")
        #expect(try player.text(of: .changeSummary).hasPrefix("heap against grid"))
        #expect(try player.text(of: .changeSummary).contains("grid 800 ms heap under way"))

        player.play(for: 550)
        #expect(try player.text(of: .changeSummary).contains("from n0 grid 800 ms heap 400 ms"))
        #expect(
            try player.histogramHeadings() == [
                "the same value on the grid max 800 ms", "heap, 1 value from n0 max 400 ms",
            ])

        player.play(for: 3_000)
        #expect(try player.text(of: .changeSummary).contains("last node grid 800 ms heap 500 ms"))
    }

    @Test func `Batches are compared from the same origin`() throws {
        let player = try Player(
            options: "", doing: "\(Self.tour) batch-interval 50ms@2.66 broadcast n1@2.66 end@3.5")
        let headings = try player.histogramHeadings()
        #expect(headings[0] == "same values without batches max 500 ms")
        #expect(headings[1].hasSuffix("from n1 max 580 ms"))
    }

    @Test(.needsOptimizedEngine)
    func `Longer batches save messages beside gossip`() throws {
        var player = try player(pressing: "t", "p", "p")
        for _ in 0..<4 {
            player.press("i")
            player.play(for: 1_000)
            let text = try player.text(of: .changeSummary)
            #expect(text.hasPrefix("batches: fewer messages"))
        }
    }

    @Test(.needsOptimizedEngine, arguments: LongTests.sample(0..<24, oneIn: 8))
    func `Both sides have the same gossip, so batches are no faster with it`(seed: Int) throws {
        var player = try player(pressing: "p", "p", "i", options: "--seed \(seed)")
        player.play(for: 400)
        let sides = try #require(player.comparison?.measuredSides)
        #expect(
            try #require(sides.baseline.maximum(.delivery)) < #require(
                sides.changed.maximum(.delivery))
        )
    }

    @Test(.needsOptimizedEngine)
    func `A shortcut by gossip takes the place of the reason`() throws {
        var shortcutCount = 0
        for seed in 0..<12 {
            let player = try player(pressing: "t", "p", "p", "T", options: "--seed \(seed)")
            let text = try player.text(of: .changeSummary)
            let hasShortcut = text.contains("gossip found")
            #expect(hasShortcut != text.contains("twice as many"), "\(text)")
            #expect(hasShortcut != text.contains("heap 400 ms grid 800 ms"), "\(text)")
            if hasShortcut { shortcutCount += 1 }
        }
        #expect(shortcutCount > 0)
    }

    @Test func `A new load ends the comparison, and stopping the clients does not`() throws {
        var player = try player(pressing: "t")
        player.type("rate 0")
        #expect(player.comparison != nil)
        player.type("rate 100")
        #expect(
            player.comparison == nil && player.clusters.first.comparisonRunner.experiment == nil)
    }

    @Test func `A value that spans a change counts for neither setting`() throws {
        let player = try Player(
            options: "--rate 0",
            doing: "latency 200@1 broadcast n8@1 latency 500@1.25 broadcast n8@1.25 end@5")
        let maxima = try player.histogramHeadings().map { $0.suffix(11) }
        #expect(maxima == ["max 1200 ms", "max 3000 ms"])
    }

    @Test(arguments: [
        "cut n0-n9|*@2 cut n20|*@3 heap@4 heal n20|*@5 heal n0-n9|*@6",
        "cut n0-n9|*@2 heap@3 cut n20|*@4 heal@6", "pause n3@2 heap@3 resume n3@6",
    ])
    func `A setting that was changed during a fault is compared after its end`(line: String) throws
    {
        var player = try Player(options: "--rate 2 --gossip-mode push", doing: "\(line) end@30")
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
        player.press(.escape)
        #expect(player.comparison == nil)
    }

    @Test func `What is before the cut shows nothing that the cut did`() throws {
        let player = try Player(
            options: "",
            doing: "origin=n0 heap@1 broadcast n0@1 cut \(Self.halves)@1.7 end@2.5")
        #expect(try player.histogramHeadings()[0] == "before the cut, from n0 max 400 ms")
    }

    @Test(arguments: [["p", "t"], ["z", "i"], ["A"]] as [[Key]])
    func `Without a fair comparison, there is one histogram and no winner`(keys: [Key]) throws {
        var player = try player()
        for key in keys { player.press(key) }
        player.play(for: 2_000)
        #expect(player.comparison?.measuredSides == nil)
        #expect(try !player.text(of: .changeSummary).contains(/beats|save|pending/))
    }

    @Test func `Each side is named by everything that was changed`() throws {
        var player = try player()
        player.type("topology heap latency 500")
        player.play(for: 2_100)
        #expect(try player.text(of: .changeSummary).hasPrefix("grid, 100 ms links wins"))

        player.type("loss 5%")
        let headings = try player.histogramHeadings()
        #expect(headings[0].hasPrefix("before the loss") && headings[1].hasPrefix("since the loss"))
    }

    @Test func `A topology that misses nodes does not win by that`() throws {
        var player = try player(options: "--topology line --node-count 6")
        player.type("unlink n2 n3")
        player.play(for: 1_000)
        #expect(try player.lines(of: .changeSummary)[0].hasSuffix("misses some nodes"))
        #expect(try player.lines(of: .changeSummary)[3].hasSuffix("never"))
    }

    @Test(arguments: [
        ("--batch-interval 200ms", "flood, 200 ms"), ("--gossip-mode push", "flood, push gossip"),
    ])
    func `The control names what a new protocol has switched off`(options: String, name: String)
        throws
    {
        let player = try Player(options: options, doing: "protocol gossipsub@2 end@6")
        #expect(try player.histogramHeadings()[0].contains(name))
    }

    @Test(.needsOptimizedEngine)
    func `The sides of a challenge end with the figures of their verdicts`() throws {
        var player = Player(NamedScenario.maelstromGrid.scenario)
        player.press("t")
        player.play(for: 60_000)
        // The origins are those of the heap's run, so the grid's own 442 and 802 ms are only near.
        #expect(try player.histogramHeadings()[0].contains(/median 4[3-5]\d max (79|80)\d ms/))
        let live = try #require(player.comparison?.measuredSides?.changed.timelyLatencies(.stable))
        let verdict = player.state.run.cluster.snapshot.statistics.stable
        #expect([0.5, 1].map(live.quantile) == [0.5, 1].map(verdict.quantile))

        let before = try #require(player.clusters.first.report.traffic.messagesPerOperation)
        player.press("i")
        player.play(for: 60_000)
        let after = try #require(player.clusters.first.report.traffic.messagesPerOperation)
        let costs = try #require(player.comparison?.controlRunResult?.costs)
        #expect(abs(costs.baseline.messagesPerOperation - before) < 0.05)
        #expect(abs(costs.changed.messagesPerOperation - after) < 0.05)
    }

    @Test func `A key does not wait for its control, and a paused screen gets the figures`() throws
    {
        var player = try player(pressing: " ")
        player.model.press("i")
        #expect(try player.text(of: .changeSummary).contains("unbatched – – 50 ms – –"))
        let start = player.model.wallClock.now
        #expect(
            player.model.nextTurnTime(since: start) ?? start + .seconds(1) <= start
                + player.model.frameDuration
        )

        player.takeTurn()
        #expect(try player.text(of: .changeSummary).hasPrefix("batches: fewer messages"))
    }

    @Test(.needsOptimizedEngine, arguments: LongTests.sample(0..<60, oneIn: 7))
    func `Rewinding, undo and a replay show the comparison of that moment`(seed: Int) throws {
        let options = [
            "", "--rate 20", "--protocol plumtree", "--loss 0.1", "--nemesis partition",
            "--protocol swim",
        ]
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        var player = try Player(options: "--seed \(seed) \(options[seed % options.count])")
        var seen: [(instant: Instant, comparison: Comparison?)] = []

        // The first key makes sure that there is a comparison to find again.
        for index in 0...8 {
            if index == 0 {
                player.type("latency 50")
                player.play(for: 3_000)
            } else {
                player.press((["t", "i", "b", "b", "p", "x"] as [Key])[random.integer(below: 6)])
                player.play(for: 1 + random.integer(below: 4_000))
            }
            seen.append((player.now, player.comparison))
            let isRepeated =
                Player(ClusterRun(player.clusters.first.session)).comparison == player.comparison
            #expect(isRepeated)
            player.play(for: 1)
        }

        player.type("node-count 9")
        player.press("u")
        random.shuffle(&seen)
        for moment in seen {
            player.clusters.seek(to: moment.instant)
            player.play(for: 0)
            let isSame = player.comparison == moment.comparison
            #expect(isSame, "at \(moment.instant)")
        }

        let measuredCount = seen.count { $0.comparison?.controlRunResult?.values.isEmpty == false }
        #expect(measuredCount > 0, "no moment had a control run with values")
    }
}
