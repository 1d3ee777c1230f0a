package import JSON
import Text

/// The checker of `txn-rw-register` and `txn-list-append`, with the rules of Elle as Maelstrom runs
/// it.
///
/// From the values that were read, an analysis infers which transactions must precede which. A
/// cycle of such dependencies is an anomaly, and so are some single reads, such as that of a failed
/// transaction's write. A history is invalid if one of the consistency models, such as
/// `serializable`, forbids one of its anomalies.
///
/// With the default `KeyOrder`, the verdict is Maelstrom's. A mistake that Maelstrom overlooks does
/// not change it, but is printed as a *note*. If the history proves that mistake, it is also the
/// findings' *defect*, with which a run passes no challenge.
///
/// A model may also require an *ordering*: that each client's transactions take effect in its own
/// order or, stronger, that all do so in the order of real time. *Time edges* add those
/// requirements to the graph of dependencies.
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
    private let keyOrder: KeyOrder
    private var log: TransactionLog

    /// Creates the checker of a run, which must satisfy all of `models`.
    ///
    /// The last two parameters apply only to registers. They start with `initialValue`, and `order`
    /// is the assumption from which the order of a register's values is inferred. The default
    /// assumes only that a transaction which reads 1 and then writes 2 puts 1 before 2.
    package init(
        _ values: Values, models: [ConsistencyModel], initialValue: JSONValue = .null,
        order: KeyOrder = .ofTransactions
    ) {
        self.values = values
        self.models = models
        keyOrder = order
        log = TransactionLog(
            initialValue: values == .registers ? initialValue : .null, readsLists: values == .lists)
    }

    /// Always returns nil, because replies are judged only together.
    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        if operation.function == "txn" { log.add(operation) }
        return nil
    }

    package func findings() -> Findings { findings(forModelGroups: [models])[0] }

    /// Returns separate findings for each of `models`, in place of the checker's own models.
    package func findings(underEach models: [ConsistencyModel]) -> [Findings]? {
        findings(forModelGroups: models.map { [$0] })
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        log.keys.number(ofText: key).map { log.keyHistory(of: $0) }
    }

    // MARK: Judging

    /// Returns the findings for each group of models. The history is analysed only once.
    private func findings(forModelGroups groups: [[ConsistencyModel]]) -> [Findings] {
        let analysis = analyzeLog()
        // An obstacle is a reason why the history cannot be judged.
        if let obstacle = analysis.obstacle ?? keyTypeObstacle {
            return groups.map { _ in .unknown(because: obstacle) }
        }

        // One graph serves all models, so it gets the time edges for all their orderings. The
        // search goes up to the strongest, which includes the weaker ones.
        let orderings = Set(groups.joined().map(\.ordering))
        var graph = analysis.graph
        log.addTimeEdges(to: &graph, orderings)
        let cycles = CycleSearch.findings(in: graph, upTo: orderings.max() ?? .none)

        let anomaliesWithoutCycles = analysis.anomaliesWithoutCycles
        let anomalies = anomaliesWithoutCycles + cycles.map { log.anomaly(of: $0) }
        let notes = log.notes + analysis.notes
        let defect = analysis.defect ?? (log.readsAreAlwaysNil ? "all reads returned null" : nil)

        return groups.map { models in
            var findings = judge(anomalies, in: graph, under: models, notes: notes)
            guard findings.validity == .valid else { return findings }

            // A history that Maelstrom accepts may still prove a mistake.
            let overlooked = notesOnOverlookedAnomalies(in: analysis, forbiddenBy: models)
            findings.notes += overlooked
            let modelDefect = overlooked.isEmpty ? nil : "the consistency model forbids a read"
            findings.defect = defect ?? modelDefect
            if !findings.notes.isEmpty {
                let transactions = log.transactions.count.withNoun("transaction")
                findings.reason = "Maelstrom accepts \(transactions), but overlooks a mistake"
            }
            return findings
        }
    }

    private func analyzeLog() -> TransactionAnomalies {
        switch values {
        case .lists: ListAnalysis(log).anomalies
        case .registers: RegisterAnalysis(log, keyOrder).anomalies
        }
    }

    private var keyTypeObstacle: String? {
        guard values == .registers, log.hasMixedKeyTypes else { return nil }
        return "some keys are numbers and some are strings: return keys unchanged"
    }

    /// Returns Maelstrom's verdict, by the first rule that applies:
    ///
    /// 1. One of `models` forbids an anomaly: invalid.
    /// 2. No transaction depends on another: invalid for registers, and unknown for lists.
    /// 3. Otherwise: valid.
    ///
    /// The findings include `notes` unless rule 1 applies.
    private func judge(
        _ found: [Anomaly], in graph: DependencyGraph, under models: [ConsistencyModel],
        notes: [String]
    ) -> Findings {
        var anomalies = found
        for index in found.indices {
            anomalies[index].isForbidden = models.contains { $0.forbids(found[index].type) }
        }

        // Edges for time count as dependencies only if these models require them.
        let ordering = models.map(\.ordering).max() ?? .none
        let isGraphEmpty = !graph.hasDataDependencies && !graph.hasOrderingEdges(ordering)
        let results = Self.results(for: anomalies, isGraphEmpty: isGraphEmpty)

        if let forbidden = anomalies.first(where: \.isForbidden) {
            return Findings(
                .invalid, reason: forbidden.summary, results: results, anomalies: anomalies,
                notes: [])
        }

        let validity: Validity
        let reason: String
        if isGraphEmpty {
            let whatNoneDid = log.hasSuccessfulTransaction ? "depends on another one" : "succeeded"
            validity = values == .registers ? .invalid : .unknown
            reason = "no transaction \(whatNoneDid), so there is nothing to judge"
        } else {
            validity = .valid
            reason = "no anomaly found in \(log.transactions.count.withNoun("transaction"))"
        }
        return Findings(
            validity, reason: reason, results: results, anomalies: anomalies, notes: notes)
    }

    /// Returns the entries for Maelstrom's results, of which a valid history has none.
    ///
    /// `anomaly-types` lists the forbidden anomalies, such as `G2-item`. `not` lists the weakest of
    /// the common models that the history violates.
    private static func results(for anomalies: [Anomaly], isGraphEmpty: Bool) -> JSONObject {
        var types = anomalies.filter(\.isForbidden).map(\.type)
        if isGraphEmpty { types.append("empty-transaction-graph") }
        guard !types.isEmpty else { return [:] }

        let violated = ConsistencyModel.commonModels.filter { model in
            anomalies.contains { model.forbids($0.type) }
        }
        let weakestViolated = violated.filter { model in
            !violated.contains { $0.isWeaker(than: model) }
        }

        var results: JSONObject = [:]
        results["anomaly-types"] = .array(types.sorted().map { .string($0) })
        results["not"] = .array(weakestViolated.map { .string($0.name) })
        return results
    }

    /// Returns notes on anomalies that Maelstrom overlooks, if one of `models` forbids them.
    private func notesOnOverlookedAnomalies(
        in analysis: TransactionAnomalies, forbiddenBy models: [ConsistencyModel]
    ) -> [String] {
        var notes: [String] = []

        // Reading null and then a value from one key is the anomaly that Elle calls `internal`.
        if let note = analysis.nullThenValueNote, models.contains(where: { $0.forbids("internal") })
        {
            notes.append(note)
        }

        // Strictly serializable transactions imply linearizable keys. If `keyOrder` assumes those
        // already, the main analysis has made this check.
        let impliesLinearizableKeys = models.contains { $0.ordering == .realtime }
        if values == .registers, impliesLinearizableKeys, keyOrder != .linearizable,
            let violation = RegisterAnalysis.linearizabilityViolation(in: log)
        {
            notes.append(
                "No strictly serializable store allows this: \(violation). Maelstrom lets it pass; "
                    + "'gossip-lab judge --linearizable-keys' does not.")
        }
        return notes
    }
}
