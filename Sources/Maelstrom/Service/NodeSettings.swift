public import Engine

/// The settings on a node's command line, as opposed to those that Maelstrom sends.
public struct NodeSettings: Hashable, Sendable {
    /// The protocol by which the node spreads values.
    public var broadcastProtocol: BroadcastProtocol

    /// The topology of the cluster. If nil, the node uses the neighbours that Maelstrom suggests,
    /// and all other nodes until then.
    public var clusterTopology: ClusterTopology? {
        get { overlay.map(ClusterTopology.init) }
        set { overlay = newValue?.overlay }
    }

    /// The same as `clusterTopology`, as the older enum `Topology`. It is also nil for a topology
    /// that the enum has no case for.
    public var topology: Topology? {
        get { overlay.flatMap(Topology.init) }
        set { overlay = newValue?.overlay }
    }

    /// The seed of the node's random numbers, which also depend on its index in the cluster.
    public var seed: UInt64

    /// The topology in the engine's own form. `clusterTopology` and `topology` are two public views
    /// of it.
    package var overlay: Overlay?

    /// Creates settings; by default with the neighbours that Maelstrom suggests.
    public init(
        broadcastProtocol: BroadcastProtocol = BroadcastProtocol(), topology: Topology? = nil,
        seed: UInt64
    ) {
        self.broadcastProtocol = broadcastProtocol
        overlay = topology?.overlay
        self.seed = seed
    }
}
