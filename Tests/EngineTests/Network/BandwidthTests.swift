import TestSupport
import Testing

@testable import Engine

/// Nodes and links that carry only so many bytes a second.
struct BandwidthTests {
    private static func arrivals(
        of byteCounts: [Int], node: Int? = nil, link: Int? = nil, to destinations: [Int]
    ) -> [Int64] {
        var model = NetworkModel()
        (model.nodeBandwidth, model.linkBandwidth) = (node, link)
        guard var pipes = BandwidthLimiter(model) else { return [] }
        return zip(byteCounts, destinations).map { bytes, destination in
            pipes.transmit(bytes, from: NodeID(0), to: NodeID(destination), at: .zero).total
                .microseconds
        }
    }

    @Test func `messages of a node leave one after the other`() {
        // 1,000 bytes take 8 ms at a megabit a second.
        let times = Self.arrivals(of: [1_000, 1_000, 500], node: 1_000_000, to: [1, 2, 1])
        #expect(times == [8_000, 16_000, 20_000])
    }

    @Test func `a link is shared only by its own messages`() {
        let times = Self.arrivals(of: [1_000, 1_000, 1_000], link: 1_000_000, to: [1, 2, 1])
        #expect(times == [8_000, 8_000, 16_000])
    }

    @Test func `the narrower of node and link decides`() {
        let times = Self.arrivals(
            of: [1_000, 1_000], node: 10_000_000, link: 1_000_000, to: [1, 1])
        #expect(times == [8_000, 16_000])
    }

    @Test func `an idle network has no memory of what it sent`() {
        var model = NetworkModel()
        model.nodeBandwidth = 1_000_000
        guard var pipes = BandwidthLimiter(model) else { Issue.record("there is a limit"); return }
        _ = pipes.transmit(1_000, from: NodeID(0), to: NodeID(1), at: .zero)
        let later = Instant.zero + .seconds(1)
        let transmission = pipes.transmit(1_000, from: NodeID(0), to: NodeID(1), at: later)
        #expect(transmission == Transmission(upload: .milliseconds(8)))
    }

    @Test func `an arrival has the times of its copy in the uplink`() throws {
        var scenario = Scenario.idle
        (scenario.nodeCount, scenario.topology, scenario.network.delivery) = (4, .total, .ideal)
        (scenario.workload.valueSize, scenario.network.nodeBandwidth) = (9_932, 8_000_000)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        let copies = run.uplink(of: NodeID(0)).copies
        let (starts, ends) = (copies.map(\.start), copies.map(\.end))
        try #require(copies.count == 3)
        #expect(starts[0] == .zero)
        #expect(starts[1...] == ends[..<2])
        run.run(until: .zero + .seconds(1))
        let arrivals = run.arrivals(of: ValueID(0))?.arrivals ?? []
        #expect(arrivals.dropFirst().map(\.transmission) == copies.map(\.transmission))
    }

    @Test func `a duplicate does not arrive before the upload has ended`() {
        func arrival(isDuplicated: Bool) -> Instant? {
            var scenario = Scenario.idle
            scenario.nodeCount = 2
            scenario.topology = .line
            scenario.network.delivery = .ideal
            scenario.workload.valueSize = 125_000
            scenario.network.nodeBandwidth = 1_000_000
            var run = WatchedRun(scenario)
            let link = LinkGroup.way(.some(0), .some(1))
            run.apply(ClusterCommand.strike(.duplication(link, share: isDuplicated ? 1 : 0)))
            run.apply(ClusterCommand.broadcast(at: NodeID(0)))
            run.run(until: .zero + .seconds(5))
            return run.arrivals(of: ValueID(0))?.arrivals.last?.at
        }

        #expect(arrival(isDuplicated: true) ?? .zero > .zero + .seconds(1))
        #expect(arrival(isDuplicated: true) == arrival(isDuplicated: false))
    }

    /// A flood of large values over a line of nodes takes the latency and the time for the bytes of
    /// every hop.
    @Test(arguments: [NetworkModel.Delivery.ideal, .maelstrom])
    func `large values take longer over narrow links`(delivery: NetworkModel.Delivery) {
        var scenario = Scenario.idle
        scenario.nodeCount = 5
        scenario.topology = .line
        scenario.network.delivery = delivery
        scenario.network.latency.meanMilliseconds = 10
        scenario.workload.valueSize = 100_000
        scenario.network.nodeBandwidth = 8_000_000
        var cluster = Simulator(scenario, sink: Measurements(nodeCount: 5))
        cluster.apply(.broadcast(at: NodeID(0)))
        cluster.run(until: .zero + .seconds(5))
        let latency = cluster.sink.ledger.latencies.first ?? .zero
        // Four hops of 10 ms and 100 ms, and the delays of Maelstrom's threads.
        #expect((.milliseconds(440)...TimeSpan.milliseconds(460)).contains(latency))
    }
}
