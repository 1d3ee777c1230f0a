import Engine
import Testing

@testable import Harness

/// The measure of whether an unoptimized tester keeps up with its nodes.
struct TesterLoadTests {
    /// Returns the load after a turn every 10 ms, with the milliseconds of `work` in each. The
    /// tracer computes for the rest of the time.
    private func load(after work: [Int64]) -> TesterLoad {
        var load = TesterLoad()
        for (turn, milliseconds) in work.enumerated() {
            let start = TimeSpan.milliseconds(10 * Int64(turn))
            let end = start + .milliseconds(milliseconds)
            load.endWait(atProcessorTime: start)
            load.beginWait(atProcessorTime: end, now: .zero + end)
        }
        return load
    }

    @Test func `a tester that computes all the time is saturated after two seconds`() {
        #expect(!load(after: Array(repeating: 9, count: 190)).isSaturated)
        #expect(load(after: Array(repeating: 9, count: 210)).isSaturated)
    }

    @Test func `a burst of one second is worked off`() {
        let calm = [Int64](repeating: 2, count: 300)
        #expect(!load(after: calm + Array(repeating: 10, count: 100) + calm).isSaturated)
    }

    @Test func `the work of the tracer does not count`() {
        #expect(load(after: Array(repeating: 0, count: 500)).isNegligible(in: .seconds(5)))
        #expect(!load(after: Array(repeating: 2, count: 500)).isNegligible(in: .seconds(5)))
    }
}
