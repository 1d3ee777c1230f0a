@testable import Engine

/// A test of liveness, after TigerBeetle's simulator.
///
/// First clients write while random faults begin and end. Then the writes stop, and the remaining
/// faults stay. Each value must still reach every running node to which one of its holders has a
/// path.
struct LivenessRun {
    enum FaultKind: CaseIterable {
        case cutLinks, oneWayCut, partition, bridge, death, restart, pause, loss
    }

    /// The open links of which a path may consist.
    enum Links {
        case any, twoWay, ofTopology
    }

    private static let writingTime = TimeSpan.seconds(8)

    var cluster: SimulatedCluster
    private var random: RandomStream
    private let nodes: [NodeID]

    /// Runs the first phase. The protocol and the topology are those of `design`.
    init(of design: Scenario, faults kinds: [FaultKind], seed: Int, valuesPerWrite: Int = 1) {
        random = RandomStream(seed: UInt64(seed), purpose: .node, index: 1_000)
        var scenario = design.seeded(UInt64(seed))
        scenario.nodeCount = [3, 5, 5, 8, 25][random.integer(below: 5)]
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        nodes = (0..<scenario.nodeCount).map(NodeID.init)
        cluster = SimulatedCluster(scenario, isTraceMeasured: true)

        for _ in 0...random.integer(below: 4) {
            scenario.faults.append(drawFault(kinds[random.integer(below: kinds.count)]))
        }
        cluster = SimulatedCluster(scenario, isTraceMeasured: true)

        // With few writes, some nodes have no reason of their own to notice a fault.
        let writeCount = [1, 3, 30][random.integer(below: 3)]
        let times = (0..<writeCount).map { _ in random.span(below: Self.writingTime) }
        for time in times.sorted() {
            cluster.run(until: .zero + time)
            let origin = nodes[random.integer(below: nodes.count)]
            for _ in 0..<valuesPerWrite { cluster.apply(.broadcast(at: origin)) }
        }
        cluster.run(until: .zero + Self.writingTime)
    }

    private mutating func drawFault(_ kind: FaultKind) -> ScheduledFault {
        // The first node is special in most protocols.
        let first = random.coin() ? 0 : random.integer(below: nodes.count)
        var rest = nodes.filter { $0.index != first }
        random.shuffle(&rest)
        let count = 1 + random.integer(below: rest.count - 1)
        let one = NodeGroup.some(first)
        let some = NodeGroup.nodes(NodeSet(rest.prefix(count)))
        let others = NodeGroup.nodes(NodeSet(rest.dropFirst(count)))

        let fault: Fault
        switch kind {
        case .cutLinks: fault = .cut(.mutual(one, some))
        case .oneWayCut:
            let far = random.coin() ? some : .everyone
            fault = .cut(random.coin() ? .way(one, far) : .way(far, one))
        case .partition: fault = .partition(random.coin() ? .majority : .majoritiesRing)
        case .bridge: fault = .cut(.mutual(some, others))
        case .death, .restart: fault = .kill(.nodes(one))
        case .pause: fault = .pause(.nodes(one))
        case .loss: fault = .loss(.mutual(.everyone, .everyone), share: 0.2)
        }

        let start = random.span(below: Self.writingTime - .seconds(1))
        let end = start + .milliseconds(1) + random.span(below: Self.writingTime - start)
        let stays = kind == .death || (kind != .restart && random.integer(below: 3) > 0)
        return ScheduledFault(fault, from: start, to: stays ? nil : end)
    }

    /// Cuts each direction of each link with a probability of one half, for good.
    mutating func cutRandomLinks() {
        for source in nodes {
            for target in nodes where source != target && random.coin() {
                cluster.apply(.strike(.cut(.way(.some(source.index), .some(target.index)))))
            }
        }
    }

    /// Broadcasts `count` values, each at a random node.
    mutating func write(_ count: Int) {
        for _ in 0..<count {
            cluster.apply(.broadcast(at: nodes[random.integer(below: nodes.count)]))
        }
    }

    /// The scenario's size and faults, for the message of a failed test.
    var summary: String { "\(nodes.count) nodes, \(cluster.simulation.initialScenario.faults)" }

    /// True if no running node lacks a value of a running node that can send to it. By induction,
    /// that holds for all paths.
    func isConverged(over links: Links) -> Bool {
        let simulation = cluster.simulation
        let running = nodes.filter { !simulation.outages.isPausedOrDown($0) }
        let values = nodes.map { simulation.holdings.values(at: $0) }
        return running.allSatisfy { source in
            let peers =
                links == .ofTopology ? Array(simulation.links.neighbors(of: source)) : running
            return peers.allSatisfy { peer in
                simulation.outages.isPausedOrDown(peer)
                    || simulation.network.isCut(from: source, to: peer)
                    || (links == .twoWay && simulation.network.isCut(from: peer, to: source))
                    || values[source.index].subtracting(values[peer.index]).isEmpty
            }
        }
    }

    /// Runs the second phase. Returns the whole seconds until convergence; nil after `deadline`.
    mutating func secondsToConverge(within deadline: Int, over links: Links = .any) -> Int? {
        (0...deadline).first { seconds in
            cluster.run(until: .zero + Self.writingTime + .seconds(Int64(seconds)))
            return isConverged(over: links)
        }
    }
}
