package import Engine
import JSON

/// A scenario with the commands of its session. Both decide which options matter to the run.
package struct PlannedRun {
    var scenario: Scenario
    private let commands: [LiveCommand]

    package init(_ scenario: Scenario, commands: [LiveCommand] = []) {
        self.scenario = scenario
        self.commands = commands
    }

    /// The commands of the scenario's script and of the session.
    private var allCommands: [LiveCommand] { (scenario.script?.liveCommands ?? []) + commands }

    /// The scenario with each of the protocols that nodes run at some time.
    private var stages: [Scenario] {
        var stages = [scenario]
        for case .change(.broadcastProtocol(let next)) in allCommands {
            var stage = scenario
            stage.broadcastProtocol = next
            stages.append(stage)
        }
        return stages
    }

    /// The scenario at the start, and after each command that changes settings.
    package var scenarios: [Scenario] {
        var current = scenario
        var all = [current]
        for case .change(let change) in allCommands {
            change.apply(to: &current)
            all.append(current)
        }
        return all
    }

    /// True if memberlist probes are on at any time.
    var hasProbes: Bool { stages.contains(where: \.detectsFailures) }

    /// True if the scenario has faults, or a command of the session brings them about.
    var hasFaults: Bool { scenario.hasFaults || commands.contains(where: Self.causesFaults) }

    private static func causesFaults(_ command: LiveCommand) -> Bool {
        switch command {
        case .strike, .partition, .change(.nemesis): true
        default: false
        }
    }

    /// The time limit, if the run reaches it and faults may last until then; otherwise nil.
    package var forcedEndOfFaults: TimeSpan? {
        guard let limit = scenario.workload.timeLimit, !scenario.endsAtConvergence,
            scenario.script?.end?.sinceStart ?? limit >= limit
        else { return nil }
        let mayLast =
            scenario.faults.contains { $0.end == nil || $0.end ?? limit > limit }
            || !scenario.nemesis.families.isEmpty || allCommands.contains(where: Self.causesFaults)
        return mayLast ? limit : nil
    }

    /// True if the run was different in version 0.9.0: nodes may crash, and run a protocol that
    /// announces restarts. That version had no anti-entropy for such a protocol.
    package var hadOtherRestarts: Bool {
        let announcing = stages.map(\.broadcastProtocol).filter(\.announcesRestarts)
        guard announcing.contains(where: { $0.antiEntropy == nil }) else { return false }

        let scheduled: [LiveCommand] = scenario.faults.map { .strike($0.fault) }
        return scenario.nemesis.families.contains(.kill)
            || (scheduled + allCommands).contains {
                switch $0 {
                case .strike(.kill): true
                case .change(.nemesis(let nemesis)): nemesis.families.contains(.kill)
                default: false
                }
            }
    }

    /// The option that keeps a `--do` line with an end from being taken for a line of 0.9.0; empty
    /// if that makes no difference.
    package var restartArguments: [String] {
        guard hadOtherRestarts, !scenario.hasLegacyRestarts else { return [] }
        return SettingValue.flag(false).arguments(of: Setting.legacyRestarts.name)
    }

    /// Adds the members that depend on the commands to `object`, the scenario as JSON.
    func complete(_ object: inout JSONObject) {
        for option in ImpliedOption.all { option.state(in: &object, of: self) }

        // A preset may have set up a failure detector that only a command switches on.
        guard !scenario.detectsFailures, scenario.membership != MembershipSettings(),
            let probing = stages.first(where: \.detectsFailures)
        else { return }
        for setting in Setting.membership where setting.value(probing) != .absent {
            object[setting.name] = setting.value(probing).json
        }
    }

    /// Returns the scenario with the options that `json`, from which it was read, implies.
    func scenario(impliedBy json: JSONValue) -> Scenario {
        var run = self
        for option in ImpliedOption.all { option.infer(from: json, in: &run) }
        return run.scenario
    }
}
