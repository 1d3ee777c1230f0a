import ArgumentParser
package import Engine
import Text

/// The scenarios of a race, with the same seed and the same client operations.
///
/// In `gossip-lab race grid heap --loss 0.1`, the *contenders* are `grid` and `heap`, and
/// `--loss 0.1` is a *common* option, which applies to both. `RaceArguments` tells them apart, and
/// `ParsedContender` makes a scenario of each contender.
package struct Contenders: Hashable, Sendable {
    /// The settings that must be equal for all contenders, because they decide which operations
    /// the clients send, when and where. The size of a value does not, and may be compared.
    private static let workloadSettingNames =
        ["node-count"]
        + Setting.all.filter { $0.group == .clients && $0.name != "value-size" }.map(\.name)

    package static let maxCount = 4

    package let scenarios: [Scenario]
    /// The name of each contender's preset, topology or protocol, such as `heap`; nil for options
    /// in quotes, or for a file with a scenario.
    package let names: [String?]
    /// For each contender, true if the command line gives it a topology: as its name, among its own
    /// options, or among the options for all.
    package let hasChosenTopology: [Bool]
    /// The warnings about options that commands may give an effect, and about corrected runs.
    package let warnings: [String]
    /// The challenge that was named for all contenders, as with `--challenge 3b`; nil for none.
    package let challenge: BroadcastChallenge?

    /// Creates from two to `maxCount` contenders from the `arguments` of `program`, such as
    /// `gossip-lab race`.
    ///
    /// `commands` is the text of `--do`: commands such as `kill n3` for the clusters of all
    /// contenders; nil if there is none. Throws a `ValidationError` about the first mistake. A run
    /// without an end, or an option without an effect, is a mistake unless the race
    /// `isInteractive`.
    package init(
        _ arguments: [String], program: String, commands: String? = nil,
        isInteractive: Bool = false
    ) throws {
        let arguments = try RaceArguments(arguments, program: program)
        let base = Scenario().base(forCommands: commands, given: arguments.commonSettings)
        let contenders = try Self.readContenders(
            in: arguments, base: ParsedContender.Base(scenario: base, commands: commands))
        try Self.checkCommonOptionsApply(in: arguments, to: contenders)

        scenarios = try Self.scenarios(of: contenders, in: arguments, commands: commands)
        names = contenders.map(\.name)
        let isTopologyForAll = arguments.commonOptions.contains { $0.name == "--topology" }
        hasChosenTopology = contenders.map {
            isTopologyForAll || $0.ownOptionNames.contains("--topology")
        }
        challenge = arguments.commonSettings.challenge

        // The common options are checked in all scenarios, and a contender's own in its scenario.
        var checks = [(settings: arguments.commonSettings, scenarios: scenarios)]
        checks += zip(contenders, scenarios).map { ($0.ownSettings, [$1]) }
        var idleWarnings: [String] = []
        for (settings, scenarios) in checks {
            try settings.checkValuesAreClear(in: scenarios)
            if isInteractive {
                idleWarnings += settings.idleOptionWarnings(in: scenarios)
            } else if commands != nil {
                idleWarnings += settings.idlePaceWarnings(in: scenarios)
            } else {
                try settings.checkEffects(in: scenarios)
            }
        }
        for (contender, scenario) in zip(contenders, scenarios) {
            let settings = arguments.commonSettings.adding(contender.ownSettings)
            try settings.checkGossipIntervalIsClear(in: [scenario])
        }
        warnings = Set(idleWarnings + contenders.compactMap(\.changeWarning)).sorted()

        let words = arguments.contenders
        try Self.checkFairness(of: scenarios, called: words)
        guard isInteractive || scenarios[0].plannedDuration != nil else {
            throw ValidationError(
                "'\(words[0])' has no time limit, since the dashboard needs none: give one for "
                    + "both, outside of quotes, such as '--time-limit 20'.")
        }
    }

    // MARK: Reading

    /// Reads each contender. A graph of a fixed size sets the node count of the other contenders
    /// that have a name: in `race net.dot heap`, the heap gets as many nodes as `net.dot` has.
    private static func readContenders(in arguments: RaceArguments, base: ParsedContender.Base)
        throws
        -> [ParsedContender]
    {
        let common = arguments.commonOptions
        let contenders = try arguments.contenders.map {
            try ParsedContender.read($0, common: common, base: base)
        }

        let possibleSizes = contenders.filter { $0.name != nil }.map(\.scenario.topology.nodeCounts)
        let fixedSize = possibleSizes.first { $0.lowerBound == $0.upperBound }
        guard let size = fixedSize?.lowerBound else { return contenders }

        // The option comes first, so that the user's own '--node-count' overrides it.
        let sizeOption = RaceArguments.Option(words: ["--node-count", "\(size)"])
        return try contenders.map { contender in
            let scenario = contender.scenario
            let canTakeSize = contender.name != nil && scenario.topology.nodeCounts.contains(size)
            guard canTakeSize, scenario.nodeCount != size else { return contender }
            return try ParsedContender.read(
                contender.word, common: [sizeOption] + common, base: base)
        }
    }

    /// Throws a `ValidationError` if every contender overrides one of the common options.
    private static func checkCommonOptionsApply(
        in arguments: RaceArguments, to contenders: [ParsedContender]
    ) throws {
        func isOverridden(_ option: String) -> Bool {
            switch option {
            case "--fault":
                // Faults add up, so a contender's own do not override the common ones.
                return false
            case "--set":
                // `--set a=1` overrides `--set a=2`, but not `--set b=2`.
                return arguments.commonSettings.assignedNames.contains { name in
                    contenders.allSatisfy { $0.ownSettings.assignedNames.contains(name) }
                }
            default:
                return contenders.allSatisfy { $0.ownOptionNames.contains(option) }
            }
        }

        for option in arguments.commonOptions.map(\.name) where isOverridden(option) {
            let all = contenders.count == 2 ? "both" : "all"
            throw ValidationError(
                "'\(option)' is for \(all) contenders, but each has its own: leave it out.")
        }
    }

    /// Returns the scenario of each contender, with the common seed. Any `commands` become part of
    /// the scenario, so that its run carries them out.
    private static func scenarios(
        of contenders: [ParsedContender], in arguments: RaceArguments, commands: String?
    ) throws -> [Scenario] {
        let seedOptions = arguments.commonOptions.filter { $0.name == "--seed" }.flatMap(\.words)
        let seed = try ScenarioOptions.parse(reading: seedOptions).scenario().seed

        return try contenders.map { contender in
            let scenario = contender.scenario.seeded(seed)
            guard let commands else { return scenario }

            let settings = arguments.commonSettings.adding(contender.ownSettings)
            return try settings.session(commandText: commands, in: scenario)
                .scenarioWithCommandsAsScript()
        }
    }

    // MARK: Fairness

    /// Throws a `ValidationError` unless all scenarios differ but agree in the
    /// `workloadSettingNames`. `words` are the contenders as the user wrote them.
    package static func checkFairness(of scenarios: [Scenario], called words: [String]) throws {
        for second in scenarios.indices {
            for first in 0..<second {
                let pair = "'\(words[first])' and '\(words[second])'"
                guard scenarios[first] != scenarios[second] else {
                    throw ValidationError("\(pair) are the same scenario: change one of them.")
                }
                try checkSameWorkload(scenarios[first], scenarios[second], called: pair)
            }
        }
    }

    /// Throws an error such as "'a.json' and 'b.json' have '--rate' 100 and 10, but a race needs
    /// the same operations for both: …" if one of the `workloadSettingNames` differs.
    private static func checkSameWorkload(
        _ first: Scenario, _ second: Scenario, called pair: String
    ) throws {
        var differences: [String] = []
        var suggestions: [String] = []
        for (ofFirst, ofSecond) in zip(first.settingValues, second.settingValues) {
            let name = ofFirst.name
            guard workloadSettingNames.contains(name), ofFirst.value != ofSecond.value else {
                continue
            }
            differences.append(
                "'--\(name)' \(text(of: ofFirst.value)) and \(text(of: ofSecond.value))")

            let suggested = ofFirst.value == .absent ? ofSecond.value : ofFirst.value
            suggestions += suggested.arguments(of: name)
        }

        guard !differences.isEmpty else { return }
        throw ValidationError(
            "\(pair) have \(differences.joined(separator: ", ")), but a race needs the same "
                + "operations for both: give these options outside of quotes, such as "
                + "'\(suggestions.joined(separator: " "))'.")
    }

    private static func text(of value: SettingValue) -> String {
        value == .absent ? "none" : value.text
    }
}

extension GivenSettings {
    /// The names of the settings that `--set` changes: `fanout` for `--set fanout=4`.
    fileprivate var assignedNames: [String] {
        assignments.map { assignment in assignment.prefix { $0 != "=" }.normalizedName }
    }
}
