import Checkers
import Engine
import Maelstrom

/// An identifier that a client received.
struct IssuedIdentifier {
    let call: CompletedCall
    let value: JSONValue

    var node: String { call.node }
}

/// Rules and observations about duplicate identifiers.
extension Diagnosis {
    private typealias Duplicate = (first: IssuedIdentifier, second: IssuedIdentifier)

    // MARK: Rules

    /// Nodes that all generate the same sequence.
    func findSameIDSequences() -> Mistake? {
        let duplicates = duplicates
        let sets = Dictionary(grouping: identifiers, by: \.node).mapValues { Set($0.map(\.value)) }
        guard let (first, second) = duplicates.first, nonClientMessages.isEmpty,
            sets.values.map(\.count).reduce(0, +) == identifiers.count,
            let longest = sets.values.max(by: { $0.count < $1.count }),
            sets.values.allSatisfy({ $0.isSubset(of: longest) })
        else { return nil }
        return second.call.mistake(
            .repeatedIdentifier, of: first.node,
            "and \(second.node) give out the same identifiers, such as \(second.value.abridged): "
                + "nothing in them tells the nodes apart",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Put the node's name into each identifier. It is known only once init has come."
        )
    }

    /// Identifiers that are repeated only after a restart.
    func findIDsReusedAfterRestart() -> Mistake? {
        let duplicates = duplicates
        guard let (first, second) = duplicates.first, duplicates.allSatisfy(isAcrossRestart) else {
            return nil
        }
        return second.call.mistake(
            .repeatedIdentifier,
            "gave out the identifier \(second.value.abridged) again after it was killed and had "
                + "started again", shownBy: [first.call.answer, second.call.answer],
            advice: "Add something that is new at each start, such as its time or a random number.")
    }

    /// Large numbers that have been rounded to floating-point numbers.
    func findRoundedIDs() -> Mistake? {
        guard let (first, second) = duplicates.first, rounding == .proven else { return nil }
        return second.call.mistake(
            .repeatedIdentifier,
            "gave out \(second.value.abridged) again: all identifiers are above 2^53, and rounded "
                + "as 64-bit floats, which drops their lowest bits",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Join the parts of an identifier as a string, or keep it below 2^53. "
                + "JavaScript and some JSON libraries pass every number through a float.")
    }

    /// Identifiers in which only the time changes.
    func findTimestampOnlyIDs() -> Mistake? {
        let duplicates = duplicates
        guard let (first, second) = duplicates.first, rounding == nil, let clock, clock.isAll
        else { return nil }
        let isShared = duplicates.contains { $0.first.node != $0.second.node }
        return second.call.mistake(
            .repeatedIdentifier,
            "gave out \(second.value.abridged) again: only the time in \(clock.unit)s changes in "
                + "its identifiers, and the clock showed the same time for two requests",
            shownBy: [first.call.answer, second.call.answer],
            advice:
                "Each identifier needs a part that changes with every request, such as a counter"
                + (isShared ? ", and the node's name." : "."))
    }

    // MARK: Observations

    func observationsOfIdentifiers() -> [Observation] {
        let duplicates = duplicates
        guard let (first, second) = duplicates.first else { return [] }
        let own = duplicates.filter { $0.first.node == $0.second.node }
        let ways = [
            (duplicates.count - own.count, "from another node"),
            (own.count(where: isAcrossRestart), "from the same node before a restart"),
            (
                own.count { $0.first.call.end > $0.second.call.start && !isAcrossRestart($0) },
                "from the same node, for a request that was open at the same time"
            ),
            (
                own.count { $0.first.call.end < $0.second.call.start && !isAcrossRestart($0) },
                "from the same node, for an earlier request"
            ),
        ]
        let gaps = duplicates.map { $0.second.call.answer.sentAt - $0.first.call.answer.sentAt }
        let counts = ways.filter { $0.0 > 0 }.map { "\($0.0) \($0.1)" }.joined(separator: "; ")
        var sentences = [
            "\(duplicates.count) of \(identifiers.count) replies repeated an identifier, "
                + "\((gaps.min() ?? .zero).millisecondsText) to \((gaps.max() ?? .zero).millisecondsText) after its previous use: \(counts)"
        ]
        if let clock { sentences.append("The identifiers contain the time in \(clock.unit)s") }
        if rounding != nil {
            sentences.append("All are above 2^53, and are values that a 64-bit float can have")
        }
        return [observation(sentences.joined(separator: ". "), of: [first.call, second.call])]
    }

    // MARK: The record

    /// Computes the identifiers, in the order of their replies.
    func allIdentifiers() -> [IssuedIdentifier] {
        completedCalls("generate").filter(\.answer.isOk).sorted { $0.end < $1.end }.compactMap {
            call in
            call.answer.body["id"].map { IssuedIdentifier(call: call, value: $0) }
        }
    }

    /// Each duplicate identifier, with its previous use.
    private var duplicates: [Duplicate] {
        var latest: [JSONValue: IssuedIdentifier] = [:]
        return identifiers.compactMap { second in
            latest.updateValue(second, forKey: second.value).map { ($0, second) }
        }
    }

    private func isAcrossRestart(_ pair: Duplicate) -> Bool {
        pair.first.node == pair.second.node
            && trafficLog.wasKilled(
                pair.first.node, from: pair.first.call.end, to: pair.second.call.end)
    }

    private enum Rounding {
        /// The identifiers may also have low bits that are always 0.
        case possible
        case proven
    }

    /// The evidence that identifiers were rounded as floats; nil unless all are floats above 2^53.
    private var rounding: Rounding? {
        var (bitCount, isProven) = (0, false)
        for value in Set(identifiers.map(\.value)) {
            let text = value.plainText
            guard let float = Double(text), float.isFinite, float.magnitude > 0x1p53 else {
                return nil
            }
            let isExact = UInt64(text).map { UInt64(exactly: float) == $0 } ?? false
            // Go and JavaScript print the shortest digits that identify the float, and then zeros.
            guard isExact || Self.digits(of: text) == Self.digits(of: "\(float)") else {
                return nil
            }
            isProven = isProven || !isExact || float.significandBitPattern & 1 == 1
            bitCount += float.ulp.exponent
        }
        // Each bit of precision that a float lacks halves the chance of a coincidence.
        return bitCount < 20 ? nil : isProven ? .proven : .possible
    }

    /// Returns the significant digits of a number.
    private static func digits(of number: String) -> String {
        let digits = number.prefix { $0 != "e" && $0 != "E" }.filter(\.isNumber)
        return String(digits.reversed().drop { $0 == "0" })
    }

    /// The unit of a timestamp that occurs in all identifiers, and a flag that is true if nothing
    /// else changes in a node's identifiers; nil if there is no timestamp.
    private var clock: (unit: String, isAll: Bool)? {
        let parts = identifiers.map { id -> (time: Int, rest: String)? in
            let runs = id.value.description.split { !$0.isNumber }
            // A number above a billion is a timestamp, not a counter.
            guard let run = runs.first(where: { Int($0) ?? 0 > 1_000_000_000 }), let time = Int(run)
            else { return nil }
            return (
                time, id.node + id.value.description.replacing(run, with: "", maxReplacements: 1)
            )
        }.compactMap(\.self)
        let times = Set(parts.map(\.time)).sorted()
        guard parts.count == identifiers.count, let origin = times.first, times.count > 1,
            let first = identifiers.first, let last = identifiers.last,
            last.call.request.sentAt - first.call.answer.sentAt > .milliseconds(400)
        else { return nil }
        let units = [
            (1.0, "second"), (1e3, "millisecond"), (1e6, "microsecond"), (1e9, "nanosecond"),
        ]
        // A counter that starts at the current time and serves 1,000 requests per second has no
        // gaps.
        let hasGaps = zip(times, times.dropFirst()).contains { $1 - $0 > 2 }
        let unit = units.first { perSecond, _ in
            var (low, high) = (-Double.infinity, Double.infinity)
            for (id, part) in zip(identifiers, parts) {
                let seconds = Double(part.time - origin) / perSecond
                low = max(
                    low, id.call.request.sentAt.sinceStart.inSeconds - seconds - 1 / perSecond)
                high = min(high, id.call.answer.sentAt.sinceStart.inSeconds - seconds)
            }
            return low < high + 0.1 && (perSecond == 1 || hasGaps)
        }
        let isAll = Set(parts.map(\.rest)).count == Set(identifiers.map(\.node)).count
        // The last digits of a finer unit may well be a counter.
        return unit.map { ($0.1, isAll && $0.0 <= 1e3) }
    }
}
