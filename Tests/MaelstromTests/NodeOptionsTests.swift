import ArgumentParser
import Engine
import Formats
import TestSupport
import Testing

@testable import MaelstromNode

/// The protocols that the node's options select, in the simulator.
struct NodeOptionsTests {
    /// Each row has the values of one option. None names a preset or a protocol.
    private static let choices = [
        ["grid", "line", "ring", "star", "heap", "tree2", "tree4", "total"].map {
            "--topology \($0)"
        },
        ["0ms", "10ms", "100ms", "1s", "3s", "60s"].map { "--batch-interval \($0)" },
        ["push", "pull", "push-pull", "push-pull-digest", "vectors"].map { "--gossip-mode \($0)" },
        ["200ms", "700ms", "1s", "2s", "5s", "60s"].map { "--gossip-interval \($0)" },
        ["1", "2", "4", "9", "30"].map { "--gossip-fanout \($0)" },
        ["periodic", "poisson", "synchronous"].map { "--gossip-clock \($0)" },
        ["periodic", "poisson", "synchronous"].map { "--batch-clock \($0)" },
        ["all", "neighbors"].map { "--gossip-peers \($0)" },
        ["--gossip-relay", "--no-gossip-relay"], ["--strict-rounds", "--no-strict-rounds"],
        ["--send-empty-batches", "--no-send-empty-batches"], ["--hand-off", "--no-hand-off"],
        ["--challenge 3c", "--challenge 3e"],
    ]

    /// Returns the scenario that the node takes its protocol from; nil if it refuses `line`.
    private func scenario(for line: String) throws -> Scenario? {
        let arguments = line.split(separator: " ").map(String.init)
        let options = NodeOptions(given: try GivenSettings(arguments: arguments))
        do {
            try options.validate()
        } catch is ValidationError {
            return nil
        }
        return try options.scenario()
    }

    @Test(.needsOptimizedEngine)
    func `Options that name no design are refused, or lose nothing in a partition`() throws {
        var outcomes: [String: Int] = [:]
        let lineCount = LongTests.areWanted ? 1_000 : 100
        for seed in 0..<UInt64(lineCount) {
            var random = RandomStream(seed: seed, purpose: .node, index: 0)
            let options = Self.choices.filter { row in
                let isTopology = row == Self.choices[0]
                return Int.random(in: 0..<(isTopology ? 2 : 4), using: &random) == 0
            }
            let line = options.compactMap { $0.randomElement(using: &random) }
                .joined(separator: " ")

            guard let node = try scenario(for: line) else {
                outcomes["refused", default: 0] += 1
                continue
            }
            outcomes[node.broadcastProtocol.rule.name, default: 0] += 1

            var test = Scenario().seeded(seed)
            test.broadcastProtocol = node.broadcastProtocol
            test.topology = node.topology
            test.nodeCount = seed.isMultiple(of: 2) ? 5 : 25
            test.workload.rate = 10
            test.workload.timeLimit = .seconds(10)
            let kind = try #require(PartitionKind.allCases.randomElement(using: &random))
            test.faults = [ScheduledFault(.partition(kind), from: .seconds(2), to: nil)]

            let report = Experiment(test).run()
            #expect(report.isValid && report.propagation.incomplete.isEmpty, "\(seed): \(line)")
        }

        for outcome in ["refused", "hub", "flood"] {
            #expect(outcomes[outcome, default: 0] > lineCount / 10, "\(outcomes)")
        }
    }

    @Test(arguments: [
        "", "--batch-interval 100ms", "--no-send-empty-batches", "--gossip-peers all",
        "--batch-clock periodic", "--no-strict-rounds", "--gossip-mode vectors", "--hand-off",
        "--gossip-interval 1s --gossip-fanout 1 --gossip-relay", "--challenge 3c",
    ])
    func `Stating a default leaves the default node`(line: String) throws {
        let standard = NamedScenario.defaultNode.scenario.broadcastProtocol
        #expect(try scenario(for: line)?.broadcastProtocol == standard)
    }

    @Test(arguments: ["", " --challenge 3d", " --gossip-mode push", " --batch-interval 0ms"])
    func `A topology selects a flood with repair`(defaults: String) throws {
        let flood = BroadcastProtocol(
            antiEntropy: AntiEntropy(.push, every: .seconds(1), fanout: 4))
        #expect(try scenario(for: "--topology tree4" + defaults)?.broadcastProtocol == flood)
    }
}
