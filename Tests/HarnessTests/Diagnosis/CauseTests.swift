import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Mistakes on runs that have them. `CorpusTests` tries right runs.
@Suite struct CauseTests {
    private func run(
        _ workload: any MaelstromWorkload, nodeCount: Int = 2,
        _ change: (inout Scenario) -> Void = { _ in }, _ program: @escaping ScriptedMachine.Program
    ) throws -> ScriptedRun {
        let plan = TestPlan.short(workload, nodeCount: nodeCount) { scenario in
            scenario.workload.clientCount = 2 * nodeCount
            scenario.workload.rate = 60
            scenario.network.latency.meanMilliseconds = 10
            change(&scenario)
        }
        return try ScriptedRun(plan, program)
    }

    /// Expects that this mistake comes first, in these words.
    private func expect(
        _ run: ScriptedRun, _ kind: Mistake.Kind, _ words: String,
        at location: SourceLocation = #_sourceLocation
    ) {
        let text = Comment(rawValue: "\(run.verdict)\n\(run.explanations)")
        #expect(run.record.mistakesToReport.first?.kind == kind, text, sourceLocation: location)
        #expect(run.explanations.contains(words), text, sourceLocation: location)
    }

    // MARK: Replies

    @Test func aRefusedCommitUndoesAPoll() throws {
        let run = try run(KafkaWorkload(), nodeCount: 1) { node in
            LogNodes.keepsLogs(node)
            var count = 0
            node.on("commit_offsets") { request in
                count += 1
                if count % 3 == 0 { node.fail(request, 30) } else { node.reply(to: request) }
            }
        }
        expect(run, .refusedCommit, "Try the commit again in the node")
    }

    @Test func aTransactionComesBackChanged() throws {
        func run(_ change: @escaping ([JSONValue]) -> [JSONValue]) throws -> ScriptedRun {
            try self.run(TransactionWorkload.registers, nodeCount: 1) { node in
                node.on("txn") { request in
                    node.reply(to: request, ["txn": .array(change(request["txn"].list))])
                }
            }
        }
        expect(
            try run { $0.filter { $0.list[0] == "r" } }, .malformedReply,
            "Answer with all operations")
        expect(
            try run { $0.map { [$0.list[0], .string("\($0.list[1])"), $0.list[2]] } },
            .malformedReply, "the key became a string")
    }
}
