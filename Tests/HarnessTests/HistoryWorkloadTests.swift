import Checkers
import Engine
import Maelstrom
import Synchronization
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Runs that are judged by their histories: transactions, logs and registers.
@Suite struct HistoryWorkloadTests {
    private func plan(
        _ workload: any MaelstromWorkload, nodeCount: Int = 2,
        _ change: (inout Scenario) -> Void = { _ in }
    ) -> TestPlan {
        .short(workload, nodeCount: nodeCount) { scenario in
            scenario.workload.rate = 100
            scenario.workload.clientCount = 2 * nodeCount
            change(&scenario)
        }
    }

    @Test(arguments: LongTests.sample(["log-alone", "tx-alone", "app-alone", "kv-one"], oneIn: 2))
    func theLogGivesTheSameResults(name: String) throws {
        let workloads: [String: any MaelstromWorkload] = [
            "log": KafkaWorkload(), "tx": TransactionWorkload.registers,
            "app": TransactionWorkload.lists, "kv": LinKVWorkload(),
        ]
        let prefix = String(name.prefix { $0 != "-" })
        let workload = try #require(workloads[prefix])
        let program = try #require(CorpusTests.programs[name])
        let run = try ScriptedRun(plan(workload), program)
        #expect(run.verdict.hasPrefix("INVALID"))
        let again = try run.part(until: Instant(microseconds: .max))
        #expect(again.json == run.record.json)
        #expect(again.verdict.findings.anomalies.first?.evidence.isEmpty == false)
    }

    /// Clients that crash continue under new numbers, which follow from the number of all clients.
    @Test func theLogTellsClientsApart() throws {
        var plan = plan(KafkaWorkload(), nodeCount: 1)
        plan.scenario.workload.timeLimit = .seconds(LongTests.areWanted ? 60 : 15)
        let run = try ScriptedRun(plan) { LogNodes.keepsLogs($0) }
        #expect(run.verdict.hasPrefix("VALID"))
        let again = try run.part(until: Instant(microseconds: .max))
        #expect(again.json == run.record.json)
    }

    @Test func aKeyHasAStory() throws {
        let run = try ScriptedRun(plan(LinKVWorkload(), nodeCount: 1)) {
            RegisterNodes.keepsAll($0)
        }
        #expect(run.verdict.hasPrefix("VALID"))
        #expect(run.record.mistakes.isEmpty)
        #expect(
            run.record.keyHistory(ofKey: "0")?.count
                == run.record.verdict.countsByType.reduce(0) {
                    $0 + $1.counts.all
                })
        #expect(run.record.keyHistory(ofKey: "1") == nil)
    }

    /// The screen shows what replies tell.
    @Test(arguments: [
        ("log-alone", KafkaWorkload() as any MaelstromWorkload),
        ("tx-alone", TransactionWorkload.registers), ("app-alone", TransactionWorkload.lists),
        ("kv-one", LinKVWorkload()),
    ])
    func theRecordingShowsKeys(name: String, workload: any MaelstromWorkload) throws {
        let program = try #require(CorpusTests.programs[name])
        var transcript = EventTranscriber(plan(workload))
        var answers: [KeyedAnswer] = []
        let observe = { (news: [ProcessRun.Notification], _: Instant) in
            answers += news.flatMap { transcript.transcribe($0) }.compactMap(\.keyedAnswer)
        }
        _ = try ScriptedRun(plan(workload), observe: observe, program)
        let steps = answers.flatMap { answer -> [KeyStep] in
            if case .steps(let steps) = answer { steps } else { [] }
        }
        let sightings = answers.flatMap { answer -> [LogSighting] in
            if case .messages(let sightings) = answer { sightings } else { [] }
        }
        #expect(steps.isEmpty == (name == "log-alone"))
        #expect(sightings.isEmpty == !steps.isEmpty)
        #expect(steps.isEmpty || steps.contains(where: \.isWrite))
        // Each message is polled from a node at most once.
        let polled = sightings.filter { !$0.isNew }
        #expect(Set(polled).count * 2 >= polled.count)
    }

    @Test func theFirstFaultIsNoticedWhileTheRunGoesOn() throws {
        let plan = plan(KafkaWorkload())
        let seconds = Mutex<UInt64>(0)
        let monitor = try #require(
            AnomalyMonitor(plan) {
                seconds.withLock { seconds in
                    seconds += 1
                    return seconds * 1_000_000_000
                }
            })
        let program = try #require(CorpusTests.programs["log-alone"])
        let observe = { (news: [ProcessRun.Notification], now: Instant) in
            monitor.observe(news, at: now)
            monitor.wait()
        }
        let run = try ScriptedRun(plan, observe: observe, program)
        let found = try #require(monitor.firstAnomaly)
        #expect(run.record.verdict.findings.anomalies.map(\.type).contains(found.type))
        let counterexample = Counterexample(found, in: run.record.plan)
        #expect(
            counterexample.lines.count >= 2
                && counterexample.lines.allSatisfy { $0.contains(" at n") })
        #expect(counterexample.at < run.record.end)
    }

    @Test func aRunThatEndsEarlyHasOnlyFaultsThatAreProven() throws {
        let program = try #require(CorpusTests.programs["log-alone"])
        let end = { (run: TestRun, _: ScriptedMachine) in
            if run.now > .zero + .seconds(1) && run.state == .running { _ = run.stopAsInvalid() }
        }
        let run = try ScriptedRun(plan(KafkaWorkload()), intervene: end, program)
        let faults = run.record.verdict.findings.anomalies.filter(\.isForbidden)
        #expect(run.record.exitStatus == 1 && run.record.end < .zero + .seconds(2))
        #expect(!faults.isEmpty && faults.allSatisfy(\.isCertain))
        #expect(run.record.verdict.reason == faults[0].summary)
    }

    // MARK: lin-kv

    @Test(arguments: [
        (2, 2, "needs a multiple of 4 clients, not 2"), (11, 22, "10 nodes or fewer"),
    ])
    func registersNeedTheRightNumberOfClients(
        nodeCount: Int, clientCount: Int, reason: String
    ) throws {
        let plan = plan(LinKVWorkload(), nodeCount: nodeCount) {
            $0.workload.clientCount = clientCount
        }
        let run = try ScriptedRun(plan) { RegisterNodes.keepsAll($0) }
        #expect(run.verdict.hasPrefix("NO VERDICT"))
        #expect(run.verdict.contains(reason))
        #expect(run.record.exitStatus == 255)
    }

    /// The time is ten times the latency if that is longer.
    @Test(arguments: [(0, 900, true), (0, 1_100, false), (150, 1_100, true)])
    func clientsOfRegistersWaitASecond(latency: Int, delay: Int64, isInTime: Bool) throws {
        let plan = plan(LinKVWorkload(), nodeCount: 1) {
            $0.network.latency.meanMilliseconds = latency
        }
        let run = try ScriptedRun(plan) { node in
            RegisterNodes.keepsAll(node)
            node.on("write") { request in
                node.after(.milliseconds(delay)) { node.reply(to: request) }
            }
        }
        #expect(run.explanations.contains("did not answer write") == !isInTime)
    }

    // MARK: kafka

    @Test func aPollWhoseCommitFailsHasShownNothing() throws {
        let run = try ScriptedRun(plan(KafkaWorkload(), nodeCount: 1)) { node in
            LogNodes.keepsLogs(node)
            node.on("commit_offsets") { node.fail($0, 10) }
        }
        #expect(run.verdict.hasPrefix("INVALID"))
        #expect(run.record.verdict.findings.anomalies.map(\.type) == ["unseen"])
    }

    @Test func offsetsMayBeAsHighAsNumbersGo() throws {
        let run = try ScriptedRun(plan(KafkaWorkload(), nodeCount: 1)) { node in
            LogNodes.keepsLogs(node) { $0.map { (.max, $0.message) } }
        }
        #expect(run.record.verdict.reason.hasPrefix("two messages got the same offset"))
    }

    @Test func clientsReadEverythingInTheEndAndThenStop() throws {
        let run = try ScriptedRun(plan(KafkaWorkload(), nodeCount: 1)) { LogNodes.keepsLogs($0) }
        #expect(run.verdict.hasPrefix("VALID"))
        // Ten quiet seconds follow three with requests, and one poll for each client is enough.
        #expect(run.record.end < .zero + .seconds(14))
        let crashes = run.record.verdict.countsByType.first { $0.type == "crash" }?.counts
        #expect(crashes?.indeterminate == crashes?.all)
        #expect(run.record.verdict.typesWithoutSuccess.isEmpty)
    }
}
