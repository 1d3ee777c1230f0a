import Checkers
import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Typical mistakes of nodes, the words in which the tester explains them, and its verdict.
///
/// Each test has a right node that makes one mistake. The exit status is Maelstrom's.
@Suite struct MistakeTests {
    /// Plays a short run of two nodes.
    private func judge(_ program: @escaping ScriptedMachine.Program) throws -> ScriptedRun {
        let run = try ScriptedRun(.short(BroadcastWorkload(), nodeCount: 2), program)
        for mistake in run.record.mistakes {
            #expect(mistake.description.split(separator: "\n").count <= 5, "\(mistake)")
        }
        return run
    }

    /// Plays a short run of two right nodes, each of which makes a slip at its third request.
    private func judgeSlip(_ slip: @escaping (ScriptedNode) -> Void) throws -> ScriptedRun {
        try judge { node in
            BroadcastNodes.sendsToAll(node)
            var count = 0
            node.changeReplies { _, _ in
                count += 1
                if count == 3 { slip(node) }
            }
        }
    }

    /// Expects an exit status, and an explanation with all these words.
    private func expect(
        _ run: ScriptedRun, status: Int32, _ words: String...,
        at location: SourceLocation = #_sourceLocation
    ) {
        let text = "\(run.verdict)\n\n\(run.explanations)"
        #expect(run.record.exitStatus == status, "\(text)", sourceLocation: location)
        for word in words {
            #expect(text.contains(word), sourceLocation: location)
        }
    }

    @Test func aRightNodeMakesNone() throws {
        let run = try judge { BroadcastNodes.sendsToAll($0) }
        expect(run, status: 0, "VALID")
        #expect(run.record.mistakes.isEmpty)
    }

    // MARK: Nodes that never get ready

    @Test func aNodePrintsAGreeting() throws {
        let run = try judge { node in
            node.print("Hello!\n")
            BroadcastNodes.sendsToAll(node)
        }
        expect(
            run, status: 255, "printed a line that is not JSON", "Hello!",
            "all else to standard error")
    }

    @Test func aNodeNeverReadsItsInput() throws {
        let run = try judge { node in node.hang() }
        expect(run, status: 255, "did not answer init", "has not read its input yet")
    }

    @Test func `The first of several nodes that do not answer init is blamed`() throws {
        let run = try ScriptedRun(.short(EchoWorkload(), nodeCount: 9)) { node in node.hang() }
        expect(run, status: 255, "n0 did not answer init")
    }

    @Test func aNodeForgetsToFlush() throws {
        let run = try judge { node in node.on("init") { _ in } }
        expect(run, status: 255, "did not answer init", "has not printed anything yet")
    }

    @Test func aNodeCatchesTheErrorThatKeepsItFromAnswering() throws {
        let run = try judge { node in
            node.on("init") { _ in node.printError("TypeError: unexpected argument 'id'\n") }
        }
        expect(run, status: 255, "did not answer init:")
        #expect(run.observations.contains("TypeError: unexpected argument 'id'"), run.comment)
    }

    @Test func aNodeAnswersWithACodeThatIsAText() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.on("broadcast") { request in
                node.reply(to: request, ["type": "error", "code": "10", "text": "not supported"])
            }
        }
        expect(run, status: 1, "with error \"10\"", "The code must be a number, such as 10")
    }

    @Test func aNodeTalksBeforeItKnowsItsName() throws {
        let run = try judge { node in
            node.print(#"{"src": null, "dest": "n1", "body": {"type": "hello"}}"# + "\n")
        }
        expect(run, status: 255, "'src' is null", "Handle init before anything else")
    }

    @Test func aNodeForgetsTheNewline() throws {
        let run = try judge { node in
            node.on("init") { request in
                node.print(
                    node.text(of: ["type": "init_ok", "in_reply_to": 1], to: request.source))
            }
        }
        expect(run, status: 255, "has not ended for a second", "init_ok", "newline")
    }

    @Test func aNodePrintsTwoNewlines() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.on("init") { request in
                node.reply(to: request)
                node.print("\n")
            }
        }
        expect(run, status: 255, "printed an empty line", "not two")
    }

    // MARK: Nodes that end

    @Test func aNodeEndsByItself() throws {
        let run = try judgeSlip { node in node.exit(0) }
        expect(run, status: 255, "ended with status 0", "until it is killed")
    }

    @Test func aNodeDiesOfAnException() throws {
        let run = try judgeSlip { node in
            node.printError("Traceback (most recent call last):\nKeyError: 'neighbours'\n")
            node.exit(1)
        }
        expect(
            run, status: 255, "ended with KeyError: 'neighbours'", "the last message delivered")
    }

    // MARK: Lines that are no messages

    @Test func aNodePrintsToDebug() throws {
        let run = try judgeSlip { node in
            node.print("got {'type': 'read', 'msg_id': 5}\n")
        }
        expect(run, status: 2, "is not JSON", "got {'type'", "--forgiving")
    }

    @Test func aNodePutsAFieldBesideTheBody() throws {
        let run = try judgeSlip { node in
            node.print(#"{"src": "n0", "dest": "c1", "time": 1, "body": {}}"# + "\n")
        }
        expect(run, status: 2, "stands beside 'body'")
    }

    @Test func aNodePrintsTwoMessagesOnALine() throws {
        let run = try judgeSlip { node in
            let message = node.text(of: ["type": "hello"], to: node.others[0])
            node.print("\(message) \(message)\n")
        }
        expect(run, status: 0, "more than one message on a line")
    }

    // MARK: Wrong addresses

    @Test func aNodeWritesToOneThatDoesNotExist() throws {
        let run = try judgeSlip { node in
            node.send(["type": "new", "value": 1], to: "n99")
        }
        expect(run, status: 2, #"sent a message to "n99", which does not exist"#)
    }

    @Test func aNodeSignsWithTheNameOfAnother() throws {
        let run = try judgeSlip { node in node.name = "n1" }
        expect(run, status: 0, #"signed a message as "n1""#, "node_id")
    }

    @Test func aNodeSignsItsAnswerToInitWithAnotherName() throws {
        let run = try judge { node in
            node.on("init") { request in
                node.name = "me"
                node.reply(to: request)
            }
        }
        expect(run, status: 255, "'src' must be the node's own name")
        #expect(!run.explanations.contains("not answered init"))
        #expect(run.record.failure?.hasSuffix("gave no usable answer to init") == true)
    }

    // MARK: Wrong replies

    @Test func theWrongElementOfAFieldIsNamed() {
        let replies: [(any MaelstromWorkload, String, String, JSONValue, String)] = [
            (KafkaWorkload(), "list_committed_offsets", "offsets", ["7": nil], "has null for"),
            (KafkaWorkload(), "poll", "msgs", ["7": [[0, 1], [1, 2, 3]]], "has [1,2,3] for"),
            (KafkaWorkload(), "poll", "msgs", ["7": 1], "has 1 for"),
            (TransactionWorkload.registers, "txn", "txn", [["r", 7]], #"the step ["r",7]"#),
        ]
        for (workload, type, field, value, words) in replies {
            let reply = JSONObject([("type", .string("\(type)_ok")), (field, value)])
            guard case .malformed(let remark) = workload.check(reply, to: type) else {
                Issue.record("\(value) is accepted")
                continue
            }
            #expect(remark.finding.contains(words))
        }
    }

    @Test func aNodeAnswersWithMegabytes() throws {
        let run = try judgeSlip { node in
            node.changeReplies { reply, request in
                guard request["type"] == "read" else { return }
                reply["messages"] = .array(Array(repeating: 123_456_789, count: 200_000))
            }
        }
        expect(
            run, status: 2, "UNKNOWN n0 answered read with 1953 KB", "[123456789,123456789",
            "each only once")
        #expect(run.log.utf8.count < 100_000)
        #expect(try run.part(until: Instant(microseconds: .max)).verdict.validity == .unknown)
    }

    /// The lines of nodes to each other have no such limit.
    @Test func nodesMayTellEachOtherMegabytes() throws {
        let run = try judgeSlip { node in
            let list = JSONValue.array(Array(repeating: 123_456_789, count: 200_000))
            node.send(["type": "hello", "all": list], to: node.others[0])
        }
        expect(run, status: 0, "VALID")
        #expect(run.log.utf8.count > 1_000_000)
    }

    @Test func aReplyHasTheWrongNumber() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.changeReplies { reply, request in
                reply["in_reply_to"] = JSONValue(request["msg_id"].number + 1)
            }
        }
        expect(run, status: 1, "with in_reply_to", "must be the request's msg_id")
    }

    /// Some languages print a field once for each part of a message that has it.
    @Test func aReplyHasTwoNumbers() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.on("read") { request in
                let id = request["msg_id"].number
                node.print(
                    #"{"src":"\#(node.name)","dest":"\#(request.source)","body":{"type":"read_ok","#
                        + #""in_reply_to":\#(id),"messages":[],"in_reply_to":\#(id + 1)}}"# + "\n")
            }
        }
        expect(run, status: 1, "with in_reply_to", "The line has it twice")
    }

    @Test func aNodeFailsAndLivesOn() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.on("broadcast") { _ in
                node.printError(
                    "thread '<unnamed>' panicked at src/main.rs:7:1:\nindex out of bounds\n"
                        + "thread '<unnamed>' panicked at src/main.rs:9:1:\nRecvError\n")
            }
        }
        expect(
            run, status: 1, "runs on after a panic", "index out of bounds (line 7 of main.rs)")
    }

    @Test func aReplyHasNoNumber() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.changeReplies { reply, _ in reply["in_reply_to"] = nil }
        }
        expect(run, status: 1, "without in_reply_to")
    }

    @Test func aReplyHasTheFieldsOfTheRequest() throws {
        let run = try judge { BroadcastNodes.sendsMessageBack($0) }
        expect(run, status: 1, #"an unexpected field: "message""#, "Make a new body")
    }

    @Test func aReplyHasTheTypeOfTheRequest() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            node.changeReplies { reply, request in reply["type"] = request["type"] }
        }
        expect(run, status: 1, "The type of the reply must be")
    }

    /// The report counts such an operation as unknown.
    @Test func anErrorThatMeansNothingIsNotCalledAFailure() throws {
        let run = try ScriptedRun(.short(CounterWorkload.positiveNegative)) {
            CounterNodes.refusesSome($0)
        }
        #expect(run.explanations.contains("counts as unknown"))
    }

    @Test func aReadGivesValuesTwice() throws {
        let run = try judge { BroadcastNodes.givesTwice($0) }
        expect(run, status: 0, "more than once", "Maelstrom lets it pass")
        #expect(!run.outcome.isPassed)
    }

    // MARK: Too much and too little

    @Test func aNodeSendsAllTheTime() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            for step in 0..<200 {
                node.after(.milliseconds(Int64(10 * step))) {
                    guard let other = node.others.first else { return }
                    for _ in 0..<100 { node.send(["type": "new", "value": 0], to: other) }
                }
            }
        }
        expect(run, status: 0, "lines a second", "500 requests repeat an earlier one")
    }

    @Test func aNodeThatSendsOnlyNewMessagesIsNotAccusedOfRepeating() throws {
        let run = try judge { node in
            BroadcastNodes.sendsToAll(node)
            for step in 0..<200 {
                node.after(.milliseconds(Int64(10 * step))) {
                    guard let other = node.others.first else { return }
                    for index in 0..<100 {
                        node.send(
                            ["type": "beat", "number": JSONValue(100 * step + index)], to: other)
                    }
                }
            }
        }
        let flood = try #require(run.record.mistakes.first { $0.kind == .flood })
        #expect(flood.advice == "Send fewer messages.")
    }

    @Test func aNodeTellsNobody() throws {
        let run = try judge { BroadcastNodes.neverReplicates($0) }
        expect(run, status: 1, "sent nothing to each other")
        #expect(run.record.verdict.findings.firstLost != nil)
    }
}
