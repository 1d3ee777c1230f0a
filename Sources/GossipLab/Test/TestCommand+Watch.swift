import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Search
import Synchronization

/// Watch mode (`--watch`): tests the program again after each edit.
///
/// After a failure, it shrinks the run to a `MinimalRun`. After an edit, it first repeats the
/// minimal run and the seeds that had failed, and answers with lines such as:
///
///     minimal run  valid now
///     seed 103     still fails: lost values
extension TestCommand {
    private static let maxRepeatedSeeds = 5
    /// The time after which a search that has no result yet says so.
    private static let slowSearchNoticeDelay = Duration.seconds(10)

    /// Runs the test, and again after each change to the program, until Ctrl-C.
    ///
    /// After a change, it repeats the known failures. If none counts any more, it runs the whole
    /// test. Then it shrinks a failure, at a low priority, while it waits for the next change.
    func runWatchMode() throws {
        let plan = try plan
        let program = WatchedProgram(
            path: plan.program, arguments: plan.arguments, build: plan.build)

        let watchesSources = plan.build != nil
        if watchesSources && WatchedProgram.hasSources(in: store) {
            StandardError.writeLine(
                "Note: the runs are stored beside the sources in '\(store)'; '--store' names "
                    + "another folder.")
        }
        let watched = watchesSources ? "sources" : "program"
        let waitingNotice = "Waiting for a change to the \(watched). Ctrl-C quits."

        // The failures that are known from earlier rounds: the failed seeds, and the minimal run.
        var failures: [TestPool.Outcome] = []
        var minimal: MinimalRun?
        while true {
            let isBuilt = try build(program.build)
            if isBuilt {
                do {
                    try retry(&minimal, &failures)
                } catch let error as TesterTooSlow {
                    throw ExitCode(continueInOptimizedTester(because: error.reason).exitStatus)
                }
                let areKnownFailuresFixed = minimal == nil && failures.isEmpty
                if areKnownFailuresFixed {
                    let result = try runWholeTest()
                    try write(result)
                    failures = result.failures
                }

                StandardError.writeLine(waitingNotice)
                let shrunk = try shrink(minimal, or: failures.first, untilChangeOf: program)
                if let shrunk { minimal = shrunk }
            } else {
                StandardError.writeLine(waitingNotice)
            }

            let changedName = program.waitForChange { !ProgressLine.isInterrupted }
            guard let changedName else { throw ExitCode.interrupted }
            try StandardOutput.writeLine("\n\(changedName) has changed.")
        }
    }

    // MARK: Between changes

    /// Shrinks `minimal` further, or else `failure`, and prints the new minimal run. Returns nil if
    /// there is nothing to shrink, or if the search finds no minimal run.
    private func shrink(
        _ minimal: MinimalRun?, or failure: TestPool.Outcome?, untilChangeOf program: WatchedProgram
    ) throws -> MinimalRun? {
        guard let path = Self.folderToShrink(minimal, or: failure) else { return nil }

        let isResultWanted = { @Sendable in !ProgressLine.isInterrupted && !program.hasChanged }

        // The search polls `shouldContinue`, which therefore also prints the notice about a slow
        // search: at most once, and not if a minimal run is known already.
        let start = ContinuousClock.now
        let isNoticePending = Atomic(minimal == nil)
        let shouldContinue = { @Sendable in
            let isSlow = ContinuousClock.now - start > Self.slowSearchNoticeDelay
            if isSlow, isNoticePending.exchange(false, ordering: .relaxed) {
                StandardError.writeLine(
                    "Still shrinking the failure. That has low priority, so a busy machine delays it."
                )
            }
            return isResultWanted()
        }

        var found: MinimalRun?
        var reasonForNone: String?
        do {
            let search = try TestShrinker(
                likeRunIn: path, storingIn: "\(store)/shrink", isLowPriority: true,
                while: shouldContinue)
            found = try search?.shrink(while: shouldContinue)
            reasonForNone = search?.reasonForNoMinimalRun
        } catch {
            reasonForNone = "\(error)"
        }

        guard isResultWanted() else { return found }
        if let found {
            try StandardOutput.writeLine(found.text)
        } else if minimal == nil, let reasonForNone {
            try StandardOutput.writeLine(Fact("minimal", "none: \(reasonForNone)").line)
        }
        return found
    }

    private static func folderToShrink(
        _ minimal: MinimalRun?, or failure: TestPool.Outcome?
    ) -> String? {
        // A minimal run that has failed in each of several runs is final. From any other, such as
        // the best run of an interrupted search, the search resumes.
        if let minimal { return minimal.isReproducible ? nil : minimal.path }

        guard let failure, failure.canBeShrunk else { return nil }
        return failure.path
    }

    // MARK: After a change

    /// Repeats the minimal run and, unless that proves the program wrong, the failed seeds.
    /// Afterwards, `minimal` and `failures` have only the failures that still count.
    ///
    /// A program that is correct for the whole test may fail a smaller run, such as one that lacks
    /// the node through which the program relays all messages. So a new failure of the minimal run
    /// counts only in two cases:
    ///
    /// - It is a *proof*: the replies are wrong in a way that no size of the test excuses.
    /// - A seed, which is a run of full size, fails in the same way.
    ///
    /// Otherwise the minimal run is reported as `inconclusive`.
    private func retry(_ minimal: inout MinimalRun?, _ failures: inout [TestPool.Outcome]) throws {
        // 1. Repeat the minimal run. The repetition is nil unless it fails again.
        let progress = ProgressLine()
        let repetition = try minimal?.reproduceFailure(plan, storingIn: store) {
            progress.update { "repeating the minimal run" }
        }
        progress.clear()
        if ProgressLine.isInterrupted { return }
        if minimal != nil && repetition == nil {
            try StandardOutput.writeLine(Fact("minimal run", "valid now").line)
        }
        // The old minimal run is outdated. Step 3 stores the new one if its failure counts.
        minimal = nil

        // 2. Repeat the failed seeds. If the program is already proven wrong, skip that, and keep
        // their old outcomes.
        let isProvenWrong = repetition?.isProof ?? false
        var seeds = RepeatedSeeds(outcomes: failures)
        if !isProvenWrong { seeds = try repeatSeeds(of: failures) }
        if ProgressLine.isInterrupted { return }
        failures = seeds.outcomes.filter { $0.failure != nil }

        // 3. Report, and keep the minimal run if its failure counts.
        var lines = seeds.facts.map(\.line)
        if let run = repetition?.run {
            let failureKindsOfSeeds = failures.flatMap(\.failures)  // Such as `lost values`.
            let seedFailsAlike = failureKindsOfSeeds.contains(run.failureKind)
            let isConfirmed = isProvenWrong || seedFailsAlike
            if isConfirmed { minimal = run }
            lines = Self.report(on: run, isConfirmed: isConfirmed, seedLines: lines)
        }
        for line in lines { try StandardOutput.writeLine(line) }
    }

    /// Returns the lines about a minimal run that has failed again. If the failure counts
    /// (`isConfirmed`), they explain it, and the `seedLines` are left out. Otherwise those follow.
    private static func report(on run: MinimalRun, isConfirmed: Bool, seedLines: [String])
        -> [String]
    {
        if isConfirmed {
            return [Fact("minimal run", "still fails: \(run.failureKind)").line] + run.conclusion
        }
        let text = "inconclusive: \(run.failureKind), but not in a run of full size"
        return [Fact("minimal run", text).line, Fact("repeat", run.command).line] + seedLines
    }

    private struct RepeatedSeeds {
        let outcomes: [TestPool.Outcome]
        var facts: [Fact] = []
    }

    /// Repeats the first few failed seeds. Skips a seed with which even correct nodes would fail,
    /// as in a run with too few requests.
    private func repeatSeeds(of failures: [TestPool.Outcome]) throws -> RepeatedSeeds {
        let progress = ProgressLine()
        let pool = TestPool(storingIn: store, mustPass: requiresPass)
        let plan = try plan
        let plans = failures.prefix(Self.maxRepeatedSeeds)
            .map(plan.repeating)
            .filter { $0.reasonWhyCorrectNodesFail == nil }

        let activity = plans.count == 1 ? "the seed that failed before" : "seeds that failed before"
        let results = pool.run(plans) { progress.update { activity } }
        progress.clear()
        let outcomes = results.outcomes.compactMap(\.self)  // Nil is an unfinished run.

        var facts: [Fact] = []
        if let reason = pool.reasonForRealTime {
            facts.append(Fact("real time", "because \(reason)"))
        }
        facts += outcomes.map { Fact("seed \($0.seed)", $0.textAfterRepetition) }
        return RepeatedSeeds(outcomes: outcomes, facts: facts)
    }
}

extension TestPlan {
    /// Returns the plan with the seed and the random faults of a failed run, and in real time if
    /// that run had used real time under `--stress`. Otherwise idle time may be skipped.
    fileprivate func repeating(_ failure: TestPool.Outcome) -> TestPlan {
        var plan = self
        plan.scenario.seed = failure.seed
        plan.scenario.nemesis.families = failure.faultFamilies
        if failure.isStressedInRealTime { plan.usesVirtualTime = false }
        return plan
    }
}

extension TestPool.Outcome {
    /// The verdict on a seed that had failed before, such as `still fails: lost values`.
    fileprivate var textAfterRepetition: String {
        if let failure { return "still fails: \(failure)" }
        if let objection { return "valid now, but \(objection.failure)" }
        return "valid now"
    }
}
