import Engine
import TestSupport
import Testing

/// Topologies beyond the released cases of `ClusterTopology`, and changes to them.
struct ClusterTopologyTests {
    @Test func chordsReachAllNodesInTheFewestHops() {
        #expect(ClusterTopology.chords.diameter(nodeCount: 25) == 3)
        for nodeCount in 2...120 {
            let lists = ClusterTopology.chords.neighbors(nodeCount: nodeCount).map {
                $0.map(\.index)
            }
            #expect(lists.allSatisfy { $0.count <= 4 && $0 == $0.sorted() })
            for (node, list) in lists.enumerated() {
                #expect(!list.contains(node) && list.allSatisfy { lists[$0].contains(node) })
            }
            // Within k hops, four links reach 1 + 4 + 8 + … + 4k nodes at most.
            let steps = (0...).first { 2 * $0 * ($0 + 1) + 1 >= nodeCount }
            #expect(Graph.diameter(lists) == steps, "\(nodeCount) nodes")
        }
    }

    @Test func aScenarioHasTheTopologyThatWasSetLast() {
        var scenario = Scenario()
        scenario.topology = .chords
        #expect(scenario.topology == .chords)
        scenario.topology = .heap
        #expect(scenario.topology == .heap)
        scenario.topology = .ring
        #expect(scenario.topology == .ring)
    }

    @Test func aNewProtocolLeavesTheTopologyAlone() {
        var scenario = Scenario()
        scenario.topology = .chords
        ScenarioChange.broadcastProtocol(BroadcastProtocol(.hub)).apply(to: &scenario)
        #expect(scenario.topology == .chords)
        ScenarioChange.topology(.chords).apply(to: &scenario)
        #expect(scenario.broadcastProtocol == BroadcastProtocol(.hub))
    }

    @Test func aRunningClusterChangesToAnyTopology() throws {
        let topologies = [ClusterTopology.chords, .grid, .line, .chords, .total]
        var present = Scenario()
        for topology in topologies {
            var next = present
            next.topology = topology
            let changes = try #require(next.changes(from: present))
            #expect(changes.map(\.topology) == [topology])
            for change in changes { change.apply(to: &present) }
            #expect(present == next)
            ScenarioChange.topology(next.topology).apply(to: &present)
            #expect(present == next)
        }
    }

    @Test func valuesTakeTheLinksOfANewTopology() {
        var scenario = Scenario()
        scenario.network.delivery = .ideal
        scenario.workload.timeLimit = .seconds(2)
        let longest = [ClusterTopology.grid, .chords].map { topology in
            scenario.topology = topology
            return Experiment(scenario).run().propagation.latencies.entries.last?.value
        }
        #expect(longest == [.milliseconds(800), .milliseconds(300)])
    }
}
