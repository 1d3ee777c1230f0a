/// The observer that moves the centre of the star to the node that has taken over after a failover.
struct HubMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let known = cluster.liveNodes(running: HubNode.self).map(\.strategy.leadership)
        guard let leadership = known.max(), leadership.hub != NodeID(0) else {
            return ProtocolState()
        }
        let nodeCount = cluster.nodes.count
        return ProtocolState(
            links: (0..<nodeCount).map { leadership.links(of: NodeID($0), nodeCount: nodeCount) })
    }
}

extension DisseminationRule {
    /// The rule of `HubNode`.
    package static let hub = DisseminationRule(shared: [
        ProtocolTraits(
            name: "hub", summary: "to one node, which tells all others", routing: .own(.star),
            ownRepair: "compare vectors with the hub", knowsAllNodes: true,
            strategyType: { _ in HubNode.self }, monitor: HubMonitor())
    ])
}
