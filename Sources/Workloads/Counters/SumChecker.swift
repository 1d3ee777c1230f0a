import Histories
import Maelstrom

/// Maelstrom's checker of counters. Only final reads count: each must be the sum of all successful
/// additions, plus any of those that may have taken place.
struct SumChecker: HistoryChecker {
    /// The number of large open additions from which on too many sums are possible.
    private static let mostLargeOnes = 16

    private let workload: String
    private var sum = 0
    /// The additions of which nobody knows whether they took place.
    private var open: [Int] = []
    /// The final reads, whose values may be too large for an `Int`.
    private var finalReads: [HistoryOperation] = []

    /// Creates the checker of the workload with this name.
    init(_ workload: String) { self.workload = workload }

    mutating func add(_ operation: HistoryOperation) -> Remark? {
        let delta = operation.function == "add" ? operation.request.integer ?? 0 : 0
        switch operation.outcome {
        case .ok:
            sum += delta
            if operation.function == "read", operation.isFinal { finalReads.append(operation) }
        case .unclear, .open: if delta != 0 { open.append(delta) }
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
                merged[merged.count - 1] =
                    last.lowerBound...max(last.upperBound, range.upperBound)
            }
        }
    }

    func findings() -> Findings {
        // Each of them may double the number of sums.
        let largeCount = open.count { $0.magnitude > 100 }
        guard largeCount <= Self.mostLargeOnes else {
            return Findings(
                .unknown,
                reason: "\(largeCount) additions of large numbers got no clear answer, so that too "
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
                    : "all final reads are the sum, \(expected)", results: results)
        }
        let sums = wrong.map { "\($0.result)" }.joined(separator: ", ")
        let reason = "final reads gave \(sums), and the sum is \(expected)"
        let evidence = finalReads.prefix(4).map { $0.evidence("read \($0.result) in the end") }
        let anomaly = Anomaly(
            workload, summary: reason, evidence: evidence.inOrder, isCertain: false)
        return Findings(
            .invalid, reason: reason, results: results, anomalies: [anomaly], fault: "a wrong sum")
    }
}

extension ClosedRange<Int> {
    fileprivate var text: String { count == 1 ? "\(lowerBound)" : "\(lowerBound) to \(upperBound)" }
}
