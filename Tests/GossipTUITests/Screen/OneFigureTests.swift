import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// Each thing on the screen has one notation and one figure.
struct OneFigureTests {
    /// Returns the opening after `keys`, each of which has had time to show its effect.
    private static func player(after keys: [Key], columns: Int = 120, rows: Int = 40) throws
        -> Player
    {
        var player = try Player(options: "", columns: columns, rows: rows)
        player.play(for: 950)
        for key in keys {
            player.press(key)
            player.play(for: key == "p" ? 1_500 : key == "i" ? 1_000 : 600)
        }
        return player
    }

    private static func text(of player: Player) -> String { render(player.state).text }

    private static func maximum(in heading: String) -> Int? {
        heading.firstMatch(of: /max (\d+) ms$/).flatMap { Int($0.1) }
    }

    // MARK: Comparisons

    @Test(arguments: [(80, 24), (120, 40), (160, 50)])
    func `The bars of two topologies are the maxima of their histograms`(columns: Int, rows: Int)
        throws
    {
        let player = try Self.player(after: ["t"], columns: columns, rows: rows)
        let answer = try player.text(of: .changeSummary)
        #expect(
            answer.hasPrefix("heap beats grid")
                && answer.contains("time to the last node, from n0 grid 800 ms heap 400 ms"))
        #expect(
            answer.contains(/grid 8, heap 4\.|heap 4 \(up to 5 from other nodes\)\./)
                && !Self.text(of: player).contains("500 ms"))
        #expect(try player.histogramHeadings().map(Self.maximum) == [800, 400])
    }

    @Test(.needsOptimizedEngine)
    func `A cut that has healed leaves two clean histograms for the batches`() throws {
        let player = try Self.player(after: ["t", "p", "p", "i"])
        let maxima = try player.histogramHeadings().compactMap(Self.maximum)
        #expect(maxima.count == 2 && maxima[0] < maxima[1])
        let frame = try #require(ScreenLayout(player.state).frame(of: .latency))
        #expect(!render(player.state).cells(in: frame).contains { $0.style == .lagging })
    }

    @Test(arguments: [["p", "i"], ["t", "p", "i"], ["p", "t"]] as [[Key]])
    func `A setting that has only met a cut has no figure`(keys: [Key]) throws {
        let player = try Self.player(after: keys)
        #expect(try !player.text(of: .latency).contains(/max \d|same/))
        #expect(try player.text(of: .changeSummary).contains("Heal the cut with p to "))
    }

    @Test(.needsOptimizedEngine, arguments: ["t", "i"] as [Key])
    func `A setting that was changed during a cut is compared after the repair`(key: Key) throws {
        var player = try Self.player(after: ["p", key])
        player.press("p")
        #expect(player.state.run.cluster.comparison?.change.healingOfCut != nil)

        player.play(for: 12_000)
        let title = key == "t" ? "heap beats grid" : "batches: fewer messages"
        #expect(try player.text(of: .changeSummary).hasPrefix(title))
        #expect(try player.histogramHeadings().compactMap(Self.maximum).count == 2)
    }

    @Test(.needsOptimizedEngine)
    func `The cost of batches is measured under the loss that the header names`() throws {
        var player = try Self.player(after: ["t"])
        player.type("loss 0.2")
        player.press("i")
        #expect(
            try player.text(of: .changeSummary).contains(/^batches.* messages.* unbatched (49|50)/))
        #expect(player.comparison?.change.difference.scenarios.baseline.network.loss == 0.2)
        #expect(Self.text(of: player).prefix { $0 != "\n" }.contains("loss 0.2"))
    }

    @Test func `Another rate of loss is compared by the values that meet it`() throws {
        let player = try Player(options: "--topology heap", doing: "loss 0.3@1 end@4")
        #expect(try player.histogramHeadings()[1].contains(/late|overdue|missing|held up/))
    }

    @Test(.needsOptimizedEngine)
    func `During a cut, the heading counts the missing deliveries`() throws {
        let player = try Player(
            options: "--preset default-node", doing: "cut n0-n12|n13-n24@3 end@8")
        let heading = try player.histogramHeadings()[1]
        #expect(heading.contains(/\d{4} deliveries missing/) && !heading.contains("max"))
    }

    @Test func `A node on a detour does not miss a value before it is due`()
        throws
    {
        // The shortest paths from n1 to n3 and n4 lead through n2.
        let player = try Player(
            options: "--rate 0",
            doing: "broadcast n0@0 cut n2|n0-n1,n3-n24@1 broadcast n1@1 end@1.2")
        #expect(try player.histogramHeadings()[1].hasSuffix(" missing at 1 node"))
    }

    @Test func `A topology that has only met a cut does not win`() throws {
        let player = try Self.player(after: ["p", "t"])
        #expect(try player.text(of: .changeSummary).hasPrefix("heap against grid"))
    }

    @Test(arguments: [(80, 24, ["side", "side"]), (120, 40, ["from n0-n9", "from n10-n24"])])
    func `The values of each side are labelled as such`(columns: Int, rows: Int, labels: [String])
        throws
    {
        var player = try Player(options: "--rate 8", columns: columns, rows: rows)
        player.press("p")
        player.play(for: 7_500)
        let text = try player.text(of: .values)
        #expect(text.matches(of: /from \S+|side\b/).map { "\($0.0)" } == labels)
    }

    @Test func `The table of topologies says what it adds for batches`() throws {
        var player = try Self.player(after: ["t", "i"])
        player.state.run.views.current = .statistics
        #expect(try player.text(of: .topologies).contains("a whole 50 ms batch wait per hop"))
    }

    // MARK: Challenges

    @Test(.needsOptimizedEngine)
    func `The article's node ends on the figures that are judged, and on no others`() throws {
        var player = try Player(options: "--preset blog-heap-batched", columns: 80, rows: 24)
        player.play(for: 40_000)
        let text = Self.text(of: player)
        #expect(try player.text(of: .statistics).contains("637 ms median 456 ms 15.9 messages"))
        #expect(Set(text.matches(of: /(\d{3}) ms/).map(\.1)).isSubset(of: ["456", "637", "800"]))
        #expect(!text.contains("per value") && !text.contains("to repair"))
    }

    @Test(.needsOptimizedEngine)
    func `A limit that fails is named with its figure, and its line has a label`() throws {
        var player = try Player(options: "--preset maelstrom-grid", columns: 80, rows: 24)
        player.play(for: 5_000)
        let text = Self.text(of: player)
        #expect(
            text.contains("median 449 ms, limit 400") && text.contains("27.6 msgs/op, limit 20"))
        #expect(text.contains("median limit┊") && text.contains(/┊max limit|max limit┊/))
    }

    @Test func `The hub's star has no numbers in its tiles, and an axis that fits its latencies`()
        throws
    {
        var player = try Player(options: "--preset default-node")
        player.play(for: 1_500)
        #expect(try player.text(of: .cluster).matches(of: /\s-\d+|all/).isEmpty)
        let latency = try player.text(of: .latency)
        #expect(latency.contains("3d max limit 600 ▶") && latency.contains("300 400 ms"))
    }

    @Test func `A small histogram names its line rather than a limit beyond the axis`() throws {
        var player = try Player(options: "--preset default-node", columns: 80, rows: 24)
        player.play(for: 1_500)
        #expect(Self.text(of: player).contains("median limit┊"))
    }

    @Test(arguments: [(120, 40), (160, 50)])
    func `A limit beyond the axis is named above all lines`(columns: Int, rows: Int) throws {
        var player = try Player(options: "--preset default-node", columns: columns, rows: rows)
        player.play(for: 1_500)
        let lines = try player.lines(of: .latency)
        let name = try #require(lines.firstIndex { $0.contains("3d max limit 600 ▶") })
        let line = try #require(lines.firstIndex { $0.contains("┊") })
        #expect(name < line)
    }

    @Test(.needsOptimizedEngine)
    func `A flood under load explains its challenges and its dots, and has one cost`() throws {
        var player = try Player(options: "--preset maelstrom-grid")
        player.play(for: 5_000)
        let text = Self.text(of: player)
        #expect(
            text.contains("challenge  3d NOT PASSED") && text.contains("3d asks for low latency"))
        #expect(text.contains("• a message with one value") && !text.contains("per value"))
    }

    @Test func `The first result explains the sets in its tiles`() throws {
        #expect(try Self.player(after: []).text(of: .cluster).contains("{0-2} has values 0 to 2"))
    }

    @Test func `The followed value has a row, and the title explains merged rows`() throws {
        var player = try Player(options: "--rate 9", columns: 80, rows: 24)
        let screens = try (0..<20).map { _ in
            player.play(for: 250)
            return (lines: try player.lines(of: .values), value: player.state.run.selection.value)
        }
        let merged = screens.filter { $0.lines.dropFirst().joined().contains("▒") }
        #expect(!merged.isEmpty)
        for (lines, value) in merged {
            let name = "\(try #require(value))"
            #expect(lines[0].contains("▒ some"))
            #expect(lines.contains { $0.split(separator: " ").first == name[...] })
        }
    }

    // MARK: Protocols without a topology

    @Test(arguments: ["default-node", "frontier-3d", "low-latency"])
    func `The key for topologies does not repeat a verdict`(preset: String) throws {
        var player = try Player(options: "--preset \(preset)")
        player.play(for: 300)
        player.press("t")
        #expect(
            player.now >= .zero + .milliseconds(300) && !player.state.run.cluster.hasPreviousRun)
        #expect(player.state.notice.text?.contains("the nodes do not use its links") == true)
    }

    @Test(arguments: [
        ("--preset default-node", ["hub", "blog-heap-batched"]),
        ("--protocol hub", ["hub", "flood"]),
        ("--protocol pull", ["pull", "flood"]),
    ])
    func `The race that is offered can have a winner`(options: String, names: [String]) throws {
        var player = try Player(options: options)
        player.press("r")
        #expect(Self.text(of: player).contains("races \(names[0]) against \(names[1])"))
        player.press(.enter)
        #expect(player.state.run.mode.behavior.clusterNames == names)
    }

    @Test(arguments: ["race heap", "race topology ring"])
    func `A race between unused topologies is refused`(line: String) throws {
        var player = try Player(options: "--protocol hub")
        player.type(line)
        #expect(player.state.run.cluster.rivals.isEmpty)
        #expect(
            player.state.notice.text == "hub uses no topology, so both would tie: try :race flood")
    }

    // MARK: The frame

    @Test func `The timeline marks a change with its key`() throws {
        var player = try Self.player(after: ["t", "i"])
        player.type("latency 50")
        player.play(for: 500)
        player.state.notice.clear()
        player.state.preferences.seenSteps = Set(TourStep.allCases)
        let line = Self.text(of: player).split(separator: "\n")[38]
        #expect(line.drop { $0 != "◀" }.prefix { $0 != "┃" }.filter { $0 != "━" } == "◀ti:")
    }

    @Test(arguments: [(120, "gossip to 5 peers every 5 s · 100 ms per link"), (80, "gossip")])
    func `The header keeps what is switched on beside the batches`(columns: Int, rest: String)
        throws
    {
        let player = try Self.player(after: ["p", "i"], columns: columns)
        #expect(Self.text(of: player).contains("grid · 50 ms batches · 50 values/s · \(rest)"))
    }

    @Test func `A narrow header drops the remark on empty batches before the batches`() throws {
        let player = try Player(options: "--preset blog-heap-batched", columns: 64, rows: 24)
        #expect(Self.text(of: player).hasPrefix(" GossipTUI  heap · batches every 50 ms  "))
    }

    @Test func `An epidemic's result has its rounds`() throws {
        var player = try Player(options: "--preset epidemic --gossip-peers all --node-count 100")
        player.play(for: 3_000)
        #expect(try player.text(of: .statistics).contains("ms, 11 rounds"))
    }

    @Test func `A window without room for a map says so`() throws {
        var player = try Player(options: "", columns: 200, rows: 10)
        #expect(Self.text(of: player).contains("The map needs a taller window."))
        player.type("race heap")
        player.state.notice.clear()
        #expect(Self.text(of: player).contains("The maps need a taller window."))
    }

    @Test func `Equal latencies have equal bars, which have a scale`() throws {
        var player = try Self.player(after: [])
        player.state.run.views.current = .messages
        player.play(for: 700)
        let text = Self.text(of: player)
        let bars = text.matches(of: /[▰▱]+ +│/).map { $0.0.count { "▰▱".contains($0) } }
        #expect(bars.count > 10 && Set(bars) == [2] && text.contains("▰ 50 ms"))
    }
}
