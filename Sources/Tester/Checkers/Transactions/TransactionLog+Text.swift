/// The words for transactions in a report: evidence, parts of summaries, and notes.
extension TransactionLog {
    /// The most steps that one line shows.
    private static var maxShownStepCount: Int { 5 }
    /// The most elements that are shown from the end of a list.
    private static var maxShownElementCount: Int { 8 }
    /// The most elements that are shown from the place where two lists diverge.
    private static var maxShownDivergenceLength: Int { 6 }

    // MARK: Evidence

    /// Returns a line of evidence, at the time when the client saw the transaction's outcome.
    func evidence(in transaction: Int32, _ text: String) -> Evidence {
        let transaction = self[transaction: transaction]
        return Evidence(transaction.process, at: transaction.end ?? transaction.begin, text)
    }

    /// Returns a line with what a transaction did to a key: `read 3, then wrote 4 in key 1`.
    func accessEvidence(forKey key: Int32, in transaction: Int32) -> Evidence {
        let accesses = steps(of: transaction).filter { $0.key == key }
        var texts = accesses.prefix(Self.maxShownStepCount).map(text)
        if accesses.count > Self.maxShownStepCount { texts.append("…") }

        return evidence(
            in: transaction, texts.joined(separator: ", then ") + " in key \(name(ofKey: key))")
    }

    /// Returns a line on a contradiction within one transaction: a read, and the step on its key
    /// that it contradicts, as in `wrote 4, then read 3 in key 1`.
    func contradictionEvidence(_ read: Step, in transaction: Int32) -> Evidence {
        /// Returns true if `step` has the same value as `read`. Lists are compared by their ranges.
        func hasValueOfRead(_ step: Step) -> Bool {
            step.version == read.version && step.listRange == read.listRange
        }

        let accesses = steps(of: transaction).filter { $0.key == read.key }
        // The position of `read` is not known. Take the first read of its value that follows a step
        // with another value: in `wrote 4, read 4, read 3, read 3`, the pair `read 4, read 3`.
        for (previous, step) in zip(accesses, accesses.dropFirst()) {
            guard step.isRead, hasValueOfRead(step), !hasValueOfRead(previous) else { continue }
            return evidence(
                in: transaction,
                "\(text(of: previous)), then \(text(of: step)) in key \(name(ofKey: read.key))")
        }
        return accessEvidence(forKey: read.key, in: transaction)
    }

    /// Returns all accesses to a key, in the order in which clients saw their outcomes. A line is
    /// like `wrote 4 in key 1, outcome unknown`.
    func keyHistory(of key: Int32) -> [Evidence] {
        var lines: [Evidence] = []
        for transaction in 0..<Int32(transactions.count) {
            guard steps(of: transaction).contains(where: { $0.key == key }) else { continue }

            let ending =
                switch self[transaction: transaction].outcome {
                case .ok: ""
                case .failed: ", and failed"
                case .indeterminate, .open: ", outcome unknown"
                }
            let accesses = accessEvidence(forKey: key, in: transaction)
            lines.append(Evidence(accesses.process, at: accesses.moment, accesses.text + ending))
        }
        return lines.inHistoryOrder
    }

    /// Returns the evidence that two transactions read incompatible lists. Each list is shown from
    /// the last element that both share: `read [… 2 3] from key 1` and `read [… 2 4] from key 1`.
    func incompatibleOrderEvidence(
        _ first: ListAnalysis.Read, _ second: ListAnalysis.Read
    ) -> [Evidence] {
        let pairs = zip(elements[first.elements], elements[second.elements])
        let sharedCount = pairs.prefix { $0 == $1 }.count
        let skippedCount = max(0, sharedCount - 1)

        let lines = [first, second].map { read in
            let rest = elements[read.elements].dropFirst(skippedCount)
            var texts = rest.prefix(Self.maxShownDivergenceLength).map { valueText(of: $0) }
            if skippedCount > 0 { texts.insert("…", at: 0) }
            if rest.count > Self.maxShownDivergenceLength { texts.append("…") }

            return evidence(
                in: read.transaction,
                "read [\(texts.joined(separator: " "))] from key \(name(ofKey: read.key))")
        }
        return lines.inHistoryOrder
    }

    /// Returns the evidence that `writer` wrote a version and `reader` read it:
    /// `wrote 3, then 4 to key 1, and failed` and `read 3 from key 1`.
    func evidence(of version: Int32, from writer: Int32, readBy reader: Int32) -> [Evidence] {
        let key = key(of: version)
        let writes = steps(of: writer).filter { !$0.isRead && $0.key == key }
        let writtenValues = writes.map { valueText(of: $0.version) }.joined(separator: ", then ")
        let ending = self[transaction: writer].outcome == .failed ? ", and failed" : ""

        return [
            evidence(in: writer, "wrote \(writtenValues) to key \(name(ofKey: key))\(ending)"),
            evidence(in: reader, "read \(valueText(of: version)) from key \(name(ofKey: key))"),
        ]
    }

    /// Returns `wrote 4`, `read 3` or `read [3 4]`.
    private func text(of step: Step) -> String {
        if !step.isRead { return "wrote \(valueText(of: step.version))" }
        if let range = step.listRange { return "read \(text(of: elements[range]))" }
        return "read \(valueText(of: step.version))"
    }

    /// Returns `[3 4]`. Of a long list, only the end is shown, after `…`.
    func text(of list: ArraySlice<Int32>) -> String {
        var texts = list.suffix(Self.maxShownElementCount).map { valueText(of: $0) }
        if list.count > Self.maxShownElementCount { texts.insert("…", at: 0) }
        return "[\(texts.joined(separator: " "))]"
    }

    // MARK: Summaries

    /// Returns the name of the key of a version; `?` for `nilVersion`, which all keys share.
    func keyName(of version: Int32) -> String {
        version == Self.nilVersion ? "?" : name(ofKey: key(of: version))
    }

    /// Returns `key 1, value 3`.
    func keyAndValue(of version: Int32) -> String {
        "key \(keyName(of: version)), value \(valueText(of: version))"
    }

    /// Returns the reason why a history that writes a version twice cannot be judged. If any reply
    /// has other steps than its request, the reason blames that reply instead.
    func duplicateWriteReason(of version: Int32) -> String {
        if let changedReplies {
            return "a reply changed a write: \(changedReplies.example). Return the writes of a "
                + "request unchanged"
        }
        return
            "\(valueText(of: version)) was written twice to key \(keyName(of: version)), so reads "
            + "of it are ambiguous"
    }

    // MARK: Notes

    /// Notes on replies that Maelstrom accepts without checking them.
    var notes: [String] {
        var notes: [String] = []
        if let changed = changedReplies {
            let repliesHave = changed.count == 1 ? "reply has" : "replies have"
            notes.append(
                "\(changed.count) \(repliesHave) other steps than the request, such as "
                    + "\(changed.example). Maelstrom does not compare them.")
        }
        if readsAreAlwaysNil {
            notes.append(
                "All reads returned null, although values were written. The node does not store "
                    + "them, or returns transactions unchanged.")
        }
        return notes
    }

    /// True if every successful read returned null, and at least one of them followed its own
    /// transaction's write to the key, so that null cannot be right.
    var readsAreAlwaysNil: Bool {
        var hasReadAfterOwnWrite = false
        for transaction in transactions where transaction.outcome == .ok {
            var writtenKeys: Set<Int32> = []
            for step in steps[transaction.steps] {
                if !step.isRead {
                    writtenKeys.insert(step.key)
                } else if step.hasVersion || step.listRange != nil {
                    return false
                } else if writtenKeys.contains(step.key) {
                    hasReadAfterOwnWrite = true
                }
            }
        }
        return hasReadAfterOwnWrite
    }
}
