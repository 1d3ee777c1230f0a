package import ArgumentParser
package import Engine

/// The arguments that name a scenario, or repeat a `Session`:
///
///     heap plumtree                 bare words, each of which stands for an option
///     --scenario session.json       an exported session, or the report of a run
///     --do 'kill n3@2s end@9s'      commands with their times
package struct SessionOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp(
            "A topology, a protocol, a preset or a file, such as heap, plumtree or mine.py.",
            valueName: "name"), completion: .list(BareWord.allNames))
    package var words: [String] = []

    @Option(
        help: ArgumentHelp(
            "Open an exported session, or the scenario of a report by 'gossip-lab run'.",
            valueName: "file"), completion: .file())
    package var scenario: String?

    @Option(
        name: .customLong("do"), parsing: .upToNextOption,
        help: ArgumentHelp(
            "Commands with their times, as the dashboard prints them when it ends.",
            discussion: """
                For example 'heap@2s cut n0-n9|n10-n24@5.1s heal@8s end@20s': any command that \
                changes the running cluster, with its time. The options of the scenario then \
                change the dashboard's cluster, whose clients never stop. Quotes protect | and > from \
                the shell. A first word such as version=0.9.0 selects the models of that version.
                """,
            valueName: "commands"))
    var commands: [String] = []

    package init() {}

    package var areGiven: Bool { scenario != nil || !commands.isEmpty }

    package var hasCommands: Bool { !commands.isEmpty }

    /// Removes the bare words, and returns `options` with the options for which they stand, such as
    /// `--topology heap` for `heap`. Throws a `ValidationError`.
    package mutating func moveBareWords(to options: ScenarioOptions) throws -> ScenarioOptions {
        var options = options
        for word in words {
            let option = try BareWord.requireOption(for: word)
            if option == "--scenario" {
                guard scenario == nil else {
                    throw ValidationError("a run has one scenario: leave '\(word)' out.")
                }
                scenario = word
            } else {
                try options.addBareWord(option, word)
            }
        }
        words = []
        return options
    }

    /// Returns the warnings about `options`. Normally they include options that have no effect.
    /// With `--scenario` or `--do`, few of those are reported, because a later command
    /// may give an option its effect.
    package func warnings(about options: ScenarioOptions, in scenario: Scenario) -> [String] {
        options.given.warnings(in: [scenario], hasCommands: areGiven)
    }

    /// Returns the session to run in place of `session` if its replay differs from the saved run.
    ///
    /// Returns nil if no difference is known. Throws a `ValidationError` if the runs differ
    /// although this release has saved the session.
    package func fallbackSession(for session: Session, replayDigest digest: UInt64?) throws
        -> Session?
    {
        guard let savedDigest = session.digest, savedDigest != digest else { return nil }

        // The earliest engines have digests that today's need not reproduce, so a mismatch shows
        // nothing.
        let areDigestsComparable = session.engine.hasSameDigests(as: .current)
        guard areDigestsComparable else { return nil }

        // Another release may have simulated the run differently, even with the same engine.
        if let approximation = session.approximateReplay { return approximation }

        var causes = "was edited"
        if session.scenario.protocolFile != nil {
            causes += ", or made with another version of Python or another math library"
        }
        throw ValidationError(
            "'--scenario \(scenario ?? "")' \(causes): "
                + "its commands do not lead to its digest. Use the file as it was exported.")
    }

    /// Returns the session of `--scenario` or `--do`, with the `options` of its scenario; nil if
    /// neither is given.
    ///
    /// Throws a `ValidationError` that says what is wrong. With `checksMessages`, it also throws if
    /// a command such as `drop message 17` comes too late, or names a message that is never sent.
    package func session(
        with options: ScenarioOptions, checksMessages: Bool = true
    ) throws -> Session? {
        if let scenario { return try storedSession(at: scenario, with: options) }
        guard hasCommands else { return nil }

        // The command line may be one that an earlier release printed to repeat a run. Printed
        // lines never have bare words such as `heap`, so those rule the guess out.
        let mayGuessRelease = !options.hasBareWords
        return try options.given.session(
            commandText: commands.joined(separator: " "),
            in: options.given.scenarioOfAnyCost(base: .dashboardBase),
            mayGuessRelease: mayGuessRelease, checksMessages: checksMessages)
    }

    /// Reads the session at `path`. Throws a `ValidationError` if other options would change it.
    private func storedSession(at path: String, with options: ScenarioOptions) throws -> Session {
        let session = try Session(fileAt: path, loading: options.given)

        // A preset or `--do` is always refused, and other options only if they change the scenario.
        let isAlwaysRefused = options.presetWasGiven || hasCommands
        let stored = session.scenario
        if try isAlwaysRefused || options.given.scenarioOfAnyCost(base: stored) != stored {
            throw ValidationError(
                "'--scenario' describes the whole run: leave the other scenario options out.")
        }

        let lacksDigest = session.storedResult?.hasDigest == false
        return lacksDigest ? session.checkedByRunning() : session
    }
}

extension GivenSettings {
    /// Returns the session with the `commands` of `--do` in `scenario`, which these settings
    /// describe. Throws a `ValidationError`.
    ///
    /// With `mayGuessRelease`, a command line that looks as if an earlier release had printed it is
    /// simulated as that release would have done it.
    func session(
        commandText commands: String, in scenario: Scenario, mayGuessRelease: Bool = false,
        checksMessages: Bool = true
    ) throws -> Session {
        do {
            let line = try SessionLine(commands)
            let session = try line.sessionChoosingModels(
                in: scenario, given: self, mayGuessRelease: mayGuessRelease)
            try session.checkEstimate()
            return checksMessages ? try session.checkingMessageCommands(of: line) : session
        } catch {
            throw ValidationError("'--do': \(error)")
        }
    }
}
