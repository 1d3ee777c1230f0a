import Drawing
import Engine
import Formats

/// Turns an action on the cluster into commands for it, or into the reason for a refusal.
///
/// It changes nothing in the cluster itself. For example, `broadcast(at:)` returns the command
/// `.broadcast` with the notice "broadcast at n3", or only the notice "n3 is down: it cannot
/// broadcast".
///
/// Commands go through `request`. This file also has the actions on nodes. The other subjects are
/// in `+Links`, `+Partitions` and `+Settings`.
struct ClusterCommands {
    let context: ActionContext
    /// True if the run will be judged at its end, or has been.
    let getsVerdict: Bool
    let hasChosenPace: Bool

    var snapshot: ClusterSnapshot { cluster.snapshot }
    var cluster: ClusterState { context.cluster }

    /// Returns `commands` with their `notice`, or a refusal if they are useless or impossible.
    ///
    /// A list that is only partly useless is not refused. For example, if the user restarts n1 and
    /// n2 while only n1 is down, the result has the restart of n1 alone.
    func request(_ commands: [ClusterCommand], notice: String) -> ActionResult {
        func refusal(_ reason: String) -> ActionResult {
            ActionResult(notice: reason, advice: adviceOnUselessRestart(commands))
        }

        if let reason = noOpReason(of: commands) { return refusal(reason) }

        let effective = commands.filter { unmetRequirement(of: $0) == nil }
        if let reason = context.refusal(of: .cluster(.commands(effective))) {
            return refusal(reason)
        }

        // New settings may call for another pace of the clients, which is one more command.
        var next = snapshot.scenario
        for case .change(let change) in effective { change.apply(to: &next) }
        var allCommands = effective
        if let pace = pace(for: next) { allCommands.append(.change(.pace(pace))) }
        return context.performUnlessOver(.commands(allCommands), notice: notice)
    }

    /// Returns the pace that goes with the `next` settings (see `SteadyLoad`); nil if the clients
    /// go on as they are.
    func pace(for next: Scenario) -> Workload.Pace? {
        // Leave alone a pace that the user has chosen, and that of a prepared run such as a lesson.
        let mayChangePace =
            !hasChosenPace && context.mode.traits.isUserRun && cluster.isSingleSimulation
        guard mayChangePace, next != snapshot.scenario else { return nil }
        return SteadyLoad.pace(for: next, after: snapshot.scenario)
    }

    // MARK: Nodes

    func broadcast(at node: NodeID) -> ActionResult {
        let name = snapshot.names[node]
        let state = snapshot.nodeStates[node.index]
        if state == .down { return .notice("\(name) is down: it cannot broadcast") }
        return request(
            [.broadcast(at: node)],
            notice: state == .paused
                ? "\(name) is paused: the broadcast waits" : "broadcast at \(name)")
    }

    /// Kills or restarts `node` if `kills` is true; otherwise pauses or resumes it.
    func toggleOutage(of node: NodeID, kills: Bool) -> ActionResult {
        kills ? killOrRestart(node) : pauseOrResume(node)
    }

    private func killOrRestart(_ node: NodeID) -> ActionResult {
        let name = snapshot.names[node]
        if snapshot.nodeStates[node.index] == .down {
            return request([.restart(node)], notice: "\(name) \(crashWords.restart)")
        }
        return request([.strike(.kill(Self.target(node)))], notice: "\(name) \(crashWords.kill)")
    }

    private func pauseOrResume(_ node: NodeID) -> ActionResult {
        let name = snapshot.names[node]
        switch snapshot.nodeStates[node.index] {
        case .running:
            let pause = ClusterCommand.strike(.pause(Self.target(node)))
            return request([pause], notice: "\(name) is paused: its messages wait")
        case .paused: return request([.resume(node)], notice: "\(name) resumes")
        case .down: return .notice("\(name) is down: it cannot be paused")
        }
    }

    private static func target(_ node: NodeID) -> NodeTarget {
        let groupOfOne = NodeGroup.nodes(NodeSet([node]))
        return NodeTarget.nodes(groupOfOne)
    }

    /// The words after a node's name in the notices of a kill and of a restart.
    private var crashWords: (kill: String, restart: String) {
        // A real node may or may not store its values.
        guard cluster.realNodes == nil else { return ("is killed", "restarts") }
        guard snapshot.scenario.hasDurableNodes else {
            return ("is killed and loses its values", "restarts without any values")
        }
        return (
            "is killed, but its own clients' values stay stored",
            "restarts with the stored values of its own clients"
        )
    }

    // MARK: Commands that would change nothing

    /// Returns the requirement that `command` does not meet: a restart needs a node that is "down",
    /// and a resumption needs one that is "paused". Nil if it is met, and for all other commands.
    private func unmetRequirement(of command: ClusterCommand) -> (node: NodeID, state: String)? {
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
    func noOpReason(of commands: [ClusterCommand]) -> String? {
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
    private func wrongStateReason(of commands: [ClusterCommand]) -> String? {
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
    private func adviceOnUselessRestart(_ commands: [ClusterCommand]) -> String? {
        let looksLikeRestartOfAll = commands.count > 1 && commands[0] == .restart(NodeID(0))
        guard looksLikeRestartOfAll, commands.allSatisfy({ unmetRequirement(of: $0) != nil })
        else { return nil }
        return "to restart the run, type \(context.typedCommand("again"))"
    }
}
