import ArgumentParser
import Engine

/// The beginning or the end of a fault, such as `kill n3` or `heal`.
///
/// A `FaultCommand` has the nodes as the user wrote them, by name, group or percentage. A change
/// has them *resolved*, that is, looked up in the cluster by a `NodeResolver`.
///
/// For a `FaultShare`, as in `kill 20%`, the change has only the nodes that one seed has drawn, so
/// the share is passed beside the change.
enum FaultChange: Hashable {
    case begin(Fault)
    case end(FaultEnd)

    /// Returns the command with which a script makes the change. `share` is the percentage that has
    /// chosen its nodes; nil if they were named.
    ///
    /// Throws a `ValidationError` for a `restart` or `resume` whose target is a word such as
    /// `minority`, and not nodes or a percentage.
    func scriptCommand(share: FaultShare?) throws -> ScriptCommand {
        switch self {
        case .begin(.partition(let kind)): return .fixed(.partition(kind))
        case .begin(let fault):
            guard let share else { return .fixed(.strike(fault)) }
            return .strike(fault, share: share)
        case .end(.heal(nil)): return .fixed(.heal)
        case .end(.heal(let links?)):
            guard let share else { return .fixed(.healLinks(links)) }
            return .heal(links, share: share)
        case .end(.restart(let target)): return .restart(try Self.nodes(of: target), share: share)
        case .end(.resume(let target)): return .resume(try Self.nodes(of: target), share: share)
        }
    }

    /// Returns the nodes to restart or resume: all of them if there is no `target`.
    private static func nodes(of target: NodeTarget?) throws -> NodeGroup {
        guard let target else { return .everyone }
        guard case .nodes(let nodes) = target else {
            throw ValidationError("name the nodes, such as n3 or n0-n4, or leave them out")
        }
        return nodes
    }
}

extension FaultCommand {
    var endsFaults: Bool {
        switch self {
        case .heal, .restart, .resume: true
        case .cut, .partitionNodes, .partition, .loss, .duplicate, .clog, .kill, .pause: false
        }
    }

    /// Returns the percentage among the command's nodes, as in `kill 20%` or `cut n3>20%`; nil if
    /// it has none.
    func faultShare(_ resolver: NodeResolver) throws -> FaultShare? {
        switch self {
        case .kill(let target), .pause(let target), .restart(let target?), .resume(let target?):
            return try resolver.nodeShare(target).map { FaultShare($0, isDestination: false) }
        case .cut(let links), .loss(let links, _), .duplicate(let links, _), .clog(let links, _),
            .heal(let links?):
            if let sources = try resolver.nodeShare(links.sources) {
                return FaultShare(sources, isDestination: false)
            }
            guard let destinations = try resolver.nodeShare(links.destinations) else { return nil }
            return FaultShare(destinations, isDestination: true)
        case .partition, .partitionNodes, .heal(nil), .restart(nil), .resume(nil): return nil
        }
    }

    /// Returns the command of a script for a cluster of `nodeCount`. Errors quote `line`, the
    /// command's text.
    ///
    /// Throws a `ValidationError` if it does not fit the cluster.
    func checkedCommand(line: String, _ resolver: NodeResolver, nodeCount: Int) throws
        -> ScriptCommand
    {
        let change = try resolvedChange(resolver)
        let nodeShare = try faultShare(resolver)
        // `kill 0%` is refused, whereas `restart 0%` is allowed.
        if let nodeShare, nodeShare.isEmpty, !endsFaults {
            throw ValidationError("\(line) affects no node: give a share above 0%")
        }

        var bounds = FaultBounds(
            nodeCount: nodeCount, timeLimit: nil, nodeNames: resolver.nodeNames)
        bounds.hasPercentageEnd = nodeShare != nil
        try bounds.check(change, of: line)
        return try change.scriptCommand(share: nodeShare)
    }

    /// Looks up the command's nodes. `FaultBounds` checks that they are in the cluster.
    func resolvedChange(_ resolver: NodeResolver) throws -> FaultChange {
        switch self {
        case .cut(let links): .begin(.cut(try resolver.links(links)))
        case .partitionNodes(let side): .begin(.cut(try resolver.links(around: side)))
        case .partition(let kind): .begin(.partition(kind))
        case .loss(let links, let messageShare):
            .begin(.loss(try resolver.links(links), share: messageShare))
        case .duplicate(let links, let messageShare):
            .begin(.duplication(try resolver.links(links), share: messageShare))
        case .clog(let links, let delay): .begin(.clog(try resolver.links(links), by: delay))
        case .kill(let target): .begin(.kill(try resolver.target(target)))
        case .pause(let target): .begin(.pause(try resolver.target(target)))
        case .heal(let links): .end(.heal(try links.map(resolver.links)))
        case .restart(let target): .end(.restart(try target.map(resolver.target)))
        case .resume(let target): .end(.resume(try target.map(resolver.target)))
        }
    }
}
