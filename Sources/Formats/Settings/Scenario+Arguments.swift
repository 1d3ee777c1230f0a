package import Engine
import Text

/// A scenario as the command-line arguments that describe it, such as
/// `--topology heap --rate 50 --seed 42`. `GivenSettings` goes in the opposite direction.
extension Scenario {
    /// All settings except the preset, with their names and values. A file, such as a graph or
    /// a latency map, appears only by its name.
    package var settingValues: [(name: String, value: SettingValue)] {
        let settingsAfterPreset = Setting.all.dropFirst()
        return settingsAfterPreset.map { ($0.name, $0.value(self)) }
    }

    /// Returns the value of the setting called `name`, which must be in the table, as text.
    package func text(of name: String) -> String { Setting.requireNamed(name).value(self).text }

    /// The command-line arguments for all settings that differ from the defaults, and for the seed.
    package var arguments: [String] { arguments(in: nil) }

    /// Returns `--challenge` with its name, if there is a `challenge`, and then the arguments for
    /// the seed and for all settings that differ from the defaults under that challenge.
    package func arguments(in challenge: BroadcastChallenge?) -> [String] {
        let defaults = defaultsForArguments(in: challenge)
        let requiredNames = namesOfRequiredArguments(given: defaults)

        var result: [String] = []
        if let challenge { result = ["--challenge", challenge.name] }
        for (own, standard) in zip(settingValues, defaults.settingValues) {
            let differsFromDefault = own.value != standard.value
            guard differsFromDefault || requiredNames.contains(own.name) else { continue }
            result += arguments(ofSetting: own.name, value: own.value)
        }
        return result
    }

    /// Returns the scenario whose settings need no argument: the default scenario, changed by
    /// `challenge` and by the protocol's own defaults.
    private func defaultsForArguments(in challenge: BroadcastChallenge?) -> Scenario {
        var defaults = Scenario()
        challenge?.apply(to: &defaults)

        // Some rules bring their own defaults for batching and anti-entropy.
        guard broadcastProtocol.traits.tuning.hasOwnDefaults else { return defaults }

        // This scenario's rule may have changed parameters, so take the unchanged rule of the same
        // name. The rule of a protocol file is not among the built-in rules, and is taken as it is.
        let builtInRule = DisseminationRule.all.first { $0.name == broadcastProtocol.rule.name }
        defaults.broadcastProtocol.switchRule(builtInRule ?? broadcastProtocol.rule)

        // The default recovery period depends on the protocol too. A challenge keeps its own.
        if challenge == nil { defaults.recovery = defaultRecovery }
        return defaults
    }

    /// Returns the names of the settings that get an argument even if they agree with `defaults`.
    private func namesOfRequiredArguments(given defaults: Scenario) -> Set<String> {
        var names = namesOfDefaultsFromFiles.union(["seed"])

        // A protocol with its own defaults is part of `defaults`, so it shows as no difference.
        // The settings that choose it must be written anyway.
        if broadcastProtocol.traits.tuning.hasOwnDefaults {
            names.formUnion(["dissemination", Setting.protocolFile.name, Setting.assignments.name])
        }

        // `--d 8` sets `--d-low` to 6. So in `--d 8 --d-low 5`, the second argument is needed,
        // although 5 is the default.
        for setting in Setting.all {
            guard let leader = setting.leadingSettingName else { continue }
            if text(of: leader) != defaults.text(of: leader) { names.insert(setting.name) }
        }
        return names
    }

    /// Returns the arguments for the setting called `name`, which has `value` in this scenario.
    private func arguments(ofSetting name: String, value: SettingValue) -> [String] {
        if let file = fileArgument(of: name) { return ["--\(name)", file] }
        if name == "fault" { return faults.flatMap { ["--fault", text(of: $0)] } }
        return value.arguments(of: name)
    }

    // MARK: Faults

    /// Returns the text of a fault with the names that the latency map gives to groups of nodes,
    /// such as `pause asia` for `pause n17-n24`.
    ///
    /// The names are used only if the text is read back as the same fault. That fails for a group
    /// called `one`, for example, because the word has another meaning in faults.
    func text(of fault: ScheduledFault) -> String {
        let textWithGroups = network.substitutingGroupNames("\(fault)")

        let nodes = NodeResolver(
            nodeCount: nodeCount, groups: network.latencyMap?.namedGroups, seed: seed)
        let readBack = try? FaultStatement(textWithGroups, nodes: nodes)
        let keepsMeaning = readBack?.meaning == .fault(fault)

        return disambiguatingNodeNames(keepsMeaning ? textWithGroups : "\(fault)")
    }

    /// Returns a fault or command with the nodes' names in place of their positions (`n0`, `n1` …),
    /// if a position could be taken for a name. For nodes that are called `n1`, `n2` …, `kill n0`
    /// becomes `kill n1`.
    package func disambiguatingNodeNames(_ line: String) -> String {
        NodeResolver(self).unambiguous(line)
    }
}

extension SettingValue {
    /// Returns the command-line arguments that give this value to the setting called `name`, such
    /// as `--rate 50` or `--no-gossip-relay`.
    package func arguments(of name: String) -> [String] {
        switch self {
        case .absent: []
        case .flag(let isSet): [isSet ? "--\(name)" : "--no-\(name)"]
        case .texts(let texts): texts.flatMap { ["--\(name)", $0] }
        default: ["--\(name)", text]
        }
    }
}
