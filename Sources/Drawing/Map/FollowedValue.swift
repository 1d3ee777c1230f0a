package import Engine

/// The broadcast tree of the value that the user follows.
package struct FollowedValue: Hashable, Sendable {
    package let value: ValueID
    /// Entry i is the hop at which node i got the value, 0 at the origin; nil if the node lacks it.
    /// The map shows these numbers in the nodes. Set an entry to nil to hide that number.
    package var hops: [Int?]
    /// Entry i is the node from which node i got the value; nil if node i got it from a
    /// client, or lacks it.
    package let sources: [NodeID?]

    /// Creates the tree for the nodes that are up; the others have lost the value.
    package init(_ arrivals: ValueArrivals, nodeStates: [NodeState]) {
        value = arrivals.value
        let latest = arrivals.latestAtLiveNodes(by: nodeStates)
        hops = latest.map { $0?.hop }
        sources = latest.map { $0?.arrival.source }
    }
}
