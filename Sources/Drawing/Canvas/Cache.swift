import Synchronization

/// The most recently used results of a pure function, so that frames need not compute them again.
///
/// Views keep a cache in a static constant, for results such as the layout of a cluster. When the
/// cache is full, the least recently used entry is dropped.
package final class Cache<Key: Equatable & Sendable, Value: Sendable>: Sendable {
    /// The entries, most recently used first.
    private let entries = Mutex<[(key: Key, value: Value)]>([])
    /// The maximum number of entries. The dashboard shows up to four clusters side by side, and
    /// this is enough for the layout of each in two sizes.
    private let capacity = 8

    package init() {}

    func contains(_ key: Key) -> Bool { entries.withLock { $0.contains { $0.key == key } } }

    /// Returns the value for `key`, and calls `compute` if it is not stored.
    package func value(for key: Key, compute: () -> Value) -> Value {
        let stored: Value? = entries.withLock { entries in
            guard let index = entries.firstIndex(where: { $0.key == key }) else { return nil }
            if index > 0 { entries.insert(entries.remove(at: index), at: 0) }
            return entries[0].value
        }
        if let stored { return stored }

        // The lock is not held during the computation, so two threads may compute the same value.
        let value = compute()
        entries.withLock { $0 = [(key, value)] + $0.prefix(capacity - 1) }
        return value
    }
}
