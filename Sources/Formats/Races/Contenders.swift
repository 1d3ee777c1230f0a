import ArgumentParser
package import Engine
import Files
import JSON

/// The scenarios of a race, with the same seed and the same client operations.
package struct Contenders: Hashable, Sendable {
    /// The options that decide what clients do and when.
    private static let sharedOptions = [
        "node-count", "rate", "time-limit", "value-interval", "warm-up",
    ]

    /// The largest number of contenders.
    package static let maxCount = 4

    package let scenarios: [Scenario]
    /// The names of the presets, topologies or kinds of gossip; nil for contenders given by options
    /// or a file.
    package let names: [String?]
    /// For each contender, true if the command line gives it a topology: as its name, among its own
    /// options, or among the options for all.
    package let hasChosenTopology: [Bool]
    /// A note that the commands in the files are ignored; nil if there are none.
    package let ignoredCommandsNote: String?
    /// The warnings about options without an effect on any contender, and about ambiguous values.
    package let warnings: [String]
    /// The challenge that was named for all contenders; nil for none.
    package let challenge: BroadcastChallenge?

    /// Creates from two to `maxCount` contenders from the `arguments` of `program`, such as
    /// `gossip-lab race`.
    ///
    /// `commands` is the text of `--do`, for all contenders; nil if there is none. Throws a
    /// `ValidationError` about the first mistake. A run without an end is a mistake unless
    /// `allowsNoTimeLimit` is true.
    package init(
        _ arguments: [String], program: String, commands: String? = nil,
        allowsNoTimeLimit: Bool = false
    ) throws {
        let arguments = try RaceArguments(arguments, program: program)
        let words = arguments.contenders
        let base = commands == nil ? Scenario() : .dashboardBase
        var readers = try words.map {
            try ContenderReader($0, common: arguments.commonOptions, base)
        }
        // A graph of a fixed size sets the node count of the contenders that are given by name.
        let sizes = readers.filter { $0.name != nil }.map(\.scenario.overlay.nodeCounts)
        if let size = sizes.first(where: { $0.lowerBound == $0.upperBound })?.lowerBound {
            let option = RaceArguments.Option(words: ["--node-count", "\(size)"])
            for index in readers.indices {
                let scenario = readers[index].scenario
                guard readers[index].name != nil, scenario.nodeCount != size,
                    scenario.overlay.nodeCounts.contains(size)
                else { continue }
                readers[index] = try ContenderReader(
                    words[index], common: [option] + arguments.commonOptions, base)
            }
        }
        for option in arguments.commonOptions.map(\.name) where option != "--fault" {
            guard !readers.allSatisfy({ $0.ownOptions.contains(option) }) else {
                throw ValidationError(
                    "'\(option)' is for \(words.count == 2 ? "both" : "all") contenders, but each has "
                        + "its own: leave it out.")
            }
        }
        let seedOptions = arguments.commonOptions.filter { $0.name == "--seed" }.flatMap(\.words)
        let seed = try ScenarioOptions.parse(reading: seedOptions).scenario().seed
        scenarios = try readers.map { reader in
            let scenario = reader.scenario.seeded(seed)
            guard let commands else { return scenario }
            return try arguments.commonSettings.adding(reader.given).session(
                commandText: commands, in: scenario
            )
            .scriptedScenario()
        }
        names = readers.map(\.name)
        let isTopologyForAll = arguments.commonOptions.contains { $0.name == "--topology" }
        hasChosenTopology = readers.map { isTopologyForAll || $0.ownOptions.contains("--topology") }
        challenge = arguments.commonSettings.challenge
        // A command may yet give any option an effect.
        let common = arguments.commonSettings
        warnings =
            (commands == nil
                ? common.warnings(in: scenarios) : common.ambiguityWarnings(in: scenarios))
            + Set(readers.flatMap { $0.given.ambiguityWarnings(in: [$0.scenario]) }).sorted()
        let omissions = zip(readers, words).filter { $0.0.commandCount > 0 }.map { reader, word in
            let count = reader.commandCount
            return "the \(count == 1 ? "command" : "\(count) commands") in '\(word)'"
        }
        ignoredCommandsNote =
            omissions.isEmpty
            ? nil : "a race uses only scenarios, without " + omissions.joined(separator: " and ")
        try Self.checkFairness(of: scenarios, called: words)
        guard allowsNoTimeLimit || scenarios[0].plannedDuration != nil else {
            throw ValidationError(
                "'\(words[0])' has no time limit, since the dashboard needs none: give one for "
                    + "both, outside of quotes, such as '--time-limit 20'.")
        }
    }

    /// Throws a `ValidationError` unless all scenarios differ and have the same client
    /// operations. `words` are the contenders as the user wrote them.
    package static func checkFairness(of scenarios: [Scenario], called words: [String]) throws {
        for second in scenarios.indices {
            for first in 0..<second {
                try checkPair(
                    [scenarios[first], scenarios[second]], called: [words[first], words[second]])
            }
        }
    }

    private static func checkPair(_ scenarios: [Scenario], called words: [String]) throws {
        guard scenarios[0] != scenarios[1] else {
            throw ValidationError(
                "'\(words[0])' and '\(words[1])' are the same scenario: change one of them.")
        }
        let differing = zip(scenarios[0].settingValues, scenarios[1].settingValues).filter { a, b in
            sharedOptions.contains(a.name) && a.value != b.value
        }
        guard !differing.isEmpty else { return }
        let text = { (value: SettingValue) in value == .absent ? "none" : value.text }
        let facts = differing.map { a, b in "'--\(a.name)' \(text(a.value)) and \(text(b.value))" }
        let advice = differing.map { a, b in
            "--\(a.name) \(text(a.value == .absent ? b.value : a.value))"
        }
        throw ValidationError(
            "'\(words[0])' and '\(words[1])' have \(facts.joined(separator: ", ")), but a race "
                + "needs the same operations for both: give these options outside of quotes, such as "
                + "'\(advice.joined(separator: " "))'.")
    }
}

/// One contender, given by a name, options in quotes, or a file.
private struct ContenderReader {
    /// The name of the preset or topology; nil if there are options or a file instead.
    private(set) var name: String?
    let scenario: Scenario
    /// The names of the contender's own options, such as `--topology`.
    private(set) var ownOptions: Set<String> = []
    /// The settings in its quotes, or its named topology.
    private(set) var given = GivenSettings()
    /// The number of commands in the file, which are ignored; 0 if it is not a session.
    private(set) var commandCount = 0

    /// Creates a contender from its word on the command line. Its own options override the `common`
    /// ones, which override those of a preset or a file, or else those of `base`.
    ///
    /// Throws a `ValidationError` if `word` is not a contender.
    init(_ word: String, common: [RaceArguments.Option], _ base: Scenario) throws {
        do {
            if Self.holdsArguments(word) {
                let words = try BareWord.insertingOptions(word.shellWords())
                ownOptions = Set(words.map { RaceArguments.Option(words: [$0]).name })
                given = try ScenarioOptions.parse(reading: words).given
                guard !given.contains("seed") else {
                    throw ValidationError(
                        "both contenders have the same seeds: give '--seed' once, outside of quotes."
                    )
                }
                scenario = try Self.scenario(with: words, common, base)
            } else if NamedScenario.named(word) != nil {
                name = word
                scenario = try Self.scenario(with: ["--preset", word], common, base)
            } else if let options = BareWord.gossipOptions(called: word) {
                name = word
                ownOptions = ["--gossip-mode"]
                // Options for all contenders override the fan-out and the timing.
                let defaults = [RaceArguments.Option(words: options)]
                scenario = try Self.scenario(
                    with: ["--gossip-mode", word], defaults + common, base)
            } else if Setting.isBuiltInProtocol(word),
                !LineFile.exists(at: word) || Folder.exists(word)
            {
                name = word
                ownOptions = ["--dissemination", "--protocol"]
                scenario = try Self.scenario(with: ["--dissemination", word], common, base)
            } else if BareWord.isProtocolFile(word) {
                ownOptions = ["--protocol"]
                scenario = try Self.scenario(with: ["--protocol", word], common, base)
                name = scenario.protocolFile?.name
            } else if BareWord.isTopology(word) {
                ownOptions = ["--topology"]
                scenario = try Self.scenario(with: ["--topology", word], common, base)
                name = Overlay.named(word) == nil ? scenario.overlay.title : word
                if Overlay.named(word) != nil {
                    given = try GivenSettings(arguments: ["--topology", word])
                }
            } else {
                let json = try Self.json(inFileAt: word)
                if case .array(let commands) = json.value(at: "commands") {
                    commandCount = commands.count
                }
                scenario = try Self.scenario(in: json, common)
            }
        } catch {
            throw ValidationError("\(error)\nThis is about the contender '\(word)'.")
        }
    }

    /// Returns true if `word` has several arguments of `run`, and is not one name with blanks.
    private static func holdsArguments(_ word: String) -> Bool {
        if word.hasPrefix("--") || word.hasPrefix(" ") { return true }
        let parts = word.split(whereSeparator: \.isWhitespace)
        return parts.count > 1 && !LineFile.exists(at: word) && (try? Overlay.read(word)) == nil
            && BareWord.option(for: String(parts[0])) != nil
    }

    private static func scenario(
        with own: [String], _ common: [RaceArguments.Option], _ base: Scenario
    ) throws -> Scenario {
        try ScenarioOptions.parse(reading: common.flatMap(\.words) + own, isTyped: true)
            .scenario(base: base)
    }

    // MARK: Files

    /// Returns the JSON object at the start of a file.
    private static func json(inFileAt path: String) throws -> JSONValue {
        do {
            return try JSONValue(scenarioFileAt: path)
        } catch let failure as SystemFailure {
            if let advice = BareWord.advice(for: path) {
                throw ValidationError("'\(path)' is not a contender\(advice)")
            }
            let (presets, topologies) = (NamedScenario.all.map(\.name), Overlay.all.map(\.name))
            throw ValidationError(
                """
                '\(path)' is not a contender\(path.didYouMeanSuffix(among: BareWord.allNames, or: ".")) \
                It must be a preset (\(presets.joined(separator: ", "))), a topology \
                (\(topologies.joined(separator: ", "))), push, pull, push-pull, \
                a protocol (\(BareWord.protocolNames.joined(separator: ", "))), a protocol file (fanout.py), \
                options in quotes ('--topology tree4 --batch-interval 50ms'), or \
                a file with a scenario. Reading it as a file failed: \(failure).
                """)
        }
    }

    private static func scenario(
        in json: JSONValue, _ common: [RaceArguments.Option]
    ) throws -> Scenario {
        let base = try Scenario(storedIn: json, allowsNoTimeLimit: true)
        // The file replaces the preset.
        let options = common.filter { $0.name != "--preset" }
        guard
            base.network.hasSingleMeanLatency
                || !options.contains(where: { $0.name == "--latency" })
        else {
            throw ValidationError(
                "'--latency' contradicts the "
                    + (base.network.latencyMap == nil ? "latencies of the links" : "latency map")
                    + " in the file: leave '--latency' out."
            )
        }
        return try ScenarioOptions.parse(reading: options.flatMap(\.words), isTyped: true).scenario(
            base: base)
    }
}
