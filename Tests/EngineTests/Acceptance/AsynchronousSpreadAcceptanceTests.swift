import Engine
import TestSupport
import Testing

/// Spread over the complete graph of 25 nodes at random times, compared with exact expectations
/// within 4 standard errors.
@Suite(.longTier)
struct AsynchronousSpreadAcceptanceTests {
    private static let nodeCount = 25

    /// With exponential latencies of mean L, a node learns the value after H(24)/24 L on average,
    /// where H(24) is 1 + 1/2 + … + 1/24.
    ///
    /// While k nodes hold the value, the next one learns it at rate k(n-k)/L. The j-th such gap
    /// delays n-j of the n-1 others, so the mean over them has variance (L/(n-1))² times the sum of
    /// 1/j².
    @Test func floodOnTheCompleteGraphReachesATypicalNodeInAHarmonicShareOfTheLatency() {
        // So long that rounding down to whole milliseconds does not matter.
        let mean = 100_000
        var scenario = Scenario.idle
        scenario.topology = .total
        scenario.network.delivery = .ideal
        scenario.network.latency = LatencyModel(meanMilliseconds: mean, distribution: .exponential)
        let others = Double(Self.nodeCount - 1)
        let sample = Sample(
            values: (1...UInt64(LongTests.areWanted ? 2_000 : 100)).map { seed in
                scenario.seed = seed
                let delays = SpreadRun(scenario).learnedAfter.map(\.inMilliseconds)
                return delays.reduce(0, +) / others / Double(mean)
            })
        let harmonic = (1..<Self.nodeCount).reduce(0) { $0 + 1 / Double($1) }
        let squares = (1..<Self.nodeCount).reduce(0) { $0 + 1 / Double($1 * $1) }
        #expect(abs(harmonic / others - 0.1573) < 0.000_05)
        sample.expectMean(harmonic / others, variance: squares / (others * others))
    }

    /// The mean and the standard deviation of the time until all nodes hold the value, in
    /// intervals. Pull equals push by symmetry, and digests spread values as fast as push-pull.
    static let expectations: [(AntiEntropy.Mode, mean: Double, deviation: Double)] = [
        (.push, 7.2498, 1.874), (.pull, 7.2498, 1.874),
        (.pushPull, 3.6249, 0.937), (.pushPullDigest, 3.6249, 0.937),
    ]

    /// While k nodes hold the value, the next learns at rate k(n-k)/(n-1) in each direction: the
    /// time until all hold it is a sum of independent exponential gaps, whose fourth cumulants are
    /// 6 times the fourth powers of their means.
    ///
    /// ClusterTopology, batches, relaying and Maelstrom's network make no difference, because
    /// nothing is disseminated and an exchange covers all values held.
    @Test(arguments: expectations)
    func withPoissonClocksAllAreInformedAfterTheSumOfExponentialGaps(
        mode: AntiEntropy.Mode, mean: Double, deviation: Double
    ) {
        let directions = mode == .push || mode == .pull ? 1.0 : 2.0
        let gaps = (1..<Self.nodeCount).map {
            Double(Self.nodeCount - 1) / Double($0 * (Self.nodeCount - $0)) / directions
        }
        let expected = gaps.reduce(0, +)
        let variance = gaps.reduce(0) { $0 + $1 * $1 }
        #expect(abs(expected - mean) < 0.000_05)
        #expect(abs(variance.squareRoot() - deviation) < 0.000_6)

        var antiEntropy = AntiEntropy(mode, every: .seconds(1), fanout: 1)
        antiEntropy.clock = .poisson
        let runCount: UInt64 = LongTests.areWanted ? 10_000 : 150
        let sample = Sample(
            values: (1...runCount).map { seed in
                var scenario = SpreadRun.scenario(
                    latency: 0, antiEntropy: antiEntropy, seed: seed)
                if seed.isMultiple(of: 2) {
                    scenario.topology = .total
                    scenario.network.delivery = .maelstrom
                    scenario.broadcastProtocol.batching = .every(.seconds(1), sendsEmpty: true)
                    scenario.broadcastProtocol.antiEntropy?.relays = seed.isMultiple(of: 4)
                }
                return SpreadRun(scenario).learnedAfter.last?.inSeconds ?? .infinity
            })
        sample.expectMean(expected, variance: variance)
        let fourthCumulant = gaps.reduce(0) { $0 + 6 * $1 * $1 * $1 * $1 }
        let error =
            (fourthCumulant / Double(runCount)
            + 2 * variance * variance / Double(runCount - 1)).squareRoot()
        #expect(
            abs(sample.variance - variance) < 4 * error,
            "variance \(sample.variance) of \(runCount) runs, expected \(variance), standard error \(error)"
        )
    }
    /// The k-th node to learn the value learns it from each of the k-1 before it with equal
    /// probability, so it is H(k-1) hops away on average. Shorter ways make that up to a tenth
    /// less.
    ///
    /// A pull that is under way when its receiver learns the value brings it along, so it takes one
    /// latency like a push. An exchange of digests takes one in one direction and three in the
    /// other.
    @Test(arguments: [
        (AntiEntropy.Mode.push, 100, 1.0), (.pull, 100, 1), (.pushPull, 100, 1),
        (.pushPullDigest, 50, 2),
    ])
    func theLatencyDelaysTheLastNodeByAsManyHopsAsItIsAway(
        mode: AntiEntropy.Mode, latency: Int, latenciesPerHop: Double
    ) {
        var antiEntropy = AntiEntropy(mode, every: .seconds(1), fanout: 1)
        antiEntropy.clock = .poisson
        // With the same seed the clocks ring at the same times, whatever the latency.
        let delays = (1...UInt64(LongTests.areWanted ? 3_000 : 100)).map { seed in
            let ends = [latency, 0].map { latency in
                Self.end(
                    of: SpreadRun.scenario(latency: latency, antiEntropy: antiEntropy, seed: seed))
            }
            return ends[0] - ends[1]
        }
        let hops = (1..<Self.nodeCount).reduce(0) { $0 + 1 / Double($1) }
        let expected = hops * latenciesPerHop * Double(latency) / 1_000
        let sample = Sample(values: delays)
        sample.expectMean(in: 0.9 * expected...expected, variance: sample.variance)
    }

    /// Returns the time until all nodes know a value that is broadcast after a second, when all
    /// clocks are running.
    private static func end(of scenario: Scenario) -> Double {
        let start = Instant.zero + .seconds(1)
        var simulator = Simulator(scenario, sink: Learners())
        simulator.run(until: start)
        simulator.apply(.broadcast(at: NodeID(0)))
        let run = SpreadRun(&simulator, since: start, limit: .seconds(1_000))
        return run.learnedAfter.last?.inSeconds ?? .infinity
    }
}
