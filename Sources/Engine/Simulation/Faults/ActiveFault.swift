/// A fault that is in force, with its random choices resolved: "kill one random node" has become
/// "kill n3".
struct ActiveFault: Sendable {
    enum Cause: Hashable, Sendable {
        /// The scenario's fault with this number.
        case schedule(Int)
        /// This family of the nemesis.
        case nemesis(Nemesis.Family)
        /// A command of the user.
        case command
    }

    /// The cause, by which the simulation finds it again to end it.
    let cause: Cause
    private(set) var fault: Fault
    /// The links that the fault blocks; nil unless it is a cut or a partition.
    let blockedLinks: BlockedLinks?

    /// Creates the fault in a cluster of `nodeCount` nodes, and makes its random choices.
    init(_ fault: Fault, cause: Cause, nodeCount: Int, random: inout RandomStream) {
        self.cause = cause
        switch fault {
        case .partition(let kind):
            self.fault = fault
            blockedLinks = kind.blockedLinks(nodeCount: nodeCount, random: &random)
        case .cut(let links):
            self.fault = fault
            blockedLinks = BlockedLinks(links, nodeCount: nodeCount)
        case .kill(let target):
            self.fault = .kill(.nodes(target.draw(nodeCount: nodeCount, random: &random)))
            blockedLinks = nil
        case .pause(let target):
            self.fault = .pause(.nodes(target.draw(nodeCount: nodeCount, random: &random)))
            blockedLinks = nil
        case .loss, .duplication, .clog:
            self.fault = fault
            blockedLinks = nil
        }
    }

    /// True if the fault affects no node or link.
    var isEmpty: Bool {
        switch fault {
        case .partition, .cut: blockedLinks?.isEmpty ?? true
        case .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            links.sources.isEmpty || links.destinations.isEmpty
        case .kill: killedGroup?.isEmpty ?? true
        case .pause: pausedGroup?.isEmpty ?? true
        }
    }

    /// The effect on messages; nil unless it is a loss, a duplication or a clog.
    var impairment: LinkImpairment? {
        switch fault {
        case .loss(let links, let share):
            LinkImpairment(links: links, kind: .loss(Probability(share)))
        case .duplication(let links, let share):
            LinkImpairment(links: links, kind: .duplication(Probability(share)))
        case .clog(let links, let delay):
            LinkImpairment(links: links, kind: .clog(delay))
        case .partition, .cut, .kill, .pause: nil
        }
    }

    /// Nil unless the fault is a kill.
    var killedGroup: NodeGroup? {
        if case .kill(.nodes(let nodes)) = fault { nodes } else { nil }
    }

    /// Nil unless the fault is a pause.
    var pausedGroup: NodeGroup? {
        if case .pause(.nodes(let nodes)) = fault { nodes } else { nil }
    }

    /// The two ways in which a fault can stop a node.
    enum Stoppage { case kill, pause }

    /// Removes `node` from the fault's nodes; ignored unless the fault is of the kind `stoppage`.
    mutating func release(_ node: NodeID, from stoppage: Stoppage, nodeCount: Int) {
        let stopped = stoppage == .kill ? killedGroup : pausedGroup
        guard var nodes = stopped?.nodes(nodeCount: nodeCount) else { return }
        nodes.remove(node)

        let remaining = NodeTarget.nodes(NodeGroup.nodes(nodes))
        fault = stoppage == .kill ? .kill(remaining) : .pause(remaining)
    }

    var blocksLinks: Bool { blockedLinks != nil }

    var isFromNemesis: Bool {
        if case .nemesis = cause { true } else { false }
    }

    /// True if `ClusterCommand.heal` ends the fault.
    var isManuallyHealable: Bool {
        fault.isOfLinks && (cause == .command || cause == .nemesis(.partition))
    }
}
