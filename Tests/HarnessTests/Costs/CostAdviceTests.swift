import Engine
import Maelstrom
import TestSupport
import Testing

@testable import Harness

/// Follows each recommendation word for word, and tests the changed node.
struct CostAdviceTests {
    struct Example: Sendable, CustomTestStringConvertible {
        let testDescription: String
        let node: CostlyNode
        let limits: ChallengeLimits
        /// The names of the expected steps, by topology.
        let steps: [String: String]

        init(_ name: String, _ node: CostlyNode, grid: String, tree: String) {
            testDescription = name
            self.node = node
            limits = name.hasSuffix("3e") ? .challenge3e : .challenge3d
            steps = ["grid": grid, "tree4": tree]
        }
    }

    private static let second = TimeSpan.seconds(1)

    private static let examples = [
        Example(
            "flood.py", CostlyNode(sendsBack: true, timeout: second),
            grid: "star skipSender", tree: "skipSender"),
        Example(
            "acknowledged flood in 3e", CostlyNode(timeout: second),
            grid: "star batches", tree: "batches"),
        Example(
            "short time-out", CostlyNode(timeout: .milliseconds(120)),
            grid: "star waitBeforeRetry", tree: "waitBeforeRetry"),
        Example(
            "no repair", CostlyNode(batchInterval: .milliseconds(100)),
            grid: "star acknowledge", tree: "star acknowledge"),
        Example(
            "empty batches",
            CostlyNode(timeout: second, batchInterval: .milliseconds(25), sendsEmptyBatches: true),
            grid: "star batches", tree: "star batches"),
        Example(
            "slow batches to all nodes",
            CostlyNode(sendsDirectly: true, timeout: second, batchInterval: second),
            grid: "batches", tree: "batches"),
        Example(
            "retries in each batch",
            CostlyNode(batchInterval: .milliseconds(90), retriesInBatches: true),
            grid: "star", tree: "star"),
        Example(
            "rare anti-entropy in 3e", CostlyNode(sendsBack: true, repairInterval: .seconds(5)),
            grid: "batches antiEntropy", tree: "skipSender antiEntropy"),
        Example(
            "whole sets", CostlyNode(repairInterval: .milliseconds(300), pushes: false),
            grid: "starForRounds rounds", tree: "starForRounds rounds"),
        Example(
            "whole sets to random neighbours in 3e",
            CostlyNode(repairInterval: .milliseconds(200), repairsOneNeighbor: true, pushes: false),
            grid: "starForRounds onlyWholeSets", tree: "starForRounds onlyWholeSets"),
    ]

    /// Plays the challenge with shorter periods, in the same proportion. The report would not judge
    /// the cost of such a run, so the advisor is asked directly.
    private func advisor(
        for node: CostlyNode, _ limits: ChallengeLimits, _ program: ScriptedMachine.Program? = nil
    ) throws -> CostAdvisor {
        let plan = try node.plan([
            "--challenge", limits.shortName, "--time-limit", "8", "--recovery", "4s",
        ])
        var run: TestRun?
        let record = try ScriptedRun(
            plan, intervene: { current, _ in run = current }, program ?? node.program
        ).record
        #expect(record.exitStatus == 0)
        return CostAdvisor(try #require(run).messageReader.audit, of: record, limits: limits)
    }

    @Test(.longTier, arguments: examples, ["grid", "tree4"])
    func `The changed node meets the limits and the prediction, and survives partitions`(
        example: Example, topology: String
    ) throws {
        var node = example.node
        node.topology = topology
        let before = try advisor(for: node, example.limits)
        let recommendation = try #require(before.recommendation)
        let names = recommendation.steps.map { "\($0)".prefix(while: \.isLetter) }
        #expect(names.joined(separator: " ") == example.steps[topology])

        let predicted = before.cost(after: recommendation)
        try node.follow(
            recommendation.adviceLines(for: example.limits, predictedCost: predicted).dropFirst())
        let after = try advisor(for: node, example.limits)
        let measured = try #require(after.traffic.messagesPerOperation)
        #expect(abs(measured - predicted) <= 0.15 * predicted)
        #expect(measured < example.limits.messagesPerOperation)
        #expect(try #require(after.stableLatencies.quantile(0.5)) < example.limits.median)
        #expect(try #require(after.stableLatencies.maximum) < example.limits.maximum)

        let plan = try node.plan(["--challenge", "3d", "--rate", "5"])
        let run = try ScriptedRun(try #require(plan.partitioned), node.program)
        #expect(run.outcome.exitStatus == 0 && !run.record.lacksPartitions, run.comment)
    }

    @Test(.longTier) func `Reads from a stale cache get no advice`() throws {
        let advisor = try advisor(for: CostlyNode(), .challenge3d) { node in
            let values = BroadcastNodes.sendsToAll(node)
            var cache: JSONValue = []
            node.every(.seconds(2)) { cache = .numbers(values.all) }
            node.on("read") { node.reply(to: $0, ["messages": cache]) }
        }
        #expect(!advisor.isFastEnough && advisor.recommendation == nil)
    }

    @Test func `A log keeps its recommendation, but not the unsafe advice of 0.12.0`() throws {
        let run = try CostlyNode(topology: "line").run("--challenge", "3d", "--time-limit", "3")
        var stored = try run.part(until: .distantFuture)
        #expect(stored.judgement.cause == run.record.judgement.cause)
        #expect(stored.judgement.cause?.advice.contains("Use a star") == true)

        stored.trafficFindings = TrafficFindings(["advice": ["Send values without a reply."]])
        #expect(stored.judgement.cause?.advice.hasPrefix("This log is from an earlier") == true)
    }
}
