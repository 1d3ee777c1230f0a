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
/// A transaction is a list of *steps*, such as `[["r", 1, [3]], ["append", 1, 4]]`. Transactions,
/// keys and elements are `Int32` indices into the tables of `TransactionLog`. The log calls an
/// element a *version*, so `step.version` is the element that a step appended.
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

    let log: TransactionLog
    /// The result. Its `obstacle`, if it has one, is the reason why the history cannot be judged.
    var anomalies: TransactionAnomalies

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

    /// Fills `appends` and `areIntermediate`.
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

    /// Returns the transaction that appended `element`; nil if there is none.
    private func appender(of element: Int32) -> Int32? {
        let transaction = appends[Int(element)].transaction
        return transaction >= 0 ? transaction : nil
    }

    /// Returns the transaction that appended `element`; nil if there is none, or if it failed.
    func appenderUnlessFailed(of element: Int32) -> Int32? {
        guard let transaction = appender(of: element) else { return nil }
        return log[transaction: transaction].mayHaveCommitted ? transaction : nil
    }

    // MARK: Within transactions

    /// A transaction's knowledge of a key's list, after some of its steps.
    ///
    ///     steps so far            the next read must
    ///     append 3                end with 3
    ///     read [1], append 3      be [1, 3]
    ///     read null, append 3     be [3]
    private struct ListState {
        /// The whole list as the transaction must see it next; nil while the list is unknown.
        private var expectedList: [Int32]?
        /// The elements that the transaction appended to an unknown list.
        private var expectedSuffix: [Int32] = []
        /// True if the latest step was a read that returned null.
        private(set) var isAfterNullRead = false
        /// The list of the first read; nil before it.
        private(set) var firstRead: ArraySlice<Int32>?
        /// True if an append has followed the first read.
        var hasUpdated = false

        func agrees(with list: ArraySlice<Int32>) -> Bool {
            if let expectedList { return list.elementsEqual(expectedList) }
            return list.suffix(expectedSuffix.count).elementsEqual(expectedSuffix)
        }

        mutating func recordRead(of list: ArraySlice<Int32>, isNull: Bool) {
            // Maelstrom lets any list follow a read of null, unless an append comes between them.
            expectedList = isNull ? nil : Array(list)
            expectedSuffix = []
            isAfterNullRead = isNull
            if firstRead == nil { firstRead = list }
        }

        mutating func recordAppend(of element: Int32) {
            // An append after a read of null extends the empty list.
            if isAfterNullRead {
                expectedList = []
                isAfterNullRead = false
            }

            if expectedList == nil {
                expectedSuffix.append(element)
            } else {
                expectedList?.append(element)
            }
        }
    }

    /// A list that a transaction read and then appended to. Two transactions that do so with the
    /// same list are a lost update.
    private struct Update: Hashable {
        let key: Int32
        let list: ArraySlice<Int32>
    }

    /// Follows the steps of each successful transaction, to find wrong reads and lost updates, and
    /// to fill `reads`.
    private mutating func replayTransactions() {
        // The state of each key in the current transaction.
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
        if let list = state.firstRead, !state.hasUpdated {
            state.hasUpdated = true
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
    ///
    /// G1a and G1b are the standard names of these anomalies.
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

    /// Finds the version order of each key, checks the key's reads against it, and adds the
    /// dependencies that follow from it.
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
}
