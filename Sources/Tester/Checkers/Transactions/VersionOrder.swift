/// Infers the version order of registers from the order in which clients observed the versions.
///
/// If a client reads 1 from a key, and 2 in its next transaction, `KeyOrder.sequential` gives an
/// edge from version 1 to version 2. With `KeyOrder.linearizable`, the later transaction may be
/// that of any client. The rules are those of Elle, with `:sequential-keys?` and
/// `:linearizable-keys?`.
///
/// Transactions, keys and versions are the numbers of `TransactionLog`.
struct VersionOrder {
    /// Two versions of a key, and the transactions that read or wrote them.
    struct ObservedEdge {
        /// The earlier version, which is never nil.
        let from: Int32
        /// The later version, which may be `TransactionLog.nilVersion`.
        let to: Int32
        let earlierTransaction: Int32
        let laterTransaction: Int32
        /// True if the later transaction read the value, and did not write it.
        let isRead: Bool

        var leadsToNil: Bool { to == TransactionLog.nilVersion }
    }

    /// A transaction's accesses to one key, reduced to two versions.
    ///
    /// `last` is the version that the transaction leaves behind. If the transaction begins by
    /// reading a value, `first` is that value. Otherwise `first` equals `last`: as in Elle, neither
    /// a read of nil nor an overwritten write counts if a write follows.
    ///
    ///     steps                first  last  isFirstRead
    ///     read 1               1      1     true
    ///     read 1, write 2      1      2     true
    ///     write 2, write 3     3      3     false
    ///     read nil, write 2    2      2     false
    ///     read nil             nil    nil   true
    private struct Use {
        let key: Int32
        /// The version that must follow those of earlier transactions.
        var first: Int32
        /// The version that must precede those of later transactions.
        var last: Int32
        /// True if `first` was read.
        var isFirstRead: Bool
    }

    /// The version that a key had at the end of a transaction.
    private struct FinalVersion {
        let transaction: Int32
        let version: Int32
    }

    private let log: TransactionLog
    /// The first edge that was found for each pair of versions.
    private(set) var edges: [ObservedEdge] = []
    /// The two versions of each edge, packed into one number.
    private var knownPairs: Set<UInt64> = []

    init(_ log: TransactionLog, _ order: KeyOrder) {
        self.log = log
        switch order {
        // This order compares only versions within one transaction, so it has no edges here.
        case .ofTransactions: break
        case .sequential: addSequentialEdges()
        case .linearizable: addLinearizableEdges()
        }
    }

    /// Returns a transaction's use of each key. Reads count only if the transaction succeeded.
    private func uses(in transaction: Int32) -> [Use] {
        let isOk = log[transaction: transaction].outcome == .ok
        var uses: [Use] = []
        for step in log.steps(of: transaction) where isOk || !step.isRead {
            let version = step.version
            guard let index = uses.firstIndex(where: { $0.key == step.key }) else {
                uses.append(
                    Use(key: step.key, first: version, last: version, isFirstRead: step.isRead))
                continue
            }
            // After the first access to a key, only writes matter.
            guard !step.isRead else { continue }

            uses[index].last = version
            let beganByReadingValue =
                uses[index].isFirstRead && uses[index].first != TransactionLog.nilVersion
            if !beganByReadingValue {
                uses[index].first = version
                uses[index].isFirstRead = false
            }
        }
        return uses
    }

    /// Adds an edge from `earlier` to the first version of `use`, unless the edge is known already.
    /// `transaction` is the later transaction, to which `use` belongs.
    private mutating func addEdge(from earlier: FinalVersion, to use: Use, in transaction: Int32) {
        // Nil precedes every value anyway, and a version needs no edge to itself.
        guard earlier.version != TransactionLog.nilVersion, earlier.version != use.first else {
            return
        }

        let pair =
            (UInt64(UInt32(bitPattern: earlier.version)) << 32)
            | UInt64(UInt32(bitPattern: use.first))
        guard knownPairs.insert(pair).inserted else { return }

        edges.append(
            ObservedEdge(
                from: earlier.version, to: use.first, earlierTransaction: earlier.transaction,
                laterTransaction: transaction, isRead: use.isFirstRead))
    }

    // MARK: Sequential keys

    private struct ProcessAndKey: Hashable {
        let process: Int
        let key: Int32
    }

    /// Orders each use of a key after the same process's previous use of that key.
    private mutating func addSequentialEdges() {
        var latest: [ProcessAndKey: FinalVersion] = [:]
        for transaction in log.successfulTransactions {
            let process = log[transaction: transaction].process
            for use in uses(in: transaction) {
                let processAndKey = ProcessAndKey(process: process, key: use.key)
                if let previous = latest[processAndKey] {
                    addEdge(from: previous, to: use, in: transaction)
                }
                latest[processAndKey] = FinalVersion(transaction: transaction, version: use.last)
            }
        }
    }

    // MARK: Linearizable keys

    /// The latest completed uses of a key, which are all concurrent with each other.
    ///
    /// If A ended before B began, and B has completed, A is not needed any more: a new use is
    /// ordered after B, which is already ordered after A.
    private struct Frontier {
        struct Member {
            let finalVersion: FinalVersion
            /// The index in the history of the transaction's completion.
            let end: Int
        }

        private(set) var members: [Member] = []
        /// The index in the history of the latest invocation among the completed uses.
        private var latestBegin = -1

        /// Adds a completed use, and drops the members that are not needed any more: those that
        /// ended before another completed use began, and the one with the same version, which would
        /// give the same edges.
        mutating func add(_ finalVersion: FinalVersion, begin: Int, end: Int) {
            latestBegin = max(latestBegin, begin)
            members.removeAll { [latestBegin] member in
                member.end < latestBegin || member.finalVersion.version == finalVersion.version
            }
            members.append(Member(finalVersion: finalVersion, end: end))
        }
    }

    /// Orders each use of a key after the key's frontier at the time of its invocation.
    private mutating func addLinearizableEdges() {
        var frontiers = [Frontier](repeating: Frontier(), count: log.keyCount)
        for event in log.timeline {
            let transaction = event.transaction
            guard log[transaction: transaction].mayHaveCommitted else { continue }

            let begin = log[transaction: transaction].begin.index
            for use in uses(in: transaction) {
                if event.isCompletion {
                    let finalVersion = FinalVersion(transaction: transaction, version: use.last)
                    frontiers[Int(use.key)].add(finalVersion, begin: begin, end: event.index)
                } else {
                    for member in frontiers[Int(use.key)].members {
                        addEdge(from: member.finalVersion, to: use, in: transaction)
                    }
                }
            }
        }
    }
}
