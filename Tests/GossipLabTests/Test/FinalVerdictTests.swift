import Engine
import JSON
import Testing

@testable import GossipLab
@testable import Harness

/// The verdict on a whole test, with the runs that its challenge adds.
struct FinalVerdictTests {
    private static let lostValues = ChallengeAnswer.Verdict(exitStatus: 1, reasons: ["lost values"])

    /// Returns the answer after one run with the verdict `first`. An added run passes, unless it is
    /// of the kind `failing`.
    private static func answer(
        _ name: String, after first: ChallengeVerdict, failing: RequiredRuns.Kind? = nil,
        _ change: (inout Scenario) -> Void = { _ in }
    ) throws -> ChallengeAnswer {
        let challenge = try #require(BroadcastChallenge.named(name))
        var scenario = Scenario()
        challenge.apply(to: &scenario)
        change(&scenario)

        return ChallengeAnswer(
            ChallengeResult(name: name, limits: challenge.limits, verdicts: [first]),
            completing: RequiredRuns(of: challenge.rules, for: scenario),
            hasPartitionRun: false
        ) { kind, added in
            ChallengeAnswer.AddedRun(
                kind: kind, scenario: added, verdict: kind == failing ? lostValues : .passed)
        }
    }

    @Test func `A failure in an added run is the final verdict`() throws {
        let answer = try Self.answer("3d", after: .passed, failing: .partitions)
        #expect(
            answer.lines[0] == "challenge 3d not passed in the run with partitions: lost values")

        let json = try #require(answer.added(to: [:]).value(at: "challenge"))
        #expect(json.value(at: "verdict") == "not passed" && json.value(at: "passed-count") == 0)
        #expect(TestResult(exitStatus: 1, answer: answer).verdict == Self.lostValues)
    }

    @Test func `The added runs make up for faults and for short partitions`() throws {
        let withFaults = try Self.answer("3d", after: .notJudged([.faults])) {
            $0.nemesis.families = [.kill]
        }
        #expect(withFaults.verdict == .passed)
        #expect(withFaults.addedRuns.map(\.kind) == [.withoutFaults, .partitions])

        let withShortPartitions = try Self.answer("3c", after: .notJudged([.noPartitions]))
        #expect(withShortPartitions.verdict == .passed)
        #expect(withShortPartitions.addedRuns.map(\.kind) == [.partitions])
    }

    @Test func `A pass under other conditions is confirmed under those of the challenge`() throws {
        let inOtherNetwork = try Self.answer("3b", after: .passed, failing: .standard) {
            $0.network.latency.meanMilliseconds = 500
        }
        #expect(inOtherNetwork.verdict == Self.lostValues)
        #expect(inOtherNetwork.decisiveRun?.scenario.network.latency.meanMilliseconds == 0)

        #expect(try Self.answer("3b", after: .passed).addedRuns.isEmpty)
    }

    @Test func `No added run makes up for an easier run`() throws {
        let answer = try Self.answer("3d", after: .notJudged([.option("latency")]))
        #expect(answer.verdict.exitStatus == 2 && answer.addedRuns.map(\.kind) == [.partitions])
        #expect(!answer.lines.joined().contains("passed"))
    }

    @Test func `A valid run that is not judged has the status 2`() {
        let outcome = TestPool.Outcome(
            seed: 1, exitStatus: 0, failures: [], path: "store/1",
            reasonsNotJudged: [.option("latency")])
        #expect(
            TestResult(outcome).verdictJSON == [
                "verdict": "not judged", "reasons": ["--latency is not as in the challenge"],
                "exit-status": 2, "added-runs": [],
            ])
    }
}
