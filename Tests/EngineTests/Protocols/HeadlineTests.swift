import TestSupport
import Testing

@testable import Engine

/// The result that each protocol reports, and the figures that the dashboard derives from a run.
struct HeadlineTests {
    private func quietRun(_ spreading: BroadcastProtocol, nodeCount: Int = 25) -> WatchedRun {
        var scenario = Scenario(nodeCount: nodeCount, protocol: spreading)
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        return WatchedRun(scenario)
    }

    private func spread(in run: inout WatchedRun, seconds: Int64) -> ProtocolState.Headline? {
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: run.now + .seconds(seconds))
        return run.snapshot(newest: 1).protocolState.headline
    }

    @Test func theResidueOfARumorStaysWhileTheNextOneSpreads() throws {
        var spreading = BroadcastProtocol.rumor()
        (spreading.rule.rumorCounter, spreading.gossipsWithNeighbors) = (1, false)
        var run = quietRun(spreading, nodeCount: 400)
        #expect(try #require(run.snapshot(newest: 1).protocolState.headline).number == nil)
        let headline = try #require(spread(in: &run, seconds: 20))
        let missing = 400 - run.spreads(of: 0..<1)[0].holderCount
        #expect(missing > 0 && headline.notes == ["\(missing) of 400 never heard it"])
        let percent = try #require(headline.number.flatMap { Double($0) })
        let expected = Double(missing) / 4
        #expect(abs(percent - expected) < 0.1)
        #expect(spread(in: &run, seconds: 1) == headline)
    }

    @Test func plumtreeFloodsOnceAndThenSendsNoRedundantCopy() {
        var run = quietRun(.plumtree())
        let numbers = (0..<3).map { _ in spread(in: &run, seconds: 3)?.number }
        #expect(numbers == ["32", "0", "0"])
    }

    @Test func theTimeToDetectionStaysAfterAllNodesAgree() throws {
        var spreading = BroadcastProtocol(.flood)
        spreading.switchRule(.memberlist())
        var run = quietRun(spreading, nodeCount: 9)
        run.run(until: .zero + .seconds(1))
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(NodeSet([NodeID(7)]))))))
        #expect(run.snapshot(newest: 1).protocolState.headline == nil)
        run.run(until: .zero + .seconds(30))
        let headline = try #require(run.snapshot(newest: 1).protocolState.headline)
        #expect(headline.heading == "time to detection of n7")
        run.run(until: .zero + .seconds(60))
        #expect(run.snapshot(newest: 1).protocolState.headline == headline)
    }

    @Test(arguments: 0..<25)
    func aFloodShowsItsHopsTimesTheLatency(origin: Int) throws {
        var run = WatchedRun(Scenario.idle.seeded(UInt64(origin)))
        run.apply(ClusterCommand.broadcast(at: NodeID(origin)))
        run.run(until: .zero + .seconds(2))
        let path = try #require(run.arrivals(of: ValueID(0)))
        let (row, column) = origin.quotientAndRemainder(dividingBy: 5)
        let hops: Int = max(row, 4 - row) + max(column, 4 - column)
        #expect(path.lastHopCount == hops && path.messageCount == 56)
        #expect(path.nominalDuration(in: run.scenario) == .milliseconds(100) * Int64(hops))
    }

    @Test func onlyJitterIsLeftOutOfATime() {
        var scenario = Scenario()
        #expect(scenario.timeWithoutJitter(.milliseconds(599)) == .milliseconds(600))
        #expect(scenario.timeWithoutJitter(.milliseconds(630)) == .milliseconds(630))
        #expect(scenario.timeWithoutJitter(.milliseconds(599), hops: 3) == .milliseconds(599))
        scenario.broadcastProtocol.batching = .every(.milliseconds(5), sendsEmpty: false)
        #expect(scenario.timeWithoutJitter(.milliseconds(605)) == .milliseconds(605))
    }

    @Test(.needsOptimizedEngine)
    func theCostOfAValueEndsAsThatOfTheReport() throws {
        var scenario = NamedScenario.blogHeapBatched.scenario
        scenario.workload.timeLimit = .seconds(4)
        var run = WatchedRun(scenario)
        run.run(until: .distantFuture)
        let final = try #require(run.snapshot(newest: 0).valueOnceSpread(.messagesPerValue))
        #expect(abs(try #require(run.report.traffic.messagesPerBroadcast) - final) < 0.01)
    }

    @Test func onlyMessagesWithAValueCountTowardsIt() throws {
        var run = quietRun(.antiEntropyOnly(AntiEntropy(.pull, every: .seconds(1), fanout: 1)))
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(1))
        let count = try #require(run.arrivals(of: ValueID(0))?.messageCount)
        #expect(count < 12 && run.report.traffic.serverSendCount >= 25)
    }
}
