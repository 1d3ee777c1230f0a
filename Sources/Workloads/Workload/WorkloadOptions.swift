import Engine
package import Histories

/// An option that only some workloads have, with its name in Maelstrom.
package enum WorkloadOption: String, Sendable {
    case consistencyModels = "consistency-models"
    case keyCount = "key-count"
    case maxTransactionLength = "max-txn-length"
    case maxWritesPerKey = "max-writes-per-key"
    case keyOrder, initialValue, anyInitialValue

    /// The options of `maelstrom test`. The others are rules that only `judge` has.
    package static let ofTests = [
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
    /// The number of writes after which another key takes the place of one; 1 or more.
    package var maxWritesPerKey = 16
    /// The assumption about the values of each register in `txn-rw-register`.
    package var keyOrder = KeyOrder.ofTransactions
    /// The value of each register before the first write.
    package var initialValue = InitialValue.known(.null)

    /// Creates the default options.
    package init() {}

    /// The options that are numbers, each with its place.
    package static var numbers: [(option: WorkloadOption, place: WritableKeyPath<Self, Int>)] {
        [
            (.keyCount, \.keyCount), (.maxTransactionLength, \.maxTransactionLength),
            (.maxWritesPerKey, \.maxWritesPerKey),
        ]
    }

    /// The names and values of the numbers that differ from their defaults.
    package var unusualNumbers: [(name: String, value: Int)] {
        Self.numbers.filter { self[keyPath: $0.place] != Self()[keyPath: $0.place] }
            .map { ($0.option.rawValue, self[keyPath: $0.place]) }
    }
}

/// The keys that clients use at a time. Each has half the chance of the next one, and is replaced
/// after some writes.
struct KeyPool: Sendable {
    private struct Key: Sendable {
        var number: Int
        var writeCount = 0
    }

    private let writeLimit: Int
    private var keys: [Key]
    /// The number of keys that were ever in use.
    private var keyCount: Int

    init(_ options: WorkloadOptions) {
        writeLimit = options.maxWritesPerKey
        keyCount = options.keyCount
        keys = (0..<options.keyCount).map { Key(number: $0) }
    }

    /// Returns the place of a random key.
    func place(_ random: inout RandomStream) -> Int {
        while true {
            for place in keys.indices.reversed() where random.coin() { return place }
        }
    }

    /// Returns the number of the key at `place`.
    subscript(place: Int) -> Int { keys[place].number }

    /// Returns the next value for the key at `place`: 1, 2, 3 ….
    mutating func write(at place: Int) -> Int {
        keys[place].writeCount += 1
        let value = keys[place].writeCount
        if value == writeLimit {
            keys[place] = Key(number: keyCount)
            keyCount += 1
        }
        return value
    }
}
