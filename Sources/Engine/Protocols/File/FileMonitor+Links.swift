/// The links that the nodes of a protocol file use. The user's Python code chooses a node's links
/// by setting `self.links`.
extension FileMonitor {
    /// Returns each node's chosen links; nil if no node has set any.
    ///
    /// A node that is down keeps its links, so that its crash does not change the topology that
    /// they form.
    func links(in cluster: MonitoredCluster) -> [[NodeID]]? {
        let chosen = cluster.nodes.map { $0.strategy(as: FileNode.self)?.links }
        guard chosen.contains(where: { $0 != nil }) else { return nil }
        return chosen.map { $0 ?? [] }
    }
}

extension SimulatedCluster {
    /// The largest cluster in which chosen links are compared with the built-in topologies.
    private static let maxRecognizedNodes = 1_000

    /// Returns the topology that the nodes of a protocol file form: by the links that they have
    /// `chosen`, or else by their messages. Returns nil if it is not recognized.
    ///
    /// The map draws the file in that topology. Chosen links are recognized if they form a built-in
    /// topology or a tree, but keep the layout of the given topology if they stay within it. A file
    /// that neither sets `links` nor reads `neighbors` has no links on the map until its messages
    /// have formed a built-in topology, in a cluster of up to `UsedLinks.maxNodes` nodes.
    func overlayOfFile(chosen: [[NodeID]]?) -> Overlay? {
        guard let chosen else { return watchLog.usedLinks?.sparseOverlay(at: now) }
        guard chosen.count <= Self.maxRecognizedNodes else { return nil }

        // A mesh or a tree within the given topology is best seen in its layout.
        let isWithinTopology =
            !current.broadcastProtocol.fileIgnoresTopology
            && zip(chosen, neighbors).allSatisfy { links, given in links.allSatisfy(given.contains)
            }
        guard !isWithinTopology else { return nil }

        let linked = chosen.undirected
        return Overlay.formed(by: linked) ?? Overlay.spanningTree(linked)
    }
}
