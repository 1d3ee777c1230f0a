import Engine
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Runs of correct nodes, which decide if a small run can confirm a fix.
@Suite struct ReferenceRunTests {
    private func plan(_ name: String, requests: Double, seed: UInt64 = 5) throws -> TestPlan {
        .short(try #require(Workloads.named(name))) { scenario in
            scenario.workload.clientCount = 2
            scenario.workload.timeLimit = .seconds(1)
            (scenario.workload.rate, scenario.seed) = (requests, seed)
        }
    }

    @Test(arguments: Workloads.names)
    func correctNodesPassEveryWorkload(name: String) throws {
        let record = try #require(try plan(name, requests: 200).referenceRecord)
        #expect(record.exitStatus == 0 && record.defect == nil, "\(record.verdict.reason)")
    }

    /// Real nodes must pass exactly the runs that the reference passes.
    @Test(
        arguments: LongTests.sample(
            [
                ("broadcast", "bc-flood", 2.0), ("lin-kv", "kv-one", 10),
                ("txn-rw-register", "tx-one", 1),
                ("kafka", "log-one", 1),
            ], oneIn: 3))
    func theReferencePredictsTheVerdictOnATinyRun(name: String, node: String, count: Double) throws
    {
        let program = try #require(CorpusTests.programs[node])
        var verdicts: Set<Bool> = []
        for seed: UInt64 in 1...20 {
            let plan = try plan(name, requests: count, seed: seed)
            let isValid = try ScriptedRun(plan, program).record.exitStatus == 0
            #expect((plan.reasonWhyCorrectNodesFail == nil) == isValid, "seed \(seed)")
            verdicts.insert(isValid)
        }
        #expect(verdicts == [false, true])
    }

    @Test func aChallengeWithPartitionsGetsASeedThatCutsALink() throws {
        var plan = TestPlan.short(CounterWorkload.growOnly, nodeCount: 3) {
            ($0.seed, $0.nemesis.families) = (1, [.partition])
        }
        #expect(plan.partitioned == nil)
        plan.challengeName = "4"
        let first = try ScriptedRun(plan, CounterNodes.comparesAndSets).record
        #expect(!first.hasCutLinks && first.lacksPartitions)
        let second = try ScriptedRun(try #require(plan.partitioned), CounterNodes.comparesAndSets)
        #expect(second.record.hasCutLinks && !second.record.lacksPartitions)
    }

    @Test func theChallengesThatRequirePartitionsAreThoseOfThePages() {
        let names = Challenge.all.filter(\.requiresPartitions).map(\.name)
        #expect(names == ["2", "3c", "3d", "4", "6b", "6c"])
    }
}
