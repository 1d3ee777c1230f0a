package import Engine

/// A scenario with the commands that it will get while it runs. Together they decide which options
/// matter to the run.
///
/// A command can change a running cluster. If one switches to memberlist, for example, the run
/// `hasProbes`, although its scenario starts without them. Commands come from two places: the
/// script that is a part of the scenario, and the session in which the scenario runs.
package struct PlannedRun {
    let scenario: Scenario
    let allCommands: [ClusterCommand]

    package init(_ scenario: Scenario, commands: [ClusterCommand] = []) {
        self.scenario = scenario
        allCommands = scenario.scriptedCommands.map(\.command) + commands
    }

    package var scenarioWithoutScript: Scenario {
        var unscripted = scenario
        unscripted.script = nil
        return unscripted
    }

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

    /// True if the probes of memberlist's failure detector are on at any time.
    var hasProbes: Bool { scenariosPerProtocol.contains(where: \.detectsFailures) }

    var hasFaults: Bool { scenario.hasFaults || allCommands.contains(where: Self.causesFaults) }

    /// The time at which the run may have to end a fault that is still active: its time limit.
    ///
    /// Nil if the run has no limit, if convergence or its script ends it instead, or if no fault
    /// can last until the limit.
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

    /// True if a node may be killed, and must then tell the others that it has restarted. Some
    /// protocols rely on that if they have no anti-entropy.
    var needsRestartAnnouncements: Bool {
        let protocols = scenariosPerProtocol.map(\.broadcastProtocol)
        let reliesOnAnnouncements = protocols.contains {
            $0.announcesRestarts && $0.antiEntropy == nil
        }
        return reliesOnAnnouncements && mayKillNodes
    }

    var mayKillNodes: Bool {
        if scenario.nemesis.families.contains(.kill) { return true }
        let scheduled: [ClusterCommand] = scenario.faults.map { .strike($0.fault) }
        return (scheduled + allCommands).contains(where: Self.killsNodes)
    }

    private static func causesFaults(_ command: ClusterCommand) -> Bool {
        switch command {
        case .strike, .partition, .change(.nemesis): true
        default: false
        }
    }

    private static func killsNodes(_ command: ClusterCommand) -> Bool {
        switch command {
        case .strike(.kill): true
        case .change(.nemesis(let nemesis)): nemesis.families.contains(.kill)
        default: false
        }
    }
}
