package import Engine

/// A scenario with the commands of its session. Both decide which options matter to the run.
///
/// A command can change a running cluster. If one switches to memberlist, for example, the run
/// `hasProbes`, although its scenario starts without them. Commands come from two places: the
/// script that is a part of the scenario, and the session in which the scenario runs.
package struct PlannedRun {
    let scenario: Scenario
    private let sessionCommands: [LiveCommand]
    /// The commands of the scenario's script and of the session.
    let allCommands: [LiveCommand]

    package init(_ scenario: Scenario, commands: [LiveCommand] = []) {
        self.scenario = scenario
        sessionCommands = commands
        allCommands = scenario.scriptedCommands.map(\.command) + commands
    }

    /// The scenario without its script.
    package var scenarioWithoutScript: Scenario {
        var unscripted = scenario
        unscripted.script = nil
        return unscripted
    }

    /// The run with only the commands of the session.
    var withoutScript: PlannedRun { PlannedRun(scenarioWithoutScript, commands: sessionCommands) }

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

    /// The time limit, if it may cut a fault short: a run ends all faults at that time. Nil if the
    /// run has no limit or ends in another way, or if no fault can last that long.
    package var forcedEndOfFaults: TimeSpan? {
        guard let limit = scenario.workload.timeLimit, !scenario.endsAtConvergence else {
            return nil
        }
        if let scriptEnd = scenario.script?.end?.sinceStart, scriptEnd < limit { return nil }

        let hasLastingFault = scenario.faults.contains { fault in
            guard let end = fault.end else { return true }
            return end > limit
        }
        let hasRandomFaults = !scenario.nemesis.families.isEmpty
        let mayLast =
            hasLastingFault || hasRandomFaults || allCommands.contains(where: Self.causesFaults)
        return mayLast ? limit : nil
    }

    /// True if nodes may be killed, and some protocol of the run relies on a restarted node to
    /// announce itself, because it has no anti-entropy.
    var needsRestartAnnouncements: Bool {
        let protocols = scenariosPerProtocol.map(\.broadcastProtocol)
        let reliesOnAnnouncements = protocols.contains {
            $0.announcesRestarts && $0.antiEntropy == nil
        }
        return reliesOnAnnouncements && mayKillNodes
    }

    /// True if the nemesis (the random faults), a scheduled fault or a command may kill a node.
    private var mayKillNodes: Bool {
        if scenario.nemesis.families.contains(.kill) { return true }
        let scheduled: [LiveCommand] = scenario.faults.map { .strike($0.fault) }
        return (scheduled + allCommands).contains(where: Self.killsNodes)
    }

    private static func causesFaults(_ command: LiveCommand) -> Bool {
        switch command {
        case .strike, .partition, .change(.nemesis): true
        default: false
        }
    }

    private static func killsNodes(_ command: LiveCommand) -> Bool {
        switch command {
        case .strike(.kill): true
        case .change(.nemesis(let nemesis)): nemesis.families.contains(.kill)
        default: false
        }
    }
}
