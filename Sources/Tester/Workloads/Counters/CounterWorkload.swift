package import Checkers
package import Engine
import Maelstrom

/// Clients add numbers to a counter, and every node must end up with the sum.
package struct CounterWorkload: MaelstromWorkload {
    package let name: String
    package let replyFieldsByType: [String: [ReplyField]] = [
        "read": [("value", .integer)], "add": [],
    ]
    package let requestKinds: [RequestKind]
    package let kind = WorkloadKind.counter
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
        // Sets have the same requests, but reads return lists.
        let isOfSet = if case .array = operation.result { true } else { false }
        let isGrowOnly = name == Self.growOnly.name
        return hasRequest(of: operation) && !isOfSet
            && (!isGrowOnly || operation.request.integer ?? 0 >= 0)
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .call(let delta) = action else { return ClientRequest("read") }
            return ClientRequest("add", [("delta", JSONValue(delta))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        CounterChecker(workload: name)
    }
}

/// Maelstrom's counter checker. Only final reads count: each must be the sum of all successful
/// additions, plus any subset of the indeterminate additions.
private struct CounterChecker: HistoryChecker {
    /// The limit on large indeterminate additions, beyond which too many sums are possible.
    private static let maxLargeDeltas = 16

    /// The name of the workload.
    let workload: String
    var sum = 0
    /// The deltas of the indeterminate additions.
    var open: [Int] = []
    /// The final reads, whose values may be too large for an `Int`.
    var finalReads: [HistoryOperation] = []

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let delta = operation.function == "add" ? operation.request.integer ?? 0 : 0
        switch operation.outcome {
        case .ok:
            sum += delta
            if operation.function == "read", operation.isFinal { finalReads.append(operation) }
        case .indeterminate, .open: if delta != 0 { open.append(delta) }
        case .failed: break
        }
        return nil
    }

    /// The sums that a final read may have, as ranges. Deltas are small, so there are few ranges.
    private var acceptable: [ClosedRange<Int>] {
        open.reduce([sum...sum]) { ranges, delta in
            let moved = ranges.map { $0.lowerBound + delta...$0.upperBound + delta }
            return (ranges + moved).sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) {
                merged, range in
                guard let last = merged.last, range.lowerBound <= last.upperBound + 1 else {
                    return merged.append(range)
                }
                merged[merged.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
            }
        }
    }

    func findings() -> Findings {
        // Each large delta may double the number of possible sums.
        let largeCount = open.count { $0.magnitude > 100 }
        guard largeCount <= Self.maxLargeDeltas else {
            return Findings(
                .unknown,
                reason: "\(largeCount) large additions have an unknown outcome, so too "
                    + "many sums are possible")
        }
        let acceptable = acceptable
        let wrong = finalReads.filter { read in
            !(read.result.integer.map { sum in acceptable.contains { $0.contains(sum) } } ?? false)
        }
        let results: JSONObject = [
            "errors": wrong.isEmpty ? .null : .array(wrong.map(\.result)),
            "final-reads": .array(finalReads.map(\.result)),
            "acceptable": .array(
                acceptable.map { [JSONValue($0.lowerBound), JSONValue($0.upperBound)] }),
        ]
        let expected = acceptable.prefix(3).map(\.text).joined(separator: " or ")
        guard !wrong.isEmpty else {
            return Findings(
                .valid,
                reason: finalReads.isEmpty
                    ? "no final read succeeded, which Maelstrom accepts"
                    : "all final reads returned the sum, \(expected)", results: results)
        }
        let sums = wrong.map { "\($0.result)" }.joined(separator: ", ")
        let reason = "final reads returned \(sums), but the sum is \(expected)"
        let evidence = finalReads.prefix(4).map {
            $0.evidence("read \($0.result) in its final read")
        }
        let anomaly = Anomaly(
            workload, summary: reason, evidence: evidence.inHistoryOrder, isCertain: false)
        return Findings(
            .invalid, reason: reason, results: results, anomalies: [anomaly],
            failureKind: "a wrong sum")
    }
}

extension ClosedRange<Int> {
    fileprivate var text: String { count == 1 ? "\(lowerBound)" : "\(lowerBound) to \(upperBound)" }
}
