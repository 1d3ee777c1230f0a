import Drawing
import Engine
import Formats

/// Recognizes commands that would change nothing, so that `request` can refuse them with a reason,
/// such as "n3 is not down". These are restarts, resumptions and healing with nothing to end.
extension ClusterCommands {
    /// Returns the requirement that `command` does not meet: a restart needs a node that is "down",
    /// and a resumption needs one that is "paused". Nil if it is met, and for all other commands.
    func unmetRequirement(of command: LiveCommand) -> (node: NodeID, state: String)? {
        // In a race, it is enough if the command changes one of the clusters.
        let isInState = { (node: NodeID, state: NodeState) in
            cluster.snapshots.contains { $0.nodeStates[node.index] == state }
        }
        return switch command {
        case .restart(let node) where !isInState(node, .down): (node, "down")
        case .resume(let node) where !isInState(node, .paused): (node, "paused")
        default: nil
        }
    }

    /// Returns the reason why `commands` would change nothing; nil if they would change something.
    func noOpReason(of commands: [LiveCommand]) -> String? {
        if let reason = wrongStateReason(of: commands) { return reason }

        if case .healLinks(let links)? = commands.first, !hasFault(on: links) {
            return snapshot.names.naming("\(links)")
                + " has no fault to heal; :heal alone ends the faults of all links"
        }
        if commands == [.heal], !cluster.snapshots.contains(where: \.isHealable) {
            return nothingToHealReason
        }
        return nil
    }

    /// Returns a reason such as "n3 is not down" if every command has an unmet requirement.
    private func wrongStateReason(of commands: [LiveCommand]) -> String? {
        let unmet = commands.compactMap(unmetRequirement)
        guard let first = unmet.first, unmet.count == commands.count else { return nil }
        return unmet.count == 1
            ? "\(snapshot.names[first.node]) is not \(first.state)"
            : "none of these nodes is \(first.state)"
    }

    private func hasFault(on links: LinkGroup) -> Bool {
        snapshot.faults.compactMap(\.links).contains(where: links.isSame)
    }

    /// The refusal of `:heal`, which says how the present faults end instead.
    private var nothingToHealReason: String {
        let hasScheduledFault = snapshot.faults.contains(where: \.isOfLinks)
        var clauses = [
            hasScheduledFault
                ? "only the scenario can end its own faults"
                : "there is nothing to heal"
        ]
        if snapshot.nodeStates.contains(.down) {
            clauses.append(":restart starts nodes that are down")
        }
        if snapshot.nodeStates.contains(.paused) { clauses.append(":resume resumes paused nodes") }
        return clauses.joined(separator: "; ")
    }

    /// Returns advice if `commands` look like `restart` typed without nodes, which restarts each
    /// node from n0 on, and none of their nodes is down. The user may have meant the run.
    func adviceOnUselessRestart(_ commands: [LiveCommand]) -> String? {
        let looksLikeRestartOfAll = commands.count > 1 && commands[0] == .restart(NodeID(0))
        guard looksLikeRestartOfAll, commands.allSatisfy({ unmetRequirement(of: $0) != nil })
        else { return nil }
        return "to restart the run, type \(context.typedCommand("again"))"
    }
}
