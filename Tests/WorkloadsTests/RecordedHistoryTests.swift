import Checkers
import Foundation
import Maelstrom
import Testing
import Workloads

/// Histories of real runs under Maelstrom, with the results of its checkers.
@Suite struct RecordedHistoryTests {
    static let names = [
        "bc-flood-cut", "bc-late-answers", "bc-refuses-but-keeps", "bc-twice-in-read",
        "ctr-refuses", "echo-busy", "set-alone",
    ]

    @Test(arguments: names)
    func theCheckerFindsWhatMaelstromFound(name: String) throws {
        let history = try MaelstromHistory(named: name)
        var checker = history.workload.makeChecker(WorkloadOptions())
        for operation in try history.operations { checker.add(operation) }
        let found = checker.findings().json
        for expected in history.results.members {
            if expected.key == "errors", case .array(let errors) = found.value(at: "errors") {
                #expect(JSONValue(errors.count) == expected.value)
            } else {
                #expect(found.value(at: expected.key) == expected.value, "\(expected.key)")
            }
        }
    }
}

/// A history in a file: a line with the workload and the results, then one line per entry with its
/// place, time in nanoseconds, type, process, function, a mark of final reads, and its value.
struct MaelstromHistory {
    let workload: any MaelstromWorkload
    let results: JSONObject
    private let lines: [Substring]

    init(named name: String) throws {
        let url = try #require(
            Bundle.module.url(forResource: "Recorded/\(name)", withExtension: "txt"))
        lines = try String(contentsOf: url, encoding: .utf8).split(separator: "\n")
        let head = try JSONValue(parsing: Array(lines[0].utf8)[...])
        guard case .string(let workload) = head.value(at: "workload"),
            case .object(let results) = head.value(at: "results")
        else { throw CocoaError(.fileReadCorruptFile) }
        self.workload = try #require(Workloads.named(workload))
        self.results = results
    }

    /// The operations in the order in which they ended; open ones come last.
    var operations: [HistoryOperation] {
        get throws {
            var open: [Substring: HistoryOperation] = [:]
            var operations: [HistoryOperation] = []
            for line in lines.dropFirst() {
                let words = line.split(separator: " ", maxSplits: 6)
                let moment = HistoryOperation.Moment(
                    index: try #require(Int(words[0])),
                    nanoseconds: try #require(Int64(words[1])))
                let value = try JSONValue(parsing: Array(words[6].utf8)[...])
                if words[2] == "invoke" {
                    open[words[3]] = HistoryOperation(
                        process: try #require(Int(words[3])), function: String(words[4]),
                        request: value, begin: moment, isFinal: words[5] == "final")
                } else if var operation = open.removeValue(forKey: words[3]) {
                    let outcome: HistoryOperation.Outcome =
                        words[2] == "ok" ? .ok : words[2] == "fail" ? .failed : .indeterminate
                    operation.finish(at: moment, outcome, value)
                    operations.append(operation)
                }
            }
            return operations
        }
    }
}
