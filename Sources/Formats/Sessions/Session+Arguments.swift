package import Engine

/// Sessions as arguments of a command line: options of a scenario, and `--do` with the commands and
/// their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
extension Session {
    /// Creates a session of `scenario` from the text of `--do`. Unless the text names an earlier
    /// version, the models are today's.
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
        let entries = session.entries.dropFirst(session.scenario.firstBroadcast == nil ? 0 : 1)
        return Session(scenario: session.scenario, entries: Array(entries), end: session.end)
    }

    /// The arguments that repeat the session in any of our programs; nil if arguments cannot
    /// express it.
    package var arguments: [String]? {
        let preset = scenario.endlessPresetArguments
        let judged = challenge.flatMap { scenario.shortestArguments(challenge: $0) }
        guard let options = preset ?? judged ?? scenario.shortestArguments() else { return nil }
        guard let lines = timedLines, lines.allSatisfy({ !$0.isLongGraph }) else { return nil }

        var words = plannedRun.linePrefixWords(hasEnd: end != nil, isEndless: preset != nil) + lines
        if !engine.hasSameEvents(as: .current) {
            words.insert("\(SessionLine.enginePrefix)\(engine.number)", at: 0)
        }
        return scenario.usualSpelling(of: options)
            + (words.isEmpty ? [] : ["--do", words.joined(separator: " ")])
    }

    /// The commands and the end with their times. Of the first broadcast of an endless run, only an
    /// unusual origin is given. Nil if that broadcast is missing.
    package var timedLines: [String]? { recordedScript(endingAt: end?.instant)?.lines }
}

extension PlannedRun {
    /// Returns the words before the commands of a line for this run. They name the version if the
    /// line could otherwise be taken for that of an earlier one.
    package func linePrefixWords(hasEnd: Bool, isEndless: Bool) -> [String] {
        let needsVersion = hasEnd && !modelsOfUnmarkedLines.isEmpty
        return (needsVersion ? ["\(SessionLine.versionPrefix)\(ReleaseNumber.current)"] : [])
            + (isEndless ? [SessionLine.endlessKeyword] : [])
    }
}
