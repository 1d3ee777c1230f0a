import Engine
import Formats
import Text

/// The run that a command line asks for, with what the report needs from the options: the warnings,
/// the preset and the challenge.
///
/// The run may come from a session:
///
///     --topology heap --seed 7      options alone
///     --do 'kill n3@2s end@9s'      a session that was typed
///     --scenario session.json       a stored session, which has a digest
///
/// A stored session may have stopped between two events of the same instant. Its file records that
/// as a number of events, whereas `--do` can only give a time, as in `end@9s`.
struct RunRequest {
    /// The scenario, with the commands of the session as its script.
    private(set) var scenario: Scenario
    /// The session of `--do` or `--scenario`; nil if neither is given.
    private(set) var session: Session?
    /// Nil if the request does not come from a command line.
    private var sessionOptions: SessionOptions?
    private var options = ScenarioOptions()

    init(_ scenario: Scenario = Scenario()) { self.scenario = scenario }

    /// Throws a `ValidationError` about the first mistake.
    ///
    /// - Parameters:
    ///   - replaysToLastEvent: True to end a stored session after its recorded number of events.
    ///   - isJob: True if the run is one of the many runs of a sweep. This skips the checks that
    ///     the options have an effect, and that a command such as `drop message 17` names a message
    ///     that is sent. The sweep has made them for all its runs together.
    init(
        _ sessionOptions: SessionOptions, _ options: ScenarioOptions,
        replaysToLastEvent: Bool = false,
        isJob: Bool = false
    ) throws {
        // Bare words, such as `heap` for `--topology heap`, are parsed into `sessionOptions`, but
        // belong to `options`.
        var sessionOptions = sessionOptions
        let options = try sessionOptions.moveBareWords(to: options)
        let session = try sessionOptions.session(with: options, checksMessages: !isJob)

        if let session {
            let isStored = session.digest != nil
            if replaysToLastEvent && isStored {
                scenario = try session.replayScenario()
            } else {
                scenario = try session.scenarioWithCommandsAsScript()
            }
        } else {
            scenario = try options.scenario()
        }

        if !isJob {
            try sessionOptions.checkAreClear(options, in: scenario)
            if session == nil { try options.given.checkEffects(in: [scenario]) }
        }
        self.session = session
        self.sessionOptions = sessionOptions
        self.options = options
    }

    var preset: String? { options.given.presetName }

    /// The challenge that was named, or in which the stored run was judged; nil for none.
    var challenge: BroadcastChallenge? { options.given.challenge ?? session?.challenge }

    /// True if the command line names a challenge, which then decides the exit status.
    var asksAboutChallenge: Bool { options.given.challenge != nil }

    /// The `challenge`, if its verdict is to include the runs that it requires. A stored run keeps
    /// the kind of verdict that it has.
    var wholeChallenge: BroadcastChallenge? {
        let isWhole = asksAboutChallenge || session?.hasWholeChallenge == true
        return isWhole ? challenge : nil
    }

    /// True if the options describe any run but the default one.
    var differsFromDefault: Bool {
        scenario != Scenario() || options.presetWasGiven || options.seedWasGiven
    }

    // MARK: Notices

    func printWarnings() {
        Scenario.printWarnings(options.given.idlePaceWarnings(in: [scenario]))
        Scenario.printWarnings([session?.replayWarning].compactMap(\.self))
        if options.given.contains("topology") { Scenario.warnAboutUnusedTopology(in: [scenario]) }
        Scenario.warnAboutSettingsAndCost(of: [scenario])
    }

    /// Prints the warnings about a finished run:
    ///
    /// - The `result` of its script lists commands that had no effect.
    /// - Its `digests`, one for each seed, are not those that another version has stored.
    ///
    /// After Ctrl-C, nothing is printed.
    func printResultWarnings(_ result: ScriptResult?, digests: [UInt64]) {
        guard !ProgressLine.isInterrupted else { return }
        Scenario.warnAboutUnusedCommands(listedIn: result?.unusedCommands ?? [])

        let mismatch = session?.mismatchWarning(forDigests: digests)
        Scenario.printWarnings([mismatch].compactMap(\.self))
    }

    /// Returns the run to make instead, if the replay of a stored session was not exact. The
    /// `digest` of the replay is compared with the stored one:
    ///
    /// - They agree, or cannot be compared: returns nil.
    /// - They differ, and another version has saved the session: returns a request for the closest
    ///   replay, with the same commands at the same times.
    /// - They differ, and this version has saved it: throws a `ValidationError`.
    func fallbackRequest(afterDigest digest: UInt64) throws -> RunRequest? {
        guard let session, let sessionOptions else { return nil }
        guard let fallback = try sessionOptions.fallbackSession(for: session, replayDigest: digest)
        else { return nil }

        var request = self
        request.session = fallback
        request.scenario = try fallback.approximateScenario()
        return request
    }

    // MARK: Commands

    var repeatCommand: String {
        guard let sessionFileArguments else { return command(for: scenario) }
        return Launcher.lab.command(["run"] + sessionFileArguments)
    }

    func command(for variant: Scenario, extraOptions options: [String] = []) -> String {
        variant.command(extraOptions: options, preset: preset, challenge: challenge)
    }

    /// Returns the shell command that explains `value`; nil if only `run` can repeat the session.
    func command(explaining value: ValueID) -> String? {
        guard let sessionFileArguments else {
            return scenario.command("explain", extraOptions: ["\(value)"], preset: preset)
        }

        // `explain` needs the session's commands as text, which not every stored session allows.
        let canBeScripted = (try? session?.scenarioWithCommandsAsScript()) != nil
        guard canBeScripted else { return nil }
        return Launcher.lab.command(["explain", "\(value)"] + sessionFileArguments)
    }

    /// The options that name the file of a stored session, such as `--scenario session.json`, if
    /// the run ends after a certain number of events, which only that file records. Nil for any
    /// other run.
    private var sessionFileArguments: [String]? {
        guard scenario.script?.eventCountAtEnd != nil, let path = sessionOptions?.scenario else {
            return nil
        }

        // A session does not store the code of its protocol file.
        var arguments = ["--scenario", path]
        if let file = scenario.protocolFile { arguments += ["--protocol", file.path] }
        return arguments
    }
}
