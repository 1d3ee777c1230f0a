package import Checkers
import Engine
import JSON

/// The name of a command-line option that only some workloads have, such as `--key-count`.
/// `WorkloadOptions`, below, holds the values and explains them.
package enum WorkloadOption: String, Sendable {
    // Maelstrom's options. Each raw value is the name that it has there.
    case consistencyModels = "consistency-models"
    case keyCount = "key-count"
    case maxTransactionLength = "max-txn-length"
    case maxWritesPerKey = "max-writes-per-key"

    // The options that only the command `gossip-lab judge` has, for recorded histories.
    case keyOrder, initialValue
    /// `--initial-value any`, which lets each register start with any value.
    case anyInitialValue

    /// The options of `maelstrom test`.
    package static let testOptions = [
        consistencyModels, keyCount, maxTransactionLength, maxWritesPerKey,
    ]
}

/// The options of workloads whose data is under keys, with Maelstrom's defaults.
package struct WorkloadOptions: Sendable {
    /// The models that transactions must satisfy. The default is the one model named here; the
    /// lookup returns nil only for an unknown name.
    package var consistencyModels =
        ConsistencyModel(named: "strict-serializable").map { [$0] } ?? []
    /// The number of keys in use at a time; 1 or more.
    package var keyCount = 10
    /// The largest number of reads and writes in a transaction; 1 or more.
    package var maxTransactionLength = 4
    /// The number of writes after which clients replace a key with a fresh one; 1 or more.
    package var maxWritesPerKey = 16
    /// The assumption from which the checker of `txn-rw-register` infers the order of a register's
    /// values. By default, only a transaction that reads a key and then writes it shows an order.
    package var keyOrder = KeyOrder.ofTransactions
    /// The value of each register before the first write.
    package var initialValue = InitialValue.known(.null)

    package init() {}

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
