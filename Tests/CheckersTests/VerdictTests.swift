import Checkers
import Foundation
import Maelstrom
import Testing

/// Histories with what the checkers of Maelstrom say about them.
@Suite struct VerdictTests {
    /// A recorded history, and the verdict that stands in its line.
    struct Line {
        let history: RecordedHistory
        let verdict: JSONValue
    }

    static func lines(of name: String) throws -> [Line] {
        let url = try #require(
            Bundle.module.url(forResource: "Recorded/\(name)", withExtension: "jsonl"))
        let text = [UInt8](try Data(contentsOf: url))
        return try text.split(separator: UInt8(ascii: "\n")).map { line in
            let verdict = try #require(JSONValue(parsing: line).value(at: "verdict"))
            return Line(history: try RecordedHistory(json: line), verdict: verdict)
        }
    }

    static func findings(
        on history: RecordedHistory, _ checker: some HistoryChecker
    ) -> Findings {
        var checker = checker
        for operation in history.operations { checker.add(operation) }
        return checker.findings()
    }

    static func types(_ findings: Findings, _ name: String) -> Set<JSONValue> {
        if case .array(let types) = findings.results[name] { Set(types) } else { [] }
    }

    /// True for the type of a cycle that depends on time.
    static func needsTime(_ type: JSONValue) -> Bool {
        "\(type)".contains("-realtime") || "\(type)".contains("strong-")
    }

    @Test(arguments: ["txn-rw-register", "txn-list-append", "cases"])
    func transactionsAreJudgedAsByMaelstrom(name: String) throws {
        for line in try Self.lines(of: name) {
            guard let workload = line.history.workload, workload.hasPrefix("txn") else { continue }
            guard case .object(let verdicts) = line.verdict else { continue }
            let values: TransactionChecker.Values =
                workload == "txn-rw-register" ? .registers : .lists
            for (model, verdict) in verdicts.members.map({ ($0.key, $0.value) }) {
                let model = try #require(ConsistencyModel(named: model))
                let findings = Self.findings(
                    on: line.history, TransactionChecker(values, models: [model]))
                let context = "\(line.history.id) \(model.name)"
                #expect(findings.validity.json == verdict.value(at: "valid"), "\(context)")
                guard case .array(let types)? = verdict.value(at: "errors") else { continue }
                // Of many cycles that depend on time, another search may find others.
                let found = Self.types(findings, "anomaly-types")
                #expect(
                    !found.isDisjoint(with: types)
                        || found.contains(where: Self.needsTime)
                            && types.contains(where: Self.needsTime),
                    "\(context): \(found)")
            }
        }
    }

    @Test func logsAreJudgedAsByMaelstrom() throws {
        for line in try Self.lines(of: "kafka") + Self.lines(of: "cases")
        where line.history.workload == "kafka" {
            let findings = Self.findings(on: line.history, KafkaChecker())
            #expect(findings.validity.json == line.verdict.value(at: "valid"), "\(line.history.id)")
            guard case .array(let types)? = line.verdict.value(at: "errors") else { continue }
            #expect(
                Self.types(findings, "bad-error-types") == Set(types), "\(line.history.id)")
        }
    }

    @Test func registersAreJudgedAsByMaelstrom() throws {
        for line in try Self.lines(of: "lin-kv") + Self.lines(of: "cases")
        where line.history.workload == "lin-kv" {
            let findings = Self.findings(on: line.history, RegisterChecker())
            #expect(findings.validity.json == line.verdict.value(at: "valid"), "\(line.history.id)")
            guard case .object(let keys)? = line.verdict.value(at: "keys") else { continue }
            let failures = Self.types(findings, "failures").map { "\($0)" }
            #expect(Set(failures) == Set(keys.members.map(\.key)), "\(line.history.id)")
        }
    }

    @Test(arguments: ["txn-rw-register", "txn-list-append", "kafka", "lin-kv", "cases"])
    func everyFaultHasAShortStory(name: String) throws {
        for line in try Self.lines(of: name) {
            let findings: Findings
            let models = [try #require(ConsistencyModel(named: "strict-serializable"))]
            switch line.history.workload {
            case "txn-rw-register":
                findings = Self.findings(
                    on: line.history, TransactionChecker(.registers, models: models))
            case "txn-list-append":
                findings = Self.findings(
                    on: line.history, TransactionChecker(.lists, models: models))
            case "kafka": findings = Self.findings(on: line.history, KafkaChecker())
            case "lin-kv": findings = Self.findings(on: line.history, RegisterChecker())
            default: continue
            }
            for anomaly in findings.anomalies {
                let context = "\(line.history.id) \(anomaly.type)"
                #expect(!anomaly.evidence.isEmpty, "\(context)")
                #expect(anomaly.evidence.count <= 6, "\(context)")
            }
        }
    }
}
