/// The complete input of a run: the same scenario always gives exactly the same run.
///
/// A typical run has two parts. First the clients work and faults occur. Then all faults end, the
/// nodes catch up, and the clients read once more to see which values have arrived:
///
///     ├──── workload.timeLimit ────┼──── recovery ────┤ final reads
///
/// Names, units and defaults follow Maelstrom's options, where it has such options.
public struct Scenario: Hashable, Sendable {
    /// The number of nodes in the cluster; 1 or more. Together with the `seed`, it decides which
    /// nodes a fault such as `kill 30%` hits.
    public var nodeCount = 25 {
        didSet { chooseNodesOfPercentageFaults() }
    }
    /// The topology at the start: the links along which nodes disseminate values.
    ///
    /// A random topology is drawn from the scenario's `seed`, which is copied into the topology
    /// whenever either is set. Any code that builds the graph from this topology thus gets the
    /// run's own graph, and two random topologies with different seeds compare as different.
    public var topology = ClusterTopology.grid {
        didSet { topology = topology.seeded(seed) }
    }
    /// The protocol by which nodes spread values at the start.
    public var broadcastProtocol = BroadcastProtocol(.flood)
    /// True if nodes persist a client's value before they acknowledge it, and recover it after a
    /// crash.
    public var hasDurableNodes = false
    /// The latency, loss and delivery of messages.
    public var network = NetworkModel()
    /// The operations of clients.
    public var workload = Workload()
    /// The faults that occur at random while clients work.
    public var nemesis = Nemesis()
    /// The faults that occur at fixed times, in addition to random faults. Each must begin while
    /// clients are active.
    public var faults: [ScheduledFault] = []
    /// The failure detector settings of memberlist nodes.
    package var membership = MembershipSettings()
    /// The storage of `script`, with at most one element. An array is only a pointer, so it keeps
    /// the scenario smaller than an optional would.
    private var scripts: [Script] = []
    /// The quiet time between the last operation and the final reads, without faults.
    public var recovery = TimeSpan.seconds(10)
    /// The seed of all random numbers in the run.
    public var seed: UInt64 = 42 {
        didSet {
            topology = topology.seeded(seed)
            chooseNodesOfPercentageFaults()
        }
    }

    /// Creates the default scenario: Maelstrom's broadcast workload on a grid of 25 nodes, with
    /// values flooded at once.
    public init() {}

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
        self.topology = topology
        broadcastProtocol = `protocol`
        recovery = defaultRecovery
    }

    /// Returns the scenario of `--preset name`, such as `frontier-3e`; nil for an unknown name.
    public static func preset(named name: String) -> Scenario? { NamedScenario.named(name) }

    /// The `topology` without this scenario's seed. A random topology is thus equal to the value
    /// that was chosen, such as `.randomRegular()`.
    public var clusterTopology: ClusterTopology {
        get { topology.withDefaultSeed }
        set { topology = newValue }
    }

    /// True if the run ends once the gossip has converged. A run without a time limit is
    /// open-ended: it goes on until it is stopped, even with `workload.isUntilConverged`.
    ///
    /// In such a run, only the nodes that are live at the end must have the value. In any other
    /// run, the crashed nodes restart before the final reads.
    package var endsAtConvergence: Bool { workload.isUntilConverged && workload.timeLimit != nil }

    /// The commands that the cluster gets during the run; nil if there are none.
    package var script: Script? {
        get { scripts.first }
        set { scripts = newValue.map { [$0] } ?? [] }
    }

    /// The planned length of the run: up to the script's end if it has one, and otherwise up to the
    /// final reads; nil if the run has no end. A run may finish earlier.
    package var plannedDuration: TimeSpan? {
        if let end = script?.end { return end.sinceStart }
        guard let timeLimit = workload.timeLimit else { return nil }
        return timeLimit + recovery
    }

    /// True if clients send requests. With `--rate 0` they do not, unless the run spreads a single
    /// value until it converges, or its script broadcasts.
    package var hasClients: Bool {
        workload.rate > 0 || endsAtConvergence
            || script?.steps.contains(where: \.command.isBroadcast) == true
    }

    package var hasFaults: Bool { !faults.isEmpty || !nemesis.families.isEmpty }

    private mutating func chooseNodesOfPercentageFaults() {
        for index in faults.indices { faults[index].drawShare(of: nodeCount, seed: seed) }
    }

    /// Returns the same scenario with another seed.
    public func seeded(_ seed: UInt64) -> Scenario {
        var scenario = self
        scenario.seed = seed
        return scenario
    }
}
