/// The links that the nodes of a protocol file use.
extension FileMonitor {
    /// A node that is down keeps its links, so that its crash does not change their form.
    func links(in cluster: MonitoredCluster) -> [[NodeID]]? {
        let chosen = cluster.nodes.map { $0.strategy(as: FileNode.self)?.links }
        return chosen.contains { $0 != nil } ? chosen.map { $0 ?? [] } : nil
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
            && zip(chosen, neighbors).allSatisfy { $0.allSatisfy($1.contains) }
        guard !isWithinTopology else { return nil }

        let linked = chosen.undirected
        return Overlay.formed(by: linked) ?? Overlay.spanningTree(linked)
    }
}
