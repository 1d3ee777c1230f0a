/// Analyses transactions that read lists and append to them, by Maelstrom's rules for
/// `txn-list-append`.
///
/// The longest list read from a key gives the key's *version order*. If a read returned `[3, 4]`,
/// the transaction that appended 3 precedes the one that appended 4, and so does a transaction that
/// read only `[3]`. The analysis has three passes:
///
/// 1. Find the transaction that appended each element.
/// 2. Replay each successful transaction, and check its reads.
/// 3. Order the elements of each key, and add the dependencies to `anomalies.graph`.
///
/// Each element is a version of the `TransactionLog`, so `step.version` is the element that a step
/// appended.
struct ListAnalysis {
    /// A list that a successful transaction read; empty for null.
    struct Read {
        let key: Int32
        let transaction: Int32
        /// The range of the list in the log's `elements`.
        let elements: Range<Int>
    }

    /// The place where an element was appended; both numbers are -1 if it never was.
    private struct Append {
        var transaction: Int32 = -1
        /// The index in the log's `steps`.
        var stepIndex: Int32 = -1
    }

    private let log: TransactionLog
    private(set) var anomalies: TransactionAnomalies

    /// The append of each element.
    private var appends: [Append]
    /// True for each element whose transaction later appended to the same key again.
    private var areIntermediate: [Bool]
    private var reads: [Read] = []

    init(_ log: TransactionLog) {
        self.log = log
        anomalies = TransactionAnomalies(log, hasRegisters: false)
        appends = Array(repeating: Append(), count: log.versions.count)
        areIntermediate = Array(repeating: false, count: log.versions.count)
        guard anomalies.obstacle == nil else { return }

        findAppends()
        guard anomalies.obstacle == nil else { return }

        replayTransactions()
        orderElementsOfKeys()
    }

    // MARK: Appends

    private mutating func findAppends() {
        let noElement = TransactionLog.nilVersion
        var latestElementOfKey = [Int32](repeating: noElement, count: log.keyCount)
        for (number, transaction) in log.transactions.enumerated() {
            for stepIndex in transaction.steps where !log.steps[stepIndex].isRead {
                let step = log.steps[stepIndex]

                // In `[["append", 1, 3], ["append", 1, 4]]`, the second step makes 3 intermediate.
                let previous = latestElementOfKey[Int(step.key)]
                if previous != noElement,
                    appends[Int(previous)].transaction == number
                {
                    areIntermediate[Int(previous)] = true
                }
                latestElementOfKey[Int(step.key)] = step.version

                // The element may have been appended before. Then:
                // - If this transaction failed, the earlier one stays the appender.
                // - If only the earlier one failed, this one replaces it.
                // - If neither failed, the history cannot be judged.
                if let earlierAppender = appender(of: step.version) {
                    guard transaction.mayHaveCommitted else { continue }
                    if log[transaction: earlierAppender].mayHaveCommitted {
                        anomalies.obstacle = log.duplicateWriteReason(of: step.version)
                    }
                }
                appends[Int(step.version)] = Append(
                    transaction: Int32(number), stepIndex: Int32(stepIndex))
            }
        }
    }

    private func appender(of element: Int32) -> Int32? {
        let transaction = appends[Int(element)].transaction
        return transaction >= 0 ? transaction : nil
    }

    private func appenderUnlessFailed(of element: Int32) -> Int32? {
        guard let transaction = appender(of: element) else { return nil }
        return log[transaction: transaction].mayHaveCommitted ? transaction : nil
    }

    // MARK: Within transactions

    /// A list that a transaction read and then appended to. Two transactions that do so with the
    /// same list are a lost update.
    private struct Update: Hashable {
        let key: Int32
        let list: ArraySlice<Int32>
    }

    private mutating func replayTransactions() {
        var states: [Int32: ListState] = [:]
        // The latest transaction that made each update.
        var updaters: [Update: Int32] = [:]
        for (index, transaction) in log.transactions.enumerated() where transaction.outcome == .ok {
            let number = Int32(index)
            states.removeAll(keepingCapacity: true)

            for stepIndex in transaction.steps {
                let step = log.steps[stepIndex]
                // With the state out of the dictionary, its lists grow in place.
                var state = states.removeValue(forKey: step.key) ?? ListState()
                if step.isRead {
                    checkElements(of: step, at: stepIndex, readBy: number)
                    replayRead(step, by: number, &state)
                } else {
                    replayAppend(step, by: number, &state, &updaters)
                }
                states[step.key] = state
            }
        }
    }

    /// Checks a read against the earlier steps of its own transaction, and adds it to `reads`.
    private mutating func replayRead(
        _ step: TransactionLog.Step, by reader: Int32, _ state: inout ListState
    ) {
        let isNull = step.listRange == nil
        let range = step.listRange ?? 0..<0
        let list = log.elements[range]
        if !state.agrees(with: list) { anomalies.addInternalAnomaly(step, in: reader) }
        // Reading null and then `[3]` is no anomaly for Maelstrom, so it only gets a note.
        if state.isAfterNullRead, !list.isEmpty {
            anomalies.noteNullThenValue(log.text(of: list), of: step, by: reader)
        }

        state.recordRead(of: list, isNull: isNull)
        reads.append(Read(key: step.key, transaction: reader, elements: range))
    }

    /// Replays an append. The first append after a read is an `Update`, which is lost if `updaters`
    /// already has a transaction for it.
    private mutating func replayAppend(
        _ step: TransactionLog.Step, by writer: Int32, _ state: inout ListState,
        _ updaters: inout [Update: Int32]
    ) {
        if let list = state.beginUpdate() {
            if let rival = updaters.updateValue(writer, forKey: Update(key: step.key, list: list)) {
                anomalies.addLostUpdate(of: log.text(of: list), key: step.key, in: [rival, writer])
            }
        }
        state.recordAppend(of: step.version)
    }

    /// Checks the elements of one read, independently of other reads. It reports:
    ///
    /// - an element from a failed transaction (an aborted read, G1a);
    /// - an element that the reader itself appends only later (a future read);
    /// - an element that occurs twice;
    /// - an intermediate last element (G1b), as in `[3]` if another transaction appended 3 and 4.
    private mutating func checkElements(
        of step: TransactionLog.Step, at stepIndex: Int, readBy reader: Int32
    ) {
        guard let range = step.listRange, let last = log.elements[range].last else { return }

        for element in log.elements[range] {
            guard let writer = appender(of: element) else { continue }
            if log[transaction: writer].outcome == .failed {
                anomalies.addAbortedRead(of: element, from: writer, by: reader)
            }
            if writer == reader, appends[Int(element)].stepIndex > stepIndex {
                anomalies.add(
                    "future-read",
                    "a transaction read a value before it wrote it: \(log.keyAndValue(of: element))",
                    key: step.key, in: [reader])
            }
        }

        let hasDuplicates = Set(log.elements[range]).count < range.count
        if hasDuplicates {
            anomalies.add(
                "duplicate-elements",
                "a list has an element twice: key \(log.name(ofKey: step.key))",
                key: step.key, in: [reader])
        }

        if let writer = appender(of: last), writer != reader, areIntermediate[Int(last)] {
            anomalies.addIntermediateRead(of: last, from: writer, by: reader)
        }
    }

    // MARK: The version order

    private mutating func orderElementsOfKeys() {
        let readsOfKeys = GroupedLists(reads, count: log.keyCount) { $0.key }
        let elementsOfKeys = log.versionsOfKeys
        for key in 0..<Int32(log.keyCount) {
            let reads = readsOfKeys[key]
            let appended = elementsOfKeys[key].filter { appender(of: $0) != nil }

            let order: ArraySlice<Int32>
            if let longest = longestRead(among: reads) {
                order = log.elements[longest.elements]
                checkThatAllWereAppended(order)
                for read in reads where !order.starts(with: log.elements[read.elements]) {
                    anomalies.addIncompatibleOrder(longest, read)
                }
            } else {
                // No read shows an element, so the order is known only if there is just one.
                let hasSingleElement =
                    appended.count == 1 && appenderUnlessFailed(of: appended[0]) != nil
                order = hasSingleElement ? appended[...] : []
            }

            checkForDirtyUpdates(in: order)
            addDependencies(of: order, appended: appended, reads: reads)
        }
    }

    /// Returns the read with the longest list, breaking ties as Maelstrom does; nil if all reads
    /// are empty.
    private func longestRead(among reads: [Read]) -> Read? {
        let maxLength = reads.reduce(0) { max($0, $1.elements.count) }
        guard maxLength > 0 else { return nil }

        let longest = reads.filter { $0.elements.count == maxLength }
        let firstList = log.elements[longest[0].elements]
        if longest.allSatisfy({ log.elements[$0.elements] == firstList }) { return longest[0] }
        return longest.max { tieBreaker(of: $0) < tieBreaker(of: $1) }
    }

    /// Returns the place of a list in a Clojure hash set, of which Maelstrom takes the last member.
    /// An element that is not an integer counts as 0.
    private func tieBreaker(of read: Read) -> ClojureHashOrder {
        ClojureHashOrder(log.elements[read.elements].map { log.integer(of: $0) ?? 0 })
    }

    /// Gives up on the history if `order` has an element that nobody appended. An earlier reason
    /// for giving up is kept.
    private mutating func checkThatAllWereAppended(_ order: ArraySlice<Int32>) {
        guard anomalies.obstacle == nil else { return }
        guard let garbage = order.first(where: { appender(of: $0) == nil }) else { return }

        anomalies.obstacle =
            "a read of key \(log.keyName(of: garbage)) shows \(log.valueText(of: garbage)), which "
            + "nobody appended"
    }

    /// Reports each element of a successful transaction that follows one of a failed transaction.
    private mutating func checkForDirtyUpdates(in order: ArraySlice<Int32>) {
        var latestAborted: Int32?
        for element in order {
            guard let writer = appender(of: element) else { continue }

            let outcome = log[transaction: writer].outcome
            if outcome == .failed {
                latestAborted = element
            } else if let aborted = latestAborted, outcome == .ok {
                anomalies.add(
                    "dirty-update",
                    "a transaction built on a value of a failed one: \(log.keyAndValue(of: element)) "
                        + "follows \(log.valueText(of: aborted))",
                    key: log.key(of: element), in: [appends[Int(aborted)].transaction, writer])
            }
        }
    }

    // MARK: Dependencies

    /// The version order of one key.
    private struct ElementOrder {
        let elements: ArraySlice<Int32>
        /// The index of each element in the slice `elements`, which need not count from 0; the last
        /// index if it occurs twice.
        let positions: [Int32: Int]
        /// The appends of elements that are not in `elements`, and so come after all of them.
        let unseenWrites: [TransactionLog.Write]
    }

    /// Adds the dependencies that follow from one key, whose version order is `elements`.
    /// `appended` has every element that was appended to the key, whether or not it was read.
    ///
    /// The order `[3, 4]` gives these edges. A report names an edge's `version` to explain it.
    ///
    ///     kind         from                  to                    version
    ///     writeWrite   the appender of 3     the appender of 4     4
    ///     writeRead    the appender of 3     a reader of [3]       3
    ///     readWrite    a reader of [3]       the appender of 4     4
    private mutating func addDependencies(
        of elements: ArraySlice<Int32>, appended: [Int32], reads: [Read]
    ) {
        let positions = Dictionary(zip(elements, elements.indices)) { _, last in last }
        var unseenWrites: [TransactionLog.Write] = []
        for element in appended {
            let isUnseen = positions[element] == nil
            guard isUnseen, let writer = appenderUnlessFailed(of: element) else { continue }
            unseenWrites.append((transaction: writer, version: element))
        }

        let order = ElementOrder(
            elements: elements, positions: positions, unseenWrites: unseenWrites)
        addWriteDependencies(in: order)
        addReadDependencies(of: reads, in: order)
    }

    /// Orders the appender of each element before the appender of the next, and the last appender
    /// before the unseen writes.
    private mutating func addWriteDependencies(in order: ElementOrder) {
        for (element, next) in zip(order.elements, order.elements.dropFirst()) {
            // An element that occurs twice counts only at its last position. In `[1, 2, 1]`, the
            // pair (2, 1) is adjacent, and the pair (1, 2) is not.
            let areAdjacent = order.positions[next] == order.positions[element, default: 0] + 1
            guard areAdjacent, let writer = appenderUnlessFailed(of: element),
                let nextWriter = appenderUnlessFailed(of: next)
            else { continue }
            anomalies.graph.add(.writeWrite, from: writer, to: nextWriter, version: next)
        }

        if let last = order.elements.last, let lastWriter = appenderUnlessFailed(of: last) {
            anomalies.graph.connect(.writeWrite, from: [lastWriter], to: order.unseenWrites)
        }
    }

    /// Orders each reader after the appender of its last element, and before the appender of the
    /// first element that it missed. A reader of the whole order missed only the unseen writes.
    private mutating func addReadDependencies(of reads: [Read], in order: ElementOrder) {
        var readersOfWholeOrder: [Int32] = []
        for read in reads {
            let reader = read.transaction

            // A reader of an empty list missed the very first element.
            var firstMissedPosition = order.elements.startIndex
            if let last = log.elements[read.elements].last {
                if let writer = appenderUnlessFailed(of: last) {
                    anomalies.graph.add(.writeRead, from: writer, to: reader, version: last)
                }
                // If the last element is not in the version order, its successor is unknown.
                guard let position = order.positions[last] else { continue }
                firstMissedPosition = position + 1
            }

            guard firstMissedPosition < order.elements.endIndex else {
                readersOfWholeOrder.append(reader)
                continue
            }
            let missed = order.elements[firstMissedPosition]
            if let writer = appenderUnlessFailed(of: missed) {
                anomalies.graph.add(.readWrite, from: reader, to: writer, version: missed)
            }
        }
        anomalies.graph.connect(.readWrite, from: readersOfWholeOrder, to: order.unseenWrites)
    }
}
