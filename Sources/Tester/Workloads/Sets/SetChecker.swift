import Checkers
import Engine
import Maelstrom
import Text

/// Maelstrom's checker of grow-only sets, with the rules of Jepsen's set-full.
///
/// Clients add values and read the whole set. The history comes from our own *live* clients, or
/// from a file. The checker sees nothing else, so a read may contain anything. It classifies each
/// value that a client tried to add, by the first rule that applies. "Last" means invoked last:
///
/// 1. A value is *stable* if a read has it, and no later read lacks it.
/// 2. It is *lost* if the last read without it was invoked after the value was *known*: after its
///    addition, or a read that contains it, had succeeded.
/// 3. Otherwise it was *never read*.
///
/// A lost value makes the history invalid: `2 of 10 values were lost: 5 7`.
///
/// Reads are large, so they are kept only until they are *settled*: folded into the `ValueState` of
/// each value.
struct SetChecker: HistoryChecker {
    fileprivate typealias Moment = HistoryOperation.Moment

    /// An addition or a read, without its values.
    fileprivate struct Step: Sendable {
        let process: Int
        let begin: Moment
        let end: Moment
        let outcome: HistoryOperation.Outcome
    }

    private struct Read: Sendable {
        let step: Step
        let values: ValueSet
    }

    private struct ValueState: Sendable {
        /// The request to add the value; nil if the request has not ended yet.
        var addition: Step?
        /// The earliest end of a successful addition of the value, or of a read that has it.
        var knownSince: Moment?
        /// The last settled reads, by invocation, without the value and with it.
        var lastAbsent: Step?
        var lastPresent: Step?
    }

    /// Each JSON value needs a `ValueID`, and this limit separates the two kinds of IDs:
    ///
    ///     value                          ID
    ///     7                              7                    an integer below the limit
    ///     "a", -1 or a large integer     directIDLimit + n    the nth value in `interned`, from 0
    ///
    /// Live clients add 0, 1, 2 …, so they need only the first kind. The limit can grow until the
    /// first value is interned.
    private var directIDLimit = 1 << 17
    private var interned = Interner()

    private var states: [ValueID: ValueState] = [:]
    /// The reads that are not settled. Each holds a set of all values, so there must be few.
    private var unsettledReads: [Read] = []
    private var knownValues = ValueSet()
    /// The values whose addition has ended, with any outcome.
    private var addedValues = ValueSet()
    private var duplicateReadCount = 0
    /// The function name of additions: `broadcast` or `add`.
    private var additionName = ""

    private mutating func id(of value: JSONValue) -> ValueID {
        if let number = value.integer, (0..<directIDLimit).contains(number) {
            return ValueID(number)
        }
        return ValueID(directIDLimit + Int(interned.intern(of: value)))
    }

    private func value(of id: ValueID) -> JSONValue {
        id.index < directIDLimit ? JSONValue(id.index) : interned.values[id.index - directIDLimit]
    }

    // MARK: Operations

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let step = Step(
            process: operation.process, begin: operation.begin,
            end: operation.end ?? operation.begin, outcome: operation.outcome)
        guard operation.function == "read" else {
            recordAddition(operation, step)
            return nil
        }
        return operation.outcome == .ok ? recordRead(operation, step) : nil
    }

    private mutating func recordAddition(_ operation: HistoryOperation, _ step: Step) {
        additionName = operation.function

        // Keep the limit well above the number of values, so that 0, 1, 2 … need no interning.
        // Interned IDs count from the limit, so it must not move once a value is interned.
        let canLimitMove = interned.values.isEmpty
        let isLimitHalfUsed = 2 * states.count > directIDLimit
        if canLimitMove && isLimitHalfUsed { directIDLimit *= 2 }

        let id = id(of: operation.request)
        states[id, default: ValueState()].addition = step
        // If a value is added again, only reads after the new request can miss it. The reads that
        // are already settled came before that request.
        states[id]?.lastAbsent = nil
        _ = addedValues.insert(id)
        if operation.outcome == .ok { markKnown(id, at: step.end) }
    }

    /// Records a successful read. Returns a mistake if it lists a value that nobody added, or else
    /// if it lists a value twice.
    ///
    /// A read may show a value whose addition is still open, and so not yet in `addedValues`. To
    /// avoid a false alarm, every *plausible* number counts as added. Live clients add 0, 1, 2 …,
    /// with an entry for each, so after 40 entries, the numbers 0 to 39 are plausible.
    private mutating func recordRead(_ operation: HistoryOperation, _ step: Step) -> ReplyMistake? {
        // To save time, a read may come as a `ValueSet` of numbers, in place of a JSON list.
        guard let numbers = operation.compactReadValues as? ValueSet else {
            return recordRead(listing: operation.result.arrayOrEmpty, step)
        }

        // A set has no duplicates. If all its numbers are plausible and below `directIDLimit`, it
        // shows no mistake and already consists of IDs, so it is kept as it is.
        if numbers.count(below: plausibleIDLimit(for: step)) == numbers.count {
            keep(Read(step: step, values: numbers))
            return nil
        }
        return recordRead(listing: numbers.map { JSONValue($0.index) }, step)
    }

    /// Returns the end of the plausible numbers in `read`, but at most `directIDLimit`.
    private func plausibleIDLimit(for read: Step) -> Int { min(read.end.index, directIDLimit) }

    /// Does the work of `recordRead` by looking at each of the read's `elements`.
    private mutating func recordRead(listing elements: [JSONValue], _ step: Step) -> ReplyMistake? {
        let plausibleNumbers = 0..<step.end.index
        let plausibleIDLimit = plausibleIDLimit(for: step)

        var values = ValueSet()
        var firstRepeated: JSONValue?
        var firstUnexpected: JSONValue?
        for element in elements {
            let id = id(of: element)
            // An element counts as added if it is in `addedValues`, or is a plausible number. A
            // small ID is the number itself, so the first test usually spares the other two.
            let countsAsAdded =
                id.index < plausibleIDLimit || addedValues.contains(id)
                || plausibleNumbers.contains(element.integer ?? -1)
            if !countsAsAdded { firstUnexpected = firstUnexpected ?? element }

            let isNew = values.insert(id)
            if !isNew { firstRepeated = firstRepeated ?? element }
        }
        keep(Read(step: step, values: values))
        if firstRepeated != nil { duplicateReadCount += 1 }

        if let firstUnexpected {
            return ReplyMistake(
                "answered a read with \(firstUnexpected.summary), which nobody added",
                advice: "Return each value unchanged: a number must stay a number.")
        }
        guard let firstRepeated else { return nil }
        return ReplyMistake(
            "answered a read with \(firstRepeated.summary) more than once",
            advice: "Keep values in a set, so that each appears once. Maelstrom lets it pass.",
            isHarmful: false)
    }

    /// Keeps a read until it is settled, and makes its values known.
    private mutating func keep(_ read: Read) {
        unsettledReads.append(read)
        for id in read.values.subtracting(knownValues) { markKnown(id, at: read.step.end) }
    }

    private mutating func markKnown(_ id: ValueID, at moment: Moment) {
        _ = knownValues.insert(id)
        let isEarliest = moment.index < (states[id]?.knownSince?.index ?? .max)
        if isEarliest { states[id, default: ValueState()].knownSince = moment }
    }

    /// Folds old reads into the state of each value, and frees the reads.
    ///
    /// A read is old if it ended before the entry `index`. The caller has already passed every
    /// operation invoked before that entry to `add`. So all values that an old read could have
    /// missed are in `addedValues`.
    mutating func settle(before index: Int) {
        let oldReads = unsettledReads.filter { $0.step.end.index < index }
        unsettledReads.removeAll { $0.step.end.index < index }

        // Each value needs only the last read without it and the last read with it. So visit the
        // reads from last to first, with the sets of values that still seek each of the two.
        var seekingLastAbsent = addedValues
        var seekingLastPresent = knownValues
        for read in oldReads.sorted(by: { $0.step.begin.index > $1.step.begin.index }) {
            // 1. The values for which this is the last read without them.
            let absent = seekingLastAbsent.subtracting(read.values).filter { id in
                // A read that ended before the request to add the value does not miss it.
                guard let addition = states[id]?.addition else { return false }
                return addition.begin.index < read.step.end.index
            }
            for id in absent { states[id]?.lastAbsent.replace(ifOlderThan: read.step) }
            if !absent.isEmpty {
                seekingLastAbsent = seekingLastAbsent.subtracting(ValueSet(absent))
            }

            // 2. The values for which this is the last read with them. Subtracting twice leaves the
            // intersection with the read.
            let notInRead = seekingLastPresent.subtracting(read.values)
            let present = seekingLastPresent.subtracting(notInRead)
            for id in present { states[id]?.lastPresent.replace(ifOlderThan: read.step) }
            seekingLastPresent = notInRead
        }
    }

    // MARK: Findings

    /// The added values by their fate, in the order of their additions.
    private struct Classification {
        var attemptCount = 0
        var lost: [ValueID] = []
        var neverRead: [ValueID] = []
        /// For each stable value, the milliseconds from becoming known to the last read without it.
        /// Ascending.
        var stableLatencies: [Int] = []
        /// For each lost value, the milliseconds from becoming known to the last read with it.
        /// Ascending.
        var lostLatencies: [Int] = []
    }

    func findings() -> Findings {
        var settled = self
        settled.settle(before: .max)
        return settled.findings(from: settled.classification)
    }

    /// The fate of each value. All reads must be settled.
    private var classification: Classification {
        let ids = addedValues.sorted {
            (states[$0]?.addition?.begin.index ?? 0) < (states[$1]?.addition?.begin.index ?? 0)
        }
        var result = Classification(attemptCount: ids.count)
        for id in ids {
            guard let state = states[id] else { continue }
            // The entries at which the two reads were invoked; -1 if there is no such read.
            let lastAbsentIndex = state.lastAbsent?.begin.index ?? -1
            let lastPresentIndex = state.lastPresent?.begin.index ?? -1
            if lastAbsentIndex < lastPresentIndex {
                let latency = Self.milliseconds(from: state.knownSince, to: state.lastAbsent)
                result.stableLatencies.append(latency)
            } else if let knownSince = state.knownSince, knownSince.index < lastAbsentIndex {
                let latency = Self.milliseconds(from: knownSince, to: state.lastPresent)
                result.lost.append(id)
                result.lostLatencies.append(latency)
            } else {
                result.neverRead.append(id)
            }
        }
        result.stableLatencies.sort()
        result.lostLatencies.sort()
        return result
    }

    /// Returns the time from `known` until `read` was invoked; 0 if the read was invoked first, or
    /// if either is nil.
    private static func milliseconds(from known: Moment?, to read: Step?) -> Int {
        guard let known, let read else { return 0 }
        // As in the log, times have microsecond resolution.
        let microseconds = read.begin.nanoseconds / 1_000 - known.nanoseconds / 1_000
        return Int(max(0, microseconds) / 1_000)
    }

    private func findings(from values: Classification) -> Findings {
        var findings = Findings(
            .valid, reason: "no acknowledged value was lost", results: results(from: values))
        findings.stableLatencies = values.stableLatencies

        let hasStableValue = !values.stableLatencies.isEmpty
        let knownButUnreadCount = values.neverRead.count { states[$0]?.knownSince != nil }
        if let firstLost = values.lost.first {
            let summary = summary(ofLost: values.lost, among: values.attemptCount)
            findings.validity = .invalid
            findings.failureKind = "lost values"
            findings.reason = summary
            findings.firstLost = value(of: firstLost).integer
            // The anomaly is not certain, because a later read could still show the values. It has
            // no advice, because the fix depends on the messages between nodes.
            findings.anomalies = [
                Anomaly(
                    "lost", count: values.lost.count, summary: summary,
                    evidence: evidence(ofLost: firstLost), isCertain: false)
            ]
        } else if !hasStableValue {
            findings.validity = .unknown
            findings.failureKind = "no value in any read"
            findings.reason = "no read showed a value, so there is nothing to judge"
        } else if knownButUnreadCount > 0 {
            let verb = knownButUnreadCount == 1 ? "was" : "were"
            findings.reason =
                "no value was lost, as far as reads succeeded; "
                + "\(knownButUnreadCount.withNoun("value")) \(verb) never read"
        }

        if duplicateReadCount > 0 {
            let reads = duplicateReadCount.withNoun("read")
            findings.notes.append(
                "\(reads) listed a value more than once, which Maelstrom does not notice.")
        }
        return findings
    }

    private func results(from values: Classification) -> JSONObject {
        var results: JSONObject = [
            "stable-count": JSONValue(values.stableLatencies.count),
            "lost-count": JSONValue(values.lost.count),
            "lost": .array(values.lost.map(value(of:))),
            "never-read-count": JSONValue(values.neverRead.count),
            "never-read": .array(values.neverRead.map(value(of:))),
            // A stable value is stale if a read lacked it 1 ms or more after it was known.
            "stale-count": JSONValue(values.stableLatencies.count { $0 > 0 }),
            // Maelstrom does not notice duplicates, so they get only a note.
            "duplicated-count": 0,
        ]
        results.appendQuantiles(of: values.stableLatencies, as: "stable-latencies")
        results.appendQuantiles(of: values.lostLatencies, as: "lost-latencies")
        // As in Maelstrom, the latencies are not the last member: scripts find their end by `},`.
        results.append("attempt-count", JSONValue(values.attemptCount))
        return results
    }

    /// Returns a summary such as `2 of 40 values were lost: 3 7`.
    private func summary(ofLost lost: [ValueID], among count: Int) -> String {
        let maxListed = 8
        let list = lost.prefix(maxListed).map { "\(value(of: $0))" }.joined(separator: " ")
        let ellipsis = lost.count > maxListed ? " …" : ""
        let verb = lost.count == 1 ? "was" : "were"
        return "\(lost.count) of \(count.withNoun("value")) \(verb) lost: \(list)\(ellipsis)"
    }

    /// Returns lines such as `broadcast 3 was acknowledged`, `a read showed it` and
    /// `a read did not show it`.
    private func evidence(ofLost id: ValueID) -> [Evidence] {
        var lines: [Evidence] = []
        if let addition = states[id]?.addition {
            let ending =
                switch addition.outcome {
                case .ok: "was acknowledged"
                case .failed: "failed"
                case .indeterminate, .open: "has an unknown outcome"
                }
            let text = "\(additionName) \(value(of: id)) \(ending)"
            lines.append(Evidence(addition.process, at: addition.end, text))
        }

        // A read is shown at its invocation, because the last read invoked decides.
        if let read = states[id]?.lastPresent {
            lines.append(Evidence(read.process, at: read.begin, "a read showed it"))
        }
        if let read = states[id]?.lastAbsent {
            lines.append(Evidence(read.process, at: read.begin, "a read did not show it"))
        }
        return lines
    }
}

extension SetChecker.Step? {
    /// Becomes `step`, if this is nil or was invoked before `step`. The comparison is needed
    /// because a slow read may be settled after a read that was invoked later.
    fileprivate mutating func replace(ifOlderThan step: SetChecker.Step) {
        if (self?.begin.index ?? -1) < step.begin.index { self = step }
    }
}

extension JSONObject {
    /// Adds the quantiles of sorted latencies, unless there are none. Each is under its share of
    /// the list, such as the median under `"0.5"`.
    fileprivate mutating func appendQuantiles(of latencies: [Int], as name: String) {
        let quantiles = Quantiles(sorted: latencies).entries
        if quantiles.isEmpty { return }
        let members = quantiles.map { ($0.share.compactText, JSONValue($0.value)) }
        append(name, JSONValue(members: members))
    }
}
