import Engine
import Testing
import Workloads

@testable import GossipLab
@testable import Harness

/// Series with valid runs that do not pass, and series under stress.
struct SeriesObjectionTests {
    private static let deadlock = TestPool.Objection(kind: "deadlock", text: "n0 waits for n1")

    private static func outcome(
        _ seed: UInt64, failure: String? = nil, objection: TestPool.Objection? = nil,
        isRealTime: Bool = false
    ) -> TestPool.Outcome {
        TestPool.Outcome(
            seed: seed, exitStatus: failure == nil ? 0 : 1, failures: failure.map { [$0] } ?? [],
            path: "store/\(seed)", isStressedInRealTime: isRealTime, objection: objection)
    }

    private static func lines(_ outcomes: [TestPool.Outcome]) -> [String] {
        TestSeriesReport(
            outcomes: outcomes, requestedCount: outcomes.count, load: TestSeries.MachineLoad(),
            arguments: TestArguments(["--runs", "9", "--bin", "node"])
        ).text.split(separator: "\n").map { $0.split(separator: " ").joined(separator: " ") }
    }

    @Test func `valid runs with a proven mistake are counted and named`() {
        let lines = Self.lines([Self.outcome(1), Self.outcome(2, objection: Self.deadlock)])
        #expect(
            lines == [
                "valid as in Maelstrom, but not passed in 1 of 2 runs: once deadlock",
                "once valid, but not passed (deadlock)",
                "found n0 waits for n1",
                "repeat gossip-lab test --seed 2 --test-count 20 --must-pass --bin node",
                "shrink gossip-lab shrink store/2",
            ])
    }

    @Test func `they are counted apart from failures`() {
        let lines = Self.lines(
            [Self.outcome(1, failure: "lost values", objection: Self.deadlock)]
                + [2, 3].map { Self.outcome($0, objection: Self.deadlock) })
        #expect(lines[0].hasPrefix("fails in 1 of 3 runs"))
        #expect(lines[0].contains("once lost values; 2 more valid, but not passed: "))
    }

    @Test func `a failure is repeated in real time only if virtual time has not shown it`() {
        let real = Self.outcome(1, failure: "lost values", isRealTime: true)
        #expect(
            Self.lines([real]).contains("repeat gossip-lab test --seed 1 --real-time --bin node"))
        let both = Self.lines([real, Self.outcome(2, failure: "lost values")])
        #expect(both.contains("repeat gossip-lab test --seed 2 --bin node"))
    }

    @Test(arguments: [false, true])
    func `under stress every second run from the fourth takes real time`(isStressed: Bool) {
        var plan = TestPlan(
            program: "node", names: ["n0"], workload: EchoWorkload(), scenario: .maelstromDefault)
        (plan.usesVirtualTime, plan.isStressed) = (true, isStressed)
        let series = TestSeries(plan: plan, pool: TestPool(storingIn: "store"))
        #expect(
            (0..<8).filter { !series.plan(at: $0).usesVirtualTime }
                == (isStressed ? [3, 5, 7] : []))
    }
}
