import ArgumentParser
package import Engine
import Text

/// Goals as people write them: `p99 <= 1s`, `msgs/op <= 20`.
package enum GoalText {
    /// The metrics by name. The prefix `near-` ignores the slowest 1 % of the nodes.
    package static let metrics: [(name: String, metric: GoalMetric)] = {
        let shares = [("median", 0.5), ("p95", 0.95), ("p99", 0.99), ("max", 1)]
        return shares.map { ($0.0, .everywhere(share: $0.1)) }
            + shares.map { ("near-\($0.0)", .nearlyEverywhere(share: $0.1)) }
            + [
                ("msgs/op", .messagesPerOperation), ("bytes/op", .bytesPerOperation),
                ("rounds", .rounds), ("residue", .residue),
                ("detect", .detection), ("false-deaths", .falseDeaths),
            ]
    }()

    /// An explanation for the help.
    package static let help = """
        A goal is an upper limit on a metric. 'p99 <= 1s' means that 99 % of the values reach all \
        nodes within a second. The metrics are median, p95, p99 and max; the same with the prefix \
        near-, as in near-p99, for 99 % of the nodes instead of all; msgs/op and bytes/op; \
        rounds, where gossip runs in rounds; and residue, the share of the nodes that a value \
        misses. 'reached-share >= 99%' is the same as 'residue <= 1%'.

        advise has two more, for failure detection: 'detect <= 10s' (p95 of the time until all \
        nodes know of a crash) and 'false-deaths <= 0' (false positives per run: live nodes that \
        are declared dead).
        """

    /// Parses a goal. Failure detection goals need separate runs, so only `advise` sets
    /// `allowsDetectionGoals`. Throws a `ValidationError` that says what is expected.
    package static func parse(_ text: String, allowsDetectionGoals: Bool = false) throws -> Goal {
        if text.drop(while: \.isWhitespace).hasPrefix("reached") { return try reach(in: text) }
        let parts = text.split(maxSplits: 1, omittingEmptySubsequences: false) { "<≤".contains($0) }
        let name = parts[0].filter { !$0.isWhitespace }
        let names = metrics.map(\.name)
        guard let metric = metrics.first(where: { $0.name == name })?.metric else {
            throw ValidationError(
                "'\(text)' must begin with one of \(names.joined(separator: ", ")), as in "
                    + "'p99 <= 1s'" + name.suggestion(among: names))
        }
        guard allowsDetectionGoals || !metric.isAboutFailureDetection else {
            throw ValidationError("only 'gossip-lab advise' knows the goal '\(name)'.")
        }
        let limit = parts.last?.filter { !$0.isWhitespace && $0 != "=" } ?? ""
        let bytes = metric == .bytesPerOperation ? OptionText.bytes(limit[...]) : nil
        let value =
            metric.isTime
            ? OptionText.span(limit[...])?.inMilliseconds
            : metric == .residue
                ? OptionText.share(limit[...])
                : OptionText.number(limit[...]) ?? bytes.map(Double.init)
        guard parts.count == 2, let value, value.isFinite, value >= 0 else {
            throw ValidationError(
                "'\(text)' must have a limit, as in '\(name) <= "
                    + (metric.isTime
                        ? "1s' or '\(name) <= 500ms'" : metric == .residue ? "1%'" : "20'"))
        }
        return Goal(metric, atMost: value)
    }

    /// Parses a lower limit on the share of the nodes that a value reaches.
    private static func reach(in text: String) throws -> Goal {
        let parts = text.filter { !$0.isWhitespace && $0 != "=" }.split { ">≥".contains($0) }
        guard parts.count == 2, ["reached", "reached-share"].contains(parts[0]),
            let share = OptionText.share(parts[1])
        else {
            throw ValidationError("'\(text)' must have a lower limit, as in 'reached-share >= 99%'")
        }
        return Goal(.residue, atMost: 1 - share)
    }

    /// Returns the name of a metric, as in a goal.
    package static func name(of metric: GoalMetric) -> String {
        metrics.first { $0.metric == metric }?.name ?? ""
    }

    /// Returns the goal as a sentence without a full stop:
    /// `99 % of the values are at all nodes within 1 s`.
    package static func words(for goal: Goal) -> String {
        let time = TimeSpan.microseconds(Int64(goal.limit * 1_000)).spaced
        return switch goal.metric {
        case .everywhere(let share): "\(values(share)) at all nodes within \(time)"
        case .nearlyEverywhere(let share): "\(values(share)) at 99 % of the nodes within \(time)"
        case .messagesPerOperation: "at most \(goal.limit.plain) messages per operation"
        case .bytesPerOperation: "at most \(goal.limit.plain) bytes per operation"
        case .rounds: "convergence within \(goal.limit.plain) rounds"
        case .residue:
            "a value reaches at least \((((1 - goal.limit) * 1e8).rounded() / 1e6).plain) % of the nodes"
        case .detection: "95 % of the crashes are known to all within \(time)"
        case .falseDeaths where goal.limit == 0: "no live node is declared dead"
        case .falseDeaths: "at most \(goal.limit.plain) live nodes are declared dead in a run"
        }
    }

    private static func values(_ share: Double) -> String {
        share == 1 ? "every value is" : "\(Int((share * 100).rounded())) % of the values are"
    }
}
