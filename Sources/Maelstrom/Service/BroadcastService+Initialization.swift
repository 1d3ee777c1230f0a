import Engine

/// The handling of the `init` request, which tells the node its name and its cluster:
///
///     {"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}
extension BroadcastService {
    /// The time after `init` for which the node waits for a request, before it starts or announces
    /// a restart by itself. Restarted nodes in the simulation wait just as long.
    private static let dormancy = TimeSpan.seconds(2)

    /// Creates the protocol's node, as the node called `name` in the cluster of `names`.
    mutating func initialize(
        _ name: String, among names: [String], at now: Instant
    ) throws(RequestError) {
        if let member = host.member {
            throw .malformed(
                "init: the node is already \(member.name); init must be sent only once")
        }
        guard let nodeNames = NodeNames(names) else {
            throw .malformed("init: node_ids must not name a node twice")
        }
        guard let id = nodeNames.number(of: name) else {
            let summary = JSONValue.string(name).summary
            throw .malformed("init: node_id must be one of node_ids, and \(summary) is not")
        }

        // These two steps may fail too, so the node is created only after them.
        let neighbors = try firstNeighbors(of: id, among: nodeNames)
        try openStore(of: name, at: now)

        host.neighbors = neighbors[...]
        node = HostedNode(
            id: id, nodeCount: nodeNames.count, protocol: settings.broadcastProtocol.withoutProbes,
            random: RandomStream(seed: settings.seed, purpose: .node, index: id.index))
        host.member = ClusterMember(name: name, names: nodeNames)
        if settings.broadcastProtocol.announcesRestarts { restartDeadline = now + Self.dormancy }
    }

    /// Returns the neighbours of node `id` before any `topology` message.
    private func firstNeighbors(
        of id: NodeID, among names: NodeNames
    ) throws(RequestError) -> [NodeID] {
        // Maelstrom does not resend the topology to a restarted node. Other nodes may depend on
        // this node for their values, so it sends to all nodes until it is told its neighbours.
        let overlay = settings.overlay ?? .total
        guard let fixedCount = overlay.fixedNodeCount else {
            return overlay.neighbors(of: id.index, nodeCount: names.count)
        }

        // The topology is a given graph, whose size does not adapt to the cluster.
        guard fixedCount == names.count else {
            throw .malformed(
                "init: node_ids must have the \(fixedCount) nodes of the topology, "
                    + "not \(names.count)")
        }

        // A graph's nodes are matched by name if all names agree, and otherwise by their order.
        // `clusterIDs[i]` is the node of the cluster that plays node i of the graph.
        let matchedByName = overlay.names.compactMap(names.number(of:))
        let clusterIDs =
            matchedByName.count == fixedCount ? matchedByName : (0..<fixedCount).map(NodeID.init)
        let indexInGraph = clusterIDs.firstIndex(of: id) ?? id.index
        return overlay.neighbors(of: indexInGraph, nodeCount: fixedCount)
            .map { clusterIDs[$0.index] }
    }

    /// Reads the values that the node called `name` stored before a restart, if it is durable
    /// (if it has a `ValueStore`).
    private mutating func openStore(of name: String, at now: Instant) throws(RequestError) {
        do throws(ValueStore.Failure) {
            if let warning = try host.valueStore?.open(for: name, &host.interner) {
                host.output.report(warning)
            }
        } catch {
            host.output.report("not started: \(error)")
            throw RequestError(code: .temporarilyUnavailable, text: "init: \(error)")
        }

        if !host.storedValues.isEmpty { startDeadline = now + Self.dormancy }
    }
}
