import TestSupport
import Testing

@testable import Engine

/// The manual's table of the deadlines after brief faults.
struct RecoveryDeadlineTests {
    /// A design that claims to repair brief faults.
    struct Claim: CustomTestStringConvertible {
        let testDescription: String
        let spreading: BroadcastProtocol

        /// A flood's neighbours do not resend the values that a node has lost in a crash.
        var survivesCrashes: Bool { spreading.rule[DisseminationRule.retryInterval] == nil }

        /// Returns the time that the design has for its repairs in `scenario`.
        func deadline(in scenario: Scenario) -> TimeSpan {
            let network = scenario.network
            let latency = network.latency.mean + network.delivery.longestUsualDelay
            let interval = spreading.batching.interval ?? .zero

            if let retryInterval = spreading.rule[DisseminationRule.retryInterval] {
                let longestPath = Int64(scenario.nodeCount - 1)
                return retryInterval + (interval + latency) * longestPath
            }
            if spreading.rule == .direct, let gossipInterval = spreading.antiEntropy?.interval {
                return gossipInterval * 10
            }
            return .seconds(4) + (interval + latency * 2) * 4
        }

        /// Returns the first few of `runs` that miss the deadline.
        func failures(among runs: some Sequence<BriefFaultRun>) -> [String] {
            let late = runs.lazy.filter { !$0.recovers(within: deadline(in: $0.scenario)) }
            return Array(late.map(\.summary).prefix(3))
        }
    }

    private static var hubs: [Claim] {
        let batches = Batching.every(.milliseconds(100), sendsEmpty: false)
        return [
            Claim(
                testDescription: "default node",
                spreading: NamedScenario.defaultNode.scenario.broadcastProtocol),
            Claim(testDescription: "hub", spreading: BroadcastProtocol(.hub)),
            Claim(
                testDescription: "hub with batches",
                spreading: BroadcastProtocol(.hub, batching: batches)),
        ]
    }

    private static var claims: [Claim] {
        let vectors = AntiEntropy.versionVectors(every: .seconds(1), fanout: 1)
        return hubs + [
            Claim(
                testDescription: "direct with vectors",
                spreading: BroadcastProtocol(.direct, antiEntropy: vectors)),
            Claim(testDescription: "acked-flood", spreading: .ackedFlood()),
        ]
    }

    @Test(arguments: claims)
    func `Each single drop or delay is repaired in time`(claim: Claim) {
        let run = BriefFaultRun(of: claim.spreading, nodeCount: 3, seed: 1)
        let runs = run.withOneMoreFault
        #expect(runs.count > 40)
        #expect(claim.failures(among: runs) == [])
    }

    @Test(.needsOptimizedEngine, arguments: claims, LongTests.areWanted ? [3, 4] : [3])
    func `Each pair of drops and delays is repaired in time`(claim: Claim, nodeCount: Int) {
        let run = BriefFaultRun(of: claim.spreading, nodeCount: nodeCount, seed: 1)
        let pairs = run.withOneMoreFault.lazy.flatMap(\.withOneMoreFault)
        #expect(claim.failures(among: pairs) == [])
    }

    @Test(.longTier, arguments: claims)
    func `Random triples, with pauses and crashes, are repaired in time`(claim: Claim) {
        let runs = (0..<10_000).lazy.map { seed in
            var random = RandomStream(seed: UInt64(seed), purpose: .node, index: 1_000)
            var run = BriefFaultRun(of: claim.spreading, nodeCount: 3 + seed % 2, seed: seed)

            let outageCount = random.integer(below: 3)
            for _ in 0..<outageCount {
                run.addOutage(mayCrash: claim.survivesCrashes, using: &random)
            }
            // Each fault leaves a part of the window to those after it.
            for remaining in (1...3 - outageCount).reversed() {
                run.addMessageFault(inFirst: 1 / Double(remaining), using: &random)
            }
            return run
        }
        #expect(claim.failures(among: runs) == [])
    }

    @Test(.needsOptimizedEngine, arguments: hubs)
    func `A hub recovers in time from cuts, loss and outages under any load`(claim: Claim) {
        let runs = (0..<(LongTests.areWanted ? 10_000 : 300)).lazy.map { seed in
            BriefFaultRun(withRandomFaultsOf: claim.spreading, seed: seed)
        }
        #expect(claim.failures(among: runs) == [])
    }
}
