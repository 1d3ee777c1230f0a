import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The answer to `--challenge`, in `test` and in `run`: the verdict on the user's runs together
/// with the `RequiredRuns`. It decides the exit status, and begins the report:
///
///     challenge 3d not passed in the run with partitions: lost values
///     partitions   a second run, with seed 7: not passed: lost values
struct ChallengeAnswer {
    /// A verdict with its exit status, which is 0 only for a pass.
    struct Verdict: Equatable {
        static let passed = Verdict(.passed)
        static let interrupted = Verdict(unfinishedWith: ExitCode.interrupted.rawValue)

        /// 1 for "not passed". Any higher status means "not judged".
        let exitStatus: Int32
        let reasons: [String]
    }

    struct AddedRun {
        let kind: RequiredRuns.Kind
        let scenario: Scenario
        let verdict: Verdict
        /// The folder of a run of real nodes; nil if there is none.
        var store: String?
    }

    /// The result of the user's own runs.
    private let result: ChallengeResult
    private(set) var verdict: Verdict
    private(set) var addedRuns: [AddedRun] = []

    /// Creates the answer for runs that have failed or were interrupted, so that none is added.
    init(_ result: ChallengeResult, endingWith verdict: Verdict) {
        self.result = result
        self.verdict = verdict
    }

    /// Creates the answer for finished runs. Unless one has failed, it calls `perform` for each of
    /// the `required` runs that is still missing, until one does not pass.
    init(
        _ result: ChallengeResult, completing required: RequiredRuns, hasPartitionRun: Bool,
        perform: (RequiredRuns.Kind, Scenario) -> AddedRun
    ) {
        self.init(result, endingWith: Verdict(of: result))
        guard result.overallVerdict.failures.isEmpty else { return }

        // The run with partitions makes up for partitions that were too short.
        var gaps = result.overallVerdict.gaps.filter { $0 != .noPartitions }
        for kind in required.missing(gaps: gaps, hasPartitionRun: hasPartitionRun) {
            guard let scenario = required.scenario(of: kind) else {
                gaps.append(.noPartitions)
                continue
            }

            let run = perform(kind, scenario)
            addedRuns.append(run)
            guard run.verdict == .passed else {
                verdict = run.verdict
                return
            }
            if kind == .withoutFaults { gaps.removeAll { $0 == .faults } }
        }
        verdict = gaps.isEmpty ? .passed : Verdict(.notJudged(gaps))
    }

    /// The added run that has not passed, and so has decided the answer; nil if there is none.
    var decisiveRun: AddedRun? { addedRuns.first { $0.verdict != .passed } }

    // MARK: Text

    /// The answer, and a line for each added run.
    var lines: [String] {
        var facts = [Fact("challenge \(result.name)", verdict.text(in: scope))]
        for (run, ordinal) in zip(addedRuns, ["second", "third"]) {
            // Only the first line may say "passed", unless it is true of the whole challenge.
            let isOnlyValid = run.verdict == .passed && verdict != .passed
            let outcome = isOnlyValid ? "valid" : run.verdict.text()
            let text = "a \(ordinal) run, with seed \(run.scenario.seed): \(outcome)"
            facts.append(Fact(run.kind.rawValue, text))
        }
        return facts.wrappedLines
    }

    /// The runs that a failure is about, such as `3 of 20 runs`; nil if that goes without saying.
    private var scope: String? {
        if let decisiveRun { return decisiveRun.kind.phrase }

        let failedCount = result.verdicts.count { !$0.failures.isEmpty }
        guard result.verdicts.count > 1, failedCount > 0 else { return nil }
        return "\(failedCount) of \(result.verdicts.count) runs"
    }

    // MARK: JSON

    /// Returns `report` with the answer as its member `challenge`.
    func added(to report: JSONValue) -> JSONValue {
        guard case .object(var object) = report else { return report }

        // These are the members of `ChallengeResult.json`, and the added runs.
        let members: [(String, JSONValue)] = [
            ("name", .string(result.name)),
            ("verdict", .string(verdict.label)),
            ("reasons", verdict.reasonsJSON),
            ("proviso", .null),
            ("run-count", JSONValue(result.verdicts.count)),
            ("passed-count", JSONValue(passedCount)),
            (ChallengeResult.addedRunsKey, addedRunsJSON),
        ]
        object[ChallengeResult.jsonKey] = JSONValue(members: members)
        return .object(object)
    }

    /// The number of the user's runs that have passed on their own; 0 if an added run has not.
    private var passedCount: Int { decisiveRun == nil ? result.passedCount : 0 }

    var addedRunsJSON: JSONValue {
        let runs = addedRuns.map { run in
            var members: [(String, JSONValue)] = [
                ("name", .string(run.kind.rawValue)), ("seed", JSONValue(run.scenario.seed)),
            ]
            if let store = run.store { members.append(("store", .string(store))) }
            return JSONValue(members: members + run.verdict.jsonMembers)
        }
        return .array(runs)
    }
}

extension ChallengeAnswer.Verdict {
    private static let notPassedStatus: Int32 = 1
    private static let notJudgedStatus: Int32 = 2

    init(_ verdict: ChallengeVerdict) {
        let status: Int32 =
            switch verdict {
            case .passed: 0
            case .notPassed: Self.notPassedStatus
            case .notJudged: Self.notJudgedStatus
            }
        self.init(exitStatus: status, reasons: verdict.reasons)
    }

    /// Creates the verdict on all runs of `result`.
    init(of result: ChallengeResult) {
        self.init(exitStatus: Self(result.overallVerdict).exitStatus, reasons: result.reasons)
    }

    /// Creates the verdict on a run that has not reached its end.
    init(unfinishedWith exitStatus: Int32) {
        self.init(
            exitStatus: exitStatus, reasons: ChallengeVerdict.notJudged([.unfinished]).reasons)
    }

    var label: String {
        let verdict: ChallengeVerdict =
            switch exitStatus {
            case 0: .passed
            case Self.notPassedStatus: .notPassed([])
            default: .notJudged([])
            }
        return verdict.label
    }

    /// Returns a text such as `not passed in 3 of 20 runs: lost values`.
    func text(in scope: String? = nil) -> String {
        let beginning = scope.map { "\(label) in \($0)" } ?? label
        return reasons.isEmpty ? beginning : "\(beginning): \(reasons.joined(separator: "; "))"
    }

    fileprivate var reasonsJSON: JSONValue { .array(reasons.map { .string($0) }) }

    var jsonMembers: [(String, JSONValue)] {
        [
            ("verdict", .string(label)),
            ("reasons", reasonsJSON),
            ("exit-status", JSONValue(Int(exitStatus))),
        ]
    }
}

extension RequiredRuns.Kind {
    var phrase: String {
        switch self {
        case .withoutFaults: "the run without faults"
        case .standard: "the run with the standard network"
        case .partitions: "the run with partitions"
        }
    }
}
