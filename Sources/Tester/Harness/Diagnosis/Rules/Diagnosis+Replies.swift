import Checkers
import Engine
import Maelstrom
import Workloads

/// Rules about replies that do not match what clients wrote to a key, such as a read that returns
/// `"3"` after a write of `3`.
///
/// Several rules judge only the calls during which the key's value is certain;
/// `unambiguousLastChange(of:for:)` decides that.
extension Diagnosis {
    // MARK: Wrong values in reads

    /// Finds a node that echoes transactions without executing them: it answers the read step
    /// `["r", 7, null]` with the same `["r", 7, null]`.
    ///
    /// - Symptom: every read is a step of a transaction, and returns null.
    /// - Evidence: at least ten reads came after a change of their key at the same node.
    /// - Ruled out: for a read whose node was killed since that change.
    func findEchoedTransaction() -> Mistake? {
        let reads = keyOperations.reads
        guard reads.allSatisfy({ $0.value == .null && $0.call.request.type == "txn" }) else {
            return nil
        }

        let readsOfWrittenKeys = reads.filter { read in
            let changes = keyOperations.changes[read.key] ?? []
            return changes.contains { change in
                change.node == read.node && change.end < read.start
                    && !trafficLog.wasKilled(read.node, from: change.start, to: read.end)
            }
        }
        guard readsOfWrittenKeys.count >= 10, let last = readsOfWrittenKeys.last else { return nil }

        return last.call.mistake(
            .changedValue,
            "answered all reads with null, also those of keys that it had written",
            shownBy: [last.call.answer],
            advice: "In the reply, each read must have the value of its key in place of null.")
    }

    /// Finds values that come back as strings, or with a fraction:
    /// `n0 gave "3" in a read of key 7, where 3 had been written`.
    ///
    /// - Symptom: a read returns a value that no successful change gave its key.
    /// - Evidence: a change of that key has the same value in another form.
    func findChangedValueType() -> Mistake? {
        let maxExaminedReads = 5_000
        for read in keyOperations.reads.prefix(maxExaminedReads) {
            let changes = keyOperations.changes[read.key] ?? []
            let writtenValues = Set(changes.map(\.value))
            // A read returns either a list of appended values, or a single value.
            let readValues = if case .array(let list) = read.value { list } else { [read.value] }
            for value in readValues where value != .null && !writtenValues.contains(value) {
                let original = changes.first { $0.value.equalsIgnoringForm(value) }
                guard let original else { continue }

                return read.call.mistake(
                    .changedValue,
                    "gave \(value) in a read of key \(read.key), where \(original.value) had been "
                        + "written",
                    shownBy: [original.call.request, read.call.answer],
                    advice: "Give back each value exactly as it came, a number as a number.")
            }
        }
        return nil
    }

    /// Finds a node that prepends instead of appending: `n0 put 2 in front of an older element of
    /// key 7: all lists have their newest element first`.
    ///
    /// - Symptom: a list has a newer element directly before an older one, as in `[2, 1]` if the
    ///   append of 1 had completed before the append of 2 began.
    /// - Evidence: the elements of at least three transactions are misplaced in that way.
    /// - Ruled out: if any list has an older element directly before a newer one.
    func findPrependedElements() -> Mistake? {
        guard isListAppendWorkload else { return nil }
        let appendsByKeyAndValue = keyOperations.changes.mapValues { appends in
            Dictionary(appends.map { ($0.value, $0) }, uniquingKeysWith: { first, _ in first })
        }

        var example: (read: KeyOperation, element: JSONValue)?
        // Each transaction is identified by its start.
        var misplacedTransactions: Set<Int> = []
        for read in keyOperations.reads {
            // The append behind each element, in the order of the list.
            let appends = read.value.arrayOrEmpty.compactMap { appendsByKeyAndValue[read.key]?[$0] }
            for (left, right) in zip(appends, appends.dropFirst()) {
                let isNewestFirst = right.end < left.start
                if isNewestFirst {
                    example = example ?? (read, left.value)
                    misplacedTransactions.insert(left.start)
                }

                let isOldestFirst = left.end < right.start
                if isOldestFirst { return nil }
            }
        }
        guard misplacedTransactions.count >= 3, let (read, element) = example else { return nil }

        return read.call.mistake(
            .changedValue,
            "put \(element) in front of an older element of key \(read.key): all lists have "
                + "their newest element first",
            shownBy: [read.call.answer],
            advice: "Append each element at the end of its list.")
    }

    /// Finds a node that shares one value among all keys: `n0 mixes up keys: a read of key 7 gave
    /// 3, which was written to another key, and every read gives the latest write to any key`.
    ///
    /// - Symptom: at least five reads do not return the latest value of their key.
    /// - Evidence: every read that has a value returns the latest value of all keys together.
    /// - Ruled out: if any change is indeterminate, or if the workload is not one of plain
    ///   registers with `cas`.
    func findRegisterSharedByKeys() -> Mistake? {
        guard keyOperations.indeterminateChanges.isEmpty else { return nil }
        let hasPlainRegisters = workload.replyFieldsByType["cas"] != nil
        guard hasPlainRegisters else { return nil }

        let allChanges = keyOperations.changes.values.joined().sorted { $0.start < $1.start }
        let changesByKey = Dictionary(grouping: allChanges, by: \.key)
        let reads = keyOperations.reads.filter { $0.value != .null }
        let wrongReads = reads.filter { !$0.returnsLatestValue(of: changesByKey[$0.key] ?? []) }
        guard wrongReads.count >= 5, let read = wrongReads.first else { return nil }

        guard reads.allSatisfy({ $0.returnsLatestValue(of: allChanges) }) else { return nil }

        // Mixed-up keys have no kind of mistake of their own, and are filed as a miscount.
        return read.call.mistake(
            .miscount,
            "mixes up keys: a read of key \(read.key) gave \(read.value), which was "
                + "written to another key, and every read gives the latest write to any key",
            advice: "Keep a value for each key.")
    }

    // MARK: Wrong errors

    /// Finds a `cas` that should have succeeded:
    /// `n0 refused to change key 7 from 2, although that value was there`.
    ///
    /// - Symptom: a `cas` fails with error 22, `preconditionFailed`.
    /// - Evidence: the key certainly had the expected value.
    func findSpuriousCASFailure() -> Mistake? {
        for call in completedCalls("cas") where call.registerError == .preconditionFailed {
            guard let last = unambiguousLastChange(of: call.key, for: call),
                last.value == call.request.body["from"]
            else { continue }

            return call.mistake(
                .ignoredComparison,
                "refused to change key \(last.key) from \(last.value), although that value was "
                    + "there",
                shownBy: [last.call.request, call.request, call.answer],
                advice: "Error 22 says that the key has another value than 'from'. Give it only "
                    + "then.")
        }
        return nil
    }

    /// Finds a node that reports an existing key as missing:
    /// `n0 says that key 7 does not exist, although 0 was written to it before`.
    ///
    /// - Symptom: a read or a `cas` fails with error 20, `keyDoesNotExist`.
    /// - Evidence: the key certainly had a value.
    func findKeyReportedMissing() -> Mistake? {
        if keyOperations.changes.isEmpty { return nil }

        var denials: [(call: CompletedCall, storedValue: JSONValue)] = []
        for call in completedCalls("read", "cas") where call.registerError == .keyDoesNotExist {
            guard let last = unambiguousLastChange(of: call.key, for: call) else { continue }
            denials.append((call, last.value))
        }
        guard let (call, value) = denials.first else { return nil }

        let isOnlyZeroDenied = denials.count >= 3 && denials.allSatisfy { $0.storedValue == 0 }
        return call.mistake(
            .missingKey,
            "says that key \(call.key) does not exist, although \(value) was written to it before",
            advice: isOnlyZeroDenied
                ? "That happens only with 0. Test if the key is there, and not its value: 0 counts "
                    + "as nothing in some languages."
                : "Error 20 is only for a key that was never written.")
    }

    // MARK: A missing comparison

    /// A successful `cas` that expected another value than its key had.
    struct WronglyAcceptedCAS {
        let cas: KeyOperation
        /// The change that had given the key its value.
        let previous: KeyOperation
    }

    /// Finds a node whose `cas` never compares: `n0 changed key 7 with a cas that expected 1,
    /// although 3 was there; no cas ever got error 22`.
    ///
    /// - Symptom: a `cas` succeeds although the key certainly had another value.
    /// - Evidence: that happens at least three times.
    /// - Ruled out: if any `cas` fails with error 22.
    func findIgnoredCASComparison() -> Mistake? {
        let accepted = wronglyAcceptedCASes
        guard accepted.count >= 3, let first = accepted.first else { return nil }

        let hasCompared = completedCalls("cas").contains { $0.registerError == .preconditionFailed }
        if hasCompared { return nil }

        let cas = first.cas
        return cas.call.mistake(
            .ignoredComparison,
            "changed key \(cas.key) with a cas that expected \(cas.expected ?? .null), "
                + "although \(first.previous.value) was there; no cas ever got error 22",
            shownBy: [first.previous.call.request, cas.call.request],
            advice: "Answer with error 22, and change nothing, if the key has another value.")
    }

    var wronglyAcceptedCASes: [WronglyAcceptedCAS] {
        keyOperations.changeHistories.joined().compactMap { change in
            guard let expected = change.expected,
                let previous = unambiguousLastChange(of: change.key, for: change.call),
                previous.value != expected
            else { return nil }
            return WronglyAcceptedCAS(cas: change, previous: previous)
        }
    }

    // MARK: The value that a key certainly had

    /// Returns the change that determined a key's value during a call; nil unless that is certain.
    /// Above all, the last two changes and the call must not overlap:
    ///
    ///     ├─ previous ─┤   ├─ last ─┤   ├─ call ─┤
    func unambiguousLastChange(of key: JSONValue, for call: CompletedCall) -> KeyOperation? {
        // `changes(of:before:)` is coarse, and may include changes that began after the call.
        let candidates = keyOperations.changes(of: key, before: call.end)
        let latestTwo = candidates.reversed().lazy
            .filter { change in
                let isPartOfCall = change.start == call.start
                return change.start < call.end && !isPartOfCall
            }
            .prefix(2)

        // The node that got the call must itself have completed the change before the call began.
        guard let last = latestTwo.first, last.node == call.node, last.end < call.start else {
            return nil
        }

        // An indeterminate change may have taken effect after `last`. So may a previous change that
        // overlapped with `last`.
        if keyOperations.hasIndeterminateChange(of: key, before: call.end) { return nil }
        if let previous = latestTwo.dropFirst().first, previous.end > last.start { return nil }

        // A node that was killed may have lost the value.
        let wasAnyNodeKilled = nodeNames.contains {
            trafficLog.wasKilled($0, from: last.start, to: call.end)
        }
        return wasAnyNodeKilled ? nil : last
    }
}

extension KeyOperation {
    /// Returns true if this read has the value of a change that may have been the latest. `changes`
    /// are sorted by their starts. Here, the read may return B or C, but B has overwritten A:
    ///
    ///     ├─ A ─┤   ├─ B ─┤   ├─── read ───┤
    ///                              ├─── C ───┤
    fileprivate func returnsLatestValue(of changes: [KeyOperation]) -> Bool {
        let maxCandidateCount = 100
        let read = self
        let begunBeforeReply = changes.between(
            TrafficLog.positionBeforeStart, and: read.end, by: \.start)
        let candidates = begunBeforeReply.suffix(maxCandidateCount)

        // The last change that was complete before the read (B) has overwritten every change that
        // ended before it began.
        let lastCompleted = candidates.last { $0.end < read.start }
        let overwrittenUntil = lastCompleted?.start ?? TrafficLog.positionBeforeStart
        return candidates.contains { $0.end > overwrittenUntil && $0.value == read.value }
    }
}

extension JSONValue {
    /// Returns true for values with the same text or the same whole number, such as `3` and `"3"`,
    /// or `3` and `3.0`.
    fileprivate func equalsIgnoringForm(_ other: JSONValue) -> Bool {
        if plainText == other.plainText { return true }
        guard let wholeNumber else { return false }
        return wholeNumber == other.wholeNumber
    }
}
