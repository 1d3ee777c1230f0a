import Testing

@testable import Engine
@testable import Formats

/// The words for a verdict on several runs.
struct ChallengeResultTextTests {
    private func text(_ verdicts: ChallengeVerdict...) -> String {
        ChallengeResult(name: "3e", limits: .challenge3e, verdicts: verdicts)
            .verdictTextWithRunCount
    }

    private func cost(_ value: Double) -> ChallengeVerdict.Failure {
        .excess(ChallengeLimits.Excess(metric: .messagesPerOperation, value: value, limit: 20))
    }

    @Test func `a missed limit has the range of the runs that missed it`() {
        #expect(
            text(.notPassed([cost(22)]), .passed, .notPassed([cost(25)]), .notPassed([cost(21)]))
                == "in 3 of 4 runs, not passed: 21.00 to 25.00 msgs/op, limit 20")
    }

    @Test func `a reason of only some runs says how many they are`() {
        #expect(
            text(.notPassed([cost(22)]), .notPassed([.invalid, cost(22)]))
                == "in 2 of 2 runs, not passed: 22.00 msgs/op, limit 20; "
                + "the run is not valid (in 1 run)")
        #expect(
            text(.notJudged([.settingsChanged, .faults]), .notJudged([.settingsChanged]))
                == "in 2 of 2 runs, not judged: settings were changed; "
                + "the run has faults (in 1 run)")
    }
}
