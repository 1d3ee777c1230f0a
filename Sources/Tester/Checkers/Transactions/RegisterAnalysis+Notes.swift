import Text

extension RegisterAnalysis {
    /// Notes reads of values that no transaction wrote (garbage reads).
    mutating func noteGarbageReads() {
        let garbageReads = reads.filter { writers[Int($0.version)] < 0 }
        guard let first = garbageReads.first?.version else { return }
        let example = "\(log.valueText(of: first)) from key \(log.keyName(first))"
        let isZero = garbageReads.allSatisfy { log.integer(of: $0.version) == 0 }
        let advice = isZero ? " The value of a missing key is null." : ""
        anomalies.defect = "a read returned a value that nobody wrote"
        anomalies.notes.append(
            "\(garbageReads.count.withNoun("read")) returned a value that nobody "
                + "wrote, such as \(example).\(advice) Maelstrom lets it pass.")
    }

    /// Notes two transactions whose writes were interleaved (G0).
    ///
    /// Both wrote the same two keys, and had completed before a third transaction read one key from
    /// each. Whichever came last, one of its writes is missing. Maelstrom overlooks this, because
    /// it orders versions only by transactions that read and write a key.
    mutating func noteMixedWrites() {
        let readsOfTransactions = GroupedLists(reads, count: log.transactions.count) {
            $0.transaction
        }
        for reader in log.transactions.indices.map(Int32.init) {
            // In a long transaction, checking the first reads is enough.
            let seen = readsOfTransactions[reader].prefix(8).map { $0.version }
            for left in seen {
                for right in seen where left < right && isMixture(left, right, readBy: reader) {
                    return noteMixture(left, right, readBy: reader)
                }
            }
        }
    }

    private func isMixture(_ left: Int32, _ right: Int32, readBy reader: Int32) -> Bool {
        guard let first = writer(of: left), let second = writer(of: right), first != second else {
            return false
        }
        return hasWritten(first, toKeyOf: right, before: reader)
            && hasWritten(second, toKeyOf: left, before: reader)
    }

    private func hasWritten(_ writer: Int32, toKeyOf version: Int32, before reader: Int32) -> Bool {
        let key = log.key(of: version)
        let transaction = log.transactions[Int(writer)]
        let begin = log.transactions[Int(reader)].begin
        guard let end = transaction.end, end.index < begin.index else { return false }
        return log.steps[transaction.steps].contains { !$0.isRead && $0.key == key }
    }

    private mutating func noteMixture(_ left: Int32, _ right: Int32, readBy reader: Int32) {
        let transaction = log.transactions[Int(reader)]
        let values = [left, right].map { "\(log.valueText(of: $0)) from key \(log.keyName($0))" }
        anomalies.notes.append(
            "The writes of two transactions seem to be interleaved (G0): at "
                + "\(transaction.begin.text), process \(transaction.process) read "
                + "\(values.joined(separator: " and ")), though each of the two had written both "
                + "keys. Apply a transaction's writes atomically. Maelstrom does not see it here, "
                + "but does with txn-list-append.")
    }
}
