import ArgumentParser
package import Checkers
import Formats
import Workloads

/// The options of a test that only the workloads with transactions or logs (`kafka`) use, such as
/// `--consistency-models read-committed --key-count 5`.
///
/// They set the keys and transactions that clients generate, and the consistency models against
/// which the history is checked. An option that the user does not give is nil.
package struct HistoryOptions: ParsableArguments {
    @Option(
        text: "names",
        "The models that transactions must satisfy, with commas or spaces between them. "
            + "(default: strict-serializable)", completion: .list(ConsistencyModel.all.map(\.name)))
    var consistencyModels: String?

    @Option(
        numberIn: 1...10_000,
        "The number of keys in use at a time, for transactions and logs. (default: 10)")
    var keyCount: Int?

    @Option(
        numberIn: 1...1_000, "The maximum number of reads and writes in a transaction. (default: 4)"
    )
    var maxTxnLength: Int?

    @Option(
        numberIn: 1...1_000_000,
        "The number of writes after which a key is replaced. (default: 16)")
    var maxWritesPerKey: Int?

    package init() {}

    var givenOptions: [WorkloadOption] {
        var given: [WorkloadOption] = []
        if consistencyModels != nil { given.append(.consistencyModels) }
        if keyCount != nil { given.append(.keyCount) }
        if maxTxnLength != nil { given.append(.maxTransactionLength) }
        if maxWritesPerKey != nil { given.append(.maxWritesPerKey) }
        return given
    }

    /// Returns the workload's options. Omitted values come from `challenge`, or else are
    /// Maelstrom's defaults.
    func workloadOptions(_ challenge: Challenge?) throws -> WorkloadOptions {
        var options = WorkloadOptions()
        if let names = consistencyModels ?? challenge?.consistencyModel {
            options.consistencyModels = try ConsistencyModel.models(named: names)
        }
        if let keyCount { options.keyCount = keyCount }
        if let maxTxnLength { options.maxTransactionLength = maxTxnLength }
        if let maxWritesPerKey { options.maxWritesPerKey = maxWritesPerKey }
        return options
    }
}

extension ConsistencyModel {
    /// Returns the models in the text of `--consistency-models`, such as
    /// `read-committed,serializable`. Throws a `ValidationError` if one is not known.
    package static func models(named text: String) throws -> [ConsistencyModel] {
        let names = text.distinctListItems
        guard !names.isEmpty else {
            throw ValidationError("'--consistency-models' needs a name, such as serializable.")
        }

        return try names.map { name in
            guard let model = ConsistencyModel(named: name) else {
                let nearest = ConsistencyModel.names(near: name).joined(separator: ", ")
                throw ValidationError(
                    "'--consistency-models': '\(name)' is not a model that Maelstrom knows. The "
                        + "nearest are \(nearest).")
            }
            return model
        }
    }
}
