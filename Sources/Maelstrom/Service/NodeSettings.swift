public import Engine

/// The settings with which a `BroadcastService` is created, usually from the node's command line.
/// The node's name and its cluster are not among them: Maelstrom sends those in requests.
///
/// The topology is stored once, in `overlay`. `clusterTopology` and `topology` read and write that
/// same value as two public types.
public struct NodeSettings: Hashable, Sendable {
    /// The protocol by which the node spreads values.
    public var broadcastProtocol: BroadcastProtocol

    /// The topology of the cluster. If nil, the node uses the neighbours from Maelstrom's
    /// `topology` request. Until that request arrives, all other nodes are its neighbours.
    public var clusterTopology: ClusterTopology? {
        get { overlay.map(ClusterTopology.init) }
        set { overlay = newValue?.overlay }
    }

    /// The topology of the cluster as a case of the older enum `Topology`; nil if none is set, or
    /// if the enum has no case for it.
    public var topology: Topology? {
        get { overlay.flatMap(Topology.init) }
        set { overlay = newValue?.overlay }
    }

    /// The seed of the node's random numbers. It is combined with the node's index in the cluster,
    /// so nodes with the same seed still draw different numbers.
    public var seed: UInt64

    /// The topology in the engine's own form; nil to use Maelstrom's.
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
