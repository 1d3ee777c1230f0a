import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The keys `t`, `p`, `p` and `i` under protocols other than the flood, and old values.
struct LateDeliveryTests {
    private static let rows = "n0-n9|n10-n24"

    /// Takes turns for half a minute at most. Returns true if playback is then auto-paused.
    private static func waits(_ player: inout Player, after key: Key? = nil) -> Bool {
        if let key { player.takeTurn(pressing: key) }
        for _ in 0..<600 where player.state.run.clock.pacing != .autoPaused { player.takeTurn() }
        return player.state.run.clock.pacing == .autoPaused
    }

    @Test(arguments: ["flood", "acked-flood", "plumtree", "gossipsub"])
    func `The ten that waited are the ten that are late`(name: String) throws {
        var player = try Player(options: "--protocol \(name)")
        player.play(for: 950)
        player.press("t")
        player.play(for: 650)
        player.press("p")
        player.play(for: 600)
        #expect(try player.histogramHeadings()[1].hasSuffix(" missing at 10 nodes"))

        player.press("p")
        for _ in 0..<100 where player.value?.holderCount != 25 { player.play(for: 50) }
        #expect(try player.histogramHeadings()[1].contains(" 10 nodes late"))
        #expect(player.state.run.cluster.details.shownValueArrivals?.lateNodes.count == 10)
    }

    @Test(.needsOptimizedEngine)
    func `A cut does not count against a setting, and batches do not look faster`() throws {
        var player = try Player(options: "--protocol acked-flood")
        for key: Key? in [nil, "t", "p", "p"] { #expect(Self.waits(&player, after: key)) }
        player.press("i")
        player.play(for: 400)
        let headings = try player.histogramHeadings()
        #expect(headings[0] == "same values without batches max 500 ms")
        #expect(headings[1].hasSuffix("under way") && !headings[1].contains("max"))
    }

    @Test(.needsOptimizedEngine)
    func `The values that a cut has surprised are not among those before it`() throws {
        let player = try Player(
            options: "--preset frontier-3d", doing: "cut \(Self.rows)@3 heal@6 end@10")
        #expect(try player.histogramHeadings()[0].hasSuffix("145 values max 623 ms"))
    }

    @Test(.needsOptimizedEngine)
    func `The slowest value since a cut is the maximum of its histogram`() throws {
        let player = try Player(
            options: "--preset low-latency", doing: "cut n0-n12|n13-n24@2 heal@4.1 end@8.2")
        let slowest = player.comparison?.change.faults?.episode.periods.changed.propagation.maximum
        #expect(slowest?.wholeMilliseconds == "4,937")
        #expect(try player.histogramHeadings()[1].contains("max 4937"))
    }

    @Test(.needsOptimizedEngine)
    func `Nodes that are still believed dead do not count against a setting`() throws {
        let player = try Player(
            options: "--preset memberlist-lan --time-limit 90",
            doing: "cut n0-n14|n15-n24@28 heal@40 batch-interval 500ms@53 end@54")
        let maximum = player.comparison?.measuredSides?.baseline.timelyLatencies(.delivery).maximum
        // Without the cut, the maximum of this run is 937 ms.
        #expect(try #require(maximum) < .seconds(1))
    }

    @Test func `A maximum is not final while deliveries wait`() throws {
        let player = try Player(
            options: "--topology line --rate 0",
            doing: "origin=n0 pause n1@0.01 resume n1@1 end@1.35")
        let text = try player.text(of: .latency)
        #expect(text.contains("8 deliveries missing, 4 late") && !text.contains("max"))
    }

    @Test func `A value from another topology says so`() {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.play(for: 900)
        player.press("t")
        player.type("value 0")
        #expect(render(player.state).text.contains("after 800 ms, before the last change."))
    }

    @Test(.needsOptimizedEngine, arguments: [80, 120])
    func `A cut is drawn while the nodes move to another topology`(columns: Int) {
        var player = Player(
            Scenario.interactiveDefault.withoutAntiEntropy, columns: columns,
            rows: columns == 80 ? 24 : 40)
        player.press("p")
        for key: Key in ["t", "T", "t", "t", "t", "t", "t", "t"] {
            let previous = player.state.run.cluster.snapshot.drawnTopology
            player.press(key)
            for share in stride(from: 0.0, through: 1, by: 0.1) {
                player.state.run.views.transition = LayoutTransition(
                    from: previous, progress: share)
                #expect(render(player.state).text.contains("2 parts"))
            }
        }
    }

    @Test func `A second cut prolongs the partition`() throws {
        let player = try Player(options: "--rate 2", doing: "cut n3|*@1 cut n7|*@4 end@5")
        #expect(try player.text(of: .changeSummary).hasPrefix("partitioned for 4.0 s"))
    }

    @Test func `A batch counts only the deliveries that have happened`() throws {
        let player = try Player(
            options: "--protocol swim", doing: "cut \(Self.rows)@0.8 broadcast n12@0.8 end@2.3")
        #expect(try player.text(of: .statistics).contains("a useful batch has 8 new values"))
    }

    @Test(.needsOptimizedEngine, arguments: ["swim", "push-sum"])
    func `The clock does not wait for a value while a protocol works on its own result`(
        name: String
    ) throws {
        var player = try Player(options: "--protocol \(name)")
        player.play(for: 1_000)
        for key: Key in ["p", "p"] {
            player.takeTurn(pressing: key)
            for _ in 0..<160 {
                player.takeTurn()
                #expect(player.state.run.clock.pacing == .usual)
            }
        }
    }

    @Test func `The only value of an epidemic finishes in both topologies`() throws {
        var player = try Player(options: "--preset epidemic")
        player.play(for: 2_000)
        player.press("t")
        player.play(for: 20_000)
        #expect(
            player.state.run.cluster.snapshot.valueCount == 1 && player.value?.holderCount == 25)
        let headings = try player.histogramHeadings()
        #expect(headings.allSatisfy { $0.hasSuffix(" ms") })
        #expect(try player.text(of: .changeSummary).contains("The farthest nodes are"))
    }

    @Test func `Without reads, there is no stable latency to choose`() {
        var player = Player()
        for _ in 0..<2 { player.press("H") }
        #expect(player.state.latencyMeasure == .delivery)
        _ = player.state.perform(.display(.histogram(.stable)))
        #expect(player.state.latencyMeasure == .lastNode)
        #expect(player.state.notice.text?.contains("needs reads") == true)
    }

    @Test func `The first value has no maximum while it spreads`() throws {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.play(for: 250)
        #expect(try player.text(of: .latency).hasSuffix("19 deliveries under way"))
        player.play(for: 600)
        #expect(try player.text(of: .latency).hasSuffix("max 800 ms"))
    }

    @Test(.needsOptimizedEngine)
    func `An old value is shown as it is`() throws {
        var player = try Player(
            options: "--preset maelstrom-grid", doing: "cut n24|*@1 heal@3 end@14")
        player.type("value 82")
        #expect(player.value?.holders == NodeSet([NodeID(24)]))
        #expect(render(player.state).text.contains("Value 82 was lost at a cut"))

        player.press("1")
        #expect(render(player.state).text.contains("Rewind with :seek 3."))
        player.type("seek 3")
        #expect(player.state.run.cluster.details.messageWindow.rows.count >= 2)

        player.state.run.views.current = .map
        player.type("seek 1")
        #expect(render(player.state).text.contains("No node has value 82."))
    }
}
