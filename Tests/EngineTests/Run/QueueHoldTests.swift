import Engine
import TestSupport
import Testing

@Suite("The hold model of event queues")
struct QueueHoldTests {
    @Test("n events whose delays are 100 ms on average pass at n per 100 ms", .needsOptimizedEngine)
    func passesAtTheRateOfItsDelays() {
        var hold = QueueHold(pendingCount: 10_000)
        hold.run(count: 1_000_000)
        #expect(hold.heldCount == 1_000_000)
        // A million events with 10,000 pending take 100 rounds of 100 ms. By renewal theory the
        // mean is exact to a fraction of a round.
        let rounds = hold.now.sinceStart.inMilliseconds / 100
        #expect(abs(rounds - 100) < 0.5, "\(rounds) rounds of 100 ms instead of 100")
    }
}
