import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Search
import Synchronization

/// Watch mode: tests the program again after each edit.
extension TestCommand {
    private static let maxRepeatedSeeds = 5
    /// The time after which a search that has no result yet says so.
    private static let patience = Duration.seconds(10)

    /// Runs the test, and again after each change to the program, until Ctrl-C.
    ///
    /// Between changes, it shrinks the failure at a low priority. After a change it runs the
    /// minimal run, then the failed seeds, and then the whole test. It stops at the first stage
    /// that shows a failure, and ends each run as soon as the run cannot be valid.
    func runWatchMode() throws {
        let plan = try plan
        let program = WatchedProgram(
            path: plan.program, arguments: plan.arguments, build: plan.build)
        if plan.build != nil && WatchedProgram.hasSources(in: store) {
            StandardError.writeLine(
                "Note: the runs are stored beside the sources in '\(store)'; '--store' names "
                    + "another folder.")
        }
        let waiting =
            "Waiting for a change to the \(plan.build == nil ? "program" : "sources"). Ctrl-C quits."
        var failures: [TestPool.Outcome] = []
        var minimal: MinimalRun?
        while true {
            if try build(program.build) {
                try retry(&minimal, &failures)
                if minimal == nil && failures.isEmpty { failures = try runWholeTest().failures }
                StandardError.writeLine(waiting)
                minimal = try shrunk(minimal, or: failures.first, until: program) ?? minimal
            } else {
                StandardError.writeLine(waiting)
            }
            let name = program.waitForChange { !ProgressLine.isInterrupted }
            guard let name else { throw ExitCode.interrupted }
            try StandardOutput.writeLine("\n\(name) has changed.")
        }
    }

    /// Shrinks the failure until `program` changes, and prints the minimal run. Returns nil if
    /// there is nothing to shrink, or if the search fails, which it reports.
    private func shrunk(
        _ minimal: MinimalRun?, or failure: TestPool.Outcome?, until program: WatchedProgram
    ) throws -> MinimalRun? {
        let start = ContinuousClock.now
        let hasSpoken = Atomic(minimal != nil)
        let shouldContinue = { @Sendable in
            if .now - start > Self.patience, !hasSpoken.exchange(true, ordering: .relaxed) {
                StandardError.writeLine(
                    "Still shrinking the failure. That has low priority, so a busy machine delays it."
                )
            }
            return !ProgressLine.isInterrupted && !program.hasChanged
        }
        let failed = failure.flatMap { $0.canBeShrunk ? $0 : nil }
        // An interrupted search resumes from its best run.
        guard let path = minimal.map({ $0.isReproducible ? nil : $0.path }) ?? failed?.path else {
            return nil
        }
        var (found, reason): (MinimalRun?, String?)
        do {
            let search = try TestShrinker(
                likeRunIn: path, storingIn: "\(store)/shrink", isLowPriority: true,
                while: shouldContinue)
            found = try search?.shrink(while: shouldContinue)
            reason = search?.reasonForNoMinimalRun
        } catch {
            reason = "\(error)"
        }
        let excuse = minimal == nil ? reason.map { Fact("minimal", "none: \($0)").line } : nil
        hasSpoken.store(true, ordering: .relaxed)
        if shouldContinue(), let text = found?.text ?? excuse { try StandardOutput.writeLine(text) }
        return found
    }

    /// Repeats the minimal run and, unless that proves the program wrong, the failed seeds. Keeps
    /// the runs that still fail.
    ///
    /// A program that is correct for the whole test may fail a smaller run, such as one without
    /// its hub. So any other failure counts only if a seed fails in the same way. Otherwise the
    /// minimal run is reported as `inconclusive`.
    private func retry(_ minimal: inout MinimalRun?, _ failures: inout [TestPool.Outcome]) throws {
        let line = ProgressLine()
        let again = try minimal?.repeated(plan, storingIn: store) {
            line.update { "repeating the minimal run" }
        }
        line.clear()
        if ProgressLine.isInterrupted { return }
        if minimal != nil && again == nil {
            try StandardOutput.writeLine(Fact("minimal run", "valid now").line)
        }
        minimal = nil
        let (outcomes, facts) = again?.isProof == true ? (failures, []) : try runAgain(failures)
        if ProgressLine.isInterrupted { return }
        failures = outcomes.filter { $0.failure != nil }
        var lines = facts.map(\.line)
        if let (run, isProof) = again {
            if isProof || failures.contains(where: { $0.failures.contains(run.failureKind) }) {
                minimal = run
                lines =
                    [Fact("minimal run", "still fails: \(run.failureKind)").line] + run.conclusion
            } else {
                let text = "inconclusive: \(run.failureKind), but not in a run of full size"
                lines = [Fact("minimal run", text).line, Fact("repeat", run.command).line] + lines
            }
        }
        for line in lines { try StandardOutput.writeLine(line) }
    }

    /// Repeats the failed seeds, and returns their outcomes with the lines about them. Skips a seed
    /// with too few requests for a correct node to pass.
    private func runAgain(_ failures: [TestPool.Outcome]) throws -> ([TestPool.Outcome], [Fact]) {
        let (line, runs) = (ProgressLine(), TestPool(storingIn: store, mustPass: mustPass))
        let plan = try plan
        let plans = failures.prefix(Self.maxRepeatedSeeds).map { failure in
            var plan = plan
            plan.scenario.seed = failure.seed
            plan.scenario.nemesis.families = failure.faultFamilies
            if failure.isStressedInRealTime { plan.usesVirtualTime = false }
            return plan
        }.filter { $0.reasonWhyCorrectNodesFail == nil }
        let outcomes = runs.run(plans) {
            line.update { "\(plans.count == 1 ? "the seed that" : "seeds that") failed before" }
        }.outcomes.compactMap(\.self)
        line.clear()
        let facts = outcomes.map { outcome in
            let text =
                outcome.failure.map { "still fails: \($0)" }
                ?? outcome.objection.map { "valid now, but \($0.failure)" } ?? "valid now"
            return Fact("seed \(outcome.seed)", text)
        }
        let realTime = runs.reasonForRealTime.map { Fact("real time", "because \($0)") }
        return (outcomes, [realTime].compactMap(\.self) + facts)
    }
}
