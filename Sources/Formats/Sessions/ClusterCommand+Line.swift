import ArgumentParser
package import Engine

/// Converts the commands of a running cluster to and from text, such as `latency 50ms`, `loss 0.3
/// *|*` or `broadcast n4`. A session stores this text.
///
/// Both directions need the scenario that is in force at that moment, because a `ScenarioChange`
/// replaces a whole *group* of settings, of which its text names only some. The text `latency 50ms`
/// gives a change of the group "network", with the new latency, and with the scenario's loss as it
/// was.
extension ClusterCommand {
    private typealias SettingWithValue = (setting: Setting, value: SettingValue)

    // MARK: Writing

    /// `scenario` is the one before the command. For a change of settings, `typedSettings` are the
    /// names that the user gave, which the text keeps if they describe the whole change.
    package func line(over scenario: Scenario, typedSettings: [String] = []) -> String {
        let line = lineWithNumberedNodes(over: scenario, typedSettings: typedSettings)

        // The text of a change is final: settings name no nodes, and an edit such as `link n0 n5`
        // comes from `commandText(changingTo:)`, which avoids ambiguous nodes itself.
        if case .change = self { return line }

        // The text calls the first node `n0`, the second `n1`, and so on. If the graph calls its
        // first node `n1`, that would be misread, so the graph's names are written instead.
        return scenario.disambiguatingNodeNames(line)
    }

    private func lineWithNumberedNodes(over scenario: Scenario, typedSettings: [String]) -> String {
        switch self {
        case .broadcast(let node): "broadcast \(node)"
        case .change(let change): Self.line(of: change, over: scenario, naming: typedSettings)
        case .partition(let kind): "partition \(kind.rawValue)"
        case .strike(let fault): "\(fault)"
        case .heal: "heal"
        case .healLinks(let links): "heal \(links)"
        case .restart(let node): "restart \(node)"
        case .resume(let node): "resume \(node)"
        case .message(let command): command.line
        }
    }

    /// Returns the text of a change, such as `latency 50ms`.
    ///
    /// The text should be short, but must be read back as the same change. These choices of
    /// settings are tried in order:
    ///
    /// 1. The settings that the user typed.
    /// 2. `gossip-mode` alone, if it is the first setting that differs from `scenario`. A command
    ///    such as `gossip-mode push` also gives the related settings their defaults.
    /// 3. The settings that differ from `scenario`.
    ///
    /// If no choice is enough, the text names the whole group.
    private static func line(
        of change: ScenarioChange, over scenario: Scenario, naming typedSettings: [String]
    ) -> String {
        if let topology = change.topology { return scenario.commandText(changingTo: topology) }

        let group = change.settings
        let typed = group.filter { typedSettings.contains($0.setting.name) }
        let differing = group.filter { $0.value != $0.setting.value(scenario) }
        let gossipModeAlone = differing.prefix(1).filter { $0.setting.name == "gossip-mode" }

        for settings in [typed, gossipModeAlone, differing] {
            let line = text(of: settings)
            guard !line.isEmpty else { continue }
            if (try? ClusterCommand(line: line, over: scenario)) == .change(change) { return line }
        }

        // Some settings reset others, which must then be named too, even if they are unchanged.
        return text(ofWholeGroup: group, over: scenario)
    }

    /// Returns the text that names all settings of `group`, except an unchanged `batch-clock`.
    ///
    /// A replay writes a stored session again, and compares the two texts. A session that was saved
    /// before `batch-clock` existed would fail that comparison if the new text named the setting.
    private static func text(ofWholeGroup group: [SettingWithValue], over scenario: Scenario)
        -> String
    {
        let clock = Setting.batchClock
        let named = group.filter { setting, value in
            let isUnchangedClock = setting.name == clock.name && value == clock.value(scenario)
            return !isUnchangedClock
        }
        return text(of: named)
    }

    /// Returns the settings as options without their dashes: `batch-interval 50ms`.
    private static func text(of settings: [SettingWithValue]) -> String {
        let arguments = settings.flatMap { $0.value.arguments(of: $0.setting.name) }
        return arguments.map { String($0.trimmingPrefix("--")) }.joined(separator: " ")
    }

    // MARK: Reading

    /// Creates a command from its text. Changes of settings apply to `scenario`, which must be the
    /// one in force at that moment.
    ///
    /// Throws a `ValidationError` if `line` is not a command, or more than one.
    package init(line: String, over scenario: Scenario) throws {
        let commands = try Self.commands(in: line, over: scenario)
        guard commands.count == 1 else {
            throw ValidationError("'\(line)' is more than one command")
        }
        self = commands[0]
    }

    /// Returns the commands that `line` stands for; `restart` expands to one command per node.
    ///
    /// Throws a `ValidationError` if `line` does not change a running cluster.
    package static func commands(in line: String, over scenario: Scenario) throws
        -> [ClusterCommand]
    {
        try commands(with: CommandEffect(line: line, in: scenario), of: line, over: scenario)
    }

    /// Returns the commands that have the `effect` of `line` in a running cluster.
    ///
    /// Throws a `ValidationError` if the effect needs a new run.
    static func commands(
        with effect: CommandEffect, of line: String, over scenario: Scenario
    ) throws -> [ClusterCommand] {
        switch effect {
        case .commands(let commands):
            return commands

        case .edit(let edited):
            try checkNodeCount(of: edited, after: line, over: scenario)
            // A random topology is drawn with the seed of the run, which is no part of a command.
            return [.change(.topology(edited.topology.withDefaultSeed))]

        case .settings(let arguments):
            let settings = effect.namedSettings
            try checkCanChangeWhileRunning(settings)

            let given = try ScenarioOptions.parse(reading: arguments).given
            let changed = try given.scenarioOfAnyCost(base: scenario)
            try checkNodeCount(of: changed, after: line, over: scenario)
            return changes(of: settings, to: changed).map(ClusterCommand.change)
        }
    }

    /// Returns the changes that give `settings` their values in `changed`. One change covers a
    /// whole group of settings, and is listed only once.
    private static func changes(of settings: [Setting], to changed: Scenario) -> [ScenarioChange] {
        var changes: [ScenarioChange] = []
        for setting in settings {
            guard let change = setting.change(to: changed) else { continue }
            if !changes.contains(change) { changes.append(change) }
        }
        return changes
    }

    private static func checkCanChangeWhileRunning(_ settings: [Setting]) throws {
        // The pace lacks `canChangeWhileRunning`, so that the dashboard begins a new run for it.
        // But a script or a session may change it in a running cluster, so it is accepted here.
        func isChangeable(_ setting: Setting) -> Bool {
            setting.canChangeWhileRunning || setting.changesPace
        }

        guard let fixed = settings.first(where: { !isChangeable($0) }) else { return }
        throw ValidationError(
            "'\(fixed.name)' cannot change while the cluster runs: give it as the option "
                + "'--\(fixed.name)'")
    }

    private static func checkNodeCount(
        of changed: Scenario, after line: String, over scenario: Scenario
    ) throws {
        guard changed.nodeCount != scenario.nodeCount else { return }
        throw ValidationError(
            "'\(line.prefix(60))' changes the number of nodes, which needs a new run: begin with "
                + "'--topology \(changed.topology.name)'")
    }
}
