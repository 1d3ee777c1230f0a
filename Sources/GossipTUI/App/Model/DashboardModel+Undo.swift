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

        // A key selects the previous topology in a list, which includes the user's own graph. Name
        // that key if it has the same effect as the command.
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
                // A change that cannot be undone keeps the previous undo. For example, the
                // dashboard itself follows a new batch interval with such a change, to the clients'
                // schedule. The user's new interval is then still the change to undo.
                if let changeBack = scenario.change(toReach: before) { undo = .change(changeBack) }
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
}

extension Scenario {
    /// Returns the change that leads back to `target`, the scenario before a single change. Returns
    /// nil if the two are equal, or if `liveChanges` cannot express their difference.
    fileprivate func change(toReach target: Scenario) -> LiveChange? {
        target.liveChanges(from: self)?.first
    }
}
