/// Analyses transactions that read and write registers, by Maelstrom's rules for
/// `txn-rw-register`.
///
/// Before its first write, a key has the *nil version*, which clients read as null. The order of
/// versions is only partly known: the nil version precedes all others, and a value that a
/// transaction read precedes the value that it then wrote. For example, the steps
/// `[["r", 1, 3], ["w", 1, 4]]` put 3 before 4. A `KeyOrder` may order more versions.
///
/// The analysis has three passes:
///
/// 1. Find the transaction that wrote each version.
/// 2. Replay each successful transaction, check its reads, and collect the version order.
/// 3. Add the dependencies between transactions to `anomalies.graph`.
///
/// An *external* read is a transaction's first read of a key that it has not yet written. It shows
/// the work of other transactions, so only its version creates dependencies.
///
/// Transactions, keys and versions are the numbers of `TransactionLog`. `RegisterAnalysis+Keys`
/// finds violations of the `KeyOrder`, and `RegisterAnalysis+Notes` the mistakes that Maelstrom
/// lets pass.
struct RegisterAnalysis {
    /// An external read that returned a value. If the transaction reads that value again, the
    /// repetition counts too.
    struct ValueRead {
        let version: Int32
        let transaction: Int32
    }

    /// The same as `ValueRead`, for the nil version.
    private struct NilRead {
        let key: Int32
        let transaction: Int32
    }

    /// An edge of the version order, from a version to a later version.
    struct VersionEdge {
        let from: Int32
        let to: Int32
    }

    /// The entry in `writers` for a version that nobody wrote.
    static var noWriter: Int32 { -1 }

    let log: TransactionLog
    private(set) var anomalies: TransactionAnomalies

    /// The transaction that wrote each version, or `noWriter`.
    private(set) var writers: [Int32]
    /// True for each *final* version: one that its own transaction did not overwrite.
    private var areFinal: [Bool]
    private(set) var reads: [ValueRead] = []
    private var nilReads: [NilRead] = []
    private(set) var versionEdges: [VersionEdge] = []
    /// The clearest violation of the assumed `KeyOrder`; nil if there is none.
    private(set) var backwardEdge: VersionOrder.ObservedEdge?

    init(_ log: TransactionLog, _ order: KeyOrder) {
        self.log = log
        anomalies = TransactionAnomalies(log, hasRegisters: true)
        writers = Array(repeating: Self.noWriter, count: log.versions.count)
        areFinal = Array(repeating: false, count: log.versions.count)
        guard anomalies.obstacle == nil else { return }

        findWriters()
        guard anomalies.obstacle == nil else { return }

        replayTransactions()
        dropCyclicVersionOrders()
        addVersionEdges(impliedBy: order)

        addWriteReadDependencies()
        addDependenciesOfVersionEdges()
        addDependenciesOfNilReads()

        if let note = garbageReadsNote {
            anomalies.defect = "a read returned a value that nobody wrote"
            anomalies.notes.append(note)
        }
        if let note = interleavedWritesNote { anomalies.notes.append(note) }
    }

    // MARK: Writers

    /// Fills `writers` and `areFinal`. The analysis gives up if two writes that may have committed
    /// made the same version.
    private mutating func findWriters() {
        var latestVersionOfKey = [Int32](repeating: TransactionLog.nilVersion, count: log.keyCount)
        for (number, transaction) in log.transactions.enumerated() {
            let writes = log.steps[transaction.steps].filter { !$0.isRead }
            for write in writes {
                latestVersionOfKey[Int(write.key)] = write.version

                // The version may have been written before. Then:
                // - If the earlier writer failed, this transaction replaces it.
                // - If only this transaction failed, the earlier one stays the writer.
                // - If neither failed, the history cannot be judged.
                let earlierWriter = writers[Int(write.version)]
                if earlierWriter != Self.noWriter, log[transaction: earlierWriter].mayHaveCommitted
                {
                    guard transaction.mayHaveCommitted else { continue }
                    anomalies.obstacle = log.duplicateWriteReason(of: write.version)
                }
                writers[Int(write.version)] = Int32(number)
            }

            // In `[["w", 1, 3], ["w", 1, 4]]`, only 4 is final.
            for write in writes {
                let finalVersion = latestVersionOfKey[Int(write.key)]
                areFinal[Int(finalVersion)] = true
            }
        }
    }

    /// Returns the transaction that wrote `version`; nil unless that transaction succeeded and the
    /// version is final.
    func successfulWriter(of version: Int32) -> Int32? {
        let writer = writers[Int(version)]
        guard writer != Self.noWriter, areFinal[Int(version)] else { return nil }
        return log[transaction: writer].outcome == .ok ? writer : nil
    }

    // MARK: Within transactions

    /// A transaction's knowledge of a key, after some of its steps. In the table, a dash is an
    /// empty optional, and `null` is the nil version:
    ///
    ///     steps so far          expected   firstRead   externalRead
    ///     read 3                3          3           3
    ///     read 3, write 4       4          3           3
    ///     write 4, read 4       4          4           –
    ///     read null             –          null        null
    ///     read null, write 4    4          null        null
    ///
    /// Nothing is expected after `read null`: if a transaction begins by reading the nil version,
    /// Maelstrom lets any value follow.
    private struct KeyState {
        /// The version that the transaction must see next; nil if it may see any.
        private(set) var expected: Int32?
        /// The version of the first read, even if it follows a write. It serves to find a *lost
        /// update*: two transactions that both read one version, and then both write its key.
        private(set) var firstRead: Int32?
        /// The version of the external read, from which the dependencies are derived.
        private(set) var externalRead: Int32?
        private var hasWritten = false
        /// True if a write has followed the first read.
        var hasUpdated = false

        /// True if all steps so far are reads of the nil version, as in the row `read null`.
        var hasOnlyReadNil: Bool { firstRead == TransactionLog.nilVersion && expected == nil }

        mutating func record(read: TransactionLog.Step) {
            if firstRead == nil { firstRead = read.version }
            if externalRead == nil, !hasWritten { externalRead = read.version }

            // The next read must agree with this one, except in the row `read null`.
            let isNilRead = !read.hasVersion
            let staysUnconstrained = isNilRead && expected == nil
            if !staysUnconstrained { expected = read.version }
        }

        mutating func record(write: TransactionLog.Step) {
            hasWritten = true
            expected = write.version
        }
    }

    private mutating func replayTransactions() {
        var states: [Int32: KeyState] = [:]
        // For each version, the latest transaction that read it and then overwrote it. The nil
        // version has an entry for each key, under a negative number.
        var updaters: [Int64: Int32] = [:]
        for (index, transaction) in log.transactions.enumerated() where transaction.outcome == .ok {
            let number = Int32(index)
            states.removeAll(keepingCapacity: true)

            for step in log.steps[transaction.steps] {
                var state = states[step.key] ?? KeyState()
                if step.isRead {
                    check(read: step, by: number, against: state)
                    state.record(read: step)
                } else {
                    // Only the first write after the first read counts as an update of that read.
                    if let replaced = state.firstRead, !state.hasUpdated {
                        state.hasUpdated = true
                        recordUpdate(of: replaced, key: step.key, by: number, in: &updaters)
                    }
                    state.record(write: step)
                }
                states[step.key] = state
            }

            collectReadsAndVersionEdges(of: number, finalStates: states)
        }
    }

    /// Checks a read for three anomalies, listed with their standard names:
    ///
    /// - internal: the read contradicts an earlier step of its own transaction;
    /// - G1a: the value comes from a failed transaction;
    /// - G1b: the value comes from another transaction, which then overwrote it.
    private mutating func check(
        read: TransactionLog.Step, by reader: Int32, against state: KeyState
    ) {
        if let expected = state.expected, expected != read.version {
            anomalies.addInternalAnomaly(read, in: reader)
        }
        // The nil version has no writer to check.
        guard read.hasVersion else { return }

        // Reading null and then 3 is no anomaly for Maelstrom, so it only gets a note.
        if state.hasOnlyReadNil {
            anomalies.noteNullThenValue(log.valueText(of: read.version), of: read, by: reader)
        }

        let writer = writers[Int(read.version)]
        guard writer != Self.noWriter else { return }
        if log[transaction: writer].outcome == .failed {
            anomalies.addAbortedRead(of: read.version, from: writer, by: reader)
        }
        if writer != reader, !areFinal[Int(read.version)] {
            anomalies.addIntermediateRead(of: read.version, from: writer, by: reader)
        }
    }

    /// Records that a transaction read a version and then overwrote it. Two transactions that do so
    /// with the same version are a lost update.
    private mutating func recordUpdate(
        of version: Int32, key: Int32, by writer: Int32, in updaters: inout [Int64: Int32]
    ) {
        // All keys share one `nilVersion`. To tell them apart, key 0 gets -1, key 1 gets -2, etc.
        let versionID = version == TransactionLog.nilVersion ? -1 - Int64(key) : Int64(version)
        guard let rival = updaters.updateValue(writer, forKey: versionID) else { return }
        anomalies.addLostUpdate(of: log.valueText(of: version), key: key, in: [rival, writer])
    }

    /// Adds a transaction's external reads to `reads` and `nilReads`. Also orders each value that
    /// it read externally before the final version that it wrote to the same key.
    private mutating func collectReadsAndVersionEdges(
        of transaction: Int32, finalStates states: [Int32: KeyState]
    ) {
        for step in log.steps(of: transaction) {
            if step.isRead {
                // Only the external read and its repetitions count.
                guard states[step.key]?.externalRead == step.version else { continue }
                if step.hasVersion {
                    reads.append(ValueRead(version: step.version, transaction: transaction))
                } else {
                    nilReads.append(NilRead(key: step.key, transaction: transaction))
                }
            } else if areFinal[Int(step.version)] {
                // The nil version needs no edge: see `addDependenciesOfNilReads`.
                guard let seen = states[step.key]?.externalRead, seen != TransactionLog.nilVersion
                else { continue }
                versionEdges.append(VersionEdge(from: seen, to: step.version))
            }
        }
    }

    // MARK: The version order

    /// Returns a graph whose nodes are versions, in which to search for cycles.
    ///
    /// It reuses the edge type of the graph of transactions. All edges get the kind `writeWrite`,
    /// and no `version` as their label.
    func versionGraph(of versionEdges: [VersionEdge]) -> Adjacency {
        let edges = versionEdges.map {
            DependencyGraph.Edge(
                source: $0.from, target: $0.to, kind: .writeWrite,
                version: DependencyGraph.Edge.noVersion)
        }
        return Adjacency(nodeCount: log.versions.count, edges: edges)
    }

    /// Reports each key whose versions form a cycle, and removes all its version edges. For
    /// example, one transaction reads 3 and writes 4, and another reads 4 and writes 3.
    private mutating func dropCyclicVersionOrders() {
        // The edge 3 → 3 of `[["r", 1, 3], ["w", 1, 3]]` does not count as a cycle here.
        let graph = versionGraph(of: versionEdges.filter { $0.from != $0.to })
        let components = graph.components(.writeWrite)
        guard components.hasCycles else { return }

        var cyclicKeys: Set<Int32> = []
        for edge in graph.edges where components.containsBothEnds(edge) {
            let key = log.key(of: edge.source)
            guard cyclicKeys.insert(key).inserted else { continue }

            let writersOfEnds: Set = [writers[Int(edge.source)], writers[Int(edge.target)]]
            anomalies.add(
                "cyclic-versions",
                "the version order has a cycle: key \(log.name(ofKey: key))",
                key: key, in: writersOfEnds.subtracting([Self.noWriter]).sorted())
        }
        versionEdges.removeAll { cyclicKeys.contains(log.key(of: $0.from)) }
    }

    /// Adds the version edges that `order` implies. A key whose versions would form a cycle gets no
    /// such edges, and is reported as `cyclic-versions`.
    private mutating func addVersionEdges(impliedBy order: KeyOrder) {
        let observed = VersionOrder(log, order).edges
        guard !observed.isEmpty else { return }

        let backward = backwardEdges(among: observed)
        backwardEdge = backward.first

        var cyclicKeys: Set<Int32> = []
        for edge in backward {
            let key = log.key(of: edge.from)
            guard cyclicKeys.insert(key).inserted else { continue }
            anomalies.add(
                "cyclic-versions", log.summary(ofBackward: edge), key: key,
                in: [edge.earlierTransaction, edge.laterTransaction])
        }

        let consistent = observed.filter { !cyclicKeys.contains(log.key(of: $0.from)) }
        versionEdges += consistent.map { VersionEdge(from: $0.from, to: $0.to) }
    }

    // MARK: Dependencies

    private mutating func addWriteReadDependencies() {
        for read in reads {
            guard let writer = successfulWriter(of: read.version) else { continue }
            anomalies.graph.add(
                .writeRead, from: writer, to: read.transaction, version: read.version)
        }
    }

    /// Orders the writer and the readers of each version before the writers of its successors.
    private mutating func addDependenciesOfVersionEdges() {
        let readsOfVersions = GroupedLists(reads, count: log.versions.count) { $0.version }
        let edgesFromVersions = GroupedLists(versionEdges, count: log.versions.count) { $0.from }
        for version in 0..<Int32(log.versions.count) {
            let laterWrites = successfulWrites(of: edgesFromVersions[version].map { $0.to })
            guard !laterWrites.isEmpty else { continue }

            if let writer = successfulWriter(of: version) {
                anomalies.graph.connect(.writeWrite, from: [writer], to: laterWrites)
            }
            let readers = readsOfVersions[version].map { $0.transaction }
            anomalies.graph.connect(.readWrite, from: readers, to: laterWrites)
        }
    }

    /// Orders each reader of nil before all writers of the key, because nil precedes all values.
    private mutating func addDependenciesOfNilReads() {
        let nilReadsOfKeys = GroupedLists(nilReads, count: log.keyCount) { $0.key }
        let versionsOfKeys = log.versionsOfKeys
        for key in 0..<Int32(log.keyCount) where !nilReadsOfKeys[key].isEmpty {
            let readers = nilReadsOfKeys[key].map { $0.transaction }
            let writes = successfulWrites(of: versionsOfKeys[key])
            anomalies.graph.connect(.readWrite, from: readers, to: writes)
        }
    }

    private func successfulWrites(of versions: [Int32]) -> [TransactionLog.Write] {
        versions.compactMap { version in
            guard let writer = successfulWriter(of: version) else { return nil }
            return (transaction: writer, version: version)
        }
    }
}
