import Drawing
import Engine
import Formats

/// Turns an action on the cluster into commands for it, or into the reason for a refusal.
///
/// It changes nothing in the cluster itself. Each method returns an `ActionResult`, whose effect
/// has the `LiveCommand`s for the model to apply, and whose notice tells the user what happened.
/// For example, `broadcast(at:)` returns the command `.broadcast` with the notice "broadcast at
/// n3", or only the notice "n3 is down: it cannot broadcast".
struct ClusterCommands {
    let context: ActionContext
    /// True if the run gets a *verdict* at its end: it has real nodes (the user's own programs), or
    /// a challenge applies to it.
    let hasOutcome: Bool
    /// True if the user has chosen the *pace*, the rule by which clients send new values.
    let hasChosenPace: Bool

    var snapshot: ClusterSnapshot { cluster.snapshot }
    var cluster: ClusterState { context.cluster }

    /// Returns `commands` with their `notice`, or a refusal if they are impossible or useless.
    func request(_ commands: [LiveCommand], notice: String) -> ActionResult {
        // Leave out the restarts of nodes that are not down, and resumptions of those not paused.
        let effective = commands.filter { unmetRequirement(of: $0) == nil }
        let reason = noOpReason(of: commands) ?? context.refusal(of: .cluster(.commands(effective)))
        if let reason {
            return ActionResult(notice: reason, advice: adviceOnUselessRestart(commands))
        }

        // New settings may call for another pace of the clients, which is one more command.
        var next = snapshot.scenario
        for case .change(let change) in effective { change.apply(to: &next) }
        var allCommands = effective
        if let pace = pace(for: next) { allCommands.append(.change(.pace(pace))) }
        return context.whileRunning(.commands(allCommands), notice: notice)
    }

    /// Returns the pace that goes with the `next` settings; nil if the clients go on as they are.
    /// Batches save messages only if values keep coming, so they get a `SteadyLoad`.
    func pace(for next: Scenario) -> Workload.Pace? {
        let mayChangePace =
            !hasChosenPace && context.mode.traits.isUserRun && cluster.isSingleSimulation
        guard mayChangePace, next != snapshot.scenario else { return nil }
        return SteadyLoad.pace(for: next, after: snapshot.scenario)
    }

    // MARK: Commands without an effect

    /// Returns the requirement that `command` does not meet: a restart needs a node that is "down",
    /// and a resumption needs one that is "paused". Nil if it is met, and for all other commands.
    private func unmetRequirement(of command: LiveCommand) -> (node: NodeID, state: String)? {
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
    private func noOpReason(of commands: [LiveCommand]) -> String? {
        // Restarting or resuming nodes that are not down or paused.
        let unmet = commands.compactMap(unmetRequirement)
        if let first = unmet.first, unmet.count == commands.count {
            return unmet.count == 1
                ? "\(snapshot.names[first.node]) is not \(first.state)"
                : "none of these nodes is \(first.state)"
        }

        // Healing certain links that have no fault.
        if case .healLinks(let links)? = commands.first {
            let hasFault = snapshot.faults.compactMap(\.links).contains(where: links.isSame)
            if !hasFault {
                return snapshot.names.naming("\(links)")
                    + " has no fault to heal; :heal alone ends the faults of all links"
            }
        }

        // Healing everything, while no fault is of a kind that healing ends.
        if commands == [.heal], !cluster.snapshots.contains(where: \.isHealable) {
            return nothingToHealReason
        }
        return nil
    }

    /// The refusal of `:heal`, which says how the present faults end instead.
    private var nothingToHealReason: String {
        var clauses = ["there is nothing to heal"]
        if snapshot.faults.contains(where: \.isOfLinks) {
            clauses.append("faults of the scenario end by themselves")
        }
        if snapshot.nodeStates.contains(.down) {
            clauses.append(":restart starts nodes that are down")
        }
        if snapshot.nodeStates.contains(.paused) { clauses.append(":resume resumes paused nodes") }
        return clauses.joined(separator: "; ")
    }

    /// Returns advice if the user has typed `restart` without nodes while no node is down, and so
    /// may have wanted to restart the run. That line becomes a command for each node, from n0 on.
    private func adviceOnUselessRestart(_ commands: [LiveCommand]) -> String? {
        let looksLikeRestartOfAll = commands.count > 1 && commands[0] == .restart(NodeID(0))
        guard looksLikeRestartOfAll, commands.allSatisfy({ unmetRequirement(of: $0) != nil })
        else { return nil }
        return "to restart the run, type \(context.typing("again"))"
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
        let name = snapshot.names[node]
        let target = NodeTarget.nodes(.nodes(NodeSet([node])))
        let state = snapshot.nodeStates[node.index]

        if kills {
            return state == .down
                ? request([.restart(node)], notice: "\(name) \(crashWords.restart)")
                : request([.strike(.kill(target))], notice: "\(name) \(crashWords.kill)")
        }
        switch state {
        case .running:
            return request(
                [.strike(.pause(target))], notice: "\(name) is paused: its messages wait")
        case .paused: return request([.resume(node)], notice: "\(name) resumes")
        case .down: return .notice("\(name) is down: it cannot be paused")
        }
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
}
