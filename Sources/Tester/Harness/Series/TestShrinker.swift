import Checkers
import Engine
import Files
import Formats
import Maelstrom
package import Search
import Workloads

/// Shrinks a recorded run of real nodes to a minimal run that fails in the same way.
///
/// `Scenario.shrunk` proposes smaller *candidates*, with fewer nodes, requests or faults, and the
/// shrinker runs the user's program in them. A run fails *in the same way* if it has the recorded
/// run's kind of failure, such as `a wrong sum`. Real programs are not deterministic, so each
/// candidate is run with several seeds.
///
/// The search makes up to four rounds. In each, a candidate is accepted only if it fails with most
/// of its seeds, or reliably with one. *Final runs* then measure how often the smallest one fails.
///
/// Only runs that a correct node passes are tried, so that a minimal run can confirm a fix.
package struct TestShrinker: Sendable {
    /// A scenario with its seed, and a run of it that failed in the same way.
    private struct Reproduction {
        let scenario: Scenario
        let outcome: TestPool.Outcome
    }

    /// The most passes of the search over its candidates. Each of these *rounds* uses different
    /// seeds.
    private static let maxRounds: UInt64 = 4
    /// The distance between the first seeds of two rounds.
    private static let seedsPerRound: UInt64 = 100
    /// The number of runs that confirm a single failure.
    private static let confirmationRunCount = 3
    /// The maximum number of candidates in one list that get such confirming runs.
    private static let maxConfirmations = 2
    /// The maximum number of seeds for the final runs.
    private static let finalSeedCount = 3
    /// The number of final runs for each of these seeds.
    private static let finalRunCount = 10
    /// The maximum number of concurrent programs. More would overload most machines.
    private static let maxPrograms = 40
    /// The recovery period during the search, which is short to save time.
    private static let quickRecovery = TimeSpan.seconds(4)
    /// The real time after which the search begins no new attempt.
    private static let timeout = Duration.seconds(80)

    /// The plan of the recorded run, with the options for all new runs.
    private var plan: TestPlan
    private let failureKind: String
    /// True if the time limit must not shrink, because a correct node might then fail, too.
    private let keepsTimeLimit: Bool
    private let pool: TestPool

    package var runCount: Int { pool.counts.finished }

    /// The reason why the program cannot be run at all; nil if it can.
    package var reasonForNoRuns: String? { pool.obstacle }

    /// The reason why the runs have fallen back from virtual to real time; nil if they have not.
    package var reasonForRealTime: String? { pool.reasonForRealTime }

    /// The reason why a search that was not stopped has found no minimal run, as a clause.
    package var reasonForNoMinimalRun: String {
        if let reasonForNoRuns { return reasonForNoRuns }
        return pool.wasBusy ? "the machine was too busy" : "no new run failed in the same way"
    }

    /// Creates a shrinker for `record`; nil if that run has no failure to reproduce, or if its
    /// program is unknown. New runs are stored in the folder `store`.
    ///
    /// `typedCommand` replaces the recorded program and its arguments. If it is empty, throws a
    /// `TestPlan.UnknownProgram` unless the user has tested that program before.
    package init?(
        _ record: TestRecord, running typedCommand: [String] = [], storingIn store: String,
        isLowPriority: Bool = false
    ) throws {
        // The failure to reproduce depends on the verdict:
        //
        // - Not valid: the first kind of failure, such as `a wrong sum`.
        // - Valid, but with a defect: the tester's `objection` to it, such as `not passed
        //   (deadlock)`. `mustPass`, below, makes new runs fail for such a defect.
        // - Valid, but too slow or too costly: none, since those limits do not fit smaller runs.
        let isValid = record.exitStatus == 0
        let isValidWithDefect = isValid && record.defect != nil
        let failureKind = isValidWithDefect ? record.objection?.failure : record.failureKinds.first
        let hasProgram = !typedCommand.isEmpty || !record.plan.command.isEmpty
        guard let failureKind, hasProgram else { return nil }

        var plan = record.plan
        try plan.trustProgram(replacingItWith: typedCommand)

        // Some kinds of mistake are only *hypotheses*, which a smaller run lacks the evidence to
        // rule out. So new runs may report only those that the recorded run had.
        plan.allowedHypotheses = Set(record.mistakes.map(\.kind))

        // Virtual time may hide a race condition that the recorded run met in real time.
        plan.usesVirtualTime = !record.isStressedInRealTime
        plan.isLowPriority = isLowPriority

        // New runs stop at their first wrong result (anomaly). But they must run to their end if
        // the recorded anomaly is one that later operations can disprove, such as a wrong sum.
        let recordedAnomaly = record.verdict.findings.worstForbiddenAnomaly
        let mayBeDisproved = recordedAnomaly.map { !$0.isCertain } ?? false
        plan.failsFast = !mayBeDisproved

        self.plan = plan
        self.failureKind = failureKind
        keepsTimeLimit = record.mayFailForLackOfTime
        pool = TestPool(storingIn: store, mustPass: isValidWithDefect, staggersStarts: true)
    }

    /// Disturbs the schedule of all new runs to provoke race conditions, even if the recorded run
    /// was calm.
    package mutating func addStress() { plan.isStressed = true }

    /// Returns the minimal run; nil if no new run failed. If the search is stopped, returns the
    /// best run so far.
    ///
    /// Throws instead of returning nil if correct nodes would fail the recorded run too, or if the
    /// program never got ready.
    package func shrink(while shouldContinue: @escaping @Sendable () -> Bool) throws
        -> MinimalRun?
    {
        // `shouldContinue` also stops runs in progress; the time-out only prevents new attempts.
        let start = ContinuousClock.now
        let isInTime = { ContinuousClock.now - start < Self.timeout && shouldContinue() }

        // 1. Search for the smallest scenario that fails.
        let (smallest, latestFailure) = search(isInTime: isInTime, while: shouldContinue)
        let wasCutShort = !isInTime()

        // 2. Measure how often it fails.
        var outcomes = finalRunsOfBestSeed(for: smallest, isInTime: isInTime, while: shouldContinue)

        // 3. If it no longer fails, fall back on the recorded scenario.
        if !outcomes.contains(where: failsAlike) && shouldContinue() {
            if let reason = plan.reasonWhyCorrectNodesFail {
                // Even correct nodes fail that scenario, so it is not run. Only a failure from the
                // search can still show that the program is wrong.
                guard latestFailure != nil else { throw Self.unpassableRun(because: reason) }
            } else {
                outcomes = finalRuns(of: plan.scenario, while: shouldContinue)
            }
        }

        // 4. As a last resort, show the latest failed run of the search.
        if !outcomes.contains(where: failsAlike) {
            if let latestFailure {
                outcomes = [latestFailure]
            } else if let run = outcomes.first, !outcomes.contains(where: \.hasStarted) {
                throw Self.neverReady(in: run)
            }
        }
        return try minimalRun(from: outcomes, wasCutShort: wasCutShort)
    }

    private static func unpassableRun(because reason: String) -> InputFailure {
        InputFailure(
            "a correct node may not pass this run either: \(reason). Test again with more requests."
        )
    }

    private static func neverReady(in run: TestPool.Outcome) -> InputFailure {
        InputFailure(
            "the nodes did not get ready, so the failure could not be repeated. "
                + "To see why, run: \(Launcher.lab.command(["report", run.path]))")
    }

    private func minimalRun(
        from outcomes: [TestPool.Outcome], wasCutShort: Bool
    ) throws -> MinimalRun? {
        let failed = outcomes.filter(failsAlike)
        // A run that never began says nothing about how often the failure occurs.
        let count = outcomes.count { $0.hasStarted || failsAlike($0) }
        guard var run = try MinimalRun(failed, of: count, recovery: plan.scenario.recovery)
        else { return nil }

        run.hypotheses = plan.allowedHypotheses.map { kinds in Set(kinds.map(\.rawValue)) }
        run.wasShrunk = run.scenario.isReduced(from: plan.scenario)
        run.wasCutShort = wasCutShort
        return run
    }

    // MARK: The search

    /// Returns the smallest failing scenario that it finds, with its failed run. If no candidate
    /// fails, returns the recorded scenario without a run. The recovery period may be shortened.
    private func search(
        isInTime: () -> Bool, while shouldContinue: @escaping @Sendable () -> Bool
    ) -> (smallest: Scenario, latestFailure: TestPool.Outcome?) {
        var smallest = plan.scenario
        smallest.recovery = min(smallest.recovery, Self.quickRecovery)
        var latestFailure: TestPool.Outcome?

        for round in 0..<Self.maxRounds where isInTime() {
            // Later rounds bring new seeds, for a rare failure. They are skipped once the run is
            // short enough to read.
            guard round == 0 || isLong(smallest) else { continue }

            // `shrunk` offers lists of candidates, and goes on from the one that is returned.
            smallest = smallest.shrunk(while: isInTime) { candidates in
                guard let found = firstFailing(of: candidates, round: round, while: shouldContinue)
                else { return nil }
                latestFailure = found.outcome
                return found.scenario
            }
        }
        return (smallest, latestFailure)
    }

    /// Returns true if the run has more requests than a reader can easily follow.
    private func isLong(_ scenario: Scenario) -> Bool { scenario.requestCount > 6 }

    /// Returns the first of `candidates` that fails in the same way with most seeds, or repeatedly
    /// with one seed; nil if none does.
    private func firstFailing(
        of candidates: [Scenario], round: UInt64,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) -> Reproduction? {
        // All candidates get the same number of seeds. Later rounds get twice as many.
        let seedCountOfFirstRound = candidates.map(Self.seedCount).min() ?? 1
        let seedCount = round == 0 ? seedCountOfFirstRound : 2 * seedCountOfFirstRound

        // The candidates of a group run concurrently. In real time, all are one group. In virtual
        // time, runs are CPU-bound, so each candidate is a group of its own.
        let groups = pool.usesVirtualTime(in: plan) ? candidates.map { [$0] } : [candidates]

        var confirmationCount = 0
        for group in groups {
            let failuresByCandidate = failedTrials(
                of: group, round: round, seedCount: seedCount, while: shouldContinue)

            for failures in failuresByCandidate {
                guard let found = failures.first else { continue }

                let failsWithMostSeeds = failures.count * 2 > seedCount
                if failsWithMostSeeds { return found }

                // It fails with only a few seeds, so see whether the first of them fails reliably.
                guard confirmationCount < Self.maxConfirmations else { continue }
                confirmationCount += 1
                if failsRepeatedly(found.scenario, while: shouldContinue) { return found }
            }
        }
        return nil
    }

    /// Runs all `candidates` together, each with `seedCount` seeds. Returns a list for each
    /// candidate that was run, with its runs that failed in the same way.
    private func failedTrials(
        of candidates: [Scenario], round: UInt64, seedCount: Int,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [[Reproduction]] {
        // A trial is a candidate with one seed. Each candidate has `seedCount` trials or none, so
        // with 3 seeds, outcomes 0 to 2 belong to one candidate, and 3 to 5 to the next.
        let trials = candidates.flatMap { makeTrials(of: $0, round: round, seedCount: seedCount) }
        let outcomes = run(trials, while: shouldContinue)

        var failuresByCandidate: [[Reproduction]] = []
        for start in stride(from: 0, to: outcomes.count, by: seedCount) {
            var failures: [Reproduction] = []
            for index in start..<min(start + seedCount, outcomes.count) {
                guard let outcome = outcomes[index], failsAlike(outcome) else { continue }
                failures.append(Reproduction(scenario: trials[index], outcome: outcome))
            }
            failuresByCandidate.append(failures)
        }
        return failuresByCandidate
    }

    /// Returns the number of seeds to try for a candidate: 9 if its run is short and has no final
    /// reads, and otherwise 3.
    private static func seedCount(for scenario: Scenario) -> Int {
        let length = (scenario.workload.timeLimit ?? .zero) + scenario.recovery
        let maxShortLength = TimeSpan.seconds(12)
        let isShort = !scenario.workload.hasFinalReads && length <= maxShortLength
        return isShort ? 9 : 3
    }

    /// Returns `seedCount` copies of `candidate`, each with another seed of this round. Returns
    /// none if it cannot find that many seeds with which correct nodes pass.
    private func makeTrials(of candidate: Scenario, round: UInt64, seedCount: Int) -> [Scenario] {
        let firstSeed = candidate.seed &+ round * Self.seedsPerRound
        let trials = passableCopies(of: candidate.seeded(firstSeed), count: seedCount)
        return trials.count == seedCount ? trials : []
    }

    private func failsRepeatedly(
        _ scenario: Scenario, while shouldContinue: @escaping @Sendable () -> Bool
    ) -> Bool {
        let repetitions = Array(repeating: scenario, count: Self.confirmationRunCount)
        let failureCount = run(repetitions, while: shouldContinue).count(where: failsAlike)
        return failureCount * 2 > Self.confirmationRunCount
    }

    // MARK: The final runs

    /// Performs the final runs of `smallest` with one seed after another, until at least half of
    /// them fail. Returns the runs of the seed that failed most often.
    private func finalRunsOfBestSeed(
        for smallest: Scenario, isInTime: () -> Bool,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [TestPool.Outcome] {
        // A node that repairs slowly needs the full recovery period.
        var scenario = smallest
        scenario.recovery = plan.scenario.recovery

        // The search may have picked a seed that seldom fails.
        var best: [TestPool.Outcome] = []
        let seededCopies = passableCopies(of: scenario, count: Self.finalSeedCount)
        for seeded in seededCopies where shouldContinue() {
            let outcomes = finalRuns(of: seeded, while: shouldContinue)
            let failsMoreOften = outcomes.count(where: failsAlike) > best.count(where: failsAlike)
            if best.isEmpty || failsMoreOften { best = outcomes }

            let isFrequent = best.count(where: failsAlike) * 2 >= best.count
            if isFrequent || !isInTime() { break }
        }
        return best
    }

    private func finalRuns(
        of scenario: Scenario, while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [TestPool.Outcome] {
        let repetitions = Array(repeating: scenario, count: Self.finalRunCount)
        return run(repetitions, while: shouldContinue).compactMap(\.self)
    }

    // MARK: Runs

    /// Returns up to `count` copies of `scenario` that correct nodes pass, with seeds from its own
    /// seed on. Returns none if `scenario` changes a time limit that must be kept.
    private func passableCopies(of scenario: Scenario, count: Int) -> [Scenario] {
        let hasOtherTimeLimit = scenario.workload.timeLimit != plan.scenario.workload.timeLimit
        if keepsTimeLimit && hasOtherTimeLimit { return [] }

        // The seed decides the requests and the faults, so correct nodes may fail with some seeds.
        let maxAttempts = UInt64(4 * count)
        var found: [Scenario] = []
        for offset in 0..<maxAttempts where found.count < count {
            let seeded = scenario.seeded(scenario.seed &+ offset)
            let correctNodesPass = plan.changed(to: seeded).reasonWhyCorrectNodesFail == nil
            if correctNodesPass { found.append(seeded) }
        }
        return found
    }

    private func failsAlike(_ outcome: TestPool.Outcome?) -> Bool {
        outcome?.failures.contains(failureKind) ?? false
    }

    /// Runs real nodes in each scenario, as many at a time as the machine can handle. Returns fewer
    /// outcomes than scenarios if it stops early.
    private func run(
        _ scenarios: [Scenario], while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [TestPool.Outcome?] {
        var remaining = scenarios.map { plan.changed(to: $0) }[...]
        var outcomes: [TestPool.Outcome?] = []
        while let first = remaining.first, shouldContinue(), pool.obstacle == nil {
            let batchSize = max(1, Self.maxPrograms / first.nodeNames.count)
            outcomes += pool.run(Array(remaining.prefix(batchSize)), while: shouldContinue).outcomes
            remaining = remaining.dropFirst(batchSize)
        }
        return outcomes
    }
}

extension Scenario {
    fileprivate func isReduced(from other: Scenario) -> Bool {
        nodeCount < other.nodeCount || workload.rate < other.workload.rate
            || workload.timeLimit != other.workload.timeLimit || faults != other.faults
            || nemesis != other.nemesis || network != other.network
    }
}
