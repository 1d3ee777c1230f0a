package import Checkers
import Engine
import JSON

/// An option that only some workloads have, such as `--key-count`. For the `testOptions`, the raw
/// value is the name in Maelstrom.
package enum WorkloadOption: String, Sendable {
    case consistencyModels = "consistency-models"
    case keyCount = "key-count"
    case maxTransactionLength = "max-txn-length"
    case maxWritesPerKey = "max-writes-per-key"
    case keyOrder, initialValue, anyInitialValue

    /// The options of `maelstrom test`. The others are only for the command `gossip-lab judge`.
    package static let testOptions = [
        consistencyModels, keyCount, maxTransactionLength, maxWritesPerKey,
    ]
}

/// The options of transactions and logs, with Maelstrom's defaults.
package struct WorkloadOptions: Sendable {
    /// The models that transactions must satisfy.
    package var consistencyModels =
        ConsistencyModel(named: "strict-serializable").map { [$0] } ?? []
    /// The number of keys in use at a time; 1 or more.
    package var keyCount = 10
    /// The largest number of reads and writes in a transaction; 1 or more.
    package var maxTransactionLength = 4
    /// The number of writes after which a key is retired; 1 or more.
    package var maxWritesPerKey = 16
    /// The assumption about the version order of each register in `txn-rw-register`.
    package var keyOrder = KeyOrder.ofTransactions
    /// The value of each register before the first write.
    package var initialValue = InitialValue.known(.null)

    /// Creates the default options.
    package init() {}

    /// The numeric options, with their key paths.
    package static var numericOptions:
        [(option: WorkloadOption, keyPath: WritableKeyPath<Self, Int>)]
    {
        [
            (.keyCount, \.keyCount), (.maxTransactionLength, \.maxTransactionLength),
            (.maxWritesPerKey, \.maxWritesPerKey),
        ]
    }

    /// The numeric options that differ from their defaults, such as `("key-count", 3)`.
    package var nonDefaultNumericOptions: [(name: String, value: Int)] {
        let defaults = WorkloadOptions()
        var changed: [(name: String, value: Int)] = []
        for (option, keyPath) in Self.numericOptions {
            let value = self[keyPath: keyPath]
            if value != defaults[keyPath: keyPath] { changed.append((option.rawValue, value)) }
        }
        return changed
    }
}
