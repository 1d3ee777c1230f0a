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
                changes the running cluster, with its time. An end replaces the default time limit. \
                Quotes protect | and > from the shell. A first word such as version=0.15.0 selects \
                the defaults of that version.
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

    /// Throws a `ValidationError` if one of the `options` that have given `scenario` is ambiguous.
    package func checkAreClear(_ options: ScenarioOptions, in scenario: Scenario) throws {
        // A line that names its version was printed, not typed.
        if commands.contains(where: { $0.contains(SessionLine.versionPrefix) }) { return }
        try options.given.checkValuesAreClear(in: [scenario])
        try options.given.checkGossipIntervalIsClear(in: [scenario])
    }

    /// Returns the session to run in place of `session` if its replay differs from the saved run.
    ///
    /// Returns nil if no difference is known. Throws a `ValidationError` if the runs differ
    /// although this release has saved the session.
    package func fallbackSession(for session: Session, replayDigest digest: UInt64?) throws
        -> Session?
    {
        guard let savedDigest = session.digest, savedDigest != digest else { return nil }

        // Another way of computing digests explains any mismatch.
        guard session.engine.hasComparableDigests else { return nil }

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
    /// neither is given. Beside `--do`, the options change the program's `defaults`.
    ///
    /// Throws a `ValidationError` that says what is wrong. With `checksMessages`, it also throws if
    /// a command such as `drop message 17` comes too late, or names a message that is never sent.
    package func session(
        with options: ScenarioOptions, defaults: Scenario = Scenario(), checksMessages: Bool = true
    ) throws -> Session? {
        if let scenario { return try storedSession(at: scenario, with: options) }
        guard hasCommands else { return nil }

        let text = commands.joined(separator: " ")
        let scenario = try options.given.beside(commands: text).scenarioOfAnyCost(
            base: defaults.base(forCommands: text, given: options.given))
        return try options.given.session(
            commandText: text, in: scenario, checksMessages: checksMessages)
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

extension Scenario {
    /// Returns the scenario to which the `given` options apply, if this is the program's default,
    /// and `text` is the value of `--do`, if any. A mistake in `text` is reported when its session
    /// is read.
    func base(forCommands text: String?, given: GivenSettings) -> Scenario {
        guard let text, let line = try? SessionLine(text) else { return self }
        return line.base(in: self, given: given)
    }
}

extension GivenSettings {
    /// Returns the settings with the meaning that they have beside `text`, the value of `--do`,
    /// which may name an earlier version.
    func beside(commands text: String?) -> GivenSettings {
        guard let text, let release = (try? SessionLine(text))?.release else { return self }
        return Migration.settings(self, ofLineFrom: release)
    }

    /// Returns the session with the `commands` of `--do` in `scenario`, which these settings
    /// describe. Throws a `ValidationError`.
    func session(commandText commands: String, in scenario: Scenario, checksMessages: Bool = true)
        throws -> Session
    {
        do {
            let session = try SessionLine(commands).session(in: scenario, given: self)
            try session.checkEstimate()

            // A correction may have renumbered the messages of a line that names another release.
            let isOfOtherRelease = session.replayWarning != nil
            guard checksMessages, !isOfOtherRelease else { return session }

            try session.checkMessageCommands()
            let isTyped = !commands.contains(SessionLine.versionPrefix)
            if isTyped, let note = session.scriptAsTyped?.slip(in: session.scenario) {
                throw ValidationError(note)
            }
            return session
        } catch {
            throw ValidationError("'--do': \(error)")
        }
    }

    /// Returns the scenario of these settings with `seed`, and with any `commands` as its script.
    ///
    /// If `skipsInactive` is true, a setting that has no effect is left out. Throws a
    /// `ValidationError`.
    package func scenario(seed: UInt64, commandText commands: String?, skipsInactive: Bool) throws
        -> Scenario
    {
        let base = Scenario().base(forCommands: commands, given: self)
        let seeded = try beside(commands: commands)
            .scenario(base: base, skipsInactive: skipsInactive).seeded(seed)
        guard let commands else { return seeded }
        return try session(commandText: commands, in: seeded).scenarioWithCommandsAsScript()
    }
}
