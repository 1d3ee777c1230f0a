/// A command as it was typed, before a run has chosen its nodes.
///
/// For example, `kill 30%` crashes other nodes with each seed, and `restart` stands for as many
/// `LiveCommand`s as the cluster has nodes. A share replaces the nodes beside it, which belong to
/// the seed with which the command was parsed.
package enum ScriptCommand: Hashable, Sendable {
    /// A command that is the same in every run.
    case fixed(LiveCommand)
    /// The broadcast at the scenario's `usualOrigin`, with which an endless run begins.
    case firstBroadcast
    /// Adds or removes a link of a random topology, which has that link only with some seeds.
    case edit(TopologyEdit)
    case strike(Fault, share: FaultShare)
    case heal(LinkGroup, share: FaultShare)
    case restart(NodeGroup, share: FaultShare?)
    case resume(NodeGroup, share: FaultShare?)

    /// Returns the commands for a cluster that currently runs `scenario`.
    package func resolved(in scenario: Scenario) -> [LiveCommand] {
        let nodeCount = scenario.nodeCount
        func drawn(_ share: FaultShare) -> FaultShare {
            share.drawn(of: nodeCount, seed: scenario.seed)
        }
        func nodes(_ named: NodeGroup, or share: FaultShare?) -> NodeSet {
            (share.map(drawn)?.nodes ?? named).nodes(nodeCount: nodeCount)
        }

        switch self {
        case .fixed(let command): return [command]
        case .firstBroadcast: return [.broadcast(at: scenario.usualOrigin)]
        case .edit(let edit):
            let edited = scenario.overlay.editing(edit, nodeCount: nodeCount)
            return [.change(.overlay(edited.unseeded))]
        case .strike(let fault, let share):
            let own = drawn(share).applied(to: fault)
            return own.links?.isSelfLoop == true ? [] : [.strike(own)]
        case .heal(let links, let share):
            let own = drawn(share).applied(to: links)
            return own.isSelfLoop ? [] : [.healLinks(own)]
        case .restart(let named, let share): return nodes(named, or: share).map(LiveCommand.restart)
        case .resume(let named, let share): return nodes(named, or: share).map(LiveCommand.resume)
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

    /// True if the command begins a fault.
    var isFault: Bool {
        switch self {
        case .strike, .fixed(.strike), .fixed(.partition): true
        default: false
        }
    }

    /// True if the command gives a node a new value.
    var isBroadcast: Bool {
        switch self {
        case .firstBroadcast, .fixed(.broadcast): true
        default: false
        }
    }
}

extension LinkGroup {
    /// True if both ends are the same single node, as some seeds choose for `4%|n3`.
    package var isSelfLoop: Bool {
        guard case .nodes(let nodes) = sources else { return false }
        return nodes.count == 1 && sources == destinations
    }
}

extension Scenario {
    /// The node at which an endless run gets its first value: the middle node. Gossip in rounds
    /// starts at the next node that no fault names for a crash at time zero.
    package var usualOrigin: NodeID {
        let crashing = crashesBeforeFirstRound.reduce(NodeSet()) { nodes, scheduled in
            guard case .kill(.nodes(let group)) = scheduled.fault else { return nodes }
            return nodes.union(group.nodes(nodeCount: nodeCount))
        }
        let middle = nodeCount / 2
        let candidates = (0..<nodeCount).lazy.map { NodeID((middle + $0) % nodeCount) }
        return candidates.first { !crashing.contains($0) } ?? NodeID(middle)
    }

    /// True if the `usualOrigin` depends on the seed, because a percentage of the nodes crashes.
    package var hasRandomOrigin: Bool { crashesBeforeFirstRound.contains { $0.share != nil } }

    private var crashesBeforeFirstRound: [ScheduledFault] {
        guard broadcastProtocol.roundInterval != nil else { return [] }
        return faults.filter { if case .kill = $0.fault { $0.start == .zero } else { false } }
    }
}
