import Drawing
import Engine
import TestSupport
import Testing

@testable import Formats
@testable import GossipTUI

/// The load that follows `i`, and the trade that it shows.
struct SteadyLoadTests {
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

    // MARK: The figures

    @Test(
        .needsOptimizedEngine, arguments: ["grid", "heap"], ["none", "push"])
    func `Each interval keeps its figure, and the table has the maxima`(
        topology: String, gossip: String
    ) throws {
        for seed in 0..<(LongTests.areWanted ? 10 : 1) {
            let size = [(120, 40), (80, 24)][seed % 2]
            var player = try Player(
                options: "--topology \(topology) --gossip-mode \(gossip) --seed \(seed)",
                columns: size.0, rows: size.1)
            try checkLadder(of: &player, seed: seed)
        }
    }

    /// Presses `i` for each interval, and reads the screen at three random times after each key.
    private func checkLadder(of player: inout Player, seed: Int) throws {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        var figures: [String: [Double]] = [:]
        var priceCount = 0

        player.play(for: 1 + random.integer(below: 2_000))
        for keyCount in 1...5 {
            player.press("i")
            for least in [1, 1_000, 3_500] {
                player.play(for: least + random.integer(below: 1_500))
                let screen = try BatchScreen(player)
                for bar in screen.bars { figures[bar.label, default: []].append(bar.number) }

                #expect(screen.bars.count == keyCount + 1, screen.note)
                #expect(screen.title.contains("messages"), screen.note)
                #expect(screen.bars.allSatisfy { $0.seconds > 0 }, screen.note)
                #expect(screen.maxima.isEmpty || screen.hasMaxima, screen.note)
                if screen.hasMaxima { priceCount += 1 }
            }
        }

        let note: Comment = "seed \(seed): \(figures)"
        let ladder = try ["unbatched", "20 ms", "50 ms", "100 ms", "200 ms", "500 ms"].map {
            let seen = try #require(figures[$0], note)
            return try (#require(seen.min()), #require(seen.max()))
        }
        for (low, high) in ladder {
            let lastDigit = high < 10 ? 0.1 : 1
            #expect(high - low <= max(0.05 * high, lastDigit) + 1e-9, note)
        }
        #expect(zip(ladder, ladder.dropFirst()).allSatisfy { $0.0 > $1.1 }, note)
        #expect(priceCount >= 5, note)
    }

    @Test func `The README's keys end with the gain and its price`() throws {
        let player = try player(pressing: "t", "p", "p", "i")
        let screen = try BatchScreen(player)
        // An unbatched flood of the heap needs 49 messages, and gossip half a message more.
        #expect(screen.bars.map(\.label) == ["unbatched", "50 ms"])
        #expect(abs(screen.bars[0].number - 49.5) <= 1 && abs(screen.bars[1].number - 18.5) <= 1)
        #expect(try player.text(of: .changeSummary).contains("wait at each hop to share messages."))
        #expect(screen.bars.map(\.seconds) == [0.5, 0.7] && screen.hasMaxima)
        #expect(render(player.state).text.contains("50 ms batches · 50 values/s · gossip"))
    }

    @Test(.needsOptimizedEngine, arguments: ["50ms", "200ms", "500ms"])
    func `A bar has the rate of messages that the nodes really send`(interval: String) throws {
        var player = try player(options: "--topology heap --gossip-mode push")
        player.type("batch-interval \(interval)")
        let bar = try BatchScreen(player).bars[1].number

        func sentCount(after milliseconds: Int) -> Double {
            player.play(for: milliseconds)
            return Double(player.clusters.first.report.traffic.serverSendCount)
        }
        let start = sentCount(after: 5_000)
        let perValue = (sentCount(after: 20_000) - start) / (20 * 50)
        #expect(abs(bar / perValue - 1) < 0.05)
    }

    @Test(.needsOptimizedEngine)
    func `After each key, batches are in flight in nearly every frame`() throws {
        var player = try player(pressing: "t")
        for _ in 0..<5 {
            player.press("i")
            player.play(for: 500)
            let frameCount = (0..<100).count { _ in
                player.play(for: 10)
                return !player.state.run.cluster.snapshot.messages.isEmpty
            }
            #expect(frameCount >= 95)
        }
    }

    // MARK: The load

    @Test func `The key, the command and the menu start the same load`() throws {
        let start = try player(pressing: " ")
        var (byKey, byCommand, byMenu) = (start, start, start)
        byKey.press("i")
        byCommand.type("batch-interval 50ms")
        byMenu.state.run.views.menuRow = .batchInterval
        for key in [.enter, .right] as [Key] { byMenu.press(key) }

        #expect([byKey, byCommand, byMenu].allSatisfy { $0.pace == .interval(.milliseconds(20)) })
        #expect(byKey.clusters.first.session == byCommand.clusters.first.session)
        #expect(byMenu.state.notice.text?.hasSuffix("clients now send 50 values a second") == true)
    }

    @Test(arguments: [
        "batch-interval 0ms", "reset", "node-count 400", "topology total", "protocol gossipsub",
    ])
    func `One value at a time returns where the load has no place`(line: String) throws {
        var player = try player()
        player.model.press("i")
        player.model.perform(.input(.openCommandLine(line)))
        player.model.press(.enter)
        #expect(player.clusters.first.scenario.workload == Scenario.interactiveDefault.workload)
    }

    @Test(arguments: ["", "--node-count 400"])
    func `Switching batches off shows no bars if the load ends too`(options: String) throws {
        var player = try Player(options: "--batch-interval 20ms \(options)")
        player.model.press("i")
        let text = try player.text(of: .changeSummary)
        #expect(text.hasPrefix("no batches") && !text.contains("messages per"))
    }

    @Test(arguments: [
        "--rate 10", "--rate 0", "--rest 1s", "--rest 250ms", "--value-interval 100ms",
        "--node-count 400",
        "--bandwidth 1Mbit", "--protocol swim",
    ])
    func `Other loads and clusters keep their clients`(options: String) throws {
        var player = try Player(options: options)
        let workload = player.clusters.first.scenario.workload
        player.model.press("i")
        #expect(player.state.run.cluster.snapshot.sendsBatches)
        #expect(player.clusters.first.scenario.workload == workload)
    }

    @Test(arguments: ["rest 250ms", "value-interval 20ms"])
    func `A typed pace stays, even if it is one of the dashboard's own`(line: String) throws {
        var player = try Player(options: "--rate 5")
        player.type(line)
        let pace = player.pace
        for _ in 0..<6 {
            player.model.press("i")
            #expect(pace != nil && player.pace == pace)
        }
    }

    @Test func `Typing the present pace keeps it`() throws {
        var player = try player(pressing: " ", "i")
        for line in ["value-interval 20ms", "batch-interval 0ms"] { player.type(line) }
        #expect(player.pace == .interval(.milliseconds(20)))
        #expect(try BatchScreen(player).bars.map(\.label) == ["unbatched", "50 ms"])
    }

    @Test(arguments: ["--value-interval 20ms", "--rate 30"], ["p", "i"] as [Key])
    func `A branch from the pause before a new topology keeps the load`(options: String, key: Key)
        throws
    {
        var player = try player(options: "\(options) --node-count 9")
        let (time, workload) = (player.now, player.clusters.first.scenario.workload)
        player.model.press("t")
        player.model.perform(.time(.togglePause))
        player.clusters.seek(to: time + .milliseconds(60))
        player.model.updateState()
        try #require(player.clusters.first.scenario.workload.rate == 0)

        player.model.press(key)
        #expect(player.clusters.first.scenario.workload == workload)
    }

    @Test func `Under a stream, another interval takes effect at once`() throws {
        var player = try player(pressing: " ", options: "--value-interval 20ms --node-count 9")
        let time = player.now
        player.model.press("i")
        #expect(player.now == time && player.state.run.cluster.snapshot.sendsBatches)
    }

    @Test(arguments: ["20ms", "300ms"])
    func `Another topology loses no value, and the values go on`(interval: String) throws {
        var player = try player(options: "--value-interval \(interval) --gossip-mode none")
        let (time, workload) = (player.now, player.clusters.first.scenario.workload)
        player.model.press("t")
        #expect(player.now > time && player.now < time + .seconds(1))
        #expect(player.clusters.first.scenario.workload == workload)

        player.clusters.advance(to: player.now + .seconds(1))
        #expect(player.clusters.first.snapshot(recentValueCount: 0).missingValues.isEmpty)
    }

    // MARK: Sessions

    @Test(.needsOptimizedEngine)
    func `A session with the load replays from its line and its file`() throws {
        var player = try player(pressing: "i", "t", "i")
        player.type("batch-interval 0ms")
        player.play(for: 1_000)
        let run = player.clusters.first

        let words = try #require(run.session.arguments)
        let line = try #require(words.last)
        #expect(line.contains("value-interval 20ms@") && line.contains("rest 250ms@"))
        let fromLine = try Session(commandText: line, in: run.session.scenario)
        let fromFile = try Session(run.session.json(with: run.report))
        for session in [fromLine, fromFile] {
            #expect(ClusterRun(session).session.digest == run.session.digest)
        }
    }

    @Test func `A stored line with batches keeps its bursts`() throws {
        let player = try Player(options: "", doing: "batch-interval 50ms@1 broadcast n0@1 end@1.1")
        #expect(player.pace == Scenario.interactiveDefault.workload.pace)
        #expect(render(player.state).text.contains("8 values at a time"))
    }
}

extension Player {
    fileprivate var pace: Workload.Pace? { clusters.first.scenario.workload.pace }
}
