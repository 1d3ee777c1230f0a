import Testing

@testable import Engine

/// The state that each protocol reports of itself.
struct ProtocolStateTests {
    private func run(_ rule: DisseminationRule, on topology: ClusterTopology = .grid) -> WatchedRun
    {
        var scenario = Scenario()
        scenario.topology = topology
        scenario.broadcastProtocol.switchRule(rule)
        (scenario.workload.rate, scenario.workload.timeLimit) = (4, nil)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .milliseconds(2_050))
        return run
    }

    @Test(arguments: DisseminationRule.all)
    func snapshotsAndReportsHaveTheDeclaredMetrics(rule: DisseminationRule) {
        let run = run(rule)
        let values = run.snapshot(newest: 8).protocolMetrics
        #expect(values == run.report.protocolMetrics)
        #expect(values.entries.map(\.metric) == rule.metrics)
        #expect(run.report.protocolReport.progress?.goal == rule.traits.goal)
    }

    @Test(arguments: DisseminationRule.all)
    func aNodeHasAtMostOneMarkAndNoneWhileItIsDown(rule: DisseminationRule) {
        var run = run(rule)
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(NodeSet([NodeID(0)]))))))
        for marking in run.snapshot(newest: 8).protocolState.markings {
            let nodes = marking.groups.flatMap(\.nodes)
            #expect(nodes.count == NodeSet(nodes).count && !nodes.contains(NodeID(0)))
        }
        #expect(run.report(of: NodeID(0)) == nil && run.report(of: NodeID(1)) != nil)
    }

    @Test func aSwitchOfProtocolsReplacesTheState() {
        var run = run(.pushSum())
        run.apply(ClusterCommand.change(.broadcastProtocol(.flood())))
        #expect(run.snapshot(newest: 1).protocolState == ProtocolState())
        run.apply(ClusterCommand.change(.broadcastProtocol(.pushSum())))
        #expect(run.snapshot(newest: 1).protocolState.charts.map(\.samples) == [[], []])
    }

    @Test func aRumorMarksExactlyItsHolders() throws {
        let snapshot = run(.rumor()).snapshot(newest: 8)
        #expect(snapshot.recentValues.count > 1)
        for spread in snapshot.recentValues {
            let marking = try #require(snapshot.protocolState.marking(about: spread.value))
            #expect(NodeSet(marking.groups.flatMap(\.nodes)) == spread.holders)
        }
    }

    @Test func theLinksOfTheHubFollowAFailover() {
        var run = run(.hub, on: .star)
        #expect(run.report(of: NodeID(7))?.links == [NodeID(0)])
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(NodeSet([NodeID(0)]))))))
        run.run(until: .zero + .seconds(20))
        let links = run.report(of: NodeID(7))?.links
        #expect(links != [NodeID(0)] && links == run.snapshot(newest: 0).neighbors[7])
    }

    @Test func theEagerLinksOfPlumtreeBecomeASpanningTree() {
        var scenario = Scenario(nodeCount: 25, protocol: .plumtree())
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        var run = WatchedRun(scenario)
        for second: Int64 in 1...3 {
            run.apply(ClusterCommand.broadcast(at: NodeID(0)))
            run.run(until: .zero + .seconds(2 * second))
        }
        let links = (0..<25).map { run.report(of: NodeID($0))?.links ?? [] }
        let mutual = links.indices.flatMap { index in
            links[index].filter { links[$0.index].contains(NodeID(index)) }
        }
        #expect(mutual.count == 2 * 24)
    }

    @Test func aShareIsNoRepairAlthoughItsKindOnTheWireIs() {
        let messages = run(.pushSum()).snapshot(newest: 8).messages
        #expect(messages.contains { $0.role == .useful })
        for message in messages {
            #expect(message.content.purpose() == .computation && message.content.kind == .repair)
            #expect(message.role != .repair)
        }
    }

    @Test func aRuleIgnoresTheSettingsOfOtherRules() {
        var rule = DisseminationRule.rumor()
        (rule.graftTimeout, rule.runsFailureDetector, rule.rumorCounter) = (.seconds(1), true, nil)
        #expect(rule == .rumor())
        rule.rumorCounter = 5
        #expect(rule == .rumor(counter: 5))
    }
}
