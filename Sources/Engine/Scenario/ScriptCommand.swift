/// A command of a `Script` as it was typed, before a run has chosen its nodes.
///
/// For example, `kill 30%` crashes different nodes with each seed, and `restart` stands for as many
/// `ClusterCommand`s as the cluster has nodes. `resolved(in:)` makes these choices for one run.
///
/// A `share` is a percentage of the nodes, such as that `30%`. The fault, links or nodes beside it
/// name the nodes that were drawn for it during parsing. Resolving draws them again for the run.
package enum ScriptCommand: Hashable, Sendable {
    /// A command that is the same in every run.
    case fixed(ClusterCommand)
    /// The broadcast that begins a run without a time limit, at the scenario's `defaultOrigin`.
    case firstBroadcast
    /// Adds or removes a link of a random topology. The seed decides whether the topology has that
    /// link, so the resulting topology must be computed for each run.
    case edit(TopologyEdit)
    /// Starts a fault that names a percentage of the nodes.
    case strike(Fault, share: FaultShare)
    /// Ends the faults on links that have a percentage of the nodes at one end.
    case heal(LinkGroup, share: FaultShare)
    /// Restarts the share's nodes or, without a share, the named nodes.
    case restart(NodeGroup, share: FaultShare?)
    /// Resumes the share's nodes or, without a share, the named nodes.
    case resume(NodeGroup, share: FaultShare?)

    /// Returns the commands for a cluster that currently runs `scenario`.
    package func resolved(in scenario: Scenario) -> [ClusterCommand] {
        let nodeCount = scenario.nodeCount
        func redrawn(_ share: FaultShare) -> FaultShare {
            share.drawn(of: nodeCount, seed: scenario.seed)
        }
        func nodes(_ named: NodeGroup, or share: FaultShare?) -> NodeSet {
            let group = if let share { redrawn(share).nodes } else { named }
            return group.nodes(nodeCount: nodeCount)
        }

        switch self {
        case .fixed(let command):
            return [command]

        case .firstBroadcast:
            return [.broadcast(at: scenario.defaultOrigin)]

        case .edit(let edit):
            let edited = scenario.topology.editing(edit, nodeCount: nodeCount)
            // A change carries no seed of its own: the scenario that adopts it puts its seed back.
            return [.change(.topology(edited.withDefaultSeed))]

        case .strike(let parsedFault, let share):
            let fault = redrawn(share).applied(to: parsedFault)
            if let links = fault.links, links.isSelfLoop { return [] }
            return [.strike(fault)]

        case .heal(let parsedLinks, let share):
            let links = redrawn(share).applied(to: parsedLinks)
            return links.isSelfLoop ? [] : [.healLinks(links)]

        case .restart(let named, let share):
            return nodes(named, or: share).map(ClusterCommand.restart)

        case .resume(let named, let share):
            return nodes(named, or: share).map(ClusterCommand.resume)
        }
    }

    /// True if the seed chooses the command's nodes or links.
    var dependsOnSeed: Bool {
        switch self {
        case .fixed, .firstBroadcast: false
        case .edit, .strike, .heal: true
        case .restart(_, let share), .resume(_, let share): share != nil
        }
    }

    var isFault: Bool {
        switch self {
        case .strike, .fixed(.strike), .fixed(.partition): true
        default: false
        }
    }

    var isBroadcast: Bool {
        switch self {
        case .firstBroadcast, .fixed(.broadcast): true
        default: false
        }
    }
}

extension LinkGroup {
    /// True if both ends are the same single node, so that the group has no link. For example,
    /// `cut 4%|n3` cuts the links between 4% of the nodes and n3, and a seed may draw just n3.
    package var isSelfLoop: Bool {
        guard case .nodes(let nodes) = sources else { return false }
        return nodes.count == 1 && sources == destinations
    }
}

extension Scenario {
    /// The node at which a run without a time limit gets its first value: the middle node.
    ///
    /// If the protocol gossips in rounds, a node that crashes at time zero could never send the
    /// value. Such nodes are skipped, counting up from the middle node and wrapping around.
    package var defaultOrigin: NodeID {
        var crashing = NodeSet()
        for scheduled in crashesBeforeFirstRound {
            guard case .kill(.nodes(let group)) = scheduled.fault else { continue }
            crashing = crashing.union(group.nodes(nodeCount: nodeCount))
        }

        let middle = nodeCount / 2
        let candidates = (0..<nodeCount).lazy.map { NodeID((middle + $0) % nodeCount) }
        return candidates.first { !crashing.contains($0) } ?? NodeID(middle)
    }

    /// True if the `defaultOrigin` depends on the seed, because a percentage of the nodes crashes.
    package var hasRandomOrigin: Bool { crashesBeforeFirstRound.contains { $0.share != nil } }

    /// The crashes that are scheduled for time zero; none unless the protocol gossips in rounds.
    private var crashesBeforeFirstRound: [ScheduledFault] {
        guard broadcastProtocol.intervalIfOnlyRounds != nil else { return [] }
        return faults.filter { scheduled in
            guard case .kill = scheduled.fault else { return false }
            return scheduled.start == .zero
        }
    }
}
