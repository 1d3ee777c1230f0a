import Engine
import Formats
import Text

/// The run that a command line asks for. It carries the challenge, the preset and the warnings from
/// the options to the report. `run`, `trace` and `explain` read their options through it.
struct RunRequest {
    /// The scenario, with the commands of the session as its script.
    private(set) var scenario: Scenario
    /// The session of `--do` or `--scenario`; nil if neither is given.
    private(set) var session: Session?
    /// The options of a session; nil if the request does not come from a command line.
    private var repetition: SessionOptions?
    private var options = ScenarioOptions()

    /// Creates the request for a run of `scenario`, without any options.
    init(_ scenario: Scenario = Scenario()) { self.scenario = scenario }

    /// Reads the options. If `isExact` is true, a stored session runs up to its last event, even if
    /// no text of `--do` can express that. If `isJob` is true, the run belongs to a sweep, which
    /// has checked the numbers of messages with its first seed.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(
        _ repetition: SessionOptions, _ options: ScenarioOptions, isExact: Bool = false,
        isJob: Bool = false
    ) throws {
        var repetition = repetition
        let options = try repetition.moveBareWords(to: options)
        let session = try repetition.session(with: options, checksMessages: !isJob)
        let isStored = session?.digest != nil
        scenario =
            try (isExact && isStored ? session?.replayScenario() : session?.scriptedScenario())
            ?? options.scenario()
        self.session = session
        self.repetition = repetition
        self.options = options
    }

    /// The preset that was named; nil for none.
    var preset: String? { options.given.presetName }

    /// The challenge that was named, or in which the stored run was judged; nil for none.
    var challenge: BroadcastChallenge? { options.given.challenge ?? session?.challenge }

    /// True if the options describe any run but the default one.
    var differsFromDefault: Bool {
        scenario != Scenario() || options.presetWasGiven || options.seedWasGiven
    }

    // MARK: Notices

    /// Prints the warnings about the options and the scenario on standard error.
    func printWarnings() {
        Scenario.printWarnings(repetition?.warnings(about: options, in: scenario) ?? [])
        Scenario.printWarnings([session?.replayWarning].compactMap(\.self))
        if options.given.contains("topology") { Scenario.warnAboutUnusedTopology(in: [scenario]) }
        Scenario.warnAboutSettingsAndCost(of: [scenario])
    }

    /// Prints the warnings about a finished run: commands without an effect, and a protocol file
    /// that led to another `digest` in the version that saved it.
    func printResultWarnings(_ result: ScriptResult?, digest: UInt64?) {
        guard !ProgressLine.isInterrupted else { return }
        Scenario.warnAboutUnusedCommands(listedIn: result?.unusedCommands ?? [])
        let difference = digest.flatMap { session?.mismatchWarning(forDigest: $0) }
        Scenario.printWarnings([difference].compactMap(\.self))
    }

    /// Returns the request to run instead if a stored session has not ended with its `digest`; nil
    /// if it has. Throws a `ValidationError` unless the version may be the cause.
    func fallbackRequest(afterDigest digest: UInt64) throws -> RunRequest? {
        guard let session,
            let other = try repetition?.fallbackSession(for: session, replayDigest: digest)
        else { return nil }
        var request = self
        request.session = other
        request.scenario = try other.replayScenario()
        return request
    }

    /// The fact about the defaults that `--do` has changed; nil if there are none.
    var defaultsFact: Fact? {
        guard repetition?.hasCommands == true, let usual = try? options.scenario() else {
            return nil
        }
        let changed = ["rate", "gossip-mode"].filter { usual.text(of: $0) != scenario.text(of: $0) }
        guard !changed.isEmpty else { return nil }
        let list = changed.map { "--\($0) \(scenario.text(of: $0))".nonBreaking }
        return Fact(
            "defaults",
            "--do begins with those of the dashboard, \(list.joined(separator: " and ")); for "
                + "those of 'run', add the name maelstrom-grid")
    }

    // MARK: Commands

    /// The shell command that repeats the run.
    var repeatCommand: String {
        storedArguments.map { (["gossip-lab", "run"] + $0).shellCommand } ?? command(for: scenario)
    }

    /// Returns the shell command for a `variant` of the run, with further `options`.
    func command(for variant: Scenario, extraOptions options: [String] = []) -> String {
        variant.command(extraOptions: options, preset: preset, challenge: challenge)
    }

    /// Returns the shell command that explains `value`; nil if only `run` can repeat the session.
    func command(explaining value: ValueID) -> String? {
        guard let stored = storedArguments else {
            return scenario.command("explain", extraOptions: ["\(value)"], preset: preset)
        }
        guard (try? session?.scriptedScenario()) != nil else { return nil }
        return (["gossip-lab", "explain", "\(value)"] + stored).shellCommand
    }

    /// The options that name the file of a session whose end only that file has exactly; nil for
    /// any other run.
    private var storedArguments: [String]? {
        guard scenario.script?.eventCountAtEnd != nil, let path = repetition?.scenario else {
            return nil
        }
        return ["--scenario", path] + (scenario.protocolFile.map { ["--protocol", $0.path] } ?? [])
    }
}
