import Engine
import TestSupport
import Testing

@testable import GossipTUI

/// The verdict on a simulated cluster, whatever keys are pressed.
@Suite struct EarnedVerdictTests {
    @Test(.needsOptimizedEngine, arguments: LongTests.sample(0..<8 as Range<UInt64>, oneIn: 3))
    func `A slow and a silent cluster never pass`(seed: UInt64) {
        var random = RandomStream(seed: seed, purpose: .workload)
        var scenario = Scenario().seeded(seed)
        scenario.broadcastProtocol.batching = .every(
            .seconds(seed.isMultiple(of: 2) ? 3 : 1_000), sendsEmpty: false)
        var player = Player(scenario)
        let lines = [
            "heap", "star", "cut n0|*", "heal", "rate 0", "rate 100", "latency 0", "kill n3",
            "broadcast n1",
        ]
        for _ in 0..<3 {
            player.play(to: player.now + .milliseconds(Int64(random.integer(below: 6_000))))
            player.type(lines[random.integer(below: lines.count)])
            #expect(!player.state.outcomes.contains { $0.word.dropFirst(3) == "PASSED" })
        }
        player.play(to: .zero + .seconds(60))
        #expect(
            player.state.run.cluster.isOver
                && !player.state.outcomes.contains { $0.status == .kept })
        for challenge in BroadcastChallenge.withLimits {
            #expect(
                challenge.result(of: [ChallengeEvidence(player.clusters.first.report)])
                    .overallVerdict
                    != .passed)
        }
    }

    @Test(.needsOptimizedEngine)
    func `A run within the limits passes only at its end, and only without a fault`() {
        var scenario = Scenario()
        scenario.topology = .heap
        var player = Player(scenario)
        player.play(to: .zero + .seconds(19))
        #expect(player.state.outcomes.first?.word == "3d OK SO FAR")
        var disturbed = player
        disturbed.type("pause n3")
        disturbed.type("resume n3")
        disturbed.play(to: .zero + .seconds(60))
        #expect(
            disturbed.state.outcomes.first
                == Outcome("3d NOT JUDGED", "the run has faults", .unmeasured))
        player.play(to: .zero + .seconds(60))
        #expect(player.state.outcomes.first?.word == "3d PASSED")
    }
}
