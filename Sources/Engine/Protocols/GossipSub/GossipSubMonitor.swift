/// The observer of GossipSub. It measures the meshes, and marks the silent nodes with `s` on the
/// map.
struct GossipSubMonitor: ProtocolMonitor {
    static let meshDegree = ProtocolMetric(
        "mesh-degree", .number, "GossipSub: the mean number of peers in a live node's mesh.")

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        var silent = Marking.Group(mark: NodeMark("s", shade: 3, "silent"))
        var nodeCount = 0
        var peerCount = 0
        for (id, node) in cluster.liveNodes(running: GossipSubNode.self) {
            nodeCount += 1
            peerCount += node.mesh.peers.count
            if node.isSilent { silent.nodes.insert(id) }
        }

        let mean = nodeCount == 0 ? nil : Double(peerCount) / Double(nodeCount)
        return ProtocolState(
            metrics: [Self.meshDegree: mean],
            markings: silent.nodes.isEmpty ? [] : [Marking(groups: [silent], hasColors: false)])
    }
}
