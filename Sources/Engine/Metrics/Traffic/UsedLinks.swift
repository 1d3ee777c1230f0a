/// The links to draw between nodes whose code is unknown: real programs, or a protocol file.
///
/// Such nodes are told a *suggested* topology, but need not follow it. For real programs, the map
/// shows
///
/// 1. the suggested topology, as long as all messages have followed it;
/// 2. otherwise a known topology (a `ClusterTopology`, such as a tree), if the used links form
///    one;
/// 3. otherwise the used links as they are.
struct UsedLinks: Sendable {
    /// The time without a new link after which the used links are compared with known topologies.
    /// While links are still being added, they may be only a part of the nodes' topology.
    private static let settlingTime = TimeSpan.seconds(1)
    /// The largest cluster in which a topology is recognized.
    static let maxNodes = 200

    let suggested: [[NodeID]]
    /// Entry i holds the nodes with which node i has exchanged a message, in either direction.
    private var used: [NodeSet]
    /// True while all messages have followed the suggested topology.
    private(set) var followsSuggestion = true
    /// The time at which the newest link was first used.
    private var lastNewLinkAt = Instant.zero

    /// `topology` is the suggested topology; nil if there is none.
    init(nodeCount: Int, topology: ClusterTopology?) {
        suggested =
            topology?.neighbors(nodeCount: nodeCount) ?? Array(repeating: [], count: nodeCount)
        used = Array(repeating: NodeSet(), count: nodeCount)
    }

    mutating func recordUse(_ message: Message, at now: Instant) {
        let source = message.source
        let destination = message.destination
        guard source != destination, !used[source.index].contains(destination) else { return }
        used[source.index].insert(destination)
        used[destination.index].insert(source)
        lastNewLinkAt = now

        // Either direction of a suggested link counts, because replies go back over the same link.
        let isSuggested =
            suggested[source.index].contains(destination)
            || suggested[destination.index].contains(source)
        if !isSuggested { followsSuggestion = false }
    }

    /// Returns the neighbours to draw for each node at `now`, by the three rules above.
    /// `observedTopology` is the known topology of rule 2; nil under the other rules.
    func linksToDraw(at now: Instant) -> (neighbors: [[NodeID]], observedTopology: ClusterTopology?)
    {
        if followsSuggestion { return (suggested, nil) }
        guard let topology = recognizedTopology(at: now) else { return (used.map(Array.init), nil) }
        return (topology.neighbors(nodeCount: used.count), topology)
    }

    /// Returns the topology that the used links form, but nil for the complete graph. Nodes that
    /// pick their peers at random use every link sooner or later, without following a topology.
    func sparseTopology(at now: Instant) -> ClusterTopology? {
        let otherNodeCount = used.count - 1
        let isCompleteGraph = used.allSatisfy { $0.count == otherNodeCount }
        return isCompleteGraph ? nil : recognizedTopology(at: now)
    }

    /// Returns the topology that the used links form; nil if they form none, if a link is newer
    /// than `settlingTime`, or if the cluster is too large.
    private func recognizedTopology(at now: Instant) -> ClusterTopology? {
        guard used.count <= Self.maxNodes, now - lastNewLinkAt >= Self.settlingTime else {
            return nil
        }
        return ClusterTopology.builtInTopology(by: used)
    }
}
