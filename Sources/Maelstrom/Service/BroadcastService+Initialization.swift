import Engine

/// The handling of the `init` request, which tells the node its name and its cluster:
///
///     {"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}
extension BroadcastService {
    /// The time after `init` at which a restarted node acts without being asked: it spreads its
    /// stored values, and announces its restart. Simulated nodes wait just as long.
    private static let dormancy = TimeSpan.seconds(2)

    /// Creates the protocol's node, as the node called `name` in the cluster of `names`.
    mutating func initialize(
        _ name: String, among names: [String], at now: Instant
    ) throws(RequestError) {
        if let identity = host.identity {
            throw .malformed(
                "init: the node is already \(identity.name); init must be sent only once")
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
        try loadStoredValues(of: name)

        host.neighbors = neighbors[...]
        // Probes for failed nodes are switched off: they need TCP streams, which Maelstrom lacks.
        node = HostedNode(
            id: id, nodeCount: nodeNames.count, protocol: settings.broadcastProtocol.withoutProbes,
            random: RandomStream(seed: settings.seed, purpose: .node, index: id.index))
        host.identity = NodeIdentity(name: name, names: nodeNames)

        if !host.storedValues.isEmpty { startDeadline = now + Self.dormancy }
        // The node cannot tell yet whether this is a restart. At the start of a test, a `topology`
        // request follows, and cancels the announcement.
        if settings.broadcastProtocol.announcesRestarts {
            restartAnnouncementTime = now + Self.dormancy
        }
    }

    /// Returns the neighbours of node `id` before any `topology` request.
    private func firstNeighbors(
        of id: NodeID, among names: NodeNames
    ) throws(RequestError) -> [NodeID] {
        // The default is all nodes rather than none, because Maelstrom sends no `topology` request
        // to a restarted node. If it sent to nobody, its neighbours could miss values.
        let topology = settings.overlay ?? .total

        // A topology such as a grid or a tree is built for a cluster of any size.
        guard let fixedCount = topology.requiredNodeCount else {
            return topology.neighbors(of: id.index, nodeCount: names.count)
        }

        // This topology is a graph with a fixed number of nodes, such as a graph from a file.
        guard fixedCount == names.count else {
            throw .malformed(
                "init: node_ids must have the \(fixedCount) nodes of the topology, "
                    + "not \(names.count)")
        }

        // Match the graph's nodes with the cluster's: by name if the cluster has all the graph's
        // names, and otherwise in order. `clusterIDs[i]` is the cluster's node for graph node i.
        let matchedByName = topology.names.compactMap(names.number(of:))
        let doAllNamesMatch = matchedByName.count == fixedCount
        let clusterIDs = doAllNamesMatch ? matchedByName : (0..<fixedCount).map(NodeID.init)

        let indexInGraph = clusterIDs.firstIndex(of: id) ?? id.index
        return topology.neighbors(of: indexInGraph, nodeCount: fixedCount)
            .map { clusterIDs[$0.index] }
    }

    /// Opens the `ValueStore` of the node called `name`, and reads the values that it stored before
    /// a restart. Does nothing if the node has no store.
    private mutating func loadStoredValues(of name: String) throws(RequestError) {
        do throws(ValueStore.Failure) {
            if let warning = try host.valueStore?.open(for: name, &host.interner) {
                host.output.report(warning)
            }
        } catch {
            host.output.report("not started: \(error)")
            throw RequestError(code: .temporarilyUnavailable, text: "init: \(error)")
        }
    }
}
