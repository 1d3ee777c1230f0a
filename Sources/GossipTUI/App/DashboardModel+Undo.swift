import Engine
import Formats

/// The advice for a user who wants to undo a change of the running cluster. The key that returns to
/// the previous run cannot do that, because such a change begins no new run.
extension DashboardModel {
    /// The key or command that takes back the latest change, or else the command that resets all.
    var adviceOnUndoing: String {
        let context = state.context
        guard let (command, scenario) = latestUndo else {
            return "to discard all changes, type \(context.typing("reset"))"
        }

        // If the key for the previous topology has the same effect, suggest it instead of a line.
        let previous = scenario.topology(offset: -1, own: state.run.exploration.topologies.own)
        if command == .change(.overlay(previous)) {
            let key = context.keys.label(for: .cluster(.previousTopology))
            return "\(key) goes back to \(previous.title)"
        }
        return "to undo your last change, type \(context.typing(command.line(over: scenario)))"
    }

    /// The command that undoes the latest setting or fault of links, with the scenario to which it
    /// applies; nil if there is no such command.
    ///
    /// It reads the run's commands in order, and each change or fault replaces the answer so far.
    private var latestUndo: (command: LiveCommand, scenario: Scenario)? {
        let session = clusters.first.session
        var scenario = session.scenario
        var undo: LiveCommand?

        for entry in session.entries {
            switch entry.liveCommand {
            case .change(let change):
                let before = scenario
                change.apply(to: &scenario)
                // A change without an inverse, such as the steady load that comes with a new batch
                // interval, leaves the answer as it is.
                if let inverse = before.liveChanges(from: scenario)?.first {
                    undo = .change(inverse)
                }
            case .strike(let fault): undo = fault.links.map(LiveCommand.healLinks)
            case .partition, .heal, .healLinks, .restart, .resume: undo = nil
            case .broadcast, .message: break
            }
        }
        return undo.map { ($0, scenario) }
    }
}
