public import ArgumentParser
public import Histories
import Settings
import Workloads

/// The options of transactions and logs.
public struct HistoryOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The models that transactions must satisfy, with commas or spaces between them. "
                + "(default: strict-serializable)", valueName: "names"),
        completion: .list(ConsistencyModel.all.map(\.name)))
    var consistencyModels: String?

    @Option(
        help: ArgumentHelp(
            "The number of keys in use at a time, for transactions and logs. (default: 10)",
            valueName: "n"),
        transform: { try OptionText.wholeNumber($0, in: 1...10_000) })
    var keyCount: Int?

    @Option(
        help: ArgumentHelp(
            "The largest number of reads and writes in a transaction. (default: 4)",
            valueName: "n"),
        transform: { try OptionText.wholeNumber($0, in: 1...1_000) })
    var maxTxnLength: Int?

    @Option(
        help: ArgumentHelp(
            "The number of writes after which a new key takes the place of one. (default: 16)",
            valueName: "n"),
        transform: { try OptionText.wholeNumber($0, in: 1...1_000_000) })
    var maxWritesPerKey: Int?

    /// Creates options of which none is given.
    public init() {}

    /// The options that were given.
    var given: [WorkloadOption] {
        let values: [Any?] = [consistencyModels, keyCount, maxTxnLength, maxWritesPerKey]
        return zip(WorkloadOption.ofTests, values).compactMap { $1 == nil ? nil : $0 }
    }

    /// Returns the options with those of `challenge` or Maelstrom's defaults for the others.
    func options(_ challenge: Challenge?) throws -> WorkloadOptions {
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
    public static func models(named text: String) throws -> [ConsistencyModel] {
        let names = text.listWords
        guard !names.isEmpty else {
            throw ValidationError("'--consistency-models' needs a name, such as serializable.")
        }
        return try names.map { name in
            guard let model = ConsistencyModel(named: name) else {
                let near = ConsistencyModel.names(near: name).joined(separator: ", ")
                throw ValidationError(
                    "'--consistency-models': '\(name)' is no model that Maelstrom knows. The "
                        + "nearest are \(near).")
            }
            return model
        }
    }
}
