/// The complete input of a run: the same scenario always gives exactly the same run.
///
/// A typical run has two parts. First the clients work and faults occur. Then all faults end, the
/// nodes catch up, and the clients read once more to see which values have arrived:
///
///     ├──── workload.timeLimit ────┼──── recovery ────┤ final reads
///
/// Names, units and defaults follow the options of Maelstrom, the test bench for distributed
/// systems that the simulator models, where it has such options.
public struct Scenario: Hashable, Sendable {
    /// The number of nodes in the cluster; 1 or more.
    public var nodeCount = 25 {
        didSet { drawShares() }
    }
    /// The topology at the start: the links along which nodes disseminate values.
    ///
    /// Random links follow `seed`. The seed is copied into the overlay, so that no caller can build
    /// a different graph from the run's, and so that a new seed counts as a new topology.
    package var overlay = Overlay.grid {
        didSet { overlay = overlay.seeded(seed) }
    }
    /// The protocol by which nodes spread values at the start.
    public var broadcastProtocol = BroadcastProtocol(.flood)
    /// True if nodes persist a client's value before they acknowledge it, and recover it after a
    /// crash.
    public var hasDurableNodes = false
    /// True if nodes never announce a restart, as in version 0.9.0.
    package var hasLegacyRestarts = false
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
            overlay = overlay.seeded(seed)
            drawShares()
        }
    }

    /// Creates the default scenario: Maelstrom's broadcast workload on a grid of 25 nodes, with
    /// values flooded at once.
    public init() {}

    /// True if the run ends once the gossip has converged. A run without a time limit never does.
    package var endsAtConvergence: Bool { workload.isUntilConverged && workload.timeLimit != nil }

    /// The commands that the cluster gets during the run; nil if there are none.
    package var script: Script? {
        get { scripts.first }
        set { scripts = newValue.map { [$0] } ?? [] }
    }

    /// The longest simulated time that the whole run can take; nil if it has no end.
    package var length: TimeSpan? {
        if let end = script?.end { return end.sinceStart }
        guard let timeLimit = workload.timeLimit else { return nil }
        return timeLimit + recovery
    }

    /// True if the run is judged by the nodes that are live (not crashed) when it ends. In any
    /// other run, all nodes restart before the final reads.
    package var judgesLiveNodes: Bool { endsAtConvergence && !workload.hasLegacyConvergence }

    /// True if there are scheduled or random faults.
    package var hasFaults: Bool { !faults.isEmpty || !nemesis.families.isEmpty }

    /// Chooses the nodes again for the faults that name a percentage, such as `kill 30%`. Those
    /// nodes depend on `nodeCount` and `seed`.
    private mutating func drawShares() {
        for index in faults.indices { faults[index].drawShare(of: nodeCount, seed: seed) }
    }

    /// Returns the same scenario with another seed.
    public func seeded(_ seed: UInt64) -> Scenario {
        var scenario = self
        scenario.seed = seed
        return scenario
    }
}
