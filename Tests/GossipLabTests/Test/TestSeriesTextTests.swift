import Engine
import Testing

@testable import GossipLab
@testable import Harness

/// The report on many runs of one test.
struct TestSeriesTextTests {
    private static func text(_ failures: [String?], requested: Int? = nil) -> String {
        var load = TestSeries.MachineLoad()
        (load.concurrency, load.lateness) = (4, .microseconds(2_400))
        return TestSeriesReport(
            outcomes: failures.enumerated().map { index, failure in
                TestPool.Outcome(
                    seed: 100 + UInt64(index), exitStatus: failure == nil ? 0 : 1,
                    failures: failure.map { [$0] } ?? [],
                    path: "store/\(index)")
            }, requestedCount: requested ?? failures.count, load: load,
            arguments: TestArguments([
                "--runs", "50", "--seed", "100", "-w", "echo", "--bin", "./my node",
                "--until-failure", "--", "--runs", "7",
            ])
        ).text
    }

    @Test func `it says how often a test fails, in which ways, and how to see each`() {
        let failures = (0..<50).map { index -> String? in
            index == 20 ? "a node ended by itself" : index % 8 == 3 ? "lost values" : nil
        }
        let lines = Self.text(failures).split(separator: "\n").map(String.init)
        #expect(
            lines[0]
                == "fails in 7 of 50 runs (7 to 26 %): 6 times lost values, once a node ended by "
                + "itself")
        #expect(lines[1] == "6 times      lost values")
        #expect(
            lines[2]
                == "             repeat   gossip-lab test --seed 103 --test-count 20 -w echo --bin './my node' -- "
                + "--runs 7")
        #expect(lines[3] == "             shrink   gossip-lab shrink store/3")
        #expect(lines.last == "machine      up to 4 runs at a time, and their timers were on time")
    }

    @Test func `no failure is no proof`() {
        #expect(
            Self.text(Array(repeating: nil, count: 50)).hasPrefix(
                "all 50 runs valid: it fails in less than 7 % of all runs"))
    }

    @Test func `a series that was ended says how many runs are missing`() {
        #expect(Self.text([nil, nil], requested: 9).contains("valid (9 were asked for)"))
        #expect(Self.text([], requested: 9).hasPrefix("no run finished (9 were asked for)"))
    }
}
