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
    /// True if the run will be judged at its end, or has been.
    let getsVerdict: Bool
    /// True if the user has chosen the *pace*, the rule by which clients send new values.
    let hasChosenPace: Bool

    var snapshot: ClusterSnapshot { cluster.snapshot }
    var cluster: ClusterState { context.cluster }

    /// Returns `commands` with their `notice`, or a refusal if they are useless or impossible.
    ///
    /// A list that is only partly useless is not refused. For example, if the user restarts n1 and
    /// n2 while only n1 is down, the result has the restart of n1 alone.
    func request(_ commands: [LiveCommand], notice: String) -> ActionResult {
        func refusal(_ reason: String) -> ActionResult {
            ActionResult(notice: reason, advice: adviceOnUselessRestart(commands))
        }

        if let reason = noOpReason(of: commands) { return refusal(reason) }

        // Leave out the restarts of nodes that are not down, and resumptions of those not paused.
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

    /// Returns the pace that goes with the `next` settings; nil if the clients go on as they are.
    ///
    /// Batching saves messages only if values keep coming. So when the user switches batching on,
    /// `SteadyLoad` may have the clients send a steady stream of values. It returns them to their
    /// opening pace when batching is switched off.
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
            let pause = LiveCommand.strike(.pause(Self.target(node)))
            return request([pause], notice: "\(name) is paused: its messages wait")
        case .paused: return request([.resume(node)], notice: "\(name) resumes")
        case .down: return .notice("\(name) is down: it cannot be paused")
        }
    }

    /// Returns `node` as the target of a fault. The command `.strike` starts such a fault.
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
}
