/// Analyses transactions that read and write registers, by Maelstrom's rules for
/// `txn-rw-register`.
///
/// A register's version order is only partly known: nil precedes all values, and a value that a
/// transaction read precedes the value that it then wrote. A `KeyOrder` may add more edges.
struct RegisterAnalysis {
    let log: TransactionLog
    var anomalies: TransactionAnomalies

    /// The transaction that wrote each version; -1 if there is none.
    private(set) var writers: [Int32]
    /// True for each version that its transaction did not overwrite itself.
    private var areLast: [Bool]
    /// Each version that a transaction read before writing to its key, with that transaction.
    private(set) var reads: [(version: Int32, transaction: Int32)] = []
    /// Each key that a transaction read as nil before writing to it, with that transaction.
    private var nilReads: [(key: Int32, transaction: Int32)] = []
    /// The edges of the version order, from a version to a later version.
    var versionEdges: [(from: Int32, to: Int32)] = []
    /// The clearest violation of the assumed `KeyOrder`; nil if there is none.
    var backwardEdge: VersionOrder.VersionEdge?

    init(_ log: TransactionLog, _ order: KeyOrder) {
        self.log = log
        anomalies = TransactionAnomalies(log, hasRegisters: true)
        writers = Array(repeating: -1, count: log.versions.count)
        areLast = Array(repeating: false, count: log.versions.count)
        guard anomalies.obstacle == nil else { return }
        findWriters()
        guard anomalies.obstacle == nil else { return }
        readTransactions()
        dropCyclicVersions()
        addVersionEdges(order)
        addEdges()
        noteGarbageReads()
        noteMixedWrites()
    }

    private mutating func findWriters() {
        var last = [Int32](repeating: -1, count: log.keys.values.count)
        for (index, transaction) in log.transactions.enumerated() {
            let writes = log.steps[transaction.steps].filter { !$0.isRead }
            for write in writes {
                last[Int(write.key)] = write.version
                let previous = writers[Int(write.version)]
                if previous >= 0, log.transactions[Int(previous)].mayHaveCommitted {
                    // A value of a failed transaction may be written again.
                    guard transaction.mayHaveCommitted else { continue }
                    anomalies.obstacle = log.duplicateWriteReason(of: write.version)
                }
                writers[Int(write.version)] = Int32(index)
            }
            for write in writes { areLast[Int(last[Int(write.key)])] = true }
        }
    }

    // MARK: Within transactions

    /// The state of a key for a transaction.
    private struct KeyState {
        /// The value that the transaction must see next; nil if it may see any.
        var expected: Int32?
        var hasWritten = false
        /// The first value seen before a write; nil if there is none.
        var seen: Int32?
        var firstRead: Int32?
        var hasUpdated = false
    }

    private mutating func readTransactions() {
        var states: [Int32: KeyState] = [:]
        var updates: [Int64: Int32] = [:]
        for (index, transaction) in log.transactions.enumerated() where transaction.outcome == .ok {
            states.removeAll(keepingCapacity: true)
            for step in log.steps[transaction.steps] {
                var state = states[step.key] ?? KeyState()
                if step.isRead {
                    read(step, &state, by: Int32(index))
                } else {
                    if let value = state.firstRead, !state.hasUpdated {
                        state.hasUpdated = true
                        update(step, of: value, by: Int32(index), &updates)
                    }
                    state.hasWritten = true
                    state.expected = step.version
                }
                states[step.key] = state
            }
            note(states, of: Int32(index), transaction)
        }
    }

    private mutating func read(
        _ step: TransactionLog.Step, _ state: inout KeyState, by reader: Int32
    ) {
        if let expected = state.expected, expected != step.version {
            anomalies.addInternalAnomaly(step, in: reader)
        }
        if state.firstRead == -1, state.expected == nil, step.version >= 0 {
            anomalies.noteNullThenValue(log.valueText(of: step.version), of: step, by: reader)
        }
        if !state.hasWritten && state.seen == nil { state.seen = step.version }
        if state.firstRead == nil { state.firstRead = step.version }
        if step.version >= 0 || state.expected != nil { state.expected = step.version }
        guard step.version >= 0 else { return }
        let writer = writers[Int(step.version)]
        guard writer >= 0 else { return }
        if log.transactions[Int(writer)].outcome == .failed {
            anomalies.addAbortedRead(of: step.version, from: writer, by: reader)
        }
        if writer != reader && !areLast[Int(step.version)] {
            anomalies.addIntermediateRead(of: step.version, from: writer, by: reader)
        }
    }

    /// Records that a transaction read a value and then overwrote it. Two transactions that do so
    /// with the same value are a lost update.
    private mutating func update(
        _ write: TransactionLog.Step, of value: Int32, by writer: Int32,
        _ updates: inout [Int64: Int32]
    ) {
        // Each key has its own nil version.
        let name = value >= 0 ? Int64(value) : -1 - Int64(write.key)
        guard let previous = updates.updateValue(writer, forKey: name) else { return }
        anomalies.addLostUpdate(
            of: log.valueText(of: value), key: write.key, in: [previous, writer])
    }

    private mutating func note(
        _ states: [Int32: KeyState], of index: Int32, _ transaction: TransactionLog.Transaction
    ) {
        for step in log.steps[transaction.steps] {
            if step.isRead {
                // Only reads of the first observed value create dependencies.
                guard let state = states[step.key], state.seen == step.version else { continue }
                if step.version >= 0 {
                    reads.append((step.version, index))
                } else {
                    nilReads.append((step.key, index))
                }
            } else if areLast[Int(step.version)], let seen = states[step.key]?.seen, seen >= 0 {
                versionEdges.append((seen, step.version))
            }
        }
    }

    // MARK: Between transactions

    /// Returns the version graph, in which each version leads to its successors.
    func versionGraph(of versionEdges: [(from: Int32, to: Int32)]) -> Adjacency {
        let edges = versionEdges.map {
            DependencyGraph.Edge(source: $0.from, target: $0.to, kind: .writeWrite, version: -1)
        }
        return Adjacency(nodeCount: log.versions.count, edges: edges)
    }

    private mutating func dropCyclicVersions() {
        let order = versionGraph(of: versionEdges.filter { $0.from != $0.to })
        let components = order.components(.writeWrite)
        guard components.hasCycles else { return }
        var cyclicKeys: Set<Int32> = []
        for edge in order.edges where components.containsBothEnds(edge) {
            let key = log.key(of: edge.source)
            guard cyclicKeys.insert(key).inserted else { continue }
            let writers = [edge.source, edge.target].map { self.writers[Int($0)] }
            anomalies.add(
                "cyclic-versions",
                "the version order has a cycle: key \(log.name(ofKey: key))",
                key: key, in: Set(writers.filter { $0 >= 0 }).sorted())
        }
        versionEdges.removeAll { cyclicKeys.contains(log.key(of: $0.from)) }
    }

    /// Returns the transaction whose last write to a key made `version`; nil unless it succeeded.
    func writer(of version: Int32) -> Int32? {
        let writer = writers[Int(version)]
        guard writer >= 0, areLast[Int(version)] else { return nil }
        return log.transactions[Int(writer)].outcome == .ok ? writer : nil
    }

    private mutating func addEdges() {
        let readers = GroupedLists(reads, count: log.versions.count) { $0.version }
        for (version, reader) in reads {
            if let writer = writer(of: version) {
                anomalies.graph.add(.writeRead, from: writer, to: reader, version: version)
            }
        }
        let following = GroupedLists(versionEdges, count: log.versions.count) { $0.from }
        for version in log.versions.indices.map(Int32.init) {
            let targets = writes(of: following[version].map { $0.to })
            guard !targets.isEmpty else { continue }
            if let writer = writer(of: version) {
                anomalies.graph.connect(.writeWrite, from: [writer], to: targets)
            }
            anomalies.graph.connect(
                .readWrite, from: readers[version].map { $0.transaction }, to: targets)
        }
        let nilReaders = GroupedLists(nilReads, count: log.keys.values.count) { $0.key }
        let versions = log.versionsOfKeys
        for key in 0..<Int32(log.keys.values.count) where !nilReaders[key].isEmpty {
            let readers = nilReaders[key].map { $0.transaction }
            anomalies.graph.connect(.readWrite, from: readers, to: writes(of: versions[key]))
        }
    }

    private func writes(of versions: [Int32]) -> [(transaction: Int32, version: Int32)] {
        versions.compactMap { version in writer(of: version).map { ($0, version) } }
    }
}
