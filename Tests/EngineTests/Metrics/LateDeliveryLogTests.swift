import Testing

@testable import Engine

/// The deliveries that each kind of fault holds up. The expected nodes follow from the graph.
struct LateDeliveryLogTests {
    private var run: WatchedRun

    init() { run = Self.start(.ring) }

    /// Returns a quiet flood of nine nodes, 100 ms apart.
    private static func start(_ topology: ClusterTopology, repairs: Bool = false) -> WatchedRun {
        var scenario = Scenario()
        scenario.nodeCount = 9
        scenario.topology = topology
        scenario.network.delivery = .ideal
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy =
            repairs ? .push(every: .seconds(2), fanout: 2, relays: true) : nil
        return WatchedRun(scenario)
    }

    private static func nodes(_ indices: some Sequence<Int>) -> NodeSet {
        NodeSet(indices.map(NodeID.init))
    }

    private static func links(_ one: some Sequence<Int>, _ other: some Sequence<Int>) -> LinkGroup {
        LinkGroup(from: .nodes(nodes(one)), to: .nodes(nodes(other)), isMutual: true)
    }

    /// Gives each command, and then lets some milliseconds pass.
    private mutating func play(_ steps: (ClusterCommand, Int64)...) {
        for (command, milliseconds) in steps {
            run.apply(command)
            run.run(until: run.now + .milliseconds(milliseconds))
        }
    }

    private let broadcast = ClusterCommand.broadcast(at: NodeID(0))

    private var late: NodeSet? { run.arrivals(of: ValueID(0))?.lateNodes }

    private var backlog: Backlog { run.snapshot(newest: 1).backlog(of: 0..<1) }

    @Test mutating func `Without a fault, the slowest delivery is not late`() {
        run = Self.start(.line)
        play(
            (
                .change(
                    .broadcastProtocol(
                        BroadcastProtocol(.flood, batching: .every(.seconds(5), sendsEmpty: false)))
                ), 0
            ))
        play((broadcast, 10))
        #expect(backlog.underWay.deliveryCount == 8 && backlog.missing.deliveryCount == 0)
        run.run(until: run.now + .seconds(60))
        #expect(late == NodeSet() && run.currentPeriod.timely.deliveries.count == 8)
    }

    @Test mutating func `Nodes behind a detour miss a value from their due times on, and are late`()
    {
        play((.strike(.cut(Self.links([0], [1]))), 0), (broadcast, 10))
        #expect(backlog.underWay.deliveryCount == 8 && !backlog.hasMissing)
        // Only n1 would have had the value by now.
        run.run(until: run.now + .milliseconds(190))
        #expect(backlog.missing.deliveryCount == 1)
        run.run(until: run.now + .seconds(1))
        #expect(late == Self.nodes(1...4) && run.currentPeriod.lateDeliveryCount == 4)
        #expect(run.currentPeriod.timely.deliveries.maximum == .milliseconds(400))
    }

    @Test mutating func `An equally short path makes up for a cut link`() {
        run = Self.start(.grid)
        play((.strike(.cut(Self.links([1], [4]))), 0), (broadcast, 1_000))
        #expect(late == NodeSet())
    }

    @Test mutating func `A cut that heals before the value gets there delays nothing`() {
        run = Self.start(.line)
        play((.strike(.cut(Self.links(0...4, 5...8))), 0), (broadcast, 250))
        #expect(backlog.missing.deliveryCount == 0)

        // If the cut lasts, all four nodes miss the value once the first of them is due.
        var unhealed = run
        unhealed.run(until: run.now + .milliseconds(350))
        #expect(unhealed.snapshot(newest: 0).backlog(of: 0..<1).missing.deliveryCount == 4)

        play((.heal, 0))
        #expect(backlog.missing.deliveryCount == 0)
        run.run(until: run.now + .seconds(1))
        #expect(late == NodeSet() && run.currentPeriod.timely.deliveries.count == 8)
    }

    @Test mutating func `A message that is under way takes the value beyond the cut in time`() {
        var scenario = Self.start(.line).scenario
        scenario.network.delivery = .maelstrom
        run = WatchedRun(scenario)
        play((broadcast, 450), (.strike(.cut(Self.links(0...4, 5...8))), 1_000))
        #expect(late == NodeSet() && run.currentPeriod.timely.deliveries.count == 8)
    }

    @Test mutating func `What waits at a cut is late after the repair`() {
        run = Self.start(.line, repairs: true)
        play((.strike(.cut(Self.links(0...4, 5...8))), 0), (broadcast, 1_000), (.heal, 0))
        #expect(backlog.missing.deliveryCount == 4 && backlog.spreadingValueCount == 0)
        run.run(until: run.now + .seconds(10))
        #expect(late == Self.nodes(5...8))
    }

    @Test mutating func `Without a repair, it is missing`() {
        run = Self.start(.line)
        play((.strike(.cut(Self.links(0...4, 5...8))), 0), (broadcast, 1_000))
        #expect(backlog.missing.deliveryCount == 4 && backlog.hasStoppedValue)
    }

    @Test mutating func `A paused node is late, with the nodes behind it`() {
        run = Self.start(.line)
        let pause = ClusterCommand.strike(.pause(.nodes(.nodes(Self.nodes([6])))))
        play((broadcast, 550), (pause, 1_000), (.resume(NodeID(6)), 1_000))
        #expect(late == Self.nodes(6...8))
    }

    @Test mutating func `A clog makes the nodes behind it late`() {
        run = Self.start(.line)
        play((.strike(.clog(Self.links([5], [6]), by: .seconds(1))), 0), (broadcast, 3_000))
        #expect(late == Self.nodes(6...8))
    }

    @Test mutating func `A node that recovers a value after a crash is late`() {
        run = Self.start(.line, repairs: true)
        let kill = ClusterCommand.strike(.kill(.nodes(.nodes(Self.nodes([3])))))
        play((broadcast, 1_000), (kill, 100), (.restart(NodeID(3)), 0))
        #expect(backlog.missing.deliveryCount == 1)
        run.run(until: run.now + .seconds(20))
        #expect(late == Self.nodes([3]) && run.currentPeriod.timely.deliveries.count == 8)
    }

    @Test mutating func `A node that restarts before the value comes near is not late`() {
        run = Self.start(.line)
        let kill = ClusterCommand.strike(.kill(.nodes(.nodes(Self.nodes([8])))))
        play((broadcast, 150), (kill, 100), (.restart(NodeID(8)), 1_000))
        #expect(late == NodeSet() && run.currentPeriod.timely.deliveries.count == 8)
    }

    @Test mutating func `The nodes behind a lost message are late`() {
        run = Self.start(.line, repairs: true)
        play((.message(MessageCommand(.drop, .next(from: NodeID(0), to: NodeID(1)))), 0))
        play((broadcast, 20_000))
        #expect(late == Self.nodes(1...8))
    }

    @Test func `A run without a screen has no record`() {
        let cluster = SimulatedCluster(run.scenario, isTraceMeasured: true)
        #expect(cluster.measurements.lateDeliveryLog == nil)
    }
}
