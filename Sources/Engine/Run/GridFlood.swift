/// A benchmark of the engine with a known number of messages: values flood a grid, one every 10 ms,
/// from origins that are scattered over the nodes.
///
/// The network is ideal, with a constant latency of 100 ms. There is no batching or anti-entropy.
/// The measurements are the same as in an `Experiment`.
public struct GridFlood: Sendable {
    /// The number of nodes in the grid.
    public let nodeCount: Int
    /// The number of values broadcast.
    public let valueCount: Int

    private static let millisecondsBetweenValues = 10
    /// The step from one value's origin to the next, modulo the number of nodes. It is a prime, so
    /// the origins cycle through all nodes unless their number is a multiple of it.
    private static let originStride = 7_919

    private var cluster: SimulatedCluster

    /// Creates a cluster that has not sent anything yet.
    public init(nodeCount: Int, valueCount: Int) {
        self.init(nodeCount: nodeCount, valueCount: valueCount, topology: .grid)
    }

    /// Creates the same load on another topology, which must be connected and undirected for
    /// ``expectedDeliveryCount`` to hold.
    public init(nodeCount: Int, valueCount: Int, topology: ClusterTopology) {
        var scenario = Scenario()
        scenario.topology = topology
        scenario.nodeCount = nodeCount
        scenario.network.delivery = .ideal
        scenario.network.latency = LatencyModel(meanMilliseconds: 100)
        // No clients and no time limit: `run` broadcasts the values itself.
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil

        self.nodeCount = nodeCount
        self.valueCount = valueCount
        cluster = SimulatedCluster(scenario, isTraceMeasured: true)
    }

    /// Broadcasts all values and runs until every flood has ended.
    public mutating func run() {
        for value in 0..<valueCount {
            cluster.run(until: .zero + .milliseconds(Int64(Self.millisecondsBetweenValues * value)))
            let origin = NodeID(value * Self.originStride % nodeCount)
            cluster.apply(.broadcast(at: origin))
        }
        cluster.run(until: .distantFuture)
    }

    /// The number of messages that have arrived.
    public var deliveryCount: Int {
        cluster.simulation.trace.measurements.traffic.serverReceiveCount
    }

    /// The number of values that have reached every node.
    public var completeCount: Int { cluster.report.propagation.completeCount }

    /// The expected number of messages: 2E - (n-1) per flood, for n nodes and E links. Each node
    /// forwards a value on all its links, except that the n-1 receivers skip the link it came from.
    public var expectedDeliveryCount: Int {
        let links = cluster.simulation.links
        // An arc is one direction of a link, so there are 2E arcs.
        let arcCount = (0..<nodeCount).reduce(0) { $0 + links.indices(of: NodeID($1)).count }
        return valueCount * (arcCount - (nodeCount - 1))
    }

    /// The sum of i × j over each node i and each of its neighbours j, modulo 2^32. Another
    /// simulator can compute the same sum, to check that it is measured on the same graph.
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
