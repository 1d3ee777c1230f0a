import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// The findings on missing values that `test` and `explain` share.
struct MissingValueTests {
    private static let plan = TestPlan.short(BroadcastWorkload(), nodeCount: 3) {
        $0.network.latency.mean = .milliseconds(100)
    }

    /// n1 ignores what the other nodes tell it.
    private static func forgetful(_ node: ScriptedNode) {
        let values = BroadcastNodes.sendsToAll(node)
        node.on("new") {
            if node.name != "n1" { values.learn($0["value"].number, from: $0.source) }
        }
    }

    @Test func `A value that was delivered, but not stored, is missing`() throws {
        let run = try ScriptedRun(Self.plan, Self.forgetful)
        let value = try #require(run.part(until: .distantFuture).firstMissingValue)
        #expect(run.observed.contains("at n1 (\(value) "), run.comment)
        #expect(run.record.judgement.busyMachineWarning == nil)
    }

    @Test func `A failure on a busy machine says so`() throws {
        let run = try ScriptedRun(
            Self.plan,
            intervene: { run, machine in
                if run.state == .running { machine.delayJudge(by: .milliseconds(150)) }
            }, Self.forgetful)
        #expect(run.record.judgement.busyMachineWarning?.hasPrefix("the machine was busy") == true)
    }

    @Test(arguments: [false, true])
    func `Nodes that send only on requests lack a timer`(hasTimer: Bool) throws {
        var plan = Self.plan
        plan.scenario.faults = [
            ScheduledFault(.partition(.one), from: .seconds(1), to: .seconds(3))
        ]
        let run = try ScriptedRun(plan) { node in
            let values = KnownValues(of: node)
            node.on("all") { for value in $0["values"].numbers { values.learn(value, from: "") } }
            node.on("read") { request in
                for other in node.others {
                    node.send(["type": "all", "values": .numbers(values.all)], to: other)
                }
                node.reply(to: request, ["messages": .numbers(values.all)])
            }
            if hasTimer { node.every(.seconds(1)) { node.send(["type": "alive"], to: "n0") } }
        }
        #expect(run.record.firstMissingValue != nil)
        #expect(
            run.record.mistakesToReport.contains { $0.kind == .noTimer } == !hasTimer, run.comment)
    }

    /// Tells the values of its clients to all nodes, at most `limit` in each message. Unless it
    /// `keepsRest`, it clears its outbox after each message.
    private static func rationing(_ limit: Int, keepsRest: Bool) -> ScriptedMachine.Program {
        { node in
            let values = KnownValues(of: node)
            var outbox: [Int] = []
            values.onNewValue = { value, source in
                if !node.others.contains(source) { outbox.append(value) }
            }
            node.on("batch") { message in
                for value in message["values"].numbers { values.learn(value, from: message.source) }
            }
            node.every(.milliseconds(900)) {
                let batch = Array(outbox.prefix(limit))
                for other in node.others where !batch.isEmpty {
                    node.send(["type": "batch", "values": .numbers(batch)], to: other)
                }
                outbox = keepsRest ? Array(outbox.dropFirst(limit)) : []
            }
        }
    }

    @Test(arguments: [1, 2], [false, true])
    func `A backlog is told from a cleared outbox`(limit: Int, keepsRest: Bool) throws {
        var plan = Self.plan
        plan.scenario.workload.rate = 120
        plan.scenario.recovery = .seconds(5)
        let run = try ScriptedRun(plan, Self.rationing(limit, keepsRest: keepsRest))

        #expect(run.record.firstMissingValue != nil)
        #expect(
            run.record.mistakesToReport.map(\.kind) == (keepsRest ? [.backlog] : []), run.comment)
        #expect(run.observed.contains("still arriving at the end") == keepsRest)
        #expect(run.observed.contains("appeared in no message") == !keepsRest)
    }
}
