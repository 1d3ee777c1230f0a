import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Programs that end or fall silent.
@Suite struct EndingTests {
    private static let plan = TestPlan.short(EchoWorkload())

    @Test func aCrashIsToldInWords() throws {
        let run = try ScriptedRun(Self.plan) { node in
            EchoNodes.plain(node)
            node.after(.seconds(1)) { node.crash(signal: 11) }
        }
        #expect(run.verdict.hasPrefix("NO VERDICT n0 was ended by signal 11, a memory error"))
        #expect(run.record.exitStatus == 255)
    }

    @Test func aRunCanEndWithItsLastNode() throws {
        var plan = TestPlan.short(EchoWorkload(), nodeCount: 2)
        plan.isUnattended = true
        let run = try ScriptedRun(plan) { node in
            EchoNodes.plain(node)
            node.after(.milliseconds(300)) { if node.name == "n0" { node.exit(1) } }
            node.after(.milliseconds(700)) { if node.name == "n1" { node.exit(1) } }
        }
        #expect(run.verdict.hasPrefix("NO VERDICT both nodes ended by themselves: n0 ended"))
        #expect(run.record.end < .zero + .seconds(1))
    }

    @Test func aProgramThatEndsBeforeItAnswersInitEndsTheRun() throws {
        let run = try ScriptedRun(Self.plan) { node in node.on("init") { _ in node.exit(3) } }
        #expect(run.verdict == "NO VERDICT n0 ended with status 3")
        #expect(run.record.end == .zero)
    }

    /// The last line needs no line break.
    @Test func theLastWordsOfAProgramCount() throws {
        let run = try ScriptedRun(Self.plan) { node in
            node.on("echo") { request in
                let reply: JSONObject = [
                    "type": "echo_ok", "in_reply_to": request["msg_id"], "echo": request["echo"],
                ]
                node.print(node.text(of: reply, to: request.source))
                node.exit(0)
            }
        }
        #expect(run.record.verdict.countsByType.first?.counts.ok == 1)
    }

    /// It may live on.
    @Test func theLastLineBeforeTheEndOfTheOutputCounts() throws {
        let run = try ScriptedRun(Self.plan) { node in
            node.on("echo") { request in
                let reply: JSONObject = [
                    "type": "echo_ok", "in_reply_to": request["msg_id"], "echo": request["echo"],
                ]
                node.print(node.text(of: reply, to: request.source))
                node.closeOutput()
            }
        }
        #expect(run.record.verdict.countsByType.first?.counts.ok == 1)
        #expect(run.record.nodeExits.isEmpty)
    }

    @Test func aProgramThatClosesItsOutputAnswersNothing() throws {
        let run = try ScriptedRun(Self.plan) { node in
            EchoNodes.plain(node)
            node.after(.seconds(1)) { node.closeOutput() }
        }
        #expect(run.explanations.contains("n0 did not answer echo"))
        #expect(run.record.nodeExits.isEmpty)
    }

    @Test func aProgramThatEndedCanBeStartedAgain() throws {
        var startCount = 0
        let run = try ScriptedRun(
            Self.plan,
            intervene: { run, _ in
                if run.now > .zero + .seconds(2), startCount == 1 {
                    run.processRun.apply(.restart(NodeID(0)))
                }
            }
        ) { node in
            startCount += 1
            EchoNodes.plain(node)
            if startCount == 1 { node.after(.seconds(1)) { node.exit(0) } }
        }
        #expect(startCount == 2)
        #expect(run.record.nodeExits == ["n0 ended with status 0"])
    }

    @Test func nothingRunsAfterTheEnd() throws {
        var nodes: [ScriptedNode] = []
        _ = try ScriptedRun(.short(EchoWorkload(), nodeCount: 3)) { node in
            nodes.append(node)
            EchoNodes.plain(node)
        }
        #expect(nodes.map(\.end) == Array(repeating: .killed(signal: 9), count: 3))
    }
}
