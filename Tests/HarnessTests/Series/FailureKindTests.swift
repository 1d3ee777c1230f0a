import Engine
import JSON
import Testing
import Workloads

@testable import Harness

/// The ways in which runs fail, by which they are counted and shrunk.
@Suite struct FailureKindTests {
    private func kinds(
        _ workload: any MaelstromWorkload, seed: UInt64 = 5,
        _ program: @escaping ScriptedMachine.Program
    ) throws -> [String] {
        let plan = TestPlan.short(workload, nodeCount: 2) { $0.seed = seed }
        return try ScriptedRun(plan, program).record.failureKinds
    }

    @Test func aValidRunHasNone() throws {
        #expect(try kinds(CounterWorkload.growOnly, CounterNodes.comparesAndSets) == [])
    }

    /// The numbers of wrong reads and of lost values differ from run to run.
    @Test func itIsTheSameWhateverTheExtent() throws {
        for seed in 1...3 {
            let seed = UInt64(seed)
            #expect(
                try kinds(CounterWorkload.growOnly, seed: seed, CounterNodes.countsAlone)
                    == ["a wrong sum"])
            #expect(
                try kinds(BroadcastWorkload(), seed: seed, BroadcastNodes.neverReplicates)
                    == ["lost values"])
        }
    }

    @Test func theCauseBelongsToIt() throws {
        #expect(
            try kinds(CounterWorkload.growOnly, CounterNodes.writesBack)
                == ["a wrong sum (a change was written over)", "a wrong sum"])
    }

    /// Only a run in which clients waited in vain may have failed because the machine was busy.
    @Test func aFailureWithAllAnswersIsNoMatterOfTime() throws {
        let plan = TestPlan.short(CounterWorkload.growOnly, nodeCount: 2)
        let wrong = try ScriptedRun(plan, CounterNodes.countsAlone).record
        #expect(wrong.exitStatus == 1 && wrong.rulesOutLateness)
        let silent = try ScriptedRun(plan) { node in
            node.on("read") { node.reply(to: $0, ["value": 0]) }
        }.record
        #expect(silent.exitStatus != 0 && !silent.rulesOutLateness)
    }

    @Test func aCrashIsAKindOfItsOwn() throws {
        let kinds = try kinds(EchoWorkload()) { node in
            node.on("echo") { _ in node.exit(1) }
        }
        #expect(kinds == ["a node ended by itself"])
    }
}
