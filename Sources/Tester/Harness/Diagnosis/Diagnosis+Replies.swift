import Checkers
import Engine
import Maelstrom
import Workloads

/// Rules about register replies that do not match what clients wrote.
extension Diagnosis {
    /// Transactions that a node echoes without executing them.
    func findEchoedTransaction() -> Mistake? {
        let reads = keyOperations.reads
        guard reads.allSatisfy({ $0.value == .null && $0.call.request.type == "txn" }) else {
            return nil
        }
        let blind = reads.filter { read in
            keyOperations.changes[read.key]?.contains {
                $0.node == read.node && $0.end < read.start
                    && !trafficLog.wasKilled(read.node, from: $0.start, to: read.end)
            } ?? false
        }
        guard blind.count >= 10, let last = blind.last else { return nil }
        return last.call.mistake(
            .changedValue,
            "answered all reads with null, also those of keys that it had written",
            shownBy: [last.call.answer],
            advice: "In the reply, each read must have the value of its key in place of null.")
    }

    /// Values that come back as strings, or with a fraction.
    func findChangedValueType() -> Mistake? {
        for read in keyOperations.reads.prefix(5_000) {
            let changes = keyOperations.changes[read.key] ?? []
            let values = Set(changes.map(\.value))
            let found = if case .array(let list) = read.value { list } else { [read.value] }
            for value in found where value != .null && !values.contains(value) {
                let written = changes.first {
                    $0.value.plainText == value.plainText
                        || $0.value.wholeNumber != nil && $0.value.wholeNumber == value.wholeNumber
                }
                guard let written else { continue }
                return read.call.mistake(
                    .changedValue,
                    "gave \(value) in a read of key \(read.key), where \(written.value) had been written",
                    shownBy: [written.call.request, read.call.answer],
                    advice: "Give back each value exactly as it came, a number as a number.")
            }
        }
        return nil
    }

    /// Lists that have their newest element first.
    func findPrependedElements() -> Mistake? {
        guard isListAppendWorkload else { return nil }
        let appends = keyOperations.changes.mapValues {
            Dictionary($0.map { ($0.value, $0) }) { first, _ in first }
        }
        var reversed: [(read: KeyOperation, newer: KeyOperation)] = []
        for read in keyOperations.reads {
            let steps = read.value.arrayOrEmpty.compactMap { appends[read.key]?[$0] }
            for (left, right) in zip(steps, steps.dropFirst()) {
                if left.end < right.start { return nil }
                if right.end < left.start { reversed.append((read, left)) }
            }
        }
        guard Set(reversed.map(\.newer.start)).count >= 3, let (read, newer) = reversed.first else {
            return nil
        }
        return read.call.mistake(
            .changedValue,
            "put \(newer.value) in front of an older element of key \(read.key): all lists have "
                + "their newest element first", shownBy: [read.call.answer],
            advice: "Append each element at the end of its list.")
    }

    /// A `cas` that is refused although the expected value matches.
    func findSpuriousCASFailure() -> Mistake? {
        for call in completedCalls("cas") where call.answer.body["code"] == 22 {
            guard let last = unambiguousLastChange(of: call.key, for: call),
                last.value == call.request.body["from"]
            else { continue }
            return call.mistake(
                .ignoredComparison,
                "refused to change key \(last.key) from \(last.value), although that value was there",
                shownBy: [last.call.request, call.request, call.answer],
                advice: "Error 22 says that the key has another value than 'from'. Give it only "
                    + "then.")
        }
        return nil
    }

    /// A node that reports an existing key as missing.
    func findKeyReportedMissing() -> Mistake? {
        if keyOperations.changes.isEmpty { return nil }
        let denials = completedCalls("read", "cas").filter { $0.answer.body["code"] == 20 }
            .compactMap { call in
                unambiguousLastChange(of: call.key, for: call).map { (call, $0.value) }
            }
        guard let (call, value) = denials.first else { return nil }
        let isOnlyZero = denials.count >= 3 && denials.allSatisfy { $1 == 0 }
        return call.mistake(
            .missingKey,
            "says that key \(call.key) does not exist, although \(value) was written to it before",
            advice: isOnlyZero
                ? "That happens only with 0. Test if the key is there, and not its value: 0 counts "
                    + "as nothing in some languages."
                : "Error 20 is only for a key that was never written.")
    }

    /// A node that shares one value among all keys.
    func findRegisterSharedByKeys() -> Mistake? {
        guard keyOperations.indeterminateChanges.isEmpty, workload.replyFieldsByType["cas"] != nil
        else { return nil }
        let all = keyOperations.changes.values.joined().sorted { $0.start < $1.start }
        /// Returns true if one of the latest `changes`, which are in order, has the read's value.
        func explains(_ changes: [KeyOperation], _ read: KeyOperation) -> Bool {
            let past = changes.between(-1, and: read.end, by: \.start).suffix(100)
            let settled = past.last { $0.end < read.start }?.start ?? -1
            return past.contains { $0.end > settled && $0.value == read.value }
        }
        let byKey = Dictionary(grouping: all, by: \.key)
        let reads = keyOperations.reads.filter { $0.value != .null }
        let foreign = reads.filter { !explains(byKey[$0.key] ?? [], $0) }
        guard foreign.count >= 5, reads.allSatisfy({ explains(all, $0) }) else { return nil }
        return foreign[0].call.mistake(
            .miscount,
            "mixes up keys: a read of key \(foreign[0].key) gave \(foreign[0].value), which was "
                + "written to another key, and every read gives the latest write to any key",
            advice: "Keep a value for each key.")
    }

    /// A node that never refuses a `cas` because of the value.
    func findIgnoredCASComparison() -> Mistake? {
        let wrong = wronglyAcceptedCASes
        guard wrong.count >= 3, let (change, before) = wrong.first,
            !completedCalls("cas").contains(where: { $0.answer.body["code"] == 22 })
        else { return nil }
        return change.call.mistake(
            .ignoredComparison,
            "changed key \(change.key) with a cas that expected \(change.expected ?? .null), "
                + "although \(before.value) was there; no cas ever got error 22",
            shownBy: [before.call.request, change.call.request],
            advice: "Answer with error 22, and change nothing, if the key has another value.")
    }

    /// Each successful `cas` whose expected value did not match, with the preceding change.
    var wronglyAcceptedCASes: [(change: KeyOperation, before: KeyOperation)] {
        keyOperations.changeHistories.joined().compactMap { change in
            guard let expected = change.expected,
                let before = unambiguousLastChange(of: change.key, for: change.call),
                before.value != expected
            else { return nil }
            return (change, before)
        }
    }

    /// Returns the change that determined a key's value during a call, if that is certain: no other
    /// change has overlapped or followed it, and no node was killed.
    func unambiguousLastChange(of key: JSONValue, for call: CompletedCall) -> KeyOperation? {
        let changes = keyOperations.changes(of: key, before: call.end).reversed().lazy
            .filter { $0.start < call.end && $0.start != call.start }.prefix(2)
        guard let last = changes.first, last.node == call.node, last.end < call.start,
            keyOperations.indeterminateChanges[key]?.contains(where: { $0.start < call.end })
                != true,
            !changes.dropFirst().contains(where: { $0.end > last.start }),
            !nodeNames.contains(where: { trafficLog.wasKilled($0, from: last.start, to: call.end) })
        else { return nil }
        return last
    }
}
