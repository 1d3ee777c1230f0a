import Drawing
import Engine
import Formats
import Text

/// Advice for a user who has cut some links, and may have meant to partition the network.
///
/// A cut blocks only the links that it names, so messages between other pairs of nodes still get
/// through. The advice suggests the command for a partition: "to cut 2 nodes off from the rest,
/// type :partition n3,n4".
extension ClusterCommands {
    /// Returns the advice after `commands`, which the model has just applied. Nil unless their
    /// first cut blocks both directions, and the network is not partitioned.
    func adviceOnPartialCut(by commands: [LiveCommand]) -> String? {
        var cuts: [LinkGroup] = []
        for case .strike(.cut(let links)) in commands { cuts.append(links) }
        guard let cut = cuts.first, cut.isMutual else { return nil }

        // With real nodes (the user's own programs), the cut may not have taken effect yet.
        let isInForce = snapshot.faults.contains(.cut(cut))
        // Entry i of `sides` is the side of node i. There is a second side, 1, only in a partition.
        let isPartitioned = snapshot.sides.contains(1)
        guard isInForce, !isPartitioned else { return nil }

        guard let nodes = nodesMeant(by: cuts), nodes.count < snapshot.scenario.nodeCount else {
            return nil
        }
        let line = context.typedPartitionCommand(of: nodes)
        guard line.count <= Self.maxAdviceLength else { return nil }
        return "to cut \(nodes.count.groupedWithNoun("node")) off from the rest, type \(line)"
    }

    /// Guesses the nodes that the user wanted to cut off: those that the topology no longer
    /// connects to the rest, or else the nodes at both ends of a single cut.
    private func nodesMeant(by cuts: [LinkGroup]) -> NodeSet? {
        if let disconnected = snapshot.nodesBehindCutLinks { return disconnected }
        guard cuts.count == 1, let cut = cuts.first else { return nil }

        let nodeCount = snapshot.scenario.nodeCount
        let sources = cut.sources.nodes(nodeCount: nodeCount)
        return sources.union(cut.destinations.nodes(nodeCount: nodeCount))
    }

    /// The length of the longest command that a user would copy from a notice.
    private static let maxAdviceLength = 60
}

extension ClusterSnapshot {
    /// Entry i holds the nodes to which node i has a link that is not cut.
    var openNeighbors: [[NodeID]] {
        neighbors.indices.map { index in
            neighbors[index].filter { !blockedLinks.contains(from: NodeID(index), to: $0) }
        }
    }

    /// The smaller of two groups: the nodes that n0 reaches over links that are not cut, and the
    /// others. Nil if n0 reaches all nodes, or if `neighbors` does not list the links in use.
    fileprivate var nodesBehindCutLinks: NodeSet? {
        // Some protocols ignore the links, and a very large complete graph does not list them.
        guard !valuesIgnoreOverlayLinks, !hasImplicitLinks else { return nil }

        var search = BreadthFirstSearch(openNeighbors)
        let reachesAllNodes = search.run(from: NodeID(0)).isComplete
        if reachesAllNodes { return nil }

        let nodes: [NodeID] = neighbors.indices.map { NodeID($0) }
        let isReachedPartSmaller = 2 * search.reachedCount <= nodes.count
        if isReachedPartSmaller { return NodeSet(nodes.filter { search.hasReached($0) }) }
        return NodeSet(nodes.filter { !search.hasReached($0) })
    }
}
