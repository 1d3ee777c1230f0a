package import Checkers
package import Engine
import Maelstrom
import Text

/// Clients ask for identifiers, and no two may be equal. An identifier may be any JSON value.
///
///     {"type": "generate"}   →   {"type": "generate_ok", "id": "n1-17"}
package struct UniqueIDsWorkload: MaelstromWorkload {
    package let name = "unique-ids"
    package let kind = WorkloadKind.independent
    package let replyFieldsByType: [String: [ReplyField]] = ["generate": [("id", .anything)]]
    /// `generate` does not use the random argument.
    package let requestKinds: [RequestKind] = [.call(0...0)]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients(keepsClientNames: true) { _ in ClientRequest("generate") }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        IdentifierChecker()
    }
}

/// Maelstrom's checker of identifiers. It counts how often each was issued.
///
/// Maelstrom also reports the lowest and the highest identifier, and gives up if they cannot be
/// ordered, such as a number and a string. The verdict is then unknown.
private struct IdentifierChecker: HistoryChecker {
    private static let maxListedDuplicates = 48

    /// The times that one identifier was issued.
    private struct Occurrences: Sendable {
        var count = 0
        /// The first two operations that got the identifier.
        var operations: [HistoryOperation] = []
    }

    private struct Duplicate {
        let id: JSONValue
        let occurrences: Occurrences
    }

    private var attemptedCount = 0
    private var acknowledgedCount = 0
    /// The occurrences of each identifier. The keys are `normalized`: `1.0` and `1e0` are one key.
    private var occurrencesByID: [JSONValue: Occurrences] = [:]
    /// The lowest and the highest identifier; nil before the first.
    private var range: (lowest: JSONValue, highest: JSONValue)?
    /// The first identifier that could not be ordered, after the lowest until then; nil if none.
    private var incomparable: (JSONValue, JSONValue)?

    /// Returns no mistake, because one reply alone cannot be wrong.
    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        attemptedCount += 1
        guard operation.outcome == .ok else { return nil }
        acknowledgedCount += 1
        extendRange(by: operation.result)

        let id = operation.result.normalized
        var occurrences = occurrencesByID[id] ?? Occurrences()
        occurrences.count += 1
        if occurrences.count <= 2 { occurrences.operations.append(operation) }
        occurrencesByID[id] = occurrences
        return nil
    }

    private mutating func extendRange(by id: JSONValue) {
        guard let (lowest, highest) = range else {
            range = (id, id)
            return
        }
        guard let idToLowest = id.compared(to: lowest), let highestToID = highest.compared(to: id)
        else {
            incomparable = incomparable ?? (lowest, id)
            return
        }

        if idToLowest < 0 {
            range = (id, highest)
        } else if highestToID < 0 {
            range = (lowest, id)
        }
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

        let duplicates = duplicates
        let results = results(with: duplicates)
        guard let worst = duplicates.first else {
            return Findings(
                .valid, reason: "all \(acknowledgedCount.withNoun("identifier")) differ",
                results: results)
        }

        let identifiers = duplicates.count.withNoun("identifier")
        let reason = "\(identifiers) occurred more than once, such as \(worst.id.summary)"
        let evidence = worst.occurrences.operations.map {
            $0.evidence("got the identifier \($0.result)")
        }
        return Findings(
            .invalid, reason: reason, results: results,
            anomalies: [Anomaly("unique-ids", summary: reason, evidence: evidence)],
            failureKind: "repeated identifiers")
    }

    /// The identifiers that were issued more than once: the most frequent first, then by text.
    private var duplicates: [Duplicate] {
        let repeated = occurrencesByID.filter { $0.value.count > 1 }
        return repeated.map { Duplicate(id: $0.key, occurrences: $0.value) }.sorted { one, other in
            if one.occurrences.count != other.occurrences.count {
                return one.occurrences.count > other.occurrences.count
            }
            return "\(one.id)" < "\(other.id)"
        }
    }

    private func results(with duplicates: [Duplicate]) -> JSONObject {
        let counts = duplicates.prefix(Self.maxListedDuplicates).map {
            ("\($0.id)", JSONValue($0.occurrences.count))
        }
        return [
            "attempted-count": JSONValue(attemptedCount),
            "acknowledged-count": JSONValue(acknowledgedCount),
            "duplicated-count": JSONValue(duplicates.count),
            "duplicated": JSONValue(members: counts),
            "range": [range?.lowest ?? .null, range?.highest ?? .null],
        ]
    }
}

extension JSONValue {
    /// The value with its floating-point numbers in canonical form, so that `1.0` equals `1e0`. As
    /// in Clojure, neither equals the integer `1`.
    fileprivate var normalized: JSONValue {
        switch self {
        case .number(let number):
            let isInteger = number.text.allSatisfy { $0 == "-" || $0.isWholeNumber }
            guard !isInteger, let double = Double(number.text) else { return self }
            // The text of a `Double` has a point or an exponent, so it differs from any integer's.
            if let canonical = JSONNumber(double) { return .number(canonical) }
            // JSON has no infinity, so one number that overflows stands for all of its sign.
            return .number(JSONNumber(validated: double < 0 ? "-1e999" : "1e999"))
        case .array(let elements):
            return .array(elements.map(\.normalized))
        case .object(let object):
            return .object(JSONObject(object.members.map { ($0.key, $0.value.normalized) }))
        case .null, .bool, .string:
            return self
        }
    }

    /// Returns a negative number, 0 or a positive number, like Clojure's `compare`; nil if the
    /// values cannot be ordered. Null comes first, and a shorter array before a longer one.
    fileprivate func compared(to other: JSONValue) -> Int? {
        switch (self, other) {
        case (.null, .null): return 0
        case (.null, _): return -1
        case (_, .null): return 1
        case (.bool(let left), .bool(let right)): return (left ? 1 : 0) - (right ? 1 : 0)
        case (.number(let left), .number(let right)):
            if let left = left.integer, let right = right.integer {
                return Self.order(of: left, and: right)
            }
            guard let left = Double(left.text), let right = Double(right.text) else { return nil }
            return Self.order(of: left, and: right)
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

    private static func order<Number: Comparable>(of left: Number, and right: Number) -> Int {
        if left < right { return -1 }
        return left == right ? 0 : 1
    }
}
