import ArgumentParser
import Checkers
import Engine
import JSON
import TestSupport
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
        plan.challengeName = challenge
        let run = try ScriptedRun(plan, program)
        return run.record.judgement
    }

    @Test func theLimitsAreForBroadcastsWithoutFaults() throws {
        #expect(try judgement(EchoWorkload()) { EchoNodes.plain($0) }.challengeResults.isEmpty)
        let faulty = try judgement(BroadcastWorkload(), [.pause]) { BroadcastNodes.star($0) }
        #expect(faulty.challengeResults.isEmpty)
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
            #expect(record.judgement.cause?.advice.contains("1. Use a star") == true)
        }
    }

    @Test func `A node with at most two hops is advised to shorten its interval`() throws {
        let plan = try Self.plan(["--challenge", "3d", "--time-limit", "2"])
        for program in [BroadcastNodes.batches(every: .seconds(1)), BroadcastNodes.star] {
            let advice = try #require(ScriptedRun(plan, program).record.judgement.cause?.advice)
            #expect(advice.contains(/every \d+ ms/) && !advice.contains("star"), "\(advice)")
        }
    }

    @Test(arguments: [(10, false), (60, true)])
    func `The report says if slow nodes have waited long for a CPU`(percent: Int64, isBusy: Bool)
        throws
    {
        var plan = try Self.plan(["--challenge", "3d", "--time-limit", "1", "--topology", "line"])
        plan.scenario.seed = 5
        let run = try ScriptedRun(plan) { node in
            BroadcastNodes.flood(node)
            // The wait while a program starts does not count.
            node.cpuWait = .seconds(9)
            node.after(.milliseconds(900)) { node.cpuWait = .milliseconds(9_000 + 10 * percent) }
        }
        for record in [run.record, try run.part(until: .distantFuture)] {
            let cause = try #require(record.judgement.cause)
            #expect(cause.finding.contains("waited 0.6 s in all for a CPU") == isBusy)
            #expect(cause.advice.contains("The machine is too busy") == isBusy)
        }
    }

    private static func plan(_ words: [String]) throws -> TestPlan {
        try TestOptions.parse(["--bin", "/bin/sh", "--seed", "1"] + words).plan()
    }

    @Test(
        arguments: LongTests.sample(
            [
                ("3b", []), ("3b --node-count 6 --time-limit 21", []),
                ("3b -n 5,", [.nodeCount(1, required: 5)]),
                ("3b --rate 2", [.rate(2, required: 10)]),
                ("3b --recovery 11", [.recovery(.seconds(11), required: .seconds(10))]),
                ("3b --concurrency 1", [.option("concurrency")]),
                ("3c --nemesis duplicate", [.noPartitions]),
            ] as [(String, [ChallengeVerdict.Gap])], oneIn: 2))
    func `An easier run is not judged`(options: String, gaps: [ChallengeVerdict.Gap]) throws {
        let plan = try Self.plan(["--challenge"] + options.split(separator: " ").map { String($0) })
        let outcome = try ScriptedRun(plan, BroadcastNodes.flood).outcome
        #expect(outcome.exitStatus == 0 && outcome.reasonsNotJudged == gaps)
        #expect(outcome.isPassed == gaps.isEmpty)
    }

    @Test func `Real nodes are not judged after a change of settings`() throws {
        var hasChanged = false
        let run = try ScriptedRun(
            Self.plan(["--challenge", "3b"]),
            intervene: { run, _ in
                guard run.state == .running, !hasChanged else { return }
                run.processRun.apply(.change(.rate(1)))
                hasChanged = true
            }, BroadcastNodes.flood)
        #expect(run.outcome.challengeResult?.overallVerdict == .notJudged([.settingsChanged]))
    }

    @Test func `A partition that leaves the nodes connected tests nothing`() throws {
        var plan = try Self.plan(["--challenge", "3c"])
        plan.scenario.seed = 54
        let run = try ScriptedRun(plan, BroadcastNodes.flood)
        #expect(
            run.record.hasCutLinks && run.outcome.reasonsNotJudged == [.noPartitions]
                && run.outcome.lacksPartitions)
        #expect(
            try ScriptedRun(#require(plan.partitioned), BroadcastNodes.flood).outcome.exitStatus
                == 1)
    }

    @Test(arguments: LongTests.sample(UInt64(1)...10, oneIn: 10))
    func `A node that needs another broadcast to repair fails the added partition`(seed: UInt64)
        throws
    {
        var plan = try Self.plan(["--challenge", "3c"])
        plan.scenario.seed = seed
        let first = try ScriptedRun(plan, BroadcastNodes.repairsOnBroadcast).outcome
        #expect(first.exitStatus == 1 || first.lacksPartitions)

        let added = try #require(plan.partitioned)
        #expect(try ScriptedRun(added, BroadcastNodes.repairsOnBroadcast).outcome.exitStatus == 1)
        for program in [BroadcastNodes.repeats, BroadcastNodes.gossip] {
            #expect(try ScriptedRun(added, program).outcome.isPassed)
        }
    }

    @Test(
        .longTier,
        arguments: Challenge.all.filter(\.requiresPartitions).map(\.name))
    func `Every challenge with partitions has a seed whose partition lasts to the end`(name: String)
        throws
    {
        #expect(try Self.plan(["--challenge", name]).partitioned != nil)
    }

    @Test func `A drawn seed has partitions that can be judged, and a given seed stays`() throws {
        let arguments = ["--challenge", "3c", "--seed", "790478", "--bin", "/bin/sh"]
        var plan = try TestOptions.parse(arguments).plan()
        #expect(
            try ScriptedRun(plan, BroadcastNodes.gossip).outcome.reasonsNotJudged == [.noPartitions]
        )

        plan.scenario.seed = try #require(plan.seedThatCanBeJudged)
        #expect(try ScriptedRun(plan, BroadcastNodes.gossip).outcome.reasonsNotJudged.isEmpty)
    }

    /// Plays challenge 3d with a flood, on a machine that freezes four times at half time.
    private func frozenRun(
        over topology: String, seconds: Int64 = 20, isSecondAttempt: Bool = false
    ) throws
        -> ScriptedRun
    {
        var plan = try Self.plan([
            "--challenge", "3d", "--topology", topology, "--time-limit", "\(seconds)",
        ])
        plan.isUnattended = true
        plan.isSecondAttempt = isSecondAttempt
        var freezeCount = 0
        return try ScriptedRun(
            plan,
            intervene: { run, machine in
                guard run.now > .zero + .seconds(seconds / 2), freezeCount < 4 else { return }
                machine.stand(still: .seconds(2))
                freezeCount += 1
            }, BroadcastNodes.flood)
    }

    @Test(arguments: LongTests.areWanted ? [false, true] : [false])
    func `A busy machine gets a second attempt, and no verdict`(isSecondAttempt: Bool) throws {
        let run = try frozenRun(over: "tree4", isSecondAttempt: isSecondAttempt)
        #expect((run.rerun == nil) == isSecondAttempt)
        let stored = LongTests.areWanted ? [try run.part(until: .distantFuture)] : []
        for record in [run.record] + stored {
            #expect(record.judgement.reasonsNotJudged.map(\.isBusyMachine) == [true], run.comment)
            #expect(record.judgement.cause == nil)
        }
    }

    @Test func `A slow design fails on a busy machine too`() throws {
        let run = try frozenRun(over: "line", seconds: LongTests.areWanted ? 20 : 4)
        #expect(run.outcome.exitStatus == 1 && run.rerun == nil)
        #expect(run.record.judgement.cause?.kind == .tooSlow)
    }

    @Test func losesInARunThatEndedEarlyAreNobodysFault() throws {
        var plan = TestPlan.short(BroadcastWorkload(), nodeCount: 2)
        plan.scenario.workload.timeLimit = .seconds(3)
        let whole = try ScriptedRun(plan) { BroadcastNodes.neverReplicates($0) }
        #expect(whole.record.verdict.reason.contains("were lost"))
        let part = try whole.part(until: .zero + .seconds(3))
        let judgement = part.judgement
        #expect(judgement.verdictWord == "PARTIAL")
        #expect(
            judgement.reason == "ended after 2 s: missing values may still have been in flight")
        #expect(part.verdict.findings.firstLost == nil)
        #expect(part.json.value(at: "workload", "valid?") == "unknown")
    }
}
