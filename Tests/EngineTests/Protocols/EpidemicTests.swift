import Testing

@testable import Engine

/// Gossip among neighbours, the end of a run at convergence, and the mass of push-sum.
struct EpidemicTests {
    private func scenario(_ rule: DisseminationRule, on topology: ClusterTopology = .grid)
        -> Scenario
    {
        var scenario = NamedScenario.epidemic.scenario
        scenario.topology = topology
        scenario.broadcastProtocol.switchRule(rule)
        return scenario
    }

    @Test(arguments: [
        DisseminationRule.antiEntropyOnly, .infectAndDie(fanout: 2), .rumor(), .pushSum(),
    ])
    func gossipAmongNeighborsUsesOnlyLinks(rule: DisseminationRule) {
        var scenario = scenario(rule, on: .ring)
        scenario.workload.timeLimit = .seconds(5)
        var distances: [Int] = []
        _ = Experiment(scenario).run { _ in
            true
        } tracing: { event, _ in
            guard case .sent(let message) = event else { return }
            distances.append(abs(message.source.index - message.destination.index))
        }
        #expect(!distances.isEmpty && distances.allSatisfy { $0 == 1 || $0 == 24 })
    }

    @Test func aNodeNeverDrawsItselfOrAPeerTwice() {
        var random = RandomStream(seed: 1, purpose: .node)
        let neighbors = [3, 5, 7, 9].map { NodeID($0) }[...]
        for count in 1...5 {
            let peers = random.peers(count: count, of: NodeID(5), among: neighbors)
            #expect(Set(peers).count == min(count, 3) && !peers.contains(NodeID(5)))
        }
        #expect(random.peer(of: NodeID(3), among: neighbors.prefix(1)) == nil)
    }

    @Test func aRunEndsInTheRoundInWhichAllHaveTheValue() throws {
        let report = Experiment(scenario(.antiEntropyOnly)).run()
        let rounds = try #require(report.epidemic.rounds)
        #expect(report.epidemic.ending == .converged && report.isValid)
        #expect(report.duration.microseconds / 250_000 == Int64(rounds))
    }

    @Test func aRunThatDoesNotConvergeEndsAtItsLimit() {
        var scenario = scenario(.pushSum(), on: .line)
        scenario.workload.timeLimit = .seconds(5)
        let report = Experiment(scenario).run()
        #expect(report.epidemic.ending == .limit && report.epidemic.rounds == nil)
        #expect(report.duration == .seconds(5) && !report.isValid)
    }

    @Test func aRumorOnALineDiesOut() {
        let report = Experiment(scenario(.rumor(counter: 1), on: .line)).run()
        #expect(report.epidemic.ending == .diedOut && report.epidemic.reachedShare ?? 1 < 1)
    }

    @Test func theWatchedAndTheTracedRunAreTheSameRun() {
        for rule in [DisseminationRule.antiEntropyOnly, .rumor(), .pushSum()] {
            let experiment = Experiment(scenario(rule))
            var watched = WatchedRun(scenario(rule))
            watched.run(until: .distantFuture)
            let traced = experiment.run(while: { _ in true }, tracing: { _, _ in })
            #expect(watched.digest == experiment.run().digest && traced.digest == watched.digest)
        }
    }

    @Test func aLostShareShiftsTheResultToThePredictedLimit() throws {
        var scenario = scenario(.pushSum())
        scenario.network.loss = 0.01
        let cluster = Experiment(scenario).run(while: { _ in true }, tracing: nil)
        let monitored = cluster.simulation.monitoredCluster(cluster.nodes)
        let averaging = PushSumSnapshot(monitored, messages: monitored.messagesInFlight())
        #expect(cluster.report.epidemic.ending == .shifted && averaging.lostMass.weight > 0)
        let limit: Double = (325 - averaging.lostMass.sum) / (25 - averaging.lostMass.weight)
        let errors: [Double] = averaging.estimates.map { abs(($0 ?? 0) - limit) }
        #expect(errors.allSatisfy { $0 < 0.01 })
        #expect(abs(try #require(cluster.report.protocolMetrics["estimate"]) - limit) < 1e-6)
    }

    @Test func theShadesAreSymmetricAroundTheTrueMean() {
        let estimates: [Double] = [50, 80, 95, 99.5, 100.05, 100.5, 105, 120, 150]
        #expect(estimates.map { PushSumMonitor.shade(of: $0, mean: 100) } == Array(-4...4))
    }

    @Test func aBroadcastRaisesTheMeanByOne() throws {
        var scenario = scenario(.pushSum(), on: .total)
        scenario.workload.timeLimit = nil
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(1))
        run.apply(ClusterCommand.broadcast(at: NodeID(3)))
        run.run(until: .zero + .seconds(15))
        let report = run.report
        #expect(report.protocolMetrics["mean"] == 14 && report.epidemic.rounds != nil)
        #expect(report.protocolReport.jsonFields.contains(ProtocolField("lost-sum", .number(0))))
    }

    @Test(arguments: [
        [], [1, 0, 3], [1, -1, 3], [1, 1, Int.max], [1, 1, Int.min], [1, 1, 1, 1],
    ])
    func aMalformedShareIsIgnored(numbers: [Int]) {
        #expect(PushSumShare(ControlMessage("share", numbers: numbers)) == nil)
    }
}
