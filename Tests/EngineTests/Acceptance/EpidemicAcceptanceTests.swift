import Engine
import TestSupport
import Testing

/// The preset `epidemic` against an independent model of synchronous rounds, and against table 1 of
/// Demers et al., within four standard errors of the difference and the tables' rounding.
@Suite(.longTier)
struct EpidemicAcceptanceTests {
    /// A row of the model's table: means of 200 runs, and of 20 for push-sum.
    struct Row: Sendable, CustomTestStringConvertible {
        let topology: String
        let nodeCount: Int
        /// The rounds of push, pull and push-pull.
        let rounds: [Double]
        /// The rounds of push-sum; nil if the model has none.
        let pushSum: Double?

        var testDescription: String { "\(topology) of \(nodeCount)" }
    }

    static let rows = [
        Row(topology: "complete", nodeCount: 100, rounds: [12.4, 9.7, 6.5], pushSum: 24),
        Row(topology: "complete", nodeCount: 1_000, rounds: [18.1, 13.9, 9.2], pushSum: 26),
        Row(topology: "hypercube", nodeCount: 64, rounds: [12.9, 11.5, 7.6], pushSum: 45),
        Row(topology: "grid3d", nodeCount: 125, rounds: [20.2, 18.4, 12.5], pushSum: 168),
        Row(topology: "torus", nodeCount: 100, rounds: [19.5, 18.3, 12.4], pushSum: 147),
        Row(topology: "grid", nodeCount: 100, rounds: [27.1, 26.4, 17.8], pushSum: 485),
        Row(topology: "ring", nodeCount: 100, rounds: [99, 98, 66], pushSum: 6_500),
        Row(topology: "line", nodeCount: 100, rounds: [150, 153, 100], pushSum: 27_000),
        Row(topology: "star", nodeCount: 100, rounds: [507, 100, 2], pushSum: nil),
    ]

    private func scenario(_ topology: String, nodeCount: Int) throws -> Scenario {
        var scenario = NamedScenario.epidemic.scenario
        scenario.nodeCount = nodeCount
        // Choosing among all nodes is the complete graph, without the cost of its links.
        scenario.broadcastProtocol.gossipsWithNeighbors = topology != "complete"
        if topology != "complete" {
            scenario.topology = try #require(ClusterTopology.named(topology))
        }
        return scenario
    }

    private func reports(of scenario: Scenario, count: Int) -> [RunReport] {
        (1...UInt64(count)).map { Experiment(scenario.seeded($0)).run() }
    }

    /// Expects the mean of `values` at `expected`, itself the mean of `modelRuns` runs.
    private func expect(
        _ values: [Double], at expected: Double, modelRuns: Double, rounding: Double
    ) {
        let sample = Sample(values: values)
        sample.expectMean(
            in: expected - rounding...expected + rounding,
            variance: sample.variance * (1 + Double(values.count) / modelRuns))
    }

    @Test(arguments: rows)
    func pushPullAndBothNeedTheRoundsOfTheModel(row: Row) throws {
        var scenario = try scenario(row.topology, nodeCount: row.nodeCount)
        let isCostly = row.nodeCount > 200 || row.rounds[0] > 50
        let count = LongTests.areWanted ? (isCostly ? 100 : 200) : (isCostly ? 8 : 20)
        for (mode, expected) in zip([AntiEntropy.Mode.push, .pull, .pushPull], row.rounds) {
            scenario.broadcastProtocol.antiEntropy?.mode = mode
            let rounds = reports(of: scenario, count: count).compactMap(\.epidemic.rounds)
            #expect(rounds.count == count)
            expect(rounds, at: expected, modelRuns: 200, rounding: expected > 50 ? 0.5 : 0.05)
        }
    }

    @Test(arguments: rows)
    func pushSumNeedsTheRoundsOfTheModel(row: Row) throws {
        guard let expected = row.pushSum, LongTests.areWanted || expected < 200 else { return }
        var scenario = try scenario(row.topology, nodeCount: row.nodeCount)
        scenario.broadcastProtocol.switchRule(.pushSum())
        let isSlow = expected > 1_000
        let runs = reports(of: scenario, count: isSlow ? 3 : LongTests.areWanted ? 20 : 6)
        let conserved = ["lost-sum", "lost-weight"].map { ProtocolField($0, .number(0)) }
        #expect(runs.allSatisfy { $0.isValid && $0.protocolReport.jsonFields.contains(conserved) })
        // The model gives two digits for the line and the ring.
        let rounding = expected > 10_000 ? 500 : isSlow ? 50 : 0.5
        expect(
            runs.compactMap(\.epidemic.rounds), at: expected, modelRuns: isSlow ? 3 : 20,
            rounding: rounding)
    }

    @Test(arguments: [
        (1, 0.174, 1.75), (2, 0.037, 3.30), (3, 0.011, 4.54), (4, 0.0037, 5.63), (5, 0.0012, 6.68),
    ])
    func aRumorHasTheResidueAndTheTrafficOfDemersTable(
        counter: Int, residue: Double, traffic: Double
    ) throws {
        var scenario = try scenario("complete", nodeCount: 1_000)
        scenario.broadcastProtocol.switchRule(.rumor(counter: counter))
        let runs = reports(of: scenario, count: LongTests.areWanted ? 200 : 8)
        let residues = runs.compactMap(\.epidemic.reachedShare).map { 1 - $0 }
        expect(residues, at: residue, modelRuns: 200, rounding: residue > 0.01 ? 0.0005 : 0.00005)
        let pushes = runs.map { Double($0.traffic.serverSendCount - $0.traffic.repairSendCount) }
        expect(pushes.map { $0 / 1_000 }, at: traffic, modelRuns: 200, rounding: 0.005)
    }

    /// Without strict rounds, a reply has the values that arrived earlier in the same round.
    @Test func repliesFromTheCurrentStateSaveRounds() throws {
        var scenario = try scenario("complete", nodeCount: 1_000)
        scenario.broadcastProtocol.antiEntropy?.mode = .pushPull
        scenario.broadcastProtocol.antiEntropy?.hasStrictRounds = false
        let rounds = reports(of: scenario, count: 8).compactMap(\.epidemic.rounds)
        #expect(Sample(values: rounds).mean < 8.7)
    }
}
