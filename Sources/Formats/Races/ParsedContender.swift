import ArgumentParser
import Engine
import Files
import JSON

/// One contender of a race, read from its word on the command line: a name such as `heap`, options
/// in quotes, or a file.
///
/// The contender's own options override the common ones. Those override the settings of a preset or
/// a file, or else of a base scenario.
struct ParsedContender {
    /// The contender as the user wrote it.
    let word: String
    /// The name of the preset, protocol or topology; nil for options or a file with a scenario.
    private(set) var name: String?
    let scenario: Scenario
    /// The options that the word gives or stands for, such as `--topology` for `heap`. They show
    /// if a common option has no effect, because every contender overrides it.
    private(set) var ownOptionNames: Set<String> = []
    /// The settings, with their values, that the word gives in quotes or as a topology's name.
    /// Empty for any other word.
    private(set) var ownSettings = GivenSettings()
    /// The notice if the file has a run of another release, which may differ today; otherwise nil.
    private(set) var changeWarning: String?

    /// Throws a `ValidationError` if `word` stands for no contender.
    static func read(_ word: String, common: [RaceArguments.Option], base: Base) throws
        -> ParsedContender
    {
        do {
            return try ParsedContender(word, common: common, base: base)
        } catch {
            throw ValidationError("\(error)\nThis is about the contender '\(word)'.")
        }
    }

    private init(_ word: String, common: [RaceArguments.Option], base: Base) throws {
        self.word = word
        let commonWords = common.flatMap(\.words)

        switch WordKind(of: word) {
        case .arguments:
            // `tree4 --loss 0.1` becomes `--topology tree4 --loss 0.1`.
            let ownWords = try BareWord.insertingOptions(word.shellWords())
            // The `name` of `--fanout=3` is `--fanout`. Values such as `tree4` get into the set
            // too, but do no harm, because only the names of options are looked up in it.
            ownOptionNames = Set(ownWords.map { RaceArguments.Option(words: [$0]).name })
            ownSettings = try Self.settings(inQuotes: ownWords)
            // Several `--nemesis` options add up, but the contender's own replace the common ones.
            let hasOwnNemesis = ownSettings.contains("nemesis")
            let inherited = common.filter { !(hasOwnNemesis && $0.name == "--nemesis") }
            scenario = try base.applying(inherited.flatMap(\.words) + ownWords)
        case .preset:
            name = word
            scenario = try base.applying(commonWords + ["--preset", word])
        case .textbookGossip(let defaults):
            name = word
            ownOptionNames = ["--gossip-mode"]
            // The later of two options wins. So the common options override the `defaults`, such as
            // the fan-out and the timing, but not the mode.
            let sharedWords = defaults + commonWords
            scenario = try base.applying(sharedWords + ["--gossip-mode", word])
        case .builtInProtocol:
            name = word
            // Either option can name a built-in protocol.
            ownOptionNames = ["--dissemination", "--protocol"]
            scenario = try base.applying(commonWords + ["--dissemination", word])
        case .protocolFile:
            ownOptionNames = ["--protocol"]
            scenario = try base.applying(commonWords + ["--protocol", word])
            name = scenario.protocolFile?.name
        case .topology:
            ownOptionNames = ["--topology"]
            scenario = try base.applying(commonWords + ["--topology", word])
            // `heap` is its own name. A file with a graph goes by the title of its topology.
            let isNamed = ClusterTopology.named(word) != nil
            name = isNamed ? word : scenario.topology.title
            if isNamed { ownSettings = try GivenSettings(arguments: ["--topology", word]) }
        case .scenarioFile:
            let json = try Self.json(inFileAt: word)
            try Self.checkHasNoCommands(json)
            scenario = try Self.scenario(in: json, common: common)

            // A race needs only the scenario, so a session that cannot be read is no error.
            let stored = try? Session(fileAt: word).checkedByRunning()
            changeWarning = stored?.replayWarning.map { "'\(word)': \($0)" }
        }
    }

    /// Throws if a contender's own options include `--seed`, or two names of one setting.
    private static func settings(inQuotes words: [String]) throws -> GivenSettings {
        try Setting.checkNamesDiffer(in: words)
        let settings = try ScenarioOptions.parse(reading: words).given
        guard !settings.contains("seed") else {
            throw ValidationError(
                "both contenders have the same seeds: give '--seed' once, outside of quotes.")
        }
        return settings
    }

    // MARK: Files

    private static func json(inFileAt path: String) throws -> JSONValue {
        do {
            return try JSONValue(scenarioFileAt: path)
        } catch let failure as SystemFailure {
            throw notAContenderError(for: path, readFailure: failure)
        }
    }

    /// Refuses a session whose commands have changed its cluster, because a race would run only the
    /// scenario with which it began. Its broadcasts give way to the operations of the race.
    private static func checkHasNoCommands(_ json: JSONValue) throws {
        for entry in json.list(at: "commands") {
            guard case .string(let command)? = entry.value(at: "do"),
                !command.hasPrefix("broadcast")
            else {
                continue
            }
            throw ValidationError(
                "a race would leave out the session's commands, such as '\(command.prefix(60))': "
                    + "give the settings that you want to compare as options in quotes.")
        }
    }

    /// Returns the error for a `word` that is neither a name nor a readable file, which begins like
    /// "'haep' is not a contender; did you mean 'heap'?"
    private static func notAContenderError(for word: String, readFailure: SystemFailure)
        -> ValidationError
    {
        if let advice = BareWord.advice(for: word) {
            return ValidationError("'\(word)' is not a contender\(advice)")
        }

        let suggestion = word.didYouMeanSuffix(among: BareWord.allNames, or: ".")
        let presets = NamedScenario.all.map(\.name).joined(separator: ", ")
        let topologies = ClusterTopology.all.map(\.name).joined(separator: ", ")
        let protocols = BareWord.protocolNames.joined(separator: ", ")
        return ValidationError(
            """
            '\(word)' is not a contender\(suggestion) \
            It must be a preset (\(presets)), a topology (\(topologies)), push, pull, push-pull, \
            a protocol (\(protocols)), a protocol file (fanout.py), \
            options in quotes ('--topology tree4 --batch-interval 50ms'), or \
            a file with a scenario. Reading it as a file failed: \(readFailure).
            """)
    }

    private static func scenario(in json: JSONValue, common: [RaceArguments.Option]) throws
        -> Scenario
    {
        let stored = try Scenario(storedIn: json, allowsNoTimeLimit: true)
        // A common `--preset` would replace the whole stored scenario, so it is left out.
        let options = common.filter { $0.name != "--preset" }

        // `--latency` sets one mean for all links, whereas the file may give links their own.
        let setsLatency = options.contains { $0.name == "--latency" }
        if setsLatency, !stored.network.hasSingleMeanLatency {
            let source = stored.network.latencyMap == nil ? "latencies of the links" : "latency map"
            throw ValidationError(
                "'--latency' contradicts the \(source) in the file: leave '--latency' out.")
        }
        return try Base(scenario: stored, commands: nil).applying(options.flatMap(\.words))
    }
}

/// The meanings that the word of a contender can have, in the order in which they are tried.
private enum WordKind {
    /// `--topology tree4 --batch-interval 50ms` or `tree4 acked-flood`, in quotes.
    case arguments
    /// `blog-heap`
    case preset
    /// `push`, `pull` or `push-pull`, with the options for which it stands.
    case textbookGossip(defaults: [String])
    /// `plumtree`, unless a file has that name.
    case builtInProtocol
    /// `fanout.py`
    case protocolFile
    /// `heap`, `random-regular:4`, or a file with a graph.
    case topology
    /// Any other word, such as `report.json`.
    case scenarioFile

    init(of word: String) {
        if Self.holdsArguments(word) {
            self = .arguments
        } else if NamedScenario.named(word) != nil {
            self = .preset
        } else if let options = BareWord.gossipOptions(called: word) {
            self = .textbookGossip(defaults: options)
        } else if Setting.isBuiltInProtocol(word), !Self.isFile(word) {
            self = .builtInProtocol
        } else if BareWord.isProtocolFile(word) {
            self = .protocolFile
        } else if BareWord.isTopology(word) {
            self = .topology
        } else {
            self = .scenarioFile
        }
    }

    /// Returns true for arguments of `run`, such as `--fanout 3` or `tree4 acked-flood`, but not
    /// for one name with blanks, such as the file `my net.dot`.
    private static func holdsArguments(_ word: String) -> Bool {
        if word.hasPrefix("--") || word.hasPrefix(" ") { return true }

        let parts = word.split(whereSeparator: \.isWhitespace)
        guard parts.count > 1 else { return false }

        let isOneName = LineFile.exists(at: word) || (try? ClusterTopology.read(word)) != nil
        if isOneName { return false }

        // The first part must name something, such as a topology, and so stand for an option.
        return BareWord.option(for: String(parts[0])) != nil
    }

    private static func isFile(_ path: String) -> Bool {
        LineFile.exists(at: path) && !Folder.exists(path)
    }
}

extension ParsedContender {
    /// The scenario that a contender's options change.
    struct Base {
        let scenario: Scenario
        /// The text of `--do`, which may select the defaults of an earlier version.
        let commands: String?

        /// Returns the scenario with the options that the user has typed, or with their preset in
        /// its place.
        fileprivate func applying(_ arguments: [String]) throws -> Scenario {
            try ScenarioOptions.parse(reading: arguments.joiningDashedValues, isTyped: true)
                .given.beside(commands: commands).scenario(base: scenario)
        }
    }
}
