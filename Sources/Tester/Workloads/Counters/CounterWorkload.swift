package import Checkers
package import Engine
import Maelstrom

/// Clients add numbers to a counter, and every node must end up with the sum.
///
///     {"type": "add", "delta": 3}   →   {"type": "add_ok"}
///     {"type": "read"}              →   {"type": "read_ok", "value": 3}
package struct CounterWorkload: MaelstromWorkload {
    package let name: String
    package let replyFieldsByType: [String: [ReplyField]] = [
        "read": [("value", .integer)], "add": [],
    ]
    /// A `.call` is an `add`, whose delta is drawn from the range.
    package let requestKinds: [RequestKind]
    package let kind = WorkloadKind.counter
    /// An error reply does not prove that an addition had no effect.
    package let hasDefiniteErrors = false
    package let replicationAdvice =
        "Tell the other nodes, or keep the sum in a service such as lin-kv."

    /// A counter to which clients also add negative numbers.
    package static let positiveNegative = CounterWorkload(
        name: "pn-counter", requestKinds: [.read, .call(-5...4)])

    /// A grow-only counter. Maelstrom filters out negative additions, so two thirds of the
    /// operations are reads.
    package static let growOnly = CounterWorkload(
        name: "g-counter", requestKinds: [.read, .read, .call(0...4)])

    package func recognizes(_ operation: HistoryOperation) -> Bool {
        guard supportsRequest(of: operation) else { return false }

        // Sets have the same requests, but reads return lists.
        if case .array = operation.result { return false }

        let isGrowOnly = name == Self.growOnly.name
        let isNegativeAddition = (operation.request.integer ?? 0) < 0
        return !(isGrowOnly && isNegativeAddition)
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .call(let delta) = action else { return ClientRequest("read") }
            return ClientRequest("add", [("delta", JSONValue(delta))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        CounterChecker(workloadName: name)
    }
}

/// Maelstrom's counter checker. Only the final reads count: each must be the sum of all successful
/// additions, plus any subset of the indeterminate additions.
///
/// After a successful +3 and an indeterminate +2, a final read may return 3 or 5.
private struct CounterChecker: HistoryChecker {
    /// The magnitude above which a delta counts as large.
    private static let maxSmallDelta: UInt = 100
    /// The limit on large indeterminate additions, beyond which too many sums are possible.
    private static let maxLargeDeltas = 16

    let workloadName: String
    /// The sum of the successful additions.
    var certainSum = 0
    var indeterminateDeltas: [Int] = []
    /// The final reads, whose values may be too large for an `Int`.
    var finalReads: [HistoryOperation] = []

    /// Returns no mistake, because reads are judged only at the end.
    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let delta = operation.function == "add" ? (operation.request.integer ?? 0) : 0
        switch operation.outcome {
        case .ok:
            certainSum += delta
            if operation.function == "read", operation.isFinal { finalReads.append(operation) }
        case .indeterminate, .open:
            if delta != 0 { indeterminateDeltas.append(delta) }
        case .failed:
            break
        }
        return nil
    }

    func findings() -> Findings {
        // Each large delta may double the number of possible sums.
        let largeCount = indeterminateDeltas.count { $0.magnitude > Self.maxSmallDelta }
        guard largeCount <= Self.maxLargeDeltas else {
            return Findings(
                .unknown,
                reason: "\(largeCount) large additions have an unknown outcome, so too "
                    + "many sums are possible")
        }

        let acceptable = acceptableSums()
        let wrongReads = finalReads.filter { read in
            guard let sum = read.result.integer else { return true }
            return !acceptable.contains { range in range.contains(sum) }
        }

        // These are the fields of Maelstrom's own results.
        let results: JSONObject = [
            "errors": wrongReads.isEmpty ? .null : .array(wrongReads.map(\.result)),
            "final-reads": .array(finalReads.map(\.result)),
            "acceptable": .array(
                acceptable.map { [JSONValue($0.lowerBound), JSONValue($0.upperBound)] }),
        ]
        let expected = acceptable.prefix(3).map(\.text).joined(separator: " or ")
        guard wrongReads.isEmpty else {
            return invalidFindings(wrongReads, expected: expected, results: results)
        }

        let reason =
            finalReads.isEmpty
            ? "no final read succeeded, which Maelstrom accepts"
            : "all final reads returned the sum, \(expected)"
        return Findings(.valid, reason: reason, results: results)
    }

    /// Returns findings with a reason such as `final reads returned 2, 4, but the sum is 3 or 5`.
    private func invalidFindings(
        _ wrongReads: [HistoryOperation], expected: String, results: JSONObject
    ) -> Findings {
        let wrongSums = wrongReads.map { "\($0.result)" }.joined(separator: ", ")
        let reason = "final reads returned \(wrongSums), but the sum is \(expected)"
        let evidence = finalReads.prefix(4).map {
            $0.evidence("read \($0.result) in its final read")
        }
        let anomaly = Anomaly(
            workloadName, summary: reason, evidence: evidence.inHistoryOrder, isCertain: false)
        return Findings(
            .invalid, reason: reason, results: results, anomalies: [anomaly],
            failureKind: "a wrong sum")
    }

    /// Returns the sums that a final read may have, as ascending ranges. Deltas are small, so there
    /// are few ranges.
    private func acceptableSums() -> [ClosedRange<Int>] {
        var sums = [certainSum...certainSum]
        for delta in indeterminateDeltas {
            let sumsWithDelta = sums.map { ($0.lowerBound + delta)...($0.upperBound + delta) }
            sums = Self.merged(sums + sumsWithDelta)
        }
        return sums
    }

    /// Sorts ranges, and joins those that overlap or touch: `3...4` and `5...6` become `3...6`.
    private static func merged(_ ranges: [ClosedRange<Int>]) -> [ClosedRange<Int>] {
        var merged: [ClosedRange<Int>] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = merged.last, range.lowerBound <= last.upperBound + 1 {
                merged[merged.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
            } else {
                merged.append(range)
            }
        }
        return merged
    }
}

extension ClosedRange<Int> {
    /// The range as `3` or `3 to 6`.
    fileprivate var text: String { count == 1 ? "\(lowerBound)" : "\(lowerBound) to \(upperBound)" }
}
