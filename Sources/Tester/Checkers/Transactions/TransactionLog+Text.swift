extension TransactionLog {
    /// Returns a line with everything that a transaction did to a key.
    func accessEvidence(forKey key: Int32, in transaction: Int32) -> Evidence {
        let steps = steps[transactions[Int(transaction)].steps].filter { $0.key == key }
        let texts = steps.prefix(5).map(text) + (steps.count > 5 ? ["…"] : [])
        return evidence(
            in: transaction, texts.joined(separator: ", then ") + " in key \(name(ofKey: key))")
    }

    /// Returns a line with a read of a transaction, and the step on its key that it contradicts.
    func internalEvidence(_ read: Step, in transaction: Int32) -> Evidence {
        let steps = steps[transactions[Int(transaction)].steps].filter { $0.key == read.key }
        let isMeant = { (step: Step) in
            step.isRead && step.version == read.version && step.elements == read.elements
        }
        let pair = zip(steps, steps.dropFirst()).first { previous, step in
            isMeant(step)
                && (previous.version != step.version || previous.elements != step.elements)
        }
        guard let pair else { return accessEvidence(forKey: read.key, in: transaction) }
        return evidence(
            in: transaction,
            "\(text(of: pair.0)), then \(text(of: pair.1)) in key \(name(ofKey: read.key))")
    }

    /// Returns all accesses to a key, in the order in which clients saw their outcomes.
    func keyHistory(of key: Int32) -> [Evidence] {
        transactions.indices.filter { index in
            steps[transactions[index].steps].contains { $0.key == key }
        }
        .map { index in
            let ending =
                switch transactions[index].outcome {
                case .ok: ""
                case .failed: ", and failed"
                case .indeterminate, .open: ", outcome unknown"
                }
            let accesses = accessEvidence(forKey: key, in: Int32(index))
            return Evidence(accesses.process, at: accesses.moment, accesses.text + ending)
        }
        .inHistoryOrder
    }

    /// Returns the evidence that two transactions read incompatible lists.
    func incompatibleOrderEvidence(_ reads: [ListAnalysis.Read]) -> [Evidence] {
        let lists = reads.map { elements[$0.elements] }
        let start = zip(lists[0], lists[1]).prefix { $0 == $1 }.count
        return zip(reads, lists).map { read, list in
            let part = list.dropFirst(max(0, start - 1))
            let texts =
                (start > 1 ? ["…"] : []) + part.prefix(6).map { valueText(of: $0) }
                + (part.count > 6 ? ["…"] : [])
            return evidence(
                in: read.transaction,
                "read [\(texts.joined(separator: " "))] from key \(name(ofKey: read.key))")
        }
        .inHistoryOrder
    }

    /// Returns the evidence that `writer` wrote a version and `reader` read it.
    func evidence(of version: Int32, from writer: Int32, readBy reader: Int32) -> [Evidence] {
        let key = versions[Int(version)].key
        let failed = transactions[Int(writer)].outcome == .failed
        let writes = steps[transactions[Int(writer)].steps].filter { !$0.isRead && $0.key == key }
            .map { valueText(of: $0.version) }.joined(separator: ", then ")
        return [
            evidence(
                in: writer,
                "wrote \(writes) to key \(name(ofKey: key))" + (failed ? ", and failed" : "")),
            evidence(in: reader, "read \(valueText(of: version)) from key \(name(ofKey: key))"),
        ]
    }

    /// Returns a line of evidence, at the time when the client saw the transaction's outcome.
    func evidence(in transaction: Int32, _ text: String) -> Evidence {
        let transaction = transactions[Int(transaction)]
        return Evidence(transaction.process, at: transaction.end ?? transaction.begin, text)
    }

    private func text(of step: Step) -> String {
        guard step.isRead else { return "wrote \(valueText(of: step.version))" }
        return "read "
            + (step.elements.map { text(of: elements[$0]) } ?? valueText(of: step.version))
    }

    /// The list as text, with at most its last eight elements.
    func text(of list: ArraySlice<Int32>) -> String {
        let values = list.suffix(8).map { valueText(of: $0) }
        return "[" + ((list.count > 8 ? ["…"] : []) + values).joined(separator: " ") + "]"
    }

    // MARK: Summaries

    /// The name of the key of a version.
    func keyName(_ version: Int32) -> String {
        version < 0 ? "?" : name(ofKey: versions[Int(version)].key)
    }

    func keyAndValue(_ version: Int32) -> String {
        "key \(keyName(version)), value \(valueText(of: version))"
    }

    /// Returns the reason why a history that writes a version twice cannot be judged.
    func duplicateWriteReason(of version: Int32) -> String {
        let finding = "\(valueText(of: version)) was written twice to key \(keyName(version))"
        return changedReplies.map {
            "a reply changed a write: \($0.example). Return the writes of a request unchanged"
        } ?? "\(finding), so reads of it are ambiguous"
    }

    // MARK: Notes

    /// Notes on replies that Maelstrom accepts without checking them.
    var notes: [String] {
        var notes: [String] = []
        if let (count, example) = changedReplies {
            notes.append(
                "\(count) \(count == 1 ? "reply has" : "replies have") other steps than the "
                    + "request, such as \(example). Maelstrom does not compare them.")
        }
        if readsAreAlwaysNil {
            notes.append(
                "All reads returned null, although values were written. The node does not store "
                    + "them, or returns transactions unchanged.")
        }
        return notes
    }

    /// True if every read returned nil, even reads of a transaction's own writes.
    var readsAreAlwaysNil: Bool {
        var readsOwnWrite = false
        for transaction in transactions where transaction.outcome == .ok {
            var written: Set<Int32> = []
            for step in steps[transaction.steps] {
                if !step.isRead {
                    written.insert(step.key)
                } else if step.version >= 0 || step.elements != nil {
                    return false
                } else if written.contains(step.key) {
                    readsOwnWrite = true
                }
            }
        }
        return readsOwnWrite
    }
}
