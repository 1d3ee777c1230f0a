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
    private var cluster: ClusterState { context.cluster }
    private var isSimulated: Bool { cluster.realNodes == nil }

    /// Returns `commands` with their `notice`, or a refusal if they are impossible or useless.
    func request(_ commands: [LiveCommand], notice: String) -> ActionResult {
        let effective = commands.filter { unmetRequirement(of: $0) == nil }
        let reason = noOpReason(of: commands) ?? context.refusal(of: .cluster(.commands(effective)))
        if let reason {
            // A typed `restart` without nodes becomes a command for each node, from n0 on. If no
            // node is down, the user may have wanted to restart the run instead.
            let restartsAllNodes = commands.count > 1 && commands[0] == .restart(NodeID(0))
            let mayMeanRun = restartsAllNodes && effective.isEmpty
            return ActionResult(
                notice: reason,
                advice: mayMeanRun ? "to restart the run, type \(context.typing("again"))" : nil)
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
        guard isSimulated else { return ("is killed", "restarts") }
        guard snapshot.scenario.hasDurableNodes else {
            return ("is killed and loses its values", "restarts without any values")
        }
        return (
            "is killed, but its own clients' values stay stored",
            "restarts with the stored values of its own clients"
        )
    }

    // MARK: Settings

    /// True if the model may start a new run for a topology or batch interval whose effect the
    /// present run cannot show. It does so only in modes that demonstrate each command's effect.
    private var modeAllowsNewRun: Bool { context.mode.traits.demonstratesCommands }

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        let userGraph = exploration.topologies.own
        let next = snapshot.scenario.topology(offset: offset, own: userGraph)
        let remark = snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""

        // If the run gets a verdict or is over, another topology usually means a new run. With
        // nodes that ignore the topology, that run would only repeat this one.
        if snapshot.isTopologyUnused, hasOutcome || cluster.isOver {
            return .notice("the topology has no effect\(remark)")
        }

        // `request` refuses commands once the run is over. Pass them on directly instead, so that
        // the model starts a new run with the topology.
        let commands: [LiveCommand] = [.change(.overlay(next))]
        if cluster.isOver, isSimulated, modeAllowsNewRun {
            return .perform(.commands(commands), notice: "topology \(next.title)")
        }
        return request(
            commands, notice: "topology \(next.title)\(remark)" + snapshot.renamingNote(for: next))
    }

    /// Switches to the next batch interval, in the order of `nextBatchInterval(of:)`.
    func cycleBatchInterval(in exploration: inout Exploration) -> ActionResult {
        // The user's protocol file may do its own batching.
        let fileSettings = snapshot.scenario.protocolFile?.declarations?.settings ?? []
        if let setting = fileSettings.first(where: { $0.name == "batch_interval" }) {
            return .notice(
                "the file has its own batches: change them with :set \(setting.name)=0.1")
        }
        if let inactiveReason = Parameter.batchInterval.inactiveReason(in: snapshot.scenario) {
            return .notice("batches have no effect: \(inactiveReason)")
        }

        var next = snapshot.scenario.broadcastProtocol
        let interval = Self.nextBatchInterval(of: next)

        // `.eager`, which means no batches, has no place for the option to send empty batches. So
        // `exploration` remembers that option until the cycle returns to batches.
        if case .every(_, let sendsEmpty) = next.batching {
            exploration.sendsEmptyBatches = sendsEmpty
        }

        let words: String
        if let interval {
            next.batching = .every(interval, sendsEmpty: exploration.sendsEmptyBatches)
            words = "a batch every \(interval.spaced)"
        } else {
            next.batching = .eager
            words = "no batching: values are sent at once"
        }
        let commands: [LiveCommand] = [.change(.broadcastProtocol(next))]

        // `request` refuses commands once the run is over. Pass them on directly instead, so that
        // the model starts a new run for another verdict. This is not done while faults are active,
        // because a new run would end those that the user has caused.
        let wantsNewVerdict = cluster.phase == .finished && hasOutcome && snapshot.faults.isEmpty
        if wantsNewVerdict, cluster.isSingleSimulation, modeAllowsNewRun {
            return .perform(.commands(commands), notice: words)
        }
        return request(commands, notice: words)
    }

    /// Returns the batch interval that follows the protocol's present one; nil for no batches.
    ///
    ///     none ─▶ 50 ms ─▶ 100 ms ─▶ 200 ms ─▶ 500 ms ─▶ 20 ms ─▶ none
    ///
    /// The cycle begins with the 50 ms of the article that the project follows, so the shortest
    /// interval comes last. A protocol that always batches skips "none".
    private static func nextBatchInterval(of broadcastProtocol: BroadcastProtocol) -> TimeSpan? {
        let ascending: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        guard let present = broadcastProtocol.batching.interval else { return ascending[0] }

        if present == shortest && !broadcastProtocol.traits.sending.alwaysBatches { return nil }
        return ascending.first { $0 > present } ?? shortest
    }

    // MARK: Commands without an effect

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
}
