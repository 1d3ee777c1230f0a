package import Engine
package import JSON

/// Writes a session as JSON.
///
/// The JSON is the report of `gossip-lab run --format json`, with these further members:
///
///     "commands": [{"us": 0, "events": 0, "do": "broadcast n4"}, …],
///     "end": {"us": 9000000, "events": 5120}
///
/// `us` and `events` form a `WatchedRun.Moment`.
///
/// A session may also have these members beside `commands`:
///
/// - `do`: the typed script, such as `engine=4 endless kill 30%@1 end@9`. `commands` then has the
///   nodes that this run chose.
/// - `final-faults`: true if the run treated its faults as permanent after its last command.
/// - The members of `ComparisonFacts`, which restore the dashboard's comparison.
extension Session {
    /// Returns the session as JSON, including the report on its run, and the verdict if it has a
    /// `challenge`.
    package func json(with report: RunReport) -> JSONValue {
        json(extending: report.json).withVerdict(in: challenge, on: [ChallengeEvidence(report)])
    }

    package func json(extending report: JSONValue) -> JSONValue {
        guard case .object(var object) = report else { return report }
        object["scenario"] = plannedRun.json

        // A session has `end` in place of the report's member for a run that was stopped early.
        object[RunReport.earlyEndKey] = .none

        let commands = zip(entries, commandTexts).map { entry, text in
            Self.json(of: entry.moment).appendingMember("do", .string(text))
        }
        object.append("commands", .array(commands))
        if let end { object.append("end", Self.json(of: end)) }
        if let scriptAsTyped { object.append("do", .string(scriptAsTyped.text)) }
        if hasPermanentFaults { object.append("final-faults", .bool(true)) }

        return comparisonFacts.added(to: .object(object))
    }

    private static func json(of moment: WatchedRun.Moment) -> JSONValue {
        ["us": JSONValue(moment.instant.microseconds), "events": JSONValue(moment.eventCount)]
    }
}
