import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Nodes that leave clients without a reply, and the reasons that their runs prove.
@Suite struct SilenceTests {
    private func kinds(
        _ workload: any MaelstromWorkload, nodeCount: Int = 1,
        _ change: (inout Scenario) -> Void = { _ in }, _ program: @escaping ScriptedMachine.Program
    ) throws -> (kinds: [Mistake.Kind], text: String) {
        let run = try ScriptedRun(.short(workload, nodeCount: nodeCount, change), program)
        return (run.record.mistakesToReport.map(\.kind), run.comment.rawValue)
    }

    @Test func anAnswerGoesToTheNodeItself() throws {
        let (kinds, text) = try kinds(EchoWorkload()) { node in
            node.on("echo") { request in
                node.send(
                    ["type": "echo_ok", "in_reply_to": request["msg_id"], "echo": request["echo"]],
                    to: node.name)
            }
        }
        #expect(kinds == [.misdirectedReply], "\(text)")
        #expect(text.contains("sent echo_ok to itself"))
    }

    /// Replies to other nodes can have the number of a client's request.
    @Test func aReplyToAnotherNodeIsNotMisdirected() throws {
        let (kinds, text) = try kinds(EchoWorkload(), nodeCount: 2) { node in
            node.on("echo") { request in
                if node.others.contains(request.source) {
                    return node.reply(to: request, ["in_reply_to": request["echo"]])
                }
                node.send(
                    ["type": "echo", "echo": request["msg_id"]], to: node.name == "n0" ? "n1" : "n0"
                )
            }
        }
        #expect(kinds == [.noReply], "\(text)")
    }

    @Test func aThreadHasEnded() throws {
        let (kinds, text) = try kinds(EchoWorkload()) { node in
            var isWorking = true
            node.on("echo") { request in
                if isWorking { node.reply(to: request, ["echo": request["echo"]]) }
                node.printError(
                    "Exception in thread T:\nTraceback (most recent call last):\nKeyError: 3\n")
                isWorking = false
            }
        }
        #expect(kinds == [.threadEnded], "\(text)")
        #expect(text.contains("ended with KeyError: 3"))
    }

    /// Each node holds a lock while it tells the other one a value.
    private func locking(releasingAfter lease: TimeSpan?) throws -> (
        kinds: [Mistake.Kind], text: String
    ) {
        try kinds(
            BroadcastWorkload(), nodeCount: 2,
            { $0.workload.rate = 100 }
        ) { node in
            var (isLocked, waiting) = (false, [() -> Void]())
            func lock(_ action: @escaping () -> Void) {
                if isLocked { return waiting.append(action) }
                isLocked = true
                action()
            }
            func unlock() {
                isLocked = false
                if !waiting.isEmpty { lock(waiting.removeFirst()) }
            }
            var values: [Int] = []
            node.on("copy") { request in
                lock {
                    values.append(request["message"].number)
                    node.reply(to: request)
                    unlock()
                }
            }
            node.on("broadcast") { request in
                lock {
                    values.append(request["message"].number)
                    let copy: JSONObject = ["type": "copy", "message": request["message"]]
                    node.after(.milliseconds(20)) {
                        var isOver = false
                        func finish() {
                            if isOver { return }
                            isOver = true
                            node.reply(to: request)
                            unlock()
                        }
                        node.ask(node.others[0], copy) { _ in finish() }
                        if let lease { node.after(lease, finish) }
                    }
                }
            }
            node.on("read") { request in
                lock {
                    node.reply(to: request, ["messages": .numbers(values)])
                    unlock()
                }
            }
        }
    }

    @Test func nodesWaitForEachOther() throws {
        let (kinds, text) = try locking(releasingAfter: nil)
        #expect(kinds.first == .deadlock, "\(text)")
        #expect(text.contains("waits for n1's copy_ok, and n1 for n0's copy_ok"))
    }

    @Test func aReplyThatComesLateRefutesADeadlock() throws {
        let (kinds, text) = try locking(releasingAfter: .seconds(6))
        #expect(kinds.contains(.lateReply) && !kinds.contains(.deadlock), "\(text)")
    }

    @Test func aNodeThatHangsDuringACutDoesNotWaitBehindIt() throws {
        let cut = ScheduledFault(.partition(.majority), from: .seconds(1), to: .seconds(3))
        let (kinds, text) = try kinds(BroadcastWorkload(), nodeCount: 2, { $0.faults = [cut] }) {
            node in
            var count = 0
            node.on("copy") { node.reply(to: $0) }
            node.on("broadcast") { request in
                count += 1
                node.ask(node.others[0], ["type": "copy", "message": request["message"]]) { _ in }
                if count < 4 { node.reply(to: request) }
            }
            node.on("read") { node.reply(to: $0, ["messages": []]) }
        }
        #expect(!kinds.contains(.blocked) && text.contains("(the link was cut)"), "\(text)")
    }

    @Test func aMissingHandlerIsNoDeadlock() throws {
        let (kinds, text) = try kinds(BroadcastWorkload(), nodeCount: 2) { node in
            node.on("broadcast") { request in
                node.ask(node.others[0], ["type": "copy"]) { _ in node.reply(to: request) }
            }
            node.on("read") { node.reply(to: $0, ["messages": []]) }
        }
        #expect(!kinds.contains(.deadlock) && text.contains("copy messages"), "\(text)")
    }

    @Test func aNodeWaitsBehindACut() throws {
        let (kinds, text) = try kinds(
            BroadcastWorkload(), nodeCount: 2,
            {
                $0.faults = [
                    ScheduledFault(.partition(.majority), from: .seconds(1), to: .seconds(3))
                ]
            }
        ) { node in
            var values: [Int] = []
            node.on("copy") { request in
                values.append(request["message"].number)
                node.reply(to: request)
            }
            node.on("broadcast") { request in
                values.append(request["message"].number)
                node.ask(node.others[0], ["type": "copy", "message": request["message"]]) { _ in
                    node.reply(to: request)
                }
            }
            node.on("read") { node.reply(to: $0, ["messages": .numbers(values)]) }
        }
        #expect(kinds.contains(.blocked), "\(text)")
        #expect(text.contains("because the link was cut"))
    }

    @Test func aServiceRefusesTheSameForEver() throws {
        let (kinds, text) = try kinds(CounterWorkload.growOnly) { node in
            func change(_ request: ScriptedNode.Message) {
                let cas: JSONObject = [
                    "type": "cas", "key": "n", "from": 0, "to": request["delta"],
                ]
                node.ask("lin-kv", cas) { answer in
                    if answer["type"] == "cas_ok" { return node.reply(to: request) }
                    node.after(.milliseconds(2)) { change(request) }
                }
            }
            node.on("add", change)
            node.on("read") { node.reply(to: $0, ["value": 0]) }
        }
        #expect(kinds.first == .futileRequest, "\(text)")
        #expect(text.contains("'create_if_not_exists': true"))
    }

    @Test func attemptsThatSucceedInTheEndAreNotInVain() throws {
        let (kinds, text) = try kinds(CounterWorkload.growOnly) { node in
            func change(attempt: Int) {
                let cas: JSONObject = [
                    "type": "cas", "key": "n", "from": 0, "to": 1,
                    "create_if_not_exists": .bool(attempt > 30),
                ]
                node.ask("lin-kv", cas) { if $0["code"] == 20 { change(attempt: attempt + 1) } }
            }
            node.on("add") { _ in change(attempt: 0) }
            node.on("read") { node.reply(to: $0, ["value": 0]) }
        }
        #expect(kinds == [.noReply], "\(text)")
    }

    @Test func requestsThatAreDroppedDuringAWaitAreOnlyCounted() throws {
        let (kinds, text) = try kinds(
            CounterWorkload.growOnly,
            { scenario in
                scenario.workload.clientCount = 20
                scenario.workload.rate = 100
                scenario.network.latency.meanMilliseconds = 5
            }
        ) { node in
            var isWaiting = false
            func serve(_ request: ScriptedNode.Message, _ fields: JSONObject) {
                if isWaiting { return }
                isWaiting = true
                node.ask("lin-kv", ["type": "read", "key": "n"]) { _ in
                    isWaiting = false
                    node.reply(to: request, fields)
                }
            }
            node.on("add") { serve($0, [:]) }
            node.on("read") { serve($0, ["value": 0]) }
        }
        #expect(kinds == [.noReply] && text.contains("never got a reply"), "\(text)")
    }

    @Test func withoutAProofThereAreOnlyFacts() throws {
        let (kinds, text) = try kinds(EchoWorkload()) { node in
            var count = 0
            node.on("echo") { request in
                count += 1
                if count < 5 { node.reply(to: request, ["echo": request["echo"]]) }
            }
        }
        #expect(kinds == [.noReply], "\(text)")
        #expect(text.contains("it had answered 4 of") && text.contains("n0 has sent nothing since"))
    }
}
