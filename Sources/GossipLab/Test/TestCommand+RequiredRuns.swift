import ArgumentParser
import Engine
import Files
import Formats
import Harness

/// The runs that `--must-pass` adds, because a challenge may need one with partitions and one
/// without.
extension TestCommand {
    /// Returns the result of a valid `round`, after the runs that its challenge still requires.
    func addingRequiredRuns(to round: Round) throws -> Round {
        var judged = round
        if round.gaps == [.faults], let seed = round.outcomes.first?.seed {
            var plan = try plan.withoutFaults
            plan.scenario.seed = seed
            judged = try addRun(plan, titled: "no faults") { $0.result?.verdict.text ?? "valid" }
            if judged.status != 0 { return judged }
        }

        if round.outcomes.allSatisfy(\.lacksPartitions) {
            guard let plan = try plan.partitioned else {
                StandardError.writeLine(
                    "Error: no partition separates nodes: raise '--time-limit'.")
                return Round(status: Self.unknownStatus)
            }
            let added = try addRun(plan, titled: "partitions") { _ in
                judged.gaps.isEmpty ? "passed" : "valid"
            }
            if added.status != 0 { return added }
        }

        if !judged.gaps.isEmpty {
            let verdict = ChallengeVerdict.notJudged(judged.gaps).text
            StandardError.writeLine("'--must-pass' fails, because the challenge was \(verdict).")
        }
        return judged
    }

    /// Runs `plan`. Unless it fails, it gets one line that ends with `verdict`, and `store/latest`
    /// stays. JSON output remains one document.
    private func addRun(
        _ plan: TestPlan, titled title: String, verdict: (TestPool.Outcome) -> String
    ) throws -> Round {
        let plan = plan.usingDataSubfolder(title.replacing(" ", with: "-"))
        let line = ProgressLine()
        let pool = TestPool(storingIn: store, mustPass: true)
        let latest = FileIdentity.resolved("\(store)/latest")
        let outcomes = pool.run([plan]) { line.update { "the run with \(title)" } }.outcomes
        line.clear()
        guard let outcome = outcomes.compactMap(\.self).first else {
            if ProgressLine.isInterrupted { return Round(status: ExitCode.interrupted.rawValue) }
            StandardError.writeLine("Error: \(pool.obstacle ?? "the run has no verdict").")
            return Round(status: 255)
        }

        let reason =
            outcome.failure == outcome.objection?.failure
            ? outcome.objection?.kind : outcome.failure
        let result = reason.map { "not passed: \($0)" } ?? verdict(outcome)
        let fact = Fact(title, "a second run, with seed \(outcome.seed): \(result)")
        if format == .text {
            try StandardOutput.writeLine(fact.line)
        } else {
            StandardError.writeLine("\(fact.line); see \(outcome.path.shellWord)")
        }
        guard outcome.failure != nil else {
            RunStore.linkAsLatest(latest, in: store)
            return Round(status: 0, outcomes: [outcome])
        }

        if format == .text, var log = try TestLog.opened(at: outcome.path) {
            try log.read(showing: line)
            line.clear()
            try StandardOutput.writeLine("\n\(log.record.text(log: outcome.path))")
        }
        return Round(status: outcome.status, failures: [outcome])
    }
}
