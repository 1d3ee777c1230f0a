package import Engine

/// Sessions as arguments of a command line: options of a scenario, and `--do` with the commands and
/// their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
///
/// An *endless* run has no time limit, and begins with an automatic *first broadcast*. A line may
/// name an earlier release, and then gets its *models*: the ways in which it ran a scenario.
extension Session {
    /// Creates a session of `scenario` from the text of `--do`. The models are today's unless the
    /// text names an earlier release; no release is guessed from the way the line looks.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    init(commandText text: String, in scenario: Scenario) throws {
        self = try SessionLine(text).session(
            in: scenario, given: GivenSettings(), mayBePrinted: false)
    }

    /// Returns the commands in the text of `--do`, without the first broadcast of an endless run.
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
        // The options: those of a preset that runs endlessly, or with the challenge, or plain.
        let endlessPreset = scenario.endlessPresetArguments
        let withChallenge = challenge.flatMap { scenario.shortestArguments(challenge: $0) }
        guard let options = endlessPreset ?? withChallenge ?? scenario.shortestArguments() else {
            return nil
        }
        guard let lines = timedLines, !lines.contains(where: \.isLongGraph) else { return nil }

        // The value of `--do`.
        var words: [String] = []
        if !engine.hasSameEvents(as: .current) {
            words.append("\(SessionLine.enginePrefix)\(engine.number)")
        }
        words += plannedRun.linePrefixWords(hasEnd: end != nil, isEndless: endlessPreset != nil)
        words += lines

        var arguments = scenario.usualSpelling(of: options)
        if !words.isEmpty { arguments += ["--do", words.joined(separator: " ")] }
        return arguments
    }

    /// The commands and the end with their times: `["kill n3@1", "restart@2", "end@4"]`.
    ///
    /// Of the first broadcast of an endless run, only an unusual origin is given. Nil if that
    /// broadcast is missing.
    package var timedLines: [String]? { recordedScript(endingAt: end?.instant)?.lines }
}

extension PlannedRun {
    /// Returns the words before the commands of a line for this run, such as `version=0.14.0` and
    /// `endless`. They name the version if the line could otherwise be taken for that of an earlier
    /// release (see `LegacyLineDetector`).
    package func linePrefixWords(hasEnd: Bool, isEndless: Bool) -> [String] {
        var words: [String] = []
        // `modelsOfUnmarkedLines` would change this run if its line were taken for an old one.
        let mayLookOld = hasEnd && !modelsOfUnmarkedLines.isEmpty
        if mayLookOld { words.append("\(SessionLine.versionPrefix)\(ReleaseNumber.current)") }
        if isEndless { words.append(SessionLine.endlessKeyword) }
        return words
    }
}
