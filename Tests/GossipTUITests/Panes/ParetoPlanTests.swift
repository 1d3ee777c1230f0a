import Engine
import TestSupport
import Testing

@testable import GossipTUI

/// The combinations that a search compares.
@Suite struct ParetoPlanTests {
    /// Returns a cluster that is not the challenge's, with one of all ways to spread values.
    private static func scenario(_ rule: String, nodeCount: Int = 60) -> Scenario {
        var scenario = Scenario()
        scenario.nodeCount = nodeCount
        scenario.network.latency.meanMilliseconds = 5
        scenario.network.loss = 0.01
        scenario.workload.rate = 20
        for known in DisseminationRule.all where known.name == rule {
            scenario.broadcastProtocol.switchRule(known)
        }
        if !scenario.broadcastProtocol.hasFullLossRepair {
            scenario.broadcastProtocol.antiEntropy = .push(
                every: .seconds(5), fanout: 1, relays: true)
        }
        return scenario
    }

    @Test(.needsOptimizedEngine, arguments: DisseminationRule.all.map(\.name), [2, 60, 1_000])
    func `Combinations differ only in settings of the protocol`(rule: String, nodeCount: Int) {
        let scenario = Self.scenario(rule, nodeCount: nodeCount)
        let plan = ParetoPlan(for: scenario)
        #expect((2...121).contains(plan.scenarios.count), "\(plan.scenarios.count)")
        #expect(plan.scenarios[0].broadcastProtocol == scenario.broadcastProtocol)
        #expect(Set(plan.scenarios).count == plan.scenarios.count)
        let names = plan.scenarios.map(plan.name)
        #expect(Set(names).count == names.count)
        #expect(Set(plan.scenarios.map(plan.label)).count == names.count)
        for combination in plan.scenarios {
            #expect(combination.nodeCount == nodeCount && combination.network == scenario.network)
            #expect(combination.workload.rate == 20 && combination.workload.timeLimit != nil)
            #expect(combination.broadcastProtocol.rule.name == rule)
            // A user who has chosen it is still asking the same question.
            #expect(plan.appliesTo(combination), "\(plan.name(of: combination))")
        }
    }

    @Test func `A user of memberlist reads the names of its own settings`() throws {
        let lan = try #require(NamedScenario.named("memberlist-lan"))
        let plan = ParetoPlan(for: lan)
        let own = plan.scenarios[0]
        #expect(
            plan.name(of: own) == "gossip_interval 200ms, gossip_nodes 3, retransmit_mult 4")
        #expect(plan.label(of: own) == "200ms, 3 nodes, x4")
    }

    @Test func `Another cluster, load or protocol is another question`() {
        let scenario = Self.scenario("flood")
        let plan = ParetoPlan(for: scenario)
        for change in [
            { $0.nodeCount = 61 }, { $0.network.loss = 0.02 }, { $0.workload.rate = 21 },
            { $0.network.latency.meanMilliseconds = 6 }, { $0.network.nodeBandwidth = 1_000_000 },
            { $0.broadcastProtocol.antiEntropy = nil }, { $0.broadcastProtocol.rule = .hub },
        ] as [(inout Scenario) -> Void] {
            var other = scenario
            change(&other)
            #expect(!plan.appliesTo(other))
        }
        var faulty = scenario
        faulty.nemesis.families = [.kill]
        faulty.seed = 7
        #expect(plan.appliesTo(faulty))
    }

    @Test func `The challenge's combinations are for its cluster alone`() throws {
        #expect(ParetoPlan(for: Scenario()).isForChallenge)
        #expect(ParetoPlan.challenge.appliesTo(NamedScenario.blogHeap.scenario))
        var lossy = Scenario()
        lossy.network.loss = 0.1
        let wan = try #require(NamedScenario.named("memberlist-wan"))
        for scenario in [lossy, wan, Self.scenario("flood")] {
            #expect(!ParetoPlan(for: scenario).isForChallenge)
            #expect(!ParetoPlan.challenge.appliesTo(scenario))
        }
    }

    @Test func `Where nothing can be measured in seconds, there is a reason`() {
        var scenario = Scenario()
        #expect(ParetoPlan.obstacle(for: scenario) == nil)
        scenario.nodeCount = 5_000
        #expect(ParetoPlan.obstacle(for: scenario)?.contains("more than 1,000 nodes") == true)
        scenario.nodeCount = 1
        #expect(ParetoPlan.obstacle(for: scenario) != nil)
        scenario = Scenario()
        scenario.workload.rate = 0
        #expect(ParetoPlan.obstacle(for: scenario)?.contains("request") == true)
    }
}
