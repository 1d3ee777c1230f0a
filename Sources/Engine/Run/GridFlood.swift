/// A benchmark of the engine with a known number of messages: values flood a grid, each from a
/// different node and 10 ms after the previous value.
///
/// The network is ideal, with a constant latency of 100 ms. There is no batching or anti-entropy.
/// The measurements are the same as in an `Experiment`.
public struct GridFlood: Sendable {
    /// The number of nodes in the grid.
    public let nodeCount: Int
    /// The number of values broadcast.
    public let valueCount: Int

    private var cluster: SimulatedCluster

    /// Creates a cluster that has not sent anything yet.
    public init(nodeCount: Int, valueCount: Int) {
        self.init(nodeCount: nodeCount, valueCount: valueCount, topology: .grid)
    }

    /// Creates the same load on another topology, which must be connected and undirected for
    /// ``expectedDeliveryCount`` to hold.
    public init(nodeCount: Int, valueCount: Int, topology: ClusterTopology) {
        var scenario = Scenario()
        scenario.clusterTopology = topology
        scenario.nodeCount = nodeCount
        scenario.network.delivery = .ideal
        scenario.network.latency = LatencyModel(meanMilliseconds: 100)
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        self.nodeCount = nodeCount
        self.valueCount = valueCount
        cluster = SimulatedCluster(scenario, isMeasured: true)
    }

    /// Broadcasts all values and runs until every flood has ended.
    public mutating func run() {
        for value in 0..<valueCount {
            cluster.run(until: .zero + .milliseconds(Int64(10 * value)))
            // A prime far from all grid sizes, so that the origins are scattered.
            cluster.apply(.broadcast(at: NodeID(value * 7_919 % nodeCount)))
        }
        cluster.run(until: .distantFuture)
    }

    /// The number of messages that have arrived.
    public var deliveryCount: Int { cluster.simulation.measurements.traffic.serverReceiveCount }

    /// The number of values that have reached every node.
    public var completeCount: Int { cluster.report.propagation.completeCount }

    /// The expected number of messages: 2E - (n-1) per flood, since a node forwards a value on all
    /// its links except the link it came from.
    public var expectedDeliveryCount: Int {
        let links = cluster.simulation.links
        let arcCount = (0..<nodeCount).reduce(0) { $0 + links.indices(of: NodeID($1)).count }
        return valueCount * (arcCount - (nodeCount - 1))
    }

    /// The sum of i × j over all arcs from node i to node j, modulo 2^32. It shows that another
    /// program has built the same graph.
    package var linkChecksum: Int {
        let links = cluster.simulation.links
        return (0..<nodeCount).reduce(0) { sum, index in
            links.neighbors(of: NodeID(index)).reduce(sum) { $0 + index * $1.index } & 0xFFFF_FFFF
        }
    }
}

/// The hold model of event queues, a load for timing the simulator's queue alone: the number of
/// pending events is constant, and each event taken out is replaced by a new one at a random later
/// time.
///
/// Jones, "An empirical comparison of priority-queue and event-set implementations", 1986. The new
/// event is uniformly 0..<200 ms later, with the same mean as the messages of an experiment.
public struct QueueHold: Sendable {
    /// The number of events taken out.
    public private(set) var heldCount = 0
    /// The due time of the event taken out last.
    public private(set) var now = Instant.zero

    private var queue = EventQueue()
    private var random = RandomStream(seed: 42, purpose: .network)

    /// Creates a queue with `pendingCount` events; 1 or more.
    public init(pendingCount: Int) {
        precondition(
            pendingCount > 0, "a queue hold needs 1 pending event or more, not \(pendingCount)")
        for _ in 0..<pendingCount { insert() }
    }

    /// Takes out `count` events one by one, and replaces each with a new one.
    public mutating func run(count: Int) {
        for _ in 0..<count {
            guard let next = queue.popNext(until: .distantFuture) else { return }
            now = next.instant
            heldCount += 1
            insert()
        }
    }

    private mutating func insert() {
        let ahead = random.span(below: .milliseconds(200))
        queue.insert(.waking(NodeID(heldCount & 0xFFFF)), at: now + ahead)
    }
}
