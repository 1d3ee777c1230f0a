package import JSON
import Text

/// The checker of `txn-rw-register` and `txn-list-append`, with the rules of Elle as Maelstrom runs
/// it.
package struct TransactionChecker: HistoryChecker {
    /// The type of the keys' values.
    package enum Values: Sendable {
        /// `txn-rw-register`.
        case registers
        /// `txn-list-append`.
        case lists
    }

    private let values: Values
    private let models: [ConsistencyModel]
    private let order: KeyOrder
    private var log: TransactionLog

    /// Creates the checker of a run, which must satisfy all of `models`.
    ///
    /// Registers start with `initialValue`; `order` is the assumption about their version order.
    package init(
        _ values: Values, models: [ConsistencyModel], initialValue: JSONValue = .null,
        order: KeyOrder = .ofTransactions
    ) {
        self.values = values
        self.models = models
        self.order = order
        log = TransactionLog(
            initialValue: values == .registers ? initialValue : .null, readsLists: values == .lists)
    }

    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        if operation.function == "txn" { log.add(operation) }
        return nil
    }

    package func findings() -> Findings { findings(ofEach: [models])[0] }

    package func findings(underEach models: [ConsistencyModel]) -> [Findings]? {
        findings(ofEach: models.map { [$0] })
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        log.keys.number(ofText: key).map { log.keyHistory(of: $0) }
    }

    /// Returns the findings for each group of models. The history is analysed only once.
    private func findings(ofEach groups: [[ConsistencyModel]]) -> [Findings] {
        let analysis =
            values == .lists ? ListAnalysis(log).anomalies : RegisterAnalysis(log, order).anomalies
        let mixedKeys = log.hasMixedKeyTypes && values == .registers ? Self.mixedKeysReason : nil
        if let obstacle = analysis.obstacle ?? mixedKeys {
            return groups.map { _ in .unknown(because: obstacle) }
        }
        let times = Set(groups.joined().map(\.ordering))
        var graph = analysis.graph
        log.addTimeEdges(to: &graph, times)
        let cycles = CycleSearch.findings(in: graph, upTo: times.max() ?? .none)
        let anomalies = analysis.ranked + cycles.map { log.anomaly(of: $0) }
        let notes = log.notes + analysis.notes
        let defect = analysis.defect ?? (log.readsAreAlwaysNil ? "all reads returned null" : nil)
        return groups.map { models in
            let found = anomalies.map { anomaly in
                var anomaly = anomaly
                anomaly.isForbidden = models.contains { $0.forbids(anomaly.type) }
                return anomaly
            }
            var findings = findings(found, graph, models, notes: notes)
            guard findings.validity == .valid else { return findings }
            let overlooked = strictNotes(models, analysis)
            findings.notes += overlooked
            findings.defect =
                defect ?? (overlooked.isEmpty ? nil : "the consistency model forbids a read")
            return findings
        }
    }

    /// Returns notes on anomalies that Maelstrom overlooks, if one of `models` forbids them.
    private func strictNotes(
        _ models: [ConsistencyModel], _ analysis: TransactionAnomalies
    ) -> [String] {
        var notes: [String] = []
        if let appearance = analysis.nullThenValueNote,
            models.contains(where: { $0.forbids("internal") })
        {
            notes.append(appearance)
        }
        // Strictly serializable transactions imply linearizable keys.
        if values == .registers, order != .linearizable,
            models.contains(where: { $0.ordering == .realtime }),
            let violation = RegisterAnalysis.linearizabilityViolation(in: log)
        {
            notes.append(
                "No strictly serializable store allows this: \(violation). Maelstrom lets it pass; "
                    + "'gossip-lab judge --linearizable-keys' does not.")
        }
        return notes
    }

    private static let mixedKeysReason =
        "some keys are numbers and some are strings: return keys unchanged"

    private func findings(
        _ found: [Anomaly], _ graph: DependencyGraph, _ models: [ConsistencyModel], notes: [String]
    ) -> Findings {
        let forbidden = found.filter(\.isForbidden)
        let time = models.map(\.ordering).max() ?? .none
        let isEmpty = !graph.hasDataDependencies && !graph.hasOrderingEdges(time)
        var types = forbidden.map(\.type)
        if isEmpty { types.append("empty-transaction-graph") }
        types.sort()
        let validity: Validity =
            !forbidden.isEmpty || isEmpty && values == .registers
            ? .invalid : isEmpty ? .unknown : .valid
        var results: JSONObject = [:]
        if !types.isEmpty {
            results["anomaly-types"] = .array(types.map { .string($0) })
            let violated = ConsistencyModel.commonModels.filter { model in
                found.contains { model.forbids($0.type) }
            }
            results["not"] = .array(
                violated.filter { model in !violated.contains { $0.isWeaker(than: model) } }
                    .map { .string($0.name) })
        }
        let reason =
            forbidden.first?.summary
            ?? (isEmpty
                ? "no transaction \(log.hasSuccessfulTransaction ? "depends on another one" : "succeeded"), so "
                    + "there is nothing to judge"
                : "no anomaly found in \(log.transactions.count.withNoun("transaction"))")
        return Findings(
            validity, reason: reason, results: results, anomalies: found,
            notes: forbidden.isEmpty ? notes : [])
    }
}
