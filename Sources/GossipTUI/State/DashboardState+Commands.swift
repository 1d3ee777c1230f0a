import Drawing
import Engine
import Formats

/// Actions that become commands for the running cluster.
extension DashboardState {
    /// Handles an action that changes the cluster.
    mutating func change(_ action: ClusterAction) -> Effect? {
        switch action {
        case .nextTopology: return setTopology(offset: 1)
        case .previousTopology: return setTopology(offset: -1)
        case .cycleBatchInterval: return cycleBatchInterval()
        case .toggleCut: return toggleCut()
        case .openPartitionMenu:
            input.popup = .partitionMenu
            return nil
        case .cutInHalves:
            input.popup = .closed
            return cutInHalves()
        case .partition(let kind):
            input.popup = .closed
            guard run.cluster.snapshot.scenario.nodeCount <= kind.largestNodeCount else {
                return refuse("this partition works with at most \(kind.largestNodeCount) nodes")
            }
            return change(by: [.partition(kind)], notice: kind.notice)
        case .heal:
            input.popup = .closed
            return change(by: [.heal], notice: "healed: all links work again")
        case .broadcast(let node):
            run.selection.isMarked = true
            run.selection.node = node ?? run.selection.node
            return broadcast()
        case .killOrRestart: return changeNode(kills: true)
        case .pauseOrResume: return changeNode(kills: false)
        case .toggleLink: return markOrToggleLink()
        case .addNode, .removeNode: return addOrRemoveNode(isAdded: action == .addNode)
        case .commands(let commands): return .commands(commands)
        }
    }

    /// Returns the effect for `commands`, and shows `notice`. If the commands are impossible or
    /// have no effect, shows the reason and returns nil.
    mutating func change(by commands: [LiveCommand], notice: String) -> Effect? {
        let effective = commands.filter { idleNode(of: $0) == nil }
        if let reason = noOpReason(of: commands) ?? refusal(of: .cluster(.commands(effective))) {
            return refuse(reason)
        }
        self.notice = notice
        return whileRunning(.commands(effective))
    }

    mutating func broadcast() -> Effect? {
        let name = run.cluster.snapshot.names[run.selection.node]
        let state = run.cluster.snapshot.nodeStates[run.selection.node.index]
        if state == .down { return refuse("\(name) is down: it cannot broadcast") }
        return change(
            by: [.broadcast(at: run.selection.node)],
            notice: state == .paused
                ? "\(name) is paused: the broadcast waits" : "broadcast at \(name)")
    }

    /// Kills or restarts the selected node if `kills` is true; otherwise pauses or resumes it.
    private mutating func changeNode(kills: Bool) -> Effect? {
        run.selection.isMarked = true
        let node = run.selection.node
        let name = run.cluster.snapshot.names[node]
        let target = NodeTarget.nodes(.nodes(NodeSet([node])))
        switch (kills, run.cluster.snapshot.nodeStates[node.index]) {
        case (true, .down):
            return change(by: [.restart(node)], notice: "\(name) restarts without any values")
        case (true, _):
            return change(
                by: [.strike(.kill(target))], notice: "\(name) is killed and loses its values")
        case (_, .running):
            return change(
                by: [.strike(.pause(target))], notice: "\(name) is paused: its messages wait")
        case (_, .paused): return change(by: [.resume(node)], notice: "\(name) resumes")
        case (_, .down): return refuse("\(name) is down: it cannot be paused")
        }
    }

    /// Heals all partitions, or partitions the cluster in halves if there are none.
    private mutating func toggleCut() -> Effect? {
        let healing = healCommands
        guard !run.cluster.snapshot.blockedLinks.isEmpty,
            !healing.isEmpty || run.cluster.snapshot.isHealable
        else {
            return cutInHalves()
        }
        return change(
            by: healing.isEmpty ? [.heal] : healing,
            notice: "healed: \(keys.label(for: .cluster(.toggleCut))) partitions again")
    }

    /// Partitions the cluster in halves, replacing any other partition.
    private mutating func cutInHalves() -> Effect? {
        let (one, other) = run.cluster.snapshot.halves
        guard !other.isEmpty else { return refuse("a single node has no links to cut") }
        let words =
            "partitioned: \(keys.label(for: .cluster(.toggleCut))) heals, "
            + "\(keys.label(for: .cluster(.openPartitionMenu))) for other partitions"
        let links = LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
        if run.cluster.snapshot.faults.contains(.cut(links)) { return refuse(words) }
        return change(by: healCommands + [.strike(.cut(links))], notice: words)
    }

    /// The commands that heal the current partitions.
    private var healCommands: [LiveCommand] {
        // A random partition cannot be identified by its links.
        let isRandom = run.cluster.snapshot.faults.contains {
            if case .partition = $0 { true } else { false }
        }
        if isRandom { return [.heal] }
        return run.cluster.snapshot.faults.compactMap { fault in
            guard case .cut(let links) = fault, links.isMutual,
                case (.nodes(let one), .nodes(let other)) = (links.sources, links.destinations),
                one.complement(nodeCount: run.cluster.snapshot.scenario.nodeCount) == other
            else { return nil }
            return .healLinks(links)
        }
    }

    /// Switches to the next or the previous topology that allows this many nodes.
    private mutating func setTopology(offset: Int) -> Effect? {
        let next = run.cluster.snapshot.scenario.topology(
            offset: offset, own: run.experiment.topologies.own)
        let remark = run.cluster.snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""
        // A new run would only repeat the verdict or the result.
        if run.cluster.snapshot.isTopologyUnused, hasOutcome || run.cluster.isOver {
            return refuse("the topology has no effect\(remark)")
        }

        let commands: [LiveCommand] = [.change(.overlay(next))]
        // After the end of a run, the next topology gets a new run.
        if run.cluster.isOver, run.cluster.realNodes == nil, run.mode.traits.demonstratesCommands {
            return .commands(commands)
        }
        return change(
            by: commands, notice: "topology \(next.title)\(remark)" + renamingNote(for: next))
    }

    /// Cycles from immediate sending through longer and longer batches, beginning with the
    /// article's 50 ms. The shortest interval comes last.
    private mutating func cycleBatchInterval() -> Effect? {
        let settings = run.cluster.snapshot.scenario.protocolFile?.declarations?.settings ?? []
        if let own = settings.first(where: { $0.name == "batch_interval" }) {
            return refuse("the file has its own batches: change them with :set \(own.name)=0.1")
        }
        if let inactiveReason = inactiveReason(of: .batchInterval) {
            return refuse("batches have no effect: \(inactiveReason)")
        }
        let ladder: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        var next = run.cluster.snapshot.scenario.broadcastProtocol
        let present = next.batching.interval ?? .zero
        let isAtEnd = present == shortest && !next.traits.sending.alwaysBatches
        let interval = isAtEnd ? nil : ladder.first { $0 > present } ?? shortest
        if case .every(_, let sendsEmpty) = next.batching {
            run.experiment.sendsEmptyBatches = sendsEmpty
        }
        next.batching =
            interval.map { .every($0, sendsEmpty: run.experiment.sendsEmptyBatches) } ?? .eager
        let commands: [LiveCommand] = [.change(.broadcastProtocol(next))]
        let words =
            interval.map { "a batch every \($0.spaced)" } ?? "no batching: values are sent at once"
        guard run.cluster.phase == .finished, hasOutcome, run.cluster.isSingleSimulation,
            run.mode.traits.demonstratesCommands,
            run.cluster.snapshot.faults.isEmpty
        else {
            return change(by: commands, notice: words)
        }
        // After a verdict, the next batches get a new run.
        notice = words
        return .commands(commands)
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

/// The reasons for refusing commands.
extension DashboardState {
    /// Returns the reason why `commands` would change nothing; nil if they would change something.
    private func noOpReason(of commands: [LiveCommand]) -> String? {
        let idle = commands.compactMap(idleNode)
        if let first = idle.first, idle.count == commands.count {
            return idle.count == 1
                ? "\(run.cluster.snapshot.names[first.node]) is not \(first.word)"
                : "none of these nodes is \(first.word)"
        }
        if case .healLinks(let links)? = commands.first,
            !run.cluster.snapshot.faults.contains(where: { $0.links.map(links.isSame) ?? false })
        {
            return run.cluster.snapshot.names.naming("\(links)")
                + " has no fault to heal; :heal alone ends the faults of all links"
        }
        if commands == [.heal], !run.cluster.snapshots.contains(where: \.isHealable) {
            let advice = [
                run.cluster.snapshot.faults.contains(where: \.isOfLinks)
                    ? "faults of the scenario end by themselves" : nil,
                run.cluster.snapshot.nodeStates.contains(.down)
                    ? ":restart starts nodes that are down" : nil,
                run.cluster.snapshot.nodeStates.contains(.paused)
                    ? ":resume resumes paused nodes" : nil,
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
            run.cluster.snapshots.contains { $0.nodeStates[node.index] == state }
        }
        return switch command {
        case .restart(let node) where !has(node, .down): (node, "down")
        case .resume(let node) where !has(node, .paused): (node, "paused")
        default: nil
        }
    }

    /// Shows `reason` as a notice, and returns nil.
    mutating func refuse(_ reason: String) -> Effect? {
        notice = reason
        return nil
    }

    /// Shows `text` as the response to an action.
    mutating func setNotice(_ text: String) { notice = text }

    /// Returns `effect`, or nil and a notice if the run is over.
    mutating func whileRunning(_ effect: Effect) -> Effect? {
        if !run.cluster.isOver || run.mode.traits.commandsAreMoves { return effect }
        if run.cluster.fileStatus.failure != nil {
            return refuse(
                "the run has stopped at an error: save the file, or go back with "
                    + keys.label(for: .time(.stepBack(nil))))
        }
        let reason =
            run.cluster.isFull
            ? "the limit of \(run.cluster.maxValues) values is reached" : "the run is over"
        return refuse(
            "\(reason): \(keys.label(for: .run(.again))) runs it again, "
                + "\(keys.label(for: .run(.newSeed))) with a new seed")
    }
}
