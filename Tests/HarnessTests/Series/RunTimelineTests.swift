import Checkers
import Engine
import Maelstrom
import Search
import Testing
import Workloads

@testable import Harness

/// Short runs, told from top to bottom.
@Suite struct RunTimelineTests {
    /// Returns the timeline of a log.
    private func timeline(_ run: ScriptedRun) throws -> [String] {
        let lines = try run.log.split(separator: "\n").map {
            try JSONValue(parsing: Array($0.utf8)[...])
        }
        return try RunTimeline.read(lines).timeline.lines.map(\.lineWithTime)
    }

    @Test func aCounterShowsEachRequestWithItsAnswer() throws {
        let plan = TestPlan.short(CounterWorkload.growOnly, nodeCount: 2) {
            $0.workload.timeLimit = .milliseconds(400)
        }
        let lines = try timeline(ScriptedRun(plan, CounterNodes.writesBack))
        #expect(lines.contains { $0.contains("a client asks n") && $0.hasSuffix("→ ok") })
        #expect(lines.contains { $0.contains("asks seq-kv: read") && $0.contains("→ error 20") })
        #expect(lines.contains { $0.hasSuffix("clients stop") })
        // Reads before the last ones prove nothing.
        let end = lines.firstIndex { $0.hasSuffix("clients stop") } ?? 0
        #expect(!lines[..<end].contains { $0.contains("a client asks") && $0.contains(": read") })
        #expect(lines[end...].count { $0.contains("a client asks") } == 2)
    }

    @Test func aLostValueShowsItsMessagesAndWhoLacksIt() throws {
        let plan = TestPlan.short(BroadcastWorkload(), nodeCount: 3) { scenario in
            scenario.workload.timeLimit = .seconds(1)
            let first = NodeGroup.nodes(NodeSet([NodeID(0)]))
            let links = LinkGroup(from: first, to: .everyone, isMutual: true)
            scenario.faults = [ScheduledFault(.cut(links), from: .zero, to: .seconds(1))]
        }
        let run = try ScriptedRun(plan, BroadcastNodes.flood)
        let lost = try #require(run.record.verdict.findings.firstLost)
        let lines = try timeline(run)
        #expect(lines[0].hasSuffix("the links n0-n1 n0-n2 are cut"))
        #expect(lines.contains { $0.contains("a client gives \(lost) to n") })
        #expect(
            lines.contains { $0.contains("sends \(lost) to") && $0.hasSuffix("the link is cut") })
        #expect(lines.last?.contains("at the end") == true)
        #expect(lines.last?.hasSuffix(" \(lost)") == true)
    }

    /// The node's first cas always fails, because another node was quicker, and it does not try
    /// again.
    @Test func anAnswerWithoutTheDeedIsNamed() throws {
        let plan = TestPlan.short(CounterWorkload.growOnly, nodeCount: 2)
        let run = try ScriptedRun(plan) { node in
            node.on("add") { request in
                node.ask("lin-kv", ["type": "cas", "key": "n", "from": -1, "to": 5]) { _ in
                    node.reply(to: request)
                }
            }
            node.on("read") { node.reply(to: $0, ["value": 0]) }
        }
        let lines = try run.log.split(separator: "\n").map {
            try JSONValue(parsing: Array($0.utf8)[...])
        }
        let (record, timeline) = try RunTimeline.read(lines)
        let mistake = try #require(record.likelyCause)
        #expect(mistake.finding.contains("answered add"))
        #expect(mistake.evidence == [#"cas "n" from -1 to 5 → error 20 "key does not exist""#])
        #expect(timeline.abridgedEntries.count <= 20)
        // The request is there with its reply.
        #expect(timeline.abridgedEntries.contains { $0.text.contains("asks \(mistake.node): add") })
    }

    @Test func `A long timeline shows a request that was answered wrongly at once`() throws {
        let plan = TestPlan.short(EchoWorkload()) { $0.workload.timeLimit = .seconds(6) }
        let run = try ScriptedRun(plan) { node in
            var count = 0
            node.on("echo") { request in
                count += 1
                let echo: JSONValue = count == 25 ? .string("wrong") : request["echo"]
                node.reply(to: request, ["echo": echo])
            }
        }
        let lines = try run.log.split(separator: "\n").map {
            try JSONValue(parsing: Array($0.utf8)[...])
        }
        let entries = try RunTimeline.read(lines).timeline.abridgedEntries
        try #require(entries.count == 3)
        #expect(entries[0].time == "…")
        #expect(entries[1].text.hasSuffix(#"→ "wrong""#))
        #expect(entries[2].time == "…")
    }

    @Test(arguments: ["no answer", #"error 13 "not now""#])
    func `A transaction that does not succeed shows its steps`(outcome: String) throws {
        let run = try ScriptedRun(TestPlan.short(TransactionWorkload.registers)) { node in
            node.on("txn") { request in
                if outcome != "no answer" { node.fail(request, 13) }
            }
        }
        let lines = try timeline(run)
        let line = try #require(lines.first { $0.contains("→ \(outcome)") })
        #expect(line.contains("asks n0: txn r ") || line.contains("asks n0: txn w "))
    }

    @Test func aCrashHasALineWithItsReason() throws {
        let plan = TestPlan.short(BroadcastWorkload())
        let run = try ScriptedRun(plan) { node in
            node.on("read") { _ in
                node.printError("Traceback (most recent call last):\nKeyError: 'neighbours'")
                node.exit(1)
            }
        }
        let lines = try timeline(run)
        #expect(
            lines.contains {
                $0.contains("n0") && $0.hasSuffix("ended with KeyError: 'neighbours'")
            })
    }

    /// The reason is known without a search. A counter that reads an old state on its way to a
    /// right sum is not accused.
    @Test func onlyAWrongSumHasSuspects() throws {
        let wrong = try ScriptedRun(TestPlan.short(CounterWorkload.growOnly, nodeCount: 2)) {
            node in
            node.on("add") { request in
                node.ask("lin-kv", ["type": "cas", "key": "n", "from": -1, "to": 5]) { _ in
                    node.reply(to: request)
                }
            }
            node.on("read") { node.reply(to: $0, ["value": 0]) }
        }
        #expect(wrong.record.likelyCause?.kind == .okAfterFailure)
        let right = try ScriptedRun(
            TestPlan.short(CounterWorkload.growOnly, nodeCount: 2), CounterNodes.comparesAndSets)
        #expect(right.record.exitStatus == 0)
        #expect(right.record.mistakes.isEmpty)
    }
}
