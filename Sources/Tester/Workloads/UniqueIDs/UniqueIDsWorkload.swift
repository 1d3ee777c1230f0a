package import Checkers
package import Engine
import Maelstrom
import Text

/// Clients ask for identifiers, and no two may be equal.
package struct UniqueIDsWorkload: MaelstromWorkload {
    package let name = "unique-ids"
    package let kind = WorkloadKind.independent
    package let replyFieldsByType: [String: [ReplyField]] = ["generate": [("id", .anything)]]
    package let requestKinds: [RequestKind] = [.call(0...0)]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients(keepsClientNames: true) { _ in ClientRequest("generate") }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        IdentifierChecker()
    }
}

/// Maelstrom's checker of identifiers.
private struct IdentifierChecker: HistoryChecker {
    private struct Issue: Sendable {
        var count = 0
        /// The first two operations that got the identifier.
        var operations: [HistoryOperation] = []
    }

    private var attemptedCount = 0
    private var issues: [JSONValue: Issue] = [:]
    private var acknowledgedCount = 0
    /// The lowest and the highest identifier; nil before the first.
    private var range: (lowest: JSONValue, highest: JSONValue)?
    /// Two identifiers that cannot be ordered; nil if there are none.
    private var incomparable: (JSONValue, JSONValue)?

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        attemptedCount += 1
        guard operation.outcome == .ok else { return nil }
        let id = operation.result
        acknowledgedCount += 1
        extendRange(by: id)
        var issue = issues[id.normalized] ?? Issue()
        issue.count += 1
        if issue.count <= 2 { issue.operations.append(operation) }
        issues[id.normalized] = issue
        return nil
    }

    private mutating func extendRange(by id: JSONValue) {
        guard let (lowest, highest) = range else {
            range = (id, id)
            return
        }
        guard let low = id.compared(to: lowest), let high = highest.compared(to: id) else {
            incomparable = incomparable ?? (lowest, id)
            return
        }
        if low < 0 || high < 0 { range = low < 0 ? (id, highest) : (lowest, id) }
    }

    func findings() -> Findings {
        if let (one, other) = incomparable {
            return Findings(
                .unknown,
                reason:
                    "identifiers such as \(one.summary) and \(other.summary) cannot be ordered, "
                    + "and Maelstrom's checker gives up: use one type for all",
                results: ["error": .string("\(one) and \(other) cannot be ordered")],
                failureKind: "identifiers of two types")
        }
        let duplicates = issues.filter { $0.value.count > 1 }
            .sorted { ($1.value.count, "\($0.key)") < ($0.value.count, "\($1.key)") }
        let results: JSONObject = [
            "attempted-count": JSONValue(attemptedCount),
            "acknowledged-count": JSONValue(acknowledgedCount),
            "duplicated-count": JSONValue(duplicates.count),
            "duplicated": JSONValue(
                members: duplicates.prefix(48).map { ("\($0.key)", JSONValue($0.value.count)) }),
            "range": range.map { [$0.lowest, $0.highest] } ?? [.null, .null],
        ]
        guard let (id, issue) = duplicates.first else {
            return Findings(
                .valid, reason: "all \(acknowledgedCount.withNoun("identifier")) differ",
                results: results)
        }
        let reason =
            "\(duplicates.count.withNoun("identifier")) occurred more than once, such as \(id.summary)"
        let anomaly = Anomaly(
            "unique-ids", summary: reason,
            evidence: issue.operations.map { $0.evidence("got the identifier \($0.result)") })
        return Findings(
            .invalid, reason: reason, results: results, anomalies: [anomaly],
            failureKind: "repeated identifiers")
    }
}

extension JSONValue {
    /// The value with its floating-point numbers in canonical form, so that `1.0` equals `1e0`. As
    /// in Clojure, neither equals the integer `1`.
    fileprivate var normalized: JSONValue {
        switch self {
        case .number(let number):
            number.text.allSatisfy { $0 == "-" || $0.isWholeNumber }
                ? self : Double(number.text).map { .string("\($0)f") } ?? self
        case .array(let elements): .array(elements.map(\.normalized))
        case .object(let object):
            .object(JSONObject(object.members.map { ($0.key, $0.value.normalized) }))
        case .null, .bool, .string: self
        }
    }

    /// Returns a negative number, 0 or a positive number, like Clojure's `compare`; nil if the
    /// values cannot be ordered.
    fileprivate func compared(to other: JSONValue) -> Int? {
        switch (self, other) {
        case (.null, .null): return 0
        case (.null, _): return -1
        case (_, .null): return 1
        case (.bool(let left), .bool(let right)): return (left ? 1 : 0) - (right ? 1 : 0)
        case (.number(let left), .number(let right)):
            if let left = left.integer, let right = right.integer {
                return left < right ? -1 : left == right ? 0 : 1
            }
            guard let left = Double(left.text), let right = Double(right.text) else { return nil }
            return left < right ? -1 : left == right ? 0 : 1
        case (.string(let left), .string(let right)):
            if left.utf16.elementsEqual(right.utf16) { return 0 }
            return left.utf16.lexicographicallyPrecedes(right.utf16) ? -1 : 1
        case (.array(let left), .array(let right)):
            if left.count != right.count { return left.count - right.count }
            for (left, right) in zip(left, right) {
                guard let order = left.compared(to: right) else { return nil }
                if order != 0 { return order }
            }
            return 0
        default:
            return nil
        }
    }
}
