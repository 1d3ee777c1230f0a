import ArgumentParser
import Engine
import Formats
import JSON
import TestSupport
import Testing

@testable import Harness

/// The limits of challenges on a machine that keeps stalling.
@Suite struct LatenessTests {
    /// A machine that alternates between running and stalling.
    struct Stutter: Sendable {
        let runningMilliseconds: Int64
        let stoppedMilliseconds: Int64
        /// True if the nodes stop together with the tester.
        var stopsNodes = false
    }

    private static let usual = Stutter(runningMilliseconds: 300, stoppedMilliseconds: 700)

    private static let stutters = [
        usual, Stutter(runningMilliseconds: 100, stoppedMilliseconds: 700),
        Stutter(runningMilliseconds: 1_200, stoppedMilliseconds: 1_200),
        Stutter(runningMilliseconds: 500, stoppedMilliseconds: 2_000, stopsNodes: true),
    ]

    private func run(
        _ challenge: String, under stutter: Stutter, isSecondAttempt: Bool = false,
        topology: String = "grid", _ program: @escaping ScriptedMachine.Program
    ) throws -> ScriptedRun {
        var plan = try TestOptions.parse([
            "--bin", "/bin/sh", "--seed", "1", "--challenge", challenge, "--topology", topology,
        ]).plan()
        plan.isUnattended = true
        plan.isSecondAttempt = isSecondAttempt
        var nextStall = Instant.zero
        return try ScriptedRun(
            plan,
            intervene: { run, machine in
                guard run.state == .running, machine.time >= nextStall else { return }
                let stall = TimeSpan.milliseconds(stutter.stoppedMilliseconds)
                if stutter.stopsNodes {
                    machine.stand(still: stall)
                } else {
                    machine.delayJudge(by: stall)
                }
                nextStall = machine.time + .milliseconds(stutter.runningMilliseconds)
            }, program)
    }

    @Test func `A pass that suspensions can explain is repeated, and stored as not judged`() throws
    {
        let run = try run("3e", under: Self.usual, BroadcastNodes.batches(every: .seconds(2)))
        let verdict = try #require(run.outcome.challengeResult?.overallVerdict)
        #expect(verdict.text.contains(/^not judged: median .* which can hide a miss$/))
        #expect(run.rerun?.plan.isSecondAttempt == true)
        // The first attempt was in real time already.
        #expect(run.rerun?.announcement.hasSuffix("It is repeated.") == true)
        #expect(
            try run.part(until: .distantFuture).judgement.ownChallengeResult?.overallVerdict
                == verdict)

        // Earlier releases stored no hidden amounts, and called this run passed.
        let lines = try run.log.replacing("hidden-", with: "unknown-").split(separator: "\n")
            .map { try JSONValue(parsing: Array($0.utf8)[...]) }
        var reader = try TestRecord.Reader(lines[0])
        for line in lines.dropFirst() { _ = try reader.read(line) }
        #expect(reader.record.judgement.ownChallengeResult?.overallVerdict == .passed)
    }

    @Test(.longTier)
    func `A failure names the limits that a busy machine has left open`() throws {
        let run = try run("3e", under: Self.usual, topology: "line", BroadcastNodes.flood)
        let text = try #require(run.outcome.challengeResult?.verdictTextWithRunCount)
        #expect(text.contains(/not passed: max .*; not judged: median .* the machine was busy/))
    }

    @Test(.longTier, arguments: stutters, [("3d", 650), ("3e", 2_400)])
    func `Slow batches do not pass the second attempt either`(
        stutter: Stutter, design: (challenge: String, milliseconds: Int64)
    ) throws {
        let program = BroadcastNodes.batches(every: .milliseconds(design.milliseconds))
        let run = try run(design.challenge, under: stutter, isSecondAttempt: true, program)
        #expect(!run.outcome.isPassed && run.rerun == nil, run.comment)
    }

    @Test(.longTier)
    func `A costly timer does not pass because it misses ticks`() throws {
        // Stalls this short count as time of the run. The heartbeats alone need 25 msgs/op.
        let stutter = Stutter(runningMilliseconds: 80, stoppedMilliseconds: 150, stopsNodes: true)
        let run = try run("3e", under: stutter) { node in
            BroadcastNodes.batches(every: .milliseconds(600))(node)
            node.on("alive") { _ in }
            node.every(.milliseconds(15)) {
                if let other = node.others.first { node.send(["type": "alive"], to: other) }
            }
        }
        let lateness = try #require(run.record.lateness)
        #expect(
            lateness.possibleUnderstatement.median == .zero
                && lateness.possibleUnderstatement.maximum == .zero)
        #expect(
            run.outcome.reasonsNotJudged == [.doubtfulPass(lateness, [.messagesPerOperation])],
            run.comment)
    }

    /// With its acknowledgements, the flood needs 23.5 msgs/op on any machine.
    @Test(.longTier)
    func `A busy machine excuses no message that a value has prompted`() throws {
        let run = try run("3e", under: Self.usual, topology: "tree4") { node in
            let values = KnownValues(of: node)
            node.on("new_ok") { _ in }
            node.on("new") { request in
                values.learn(request["value"].number, from: request.source)
                node.reply(to: request)
            }
            values.onNewValue = { value, source in
                for neighbor in node.neighbors where neighbor != source {
                    let id = JSONValue(value)
                    node.send(["type": "new", "value": id, "msg_id": id], to: neighbor)
                }
            }
        }
        let verdict = try #require(run.outcome.challengeResult?.overallVerdict)
        #expect(verdict.excesses.map(\.metric) == [.messagesPerOperation], run.comment)
        #expect(run.record.trafficFindings?.predictedCost != nil)
        #expect(
            try run.part(until: .distantFuture).judgement.ownChallengeResult?.overallVerdict
                == verdict)
    }

    @Test(.longTier)
    func `Short batches pass on a stalling machine`() throws {
        let run = try run(
            "3e", under: Self.usual, BroadcastNodes.batches(every: .milliseconds(200)))
        #expect(run.outcome.isPassed && run.rerun == nil, run.comment)
    }

    /// The second machine stalls for half of the run, and twice the flood's messages are too many.
    @Test(
        .longTier,
        arguments: [usual, Stutter(runningMilliseconds: 200, stoppedMilliseconds: 300)])
    func `A flood hides neither messages nor the time of its hops`(stutter: Stutter) throws {
        let run = try run("3e", under: stutter, topology: "tree4", BroadcastNodes.flood)
        #expect(run.outcome.isPassed, run.comment)
    }

    /// The node takes 100 ms. All but 200 ms of a stop are a suspension.
    @Test(
        .longTier,
        arguments: [(700, false, true), (800, false, false), (800, true, true)])
    func `A fast node needs a second attempt only if one suspension exceeds its margin`(
        stopped: Int64, isSecondAttempt: Bool, passes: Bool
    ) throws {
        let stutter = Stutter(runningMilliseconds: 300, stoppedMilliseconds: stopped)
        let run = try run("3d", under: stutter, isSecondAttempt: isSecondAttempt) {
            BroadcastNodes.sendsToAll($0)
        }
        #expect(run.outcome.isPassed == passes && (run.rerun == nil) == passes, run.comment)
    }
}
