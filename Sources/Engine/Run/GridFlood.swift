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
            // The factor is a prime far from all grid sizes, so that the origins are scattered.
            let origin = NodeID(value * 7_919 % nodeCount)
            cluster.apply(.broadcast(at: origin))
        }
        cluster.run(until: .distantFuture)
    }

    /// The number of messages that have arrived.
    public var deliveryCount: Int { cluster.simulation.measurements.traffic.serverReceiveCount }

    /// The number of values that have reached every node.
    public var completeCount: Int { cluster.report.propagation.completeCount }

    /// The expected number of messages: 2E - (n-1) per flood, for n nodes and E links. Each node
    /// forwards a value on all its links, except that the n-1 receivers skip the link it came from.
    public var expectedDeliveryCount: Int {
        let links = cluster.simulation.links
        let arcCount = (0..<nodeCount).reduce(0) { $0 + links.indices(of: NodeID($1)).count }
        return valueCount * (arcCount - (nodeCount - 1))
    }

    /// The sum of i × j over all arcs from node i to node j, modulo 2^32. It shows that another
    /// program has built the same graph.
    package var linkChecksum: Int {
        let links = cluster.simulation.links
        var sum = 0
        for index in 0..<nodeCount {
            for neighbor in links.neighbors(of: NodeID(index)) { sum += index * neighbor.index }
            sum &= 0xFFFF_FFFF
        }
        return sum
    }
}
