/// The routes of values: the links that they take while nothing goes wrong. On the dashboard, the
/// `DeliveryLog` uses them to tell which nodes get a value late because of a fault.
extension Simulation {
    /// Gives the present routes to the record of deliveries, if the run has one.
    mutating func updateRoutes(of nodes: some ClusterNodes) {
        guard measurements.deliveryLog != nil else { return }

        // A protocol that chooses its own links reports them through its monitor.
        let links = convergence.monitor?.links(in: monitored(nodes)) ?? linksOfTopology
        measurements.deliveryLog?.routes = Routes(links, in: current)
    }

    /// The links of the topology that values follow; nil if they may go to any node.
    private var linksOfTopology: [[NodeID]]? {
        let spreading = current.broadcastProtocol

        // For a protocol file that never reads its neighbours, take the links that it has used.
        if spreading.fileIgnoresTopology {
            let usedOverlay = watchLog.usedLinks?.sparseOverlay(at: now)
            return usedOverlay?.neighbors(nodeCount: current.nodeCount)
        }

        guard spreading.routing == .given, current.overlay != .total else { return nil }

        // The peers in a mesh send to each other, also over a one-way link.
        let addsWaysBack = spreading.traits.sending.hasMesh && !current.overlay.isUndirected
        return addsWaysBack ? neighborLists.undirected.map(Array.init) : neighborLists
    }
}
