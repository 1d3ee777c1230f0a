import Checkers
import Workloads

/// The lines of a report that list a checker's anomalies. `found` has those that are forbidden, and
/// `allowed` has the others:
///
///     found        G1a (2)
///     allowed      G2-item (5)
///     judged by    read-committed
extension Findings {
    /// Returns the lines after the counterexample: the anomalies by name, and the consistency
    /// models. `source` says where the models came from, such as `the default`; nil for the command
    /// line.
    func anomalyLines(
        in workload: any MaelstromWorkload, _ options: WorkloadOptions, modelSource source: String?
    ) -> [String] {
        // Anomalies that Maelstrom does not name have the workload's name as their type.
        let named = anomalies.filter { $0.type != workload.name }
        var facts = [
            Fact("found", Self.list(of: named.filter(\.isForbidden))),
            Fact("allowed", Self.list(of: named.filter { !$0.isForbidden })),
        ]

        if workload.supportedOptions.contains(.consistencyModels) {
            var rules = options.consistencyModels.map(\.name).joined(separator: ", ")
            if let source { rules += " (\(source))" }
            if options.keyOrder != .ofTransactions { rules += ", \(options.keyOrder) keys" }
            facts.append(Fact("judged by", rules))
        }

        return facts.filter { !$0.text.isEmpty }.flatMap { $0.lines() }
    }

    private static func list(of anomalies: [Anomaly]) -> String {
        anomalies.map { "\($0.type) (\($0.count))" }.joined(separator: ", ")
    }
}
