import ArgumentParser
import Checkers
import Engine
import JSON
import Testing
import Workloads

@testable import Harness

/// The verdict in words.
@Suite struct JudgementTests {
    /// Plays a run on the cluster of the challenges 3d and 3e.
    private func judgement(
        _ workload: any MaelstromWorkload, challenge: String? = nil,
        _ families: [Nemesis.Family] = [],
        _ program: @escaping ScriptedMachine.Program
    ) throws -> Judgement {
        var plan = TestPlan.short(workload, nodeCount: 25) { scenario in
            scenario.workload.rate = 100
            scenario.workload.timeLimit = .seconds(1)
            scenario.network.latency.meanMilliseconds = 100
            scenario.nemesis.families = families
        }
        plan.challenge = challenge
        let run = try ScriptedRun(plan, program)
        return run.record.judgement
    }

    @Test func theLimitsAreForBroadcastsWithoutFaults() throws {
        #expect(try judgement(EchoWorkload()) { EchoNodes.plain($0) }.results.isEmpty)
        let faulty = try judgement(BroadcastWorkload(), [.pause]) { BroadcastNodes.star($0) }
        #expect(faulty.results.isEmpty)
    }

    /// A flood over the grid has a median of about 450 ms.
    @Test func `A slow node is blamed for its hops, also in the stored run`() throws {
        var plan = try Self.plan(["--challenge", "3d", "--time-limit", "2"])
        plan.scenario.seed = 5
        let run = try ScriptedRun(plan, BroadcastNodes.flood)
        #expect(run.verdict.hasPrefix("VALID") && run.verdict.hasSuffix(", but too slow for 3d"))
        for record in [run.record, try run.part(until: .distantFuture)] {
            #expect(
                record.judgement.cause?.finding
                    == "are too slow: the slowest value took 8 hops of 100 ms")
        }
    }

    private static func plan(_ words: [String]) throws -> TestPlan {
        try TestOptions.parse(["--bin", "/bin/sh", "--seed", "1"] + words).plan()
    }

    @Test(
        arguments: [
            ("3b", []), ("3b --node-count 6 --time-limit 21", []),
            ("3b -n 5", [.nodeCount(1, required: 5)]), ("3b --rate 2", [.rate(2, required: 10)]),
            ("3b --recovery 11", [.option("recovery")]),
            ("3b --concurrency 1", [.option("concurrency")]),
            ("3c --nemesis duplicate", [.noPartitions]),
        ] as [(String, [ChallengeVerdict.Gap])])
    func `An easier run is not judged`(options: String, gaps: [ChallengeVerdict.Gap]) throws {
        let plan = try Self.plan(["--challenge"] + options.split(separator: " ").map { String($0) })
        let record = try ScriptedRun(plan, BroadcastNodes.flood).record
        #expect(record.exitStatus == 0 && record.judgement.gaps == gaps)
        #expect(record.isPassed == gaps.isEmpty)
    }

    @Test func losesInARunThatEndedEarlyAreNobodysFault() throws {
        var plan = TestPlan.short(BroadcastWorkload(), nodeCount: 2)
        plan.scenario.workload.timeLimit = .seconds(3)
        let whole = try ScriptedRun(plan) { BroadcastNodes.neverReplicates($0) }
        #expect(whole.record.verdict.reason.contains("were lost"))
        let part = try whole.part(until: .zero + .seconds(3))
        let judgement = part.judgement
        #expect(judgement.word == "PARTIAL")
        #expect(
            judgement.reason == "ended after 2 s: missing values may still have been in flight")
        #expect(part.verdict.findings.firstLost == nil)
        #expect(part.json.value(at: "workload", "valid?") == "unknown")
    }
}
