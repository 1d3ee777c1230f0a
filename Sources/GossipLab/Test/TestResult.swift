import ArgumentParser
import Engine
import Formats
import Harness
import Maelstrom

/// The result of a test of real nodes. Each `TestPool.Outcome` is the result of one run.
struct TestResult {
    enum Report {
        case text(String)
        case json(JSONValue)
    }

    /// The worst status of the runs. It is 0 for a run that is valid, but not judged.
    var exitStatus: Int32
    /// The runs that have failed. Watch mode tries their seeds first after the next edit.
    var failures: [TestPool.Outcome] = []
    /// The runs that the user has asked for, failed or not.
    var outcomes: [TestPool.Outcome] = []
    /// The report on those runs; nil if an error has kept them from starting or ending.
    var report: Report?
    /// Maelstrom's last lines, for scripts that expect them; nil if they are not wanted.
    var closingText: String?
    /// The answer to `--challenge`; nil without that option.
    var answer: ChallengeAnswer?

    /// The verdict of a test that must pass.
    var verdict: ChallengeAnswer.Verdict {
        if let answer { return answer.verdict }

        if exitStatus == 0 {
            let gaps = outcomes.map(\.reasonsNotJudged).first { !$0.isEmpty }
            return gaps.map { ChallengeAnswer.Verdict(.notJudged($0)) } ?? .passed
        }
        if failures.isEmpty || exitStatus == ExitCode.interrupted.rawValue {
            return ChallengeAnswer.Verdict(unfinishedWith: exitStatus)
        }
        return ChallengeAnswer.Verdict(exitStatus: exitStatus, reasons: reasonsForFailure)
    }

    /// The kinds of failure, such as `lost values`, and then the limits that were exceeded, with
    /// their figures.
    private var reasonsForFailure: [String] {
        let limitsResult = failures.filter(\.onlyExceedsLimits).challengeResult
        let others = limitsResult == nil ? failures : failures.filter { !$0.onlyExceedsLimits }
        return Set(others.compactMap(\.failureKind)).sorted() + (limitsResult?.reasons ?? [])
    }

    /// The member `must-pass` of a JSON report:
    ///
    ///     {"verdict": "passed", "reasons": [], "exit-status": 0, "added-runs": []}
    var verdictJSON: JSONValue {
        let addedRuns = answer?.addedRunsJSON ?? .array([])
        return JSONValue(members: verdict.jsonMembers + [(ChallengeResult.addedRunsKey, addedRuns)])
    }
}

extension TestResult {
    /// Creates the result of a test with a single run.
    init(_ outcome: TestPool.Outcome) {
        self.init(
            exitStatus: outcome.exitStatus, failures: outcome.exitStatus == 0 ? [] : [outcome],
            outcomes: [outcome])
    }
}

extension [TestPool.Outcome] {
    /// The result of all runs in the challenge that the user has named; nil for none.
    var challengeResult: ChallengeResult? {
        let results = compactMap(\.challengeResult)
        guard let first = results.first else { return nil }
        return ChallengeResult(
            name: first.name, limits: first.limits, verdicts: results.flatMap(\.verdicts))
    }
}

extension TestPool.Outcome {
    /// The kind of failure, without the words "not passed"; nil if the run has not failed.
    fileprivate var failureKind: String? {
        // If a valid run fails through an objection, its `failure` is like `not passed (deadlock)`,
        // and the objection's `kind` is `deadlock`.
        if let objection, failure == objection.failure { return objection.kind }
        return failure
    }
}
