import Drawing
import Engine
import Formats
import Lessons
import Testing
import Text

@testable import GossipTUI

/// The path to the last node, with the parts of each hop and the cause of the largest.
@Suite struct PathPaneTests {
    /// Returns a dashboard on which a value from n0 has had `seconds` to spread.
    private func player(
        _ settings: String, columns: Int = 120, rows: Int = 40, seconds: Int64 = 5,
        before command: String? = nil
    ) throws -> Player {
        var scenario = Scenario.dashboardBase.withoutAntiEntropy
        scenario.workload.rate = 0
        scenario.network.latency.meanMilliseconds = 10
        let words = "network ideal \(settings)".split(separator: " ").map(String.init)
        // A scene has no first value of its own.
        let scene = Chapter.Scene(name: "", scenario: try scenario.changed(by: words), cues: [])
        var player = Player(ClusterRun(scene), columns: columns, rows: rows)
        if let command {
            // A mesh has formed by then.
            player.play(to: .zero + .seconds(2))
            player.type(command)
        }
        player.type("broadcast n0")
        player.play(to: player.now + .seconds(seconds))
        return player
    }

    private func pane(of player: Player, glyphs: GlyphSet = .braille) -> PathPane {
        PathPane(
            path: player.state.run.cluster.details.path,
            snapshot: player.state.run.cluster.snapshot, glyphs: glyphs)
    }

    private func sentence(of player: Player) -> String {
        pane(of: player).summary(within: .max).text
    }

    /// An upload takes 100 ms.
    private static let large = "bandwidth 8Mbit value-size 100kB"

    @Test(arguments: [
        (
            "topology star node-count 6 \(large)",
            "Queues took 400 of 510 ms: n0 first sent the value to 4 other peers."
        ),
        (
            "topology line node-count 4 \(large)",
            "Uploads took 300 of 330 ms: each sender must transmit the whole value."
        ),
        (
            "topology line node-count 4 bandwidth 1Gbit",
            "Flight took 30 of 30 ms: 3 links of 10 ms."
        ),
        (
            "topology star node-count 3 latency 120 \(large)",
            "Flight took 120 of 320 ms, and queues 100: n0 first sent the value to 1 other peer."
        ),
        (
            "topology line node-count 4 dissemination gossipsub validation 50ms",
            "Validation took 100 of 130 ms: 2 nodes checked the value for 50 ms each."
        ),
    ])
    func `A sentence names the largest cause`(settings: String, expected: String) throws {
        #expect(sentence(of: try player(settings)) == expected)
    }

    @Test func `After flight, a remark names the largest delay at the senders`() throws {
        let player = try player("topology star node-count 6 bandwidth 800Mbit value-size 100kB")
        let path = try #require(player.state.run.cluster.details.path)
        let cause = PathCause(path: path, snapshot: player.state.run.cluster.snapshot)
        #expect(cause.mainSentence == "Flight took 10.0 of 15.0 ms: 1 link of 10.0 ms.")
        #expect(
            cause.secondSentence == "Queues added 4.0 ms: n0 first sent the value to 4 other peers."
        )
    }

    @Test func `A batch and a request are told apart from anti-entropy`() throws {
        let line = "topology line node-count 4 bandwidth 1Gbit"
        let batched = sentence(of: try player("\(line) batch-interval 500ms"))
        #expect(batched.hasPrefix("Waiting took") && batched.hasSuffix("until its next batch."))
        let lazy = sentence(of: try player("\(line) dissemination gossipsub d 0"))
        #expect(lazy.contains("got no push in time, and n2 supplied"))
        #expect(lazy.hasSuffix("(IHAVE and IWANT)."))
    }

    @Test func `Copies of an earlier value do not count as those of this one`() throws {
        var player = try player("topology star node-count 6 \(Self.large)", seconds: 0)
        for _ in 0..<2 { player.type("broadcast n0") }
        player.play(to: player.now + .seconds(5))
        #expect(sentence(of: player).hasSuffix("n0 was still sending earlier messages."))
    }

    @Test func `The parts of a path add up to the time to the last node`() throws {
        let player = try player("dissemination gossipsub validation 5ms \(Self.large)", seconds: 9)
        let path = try #require(player.state.run.cluster.details.path)
        let arrivals = try #require(player.state.run.cluster.details.shownValueArrivals)
        #expect(path.times.total == arrivals.duration)
        #expect(path.destination == arrivals.arrivals.last?.node)
        #expect(path.hops.first?.source == NodeID(0))
    }

    @Test func `Each hop starts where the previous one ends`() throws {
        let pane = pane(of: try player("topology line node-count 3 \(Self.large)"))
        let lines = drawn(pane, columns: 54, rows: 7).text.split(separator: "\n").map(String.init)
        let bar = String(repeating: "█", count: 20) + "──"
        let gap = String(repeating: " ", count: 22)
        #expect(lines.contains("n0→n1 \(bar)\(gap) 110"))
        #expect(lines.contains("n1→n2 \(gap)\(bar) 110"))
        #expect(lines.last == "█ upload 200  ─ flight 20")
    }

    @Test(arguments: [(80, 24), (120, 40), (160, 50)])
    func `The first screen has the path, and still the value sets and the histogram`(
        columns: Int, rows: Int
    ) throws {
        let settings = "topology star node-count 6 \(Self.large)"
        var unselected = try player(settings, columns: columns, rows: rows)
        unselected.press(.escape)
        let text = render(unselected.state).text
        for words in ["why n5 was last", "Queues took 400 of 510 ms", "value sets", "mean 310"] {
            #expect(text.contains(words), "\(words)")
        }
        #expect(!render(try player("seed 7").state).text.contains("was last"))
    }

    @Test(arguments: [
        ("pause", "resume", "Pauses took 890 of 1,000 ms: the message waited for n1 to resume."),
        ("kill", "restart", "n1 was down until 3.000 s, and then got it from n0."),
    ])
    func `An outage of the last node is named`(start: String, end: String, words: String) throws {
        let settings = "topology line node-count 2 dissemination gossipsub \(Self.large)"
        var player = try player(settings, seconds: 0, before: "\(start) n1")
        player.play(to: .zero + .seconds(3))
        player.type("\(end) n1")
        player.play(to: .zero + .seconds(6))
        player.press(.escape)
        #expect(sentence(of: player).hasSuffix(words), "\(sentence(of: player))")
    }

    @Test func `A last node that had the value before is said to have lost it`() throws {
        let settings = "topology line node-count 2 dissemination gossipsub \(Self.large)"
        var player = try player(settings, seconds: 0)
        player.play(to: .zero + .milliseconds(500))
        player.type("kill n1")
        player.play(to: .zero + .seconds(1))
        player.type("restart n1")
        player.play(to: .zero + .seconds(6))
        player.press(.escape)
        #expect(
            sentence(of: player).contains("n1 lost the value in a crash, was down until 1.000 s"))
    }

    @Test func `A selected node has its path, until Esc`() throws {
        var player = try player("topology line node-count 6 \(Self.large)")
        player.type("select n2")
        #expect(
            player.state.run.cluster.details.path?.hops.map(\.destination) == [
                NodeID(1), NodeID(2),
            ])
        #expect(render(player.state).text.contains("path to n2"))
        player.press(.escape)
        #expect(player.state.run.cluster.details.path?.destination == NodeID(5))
    }

    @Test func `A long path stays within any area, also in ASCII`() throws {
        let player = try player("topology line node-count 40 \(Self.large)")
        let pane = pane(of: player, glyphs: .ascii)
        for columns in [0, 1, 12, 20, 30, 58] {
            for rows in [0, 1, 3, 5, 10, 60] {
                var canvas = Canvas(columns: columns + 2, rows: rows + 2)
                pane.draw(on: &canvas, in: canvas.bounds.insideBorder)
                var inside = Canvas(columns: canvas.columns, rows: canvas.rows)
                inside.draw(drawn(pane, columns: columns, rows: rows), column: 1, row: 1)
                #expect(canvas == inside, "\(columns)x\(rows)")
                #expect(!canvas.shown(with: .ascii).text.contains("?"))
            }
        }
    }

    @Test func `The statistics count duplicates and kinds, and not operations`() throws {
        var player = try player("dissemination gossipsub \(Self.large)", columns: 160, rows: 50)
        player.type("view statistics")
        let (text, snapshot) = (render(player.state).text, player.state.run.cluster.snapshot)
        let mean = try #require(snapshot[.meanDeliveryLatency])
        let duplicates = try #require(snapshot[.duplicatesPerNode])
        #expect(text.contains("mean \(mean.withNoDecimals)  median"))
        #expect(text.contains("\(duplicates.withTwoDecimals) duplicates per node"))
        for entry in snapshot.statistics.traffic.byKind {
            let row = text.split(separator: "\n").first { $0.hasPrefix("│ \(entry.kind) ") }
            #expect(row?.contains(" \(entry.messageCount.grouped) ") == true, "\(entry.kind)")
        }
        #expect(!text.contains("per operation"))
    }

    @Test func `The rows of a wide tree show when their nodes got the value`() throws {
        let settings = "topology star node-count 301 bandwidth 800Mbit value-size 100kB"
        var player = try player(settings)
        player.press("Y")
        let text = render(player.state).text
        #expect(text.contains("by their arrival times"))
        #expect(text.firstMatch(of: /hop +ms new 0 +100 +200/) != nil)
    }
}
