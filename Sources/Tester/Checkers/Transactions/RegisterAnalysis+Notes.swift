import Text

/// Mistakes that Maelstrom lets pass. They become notes, and leave the verdict as it is.
extension RegisterAnalysis {
    // MARK: Garbage reads

    /// A note on reads of values that no transaction wrote: `2 reads returned a value that nobody
    /// wrote, such as 7 from key 1. Maelstrom lets it pass.` Nil if there are none.
    var garbageReadsNote: String? {
        let garbageReads = reads.filter { writers[Int($0.version)] == Self.noWriter }
        guard let firstRead = garbageReads.first else { return nil }

        // A node may have answered 0 for keys that were never written.
        let areAllZero = garbageReads.allSatisfy { log.integer(of: $0.version) == 0 }
        let advice = areAllZero ? " The value of a missing key is null." : ""
        return "\(garbageReads.count.withNoun("read")) returned a value that nobody wrote, such as "
            + "\(valueFromKey(firstRead.version)).\(advice) Maelstrom lets it pass."
    }

    /// Returns `7 from key 1`.
    private func valueFromKey(_ version: Int32) -> String {
        "\(log.valueText(of: version)) from key \(log.keyName(of: version))"
    }

    // MARK: Interleaved writes

    /// Only this many reads of a transaction are checked, from its start.
    private static var maxCheckedReadCount: Int { 8 }

    /// A note on the first two transactions whose writes were interleaved (the anomaly G0); nil if
    /// there are none.
    ///
    /// Both wrote the same two keys, and had completed before a third transaction read one key from
    /// each. Whichever came last, one of its writes is missing. Maelstrom overlooks this, because
    /// it orders versions only by transactions that read and write a key.
    ///
    ///     [["w", 1, 10], ["w", 2, 11]]
    ///     [["w", 1, 20], ["w", 2, 21]]
    ///     [["r", 1, 10], ["r", 2, 21]]    key 1 from the first, but key 2 from the second
    var interleavedWritesNote: String? {
        let readsOfTransactions = GroupedLists(reads, count: log.transactions.count) {
            $0.transaction
        }
        for reader in 0..<Int32(log.transactions.count) {
            let seen = readsOfTransactions[reader].prefix(Self.maxCheckedReadCount).map {
                $0.version
            }
            for left in seen {
                for right in seen where left < right {
                    guard areInterleaved(left, right, readBy: reader) else { continue }
                    return interleavingNote(left, right, readBy: reader)
                }
            }
        }
        return nil
    }

    /// Returns true if two versions have different writers, each of which had also written to the
    /// other version's key before `reader` began.
    private func areInterleaved(_ left: Int32, _ right: Int32, readBy reader: Int32) -> Bool {
        guard let leftWriter = successfulWriter(of: left),
            let rightWriter = successfulWriter(of: right), leftWriter != rightWriter
        else { return false }

        return hasWritten(leftWriter, toKeyOf: right, before: reader)
            && hasWritten(rightWriter, toKeyOf: left, before: reader)
    }

    /// Returns true if `writer` wrote to the key of `version`, and completed before `reader` began.
    private func hasWritten(_ writer: Int32, toKeyOf version: Int32, before reader: Int32) -> Bool {
        let readerBegin = log[transaction: reader].begin
        guard let writerEnd = log[transaction: writer].end, writerEnd.index < readerBegin.index
        else { return false }

        let key = log.key(of: version)
        return log.steps(of: writer).contains { !$0.isRead && $0.key == key }
    }

    private func interleavingNote(_ left: Int32, _ right: Int32, readBy reader: Int32) -> String {
        let transaction = log[transaction: reader]
        return "The writes of two transactions seem to be interleaved (G0): at "
            + "\(transaction.begin.text), process \(transaction.process) read "
            + "\(valueFromKey(left)) and \(valueFromKey(right)), though each of the two had "
            + "written both keys. Apply a transaction's writes atomically. Maelstrom does not "
            + "see it here, but does with txn-list-append."
    }
}
