import ArgumentParser
package import Engine

/// Commands as text in a session, in the grammar of `Command`.
extension LiveCommand {
    /// Returns the command as text, such as `heap`, `loss 0.3 *|*` or `broadcast n4`.
    ///
    /// A change names the `typedSettings` if they are enough, and otherwise the settings that
    /// differ from `scenario`, the current scenario.
    package func line(over scenario: Scenario, typedSettings: [String] = []) -> String {
        let line = numberedLine(over: scenario, naming: typedSettings)
        if case .change = self { return line }
        return scenario.disambiguatingNodeNames(line)
    }

    private func numberedLine(over scenario: Scenario, naming typedSettings: [String]) -> String {
        switch self {
        case .broadcast(let node): "broadcast \(node)"
        case .change(let change):
            change.overlay.map(scenario.commandText(changingTo:))
                ?? Self.line(of: change, over: scenario, naming: typedSettings)
        case .partition(let kind): "partition \(kind.rawValue)"
        case .strike(let fault): "\(fault)"
        case .heal: "heal"
        case .healLinks(let links): "heal \(links)"
        case .restart(let node): "restart \(node)"
        case .resume(let node): "resume \(node)"
        case .message(let command): command.line
        }
    }

    private static func line(
        of change: LiveChange, over scenario: Scenario, naming typedSettings: [String]
    ) -> String {
        let text = { (settings: [(setting: Setting, value: SettingValue)]) in
            settings.flatMap { setting, value in
                value.arguments(of: setting.name).map { String($0.trimmingPrefix("--")) }
            }.joined(separator: " ")
        }
        let differing = change.settings.filter { $0.value != $0.setting.value(scenario) }
        let candidates = [
            change.settings.filter { typedSettings.contains($0.setting.name) },
            // Switching anti-entropy on gives its other settings their defaults.
            differing.prefix(1).filter { $0.setting.name == "gossip-mode" }, differing,
        ]
        for line in candidates.map(text) where !line.isEmpty {
            if (try? LiveCommand(line: line, over: scenario)) == .change(change) { return line }
        }

        // Some settings reset others, which must then be named as well.
        // Sessions from before the batch clock are compared with this line.
        let clock = Setting.batchClock
        return text(
            change.settings.filter {
                $0.setting.name != clock.name || $0.value != clock.value(scenario)
            })
    }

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
    package static func commands(in line: String, over scenario: Scenario) throws -> [LiveCommand] {
        try commands(with: CommandEffect(line: line, in: scenario), of: line, over: scenario)
    }

    /// Returns the commands that have the `effect` of `line` in a running cluster.
    ///
    /// Throws a `ValidationError` if the effect needs a new run.
    static func commands(
        with effect: CommandEffect, of line: String, over scenario: Scenario
    ) throws -> [LiveCommand] {
        switch effect {
        case .commands(let commands): return commands
        case .edit(let edited):
            try checkSize(of: edited, after: line, over: scenario)
            return [.change(.overlay(edited.overlay.withDefaultSeed))]
        case .settings(let arguments):
            let settings = effect.namedSettings
            if let fixed = settings.first(where: { !$0.isLive && !$0.isPace }) {
                throw ValidationError(
                    "'\(fixed.name)' cannot change while the cluster runs: give it as the option "
                        + "'--\(fixed.name)'")
            }
            let changed = try ScenarioOptions.parse(reading: arguments).scenario(base: scenario)
            try checkSize(of: changed, after: line, over: scenario)
            return settings.compactMap { $0.change(to: changed) }
                .reduce(into: []) { changes, change in
                    if !changes.contains(change) { changes.append(change) }
                }.map(LiveCommand.change)
        }
    }

    private static func checkSize(
        of changed: Scenario, after line: String, over scenario: Scenario
    ) throws {
        guard changed.nodeCount != scenario.nodeCount else { return }
        throw ValidationError(
            "'\(line.prefix(60))' changes the number of nodes, which needs a new run: begin with "
                + "'--topology \(changed.overlay.name)'")
    }
}
