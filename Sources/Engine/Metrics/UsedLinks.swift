/// The links to draw between nodes whose code is unknown: real programs, or a protocol file.
///
/// Such nodes are told a topology, but need not follow it. While all their messages do, that
/// suggested topology is shown. After that, the links that the nodes have used are shown, as a
/// known topology if they form one.
struct UsedLinks: Sendable {
    /// The time without a new link after which a topology is recognized.
    private static let settlingTime = TimeSpan.seconds(1)
    /// The largest cluster in which a topology is recognized.
    static let maxNodes = 200

    /// The adjacency lists of the suggested topology.
    let suggested: [[NodeID]]
    /// The nodes to which each node is linked, in either direction.
    private var used: [NodeSet]
    /// True while all messages have followed the suggested topology.
    private(set) var followsSuggestion = true
    /// The time at which the newest link was first used.
    private var latest = Instant.zero

    /// Creates the links of a cluster of `nodeCount` nodes. `overlay` is the suggested topology;
    /// nil if there is none.
    init(nodeCount: Int, overlay: Overlay?) {
        suggested =
            overlay?.neighbors(nodeCount: nodeCount) ?? Array(repeating: [], count: nodeCount)
        used = Array(repeating: NodeSet(), count: nodeCount)
    }

    /// Records that `message` went over its link.
    mutating func use(_ message: Message, at now: Instant) {
        let source = message.source
        let destination = message.destination
        guard source != destination, !used[source.index].contains(destination) else { return }
        used[source.index].insert(destination)
        used[destination.index].insert(source)
        latest = now

        // Either direction of a suggested link counts, because replies go back over the same link.
        if !suggested[source.index].contains(destination)
            && !suggested[destination.index].contains(source)
        {
            followsSuggestion = false
        }
    }

    /// Returns the neighbours of each node at `now`, and the topology that they form if it differs
    /// from the suggested topology.
    func shown(at now: Instant) -> (neighbors: [[NodeID]], observedOverlay: Overlay?) {
        if followsSuggestion { return (suggested, nil) }
        guard let overlay = overlay(at: now) else { return (used.map(Array.init), nil) }
        return (overlay.neighbors(nodeCount: used.count), overlay)
    }

    /// Returns the topology that the links form, unless it is the complete graph, which any random
    /// peers form in the end.
    func sparseOverlay(at now: Instant) -> Overlay? {
        used.allSatisfy { $0.count == used.count - 1 } ? nil : overlay(at: now)
    }

    /// Returns the topology that the used links form; nil if they form none, if a link is newer
    /// than `settlingTime`, or if the cluster is too large.
    private func overlay(at now: Instant) -> Overlay? {
        guard used.count <= Self.maxNodes, now - latest >= Self.settlingTime else { return nil }
        return Overlay.formed(by: used)
    }
}
