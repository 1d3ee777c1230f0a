import Engine

/// The keys in use at one time. Each key is half as likely to be drawn as the next, and is retired
/// after a number of writes.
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

    /// Returns the slot of a random key.
    func drawSlot(_ random: inout RandomStream) -> Int {
        while true {
            for slot in keys.indices.reversed() where random.coin() { return slot }
        }
    }

    /// Returns the number of the key at `slot`.
    subscript(slot: Int) -> Int { keys[slot].number }

    /// Returns the next value for the key at `slot`: 1, 2, 3 ….
    mutating func takeNextValue(at slot: Int) -> Int {
        keys[slot].writeCount += 1
        let value = keys[slot].writeCount
        if value == writeLimit {
            keys[slot] = Key(number: keyCount)
            keyCount += 1
        }
        return value
    }
}
