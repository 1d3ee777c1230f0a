import TestSupport
import Testing

@testable import Engine

/// The rules of GossipSub, on clusters that are small enough to inspect.
struct GossipSubTests {
    private static let nodeCount = 40
    private static let nodes = (0..<nodeCount).map(NodeID.init)

    /// Returns Ethereum's settings without clients, after the mesh has formed.
    private func cluster(
        seed: UInt64 = 42, until start: TimeSpan = .seconds(5),
        _ change: (inout Scenario) -> Void = { _ in }
    ) -> WatchedRun {
        var scenario = NamedScenario.ethereum.scenario.seeded(seed)
        scenario.nodeCount = Self.nodeCount
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        change(&scenario)
        var run = WatchedRun(scenario)
        run.run(until: .zero + start)
        return run
    }

    private func meshes(_ run: WatchedRun) -> [[NodeID]] {
        Self.nodes.map { run.report(of: $0)?.links ?? [] }
    }

    private func isSymmetric(_ meshes: [[NodeID]]) -> Bool {
        Self.nodes.allSatisfy { node in
            meshes[node.index].allSatisfy { meshes[$0.index].contains(node) }
        }
    }

    /// Broadcasts a value, and returns its arrivals after five seconds.
    @discardableResult
    private func broadcast(at node: Int, in run: inout WatchedRun) -> [ValueArrivals.Arrival] {
        let value = ValueID(run.snapshot(newest: 0).valueCount)
        run.apply(ClusterCommand.broadcast(at: NodeID(node)))
        run.run(until: run.now + .seconds(5))
        return run.arrivals(of: value)?.arrivals ?? []
    }

    private func metric(_ name: String, in run: WatchedRun) throws -> Double {
        let metric = try #require(Metric.all.first { $0.name == name })
        return try #require(metric.value(in: run.report))
    }

    // MARK: The mesh

    @Test(arguments: UInt64(1)...6)
    func `the mesh is symmetric, within its bounds, and among neighbours`(seed: UInt64) {
        let run = cluster(seed: seed, until: .seconds(10))
        let (meshes, neighbors) = (meshes(run), run.snapshot(newest: 0).neighbors)
        #expect(isSymmetric(meshes))
        for (mesh, neighbors) in zip(meshes, neighbors) {
            #expect((6..<12).contains(mesh.count) && mesh.allSatisfy(neighbors.contains))
        }
    }

    @Test func `nodes replace their crashed peers, and take them back after a restart`() {
        var run = cluster()
        let crashed = NodeSet(Self.nodes.prefix(10))
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(crashed)))))
        run.run(until: run.now + .seconds(3))
        for mesh in meshes(run).dropFirst(10) {
            #expect(mesh.count >= 6 && !mesh.contains(where: crashed.contains))
        }
        #expect(broadcast(at: 20, in: &run).count == 30)
        for node in crashed { run.apply(ClusterCommand.restart(node)) }
        run.run(until: run.now + .seconds(5))
        #expect(meshes(run).allSatisfy { $0.count >= 6 } && isSymmetric(meshes(run)))
        #expect(broadcast(at: 0, in: &run).count == Self.nodeCount)
    }

    @Test(arguments: [1, 200, 900] as [Int64], UInt64(1)...4)
    func `peers notice a crash that is shorter than a heartbeat`(downtime: Int64, seed: UInt64) {
        var run = cluster(seed: seed) { $0.topology = .grid }
        let crashed = NodeID(9)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: run.now + .milliseconds(500))
        #expect(run.arrivals(of: ValueID(0))?.arrivals.count { $0.node == crashed } == 1)
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(NodeSet([crashed]))))))
        run.run(until: run.now + .milliseconds(downtime))
        run.apply(ClusterCommand.restart(crashed))
        run.run(until: run.now + .seconds(5))
        #expect(run.arrivals(of: ValueID(0))?.arrivals.count { $0.node == crashed } == 2)
        #expect(isSymmetric(meshes(run)))
    }

    @Test(.needsOptimizedEngine, arguments: UInt64(1)...4)
    func `the meshes of two sides join again after a partition`(seed: UInt64) {
        var run = cluster(seed: seed)
        let side = NodeSet(Self.nodes.prefix(20))
        let other = side.complement(nodeCount: Self.nodeCount)
        let crossingCount = { (run: WatchedRun) in
            meshes(run).prefix(20).joined().count(where: other.contains)
        }
        let cut = LinkGroup(from: .nodes(side), to: .nodes(other), isMutual: true)
        run.apply(ClusterCommand.strike(.cut(cut)))
        #expect(broadcast(at: 0, in: &run).count == 20 && crossingCount(run) == 0)
        run.apply(ClusterCommand.heal)
        run.run(until: run.now + .seconds(5))
        #expect(crossingCount(run) > 20 && isSymmetric(meshes(run)))
        #expect(broadcast(at: 0, in: &run).count == Self.nodeCount)
    }

    /// In the first case, the origin is back before its copies arrive. In the second, nodes have
    /// sent IDONTWANT before they forget the value.
    @Test(arguments: [(0...0, 10, 10), (1...3, 500, 200)], UInt64(1)...12)
    func `restarted nodes get a recent value back`(
        crash: (nodes: ClosedRange<Int>, start: Int, downtime: Int), seed: UInt64
    ) {
        var run = cluster(seed: seed) { ($0.nodeCount, $0.topology) = (6, .ring) }
        let crashed = NodeSet(crash.nodes.map(NodeID.init))
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: run.now + .milliseconds(Int64(crash.start)))
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(crashed)))))
        run.run(until: run.now + .milliseconds(Int64(crash.downtime)))
        for node in crashed { run.apply(ClusterCommand.restart(node)) }
        run.run(until: run.now + .seconds(5))
        #expect(run.arrivals(of: ValueID(0))?.arrivals.count == 6 + crashed.count)
    }

    /// Each fault outlasts a hop, so that no message sent before a crash arrives after the restart.
    @Test(.needsOptimizedEngine, arguments: UInt64(1)...16)
    func `the mesh is symmetric after many short faults`(seed: UInt64) {
        var run = cluster(seed: seed)
        var random = RandomStream(state: seed)
        for _ in 0..<30 {
            let some = NodeSet(Self.nodes.filter { _ in random.next() % 5 == 0 })
            let others = some.complement(nodeCount: Self.nodeCount)
            let cut = LinkGroup(from: .nodes(some), to: .nodes(others), isMutual: true)
            let isCrash = random.next() % 2 == 0
            run.apply(ClusterCommand.strike(isCrash ? .kill(.nodes(.nodes(some))) : .cut(cut)))
            run.run(until: run.now + .milliseconds(60) + random.span(below: .milliseconds(400)))
            run.apply(ClusterCommand.heal)
            for node in some where isCrash { run.apply(ClusterCommand.restart(node)) }
            run.run(until: run.now + random.span(below: .milliseconds(400)))
        }
        run.run(until: run.now + .seconds(5))
        #expect(isSymmetric(meshes(run)))
        #expect(broadcast(at: 0, in: &run).count == Self.nodeCount)
    }

    @Test func `gossip repairs what a short partition has stopped`() {
        var run = cluster()
        let lone = NodeSet([NodeID(7)])
        let others = lone.complement(nodeCount: Self.nodeCount)
        run.apply(
            ClusterCommand.strike(
                .cut(LinkGroup(from: .nodes(lone), to: .nodes(others), isMutual: true))))
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: run.now + .seconds(1))
        run.apply(ClusterCommand.heal)
        run.run(until: run.now + .seconds(2))
        let last = run.arrivals(of: ValueID(0))?.arrivals.last
        #expect(last?.node == NodeID(7) && last?.kind == .repair)
    }

    /// The cut either precedes the push, or stops it in flight and is over before most heartbeats.
    @Test(arguments: [false, true], UInt64(1)...8)
    func `a peer that returns to a full mesh hears of what it has missed`(
        isInFlight: Bool, seed: UInt64
    ) {
        var run = cluster(seed: seed) { $0.nodeCount = 2 }
        let cut = LinkGroup(from: .some(0), to: .some(1), isMutual: true)
        let commands: [ClusterCommand] = [.strike(.cut(cut)), .broadcast(at: NodeID(0))]
        for command in isInFlight ? commands.reversed() : commands { run.apply(command) }
        run.run(until: run.now + .milliseconds(isInFlight ? 100 : 700))
        run.apply(ClusterCommand.heal)
        run.run(until: run.now + .seconds(2))
        #expect(run.arrivals(of: ValueID(0))?.arrivals.count == 2)
    }

    @Test func `a new topology replaces the mesh, and loses no value`() {
        var run = cluster()
        run.apply(ClusterCommand.change(.topology(.grid)))
        #expect(broadcast(at: 0, in: &run).count == Self.nodeCount)
        // A link may be missing because of an earlier back-off.
        for (mesh, neighbors) in zip(meshes(run), run.snapshot(newest: 0).neighbors) {
            #expect(!mesh.isEmpty && mesh.allSatisfy(neighbors.contains))
        }
    }

    @Test func `a smaller D prunes the mesh of a running cluster`() throws {
        var run = cluster()
        var smaller = run.currentScenario.broadcastProtocol
        smaller.rule.meshDegree = 3
        smaller.rule[GossipSubKeys.dHigh] = 5
        run.apply(ClusterCommand.change(.broadcastProtocol(smaller)))
        run.run(until: run.now + .seconds(5))
        #expect(try (2..<5).contains(metric("mesh-degree", in: run)))
    }

    // MARK: Values

    @Test(arguments: [ClusterTopology.grid, .heap, .total])
    func `a value before the first heartbeat reaches all nodes`(topology: ClusterTopology) {
        var run = cluster(until: .zero) { $0.topology = topology }
        #expect(broadcast(at: 3, in: &run).count == Self.nodeCount)
    }

    @Test func `without a mesh, every delivery is the reply to an IWANT`() throws {
        var run = cluster { $0.broadcastProtocol.rule.meshDegree = 0 }
        let arrivals = broadcast(at: 0, in: &run)
        #expect(arrivals.count == Self.nodeCount)
        #expect(arrivals.dropFirst().allSatisfy { $0.kind == .repair })
        #expect(try metric("push-messages", in: run) == 0)
        #expect(try metric("reply-messages", in: run) == metric("iwant-messages", in: run))
    }

    @Test(arguments: [(1_023, false), (1_024, true)])
    func `IDONTWANT is for large values`(size: Int, isSent: Bool) throws {
        var run = cluster { $0.workload.valueSize = size }
        broadcast(at: 0, in: &run)
        #expect(try (metric("idontwant-messages", in: run) > 0) == isSent)
    }

    @Test func `a node validates each value but its own`() throws {
        var run = cluster {
            $0.broadcastProtocol.rule[GossipSubKeys.validation] = .milliseconds(30)
        }
        broadcast(at: 0, in: &run)
        let arrivals = try #require(run.arrivals(of: ValueID(0)))
        let validationTime = run.currentScenario.broadcastProtocol.validationTime
        for last in arrivals.arrivals.dropFirst() {
            let hops = arrivals.path(to: last.node, validationTime: validationTime).map(\.times)
            #expect(HopTimes(sumOf: hops).total == last.at - arrivals.acceptedAt)
            #expect(hops[0][.validation] == .zero)
            #expect(hops.dropFirst().allSatisfy { $0[.validation] == .milliseconds(30) })
            #expect(hops.allSatisfy { $0[.flight] == .milliseconds(50) })
        }
    }

    @Test(arguments: [(0, 20), (1_280_000, 10)])
    func `flood publishing sends to all peers, up to its limit`(limit: Int, count: Int) {
        var run = cluster {
            $0.broadcastProtocol.rule.meshDegree = 4
            $0.broadcastProtocol.rule[GossipSubKeys.dHigh] = 8
            $0.broadcastProtocol.rule[GossipSubKeys.floodPublish] = true
            $0.broadcastProtocol.rule[GossipSubKeys.floodPublishLimit] = limit
        }
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        let (receivers, mesh) = (
            run.uplink(of: NodeID(0)).copies.map(\.message.destination), meshes(run)[0]
        )
        #expect(receivers.count == count && receivers.prefix(mesh.count).sorted() == mesh)
    }

    @Test func `silent nodes get values, and pass none on`() throws {
        var run = cluster { $0.broadcastProtocol.rule[GossipSubKeys.silentNodes] = 0.25 }
        let marking = try #require(run.snapshot(newest: 0).protocolState.markings.first)
        let silent = marking.groups[0].nodes
        let arrivals = broadcast(at: 0, in: &run)
        #expect(silent.count == 10 && arrivals.count == Self.nodeCount)
        #expect(!arrivals.compactMap(\.source).contains(where: silent.contains))
    }

    @Test func `a run until convergence waits for its warm-up and for the last copy`() {
        var scenario = NamedScenario.ethereum.scenario
        (scenario.nodeCount, scenario.workload.isUntilConverged) = (Self.nodeCount, true)
        let report = Experiment(scenario).run()
        #expect(report.isValid && report.epidemic.ending == .converged)
        #expect(report.duration > .seconds(5) && report.duration < .seconds(10))
        #expect(report.traffic.deliveredCopies == report.traffic.sentCopies)
    }
}
