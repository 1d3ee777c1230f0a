package import Checkers
package import JSON
import Text

/// The verdict on a run: valid, invalid or unknown. It has three parts, as in Maelstrom, and the
/// worst part decides:
///
/// 1. The findings of the workload's checker, such as `2 of 10 values were lost: 5 7`.
/// 2. Each type of request must succeed at least once: `no read ever succeeded`.
/// 3. If required, enough operations must succeed: `3 operations failed, and all must succeed`.
package struct Verdict: Sendable {
    package var findings: Findings
    package let countsByType: [(type: String, counts: OperationCounts)]
    package let total: OperationCounts
    /// The types of requests that never succeeded. Any such type makes a run invalid.
    package let typesWithoutSuccess: [String]
    /// The share of operations that must succeed; nil if there is no requirement.
    package let requiredAvailability: Double?

    /// The share of operations that succeeded; 1 if there were none.
    package var okShare: Double { total.all == 0 ? 1 : Double(total.ok) / Double(total.all) }

    package var isAvailable: Bool {
        guard let requiredAvailability else { return true }
        return okShare >= requiredAvailability
    }

    /// The verdict on the whole run.
    package var validity: Validity {
        (typesWithoutSuccess.isEmpty && isAvailable) ? findings.validity : .invalid
    }

    /// The reason for the verdict, in a sentence without its full stop. The first of the three
    /// parts that makes the run invalid gives it; if none does, the checker gives it.
    package var reason: String {
        if findings.validity == .invalid { return findings.reason }
        if let type = typesWithoutSuccess.first { return "no \(type) ever succeeded" }
        if !isAvailable {
            let failedCount = total.all - total.ok
            let share = requiredAvailability == 1 ? "all" : "more"
            return "\(failedCount.withNoun("operation")) failed, and \(share) must succeed"
        }
        return findings.reason
    }

    /// The verdict's sections of the results, with Maelstrom's names.
    package var jsonMembers: [(String, JSONValue)] {
        let statsByType = countsByType.map { type, counts in
            (type, JSONValue.object(counts.json(isValid: counts.hasSuccess(for: type))))
        }
        var stats = total.json(isValid: typesWithoutSuccess.isEmpty)
        // Maelstrom calls the type of a request its function, or `f`.
        stats["by-f"] = JSONValue(members: statsByType)

        return [
            ("stats", .object(stats)),
            ("availability", ["valid?": .bool(isAvailable), "ok-fraction": JSONValue(okShare)]),
            ("workload", findings.json),
            ("found", .array(findings.anomalies.map(\.json))),
            ("notes", .array(findings.notes.map { .string($0) })),
            ("valid?", validity.json),
        ]
    }
}

package struct OperationCounts: Hashable, Sendable {
    package internal(set) var ok = 0
    /// The operations that certainly did not take effect.
    package internal(set) var failed = 0
    /// The operations that may or may not have taken effect, including those that never ended.
    /// Maelstrom calls this outcome `info`.
    package internal(set) var indeterminate = 0

    package var all: Int { ok + failed + indeterminate }

    mutating func add(_ outcome: HistoryOperation.Outcome) {
        switch outcome {
        case .ok: ok += 1
        case .failed: failed += 1
        case .indeterminate, .open: indeterminate += 1
        }
    }

    fileprivate func json(isValid: Bool) -> JSONObject {
        [
            "valid?": .bool(isValid), "count": JSONValue(all), "ok-count": JSONValue(ok),
            "fail-count": JSONValue(failed), "info-count": JSONValue(indeterminate),
        ]
    }

    /// Returns true if any operation succeeded, or if `type` is `crash`: the deliberate crash of a
    /// client in the workload `kafka`, which never succeeds.
    func hasSuccess(for type: String) -> Bool { ok > 0 || type == "crash" }
}
