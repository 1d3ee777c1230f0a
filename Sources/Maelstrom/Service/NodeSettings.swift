public import Engine

/// The settings with which a `BroadcastService` is created, usually from the node's command line.
/// The node's name and its cluster are not among them: Maelstrom sends those in requests.
public struct NodeSettings: Hashable, Sendable {
    public var broadcastProtocol: BroadcastProtocol

    /// The topology of the cluster. If nil, the node uses the neighbours from Maelstrom's
    /// `topology` request. Until that request arrives, all other nodes are its neighbours.
    public var clusterTopology: ClusterTopology?

    /// The seed of the node's random numbers. It is combined with the node's index in the cluster,
    /// so nodes with the same seed still draw different numbers.
    public var seed: UInt64

    /// Creates settings; by default with the neighbours that Maelstrom suggests.
    public init(
        broadcastProtocol: BroadcastProtocol = .flood(), topology: ClusterTopology? = nil,
        seed: UInt64
    ) {
        self.broadcastProtocol = broadcastProtocol
        clusterTopology = topology
        self.seed = seed
    }

    /// Returns the neighbours of node `id` before any `topology` request.
    func firstNeighbors(
        of id: NodeID, among names: NodeNames
    ) throws(RequestError) -> [NodeID] {
        // The default is all nodes rather than none, because Maelstrom sends no `topology` request
        // to a restarted node. If it sent to nobody, its neighbours could miss values.
        let topology = clusterTopology ?? .total

        // A topology such as a grid or a tree is built for a cluster of any size.
        guard let fixedCount = topology.requiredNodeCount else {
            return topology.neighbors(of: id.index, nodeCount: names.count)
        }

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
}
