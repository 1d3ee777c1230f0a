/// A set of directed links: from each node of one group to each other node of a second group.
///
/// Faults use it to say which links they affect. Users write `n0-n4>n7` for the links from the
/// first five nodes to `n7`, and `n3|*` for those between `n3` and all other nodes, in both
/// directions.
public struct LinkGroup: Hashable, Sendable {
    /// The nodes at which the links begin.
    public let sources: NodeGroup
    /// The nodes at which the links end.
    public let destinations: NodeGroup
    /// True if the group includes the links in the other direction.
    public let isMutual: Bool

    /// Creates the links from `sources` to `destinations`, and back if `isMutual`.
    public init(from sources: NodeGroup, to destinations: NodeGroup, isMutual: Bool) {
        self.sources = sources
        self.destinations = destinations
        self.isMutual = isMutual
    }

    /// True if the group contains the link from `source` to `destination`; never for a node's link
    /// to itself.
    public func contains(from source: NodeID, to destination: NodeID) -> Bool {
        guard source != destination else { return false }
        if sources.contains(source) && destinations.contains(destination) { return true }
        return isMutual && sources.contains(destination) && destinations.contains(source)
    }

    /// True if `other` has the same two groups and directions. Unlike `==`, this treats `n1|n2` and
    /// `n2|n1` as the same.
    public func isSame(as other: LinkGroup) -> Bool {
        if self == other { return true }
        return isMutual && other == LinkGroup(from: destinations, to: sources, isMutual: true)
    }
}

extension LinkGroup: CustomStringConvertible {
    /// The links as users write them: `n3|*` for both directions, `n0-n4>n7` for one.
    public var description: String { "\(sources)\(isMutual ? "|" : ">")\(destinations)" }
}
