/// The routes of values: the links that they take while nothing goes wrong. On the dashboard, the
/// `LateDeliveryLog` uses them to tell which nodes get a value late because of a fault.
extension Simulation {
    /// Gives the present routes to the record of deliveries, if the run has one.
    mutating func updateRoutes(of nodes: some ClusterNodes) {
        let recordsDeliveries = measurements.lateDeliveryLog != nil
        guard recordsDeliveries else { return }

        // A protocol that chooses its own links reports them through its monitor.
        let links = convergence.monitor?.links(in: monitoredCluster(nodes)) ?? linksOfTopology
        measurements.lateDeliveryLog?.routes = Routes(links, in: currentScenario)
    }

    /// The links of the topology that values follow; nil if they may go to any node.
    private var linksOfTopology: [[NodeID]]? {
        let broadcastProtocol = currentScenario.broadcastProtocol

        // A protocol file (written in Python) may never read its neighbours. Then take the links
        // that it has used, if they have settled into a known topology other than the complete one.
        if broadcastProtocol.fileIgnoresTopology {
            let usedOverlay = watchLog.usedLinks?.sparseOverlay(at: now)
            return usedOverlay?.neighbors(nodeCount: currentScenario.nodeCount)
        }

        let followsTopology = broadcastProtocol.routing == .scenarioTopology
        guard followsTopology, currentScenario.overlay != .total else { return nil }

        // In a mesh, such as GossipSub's, two peers send to each other even if the topology links
        // them in only one direction.
        let addsWaysBack =
            broadcastProtocol.traits.sending.hasMesh && !currentScenario.overlay.isUndirected
        return addsWaysBack ? neighborLists.undirected.map(Array.init) : neighborLists
    }
}
