import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom

/// The runs that `--must-pass` adds, because a challenge may need one with partitions and one
/// without.
extension TestCommand {
    /// A run that was added, with its title, such as `partitions`.
    typealias AddedRun = (title: String, outcome: TestPool.Outcome)

    /// Returns the result of the whole test that began with `round`, and writes its pending report.
    func finishMustPassTest(_ round: TestResult) throws -> TestResult {
        var addedRuns: [AddedRun] = []
        let whole = round.exitStatus == 0 ? try addRequiredRuns(to: round, &addedRuns) : round
        if let report = round.pendingReport {
            try format.write(
                "", report.appendingMember("must-pass", whole.json(addedRuns: addedRuns)))
            let results = whole.exitStatus == 0 ? round.outcomes.compactMap(\.challengeResult) : []
            for line in try plan.linesOnUntestedPartitions(after: results) {
                StandardError.writeLine(line)
            }
        }
        return whole
    }

    /// Returns the result of a valid `round`, after the runs that its challenge still requires.
    private func addRequiredRuns(to round: TestResult, _ addedRuns: inout [AddedRun]) throws
        -> TestResult
    {
        var judged = round
        if round.challengeGaps == [.faults], let seed = round.outcomes.first?.seed {
            var plan = try plan.withoutFaults
            plan.scenario.seed = seed
            judged = try addRun(plan, titled: "no faults", to: &addedRuns) {
                $0.challengeResult?.overallVerdict.text ?? "valid"
            }
            if judged.exitStatus != 0 { return judged }
        }

        if round.outcomes.allSatisfy(\.lacksPartitions) {
            guard let plan = try plan.partitioned else {
                StandardError.writeLine(
                    "Error: no partition separates nodes: raise '--time-limit'.")
                return TestResult(exitStatus: Self.unknownStatus)
            }
            let added = try addRun(plan, titled: "partitions", to: &addedRuns) { _ in
                judged.challengeGaps.isEmpty ? "passed" : "valid"
            }
            if added.exitStatus != 0 { return added }
        }

        if !judged.challengeGaps.isEmpty {
            let verdict = ChallengeVerdict.notJudged(judged.challengeGaps).text
            StandardError.writeLine("'--must-pass' fails, because the challenge was \(verdict).")
        }
        return judged
    }

    /// Runs `plan`. Unless it fails, it gets one line that ends with `verdict`, and `store/latest`
    /// stays. JSON output remains one document.
    private func addRun(
        _ plan: TestPlan, titled title: String, to addedRuns: inout [AddedRun],
        verdict: (TestPool.Outcome) -> String
    ) throws -> TestResult {
        let plan = plan.usingDataSubfolder(title.replacing(" ", with: "-"))
        let line = ProgressLine()
        let pool = TestPool(storingIn: store, mustPass: true)
        let latest = FileIdentity.resolved("\(store)/latest")
        let outcomes = pool.run([plan]) { line.update { "the run with \(title)" } }.outcomes
        line.clear()
        guard let outcome = outcomes.compactMap(\.self).first else {
            if ProgressLine.isInterrupted {
                return TestResult(exitStatus: ExitCode.interrupted.rawValue)
            }
            StandardError.writeLine("Error: \(pool.obstacle ?? "the run has no verdict").")
            return TestResult(exitStatus: 255)
        }

        let ordinal = addedRuns.isEmpty ? "second" : "third"
        addedRuns.append((title, outcome))
        let result = outcome.reason.map { "not passed: \($0)" } ?? verdict(outcome)
        let fact = Fact(title, "a \(ordinal) run, with seed \(outcome.seed): \(result)")
        if format == .text {
            try StandardOutput.writeLine(fact.line)
        } else {
            StandardError.writeLine("\(fact.line); see \(outcome.path.shellQuoted)")
        }
        guard outcome.failure != nil else {
            RunStore.linkAsLatest(latest, in: store)
            return TestResult(exitStatus: 0, outcomes: [outcome])
        }

        if format == .text, var log = try TestLog.opened(at: outcome.path) {
            try log.read(showing: line)
            line.clear()
            try StandardOutput.writeLine("\n\(log.record.reportText(logPath: outcome.path))")
        }
        return TestResult(exitStatus: outcome.exitStatus, failures: [outcome])
    }
}

extension TestCommand.TestResult {
    /// Returns the final verdict under `--must-pass`, with the verdicts on the added runs.
    func json(addedRuns: [TestCommand.AddedRun]) -> JSONValue {
        let runs = addedRuns.map { title, outcome -> JSONValue in
            // A run with partitions need only be valid: no limit is meant for it.
            let isJudged = outcome.faultFamilies.isEmpty
            let alone = Self(
                exitStatus: outcome.exitStatus, failures: [outcome],
                outcomes: isJudged ? [outcome] : [])
            let identity: [(String, JSONValue)] = [
                ("name", .string(title)), ("seed", JSONValue(outcome.seed)),
                ("store", .string(outcome.path)),
            ]
            return JSONValue(members: identity + alone.verdictMembers)
        }
        return JSONValue(members: verdictMembers + [("added-runs", .array(runs))])
    }

    private var verdictMembers: [(String, JSONValue)] {
        let exitStatus =
            exitStatus == 0 && !challengeGaps.isEmpty ? TestCommand.unknownStatus : exitStatus
        let verdict: ChallengeVerdict =
            switch exitStatus {
            case 0: .passed
            case 1: .notPassed([])
            default: .notJudged(challengeGaps)
            }
        let kinds = Set(failures.compactMap(\.reason)).sorted()
        let reasons = kinds.isEmpty ? verdict.reasons : kinds
        return [
            ("verdict", .string(verdict.label)), ("reasons", .array(reasons.map { .string($0) })),
            ("exit-status", JSONValue(Int(exitStatus))),
        ]
    }
}

extension TestPool.Outcome {
    /// The kind of failure, without the words "not passed"; nil if the run has not failed.
    fileprivate var reason: String? { failure == objection?.failure ? objection?.kind : failure }
}
