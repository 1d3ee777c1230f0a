import Engine
import JSON
import Testing

@testable import GossipLab
@testable import Harness

/// The member `must-pass` of a JSON report.
struct FinalVerdictTests {
    private typealias Round = TestCommand.TestResult

    @Test func `A failure in an added run is the final verdict`() {
        let added = TestPool.Outcome(
            seed: 7, exitStatus: 1, failures: ["lost values"], path: "store/7",
            faultFamilies: [.partition])
        let json = Round(exitStatus: 1, failures: [added]).json(addedRuns: [("partitions", added)])
        #expect(
            json == [
                "verdict": "not passed", "reasons": ["lost values"], "exit-status": 1,
                "added-runs": [
                    [
                        "name": "partitions", "seed": 7, "store": "store/7",
                        "verdict": "not passed", "reasons": ["lost values"], "exit-status": 1,
                    ]
                ],
            ])
    }

    @Test func `An added run with partitions passes without the limits`() {
        let added = TestPool.Outcome(
            seed: 7, exitStatus: 0, failures: [], path: "store/7", faultFamilies: [.partition],
            reasonsNotJudged: [.faults])
        let json = Round(exitStatus: 0).json(addedRuns: [("partitions", added)])
        #expect(json.value(at: "verdict") == "passed" && json.value(at: "exit-status") == 0)
        #expect(
            json.value(at: "added-runs") == [
                [
                    "name": "partitions", "seed": 7, "store": "store/7", "verdict": "passed",
                    "reasons": [], "exit-status": 0,
                ]
            ])
    }

    @Test func `A valid run that is not the challenge's has the status 2`() {
        let outcome = TestPool.Outcome(
            seed: 1, exitStatus: 0, failures: [], path: "store/1",
            reasonsNotJudged: [.option("latency")])
        #expect(
            Round(exitStatus: 0, outcomes: [outcome]).json(addedRuns: []) == [
                "verdict": "not judged", "reasons": ["--latency is not as in the challenge"],
                "exit-status": 2, "added-runs": [],
            ])
    }
}
