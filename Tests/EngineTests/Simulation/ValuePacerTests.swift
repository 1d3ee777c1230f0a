import TestSupport
import Testing

@testable import Engine

/// Clients that send one value at a time.
struct ValuePacerTests {
    private static func scenario(_ change: (inout Scenario) -> Void = { _ in }) -> Scenario {
        var scenario = Scenario()
        scenario.workload.pauseAfterSpread = .milliseconds(250)
        scenario.workload.timeLimit = nil
        change(&scenario)
        return scenario
    }

    /// Returns the arrivals of all values within `time`.
    private func arrivals(
        _ scenario: Scenario, in time: TimeSpan, _ commands: [ClusterCommand] = []
    ) -> [ValueArrivals] {
        var run = WatchedRun(scenario)
        for command in commands { run.apply(command) }
        run.run(until: .zero + time)
        return (0..<run.snapshot(newest: 0).valueCount).compactMap { run.arrivals(of: ValueID($0)) }
    }

    @Test(
        .needsOptimizedEngine, arguments: [NetworkModel.Delivery.ideal, .maelstrom],
        ClusterTopology.all)
    func aValueComesWhenTheLastOneHasRested(
        delivery: NetworkModel.Delivery, topology: ClusterTopology
    ) {
        let scenario = Self.scenario {
            $0.network.delivery = delivery
            $0.topology = topology
        }
        let values = arrivals(scenario, in: .seconds(20))
        #expect(values.count > 8 && Set(values.map(\.origin)).count > 5)
        for (value, next) in zip(values, values.dropFirst()) {
            #expect(value.arrivals.count == 25)
            let rest = next.acceptedAt - value.arrivals[24].at
            #expect(rest >= .milliseconds(250) && rest < .milliseconds(255))
        }
    }

    @Test func valuesAtAnIntervalFollowTheWarmUp() {
        let scenario = Self.scenario {
            ($0.workload.pauseAfterSpread, $0.workload.valueInterval) = (nil, .milliseconds(300))
            ($0.workload.warmUp, $0.network.delivery) = (.seconds(2), .ideal)
            $0.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: false)
        }
        let times = arrivals(scenario, in: .seconds(3)).map(\.acceptedAt.sinceStart.inMilliseconds)
        #expect(times == [2_000, 2_300, 2_600, 2_900])
    }

    @Test(arguments: [nil, TimeSpan.milliseconds(250)])
    func nothingIsSentDuringTheWarmUp(rest: TimeSpan?) {
        let scenario = Self.scenario {
            ($0.workload.pauseAfterSpread, $0.workload.warmUp) = (rest, .seconds(2))
        }
        #expect(arrivals(scenario, in: .milliseconds(1_999)).isEmpty)
        #expect(!arrivals(scenario, in: .milliseconds(2_200)).isEmpty)
    }

    @Test func aValueThatACutStopsIsGivenUp() {
        let cut = LinkGroup(
            from: .nodes(NodeSet((0..<10).map(NodeID.init))),
            to: .nodes(NodeSet((10..<25).map(NodeID.init))), isMutual: true)
        let values = arrivals(Self.scenario(), in: .seconds(20), [.strike(.cut(cut))])
        #expect(values.count > 7)
        for (value, next) in zip(values, values.dropFirst()) {
            let last = value.arrivals[value.arrivals.count - 1].at
            #expect([10, 15].contains(value.arrivals.count))
            #expect(next.acceptedAt - last >= .milliseconds(1_500))
        }
    }

    @Test func nobodyIsAskedWhileNoNodeRuns() {
        var run = WatchedRun(Self.scenario())
        run.apply(.strike(.pause(.nodes(.everyone))))
        run.run(until: .zero + .seconds(10))
        #expect(run.snapshot(newest: 0).valueCount == 0)
        for node in 0..<25 { run.apply(.resume(NodeID(node))) }
        run.run(until: .zero + .seconds(20))
        #expect(run.snapshot(newest: 0).valueCount > 5)
    }

    @Test func theUsersValueTakesItsTurn() {
        var run = WatchedRun(Self.scenario())
        run.run(until: .zero + .milliseconds(500))
        run.apply(.broadcast(at: NodeID(0)))
        run.run(until: .zero + .milliseconds(1_290))
        #expect(run.snapshot(newest: 0).valueCount == 2)
    }

    @Test func severalValuesWaitForABatch() {
        let scenario = Self.scenario {
            $0.broadcastProtocol.batching = .every(.milliseconds(200), sendsEmpty: false)
        }
        var run = WatchedRun(scenario)
        var mostWaiting = 0
        for step in 1...300 {
            run.run(until: .zero + .milliseconds(Int64(step) * 10))
            mostWaiting = max(mostWaiting, run.snapshot(newest: 0).queuedValueCounts.max() ?? 0)
        }
        #expect(mostWaiting >= 4)
        let values = arrivals(scenario, in: .seconds(20))
        #expect(Set(values.prefix(8).map(\.origin)).count == 1)
    }

    @Test func aRateBringsRandomTimesBack() {
        var run = WatchedRun(Self.scenario())
        run.apply(.change(.rate(50)))
        run.run(until: .zero + .seconds(10))
        #expect(run.currentScenario.workload.pauseAfterSpread == nil)
        #expect(run.snapshot(newest: 0).statistics.traffic.readCount > 100)
    }

    @Test func silentClientsBeginWithOneValueAtATime() {
        var run = WatchedRun(Self.scenario { $0.workload.rate = 0 })
        run.run(until: .zero + .seconds(10))
        run.apply(.broadcast(at: NodeID(12)))
        run.run(until: .zero + .seconds(20))
        #expect(run.snapshot(newest: 0).valueCount == 1)
        run.apply(.change(.rate(2)))
        run.run(until: .zero + .seconds(30))
        let values = (1..<run.snapshot(newest: 0).valueCount)
            .compactMap { run.arrivals(of: ValueID($0)) }
        #expect(values.count > 5 && values[0].acceptedAt >= .zero + .milliseconds(20_250))
        for (value, next) in zip(values, values.dropFirst()) {
            #expect(value.arrivals.count == 25 && next.acceptedAt > value.arrivals[24].at)
        }
        run.apply(.change(.rate(50)))
        #expect(run.currentScenario.workload.pauseAfterSpread == nil)
    }

    @Test func itIsTheSameRunWhoeverLooksOn() {
        let scenario = Self.scenario { $0.workload.timeLimit = .seconds(20) }
        var watched = WatchedRun(scenario)
        watched.run(until: .distantFuture)
        #expect(Experiment(scenario).run().digest == watched.digest)
    }
}

struct ValueCostTests {
    /// A flood over a grid takes two messages for each of 40 links, but none back to the sender.
    @Test(
        .needsOptimizedEngine,
        arguments: [(ClusterTopology.grid, 56.0), (.tree4, 24), (.total, 576)])
    func aFloodCostsWhatItsLinksSay(topology: ClusterTopology, count: Double) {
        var scenario = Scenario()
        scenario.topology = topology
        var run = WatchedRun(scenario)
        #expect(run.snapshot(newest: 0).statistics.valueCost == nil)
        for second: Int64 in 2...10 {
            run.run(until: .zero + .seconds(second))
            #expect(
                run.snapshot(newest: 0).statistics.valueCost
                    == ValueCost(messageCount: count, usefulCount: 24)
            )
        }
    }

    @Test func antiEntropyIsPartOfTheCost() throws {
        var scenario = Scenario()
        (scenario.workload.pauseAfterSpread, scenario.workload.timeLimit) = (
            .milliseconds(250), .seconds(10)
        )
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 5, relays: true)
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(10))
        let cost = try #require(run.snapshot(newest: 0).statistics.valueCost)
        // 125 exchanges a second, and a value about every second.
        #expect((150..<190).contains(cost.messageCount) && cost.usefulCount == 24)
        run.run(until: .distantFuture)
        #expect(
            run.snapshot(newest: 0)[.messagesPerValue] == run.report.traffic.messagesPerBroadcast)
    }

    @Test(.needsOptimizedEngine)
    func batchesShareTheirMessages() throws {
        var scenario = Scenario()
        scenario.broadcastProtocol.batching = .every(.milliseconds(100), sendsEmpty: false)
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(20))
        let cost = try #require(run.snapshot(newest: 0).statistics.valueCost)
        #expect(cost.messageCount < 25 && cost.usefulCount < cost.messageCount)
    }

    @Test func gossipAloneCostsAllItsMessages() throws {
        var scenario = Scenario()
        scenario.workload.rate = 10
        scenario.broadcastProtocol = BroadcastProtocol(
            .antiEntropyOnly, antiEntropy: .push(every: .seconds(1), fanout: 2, relays: true))
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(20))
        // 50 messages a second, for about 5 values.
        let cost = try #require(run.snapshot(newest: 0).statistics.valueCost)
        #expect((8..<14).contains(cost.messageCount))
    }
}
