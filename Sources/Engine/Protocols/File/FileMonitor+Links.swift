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

    /// Returns the topology in which the map should draw the nodes of a protocol file, in place of
    /// the topology that the scenario gives them; nil if there is no such topology.
    ///
    /// - If the nodes have `chosen` no links, it is the built-in topology that their messages have
    ///   formed, if any, unless that is the complete graph. `UsedLinks` records those messages,
    ///   only for a file that ignores the topology, and for up to `UsedLinks.maxNodes` nodes.
    /// - If the file uses the topology, and all chosen links are within it, as with a mesh, there
    ///   is none. Nor is there one for more than `maxRecognizedNodes` nodes.
    /// - Otherwise it is the built-in topology or the tree that the chosen links form, if any.
    func overlayOfFile(chosen: [[NodeID]]?) -> Overlay? {
        guard let chosen else { return watchLog.usedLinks?.sparseOverlay(at: now) }
        guard chosen.count <= Self.maxRecognizedNodes else { return nil }

        // The given links do not matter if the file never reads its neighbours.
        if !current.broadcastProtocol.fileIgnoresTopology {
            let usesOnlyGivenLinks = zip(chosen, neighbors).allSatisfy { links, given in
                links.allSatisfy(given.contains)
            }
            if usesOnlyGivenLinks { return nil }
        }

        let linked = chosen.undirected
        return Overlay.builtInTopology(by: linked) ?? Overlay.spanningTree(linked)
    }
}
