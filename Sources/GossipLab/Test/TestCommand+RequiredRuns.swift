import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom

/// The runs that `gossip-lab test --must-pass` adds to those that the user has asked for.
///
/// A challenge may need two runs: one without faults, which must keep the limits on messages and
/// latency, and one with partitions, which need only be correct.
///
/// Each added run gets one line, and a pass gets a last line:
///
///     partitions   a second run, with seed 7: passed
///     challenge 3d passed, and the nodes survived the partition
extension TestCommand {
    /// A run that was added, with its title, such as `partitions`.
    typealias AddedRun = (title: String, outcome: TestPool.Outcome)

    /// Adds the required runs if `initial`, the result of the runs that the user asked for, is
    /// valid. Returns the result of the whole test, and writes the report if it is JSON.
    func finishMustPassTest(_ initial: TestResult) throws -> TestResult {
        var addedRuns: [AddedRun] = []
        let isValid = initial.exitStatus == 0
        let whole = isValid ? try addRequiredRuns(to: initial, &addedRuns) : initial

        // Only a JSON report waits for the final verdict. A text report has been written already.
        guard let report = initial.pendingReport else { return whole }
        let finalReport = report.appendingMember("must-pass", whole.json(addedRuns: addedRuns))
        try format.write("", finalReport)

        // Some challenges can be passed without any partition. If the test has not failed, say how
        // to test partitions too. A text report contains this hint itself; beside a JSON report, it
        // goes to standard error.
        let results = whole.exitStatus == 0 ? initial.outcomes.compactMap(\.challengeResult) : []
        for line in try plan.linesOnUntestedPartitions(after: results) {
            StandardError.writeLine(line)
        }
        return whole
    }

    /// Returns the result after the runs that the challenge still requires, given a valid `initial`
    /// result. It stops at the first of these that fails:
    ///
    /// 1. If faults are the only gap, a run without faults is judged in place of `initial`.
    /// 2. If the challenge requires partitions and no run had any, a run with partitions follows.
    private func addRequiredRuns(
        to initial: TestResult, _ addedRuns: inout [AddedRun]
    ) throws -> TestResult {
        // The result that counts for the challenge's limits.
        var judged = initial
        if initial.challengeGaps == [.faults], let seed = initial.outcomes.first?.seed {
            var planWithoutFaults = try plan.withoutFaults
            planWithoutFaults.scenario.seed = seed
            judged = try addRun(planWithoutFaults, titled: "no faults", to: &addedRuns) { outcome in
                outcome.challengeResult?.overallVerdict.text ?? "valid"
            }
            if judged.exitStatus != 0 { return judged }
        }

        let needsPartitions = initial.outcomes.allSatisfy(\.lacksPartitions)
        if needsPartitions {
            guard let planWithPartitions = try plan.partitioned else {
                StandardError.writeLine(
                    "Error: no partition separates nodes: raise '--time-limit'.")
                return TestResult(exitStatus: Self.unknownStatus)
            }
            // A valid run completes the challenge, unless the limits could not be judged.
            let added = try addRun(planWithPartitions, titled: "partitions", to: &addedRuns) { _ in
                judged.challengeGaps.isEmpty ? "passed" : "valid"
            }
            if added.exitStatus != 0 { return added }
        }

        // The result keeps the exit status 0 despite its gaps. Later, `run()` and `verdictMembers`
        // turn the gaps into `unknownStatus`.
        if !judged.challengeGaps.isEmpty {
            let verdict = ChallengeVerdict.notJudged(judged.challengeGaps).text
            StandardError.writeLine("'--must-pass' fails, because the challenge was \(verdict).")
        } else if !addedRuns.isEmpty {
            try writePass(after: initial.outcomes + addedRuns.map(\.outcome))
        }
        return judged
    }

    /// Writes the verdict of all runs together, which the report on the first run could not give.
    private func writePass(after outcomes: [TestPool.Outcome]) throws {
        guard format == .text, let name = try plan.challengeName else { return }
        let wasPartitioned = outcomes.contains(where: \.wasPartitioned)
        let verdict = wasPartitioned ? "passed, and the nodes survived the partition" : "passed"
        try StandardOutput.writeLine(Fact("challenge \(name)", verdict).line)
    }

    /// Runs `plan`, and prints a line such as `a second run, with seed 7: passed`. Unless the run
    /// fails, `verdict` supplies the end of the line. With JSON output, the line goes to standard
    /// error, so that the output remains one document.
    ///
    /// Each run points the link `store/latest` at its own folder. If the added run passes, the link
    /// is put back to the previous run. If it fails, text output continues with its full report.
    private func addRun(
        _ plan: TestPlan, titled title: String, to addedRuns: inout [AddedRun],
        verdict: (TestPool.Outcome) -> String
    ) throws -> TestResult {
        // Our own node gets a fresh `--data-dir`, without the values of earlier runs.
        let plan = plan.usingDataSubfolder(title.replacing(" ", with: "-"))
        let progress = ProgressLine()
        let pool = TestPool(storingIn: store, mustPass: true)
        let previousLatest = FileIdentity.resolved("\(store)/latest")

        let outcomes = pool.run([plan]) { progress.update { "the run with \(title)" } }.outcomes
        progress.clear()

        // The outcome is nil if the run has not finished.
        guard let outcome = outcomes.compactMap(\.self).first else {
            if ProgressLine.isInterrupted {
                return TestResult(exitStatus: ExitCode.interrupted.rawValue)
            }
            if let reason = pool.reasonForOptimizedTester {
                return continueInOptimizedTester(because: reason)
            }
            StandardError.writeLine("Error: \(pool.obstacle ?? "the run has no verdict").")
            return TestResult(exitStatus: Self.noVerdictStatus)
        }

        let ordinal = addedRuns.isEmpty ? "second" : "third"
        addedRuns.append((title, outcome))
        let result = outcome.failureKind.map { "not passed: \($0)" } ?? verdict(outcome)
        let fact = Fact(title, "a \(ordinal) run, with seed \(outcome.seed): \(result)")
        if format == .text {
            try StandardOutput.writeLine(fact.line)
        } else {
            StandardError.writeLine("\(fact.line); see \(outcome.path.shellQuoted)")
        }

        if outcome.failure == nil {
            RunStore.linkAsLatest(previousLatest, in: store)
            return TestResult(exitStatus: 0, outcomes: [outcome])
        }
        if format == .text { try writeReport(onRunIn: outcome.path, showing: progress) }
        return TestResult(exitStatus: outcome.exitStatus, failures: [outcome])
    }

    private func writeReport(onRunIn folder: String, showing progress: ProgressLine) throws {
        guard var log = try TestLog.opened(at: folder) else { return }
        try log.read(showing: progress)
        progress.clear()
        try StandardOutput.writeLine("\n\(log.record.reportText(logPath: folder))")
    }
}

extension TestCommand.TestResult {
    /// Returns the final verdict under `--must-pass`, with the verdicts on the added runs:
    ///
    ///     {"verdict": "passed", "reasons": [], "exit-status": 0, "added-runs": []}
    func json(addedRuns: [TestCommand.AddedRun]) -> JSONValue {
        let runs = addedRuns.map(Self.json(of:))
        return JSONValue(members: verdictMembers + [("added-runs", .array(runs))])
    }

    private static func json(of addedRun: TestCommand.AddedRun) -> JSONValue {
        let outcome = addedRun.outcome
        let identity: [(String, JSONValue)] = [
            ("name", .string(addedRun.title)),
            ("seed", JSONValue(outcome.seed)),
            ("store", .string(outcome.path)),
        ]

        // The verdict is that of a test with only this run.
        var result = Self(exitStatus: outcome.exitStatus)
        if outcome.failure != nil { result.failures = [outcome] }

        // `challengeGaps` looks at the runs in `outcomes`. The run with partitions need only be
        // valid, so its gaps must not count.
        let isRunWithoutFaults = outcome.faultFamilies.isEmpty
        if isRunWithoutFaults { result.outcomes = [outcome] }

        return JSONValue(members: identity + result.verdictMembers)
    }

    private var verdictMembers: [(String, JSONValue)] {
        let isValidButNotJudged = exitStatus == 0 && !challengeGaps.isEmpty
        let finalStatus = isValidButNotJudged ? TestCommand.unknownStatus : exitStatus
        let verdict: ChallengeVerdict =
            switch finalStatus {
            case 0: .passed
            case TestCommand.invalidStatus: .notPassed([])  // The reasons come from `failures`.
            default: .notJudged(challengeGaps)
            }

        let failureKinds = Set(failures.compactMap(\.failureKind)).sorted()
        let reasons = failureKinds.isEmpty ? verdict.reasons : failureKinds
        return [
            ("verdict", .string(verdict.label)),
            ("reasons", .array(reasons.map { .string($0) })),
            ("exit-status", JSONValue(Int(finalStatus))),
        ]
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
