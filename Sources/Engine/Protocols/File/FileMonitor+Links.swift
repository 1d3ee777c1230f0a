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

    /// Returns the topology in which the map should draw the nodes of a protocol file: the built-in
    /// topology or the tree that their `chosen` links form. Nil keeps the scenario's topology.
    ///
    /// If the nodes have chosen no links, the links that their messages have used count instead.
    func overlayOfChosenOrUsedLinks(chosen: [[NodeID]]?) -> Overlay? {
        guard let chosen else { return watchLog.usedLinks?.sparseOverlay(at: now) }
        guard chosen.count <= Self.maxRecognizedNodes else { return nil }

        // Links within the scenario's topology, such as a mesh, do not replace that topology,
        // unless the file ignores it.
        if !current.broadcastProtocol.fileIgnoresTopology {
            let staysWithinTopology = zip(chosen, neighbors).allSatisfy { links, given in
                links.allSatisfy(given.contains)
            }
            if staysWithinTopology { return nil }
        }

        let linked = chosen.undirected
        return Overlay.builtInTopology(by: linked) ?? Overlay.spanningTree(linked)
    }
}
