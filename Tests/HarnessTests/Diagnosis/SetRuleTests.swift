import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Each rule about sets on a node with its bug, and on a near miss.
@Suite struct SetRuleTests {
    private static let partition = ScheduledFault(
        .partition(.majority), from: .seconds(1), to: .seconds(2))
    private static let restart = ScheduledFault(
        .kill(.nodes(.everyone)), from: .seconds(1), to: .milliseconds(1_300))

    private func expect(
        _ run: ScriptedRun, _ kind: Mistake.Kind, _ words: String,
        at location: SourceLocation = #_sourceLocation
    ) {
        #expect(
            run.record.mistakesToReport.first?.kind == kind, run.comment, sourceLocation: location)
        #expect(run.explanations.contains(words), run.comment, sourceLocation: location)
    }

    /// Expects a run that does not pass, and no inferred cause.
    private func expectNoCause(_ run: ScriptedRun, at location: SourceLocation = #_sourceLocation) {
        #expect(!run.outcome.isPassed, run.comment, sourceLocation: location)
        #expect(
            run.record.mistakesToReport.filter(\.kind.isHypothesis).isEmpty, run.comment,
            sourceLocation: location)
    }

    // MARK: No exchange

    @Test func nodesTellEachOtherNothing() throws {
        expect(
            try .broadcast(program: BroadcastNodes.neverReplicates), .noReplication, "sent nothing")
    }

    @Test func nodesThatHangBeforeTheySendAreNotCalledSelfish() throws {
        expectNoCause(
            try .broadcast(program: { node in node.on("broadcast") { _ in node.hang() } }))
    }

    @Test func nodesThatShareAFileNeedNoMessages() throws {
        var file: Set<Int> = []
        let run = try ScriptedRun.broadcast(program: { node in
            node.on("broadcast") { request in
                file.insert(request["message"].number)
                node.reply(to: request)
            }
            node.on("read") { node.reply(to: $0, ["messages": .numbers(file)]) }
        })
        #expect(run.outcome.isPassed, run.comment)
    }

    // MARK: Forgotten values

    /// Nodes that send their whole set three times a second, and `merge` the sets of others.
    private func merging(_ merge: @escaping (inout Set<Int>, Set<Int>) -> Void) throws
        -> ScriptedRun
    {
        try .broadcast(nodeCount: 2, { _ in }) { node in
            var values: Set<Int> = []
            node.on("broadcast") { request in
                values.insert(request["message"].number)
                node.reply(to: request)
            }
            node.on("read") { node.reply(to: $0, ["messages": .numbers(values)]) }
            node.on("merge") { merge(&values, Set($0["all"].numbers)) }
            node.every(.milliseconds(300)) {
                node.send(["type": "merge", "all": .numbers(values)], to: node.others[0])
            }
        }
    }

    @Test func aSetIsReplaced() throws {
        expect(try merging { $0 = $1 }, .forgetting, "each set that arrives replaces")
    }

    @Test func aSetThatLosesOnlySomeValuesIsNotCalledReplaced() throws {
        expectNoCause(try merging { $0 = $0.union($1).filter { $0 % 5 != 0 } })
    }

    @Test func valuesAreOnlyInMemory() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 1, { $0.faults = [Self.restart] }) {
            BroadcastNodes.sendsToAll($0)
        }
        expect(run, .forgetting, "gone after its restart")
    }

    @Test func aRestartIsNotBlamedForValuesThatWereNeverStored() throws {
        let run = try ScriptedRun.broadcast(nodeCount: 1, { $0.faults = [Self.restart] }) { node in
            node.on("broadcast") { node.reply(to: $0) }
            node.on("read") { node.reply(to: $0, ["messages": []]) }
        }
        expectNoCause(run)
    }

    // MARK: Values that do not get through

    private func onALine(forwarding isForwarded: @escaping (Int) -> Bool) throws -> ScriptedRun {
        try .broadcast(nodeCount: 4, { $0.topology = .line }) { node in
            let values = KnownValues(of: node)
            node.on("new") { values.learn($0["val"].number, from: $0.source) }
            values.onNewValue = { value, source in
                guard !node.others.contains(source) || isForwarded(value) else { return }
                for neighbor in node.neighbors where neighbor != source {
                    node.send(["type": "new", "val": JSONValue(value)], to: neighbor)
                }
            }
        }
    }

    @Test func nodesForwardNothing() throws {
        expect(try onALine { _ in false }, .noRelay, "pass on only what clients send")
    }

    @Test func oneForwardedValueRefutesThat() throws { expectNoCause(try onALine { $0 == 20 }) }

    /// Nodes that send each value of a client to all others after each of `delays`.
    private func sending(after delays: [Int64], as encode: @escaping (Int) -> JSONValue) throws
        -> ScriptedRun
    {
        try .broadcast({ $0.faults = [Self.partition] }) { node in
            let values = KnownValues(of: node)
            node.on("new") { message in
                let value = (0..<200).first { encode($0) == message["val"] }
                values.learn(value ?? 0, from: message.source)
            }
            values.onNewValue = { value, source in
                for delay in delays where !node.others.contains(source) {
                    node.after(.milliseconds(delay)) {
                        for other in node.others {
                            node.send(["type": "new", "val": encode(value)], to: other)
                        }
                    }
                }
            }
        }
    }

    @Test func aDroppedMessageIsNeverRepeated() throws {
        expect(try sending(after: [0]) { JSONValue($0) }, .noRetry, "when the link was cut")
    }

    @Test func nodesThatGiveUpTooSoonDoRetry() throws {
        let run = try sending(after: [0, 50]) { JSONValue($0) }
        expectNoCause(run)
        #expect(run.observations.contains("2 times, and not again after"), run.comment)
    }

    @Test func nothingIsInferredFromMessagesThatCannotBeRead() throws {
        let run = try sending(after: [0]) { .string("v\($0)") }
        expectNoCause(run)
        #expect(run.observations.contains("cannot be traced"), run.comment)
        #expect(!run.observations.contains("in no message"), run.comment)
    }

    // MARK: Messages without end

    @Test func valuesCircle() throws {
        let run = try ScriptedRun.broadcast({ $0.workload.rate = 5 }) { node in
            let values = KnownValues(of: node)
            func tell(_ value: Int, except source: String) {
                for other in node.others where other != source {
                    node.send(["type": "new", "value": JSONValue(value)], to: other)
                }
            }
            values.onNewValue = { if !node.others.contains($1) { tell($0, except: $1) } }
            node.on("new") { message in
                values.learn(message["value"].number, from: message.source)
                tell(message["value"].number, except: message.source)
            }
        }
        expect(run, .forwardingLoop, "values circulate for ever")
        #expect(run.record.exitStatus == 0 && !run.outcome.isPassed)
    }

    /// Nodes that repeat each value that they know, whatever `acknowledge` replies.
    private func repeating(
        _ acknowledge: @escaping (ScriptedNode, ScriptedNode.Message) -> Void
    ) throws -> ScriptedRun {
        try .broadcast(nodeCount: 2, { $0.workload.rate = 5 }) { node in
            let values = KnownValues(of: node)
            node.on("new") { message in
                values.learn(message["value"].number, from: message.source)
                acknowledge(node, message)
            }
            node.every(.milliseconds(300)) {
                for value in values.all.sorted() {
                    node.ask(node.others[0], ["type": "new", "value": JSONValue(value)]) { _ in }
                }
            }
        }
    }

    @Test func timersThatAreOutOfPhaseAreNoForwardingLoop() throws {
        let change = { (scenario: inout Scenario) in
            (scenario.workload.rate, scenario.network.latency.meanMilliseconds) = (5, 100)
        }
        let run = try ScriptedRun.broadcast(nodeCount: 2, change) { node in
            let values = KnownValues(of: node)
            node.on("new") { values.learn($0["value"].number, from: $0.source) }
            node.on("init") { request in
                node.reply(to: request)
                node.after(.milliseconds(node.name == "n0" ? 1 : 150)) {
                    node.every(.milliseconds(300)) {
                        for value in values.all.sorted() {
                            node.send(
                                ["type": "new", "value": JSONValue(value)], to: node.others[0])
                        }
                    }
                }
            }
        }
        #expect(run.outcome.isPassed, run.comment)
    }

    @Test func anAcknowledgementNamesNoRequest() throws {
        let run = try repeating { $0.send(["type": "new_ok"], to: $1.source) }
        expect(run, .endlessRetransmission, "without in_reply_to")
    }

    /// That is a near miss of both rules: the replies are right, and a timer sends the copies.
    @Test func repetitionsDespiteRepliesAreOnlyObserved() throws {
        let run = try repeating { $0.reply(to: $1) }
        #expect(run.record.mistakes.isEmpty && run.outcome.isPassed, run.comment)
        #expect(run.observations.contains("about every 300 ms"), run.comment)
    }
}

extension ScriptedRun {
    /// Plays three seconds of the workload `broadcast` with a latency of 10 ms.
    static func broadcast(
        nodeCount: Int = 3, _ change: (inout Scenario) -> Void = { _ in },
        program: @escaping ScriptedMachine.Program
    ) throws -> ScriptedRun {
        let plan = TestPlan.short(BroadcastWorkload(), nodeCount: nodeCount) { scenario in
            scenario.workload.rate = 40
            scenario.network.latency.meanMilliseconds = 10
            change(&scenario)
        }
        return try ScriptedRun(plan, program)
    }
}
