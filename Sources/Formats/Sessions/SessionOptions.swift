import ArgumentParser
import Engine

/// The options that repeat a session: a file, or the commands that were given in it.
package struct SessionOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Open an exported session, or the scenario of a report by 'gossip-lab run'.",
            valueName: "file"), completion: .file())
    var scenario: String?

    @Option(
        name: .customLong("do"), parsing: .upToNextOption,
        help: ArgumentHelp(
            "Commands with their times, as the dashboard prints them when it ends.",
            discussion: """
                For example 'heap@2 cut n0-n9|n10-n24@5.1 heal@8 end@20': any command that changes \
                the running cluster, with the time in seconds. The options of the scenario then \
                change the dashboard's cluster, whose clients never stop. Quotes protect | and > from \
                the shell.
                """,
            valueName: "commands"))
    var commands: [String] = []

    /// Creates an empty set of options.
    package init() {}

    /// True if one of the options is given.
    package var areGiven: Bool { scenario != nil || !commands.isEmpty }

    /// Throws a `ValidationError` if the repeated run does not end with the digest of the session,
    /// as it must with the same engine.
    package func check(_ session: Session, against digest: UInt64?) throws {
        guard session.digest ?? digest == digest || !session.engine.hasSameDigests(as: .current)
        else {
            let python =
                session.scenario.protocolFile == nil
                ? "" : ", or made with another version of Python"
            throw ValidationError(
                "'--scenario \(scenario ?? "")' was edited\(python): its commands do not lead to its digest. "
                    + "Use the file as it was exported.")
        }
    }

    /// Returns the session that the options describe, together with those of a scenario; nil if
    /// none of them is given.
    ///
    /// Throws a `ValidationError` that says what is wrong.
    package func session(with options: ScenarioOptions) throws -> Session? {
        if let scenario {
            let session = try Session(fileAt: scenario, loading: options.given)
            guard !options.presetWasGiven, commands.isEmpty,
                try options.scenario(base: session.scenario) == session.scenario
            else {
                throw ValidationError(
                    "'--scenario' describes the whole run: leave the other scenario options out.")
            }
            return session
        }
        guard !commands.isEmpty else { return nil }
        let base = try options.scenario(base: .opening)
        do {
            let session = try Session(
                doing: commands.joined(separator: " "), in: base, given: options.given)
            try session.checkMessageCommands()
            return session
        } catch {
            throw ValidationError("'--do': \(error)")
        }
    }
}
