package import Engine

/// Converts a session to and from command-line arguments: the options of its scenario, and `--do`
/// with the commands and their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
extension Session {
    /// Creates a session of `scenario` from the text of `--do`. Throws a `ValidationError` that
    /// says what is wrong.
    init(commandText text: String, in scenario: Scenario) throws {
        self = try SessionLine(text).session(in: scenario)
    }

    /// Returns a session whose `entries` are only the commands that are written in `text`, a text
    /// as for `--do`. It has no automatic first broadcast.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    package static func parseScript(_ text: String, in scenario: Scenario) throws -> Session {
        let session = try Session(commandText: text, in: scenario)
        let entries = session.entries.dropFirst(session.scenario.firstBroadcastCount)
        return Session(scenario: session.scenario, entries: Array(entries), end: session.end)
    }

    /// The arguments that repeat the session in any of our programs; nil if arguments cannot
    /// express it.
    ///
    ///     ["--challenge", "3c", "--protocol", "hub", "--do", "heap@1 end@9"]
    package var arguments: [String]? {
        // No option lifts the time limit of a preset such as `memberlist-lan`. An endless run of it
        // gets the options of the limited run, and the word `endless` in `--do`.
        let endlessPreset = scenario.endlessPresetArguments

        let withChallenge = challenge.flatMap { scenario.shortestArguments(challenge: $0) }
        guard let options = endlessPreset ?? withChallenge ?? scenario.shortestArguments() else {
            return nil
        }

        guard let script = recordedScript(endingAt: end?.instant) else { return nil }
        // A command may spell out a whole graph, and so be too long for a command line.
        if script.lines.contains(where: \.isLongGraph) { return nil }
        let liftsTimeLimit = endlessPreset != nil || scenario.isEndlessUntilConverged
        let line = script.argument(in: scenario, liftsTimeLimit: liftsTimeLimit)

        var arguments = scenario.usualSpelling(of: options)
        if !line.isEmpty { arguments += ["--do", line] }
        return arguments
    }

    /// The commands and the end with their times: `["kill n3@1", "restart@2", "end@4"]`.
    ///
    /// The first broadcast of an endless run is not listed, because `--do` adds it. If it is not at
    /// the default node, a word such as `origin=n0` names its node.
    ///
    /// It is nil if `--do` cannot repeat the commands, as when an endless run lacks that broadcast.
    package var timedLines: [String]? { recordedScript(endingAt: end?.instant)?.lines }
}

extension Scenario {
    /// True if a line needs the word `endless`, because its `end` would not replace the time limit.
    package var isEndlessUntilConverged: Bool { workload.isUntilConverged && !endsAtConvergence }
}

extension Script {
    /// Returns the value of `--do` in a run of `scenario`. With `liftsTimeLimit`, it has the word
    /// `endless`. A line whose commands would be refused as a slip, if typed, names the version.
    package func argument(in scenario: Scenario, liftsTimeLimit: Bool = false) -> String {
        var words: [String] = []
        if slip(in: PlannedRun(scenario).scenarioWithoutScript) != nil {
            words.append("\(SessionLine.versionPrefix)\(ReleaseNumber.current)")
        }
        if liftsTimeLimit { words.append(SessionLine.endlessKeyword) }
        return (words + lines).joined(separator: " ")
    }
}
