import Engine
import Formats

/// The advice for a user who presses the undo key (`u`) when there is no previous run.
///
/// That key returns to the previous run. A change of the running cluster, such as a new topology,
/// usually begins no new run, so the key cannot take it back. The advice says what can.
extension DashboardModel {
    /// A sentence that names the key or command that takes back the latest change. If there is
    /// none, it names the command that discards all changes.
    var adviceOnUndoing: String {
        let context = state.context
        guard let (command, scenario) = latestUndo else {
            return "to discard all changes, type \(context.typedCommand("reset"))"
        }

        // Two keys step through a list of topologies. Prefer the key if it has the same effect.
        let usersGraph = state.run.exploration.topologies.extraTopologyInCycle
        let previousInList = scenario.topology(offset: -1, own: usersGraph)
        if command == .change(.overlay(previousInList)) {
            let key = context.keys.label(for: .cluster(.previousTopology))
            return "\(key) goes back to \(previousInList.title)"
        }
        return
            "to undo your last change, type \(context.typedCommand(command.line(over: scenario)))"
    }

    /// The command that undoes the latest change of a setting, or the latest fault of links, and
    /// the present scenario, to which it applies. Nil if there is no such command.
    private var latestUndo: (command: LiveCommand, scenario: Scenario)? {
        let session = clusters.first.session
        var scenario = session.scenario
        var undo: LiveCommand?

        // Go through the run's commands in order, and keep the undo of the latest.
        for entry in session.entries {
            switch entry.liveCommand {
            case .change(let change):
                let before = scenario
                change.apply(to: &scenario)
                // The dashboard adjusts the clients' pace by itself after a new batch interval. A
                // pace has no inverse, so the undo of the interval remains.
                if let inverse = Self.inverse(from: scenario, backTo: before) {
                    undo = .change(inverse)
                }
            // A fault of links is undone by healing them. Other faults have no undo.
            case .strike(let fault): undo = fault.links.map(LiveCommand.healLinks)
            // A partition names no links to heal, and the other commands end a fault.
            case .partition, .heal, .healLinks, .restart, .resume: undo = nil
            // These change neither the settings nor the faults.
            case .broadcast, .message: break
            }
        }
        return undo.map { ($0, scenario) }
    }

    /// Returns the change that restores the one setting in which `after` differs from `before`; nil
    /// if there is no such change.
    private static func inverse(from after: Scenario, backTo before: Scenario) -> LiveChange? {
        before.liveChanges(from: after)?.first
    }
}
