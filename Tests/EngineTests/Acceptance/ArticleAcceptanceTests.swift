import Engine
import Testing

/// The article's claims, and the figures that the README gives for them.
struct ArticleAcceptanceTests {
    /// The stable latencies of a run in milliseconds, and its cost to one decimal place.
    private struct Figures: Equatable {
        let median: Int
        let maximum: Int
        let messagesPerOperation: Double
    }

    private func figures(of scenario: Scenario) throws -> Figures {
        let report = Experiment(scenario).run()
        #expect(report.isValid)

        let stable = Quantiles(sorted: report.workload.stableLatencies)
        let cost = try #require(report.traffic.messagesPerOperation)
        return Figures(
            median: Int(try #require(stable[0.5])), maximum: Int(try #require(stable[1])),
            messagesPerOperation: (cost * 10).rounded() / 10)
    }

    @Test func `Random gossip survives the partitions in which a flood loses values`() {
        let gossip = NamedScenario.blogFaultTolerant.scenario
        var flood = gossip
        flood.broadcastProtocol.antiEntropy = nil

        let seeds = gossip.seed..<gossip.seed + 100
        #expect(seeds.filter { !Experiment(gossip.seeded($0)).run().isValid } == [])
        #expect(seeds.contains { !Experiment(flood.seeded($0)).run().isValid })
    }

    @Test func `The grid has a median above 400 ms`() throws {
        let grid = try figures(of: NamedScenario.maelstromGrid.scenario)
        #expect(grid == Figures(median: 442, maximum: 802, messagesPerOperation: 29.2))
    }

    @Test func `The ring is cheap but slow`() throws {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.topology = .ring
        let ring = try figures(of: scenario)
        #expect(ring == Figures(median: 987, maximum: 1_210, messagesPerOperation: 13.5))
    }

    @Test func `The heap has a median below 400 ms`() throws {
        let heap = try figures(of: NamedScenario.blogHeap.scenario)
        #expect(heap == Figures(median: 378, maximum: 505, messagesPerOperation: 25.9))
    }

    @Test func `Batches cut the messages to 16 per operation`() throws {
        let batched = try figures(of: NamedScenario.blogHeapBatched.scenario)
        #expect(batched == Figures(median: 456, maximum: 637, messagesPerOperation: 15.9))
    }

    @Test func `The default node is faster and cheaper than the article's`() throws {
        let hub = try figures(of: NamedScenario.defaultNode.scenario)
        #expect(hub == Figures(median: 164, maximum: 277, messagesPerOperation: 3.9))
    }
}
