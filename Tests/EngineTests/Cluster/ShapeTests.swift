import Engine
import TestSupport
import Testing

/// Shapes beyond the released cases of `Topology`, and the way they take through a scenario.
struct ShapeTests {
    @Test func chordsReachAllNodesInTheFewestSteps() {
        #expect(Shape.chords.diameter(nodeCount: 25) == 3)
        for nodeCount in 2...120 {
            let lists = Shape.chords.neighbors(nodeCount: nodeCount).map { $0.map(\.index) }
            #expect(lists.allSatisfy { $0.count <= 4 && $0 == $0.sorted() })
            for (node, list) in lists.enumerated() {
                #expect(!list.contains(node) && list.allSatisfy { lists[$0].contains(node) })
            }
            // Within k steps, four links reach 1 + 4 + 8 + … + 4k nodes at most.
            let steps = (0...).first { 2 * $0 * ($0 + 1) + 1 >= nodeCount }
            #expect(Graph.diameter(lists) == steps, "\(nodeCount) nodes")
        }
    }

    @Test func aScenarioHasTheShapeThatWasSetLast() {
        var scenario = Scenario()
        scenario.shape = .chords
        #expect(scenario.shape == .chords)
        scenario.topology = .heap
        #expect(scenario.shape == .heap)
        scenario.shape = .ring
        #expect(scenario.topology == .ring)
    }

    @Test func aNewProtocolLeavesTheShapeAlone() {
        var scenario = Scenario()
        scenario.shape = .chords
        ScenarioChange.broadcastProtocol(BroadcastProtocol(.hub)).apply(to: &scenario)
        #expect(scenario.shape == .chords)
        ScenarioChange.shape(.chords).apply(to: &scenario)
        #expect(scenario.broadcastProtocol == BroadcastProtocol(.hub))
    }

    @Test func aRunningClusterChangesToAnyShape() throws {
        let shapes = [Shape.chords, .grid, .line, .chords, .total]
        var present = Scenario()
        for shape in shapes {
            var next = present
            next.shape = shape
            let changes = try #require(next.changes(from: present))
            #expect(changes.map(\.shape) == [shape])
            for change in changes { change.apply(to: &present) }
            #expect(present == next)
            ScenarioChange.shape(next.shape).apply(to: &present)
            #expect(present == next)
        }
    }

    @Test func valuesTakeTheLinksOfANewShape() {
        var scenario = Scenario()
        scenario.network.delivery = .ideal
        scenario.workload.timeLimit = .seconds(2)
        let longest = [Shape.grid, .chords].map { shape in
            scenario.shape = shape
            return Experiment(scenario).run().propagation.latencies.entries.last?.value
        }
        #expect(longest == [.milliseconds(800), .milliseconds(300)])
    }
}
