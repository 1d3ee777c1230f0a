import Checkers
import Engine
import Maelstrom
import Text

/// Maelstrom's checker of grow-only sets, with the rules of Jepsen's set-full.
///
/// It sees only requests and replies, so a read may contain anything. A value is *known* once its
/// addition, or a read that contains it, has succeeded. It is *stable* if the last read without it
/// was invoked before the last read with it, and *lost* if it was known and the very last read
/// lacks it.
struct SetChecker: HistoryChecker {
    fileprivate typealias Moment = HistoryOperation.Moment

    /// An addition or a read, without its values.
    fileprivate struct Step: Sendable {
        let process: Int
        let begin: Moment
        let end: Moment
        let outcome: HistoryOperation.Outcome
    }

    private struct Value: Sendable {
        /// The request to add it; nil if the request has not ended yet.
        var addition: Step?
        var known: Moment?
        /// The last settled reads, by invocation, without the value and with it.
        var absent: Step?
        var present: Step?
    }

    /// Live clients add 0, 1, 2 …, which serve as their own IDs. Values at or above this limit, and
    /// values that are not integers, are interned with higher IDs. The limit can grow until the
    /// first value is interned.
    private var directIDLimit = 1 << 17

    private var values: [ValueID: Value] = [:]
    private var others = Interner()
    /// The unsettled reads. Each holds a set of all values, so there must be few of them.
    private var reads: [(step: Step, values: ValueSet)] = []
    /// The values that were known or shown so far, and those whose addition has ended.
    private var shown = ValueSet()
    private var added = ValueSet()
    private var duplicateReadCount = 0
    /// The function name of additions: `broadcast` or `add`.
    private var verb = ""

    private mutating func number(of value: JSONValue) -> ValueID {
        if let number = value.integer, (0..<directIDLimit).contains(number) {
            return ValueID(number)
        }
        return ValueID(directIDLimit + Int(others.intern(of: value)))
    }

    private func value(_ number: ValueID) -> JSONValue {
        number.index < directIDLimit
            ? JSONValue(number.index) : others.values[number.index - directIDLimit]
    }

    // MARK: Operations

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let step = Step(
            process: operation.process, begin: operation.begin,
            end: operation.end ?? operation.begin, outcome: operation.outcome)
        guard operation.function == "read" else {
            verb = operation.function
            if others.values.isEmpty, 2 * values.count > directIDLimit { directIDLimit *= 2 }
            let value = number(of: operation.request)
            values[value, default: Value()].addition = step
            // A value counts from the latest request to add it, and settled reads are older.
            values[value]?.absent = nil
            _ = added.insert(value)
            if operation.outcome == .ok { markKnown(value, step.end) }
            return nil
        }
        return operation.outcome == .ok ? read(operation, step) : nil
    }

    /// Adds a read. Returns a remark if it lists a value twice, or a value that was never added.
    private mutating func read(_ operation: HistoryOperation, _ step: Step) -> ReplyMistake? {
        // Live values are consecutive, so they are smaller than the number of entries.
        let limit = step.end.index
        let listed = operation.compactReadValues as? ValueSet
        if let listed, listed.count(below: min(limit, directIDLimit)) == listed.count {
            note(listed, step)
            return nil
        }
        var found = ValueSet()
        var repeated: JSONValue?
        var unexpected: JSONValue?
        for element in listed?.map({ JSONValue($0.index) }) ?? operation.result.arrayOrEmpty {
            let value = number(of: element)
            let isPossible =
                value.index < min(limit, directIDLimit) || added.contains(value)
                || (0..<limit).contains(element.integer ?? -1)
            if !isPossible { unexpected = unexpected ?? element }
            if !found.insert(value) { repeated = repeated ?? element }
        }
        note(found, step)
        if repeated != nil { duplicateReadCount += 1 }
        if let unexpected {
            return ReplyMistake(
                "answered a read with \(unexpected.summary), which nobody added",
                advice: "Return each value unchanged: a number must stay a number.")
        }
        return repeated.map {
            ReplyMistake(
                "answered a read with \($0.summary) more than once",
                advice: "Keep values in a set, so that each appears once. Maelstrom lets it pass.",
                isHarmful: false)
        }
    }

    /// Notes a read that showed `values`.
    private mutating func note(_ values: ValueSet, _ step: Step) {
        reads.append((step, values))
        for value in values.subtracting(shown) { markKnown(value, step.end) }
    }

    private mutating func markKnown(_ value: ValueID, _ moment: Moment) {
        _ = shown.insert(value)
        if moment.index < values[value]?.known?.index ?? .max {
            values[value, default: Value()].known = moment
        }
    }

    /// Folds old reads into the state of each value, and frees the reads.
    ///
    /// Every operation invoked before the entry `index` has completed. Any further value is
    /// therefore added after these reads, which need not contain it.
    mutating func settle(before index: Int) {
        let old = reads.filter { $0.step.end.index < index }
        reads.removeAll { $0.step.end.index < index }
        // Visits the reads from last to first, and considers a value only until the last read
        // without it and the last read with it are found.
        var (neverAbsent, neverPresent) = (added, shown)
        for (step, shown) in old.sorted(by: { $0.step.begin.index > $1.step.begin.index }) {
            let missing = neverAbsent.subtracting(shown).filter { value in
                // A value counts from the request to add it.
                values[value]?.addition.map { $0.begin.index < step.end.index } ?? false
            }
            for value in missing { values[value]?.absent.advance(to: step) }
            let found = neverPresent.subtracting(neverPresent.subtracting(shown))
            for value in found { values[value]?.present.advance(to: step) }
            if !missing.isEmpty { neverAbsent = neverAbsent.subtracting(ValueSet(missing)) }
            if !found.isEmpty { neverPresent = neverPresent.subtracting(found) }
        }
    }

    // MARK: Findings

    func findings() -> Findings {
        var settled = self
        settled.settle(before: .max)
        return settled.outcome
    }

    /// The findings if all reads are settled.
    private var outcome: Findings {
        var (stable, lostLatencies): ([Int], [Int]) = ([], [])
        var (lost, neverRead): ([ValueID], [ValueID]) = ([], [])
        let numbers = added.sorted {
            values[$0]?.addition?.begin.index ?? 0 < values[$1]?.addition?.begin.index ?? 0
        }
        for number in numbers {
            guard let value = values[number] else { continue }
            let lastAbsent = value.absent?.begin.index ?? -1
            if lastAbsent < value.present?.begin.index ?? -1 {
                stable.append(Self.latency(from: value.known, to: value.absent))
            } else if let known = value.known, known.index < lastAbsent {
                lost.append(number)
                lostLatencies.append(Self.latency(from: known, to: value.present))
            } else {
                neverRead.append(number)
            }
        }
        stable.sort()
        var results: JSONObject = [
            "stable-count": JSONValue(stable.count),
            "lost-count": JSONValue(lost.count), "lost": .array(lost.map(value)),
            "never-read-count": JSONValue(neverRead.count),
            "never-read": .array(neverRead.map(value)),
            "stale-count": JSONValue(stable.count { $0 > 0 }), "duplicated-count": 0,
        ]
        results.append(stable, as: "stable-latencies")
        results.append(lostLatencies.sorted(), as: "lost-latencies")
        // As in Maelstrom, a key follows the latencies, because scripts read them up to `},`.
        results.append("attempt-count", JSONValue(numbers.count))
        var findings = Findings(.valid, reason: "no acknowledged value was lost", results: results)
        let unreadCount = neverRead.count { values[$0]?.known != nil }
        if let first = lost.first {
            (findings.validity, findings.failureKind) = (.invalid, "lost values")
            findings.reason = reason(lost: lost, of: numbers.count)
            findings.anomalies = [anomaly(first, count: lost.count, summary: findings.reason)]
            findings.firstLost = value(first).integer
        } else if stable.isEmpty {
            (findings.validity, findings.failureKind) = (.unknown, "no value in any read")
            findings.reason = "no read showed a value, so there is nothing to judge"
        } else if unreadCount > 0 {
            findings.reason =
                "no value was lost, as far as reads succeeded; "
                + "\(unreadCount.withNoun("value")) were never read"
        }
        findings.stableLatencies = stable
        if duplicateReadCount > 0 {
            let count = duplicateReadCount.withNoun("read")
            findings.notes.append(
                "\(count) listed a value more than once, which Maelstrom does not notice.")
        }
        return findings
    }

    private static func latency(from known: Moment?, to read: Step?) -> Int {
        guard let known, let read else { return 0 }
        // As in the log, times have microsecond resolution.
        return Int(max(0, read.begin.nanoseconds / 1_000 - known.nanoseconds / 1_000) / 1_000)
    }

    /// Returns the reason for the verdict on a run that lost values, such as
    /// `2 of 40 values were lost: 3 7`.
    private func reason(lost: [ValueID], of count: Int) -> String {
        let names = lost.prefix(8).map { "\(value($0))" }.joined(separator: " ")
        return
            "\(lost.count) of \(count.withNoun("value")) \(lost.count == 1 ? "was" : "were") lost: "
            + names + (lost.count > 8 ? " …" : "")
    }

    /// Returns the anomaly of lost values, with evidence for the value `number`. It has no advice,
    /// because the fix depends on the messages between nodes.
    private func anomaly(_ number: ValueID, count: Int, summary: String) -> Anomaly {
        let (value, name) = (values[number], value(number))
        let ending =
            switch value?.addition?.outcome {
            case .ok: "was acknowledged"
            case .failed: "failed"
            default: "has an unknown outcome"
            }
        // A read is shown at its invocation, because the last read invoked decides.
        let lines = [
            (value?.addition, value?.addition?.end, "\(verb) \(name) \(ending)"),
            (value?.present, value?.present?.begin, "a read showed it"),
            (value?.absent, value?.absent?.begin, "a read did not show it"),
        ]
        return Anomaly(
            "lost", count: count, summary: summary,
            evidence: lines.compactMap { step, moment, text in
                step.flatMap { step in moment.map { Evidence(step.process, at: $0, text) } }
            },
            isCertain: false)
    }
}

extension SetChecker.Step? {
    /// Replaces the step with `step` if that was invoked later.
    fileprivate mutating func advance(to step: SetChecker.Step) {
        if (self?.begin.index ?? -1) < step.begin.index { self = step }
    }
}

extension JSONObject {
    /// Adds the quantiles of sorted latencies, unless there are none.
    fileprivate mutating func append(_ latencies: [Int], as name: String) {
        let entries = Quantiles(sorted: latencies).entries
        if entries.isEmpty { return }
        append(
            name, JSONValue(members: entries.map { ($0.share.compactText, JSONValue($0.value)) }))
    }
}
