import Checkers
import Maelstrom
import TestSupport
import Testing

/// The reader of histories, with random texts.
@Suite struct HistoryReaderTests {
    private typealias SplitMix64 = LinearizationTests.SplitMix64

    private static let parts = [
        "{", "}", "[", "]", "(", ")", "#{", "#_", "#", "##", "##Inf", "#inst", "^", "\\", "\\a",
        ";",
        "\n", " ", ",", "\t", "\"", "\"a\"", "\\\"", ":", ":type", ":invoke", ":ok", ":fail",
        ":info",
        ":process", ":f", ":txn", ":read", ":write", ":cas", ":add", ":value", ":time", ":final?",
        "nil", "null", "true", "0", "-1", "7", "1.5", "1e9", "9223372036854775807",
        "99999999999999999999",
        "-9223372036854775808", "[:r 1 nil]", "[:w 1 2]", "[:append 1 2]", "é", "\u{0}",
        "\"process\":",
    ]

    private static let history = """
        {:type :invoke, :process 0, :f :txn, :value [[:w 1 1] [:r 2 nil]], :time 10}
        {:type :invoke, :process 1, :f :txn, :value [[:r 1 nil] [:append 2 5]], :time 20}
        {:type :ok, :process 0, :f :txn, :value [[:w 1 1] [:r 2 [5]]], :time 30}
        {:type :ok, :process 1, :f :txn, :value [[:r 1 1] [:append 2 5]], :time 40}
        {:type :invoke, :process 2, :f :cas, :value [1 [2 3]], :time 50}
        {:type :info, :process 2, :f :cas, :value [1 [2 3]], :error [:timeout "late"], :time 60}
        {:type :invoke, :process 3, :f :poll, :value [[:poll]], :time 70}
        {:type :ok, :process 3, :f :poll, :value [[:poll {"1" [[0 1] [2 3]]}]], :time 80}
        {:type :invoke, :process 4, :f :read, :value [1 nil], :final? true, :time 90}
        {:type :ok, :process 4, :f :read, :value [1 3], :final? true, :time 100}
        """

    /// Returns a history in which some parts are missing, repeated or replaced.
    private static func text(_ random: inout SplitMix64) -> [UInt8] {
        var text = Array(history.utf8)
        for _ in 0...Int.random(in: 0...4, using: &random) {
            let start = Int.random(in: 0...text.count, using: &random)
            let end = min(text.count, start + Int.random(in: 0...12, using: &random))
            let part = parts.randomElement(using: &random) ?? ""
            let other = Array(text[start..<end])
            switch Int.random(in: 0..<4, using: &random) {
            case 0: text.removeSubrange(start..<end)
            case 1: text.insert(contentsOf: other, at: start)
            case 2: text.replaceSubrange(start..<end, with: part.utf8)
            default: text.insert(contentsOf: part.utf8, at: start)
            }
        }
        return text
    }

    @Test func anyTextIsReadOrHasAMistakeInIt() throws {
        var random = SplitMix64(state: 1)
        var readCount = 0
        let count = LongTests.areWanted ? 20_000 : 4_000
        for number in 0..<count {
            let text =
                number % 2 == 0
                ? Self.text(&random)
                : Array(
                    (0..<12).map { _ in Self.parts.randomElement(using: &random) ?? "" }.joined()
                        .utf8)
            do {
                let history = try RecordedHistory(edn: text)
                readCount += 1
                guard number % 8 == 0 else { continue }
                Self.judge(history)
            } catch {
                let lines = text.split(
                    separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
                let context = "\(number): \(error) in \(String(decoding: text, as: UTF8.self))"
                #expect((1...lines.count).contains(error.line), "\(context)")
                #expect((1...lines[error.line - 1].count + 1).contains(error.column), "\(context)")
            }
        }
        #expect(readCount > count / 20)
    }

    /// Judges the history by all checkers, which must come to an end whatever is in it.
    private static func judge(_ history: RecordedHistory) {
        let models = ConsistencyModel(named: "strict-serializable").map { [$0] } ?? []
        let checkers: [any HistoryChecker] = [
            RegisterChecker(), RegisterChecker(initialValue: .any), KafkaChecker(),
            TransactionChecker(.lists, models: models),
            TransactionChecker(.registers, models: models, order: .linearizable),
            TransactionChecker(.registers, models: models, initialValue: 1, order: .sequential),
        ]
        for var checker in checkers {
            for operation in history.operations { checker.add(operation) }
            let findings = checker.findings()
            #expect(!findings.reason.isEmpty)
            _ = checker.keyHistory(ofKey: "1")
        }
    }

    /// Returns a value with at most `depth` levels.
    private static func value(_ depth: Int, _ random: inout SplitMix64) -> JSONValue {
        switch Int.random(in: 0..<(depth > 0 ? 8 : 5), using: &random) {
        case 0: return .null
        case 1: return .bool(Bool.random(using: &random))
        case 2: return JSONValue(Int.random(in: -1_000_000_000_000...1_000_000, using: &random))
        case 3:
            return .string(
                ["", "é\n", "a \"b\"", "[", "nil", ":x"].randomElement(using: &random) ?? "")
        case 4: return JSONValue(Double(Int.random(in: -9...9, using: &random)) / 4)
        case 5, 6:
            return .array(
                (0..<Int.random(in: 0...3, using: &random)).map { _ in value(depth - 1, &random) })
        default:
            return .object(
                JSONObject(
                    (0..<Int.random(in: 0...3, using: &random)).map {
                        ("k\($0)", value(depth - 1, &random))
                    }))
        }
    }

    @Test func everyJSONValueIsReadAsItIs() throws {
        var random = SplitMix64(state: 2)
        for _ in 0..<2_000 {
            let value = Self.value(4, &random)
            let text = #"[{"type":"invoke","process":1,"f":"echo","value":\#(value)}]"#
            let operations = try RecordedHistory(edn: Array(text.utf8)).operations
            #expect(operations.first?.request == value, "\(text)")
        }
    }
}
