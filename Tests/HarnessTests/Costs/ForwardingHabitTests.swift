import ArgumentParser
import Engine
import Maelstrom
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Nodes that wait for their neighbours or forward known values, and nodes that only look like it.
struct ForwardingHabitTests {
    struct Example: Sendable, CustomTestStringConvertible {
        let testDescription: String
        let node: ForwardingNode
        let topology: String
        /// The words `known`, `late` and `turn`, for the rules that must find their habit.
        let habits: String

        init(_ name: String, _ habits: String, on topology: String = "grid", _ node: ForwardingNode)
        {
            testDescription = "\(name), \(topology)"
            self.node = node
            self.topology = topology
            self.habits = habits
        }
    }

    private static let second = TimeSpan.seconds(1)
    private static let patient = ForwardingNode(answersLast: true, callsInTurn: true)

    private static let withHabits = [
        Example("in turn", "late turn", patient),
        Example("in turn after the answer", "turn", ForwardingNode(callsInTurn: true)),
        Example("in parallel", "late", ForwardingNode(answersLast: true, key: "v")),
        Example(
            "blocking calls with time-outs", "late",
            ForwardingNode(answersLast: true, sendsBack: true, retries: .after(second / 2))),
        Example(
            "in parallel, giving up", "late",
            ForwardingNode(answersLast: true, patience: .milliseconds(500))),
        Example(
            "in turn, giving up", "late turn",
            ForwardingNode(answersLast: true, callsInTurn: true, patience: .milliseconds(500))),
        Example("until confirmed", "known", ForwardingNode(knownCopies: .unconfirmed, key: "v")),
        Example(
            "until confirmed, with a timer", "known",
            ForwardingNode(knownCopies: .unconfirmed, retries: .every(.milliseconds(500)))),
        Example(
            "until confirmed, with a short time-out", "known",
            ForwardingNode(knownCopies: .unconfirmed, retries: .after(.milliseconds(100)))),
        Example(
            "hop limit", "known", ForwardingNode(knownCopies: .withinHops(4), acknowledges: false)),
        Example(
            "hop limit, also to the sender", "known", on: "tree4",
            ForwardingNode(knownCopies: .withinHops(4), sendsBack: true, retries: .every(second))),
        Example(
            "visited nodes", "known late",
            ForwardingNode(answersLast: true, knownCopies: .unvisited)),
    ]

    private static let withoutHabits: [Example] = {
        var examples = [
            Example("flood", "", ForwardingNode(sendsBack: true)),
            Example(
                "dropped requests", "",
                ForwardingNode(answersLast: true, dropsRequestsWhileWaiting: true)),
        ]
        for milliseconds: Int64 in [25, 100, 200] {
            let time = TimeSpan.milliseconds(milliseconds)
            for (topology, sendsBack) in [("grid", true), ("total", false)] {
                examples += [
                    Example(
                        "time-out of \(milliseconds) ms", "", on: topology,
                        ForwardingNode(sendsBack: sendsBack, retries: .after(time))),
                    Example(
                        "timer of \(milliseconds) ms", "", on: topology,
                        ForwardingNode(sendsBack: sendsBack, retries: .every(time))),
                ]
            }
        }
        return examples
    }()

    private func plan(_ options: String) throws -> TestPlan {
        let words = "--bin /bin/sh --seed 1 \(options)".split(separator: " ").map { String($0) }
        var plan = try TestOptions.parse(words).plan()
        plan.isUnattended = true
        return plan
    }

    @Test(arguments: withHabits + withoutHabits)
    func `A habit is found exactly in the nodes that have it`(example: Example) throws {
        let plan = try plan(
            "-w broadcast --node-count 9 --latency 100 --rate 20 --time-limit 1 --recovery 1s "
                + "--topology \(example.topology)")
        var run: TestRun?
        let record = try ScriptedRun(
            plan, intervene: { current, _ in run = current }, example.node.program
        ).record
        let diagnosis = try #require(run).processRun.diagnosis(
            of: record.verdict.findings, until: record.end)
        let habits = try #require(diagnosis.forwardingHabits)

        let found = [
            habits.findForwardingOfKnownValues(as: .forwardingKnownValues).map { _ in "known" },
            habits.findLateAnswers().map { _ in "late" },
            habits.findCallsInTurn().map { _ in "turn" },
        ]
        #expect(found.compactMap(\.self).joined(separator: " ") == example.habits)
    }

    @Test(arguments: [patient, ForwardingNode(knownCopies: .unconfirmed)])
    func `A habit that does no harm is not mentioned`(node: ForwardingNode) throws {
        let run = try ScriptedRun(plan("--challenge 3b --latency 100"), node.program)
        #expect(run.outcome.isPassed && run.record.mistakes.isEmpty, run.comment)
    }

    @Test func `Late answers are the cause of the values that they lose`() throws {
        let run = try ScriptedRun(plan("--challenge 3d"), Self.patient.program)
        #expect(run.record.exitStatus == 1)
        for record in [run.record, try run.part(until: .distantFuture)] {
            let cause = try #require(record.judgement.cause, run.comment)
            #expect(cause.finding.hasPrefix("answer too late") && cause.kind == .waitingForPeers)
            #expect(cause.advice.hasPrefix("Answer first") && cause.advice.contains("in parallel"))
        }
    }

    @Test(.needsOptimizedEngine)
    func `A node that waits is told so under a partition too`() throws {
        let node = ForwardingNode(answersLast: true, retries: .after(Self.second), isStar: true)
        let run = try ScriptedRun(#require(plan("--challenge 3d").partitioned), node.program)
        #expect(run.explanations.contains("Answer the client first"), run.comment)
    }

    @Test(.needsOptimizedEngine)
    func `Known values are the cause of their storm`() throws {
        let node = ForwardingNode(knownCopies: .all, sendsBack: true, retries: .every(Self.second))
        let run = try ScriptedRun(plan("--challenge 3d"), node.program)
        #expect(run.verdict.hasPrefix("NO VERDICT a message storm"), run.comment)
        #expect(run.record.judgement.cause?.advice.hasPrefix("Forward only what is new") == true)
        #expect(!run.observations.contains("about every"))
        #expect(run.record.trafficFindings?.countsByRole[.retry] == nil)
    }

    @Test(.needsOptimizedEngine)
    func `A run that slow replies have held back gives its load and its true latency`() throws {
        let run = try ScriptedRun(plan("--challenge 3e --topology star"), Self.patient.program)
        for record in [run.record, try run.part(until: .distantFuture)] {
            #expect(record.load.operationCount < 300 && record.load.fullCountIfHeldBack == 1_904)

            // The hub calls 23 or 24 nodes in turn, and each call takes 200 ms.
            let times = try #require(record.trafficFindings?.propagation)
            #expect(times.milliseconds.allSatisfy { (4_500..<4_800).contains($0) }, "\(times)")
            #expect(times.valueCount == record.measurements.traffic.broadcastCount)
        }

        // At the full load, far more values share each of the recommended batches.
        let findings = try #require(run.record.trafficFindings)
        #expect(findings.advice.contains { $0.contains("one batch every 400 ms") })
        let changed = CostlyNode(hub: "n0", timeout: Self.second, batchInterval: .milliseconds(400))
        let traffic = try changed.run("--challenge", "3e").record.measurements.traffic
        let measured = try #require(traffic.messagesPerOperation)
        #expect(abs(measured / (try #require(findings.predictedCost)) - 1) < 0.1)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            ("tree4", ForwardingNode(callsInTurn: true)),
            ("grid", ForwardingNode(answersLast: true)),
            ("tree4", ForwardingNode(knownCopies: .withinHops(2), sendsBack: true)),
        ])
    func `The recommendation ends the habit, and holds at the full load`(
        topology: String, original: ForwardingNode
    ) throws {
        let plan = try plan("--challenge 3d --topology \(topology)")
        let findings = try #require(ScriptedRun(plan, original.program).record.trafficFindings)
        let advice = findings.advice.joined(separator: " ")

        var node = original
        if advice.contains("Answer each request first") {
            node.answersLast = false
            node.callsInTurn = false
        }
        if advice.contains("only when it is new") { node.knownCopies = .none }
        if advice.contains("Use a star") { node.isStar = true }
        if advice.contains("Do not send a value back") { node.sendsBack = false }

        let after = try ScriptedRun(plan, node.program)
        #expect(after.outcome.isPassed && after.record.load.fullCountIfHeldBack == nil, "\(advice)")
        let measured = try #require(after.record.measurements.traffic.messagesPerOperation)
        #expect(abs(measured / (try #require(findings.predictedCost)) - 1) < 0.05)
    }

    @Test func `A run that keeps the limits only at a lighter load does not pass`() throws {
        let run = try ScriptedRun(plan("--challenge 3e --topology tree4"), Self.patient.program)
        let verdict = try #require(run.record.judgement.decisiveResults.last).overallVerdict
        #expect(run.record.load.fullCountIfHeldBack != nil && verdict != .passed, run.comment)
    }

    @Test func `A limit that a busy machine leaves unjudged keeps its recommendation`() throws {
        var hasStalled = false
        let run = try ScriptedRun(
            plan("--challenge 3d --time-limit 4"),
            intervene: { run, machine in
                guard run.state == .running, run.now > .zero + .seconds(2), !hasStalled else {
                    return
                }
                machine.stand(still: .milliseconds(900))
                hasStalled = true
            }, BroadcastNodes.batches(every: .milliseconds(700)))

        for record in [run.record, try run.part(until: .distantFuture)] {
            #expect(record.judgement.reasonsNotJudged.contains { $0.isBusyMachine }, run.comment)
            #expect(record.adviceOnUnjudgedLimits.contains { $0.hasPrefix("To pass 3d") })
        }
    }
}
