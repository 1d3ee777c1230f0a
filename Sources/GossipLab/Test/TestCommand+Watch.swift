import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Search

/// Watch mode: tests the program again after each edit.
extension TestCommand {
    private static let maxRepeatedSeeds = 5

    /// Runs the test, and again after each change to the program, until Ctrl-C.
    ///
    /// Between changes, it shrinks the failure. After a change it runs the minimal run, then the
    /// failed seeds, and then the whole test; each stage runs only if the previous stage is valid.
    func runWatchMode() throws {
        let plan = try plan
        let program = WatchedProgram(
            path: plan.program, arguments: plan.arguments, build: plan.build, store: store)
        let waiting =
            "Waiting for a change to the \(plan.build == nil ? "program" : "sources"). Ctrl-C quits."
        var failures: [TestPool.Outcome] = []
        var minimal: MinimalRun?
        while true {
            if try build(program.build) {
                minimal = try minimal.flatMap(repeated)
                if minimal == nil && !failures.isEmpty { failures = try runAgain(failures) }
                if minimal == nil && failures.isEmpty { failures = try runRound().failures }
                StandardError.writeLine(waiting)
                minimal = try shrunk(minimal, or: failures.first, until: program) ?? minimal
            } else {
                StandardError.writeLine(waiting)
            }
            let name = program.nextChange { !ProgressLine.isInterrupted }
            guard let name else { throw ExitCode.interrupted }
            try StandardOutput.writeLine("\n\(name) has changed.")
        }
    }

    /// Shrinks the failure until `program` changes, and prints the minimal run. Returns nil if
    /// there is nothing to shrink.
    private func shrunk(
        _ minimal: MinimalRun?, or failure: TestPool.Outcome?, until program: WatchedProgram
    ) throws -> MinimalRun? {
        let shouldContinue = { @Sendable in !ProgressLine.isInterrupted && !program.hasChanged }
        let failed = failure.flatMap { $0.canBeShrunk ? $0 : nil }
        // An interrupted search resumes from its best run. Shrinking needs a readable log.
        guard let path = minimal.map({ $0.isReproducible ? nil : $0.path }) ?? failed?.path,
            let search = try? TestShrinker(
                likeRunIn: path, storingIn: "\(store)/shrink", isLowPriority: true,
                while: shouldContinue),
            let found = try? search.shrink(while: shouldContinue)
        else { return nil }
        if shouldContinue() { try StandardOutput.writeLine(found.text) }
        return found
    }

    /// Repeats the minimal run. Returns the new run if it still fails.
    private func repeated(_ run: MinimalRun) throws -> MinimalRun? {
        let line = ProgressLine()
        let new = try run.repeated(plan, storingIn: store) {
            line.update { "repeating the minimal run" }
        }
        line.clear()
        if ProgressLine.isInterrupted { return run }
        let text = new.map { "still fails: \($0.failure)" } ?? "valid now"
        try StandardOutput.writeLine(Fact("minimal run", text).line)
        for line in new?.conclusion ?? [] { try StandardOutput.writeLine(line) }
        return new
    }

    /// Repeats the failed seeds, and returns the runs that still fail.
    private func runAgain(_ failures: [TestPool.Outcome]) throws -> [TestPool.Outcome] {
        let (line, runs) = (ProgressLine(), TestPool(storingIn: store, mustPass: mustPass))
        let plan = try plan
        let plans = failures.prefix(Self.maxRepeatedSeeds).map { failure in
            var plan = plan
            plan.scenario.seed = failure.seed
            if failure.isStressedInRealTime { plan.usesVirtualTime = false }
            return plan
        }
        let outcomes = runs.run(plans) {
            line.update { "\(plans.count == 1 ? "the seed that" : "seeds that") failed before" }
        }.outcomes.compactMap(\.self)
        line.clear()
        if let reason = runs.reasonForRealTime {
            try StandardOutput.writeLine(Fact("real time", "because \(reason)").line)
        }
        for outcome in outcomes {
            let text =
                outcome.failure.map { "still fails: \($0)" }
                ?? outcome.objection.map { "valid now, but \($0.failure)" } ?? "valid now"
            try StandardOutput.writeLine(Fact("seed \(outcome.seed)", text).line)
        }
        return outcomes.filter { $0.failure != nil }
    }
}
