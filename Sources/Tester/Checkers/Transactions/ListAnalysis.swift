/// Analyses transactions that read lists and append to them, by Maelstrom's rules for
/// `txn-list-append`.
///
/// The longest list read from a key gives the key's version order.
struct ListAnalysis {
    /// A list that a successful transaction read; empty for null.
    struct Read {
        let key: Int32
        let transaction: Int32
        let elements: Range<Int>
    }

    private let log: TransactionLog
    private(set) var anomalies: TransactionAnomalies

    /// The transaction that appended each element, and the index of that step.
    private var writers: [(transaction: Int32, step: Int32)]
    /// True for each element whose transaction later appended to the same key again.
    private var areIntermediate: [Bool]
    private var reads: [Read] = []

    init(_ log: TransactionLog) {
        self.log = log
        anomalies = TransactionAnomalies(log, hasRegisters: false)
        writers = Array(repeating: (-1, -1), count: log.versions.count)
        areIntermediate = Array(repeating: false, count: log.versions.count)
        guard anomalies.obstacle == nil else { return }
        findWriters()
        guard anomalies.obstacle == nil else { return }
        readTransactions()
        guard anomalies.obstacle == nil else { return }
        orderKeys()
    }

    private mutating func findWriters() {
        var last = [Int32](repeating: -1, count: log.keys.values.count)
        for (index, transaction) in log.transactions.enumerated() {
            for position in transaction.steps where !log.steps[position].isRead {
                let step = log.steps[position]
                let previous = last[Int(step.key)]
                if previous >= 0, writers[Int(previous)].transaction == index {
                    areIntermediate[Int(previous)] = true
                }
                last[Int(step.key)] = step.version
                if let previous = appender(of: step.version) {
                    // An element of a failed transaction may be appended again.
                    guard transaction.mayHaveCommitted else { continue }
                    if log.transactions[Int(previous)].mayHaveCommitted {
                        anomalies.obstacle = log.duplicateWriteReason(of: step.version)
                    }
                }
                writers[Int(step.version)] = (Int32(index), Int32(position))
            }
        }
    }

    private func appender(of element: Int32) -> Int32? {
        let writer = writers[Int(element)].transaction
        return writer >= 0 ? writer : nil
    }

    // MARK: Within transactions

    /// A transaction's knowledge of a key's list.
    private struct ListState {
        /// The whole list as the transaction must see it next; nil if others may have changed it.
        var expected: [Int32]?
        /// The elements that the transaction appended to an unknown list.
        var appended: [Int32] = []
        var wasNull = false
        /// The list of the first read; nil before it.
        var firstRead: ArraySlice<Int32>?
        var hasUpdated = false

        mutating func append(_ element: Int32) {
            if wasNull, expected == nil { expected = [] }
            if expected == nil { appended.append(element) } else { expected?.append(element) }
        }
    }

    private struct Update: Hashable {
        let key: Int32
        let list: ArraySlice<Int32>
    }

    private mutating func readTransactions() {
        var states: [Int32: ListState] = [:]
        var updates: [Update: Int32] = [:]
        for (index, transaction) in log.transactions.enumerated() where transaction.outcome == .ok {
            states.removeAll(keepingCapacity: true)
            for position in transaction.steps {
                let step = log.steps[position]
                var state = states.removeValue(forKey: step.key) ?? ListState()
                if step.isRead {
                    check(step, at: position, in: Int32(index))
                    read(step, &state, by: Int32(index))
                } else {
                    if let list = state.firstRead, !state.hasUpdated {
                        state.hasUpdated = true
                        let update = Update(key: step.key, list: list)
                        if let previous = updates.updateValue(Int32(index), forKey: update) {
                            anomalies.addLostUpdate(
                                of: log.text(of: list), key: step.key, in: [previous, Int32(index)])
                        }
                    }
                    state.append(step.version)
                }
                states[step.key] = state
            }
        }
    }

    private mutating func read(
        _ step: TransactionLog.Step, _ state: inout ListState, by reader: Int32
    ) {
        let range = step.elements ?? 0..<0
        let list = log.elements[range]
        let isExpected =
            state.expected.map { list.elementsEqual($0) }
            ?? list.suffix(state.appended.count).elementsEqual(state.appended)
        if !isExpected { anomalies.addInternalAnomaly(step, in: reader) }
        if state.wasNull, state.expected == nil, !list.isEmpty {
            anomalies.noteNullThenValue(log.text(of: list), of: step, by: reader)
        }
        state.expected = step.elements == nil ? nil : Array(list)
        state.wasNull = step.elements == nil
        state.appended = []
        if state.firstRead == nil { state.firstRead = list }
        reads.append(Read(key: step.key, transaction: reader, elements: range))
    }

    /// Checks the elements of one read, independently of other reads.
    private mutating func check(_ step: TransactionLog.Step, at position: Int, in reader: Int32) {
        guard let range = step.elements, let last = log.elements[range].last else { return }
        for element in log.elements[range] {
            guard let writer = appender(of: element) else { continue }
            if log.transactions[Int(writer)].outcome == .failed {
                anomalies.addAbortedRead(of: element, from: writer, by: reader)
            }
            if writer == reader, writers[Int(element)].step > position {
                anomalies.add(
                    "future-read",
                    "a transaction read a value before it wrote it: \(log.keyAndValue(element))",
                    key: step.key, in: [reader])
            }
        }
        if Set(log.elements[range]).count < range.count {
            anomalies.add(
                "duplicate-elements",
                "a list has an element twice: key \(log.name(ofKey: step.key))",
                key: step.key, in: [reader])
        }
        if let writer = appender(of: last), writer != reader, areIntermediate[Int(last)] {
            anomalies.addIntermediateRead(of: last, from: writer, by: reader)
        }
    }

    // MARK: Between transactions

    private mutating func orderKeys() {
        let keyCount = log.keys.values.count
        let readsOfKeys = GroupedLists(reads, count: keyCount) { $0.key }
        let versions = log.versionsOfKeys
        for key in 0..<Int32(keyCount) {
            let reads = readsOfKeys[key]
            let appended = versions[key].filter { appender(of: $0) != nil }
            let order = order(of: appended, reads)
            checkOrder(order)
            addEdges(order, appended, reads)
        }
    }

    /// Returns the longest list that was read. A key that was never read has an order only if it
    /// has a single element.
    private mutating func order(of appended: [Int32], _ reads: [Read]) -> ArraySlice<Int32> {
        guard let longest = longest(of: reads) else {
            let isOnly = appended.count == 1 && writer(of: appended[0]) != nil
            return isOnly ? appended[...] : []
        }
        let order = log.elements[longest.elements]
        if anomalies.obstacle == nil, let garbage = order.first(where: { appender(of: $0) == nil })
        {
            anomalies.obstacle =
                "a read of key \(log.keyName(garbage)) shows \(log.valueText(of: garbage)), which "
                + "nobody appended"
        }
        for read in reads where !order.starts(with: log.elements[read.elements]) {
            anomalies.addIncompatibleOrder(longest, read)
        }
        return order
    }

    /// Returns the read with the longest list, breaking ties as Maelstrom does; nil if all reads
    /// are empty.
    private func longest(of reads: [Read]) -> Read? {
        let length = reads.reduce(0) { max($0, $1.elements.count) }
        guard length > 0 else { return nil }
        let longest = reads.filter { $0.elements.count == length }
        let list = log.elements[longest[0].elements]
        if longest.allSatisfy({ log.elements[$0.elements] == list }) { return longest[0] }
        return longest.max { order(of: $0) < order(of: $1) }
    }

    private func order(of read: Read) -> ClojureHashOrder {
        ClojureHashOrder(log.elements[read.elements].map { log.integer(of: $0) ?? 0 })
    }

    private mutating func checkOrder(_ order: ArraySlice<Int32>) {
        var aborted: Int32?
        for element in order {
            guard let writer = appender(of: element) else { continue }
            let outcome = log.transactions[Int(writer)].outcome
            if outcome == .failed {
                aborted = element
            } else if let aborted, outcome == .ok {
                anomalies.add(
                    "dirty-update",
                    "a transaction built on a value of a failed one: \(log.keyAndValue(element)) "
                        + "follows \(log.valueText(of: aborted))",
                    key: log.key(of: element), in: [writers[Int(aborted)].transaction, writer])
            }
        }
    }

    /// Returns the transaction that appended `element`; nil if it failed.
    private func writer(of element: Int32) -> Int32? {
        appender(of: element).flatMap { log.transactions[Int($0)].mayHaveCommitted ? $0 : nil }
    }

    private mutating func addEdges(
        _ order: ArraySlice<Int32>, _ appended: [Int32], _ reads: [Read]
    ) {
        let positions = Dictionary(zip(order, order.indices)) { _, last in last }
        // Elements that were never read come after all others.
        let unseen = appended.filter { positions[$0] == nil }.compactMap { element in
            writer(of: element).map { (transaction: $0, version: element) }
        }
        for (element, next) in zip(order, order.dropFirst())
        where positions[next] == positions[element, default: 0] + 1 {
            if let writer = writer(of: element), let successor = self.writer(of: next) {
                anomalies.graph.add(.writeWrite, from: writer, to: successor, version: next)
            }
        }
        if let last = order.last.flatMap({ writer(of: $0) }) {
            anomalies.graph.connect(.writeWrite, from: [last], to: unseen)
        }
        var complete: [Int32] = []
        for read in reads {
            let last = log.elements[read.elements].last
            if let last, let writer = writer(of: last) {
                anomalies.graph.add(.writeRead, from: writer, to: read.transaction, version: last)
            }
            // A list whose last element is not in the version order has no anti-dependency.
            guard let position = last.map({ positions[$0] }) ?? order.startIndex - 1 else {
                continue
            }
            guard position + 1 < order.endIndex else {
                complete.append(read.transaction)
                continue
            }
            let next = order[position + 1]
            if let writer = writer(of: next) {
                anomalies.graph.add(.readWrite, from: read.transaction, to: writer, version: next)
            }
        }
        anomalies.graph.connect(.readWrite, from: complete, to: unseen)
    }
}
