import Engine
import TestSupport
import Testing

/// The spread of a value that only a formerly isolated node holds at the heal: the share of runs in
/// which all nodes hold it 10 s later.
@Suite(.longTier)
struct AfterHealAcceptanceTests {
    struct Case: Sendable, CustomTestStringConvertible {
        let mode: AntiEntropy.Mode
        let seconds: Int64
        let fanout: Int
        let relays: Bool
        /// The expected share of runs in which every node holds the value.
        let share: Double

        var testDescription: String {
            "\(mode.rawValue) every \(seconds) s with \(fanout), \(relays ? "" : "not ")relayed"
        }

        var antiEntropy: AntiEntropy {
            var antiEntropy = AntiEntropy(mode, every: .seconds(seconds), fanout: fanout)
            antiEntropy.relays = relays
            return antiEntropy
        }
    }

    static let cases: [Case] = [
        Case(mode: .push, seconds: 2, fanout: 2, relays: false, share: 0.96),
        Case(mode: .push, seconds: 5, fanout: 5, relays: false, share: 0.88),
        Case(mode: .push, seconds: 2, fanout: 2, relays: true, share: 1),
        Case(mode: .push, seconds: 5, fanout: 5, relays: true, share: 1),
        Case(mode: .pushPull, seconds: 2, fanout: 2, relays: false, share: 1),
        Case(mode: .pushPull, seconds: 5, fanout: 5, relays: false, share: 1),
        Case(mode: .pushPullDigest, seconds: 2, fanout: 2, relays: false, share: 1),
        Case(mode: .pushPullDigest, seconds: 5, fanout: 5, relays: false, share: 1),
    ]

    @Test(arguments: cases)
    func tenSecondsAfterAHealAFormerlyIsolatedNodesValueHasReachedAll(expected: Case) {
        let isRare = expected.share < 1
        let runCount = LongTests.areWanted ? (isRare ? 10_000 : 1_000) : (isRare ? 100 : 20)
        let complete = (1...runCount).count { seed in
            Self.reachesAll(expected.antiEntropy, seed: UInt64(seed))
        }
        let share = Double(complete) / Double(runCount)
        let error = (expected.share * (1 - expected.share) / Double(runCount)).squareRoot()
        // With relaying, the first push starts a flood, which is always in time. The other shares
        // are known to 1 %.
        let bound = expected.relays ? 0 : 0.01 + 4 * error
        #expect(
            abs(share - expected.share) <= bound,
            "\(share) of \(runCount) runs, expected \(expected.share), standard error \(error)")
    }

    /// Returns true if a value accepted by an isolated node is at every node 10 s after the heal.
    private static func reachesAll(_ antiEntropy: AntiEntropy, seed: UInt64) -> Bool {
        var scenario = Scenario.idle
        scenario.network.delivery = .ideal
        scenario.broadcastProtocol.antiEntropy = antiEntropy
        scenario.seed = seed
        var simulator = Simulator(scenario, sink: Learners())
        simulator.apply(.partition(.one))
        let links = simulator.blockedLinks
        let isolated = (0..<25).first { node in
            (0..<25).allSatisfy { $0 == node || links.contains(from: NodeID(node), to: NodeID($0)) }
        }
        simulator.apply(.broadcast(at: NodeID(isolated ?? 0)))
        let heal = Instant(microseconds: 500_000)
        simulator.run(until: heal)
        precondition(simulator.sink.instants.count == 1, "the value left an isolated node")
        simulator.apply(.heal)
        let run = SpreadRun(&simulator, since: heal, limit: .seconds(10))
        return run.learnedAfter.count == scenario.nodeCount
    }
}
