/// The past crashes and cuts that have closed connections between nodes.
///
/// A node that keeps connections to its peers checks them only now and then, so it would miss a
/// fault that is over by then. It therefore remembers the `version`, and later asks what has
/// happened since.
struct ConnectionHistory: Sendable {
    /// The number of past cuts that are kept. A node misses a cut only if the blocked links change
    /// more often than this between two of its checks.
    private static let keptCutCount = 16

    /// A counter that rises when the topology, the blocked links or the nodes' states may have
    /// changed. Crashes and cuts are recorded under its present value.
    private(set) var version = 0
    /// Entry i is the version at the latest crash of node i; nodes beyond the end never crashed.
    private var crashVersions: [Int] = []
    /// The latest past *cuts*, oldest first. A cut is the set of all links that were blocked at one
    /// time, and its `end` is the version at which another set replaced it.
    private var cuts: [(links: BlockedLinks, end: Int)] = []

    mutating func recordChange() { version += 1 }

    mutating func recordCrash(of node: NodeID) {
        while crashVersions.count <= node.index { crashVersions.append(0) }
        crashVersions[node.index] = version
    }

    /// Records that `cut` is no longer the set of blocked links.
    mutating func recordEnd(of cut: BlockedLinks) {
        guard !cut.isEmpty else { return }
        cuts.append((links: cut, end: version))
        if cuts.count > Self.keptCutCount { cuts.removeFirst() }
    }

    /// Returns true if the connection from `node` to `peer` was closed after `version`: `peer` has
    /// crashed, or a past cut blocked their link in either direction.
    func hasClosed(from node: NodeID, to peer: NodeID, since version: Int) -> Bool {
        if peer.index < crashVersions.count, crashVersions[peer.index] > version { return true }

        return cuts.contains { links, end in
            end > version
                && (links.contains(from: node, to: peer) || links.contains(from: peer, to: node))
        }
    }
}
