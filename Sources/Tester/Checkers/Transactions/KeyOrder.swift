/// The assumption from which the version order of each register is inferred.
///
/// A history reveals that order only in part, so the user can choose further assumptions.
package enum KeyOrder: Sendable {
    /// Only a transaction that reads and then writes a key orders its versions, as in Maelstrom.
    case ofTransactions
    /// In addition, no client observes a version older than a version that it observed before.
    case sequential
    /// In addition, no transaction observes a version older than any observed before it began.
    case linearizable
}

/// Infers the version order of registers from the order in which clients observed the versions.
///
/// The rules are those of Elle with `:sequential-keys?` and `:linearizable-keys?`.
struct VersionOrder {
    /// Two versions of a key, and the transactions that read or wrote them.
    struct VersionEdge {
        let from: Int32
        /// The later value; -1 for nil.
        let to: Int32
        let earlierTransaction: Int32
        let laterTransaction: Int32
        /// True if the later transaction read the value, and did not write it.
        let isRead: Bool
    }

    /// A transaction's accesses to one key.
    private struct Use {
        let key: Int32
        /// The first value that was read, or else the last one written; -1 for nil.
        var first: Int32
        /// The last value that was written, or else the first one read.
        var last: Int32
        var isRead: Bool
    }

    /// The latest uses of a key, which are all concurrent with each other.
    private struct Frontier {
        var uses: [(end: Int, version: Int32, transaction: Int32)] = []
        var latestBegin = -1
    }

    private struct Client: Hashable {
        let process: Int
        let key: Int32
    }

    private let log: TransactionLog
    private(set) var edges: [VersionEdge] = []
    private var known: Set<UInt64> = []

    init(_ log: TransactionLog, _ order: KeyOrder) {
        self.log = log
        switch order {
        case .ofTransactions: break
        case .sequential: findSequential()
        case .linearizable: findLinearizable()
        }
    }

    /// Returns a transaction's use of each key. Reads count only if the transaction succeeded.
    private func uses(in transaction: Int32) -> [Use] {
        let isOk = log.transactions[Int(transaction)].outcome == .ok
        var uses: [Use] = []
        for step in log.steps[log.transactions[Int(transaction)].steps] where isOk || !step.isRead {
            guard let index = uses.firstIndex(where: { $0.key == step.key }) else {
                let version = step.version
                uses.append(Use(key: step.key, first: version, last: version, isRead: step.isRead))
                continue
            }
            guard !step.isRead else { continue }
            uses[index].last = step.version
            // As in Elle, a first read of nil does not count before a write.
            if !uses[index].isRead || uses[index].first < 0 {
                uses[index].first = step.version
                uses[index].isRead = false
            }
        }
        return uses
    }

    private mutating func add(_ previous: Int32, _ version: Int32, before use: Use, in later: Int32)
    {
        guard version >= 0, version != use.first else { return }
        let name = UInt64(UInt32(bitPattern: version)) << 32 | UInt64(UInt32(bitPattern: use.first))
        guard known.insert(name).inserted else { return }
        edges.append(
            VersionEdge(
                from: version, to: use.first, earlierTransaction: previous, laterTransaction: later,
                isRead: use.isRead))
    }

    private mutating func findSequential() {
        var last: [Client: (transaction: Int32, version: Int32)] = [:]
        for transaction in log.successfulTransactions {
            for use in uses(in: transaction) {
                let client = Client(
                    process: log.transactions[Int(transaction)].process, key: use.key)
                if let previous = last[client] {
                    add(previous.transaction, previous.version, before: use, in: transaction)
                }
                last[client] = (transaction, use.last)
            }
        }
    }

    private mutating func findLinearizable() {
        var frontiers = [Frontier](repeating: Frontier(), count: log.keys.values.count)
        for event in log.timeline {
            let begin = log.transactions[Int(event.transaction)].begin.index
            guard log.transactions[Int(event.transaction)].mayHaveCommitted else { continue }
            for use in uses(in: event.transaction) {
                let key = Int(use.key)
                guard event.isCompletion else {
                    for previous in frontiers[key].uses {
                        add(
                            previous.transaction, previous.version, before: use,
                            in: event.transaction)
                    }
                    continue
                }
                let latestBegin = max(frontiers[key].latestBegin, begin)
                frontiers[key].latestBegin = latestBegin
                frontiers[key].uses.removeAll { $0.end < latestBegin || $0.version == use.last }
                frontiers[key].uses.append((event.index, use.last, event.transaction))
            }
        }
    }
}
