/// The metrics of `Coverage`, such as `time-to-90`: the time until 90 % of the live nodes have a
/// value.
extension Metric {
    /// The rows of all levels. `RunTable` has written them as CSV columns since version 0.11.0, so
    /// their order is part of that format.
    package static let allCoverageMetrics: [Metric] = Coverage.Level.allCases.flatMap(coverage)

    package static func coverage(_ level: Coverage.Level) -> [Metric] {
        [time(to: level), rounds(to: level), messages(to: level)]
    }

    package static func time(to level: Coverage.Level) -> Metric {
        row("time", .milliseconds, to: level) { $0.milliseconds }
    }

    package static func rounds(to level: Coverage.Level) -> Metric {
        row("rounds", .number, to: level) { $0.rounds }
    }

    package static func messages(to level: Coverage.Level) -> Metric {
        row("messages", .count, to: level) { $0.messages }
    }

    /// Returns a metric such as `time-to-90`, where `noun` is "time". `value` picks its number from
    /// a report's coverage at `level`.
    private static func row(
        _ noun: String, _ unit: MetricUnit, to level: Coverage.Level,
        _ value: @escaping @Sendable (Coverage) -> Double?
    ) -> Metric {
        let percent = level.rawValue
        return Metric(
            "\(noun)-to-\(percent)", unit, "\(noun) to \(percent) % coverage",
            path: ["propagation", "until-\(percent)-percent-of-nodes", noun], coverageDefinition,
            .report { value($0.coverage(level)) })
    }

    private static let coverageDefinition =
        "The time, the rounds and the messages until 90 or 95 % of the live nodes have a value, "
        + "with the messages that are sent at that instant. Rounds need gossip in rounds. With "
        + "several values, each is the mean over the values, and a message counts towards one "
        + "value, as in `msgs/value`. `never` if any value has not got that far."
}
