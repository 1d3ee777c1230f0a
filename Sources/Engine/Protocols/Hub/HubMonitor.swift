/// The observer that links each node to the hub that it follows. While the network is partitioned,
/// each part may have a hub of its own.
///
/// The map draws these links as a star, whatever the topology, and marks each hub with `*`. The hub
/// with the most followers is in the middle.
struct HubMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let nodes = cluster.nodes.indices.map(NodeID.init)

        // Entry i is the hub that node i follows; nil if it is down, or runs another protocol.
        var hubs = [NodeID?](repeating: nil, count: nodes.count)
        var followerCounts = [Int](repeating: 0, count: nodes.count)
        var markedHubs = Marking.Group(mark: NodeMark("*", shade: 0, "hub"))
        for (id, node) in cluster.liveNodes(running: HubNode.self) {
            hubs[id.index] = node.leadership.hub
            followerCounts[node.leadership.hub.index] += 1
            if node.isHub { markedHubs.nodes.insert(id) }
        }
        let center = nodes.max { followerCounts[$0.index] < followerCounts[$1.index] } ?? NodeID(0)

        // Link each node and its hub in both directions. A node without a hub is linked to the
        // centre, so that it keeps a place in the star.
        var links = [NodeSet](repeating: NodeSet(), count: nodes.count)
        for node in nodes {
            let hub = hubs[node.index] ?? center
            guard hub != node else { continue }
            links[node.index].insert(hub)
            links[hub.index].insert(node)
        }

        return ProtocolState(
            markings: [Marking(groups: [markedHubs], hasColors: false)],
            links: links.map { Array($0) }, center: center)
    }

    func links(in cluster: MonitoredCluster) -> [[NodeID]]? { state(of: cluster).links }
}
