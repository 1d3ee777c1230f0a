import ArgumentParser
package import Engine

/// Sessions as arguments of a command line: options of a scenario, and `--do` with the commands and
/// their times, such as `heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@9`.
extension Session {
    /// Creates a session of `scenario` from the text of `--do`. Unless the text names an earlier
    /// version, the models are today's.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    init(doing text: String, in scenario: Scenario) throws {
        self = try SessionLine(text).session(
            in: scenario, given: GivenSettings(), mayBePrinted: false)
    }

    /// Returns the commands in the text of `--do`, without the first broadcast of an endless run.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    package static func script(_ text: String, in scenario: Scenario) throws -> Session {
        let session = try Session(doing: text, in: scenario)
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

        var words = planned.lineStart(hasEnd: end != nil, isEndless: preset != nil) + lines
        if !engine.hasSameEvents(as: .current) {
            words.insert("\(SessionLine.enginePrefix)\(engine.number)", at: 0)
        }
        return scenario.usualSpelling(of: options)
            + (words.isEmpty ? [] : ["--do", words.joined(separator: " ")])
    }

    /// The commands and the end with their times. Of the first broadcast of an endless run, only an
    /// unusual origin is given. Nil if that broadcast is missing.
    package var timedLines: [String]? {
        var commands = zip(entries, lines).map { "\($1)@\($0.moment.instant.inSeconds)" }
        if let first = scenario.firstBroadcast {
            // The scenes of a lesson begin in another way.
            guard let entry = entries.first, case .broadcast(let origin) = entry.liveCommand,
                entry.moment.instant == .zero
            else { return nil }
            commands.removeFirst()
            if entry.liveCommand != first {
                commands.insert("\(SessionLine.originPrefix)\(origin)", at: 0)
            }
        }
        return commands + (end.map { ["end@\($0.instant.inSeconds)"] } ?? [])
    }

    /// Throws a `ValidationError` if the session would run for ever.
    private func checkEnd() throws {
        guard end == nil, scenario.length == nil else { return }
        let last = Int(entries.last?.moment.instant.sinceStart.inSeconds ?? 0)
        let seconds = last < 20 ? 20 : last + 20
        let start = planned.lineStart(hasEnd: true, isEndless: false).first
        throw ValidationError(
            "the session has no end: add one, such as end@\(seconds) after the commands"
                + (start.map { " with \($0) before them" } ?? "")
                + ", or '--time-limit \(seconds)'.")
    }

    /// Returns the scenario with the session's commands as its script, which files and commands can
    /// express. Throws a `ValidationError`.
    package func scripted() throws -> Scenario {
        try checkEnd()
        guard isRecorded else { return scenario }
        guard let lines = timedLines, scenario.script == nil else {
            throw ValidationError(
                "only 'gossip-lab run' and the dashboard can repeat this session.")
        }
        let start =
            ["\(SessionLine.enginePrefix)\(EngineVersion.current.number)"]
            + (scenario.workload.timeLimit == nil ? [SessionLine.endless] : [])
        var scripted = scenario
        scripted.script = Script(
            (start + lines).joined(separator: " "), lines: lines, commands: timedCommands,
            end: end?.instant)
        return scripted
    }

    /// Returns the scenario that repeats a stored session up to its last event. Unlike the result
    /// of `scripted`, it may have no text. Throws a `ValidationError`.
    package func replayed() throws -> Scenario {
        try checkEnd()
        guard isRecorded else { return scenario }
        // The dashboard may have added commands to a scenario that had a script.
        let commands = (scenario.script?.commands ?? []) + timedCommands
        var replayed = scenario
        replayed.script =
            (try? scripted())?.script
            ?? Script("", commands: commands.sorted { $0.instant < $1.instant }, end: end?.instant)
        replayed.script?.lastEventCount = end?.eventCount
        return replayed
    }

    private var timedCommands: [(instant: Instant, command: LiveCommand)] {
        entries.map { ($0.moment.instant, $0.liveCommand) }
    }
}

extension Scenario {
    /// Returns the scenario with the script in `text`, under `models`. Throws a `ValidationError`.
    func following(_ text: String, with models: [LegacyModel] = []) throws -> Scenario {
        try SessionLine(text).session(in: PlannedRun(self).start, with: models).scripted()
    }
}

extension PlannedRun {
    /// Returns the words before the commands of a line for this run. They name the version if the
    /// line could otherwise be taken for that of an earlier one.
    package func lineStart(hasEnd: Bool, isEndless: Bool) -> [String] {
        let needsVersion = hasEnd && !modelsOfUnmarkedLines.isEmpty
        return (needsVersion ? ["\(SessionLine.versionPrefix)\(ReleaseNumber.current)"] : [])
            + (isEndless ? [SessionLine.endless] : [])
    }
}
