import Checkers
import Foundation
import Maelstrom
import TestSupport
import Testing

@Suite struct RecordedHistoryTests {
    static let entries = [
        "{:index 0, :time 5000000, :type :invoke, :process 0, :f :write, :value [7 3]}",
        "{:index 1, :time 6000000, :type :info, :process :nemesis, :f :start, :value nil}",
        "{:index 2, :time 7000000, :type :invoke, :process 1, :f :read, :value [7 nil]}",
        "{:index 3, :time 8500000, :type :ok, :process 0, :f :write, :value [7 3]}",
    ]

    /// The operations as text: process, function, places of begin and end, outcome and result.
    static func summary(_ text: String) throws -> [String] {
        try RecordedHistory(edn: Array(text.utf8)).operations.map { operation in
            let end = operation.end.map { "\($0.index)" } ?? "-"
            return "\(operation.process) \(operation.function) \(operation.begin.index) \(end) "
                + "\(operation.outcome) \(operation.result)"
        }
    }

    static let expected = ["0 write 0 3 ok [7,3]", "1 read 2 - open [7,null]"]

    @Test func eachLineMayHoldAnOperation() throws {
        #expect(try Self.summary(Self.entries.joined(separator: "\n")) == Self.expected)
    }

    @Test func aNumberMayHaveAPlus() throws {
        let entry = "{:type :invoke, :process +2, :f :write, :value [+3 +0 +7N +1.5 + +a]}"
        #expect(try Self.summary(entry) == [#"2 write 0 - open [3,0,7,1.5,"+","+a"]"#])
    }

    @Test func aVectorMayHoldAllOperations() throws {
        let text = "; a history\n[" + Self.entries.joined(separator: "\n ") + "]\n"
        #expect(try Self.summary(text) == Self.expected)
    }

    @Test func recordsAreReadLikeMaps() throws {
        let text = Self.entries.map { "#jepsen.history.Op" + $0 }.joined(separator: "\n")
        #expect(try Self.summary(text) == Self.expected)
    }

    @Test(arguments: [
        ("#{1 2}", "[1,2]"), ("(1 2)", "[1,2]"),
        (#"{"9" [[0 1]], 4 nil}"#, #"{"9":[[0,1]],"4":null}"#),
        (":a/b", #""a/b""#), (#"\a"#, #""a""#), (#""x\ny\"""#, #""x\ny\"""#), ("-3", "-3"),
        ("2.50M", "2.50"), ("123456789012345678901N", "123456789012345678901"),
        ("##NaN", #""NaN""#),
        (#"#inst "2026-01-01""#, #""2026-01-01""#), ("#_ 5 6", "6"), ("^{:a 1} [true]", "[true]"),
        ("#jepsen.A{:x #b.C[1]}", #"{"x":[1]}"#), ("[]", "[]"), ("1.0", "1.0"),
    ])
    func valuesBecomeJSON(edn: String, json: String) throws {
        let text = "{:type :invoke :process 0 :f :x :value \(edn)}"
        let operations = try RecordedHistory(edn: Array(text.utf8)).operations
        #expect(operations.first?.request.description == json)
    }

    @Test(arguments: [
        ("{:type :invoke, :process 0\n", "line 1, column 1: '{' is not closed"),
        ("{:type :invoke, :value [1 2}", "line 1, column 28: expected ']', found '}'"),
        (
            "\n[3]",
            "line 2, column 1: expected an operation, such as {:type :invoke, :process 0 …}"
        ),
        (
            "\n{:type :ok :process 4 :f :r}",
            "line 2, column 1: process 4 ends an operation that it has not begun"
        ),
        ("{:process 4 :f :r}", "line 1, column 1: an operation has no :type"),
        (
            "{:type :good :process 4}",
            "line 1, column 1: the type 'good' is not invoke, ok, fail or info"
        ),
        (
            "{:type :invoke :process 0}}",
            "line 1, column 27: unmatched closing bracket"
        ),
        ("[{:type :invoke :process 0}] 1", "line 1, column 30: unexpected text after the history"),
        ("{:type :invoke :value \"a", "line 1, column 23: unterminated string"),
        ("{:é \"é\" :value # 1}", "line 1, column 16: expected a tag right after '#'"),
        ("{:value #inst }", "line 1, column 15: a value is missing after a tag"),
        ("{:value ##}", "line 1, column 9: expected a tag right after '#'"),
        ("{:value #_}", "line 1, column 11: a value is missing"),
        ("{:value \\", "line 1, column 10: a character is missing after '\\'"),
    ])
    func mistakesAreNamedWithTheirPlaces(text: String, message: String) {
        let error = #expect(throws: HistoryError.self) {
            try RecordedHistory(edn: Array(text.utf8))
        }
        #expect(error?.description == message)
    }

    @Test(arguments: [
        "[", "(", "{:a ", "#{", "#_", "^", "^[", "#a ", "#a [", "#_ ^ ", "{", "\"", "#",
    ])
    func deepNestingIsAnError(start: String) async {
        let bare = String(repeating: start, count: LongTests.areWanted ? 100_000 : 10_000)
        let text = "{:type :invoke :process 0 :value " + bare
        // The reader recurses. Optimized, it fits into the 512 kB of a thread on macOS.
        #if DEBUG
            let kilobytes = 8_192
        #else
            let kilobytes = 512
        #endif
        for input in [text, bare] {
            await #expect(throws: HistoryError.self) {
                try await Thread.run(withStackOf: kilobytes) {
                    _ = try RecordedHistory(edn: Array(input.utf8))
                }
            }
        }
    }

    /// The same history as other programs write it.
    @Test(arguments: [
        "({:type :invoke :process 0 :f :read} #_ {:type :odd} {:type :ok :process 0 :value 7})",
        "[[0 :invoke :read nil] [0 :ok :read 7]]",
        "[0 :invoke :read nil]\n[0 :ok :read 7]",
        #"[{"type": "invoke", "process": 0, "f": "read", "value": null}, "#
            + #"{"type":"ok","process":0,"f":"read","value":7}]"#,
        #"{"process": 0, "type": "invoke", "f": "read"}"#
            + "\n" + #"{"process": 0, "type": "ok", "value": 7}"#,
        "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t7\n",
        "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t7",
        "2026-12-21 12:00:00,130\tINFO\tjepsen.core: Running\n"
            + "2026-12-21 12:00:01,130\tINFO\t[worker 0] jepsen.util: 0   :invoke :read   nil\n"
            + "2026-12-21 12:00:01,140\tINFO\t[worker 0] jepsen.util: 0   :ok     :read   7\n",
        "{:type :invoke :f :read}\n{:type :ok :f :read :value 7}",
    ])
    func theFormsOfOtherProgramsAreRead(text: String) throws {
        #expect(try Self.summary(text) == ["0 read 0 1 ok 7"])
    }

    @Test func transactionsNeedNoFunction() throws {
        let text = "{:type :invoke :process 3 :value [[:r 5 nil]]}"
        #expect(try Self.summary(text) == ["3 txn 0 - open [[\"r\",5,null]]"])
    }

    /// Elle's examples have only completions.
    @Test func transactionsMayHaveNoRequests() throws {
        let answers = """
            {:type :ok, :process 0, :value [[:w :x 1] [:r :y 1]]}
            {:type :ok, :process 0, :value [[:w :y 1] [:r :x 1]]}
            """
        let history = try RecordedHistory(edn: Array(answers.utf8))
        let models = [try #require(ConsistencyModel(named: "strict-serializable"))]
        let checker = TransactionChecker(.registers, models: models)
        #expect(
            VerdictTests.findings(on: history, checker).results["anomaly-types"] == ["G1c"])
        let rest = answers + "{:type :invoke, :process 0, :value [[:r :x nil]]}"
        let error = #expect(throws: HistoryError.self) {
            try RecordedHistory(edn: Array(rest.utf8))
        }
        #expect(
            error?.reason.hasPrefix("operations have ended before the first one began") ?? false)
    }

    @Test func anErrorMayFollowInATable() throws {
        let text = "3\t:invoke\t:write\t2\n3\t:info\t:write\t2\tindeterminate: (no \"answer"
        let history = try RecordedHistory(edn: Array(text.utf8))
        #expect(history.operations.first?.outcome == .indeterminate)
        #expect(history.errors.map(\.text) == ["indeterminate: (no \"answer"])
    }

    @Test func timesSince1970CountFromTheFirstEntry() throws {
        let text = """
            {:type :invoke :process 3 :f :read :time 1589367458073308289}
            {:type :ok :process 3 :f :read :time 1589367458075308289}
            """
        let operation = try #require(RecordedHistory(edn: Array(text.utf8)).operations.first)
        #expect(operation.begin.nanoseconds == 0 && operation.end?.nanoseconds == 2_000_000)
    }

    @Test func withoutTimesEntriesHaveNumbers() throws {
        let operation = try #require(
            RecordedHistory(edn: Array("{:type :invoke :f :read}".utf8)).operations.first)
        #expect(operation.begin.text == "entry 1")
    }

    @Test func aLineOfJSONHasTheSameOperations() throws {
        let line = #"""
            {"id":"a","workload":"lin-kv","history":[[0,"invoke","write",[7,3]],
            [1,"invoke","read",[7,null],15],[0,"ok","write",[7,3],20,"final"]]}
            """#
        let history = try RecordedHistory(json: Array(line.utf8)[...])
        #expect(history.id == "a" && history.workload == "lin-kv")
        #expect(history.operations.map(\.begin.nanoseconds) == [0, 15_000_000])
        #expect(history.operations.map(\.outcome) == [.ok, .open])
    }

    @Test func `A time in milliseconds that overflows is clamped`() throws {
        let text = #"""
            {"history":[[0,"invoke","read",null,-9223372036855],[0,"ok","read",1,9223372036855]]}
            """#
        let history = try RecordedHistory(json: Array(text.utf8)[...])
        let operation = try #require(history.operations.first)
        #expect(operation.begin.nanoseconds == 0)
        #expect(operation.end?.nanoseconds == Int64.max / 2)
    }
}
