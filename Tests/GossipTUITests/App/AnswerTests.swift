import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// The sentences that answer a change, as a student reads them.
struct AnswerTests {
    /// Presses the keys and types the commands in `steps`, with a second before and after each.
    private func player(after steps: [String], options: String = "") throws -> Player {
        var player = try Player(options: options)
        player.play(for: 1_000)
        for step in steps {
            player.take(step)
            player.play(for: 1_000)
        }
        return player
    }

    @Test(.needsOptimizedEngine)
    func `Every answer has at most two sentences, and none about its method`() throws {
        let steps = [
            "t", "t", "T", "p", "p", "i", "i", "x", "z", "b", "loss 0.2", "rate 0", "rate 10",
            "gossip-mode none", "unlink n0 n1", "clog 300ms n0|*", "heal", "restart", "resume",
            "protocol plumtree", "topology heap latency 300", "latency-dist uniform",
        ]
        let seedCount = LongTests.areWanted ? 150 : 8
        var counts = [0, 0, 0]

        for seed in 0..<seedCount {
            var random = RandomStream(seed: UInt64(seed), purpose: .faults)
            let size = [(80, 24), (120, 40), (200, 60)][seed % 3]
            var player = try Player(options: "--seed \(seed)", columns: size.0, rows: size.1)
            for _ in 0..<8 {
                player.take(steps[random.integer(below: steps.count)])
                player.play(for: 1 + random.integer(below: 3_000))
                guard ScreenLayout(player.state).isVisible(.changeSummary) else { continue }

                let text = try player.text(of: .changeSummary)
                let count = text.matches(of: /\.(\s|$)/).count
                try #require(count <= 2, "\(text)")
                #expect(
                    !text.contains(/ontrol|omputed|to come|both sides|comparison waits/), "\(text)")
                counts[count] += 1
            }
        }
        #expect(counts[1] > 0 && counts[2] >= seedCount, "\(counts)")
    }

    @Test(arguments: [
        (["p", "t"], "Heal the cut with p to compare heap and grid after the repair.", "p"),
        (["z", "t"], "End the pause with :resume to compare heap and grid.", "resume"),
        (["clog 1s n0|*", "t"], "End the fault with :heal to compare heap and grid.", "heal"),
    ])
    func `An answer says what the user must do, and that works`(
        steps: [String], advice: String, remedy: String
    ) throws {
        var player = try player(after: steps, options: "--gossip-mode none")
        #expect(try player.text(of: .changeSummary).hasSuffix(advice))

        player.take(remedy)
        player.play(for: 5_000)
        #expect(try player.text(of: .changeSummary).contains(/grid \d+ ms heap \d+ ms/))
    }

    @Test func `A node that is down is named where it explains the bars`() throws {
        var player = try player(after: ["gossip-mode push", "kill n1", "kill n13", "t"])
        player.play(for: 6_000)
        let text = try player.text(of: .changeSummary)
        #expect(text.contains("on the heap includes a wait for gossip, because 2 nodes are down."))
    }

    @Test func `Nodes that only gossip are named after their gossip`() throws {
        let player = try player(after: ["protocol push-sum", "protocol push-pull"])
        #expect(try player.histogramHeadings()[1].hasPrefix("push-pull gossip"))
    }

    @Test func `The title does not explain gossip that only one side has`() throws {
        var player = try player(after: ["gossip-mode none"], options: "--gossip-interval 200ms")
        player.play(for: 1_000)
        #expect(player.comparison?.controlRunResult?.sides.baseline.hasAntiEntropyShortcut == true)
        #expect(try player.lines(of: .latency)[0] == "latency time to each node")
    }

    @Test(.needsOptimizedEngine)
    func `The line under the large figure names gossip if the hops do not explain it`() throws {
        var player = try player(after: ["gossip-mode push", "kill n1", "kill n5"])
        player.press(.escape)
        var gossipCount = 0
        for _ in 0..<60 {
            player.play(for: 500)
            guard let path = player.state.run.cluster.details.arrivalsOfLastCompleteValue else {
                continue
            }

            let text = try player.text(of: .statistics)
            guard player.state.run.cluster.snapshot.missingValues.isEmpty else {
                #expect(text.contains("missing values") && !text.contains(" ms"), "\(text)")
                continue
            }

            let isExplained =
                try abs(#require(path.duration).inMilliseconds - 100 * Double(path.lastHopCount))
                < 10
            #expect(isExplained || text.contains("a wait for gossip"), "\(text)")
            if text.contains("gossip") { gossipCount += 1 }
        }
        #expect(gossipCount > 0)
    }

    @Test func `What a cut keeps from nodes is counted once`() throws {
        let text = try player(after: ["p", "t"]).text(of: .latency)
        #expect(text.matches(of: /missing/).count == 1, "\(text)")
    }

    @Test func `A cut is blamed for the deliveries of an earlier value`() throws {
        let options = "--rate 0 --gossip-mode push"
        let start = "broadcast n0@1.3 partition n20-n24@1.5"
        let cut = try Player(options: options, doing: "\(start) end@2.9")
        #expect(try cut.histogramHeadings()[1] == "since the cut 5 deliveries missing")

        let healed = try Player(options: options, doing: "\(start) heal@3 end@9")
        let path = try #require(healed.clusters.first.arrivals(of: ValueID(1)))
        let time = try Int(#require(path.duration).inMilliseconds.rounded())
        #expect(time > 1_700)
        #expect(try healed.histogramHeadings()[1] == "since cut max \(time) ms, 5 deliveries late")
        #expect(try healed.text(of: .changeSummary).contains("since cut \(time.grouped) ms"))
    }
}

extension Player {
    /// Presses the key, or types the command.
    fileprivate mutating func take(_ step: String) {
        guard step.count == 1, let letter = step.first else { return type(step) }
        press(.character(letter))
    }
}
