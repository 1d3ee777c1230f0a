import Text

/// The observer of rumours, which tells the infective, removed and susceptible nodes apart.
struct RumorMonitor: ProtocolMonitor {
    private static let infective = NodeMark("!", shade: 1, "infective")
    private static let removed = NodeMark("✓", shade: -3, "removed")

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        var spreaders: [ValueID: NodeSet] = [:]
        for node in cluster.recentValues.reduce(NodeSet(), { $0.union($1.holders) }) {
            for value in cluster.nodes[node.index].unsent {
                spreaders[value, default: NodeSet()].insert(node)
            }
        }
        let liveCount = cluster.nodeStates.count { $0 != .down }
        let markings = cluster.recentValues.map { spread in
            let infective = spreaders[spread.value]?.intersection(spread.holders) ?? NodeSet()
            let others = infective.complement(nodeCount: cluster.nodes.count)
            return Marking(
                value: spread.value,
                groups: [
                    Marking.Group(mark: Self.infective, nodes: infective),
                    Marking.Group(mark: Self.removed, nodes: spread.holders.intersection(others)),
                ], unmarked: "susceptible",
                caption: caption(about: spread, infective.count, of: liveCount, in: cluster))
        }
        return ProtocolState(markings: markings)
    }

    private func caption(
        about spread: ValueSpread, _ infectiveCount: Int, of liveCount: Int,
        in cluster: MonitoredCluster
    ) -> Marking.Caption {
        guard liveCount > 0 else { return .noNode }
        let (rumor, missing) = ("rumour \(spread.value)", liveCount - spread.holderCount)
        guard infectiveCount == 0, !cluster.isOnItsWay(spread.value) else {
            let counts =
                "\(infectiveCount) infective, \(spread.holderCount - infectiveCount) removed"
            let all = "\(counts), \(missing) susceptible"
            return Marking.Caption(versions: ["\(rumor): \(all)", all, counts])
        }
        guard missing > 0 else {
            return Marking.Caption(
                versions: ["\(rumor) reached all nodes, and has died out", "died out, all know"],
                tone: .success)
        }
        let fate = cluster.broadcastProtocol.repairsLosses ? "still lack" : "never heard"
        let residue = "\(missing) of \(liveCount) \(fate) it"
        return Marking.Caption(
            versions: ["\(rumor) has died out: \(residue)", "died out: \(residue)", "died out"],
            tone: .warning)
    }

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        guard cluster.broadcastCount > 0 else { return ProtocolReport() }
        let pushes =
            Double(cluster.disseminationCount)
            / Double(cluster.broadcastCount * cluster.nodes.count)
        let text = "\(pushes.fixed(2)) per node and value, without feedback"
        return ProtocolReport(lines: [ProtocolField("pushes", .text(text))])
    }
}
