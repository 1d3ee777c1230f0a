/// The complete input of a run: the same scenario always gives exactly the same run.
///
/// Names, units and defaults follow Maelstrom's options where these exist.
public struct Scenario: Hashable, Sendable {
    /// The number of nodes in the cluster; 1 or more.
    public var nodeCount = 25 {
        didSet { drawShares() }
    }
    /// The links along which nodes disseminate at the start. Random links follow `seed`. The seed
    /// is copied into the overlay, so that no caller can build a different graph from the run's,
    /// and so that a new seed counts as a new topology.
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
    /// At most one script. An array keeps the scenario small.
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

    /// True if the run ends once the gossip has converged. An endless run never does.
    package var endsAtConvergence: Bool { workload.isUntilConverged && workload.timeLimit != nil }

    /// The commands that the cluster gets during the run; nil if there are none.
    package var script: Script? {
        get { scripts.first }
        set { scripts = newValue.map { [$0] } ?? [] }
    }

    /// The simulated time of the whole run at most; nil if it has no end.
    package var length: TimeSpan? {
        script?.end?.sinceStart ?? workload.timeLimit.map { $0 + recovery }
    }

    /// True if the run is judged by the nodes that are live when it ends. In any other run, all
    /// nodes restart before the final reads.
    package var judgesLiveNodes: Bool { endsAtConvergence && !workload.hasLegacyConvergence }

    /// True if there are scheduled or random faults.
    package var hasFaults: Bool { !faults.isEmpty || !nemesis.families.isEmpty }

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

/// The load that clients generate: requests of random kinds, at random times, to the nodes in turn.
/// By default, half are broadcasts and half are reads.
public struct Workload: Hashable, Sendable {
    /// The average number of operations per second of all clients together; 0 for none.
    ///
    /// The gap between two operations is uniform in 0..<2/rate seconds. After a gap of a
    /// millisecond or more, the operation is up to a millisecond late, and the next gap starts only
    /// then; at a rate of 100 this makes 5 % fewer operations.
    public var rate = 100.0
    /// The time for which clients send operations; nil for no limit.
    public var timeLimit: TimeSpan? = .seconds(20)
    /// The kinds of requests, each equally likely.
    public var requests: [RequestKind] = [.read, .broadcast]
    /// The number of clients; nil for one per node. Client i asks node i modulo the number of
    /// nodes.
    public var clientCount: Int?
    /// True if each operation goes to a random idle client. Otherwise, clients take turns.
    public var hasRandomTurns = false
    /// The pause between a value reaching every node and the next broadcast; nil for requests at
    /// random times.
    ///
    /// If set, clients broadcast one value at a time and never read. The rate is then ignored,
    /// except that clients stay silent while it is 0. If nodes batch, values come in bursts at the
    /// same node.
    package var rest: TimeSpan?
    /// The time from one broadcast to the next, each at a random running node; nil for requests at
    /// random times. Clients then never read, and the rate is ignored as with `rest`.
    package var valueInterval: TimeSpan?
    /// The time before the first operation, in which the protocol can settle.
    package var warmUp = TimeSpan.zero
    /// True if clients broadcast a single value, at a random live node, and the run ends as soon as
    /// the gossip has converged or died out. The rate is then ignored.
    package var isUntilConverged = false
    /// True if such a run treats faults as version 0.7.0 did: the value may start at a node that is
    /// down, and all nodes restart for the verdict.
    package var hasLegacyConvergence = false
    /// The payload size of a value in bytes, in addition to its number.
    package var valueSize = 0
    /// True if every client reads once more after a quiet time. Otherwise, the run ends with the
    /// last reply.
    public var hasFinalReads = true

    /// True if clients send requests at the rate, without waiting for earlier values to spread.
    package var isConcurrent: Bool { rate > 0 && !isPaced && !isUntilConverged }

    /// True if clients broadcast single values by a schedule, and not at the rate.
    package var isPaced: Bool { rest != nil || valueInterval != nil }

    /// The values that clients broadcast per second. At a rate, half of the requests are reads.
    package var valueRate: Double {
        rate > 0 ? valueInterval.map { 1 / $0.inSeconds } ?? rate / 2 : 0
    }

    /// Creates a workload of 100 operations per second for 20 s.
    public init() {}
}

/// A kind of request that clients send.
public enum RequestKind: Hashable, Sendable {
    /// Broadcasts the next value.
    case broadcast
    /// Reads what the node holds.
    case read
    /// A request whose meaning depends on the workload. Its argument is drawn from this range.
    case call(ClosedRange<Int>)
}
