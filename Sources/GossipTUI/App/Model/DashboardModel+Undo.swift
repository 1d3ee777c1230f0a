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

        // Two keys step through a list of topologies. Besides the standard topologies, it has
        // `loadedOrEditedGraph`: a graph that the user has loaded or edited, if any. If one step back has the same
        // effect as the command, suggest that key instead.
        let previousInList = scenario.topology(
            offset: -1, own: state.run.exploration.topologies.loadedOrEditedGraph)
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
                // `a.liveChanges(from: b)` lists the changes that turn `b` into `a`. Here they lead
                // back to `before`. `change` has set one setting, so the first is its undo.
                //
                // The list is nil if `change` has set the *pace*, the clients' schedule for values.
                // `undo` then stays as it is. That is wanted, because the dashboard sets a pace by
                // itself after a new batch interval, and the user's last change is the interval. A
                // pace that the user types starts a new run instead.
                if let inverse = before.liveChanges(from: scenario)?.first {
                    undo = .change(inverse)
                }
            // A fault of links is undone by healing them. Other faults have no undo.
            case .strike(let fault): undo = fault.links.map(LiveCommand.healLinks)
            // A `.partition` has random sides, and names no links for `.healLinks`. The others end
            // a fault. None gets an undo. The older undo is dropped too, since its change is no
            // longer the latest.
            case .partition, .heal, .healLinks, .restart, .resume: undo = nil
            // These change neither the settings nor the faults.
            case .broadcast, .message: break
            }
        }
        return undo.map { ($0, scenario) }
    }
}
