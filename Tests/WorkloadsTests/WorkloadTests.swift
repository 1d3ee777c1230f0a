import Checkers
import Maelstrom
import Testing
import Workloads

@Suite struct WorkloadTests {
    /// A short run of one workload, written down operation by operation.
    private struct Run {
        private(set) var checker: any HistoryChecker
        private(set) var remarks: [ReplyMistake] = []
        private var index = 0

        init(_ workload: any MaelstromWorkload) {
            checker = workload.makeChecker(WorkloadOptions())
        }

        mutating func record(
            _ function: String, _ request: JSONValue = nil, from start: Int64 = 0,
            to end: Int64 = 0, isFinal: Bool = false, _ outcome: HistoryOperation.Outcome = .ok,
            _ result: JSONValue? = nil
        ) {
            let operation = HistoryOperation(
                process: 0, function: function, request: request,
                begin: .init(index: index, nanoseconds: start * 1_000_000),
                end: (
                    .init(index: index + 1, nanoseconds: end * 1_000_000), outcome,
                    result ?? request
                ), isFinal: isFinal)
            index += 2
            if let remark = checker.add(operation) { remarks.append(remark) }
        }

        mutating func read(from start: Int64, _ values: JSONValue) {
            record("read", from: start, to: start, .ok, values)
        }

        var findings: Findings { checker.findings() }
    }

    // MARK: Broadcast

    @Test func theLatencyEndsWithTheLastReadThatLacksTheValue() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0, from: 5, to: 10)
        run.read(from: 20, [])
        run.read(from: 90, [0])
        #expect(run.findings.validity == .valid)
        #expect(run.findings.stableLatencies == [10])
    }

    @Test func aValueThatTheLastReadLacksIsLost() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0)
        run.read(from: 10, [0])
        run.read(from: 20, [])
        #expect(run.findings.validity == .invalid)
        #expect(run.findings.firstLost == 0)
    }

    @Test func aValueThatNobodyAcknowledgedOrSawCannotBeLost() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0, .indeterminate)
        run.read(from: 10, [])
        #expect(run.findings.validity == .unknown)
    }

    @Test func `The reason counts the values that were added after the last read`() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0)
        run.read(from: 10, [0])
        run.record("broadcast", 1, from: 20, to: 20)
        #expect(run.findings.reason.hasSuffix("; 1 value was never read"))
        run.record("broadcast", 2, from: 30, to: 30)
        #expect(run.findings.reason.hasSuffix("; 2 values were never read"))
    }

    @Test func aRefusedValueThatReadsShowCountsAsStable() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0, .failed)
        run.read(from: 10, [0])
        #expect(run.findings.validity == .valid)
    }

    @Test func aDuplicateValueIsRemarkedButValid() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0)
        run.read(from: 10, [0, 0])
        #expect(run.findings.validity == .valid)
        #expect(run.findings.json.value(at: "duplicated-count") == 0)
        #expect(run.remarks.count == 1)
    }

    @Test func aStringIsNotTheNumberThatItLooksLike() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 7)
        run.read(from: 10, ["7", .number(JSONNumber(7.0) ?? JSONNumber(0))])
        #expect(run.findings.validity == .invalid)
    }

    @Test func aHugeNumberInAReadCostsNothing() {
        var run = Run(BroadcastWorkload())
        run.record("broadcast", 0)
        run.read(from: 10, [0, 2_147_483_647, 99_999_999_999_999])
        #expect(run.findings.validity == .valid)
    }

    // MARK: Echo

    @Test func anOpenEchoIsNotLookedAtButARefusedOneIsWrong() {
        var run = Run(EchoWorkload())
        run.record("echo", "Please echo 3", .ok, ["echo": "Please echo 3"])
        run.record("echo", "Please echo 4", .indeterminate)
        #expect(run.findings.validity == .valid)
        run.record("echo", "Please echo 5", .failed)
        #expect(run.findings.validity == .invalid)
    }

    // MARK: Identifiers

    @Test(arguments: [
        ("[1, 2]", Validity.valid), ("[1, 1]", .invalid), (#"["a", "b"]"#, .valid),
        (#"[1, "1"]"#, .unknown), ("[1, 1.0]", .valid), ("[1.0, 1.00]", .invalid),
        (#"[["n0", 1], ["n2", 17]]"#, .valid), ("[null, 1]", .valid),
        (#"[{"a": 1}, {"a": 2}]"#, .unknown),
    ])
    func identifiersDifferAsInClojure(ids: String, validity: Validity) throws {
        var run = Run(UniqueIDsWorkload())
        guard case .array(let ids) = try JSONValue(parsing: Array(ids.utf8)[...]) else { return }
        for id in ids { run.record("generate", nil, .ok, id) }
        #expect(run.findings.validity == validity)
    }

    @Test func `A repeated identifier with a fraction is reported as a number`() throws {
        let id = try JSONValue(parsing: Array("1.5".utf8)[...])
        var run = Run(UniqueIDsWorkload())
        run.record("generate", nil, .ok, id)
        run.record("generate", nil, .ok, id)
        #expect(run.findings.reason == "1 identifier occurred more than once, such as 1.5")
    }

    @Test(arguments: [
        (#"[[0, 1], [2, 1], [1, 1.5], [1, "1.5f"]]"#, Validity.valid),
        ("[1e999, 2e999]", .invalid), ("[1e999, -1e999]", .valid),
    ])
    func `Floats are compared as doubles, and equal no string`(ids: String, validity: Validity)
        throws
    {
        var run = Run(UniqueIDsWorkload())
        for id in try JSONValue(parsing: Array(ids.utf8)[...]).arrayOrEmpty {
            run.record("generate", nil, .ok, id)
        }
        #expect(run.findings.validity == validity)
    }

    // MARK: Counters

    @Test func anIndeterminateAdditionAllowsTwoSums() {
        var run = Run(CounterWorkload.positiveNegative)
        run.record("add", 2)
        run.record("add", 1, .indeterminate)
        run.record("add", -1, .indeterminate)
        run.record("read", nil, .ok, 17)
        run.record("read", isFinal: true, .ok, 3)
        #expect(run.findings.json.value(at: "acceptable") == [[1, 3]])
        #expect(run.findings.validity == .valid)
        let hugeNumber = JSONValue(UInt64.max)
        for wrong in [4, hugeNumber] {
            var run = run
            run.record("read", isFinal: true, .ok, wrong)
            #expect(run.findings.json.value(at: "errors") == [wrong])
        }
    }

    // MARK: Replies

    @Test(
        arguments: [
            (["type": "read_ok", "in_reply_to": 1, "messages": []], "ok"),
            (["type": "read_ok", "in_reply_to": 1, "messages": nil], "ok"),
            (["type": "read_ok", "in_reply_to": 1, "msg_id": 4, "messages": []], "ok"),
            (
                [
                    "type": "read_ok", "in_reply_to": 1, "msg_id": JSONValue(UInt64.max),
                    "messages": [],
                ],
                "ok"
            ),
            (["type": "read_ok", "in_reply_to": 1, "msg_id": "4", "messages": []], "malformed"),
            (["type": "read_ok", "in_reply_to": 1], "malformed"),
            (["type": "read_ok", "in_reply_to": 1, "messages": 5], "malformed"),
            (["type": "read_ok", "in_reply_to": 1, "messages": [], "more": 1], "malformed"),
            (["type": "read", "in_reply_to": 1, "messages": []], "malformed"),
            (["type": "error", "in_reply_to": 1, "code": 11], "refused"),
            (["type": "error", "in_reply_to": 1, "code": 13], "error"),
            (["type": "error", "in_reply_to": 1, "code": 1_000], "error"),
            (["type": "error", "in_reply_to": 1], "error"),
        ] as [(JSONObject, String)])
    func aReplyMustHaveExactlyItsFields(reply: JSONObject, expected: String) {
        let found =
            switch BroadcastWorkload().check(reply, to: "read") {
            case .ok: "ok"
            case .malformed: "malformed"
            case .error(let isDefinite): isDefinite ? "refused" : "error"
            }
        #expect(found == expected)
    }
}
