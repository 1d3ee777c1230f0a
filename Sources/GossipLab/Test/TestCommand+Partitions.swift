import ArgumentParser
import Engine
import Files
import Formats
import Harness

/// The run with partitions that some challenges require.
extension TestCommand {
    /// Runs the test with partitions that cut links, after it was valid without any. `isJudged` is
    /// false if its options are not those of the challenge.
    ///
    /// If it passes, it gets one line and `store/latest` stays. JSON output remains one document.
    func runWithPartitions(isJudged: Bool) throws -> Round {
        guard let plan = try plan.partitioned else {
            StandardError.writeLine("Error: no partition cuts a link: raise '--time-limit'.")
            return Round(status: Self.unknownStatus)
        }
        let (line, pool) = (ProgressLine(), TestPool(storingIn: store, mustPass: true))
        let latest = FileIdentity.resolved("\(store)/latest")
        let outcomes = pool.run([plan]) { line.update { "the run with partitions" } }.outcomes
        line.clear()
        guard let outcome = outcomes.compactMap(\.self).first else {
            if ProgressLine.isInterrupted { return Round(status: ExitCode.interrupted.rawValue) }
            StandardError.writeLine("Error: \(pool.obstacle ?? "the run has no verdict").")
            return Round(status: 255)
        }
        let result = outcome.failure.map { "not passed: \($0)" } ?? (isJudged ? "passed" : "valid")
        let fact = Fact("partitions", "a second run, with seed \(outcome.seed): \(result)")
        if format == .text {
            try StandardOutput.writeLine(fact.line)
        } else if outcome.failure != nil {
            StandardError.writeLine("\(fact.line); see \(outcome.path.shellWord)")
        }
        guard outcome.failure != nil else {
            RunStore.linkAsLatest(latest, in: store)
            return Round(status: 0)
        }
        if format == .text, var log = try TestLog.opened(at: outcome.path) {
            try log.read(showing: line)
            line.clear()
            try StandardOutput.writeLine("\n\(log.record.text(log: outcome.path))")
        }
        return Round(status: outcome.status, failures: [outcome])
    }
}
