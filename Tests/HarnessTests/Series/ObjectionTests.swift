import Checkers
import Engine
import JSON
import Testing
import Workloads

@testable import Harness

/// The mistakes that a series counts, and those that a shrunk run may name.
@Suite struct ObjectionTests {
    /// Returns a valid run of a node that prints a line for people if `isTalkative`.
    private func echoRun(isTalkative: Bool) throws -> TestRecord {
        var plan = TestPlan.short(EchoWorkload())
        plan.isForgiving = true
        return try ScriptedRun(plan) { node in
            node.on("echo") { request in
                if isTalkative { node.print("here\n") }
                node.reply(to: request, ["echo": request["echo"]])
            }
        }.record
    }

    @Test func aValidRunWithAProvenMistakeHasOneAndCanBeShrunk() throws {
        let record = try echoRun(isTalkative: true)
        #expect(record.exitStatus == 0)
        #expect(record.objection?.failure == "not passed (not a message)")
        #expect(try TestShrinker(record, running: ["/node"], storingIn: "store") != nil)
    }

    @Test func aValueThatNobodyWroteIsAProvenMistake() throws {
        var plan = TestPlan.short(TransactionWorkload.registers)
        plan.options.consistencyModels = [try #require(ConsistencyModel(named: "read-uncommitted"))]
        let record = try ScriptedRun(plan) { node in
            TransactionNodes.alone(node)
            node.changeReplies { reply, _ in
                reply["txn"] = reply["txn"].map { steps in
                    .array(steps.list.map { .array($0.list.map { $0 == .null ? 0 : $0 }) })
                }
            }
        }.record
        #expect(record.exitStatus == 0)
        #expect(record.objection?.text == "a read returned a value that nobody wrote")
    }

    @Test func aCorrectNodeHasNone() throws {
        let record = try echoRun(isTalkative: false)
        #expect(record.objection == nil)
        #expect(try TestShrinker(record, running: ["/node"], storingIn: "store") == nil)
    }

    @Test(arguments: [false, true])
    func aShrunkRunNamesAHypothesisOnlyIfTheFullRunDid(isSupported: Bool) throws {
        var plan = TestPlan.short(CounterWorkload.growOnly, nodeCount: 2)
        let full = try ScriptedRun(plan, CounterNodes.countsAlone).record
        let kind = try #require(full.mistakes.first { $0.kind.isHypothesis }).kind
        plan.allowedHypotheses = isSupported ? [kind] : [.deadlock]
        let shrunk = try ScriptedRun(plan, CounterNodes.countsAlone)
        #expect(shrunk.record.exitStatus == 1)
        #expect(shrunk.record.mistakes.contains { $0.kind == kind } == isSupported)
        #expect(shrunk.log.contains(#""kind":"\#(kind.rawValue)""#) == isSupported)
    }

    @Test func aShrunkRunNamesAMistakeThatOneLineProves() throws {
        var plan = TestPlan.short(EchoWorkload())
        plan.allowedHypotheses = []
        let run = try ScriptedRun(plan) { node in node.on("echo") { _ in node.exit(1) } }
        #expect(run.record.mistakes.contains { $0.kind == .ended })
    }
}
