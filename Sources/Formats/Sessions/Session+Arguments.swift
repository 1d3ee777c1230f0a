package import Engine

/// Converts a session to and from command-line arguments: the options of its scenario, and `--do`
/// with the commands and their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
extension Session {
    /// Creates a session of `scenario` from the text of `--do`. The models are today's unless the
    /// text names an earlier release; no release is guessed from the way the line looks.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    init(commandText text: String, in scenario: Scenario) throws {
        self = try SessionLine(text).sessionChoosingModels(
            in: scenario, given: GivenSettings(), mayGuessRelease: false)
    }

    /// Returns a session whose `entries` are only the commands that are written in `text`, a text
    /// as for `--do`. Unlike `init(commandText:in:)`, it has no automatic first broadcast.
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

        guard let commands = timedLines else { return nil }
        // A command may spell out a whole graph, and so be too long for a command line.
        if commands.contains(where: \.isLongGraph) { return nil }
        let words = prefixWords(isEndless: endlessPreset != nil) + commands

        var arguments = scenario.usualSpelling(of: options)
        if !words.isEmpty { arguments += ["--do", words.joined(separator: " ")] }
        return arguments
    }

    /// Returns the words of `--do` before the commands. They begin with an `engine=` word if the
    /// session is from a revision of the simulator whose events differ from today's.
    private func prefixWords(isEndless: Bool) -> [String] {
        let words = plannedRun.linePrefixWords(hasEnd: end != nil, isEndless: isEndless)
        if engine.hasSameEvents(as: .current) { return words }
        return ["\(SessionLine.enginePrefix)\(engine.number)"] + words
    }

    /// The commands and the end with their times: `["kill n3@1", "restart@2", "end@4"]`.
    ///
    /// The first broadcast of an endless run is not listed, because `--do` adds it. If it is not at
    /// the default node, a word such as `origin=n0` names its node.
    ///
    /// It is nil if `--do` cannot repeat the commands, as when an endless run lacks that broadcast.
    package var timedLines: [String]? { recordedScript(endingAt: end?.instant)?.lines }
}

extension PlannedRun {
    /// Returns the words that precede the commands in `--do` for this run, such as `version=0.14.0`
    /// and `endless`. `hasEnd` is true if the commands close with a word such as `end@9`.
    package func linePrefixWords(hasEnd: Bool, isEndless: Bool) -> [String] {
        // Early releases printed their commands with `end@…` and without a version, so such a line
        // may be given their models (see `LegacyLineDetector`). Naming today's version prevents
        // that, which is needed only if one of those models would change this run.
        let needsVersion = hasEnd && !modelsAssumedWithoutVersion.isEmpty

        var words: [String] = []
        if needsVersion { words.append("\(SessionLine.versionPrefix)\(ReleaseNumber.current)") }
        if isEndless { words.append(SessionLine.endlessKeyword) }
        return words
    }
}
