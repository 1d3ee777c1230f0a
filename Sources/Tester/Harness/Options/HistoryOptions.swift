import ArgumentParser
package import Checkers
import Formats
import Workloads

/// The options of transactions and logs.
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

    /// Creates an empty set of options.
    package init() {}

    /// The options that were given.
    var givenOptions: [WorkloadOption] {
        let values: [Any?] = [consistencyModels, keyCount, maxTxnLength, maxWritesPerKey]
        return zip(WorkloadOption.testOptions, values).compactMap { $1 == nil ? nil : $0 }
    }

    /// Returns the workload's options. Omitted values come from `challenge` or Maelstrom's
    /// defaults.
    func workloadOptions(_ challenge: Challenge?) throws -> WorkloadOptions {
        var options = WorkloadOptions()
        if let names = consistencyModels ?? challenge?.consistencyModel {
            options.consistencyModels = try ConsistencyModel.models(named: names)
        }
        options.keyCount = keyCount ?? options.keyCount
        options.maxTransactionLength = maxTxnLength ?? options.maxTransactionLength
        options.maxWritesPerKey = maxWritesPerKey ?? options.maxWritesPerKey
        return options
    }
}

extension ConsistencyModel {
    /// Returns the models in the text of `--consistency-models`. Throws a `ValidationError` if one
    /// is not known.
    package static func models(named text: String) throws -> [ConsistencyModel] {
        let names = text.distinctListItems
        guard !names.isEmpty else {
            throw ValidationError("'--consistency-models' needs a name, such as serializable.")
        }
        return try names.map { name in
            guard let model = ConsistencyModel(named: name) else {
                let near = ConsistencyModel.names(near: name).joined(separator: ", ")
                throw ValidationError(
                    "'--consistency-models': '\(name)' is not a model that Maelstrom knows. The "
                        + "nearest are \(near).")
            }
            return model
        }
    }
}
