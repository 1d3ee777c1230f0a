import ArgumentParser
import Engine

/// A `FaultCommand` with its nodes resolved.
enum FaultChange: Hashable {
    case begin(Fault)
    case end(FaultEnd)

    /// Returns the command that makes the change at once. `share` is the percentage that has
    /// chosen its nodes; nil if they were named.
    ///
    /// Throws a `ValidationError` if nodes would be restarted or resumed at random.
    func scriptCommand(share: FaultShare?) throws -> ScriptCommand {
        func nodes(of target: NodeTarget?) throws -> NodeGroup {
            switch target {
            case nil: .everyone
            case .nodes(let nodes): nodes
            default: throw ValidationError("name the nodes, such as n3 or n0-n4, or leave them out")
            }
        }
        return switch (self, share) {
        case (.begin(.partition(let kind)), _): .fixed(.partition(kind))
        case (.begin(let fault), let share?): .strike(fault, share: share)
        case (.begin(let fault), nil): .fixed(.strike(fault))
        case (.end(.heal(let links?)), let share?): .heal(links, share: share)
        case (.end(.heal(let links)), _): .fixed(links.map(LiveCommand.healLinks) ?? .heal)
        case (.end(.restart(let target)), _): .restart(try nodes(of: target), share: share)
        case (.end(.resume(let target)), _): .resume(try nodes(of: target), share: share)
        }
    }
}

extension FaultCommand {
    /// True if the command ends faults.
    var endsFaults: Bool {
        switch self {
        case .heal, .restart, .resume: true
        case .cut, .partitionNodes, .partition, .loss, .duplicate, .clog, .kill, .pause: false
        }
    }

    /// Returns the share among the nodes of the command; nil if it has none.
    func share(_ nodes: NodeResolver) throws -> FaultShare? {
        switch self {
        case .kill(let target), .pause(let target), .restart(let target?), .resume(let target?):
            try nodes.share(target).map { FaultShare($0, isDestination: false) }
        case .cut(let links), .loss(let links, _), .duplicate(let links, _), .clog(let links, _),
            .heal(let links?):
            try nodes.share(links.sources).map { FaultShare($0, isDestination: false) }
                ?? nodes.share(links.destinations).map { FaultShare($0, isDestination: true) }
        case .partition, .partitionNodes, .heal(nil), .restart(nil), .resume(nil): nil
        }
    }

    /// Returns the command for a cluster of `nodeCount`, given as `line`.
    ///
    /// Throws a `ValidationError` if it does not fit the cluster.
    func checkedCommand(line: String, _ nodes: NodeResolver, nodeCount: Int) throws -> ScriptCommand
    {
        let change = try resolvedChange(nodes)
        let share = try share(nodes)
        guard endsFaults || share?.isEmpty != true else {
            throw ValidationError("\(line) affects no node: give a share above 0%")
        }

        var bounds = FaultBounds(nodeCount: nodeCount, timeLimit: nil, nodeNames: nodes.nodeNames)
        bounds.hasShare = share != nil
        try bounds.check(change, of: line)
        return try change.scriptCommand(share: share)
    }

    /// Looks up the command's `nodes`. `FaultBounds` checks that they are in the cluster.
    func resolvedChange(_ nodes: NodeResolver) throws -> FaultChange {
        switch self {
        case .cut(let links): .begin(.cut(try nodes.links(links)))
        case .partitionNodes(let side): .begin(.cut(try nodes.links(around: side)))
        case .partition(let kind): .begin(.partition(kind))
        case .loss(let links, let share): .begin(.loss(try nodes.links(links), share: share))
        case .duplicate(let links, let share):
            .begin(.duplication(try nodes.links(links), share: share))
        case .clog(let links, let delay): .begin(.clog(try nodes.links(links), by: delay))
        case .kill(let target): .begin(.kill(try nodes.target(target)))
        case .pause(let target): .begin(.pause(try nodes.target(target)))
        case .heal(let links): .end(.heal(try links.map(nodes.links)))
        case .restart(let target): .end(.restart(try target.map(nodes.target)))
        case .resume(let target): .end(.resume(try target.map(nodes.target)))
        }
    }
}
