import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// The outcomes and roles of the messages of real nodes.
struct TrafficAuditTests {
    private func run(_ node: CostlyNode) throws -> ScriptedRun {
        try node.run(
            "-w", "broadcast", "--node-count", "6", "--latency", "100", "--time-limit", "3")
    }

    @Test(arguments: ["messages", "payload"])
    func `Redundant messages are divided, under any key`(key: String) throws {
        let run = try run(CostlyNode(sendsBack: true, timeout: .milliseconds(120), key: key))
        let findings = try #require(run.record.trafficFindings)
        #expect(
            findings.breakdownText(per: run.record.measurements.traffic.broadcastCount)
                == "5 useful, 5 sent back, 10 retries, 20 acknowledgements")
        #expect(try run.part(until: .distantFuture).trafficFindings == findings)
    }

    @Test(arguments: [false, true])
    func `An acknowledgement may have the type of the gossip`(listsValues: Bool) throws {
        let run = try ScriptedRun(.short(BroadcastWorkload(), nodeCount: 3)) { node in
            let values = BroadcastNodes.sendsToAll(node)
            node.on("new") { message in
                guard message["ack"] == .null else { return }
                values.learn(message["value"].number, from: message.source)
                let listed: JSONValue = listsValues ? message["value"] : .array([])
                node.send(["type": "new", "value": listed, "ack": true], to: message.source)
            }
        }
        let count = run.record.measurements.traffic.broadcastCount
        #expect(
            run.record.trafficFindings?.breakdownText(per: count) == "2 useful, 2 acknowledgements")
    }

    /// Plays three nodes that send each value to all, and `answer` it.
    private func run(
        answering answer: @escaping (ScriptedNode, ScriptedNode.Message, KnownValues) -> Void
    ) throws -> ScriptedRun {
        var plan = try CostlyNode().plan([
            "-w", "broadcast", "--node-count", "3", "--latency", "100",
        ])
        plan.scenario.workload.timeLimit = .seconds(4)
        return try ScriptedRun(plan) { node in
            let values = KnownValues(of: node)
            values.onNewValue = { value, source in
                for peer in node.others where !node.others.contains(source) {
                    node.send(
                        ["type": "new", "msg_id": JSONValue(value), "value": JSONValue(value)],
                        to: peer)
                }
            }
            node.on("new") { message in
                values.learn(message["value"].number, from: message.source)
                answer(node, message, values)
            }
        }
    }

    private func division(of run: ScriptedRun) -> String? {
        run.record.trafficFindings?.breakdownText(
            per: run.record.measurements.traffic.broadcastCount)
    }

    @Test func `An acknowledgement may list all values of its sender`() throws {
        let run = try run { node, message, values in
            node.reply(to: message, ["messages": .numbers(values.all)])
        }
        #expect(division(of: run) == "2 useful, 2 acknowledgements")
    }

    @Test func `An error is no acknowledgement`() throws {
        let run = try run { node, message, _ in node.fail(message, 10) }
        #expect(division(of: run) == "2 useful, 2 errors")
        #expect(run.outcome.exitStatus == 0)
    }

    @Test func `Errors that answer each other are a defect`() throws {
        let run = try run { node, message, _ in
            for type in ["new_ok", "error"] { node.on(type) { node.fail($0, 10) } }
            node.reply(to: message)
        }
        #expect(run.verdict.contains("answer replies with errors"), run.comment)
        #expect(run.outcome.exitStatus == 1)
    }

    @Test(arguments: ["value", "payload"])
    func `One omitted value does not cancel the division`(key: String) throws {
        let run = try ScriptedRun(.short(BroadcastWorkload(), nodeCount: 2)) { node in
            let values = KnownValues(of: node)
            values.onNewValue = { value, source in
                var body: JSONObject = ["type": "new"]
                if value != 0 { body[key] = JSONValue(value) }
                for peer in node.others where peer != source { node.send(body, to: peer) }
            }
            node.on("new") { values.learn($0[key].number, from: $0.source) }
        }
        let count = run.record.measurements.traffic.broadcastCount
        #expect(run.record.trafficFindings?.outcomes?[.useful] == count - 1)
    }

    @Test func `An inferred field gives the counts of a known field, also with faults`() throws {
        let findings = try ["messages", "payload"].map { key in
            try CostlyNode(timeout: .seconds(1), key: key).run(
                "-w", "broadcast", "--node-count", "6", "--latency", "50", "--time-limit", "4",
                "--fault", "duplicate 0.3 *|* at 0s", "--fault", "loss 0.1 *|* at 0s", "--fault",
                "kill n2 at 2s for 1s"
            ).record.trafficFindings
        }
        #expect(findings[0]?.countsByRole == findings[1]?.countsByRole)
        #expect(findings[1]?.valueFields.contains("gossip.payload.[]") == true)
    }

    @Test func `A repeated answer to a pull has not come by a second path`() throws {
        let run = try ScriptedRun(.short(BroadcastWorkload(), nodeCount: 2)) { node in
            let values = KnownValues(of: node)
            node.on("pull") {
                node.reply(to: $0, ["values": .numbers(values.all.sorted().suffix(1))])
            }
            node.every(.milliseconds(50)) {
                for peer in node.others {
                    node.ask(peer, ["type": "pull"]) { reply in
                        for value in reply["values"].numbers { values.learn(value, from: peer) }
                    }
                }
            }
        }
        let counts = try #require(run.record.trafficFindings?.countsByRole)
        #expect(counts[.retry] != nil && counts[.secondPath] == nil)
    }

    @Test func `Disguised values have no outcomes`() throws {
        let record = try run(CostlyNode(offset: 5_000)).record
        #expect(record.trafficFindings == TrafficFindings(hasHiddenValues: true))
        #expect(record.json.value(at: "net", "servers", "by-outcome") == .none)
    }

    @Test func `Without acknowledgements, the count is the simulator's, also with faults`() throws {
        let node = CostlyNode(
            topology: "grid", batchInterval: .milliseconds(100), sendsEmptyBatches: true,
            repairInterval: .seconds(1))
        let record = try node.run(
            "-w", "broadcast", "--node-count", "6", "--latency", "50", "--time-limit", "6",
            "--fault", "duplicate 0.3 *|* at 0s", "--fault", "loss 0.1 *|* at 0s", "--fault",
            "kill n2 at 2s for 1s"
        ).record
        let traffic = record.measurements.traffic
        #expect(traffic.duplicateCount > 0 && traffic.outcomes.occurring.count == 4)
        #expect(record.trafficFindings?.outcomes == traffic.outcomes)
    }

    @Test func `The dashboard has the outcomes of the report`() throws {
        let run = try run(CostlyNode(sendsBack: true, timeout: .seconds(1)))
        let lines = try run.log.split(separator: "\n").map {
            try JSONValue(parsing: Array($0.utf8)[...])
        }
        var reader = try TestRecord.Reader(lines[0])
        var transcript = EventTranscriber(run.record.plan)
        var counts = OutcomeCounts()
        for line in lines.dropFirst() {
            guard let news = try reader.read(line) else { continue }
            for outcome in transcript.transcribe(news).compactMap(\.outcome) {
                counts.add(1, to: outcome)
            }
        }
        #expect(counts == run.record.trafficFindings?.outcomes)
    }
}
