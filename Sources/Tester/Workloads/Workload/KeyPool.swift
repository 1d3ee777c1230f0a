import Engine

/// The keys that clients use at one time, for workloads with transactions or logs.
///
/// Each key occupies a *slot*, and each slot is half as likely to be drawn as the next: three slots
/// have the odds 1 : 2 : 4. After a number of writes, a key is retired and a fresh key takes its
/// slot: of the keys 0, 1 and 2, the first to retire is replaced by key 3.
struct KeyPool: Sendable {
    private struct Key: Sendable {
        var number: Int
        var writeCount = 0
    }

    private let maxWritesPerKey: Int
    /// The key in each slot.
    private var keys: [Key]
    private var nextKeyNumber: Int

    init(_ options: WorkloadOptions) {
        maxWritesPerKey = options.maxWritesPerKey
        keys = (0..<options.keyCount).map { Key(number: $0) }
        nextKeyNumber = options.keyCount
    }

    func drawSlot(_ random: inout RandomStream) -> Int {
        // Toss a coin for each slot from the last to the first, and start again if none wins.
        while true {
            for slot in keys.indices.reversed() {
                if random.coin() { return slot }
            }
        }
    }

    subscript(slot: Int) -> Int { keys[slot].number }

    /// Returns the next value for the key at `slot`: 1, 2, 3 …. Retires the key after its last.
    mutating func takeNextValue(at slot: Int) -> Int {
        keys[slot].writeCount += 1
        let value = keys[slot].writeCount
        if value == maxWritesPerKey {
            keys[slot] = Key(number: nextKeyNumber)
            nextKeyNumber += 1
        }
        return value
    }
}
