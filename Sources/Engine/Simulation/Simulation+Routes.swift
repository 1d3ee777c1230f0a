/// The routes of values, by which a watched run knows whom a fault holds up.
extension Simulation {
    /// Gives the present routes to the record of deliveries, if the run has one.
    mutating func updateRoutes(of nodes: some ClusterNodes) {
        guard measurements.deliveryLog != nil else { return }
        let links = convergence.monitor?.links(in: monitored(nodes)) ?? linksOfTopology
        measurements.deliveryLog?.routes = Routes(links, in: current)
    }

    /// The links of the topology that values follow; nil if they may go to any node.
    private var linksOfTopology: [[NodeID]]? {
        let spreading = current.broadcastProtocol
        guard !spreading.fileIgnoresTopology else {
            return watchLog.usedLinks?.sparseOverlay(at: now)?.neighbors(
                nodeCount: current.nodeCount)
        }
        guard spreading.routing == .given, current.overlay != .total else { return nil }

        // The peers in a mesh send to each other, also over a one-way link.
        let addsWaysBack = spreading.traits.sending.hasMesh && !current.overlay.isUndirected
        return addsWaysBack ? neighborLists.undirected.map(Array.init) : neighborLists
    }
}
