import Engine
import Formats
import Text

/// The lines of a report on *coverage*: the time, the rounds and the messages until a certain share
/// of the nodes, the *level*, had a value that a client had broadcast.
///
///     to 90 %      1400 ms, 7 rounds, 61 messages
///
/// A `Fact` is one line of a report: a name and its text.
extension RunReport {
    /// A line for each level; empty unless the run has a single value, or gossip runs in rounds.
    var coverageFacts: [Fact] {
        let coverages = Coverage.Level.allCases.map(coverage)
        // All levels count the same values.
        let valueCount = coverages[0].valueCount
        let hasRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        guard valueCount == 1 || (valueCount > 1 && hasRounds) else { return [] }

        return coverages.map { Fact("to \($0.level.rawValue) %", text(of: $0)) }
    }

    /// Returns a text such as `1400 ms, 7 rounds, 61 messages`, or `never for 2 of 40 values`.
    private func text(of coverage: Coverage) -> String {
        let values = coverage.valueCount.groupedWithNoun("value")
        let hasSeveralValues = coverage.valueCount > 1

        let missedCount = coverage.valueCount - coverage.reachedCount
        guard missedCount == 0 else {
            // A *partial* run was stopped before its end.
            let never = isPartial ? "not so far" : "never"
            return hasSeveralValues ? "\(never) for \(missedCount.grouped) of \(values)" : never
        }

        var parts: [String] = []
        if let milliseconds = coverage.milliseconds { parts.append("\(milliseconds.fixed(0)) ms") }
        if let rounds = coverage.rounds { parts.append(Self.amount(rounds, of: "round")) }
        if let messages = coverage.messages { parts.append(Self.amount(messages, of: "message")) }

        let meanRemark = hasSeveralValues ? ", mean of \(values)" : ""
        return parts.joined(separator: ", ") + meanRemark
    }

    /// Returns `1 round`, `7 rounds` or `7.5 rounds`.
    private static func amount(_ number: Double, of noun: String) -> String {
        guard let whole = Int(exactly: number) else { return "\(number.fixed(1)) \(noun)s" }
        return whole.withNoun(noun)
    }
}
