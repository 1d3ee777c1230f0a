/// The links between real nodes: the suggested topology or, if the nodes ignore it, the links that
/// they actually use.
struct UsedLinks: Sendable {
    /// The time without a new link after which a topology is recognized.
    private static let settlingTime = TimeSpan.seconds(1)
    /// The largest cluster in which a topology is recognized.
    private static let maxNodes = 200

    private let told: [[NodeID]]
    /// The nodes to which each node is linked, in either direction.
    private var used: [NodeSet]
    /// True while all messages have followed the suggested topology.
    private(set) var areTold = true
    private var latest = Instant.zero

    /// Creates the links of a cluster of `nodeCount` nodes. `overlay` is the suggested topology;
    /// nil if there is none.
    init(nodeCount: Int, overlay: Overlay?) {
        told =
            overlay?.neighbors(nodeCount: nodeCount) ?? Array(repeating: [], count: nodeCount)
        used = Array(repeating: NodeSet(), count: nodeCount)
    }

    /// Records that `message` went over its link.
    mutating func use(_ message: Message, at now: Instant) {
        let (source, destination) = (message.source, message.destination)
        guard source != destination, !used[source.index].contains(destination) else { return }
        used[source.index].insert(destination)
        used[destination.index].insert(source)
        latest = now
        // Replies go back over the same link.
        if !told[source.index].contains(destination) && !told[destination.index].contains(source) {
            areTold = false
        }
    }

    /// Returns the neighbours of each node at `now`, and the topology that they form if it differs
    /// from the suggested topology.
    func shown(at now: Instant) -> (neighbors: [[NodeID]], observedOverlay: Overlay?) {
        if areTold { return (told, nil) }
        if used.count <= Self.maxNodes && now - latest >= Self.settlingTime {
            for overlay in Overlay.all where overlay.nodeCounts.contains(used.count) {
                let neighbors = overlay.neighbors(nodeCount: used.count)
                if Self.linked(neighbors) == used { return (neighbors, overlay) }
            }
        }
        return (used.map(Array.init), nil)
    }

    /// Returns the nodes to which each node is linked, in either direction.
    private static func linked(_ neighbors: [[NodeID]]) -> [NodeSet] {
        var linked = neighbors.map { NodeSet($0) }
        for (index, destinations) in neighbors.enumerated() {
            for destination in destinations where destination.index != index {
                linked[destination.index].insert(NodeID(index))
            }
            linked[index].remove(NodeID(index))
        }
        return linked
    }
}
