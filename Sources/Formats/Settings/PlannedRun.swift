package import Engine

/// A scenario with the commands of its session. Both decide which options matter to the run.
package struct PlannedRun {
    let scenario: Scenario
    private let commands: [LiveCommand]
    /// The commands of the scenario's script and of the session.
    let allCommands: [LiveCommand]

    package init(_ scenario: Scenario, commands: [LiveCommand] = []) {
        self.scenario = scenario
        self.commands = commands
        allCommands = scenario.scriptedCommands.map(\.command) + commands
    }

    /// The scenario without its script.
    package var scenarioWithoutScript: Scenario {
        var start = scenario
        start.script = nil
        return start
    }

    /// The run with only the commands of the session.
    var withoutScript: PlannedRun { PlannedRun(scenarioWithoutScript, commands: commands) }

    /// The scenario with each of the protocols that nodes run at some time.
    var scenariosPerProtocol: [Scenario] {
        var stages = [scenario]
        for case .change(.broadcastProtocol(let next)) in allCommands {
            var stage = scenario
            stage.broadcastProtocol = next
            stages.append(stage)
        }
        return stages
    }

    /// The scenario at the start, and after each command that changes settings.
    package var successiveScenarios: [Scenario] {
        var current = scenario
        var all = [current]
        for case .change(let change) in allCommands {
            change.apply(to: &current)
            all.append(current)
        }
        return all
    }

    /// True if memberlist probes are on at any time.
    var hasProbes: Bool { scenariosPerProtocol.contains(where: \.detectsFailures) }

    /// True if the scenario has faults, or a command brings them about.
    var hasFaults: Bool { scenario.hasFaults || allCommands.contains(where: Self.causesFaults) }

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

    /// True if nodes may crash, and only their protocol's announcement tells of their restart.
    var announcesRestarts: Bool {
        let announcing = scenariosPerProtocol.map(\.broadcastProtocol).filter(\.announcesRestarts)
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
}
