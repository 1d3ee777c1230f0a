import Engine
import JSON
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Programs that are killed or paused on purpose, and suspensions of the tester.
@Suite struct FaultTests {
    /// Returns the plan of a run whose only node has a fault from 1 s to 2 s.
    private func plan(_ fault: Fault) -> TestPlan {
        .short(BroadcastWorkload()) { scenario in
            scenario.faults = [ScheduledFault(fault, from: .seconds(1), to: .seconds(2))]
        }
    }

    @Test func aKilledProgramStartsAgainWithoutItsValues() throws {
        var startCount = 0
        let run = try ScriptedRun(plan(.kill(.one))) { node in
            startCount += 1
            BroadcastNodes.neverReplicates(node)
        }
        #expect(startCount == 2)
        #expect(run.verdict.contains("gone after its restart"))
        // It did not end by itself.
        #expect(run.record.nodeExits.isEmpty)
    }

    @Test func aProgramThatIsGoneStaysDown() throws {
        let run = try ScriptedRun(
            plan(.kill(.one)),
            intervene: { run, machine in machine.isProgramMissing = run.now > .zero }
        ) { node in BroadcastNodes.neverReplicates(node) }
        #expect(run.record.verdict.okShare < 1)
        #expect(run.record.isJudged)
        #expect(run.record.outageCounts[.killed] == [NodeID(0): 1])
        #expect(run.record.mistakes.map(\.kind) == [.ended])
        #expect(run.explanations.contains("n0 could not be started again"))
    }

    @Test func aPausedProgramAnswersLaterAndIsNotBlamed() throws {
        let run = try ScriptedRun(plan(.pause(.one))) { BroadcastNodes.neverReplicates($0) }
        #expect(run.record.verdict.okShare == 1)
        #expect(run.record.mistakes.isEmpty)
    }

    @Test func aStandstillBeforeTheStartCostsNodesNoTime() throws {
        var hasStood = false
        let run = try ScriptedRun(
            .short(EchoWorkload()),
            intervene: { run, machine in
                if hasStood || run.now < .zero + .seconds(2) { return }
                hasStood = true
                machine.stand(still: .seconds(60))
            }
        ) { node in
            EchoNodes.plain(node)
            node.on("init") { request in node.after(.seconds(62)) { node.reply(to: request) } }
        }
        #expect(hasStood)
        #expect(run.record.exitStatus == 0)
    }

    @Test(arguments: [(9_000, true), (200, false)])
    func aBusyMachineIsAReasonOnlyForANodeThatHasWaited(milliseconds: Int64, isReason: Bool) throws
    {
        let run = try ScriptedRun(.short(EchoWorkload())) { node in
            node.cpuWait = .milliseconds(milliseconds)
            EchoNodes.startsSlowly(node)
        }
        #expect(run.explanations.contains("did not answer init"))
        #expect(run.explanations.contains("too busy: n0 has waited") == isReason)
    }

    /// Otherwise clients would give up before their nodes had seen the requests.
    @Test func timeStandsStillWhileTheJudgeDoes() throws {
        var hasStood = false
        let run = try ScriptedRun(
            .short(BroadcastWorkload()),
            intervene: { run, machine in
                if hasStood || run.now < .zero + .seconds(2) { return }
                hasStood = true
                machine.stand(still: .seconds(60))
            }
        ) { BroadcastNodes.neverReplicates($0) }
        #expect(hasStood)
        #expect(run.record.verdict.okShare == 1)
        #expect(run.record.end < .zero + .seconds(14))
    }

    // MARK: Time in which somebody stood still

    /// A node that is paused in the middle of a line ends it later.
    @Test func aPauseInALineIsNoMistake() throws {
        var answerCount = 0
        let run = try ScriptedRun(plan(.pause(.one))) { node in
            BroadcastNodes.neverReplicates(node)
            node.on("read") { request in
                answerCount += 1
                let text = node.text(
                    of: [
                        "type": "read_ok", "in_reply_to": request["msg_id"],
                        "messages": .numbers([]),
                    ], to: request.source)
                node.print(text.utf8.prefix(20))
                // The clock of a paused program keeps running.
                node.after(.milliseconds(90)) {
                    node.print(text.utf8.dropFirst(20) + Array("\n".utf8))
                }
            }
        }
        #expect(answerCount > 5)
        #expect(run.record.verdict.okShare == 1)
        #expect(run.record.mistakes.isEmpty, run.comment)
    }

    /// A program that was killed in the middle of a line has printed nothing wrong.
    @Test func aKillInALineIsNoMistake() throws {
        let run = try ScriptedRun(plan(.kill(.one))) { node in
            node.on("broadcast") { request in
                node.reply(to: request)
                // The next line begins with it.
                node.print(" ")
            }
            node.on("read") { node.reply(to: $0, ["messages": []]) }
        }
        #expect(run.record.outageCounts[.killed] == [NodeID(0): 1])
        #expect(run.record.mistakes.isEmpty, run.comment)
    }

    /// It is taken back in the record, in the log, and in the news for the screen.
    @Test func aLineThatEndsAfterAllIsTakenBack() throws {
        var times: [Instant] = []
        let run = try ScriptedRun(
            .short(EchoWorkload()),
            observe: { news, now in
                for case .withdrawn(let mistake) in news {
                    times.append(now)
                    #expect(mistake.withdrawalSentence.hasPrefix("n0 has ended its line after all"))
                }
            }
        ) { node in
            node.on("echo") { request in
                let text = node.text(
                    of: [
                        "type": "echo_ok", "in_reply_to": request["msg_id"],
                        "echo": request["echo"],
                    ], to: request.source)
                node.print(text.utf8.prefix(20))
                node.after(.milliseconds(1_500)) {
                    node.print(text.utf8.dropFirst(20) + Array("\n".utf8))
                }
            }
        }
        #expect(run.record.exitStatus == 0)
        #expect(run.record.mistakes.isEmpty)
        #expect(try run.part(until: .distantFuture).mistakes.isEmpty)
        // It is told only once.
        let time = try #require(times.first)
        #expect(times.count == 1)
        #expect(try run.part(until: time).mistakes.map(\.kind) == [.unfinishedLine])
    }

    /// Everything that the node has printed meanwhile is read at once.
    @Test(arguments: LongTests.areWanted ? [500, 3_000] : [3_000])
    func aLateJudgeSeesNoFlood(lateness: Int64) throws {
        var count = 0
        let run = try ScriptedRun(
            .short(EchoWorkload(), nodeCount: 2) { $0.workload.rate = 1 },
            intervene: { run, machine in
                if run.now < .zero + .seconds(Int64(count + 1)) || count > 1 { return }
                count += 1
                machine.delayJudge(by: .milliseconds(lateness))
            }
        ) { node in
            EchoNodes.plain(node)
            node.every(.milliseconds(1)) {
                if let other = node.others.first { node.send(["type": "alive"], to: other) }
            }
        }
        #expect(count == 2)
        #expect(run.record.mistakes.isEmpty)
    }

    /// The reply was there in time, and the tester reads it late.
    @Test func aLateJudgeMakesNoAnswerLate() throws {
        let run = try ScriptedRun(
            .short(LinKVWorkload()) { $0.workload.clientCount = 2 },
            intervene: { run, machine in
                if run.state == .running { machine.delayJudge(by: .milliseconds(190)) }
            }
        ) { node in
            for type in ["read", "write", "cas"] {
                node.on(type) { request in
                    node.after(.milliseconds(900)) {
                        node.reply(to: request, type == "read" ? ["value": .null] : [:])
                    }
                }
            }
        }
        #expect(run.record.verdict.okShare == 1)
    }
}
