import Checkers
import Workloads

/// The lines of a report that list the anomalies, each with its count. `found` lists those that the
/// consistency models forbid:
///
///     found        G1a (2)
///     allowed      G2-item (5)
///     judged by    read-committed
extension Findings {
    /// Returns these three lines, without those that would be empty. `source` says where the
    /// models came from, such as `the default`; nil if the user has named them.
    func anomalyLines(
        in workload: any MaelstromWorkload, _ options: WorkloadOptions, modelSource source: String?
    ) -> [String] {
        // List only the anomalies that have a name of their own in Maelstrom. The others have the
        // workload's name, such as `echo`, as their type.
        let named = anomalies.filter { $0.type != workload.name }
        var facts = [
            Fact("found", Self.list(of: named.filter(\.isForbidden))),
            Fact("allowed", Self.list(of: named.filter { !$0.isForbidden })),
        ]

        if workload.supportedOptions.contains(.consistencyModels) {
            var rules = options.consistencyModels.map(\.name).joined(separator: ", ")
            if let source { rules += " (\(source))" }

            // The user may add an assumption about each key: `serializable, linearizable keys`.
            let assumesKeyOrder = options.keyOrder != .ofTransactions
            if assumesKeyOrder { rules += ", \(options.keyOrder) keys" }
            facts.append(Fact("judged by", rules))
        }

        return facts.filter { !$0.text.isEmpty }.flatMap { $0.lines() }
    }

    private static func list(of anomalies: [Anomaly]) -> String {
        anomalies.map { "\($0.type) (\($0.count))" }.joined(separator: ", ")
    }
}
