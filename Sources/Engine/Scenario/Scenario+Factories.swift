/// Shortcuts with which a program that uses the library sets up a scenario.
extension Scenario {
    /// Creates the scenario that the command line runs with these three choices.
    ///
    /// As on the command line, a protocol that can miss nodes, such as memberlist, gets a longer
    /// ``recovery``, in which its periodic repair (anti-entropy) can reach them.
    ///
    /// `nodeCount` must be in the topology's ``ClusterTopology/nodeCounts``.
    public init(
        nodeCount: Int = 25, topology: ClusterTopology = .grid, protocol: BroadcastProtocol
    ) {
        precondition(
            topology.nodeCounts.contains(nodeCount),
            "\(topology.name) cannot have \(nodeCount) nodes")

        self.init()
        self.nodeCount = nodeCount
        clusterTopology = topology
        broadcastProtocol = `protocol`
        recovery = defaultRecovery
    }

    /// Returns the scenario of `--preset name`, such as `frontier-3e`; nil for an unknown name.
    public static func preset(named name: String) -> Scenario? { NamedScenario.named(name) }

    /// The topology at the start of the run.
    public var clusterTopology: ClusterTopology {
        get { ClusterTopology(overlay) }
        set { overlay = newValue.overlay }
    }
}
