import Drawing
import Engine
import Formats

/// Turns the user's wishes into commands for the running cluster, or into the reasons against them.
struct ClusterCommands {
    let context: ActionContext
    /// True if the run ends in a verdict.
    let hasOutcome: Bool
    /// True if the user has chosen the clients' pace.
    let hasChosenPace: Bool

    var snapshot: ClusterSnapshot { cluster.snapshot }
    private var cluster: ClusterState { context.cluster }
    private var keys: KeyMap { context.keys }

    /// Returns `commands` with their `notice`, or a refusal if they are impossible or useless.
    func request(_ commands: [LiveCommand], notice: String) -> ActionResult {
        let effective = commands.filter { idleNode(of: $0) == nil }
        let reason = noOpReason(of: commands) ?? context.refusal(of: .cluster(.commands(effective)))
        if let reason {
            // `restart` without nodes may have meant the run.
            let mayMeanRun =
                effective.isEmpty && commands.count > 1 && commands[0] == .restart(NodeID(0))
            return ActionResult(
                notice: reason,
                advice: mayMeanRun ? "to restart the run, type \(context.typing("again"))" : nil)
        }

        var next = snapshot.scenario
        for case .change(let change) in effective { change.apply(to: &next) }
        let load = pace(for: next).map { [LiveCommand.change(.pace($0))] } ?? []
        return context.whileRunning(.commands(effective + load), notice: notice)
    }

    /// Returns the pace that goes with the `next` settings; nil if the clients go on as they are.
    func pace(for next: Scenario) -> Workload.Pace? {
        let mayChoose =
            !hasChosenPace && context.mode.traits.isUserRun && cluster.isSingleSimulation
        guard mayChoose, next != snapshot.scenario else { return nil }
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
        let words = crashWords

        switch (kills, snapshot.nodeStates[node.index]) {
        case (true, .down): return request([.restart(node)], notice: "\(name) \(words.restart)")
        case (true, _): return request([.strike(.kill(target))], notice: "\(name) \(words.kill)")
        case (_, .running):
            return request(
                [.strike(.pause(target))], notice: "\(name) is paused: its messages wait")
        case (_, .paused): return request([.resume(node)], notice: "\(name) resumes")
        case (_, .down): return .notice("\(name) is down: it cannot be paused")
        }
    }

    /// The effects of a crash and of a restart on a node's values.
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

    // MARK: Partitions

    func partition(_ kind: PartitionKind) -> ActionResult {
        guard snapshot.scenario.nodeCount <= kind.largestNodeCount else {
            return .notice("this partition works with at most \(kind.largestNodeCount) nodes")
        }
        return request([.partition(kind)], notice: kind.notice)
    }

    /// True if `toggleCut` would heal.
    var toggleHeals: Bool {
        !snapshot.blockedLinks.isEmpty && (snapshot.isHealable || !healCommands.isEmpty)
    }

    /// Heals all partitions, or partitions the cluster in halves if there are none. The notice
    /// offers the digits of the partition menu, which released manuals promise after this key.
    func toggleCut() -> ActionResult {
        let key = keys.label(for: .cluster(.toggleCut))
        let healing = healCommands.isEmpty ? [.heal] : healCommands
        let leavesFaults =
            healing != [.heal] && snapshot.faults.count(where: \.isOfLinks) > healing.count
        let healed =
            leavesFaults
            ? "partition healed: 0 heals the other links" : "healed: \(key) partitions again"
        let others = "1-5 pick another partition"
        var result =
            toggleHeals
            ? request(healing, notice: "\(healed), \(others)")
            : cutInHalves(offering: "\(key) or 0 heals, \(others)")
        guard result.effect != nil else { return result }

        let offersHealing = !toggleHeals || leavesFaults
        result.offeredKeys = keys.partitionMenu.filter {
            $0.action != .close && ($0.action != .cluster(.heal) || offersHealing)
        }
        return result
    }

    /// Partitions the cluster in halves, replacing any other partition. The notice has the
    /// `offer`, or else the key that heals.
    func cutInHalves(offering offer: String? = nil) -> ActionResult {
        let (one, other) = snapshot.halves
        guard !other.isEmpty else { return .notice("a single node has no links to cut") }
        let words = "partitioned: " + (offer ?? "\(keys.label(for: .cluster(.toggleCut))) heals")
        let links = LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
        if snapshot.faults.contains(.cut(links)) { return .notice(words) }
        return request(healCommands + [.strike(.cut(links))], notice: words)
    }

    /// The commands that heal the current partitions.
    private var healCommands: [LiveCommand] {
        // A random partition cannot be identified by its links.
        let isRandom = snapshot.faults.contains { if case .partition = $0 { true } else { false } }
        if isRandom { return [.heal] }
        return snapshot.faults.compactMap { fault in
            guard case .cut(let links) = fault, links.isMutual,
                case (.nodes(let one), .nodes(let other)) = (links.sources, links.destinations),
                one.complement(nodeCount: snapshot.scenario.nodeCount) == other
            else { return nil }
            return .healLinks(links)
        }
    }

    // MARK: Settings

    /// Switches to the next or the previous topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        let next = snapshot.scenario.topology(offset: offset, own: exploration.topologies.own)
        let remark = snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""
        // A new run would only repeat the verdict or the result.
        if snapshot.isTopologyUnused, hasOutcome || cluster.isOver {
            return .notice("the topology has no effect\(remark)")
        }

        let commands: [LiveCommand] = [.change(.overlay(next))]
        // After the end of a run, the next topology gets a new run.
        if cluster.isOver, cluster.realNodes == nil, context.mode.traits.demonstratesCommands {
            return .perform(.commands(commands), notice: "topology \(next.title)")
        }
        return request(
            commands, notice: "topology \(next.title)\(remark)" + snapshot.renamingNote(for: next))
    }

    /// Cycles from immediate sending through longer and longer batches, beginning with the
    /// article's 50 ms. The shortest interval comes last.
    func cycleBatchInterval(in exploration: inout Exploration) -> ActionResult {
        let settings = snapshot.scenario.protocolFile?.declarations?.settings ?? []
        if let own = settings.first(where: { $0.name == "batch_interval" }) {
            return .notice("the file has its own batches: change them with :set \(own.name)=0.1")
        }
        if let inactiveReason = Parameter.batchInterval.inactiveReason(in: snapshot.scenario) {
            return .notice("batches have no effect: \(inactiveReason)")
        }

        let ladder: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        var next = snapshot.scenario.broadcastProtocol
        let present = next.batching.interval ?? .zero
        let isAtEnd = present == shortest && !next.traits.sending.alwaysBatches
        let interval = isAtEnd ? nil : ladder.first { $0 > present } ?? shortest
        if case .every(_, let sendsEmpty) = next.batching {
            exploration.sendsEmptyBatches = sendsEmpty
        }
        next.batching =
            interval.map { .every($0, sendsEmpty: exploration.sendsEmptyBatches) } ?? .eager

        let commands: [LiveCommand] = [.change(.broadcastProtocol(next))]
        let words =
            interval.map { "a batch every \($0.spaced)" } ?? "no batching: values are sent at once"
        // After a verdict, the next batches get a new run.
        let hasVerdict = cluster.phase == .finished && hasOutcome && snapshot.faults.isEmpty
        guard hasVerdict, cluster.isSingleSimulation, context.mode.traits.demonstratesCommands
        else { return request(commands, notice: words) }
        return .perform(.commands(commands), notice: words)
    }

    // MARK: Commands without an effect

    /// Returns the reason why `commands` would change nothing; nil if they would change something.
    private func noOpReason(of commands: [LiveCommand]) -> String? {
        let idle = commands.compactMap(idleNode)
        if let first = idle.first, idle.count == commands.count {
            return idle.count == 1
                ? "\(snapshot.names[first.node]) is not \(first.word)"
                : "none of these nodes is \(first.word)"
        }

        if case .healLinks(let links)? = commands.first,
            !snapshot.faults.contains(where: { $0.links.map(links.isSame) ?? false })
        {
            return snapshot.names.naming("\(links)")
                + " has no fault to heal; :heal alone ends the faults of all links"
        }

        if commands == [.heal], !cluster.snapshots.contains(where: \.isHealable) {
            let advice = [
                snapshot.faults.contains(where: \.isOfLinks)
                    ? "faults of the scenario end by themselves" : nil,
                snapshot.nodeStates.contains(.down) ? ":restart starts nodes that are down" : nil,
                snapshot.nodeStates.contains(.paused) ? ":resume resumes paused nodes" : nil,
            ]
            return (["there is nothing to heal"] + advice.compactMap(\.self))
                .joined(separator: "; ")
        }
        return nil
    }

    /// Returns the node on which `command` would have no effect, and the state that the command
    /// requires; nil if it has an effect.
    private func idleNode(of command: LiveCommand) -> (node: NodeID, word: String)? {
        // In a race, it is enough if the command changes one of the clusters.
        let has = { (node: NodeID, state: NodeState) in
            cluster.snapshots.contains { $0.nodeStates[node.index] == state }
        }
        return switch command {
        case .restart(let node) where !has(node, .down): (node, "down")
        case .resume(let node) where !has(node, .paused): (node, "paused")
        default: nil
        }
    }
}

extension PartitionKind {
    /// The effect of the partition, for the notice.
    fileprivate var notice: String {
        switch self {
        case .one: "one random node is cut off"
        case .minorityThird: "fewer than a third of the nodes are cut off"
        case .majority: "the cluster is split into random halves"
        case .majoritiesRing: "each node reaches a different majority"
        }
    }
}
