import Engine
import Formats
import Testing

/// The reasons why a run exceeds a limit of the challenges.
struct ChallengeCauseTests {
    private func cause(
        _ metric: Metric, _ topology: ClusterTopology = .grid,
        _ edit: (inout BroadcastProtocol) -> Void = { _ in }
    ) -> String {
        var scenario = Scenario()
        scenario.topology = topology
        edit(&scenario.broadcastProtocol)
        let excess = ChallengeLimits.challenge3d.excesses { $0 == metric ? 1_000_000 : 0 }.first
        return excess?.cause(in: scenario) ?? ""
    }

    @Test func tooManyMessagesComeFromTheLinks() {
        #expect(
            cause(.messagesPerOperation)
                == "Each value crosses each of the 40 links once or twice.")
        #expect(
            cause(.messagesPerOperation, .heap)
                == "Each value crosses up to 48 links, in messages of its own.")
        #expect(
            cause(.messagesPerOperation) {
                $0.batching = .every(.milliseconds(50), sendsEmpty: true)
            }
                == "Every 50 ms, each node sends a batch over each of its links.")
        #expect(
            cause(.messagesPerOperation) {
                $0.antiEntropy = .push(every: .seconds(1), fanout: 1, relays: true)
            } == "Batches or fewer receivers need fewer messages.")
    }

    @Test func slowValuesHaveFarToGo() {
        #expect(
            cause(.stableLatency(1), .ring) == "The farthest nodes are 12 hops of 100 ms apart.")
        #expect(
            cause(.stableLatency(0.5)) {
                $0.batching = .every(.milliseconds(50), sendsEmpty: false)
            }
                == "The farthest nodes are 8 hops of 100 ms apart, "
                + "and a value waits up to 50 ms at each.")
        #expect(
            cause(.stableLatency(0.5)) {
                $0.batching = .every(.milliseconds(50), sendsEmpty: false)
                $0.batchClock = .poisson
            }.hasSuffix("a value waits 50 ms on average at each."))
        #expect(
            cause(.stableLatency(1)) { $0.rule = .antiEntropyOnly }
                == "Values take too many hops, or wait too long at each.")
    }
}
