import Checkers
import Engine
package import Files
import Formats
import Maelstrom
package import Search
import Workloads

/// Shrinks a recorded run of real nodes to a minimal run that fails in the same way.
///
/// Only runs that a correct node passes are tried, so that a minimal run can confirm a fix.
package struct TestShrinker: Sendable {
    /// Returns the number of seeds to try for a candidate scenario. Short runs get more seeds.
    private static func seedCount(for scenario: Scenario) -> Int {
        let length = (scenario.workload.timeLimit ?? .zero) + scenario.recovery
        return scenario.workload.hasFinalReads || length > .seconds(12) ? 3 : 9
    }

    /// The number of runs that confirm a single failure, since real programs are not deterministic.
    private static let confirmationCount = 3
    private static let finalCount = 10
    /// The maximum number of concurrent programs. More would overload most machines.
    private static let maxPrograms = 40
    /// The shortened recovery period that is used while shrinking.
    private static let quickRecovery = TimeSpan.seconds(4)
    private static let timeout = Duration.seconds(80)

    private var plan: TestPlan
    private let kind: String
    private let keepsTimeLimit: Bool
    private let runs: TestPool

    /// The number of runs that the search has made so far.
    package var runCount: Int { runs.counts.finished }

    /// The reason why nothing can be run; nil if it can.
    package var obstacle: String? { runs.obstacle }

    /// The reason why the nodes are no longer traced; nil while they are.
    package var reasonForRealTime: String? { runs.reasonForRealTime }

    /// The reason why a search that was not stopped has found no minimal run, as a clause.
    package var reasonForNoMinimalRun: String {
        obstacle
            ?? (runs.wasBusy
                ? "the machine was too busy" : "no new run failed in the same way")
    }

    /// Creates a shrinker for `record`; nil if that run is valid and has no defect, or if its
    /// program is unknown. New runs are stored in `store`.
    package init?(_ record: TestRecord, storingIn store: String, isLowPriority: Bool = false) {
        // Only defects are shrunk, because a challenge's limits do not apply to smaller runs.
        let mustPass = record.exitStatus == 0 && record.defect != nil
        guard let kind = mustPass ? record.objection?.failure : record.failureKinds.first,
            !record.plan.command.isEmpty
        else { return nil }
        (self.plan, self.kind, keepsTimeLimit) = (record.plan, kind, record.mayFailForLackOfTime)
        plan.allowedHypotheses = Set(record.mistakes.map(\.kind))
        (plan.usesVirtualTime, plan.isLowPriority) = (!record.isStressedInRealTime, isLowPriority)
        // Some anomalies show only in the final reads.
        let first = record.verdict.findings.worstForbiddenAnomaly
        plan.failsFast = first?.isCertain ?? true
        runs = TestPool(storingIn: store, mustPass: mustPass)
    }

    /// Puts all new runs under stress, even if the recorded run was not.
    package mutating func addStress() { plan.isStressed = true }

    /// Returns the minimal run; nil if no new run failed. If the search is stopped, returns the
    /// best run so far. Throws if only the recorded run fails, and a correct node would too.
    package func shrink(while shouldContinue: @escaping @Sendable () -> Bool) throws
        -> MinimalRun?
    {
        let start = ContinuousClock.now
        var smallest = plan.scenario
        smallest.recovery = min(smallest.recovery, Self.quickRecovery)
        var latest: TestPool.Outcome?
        let isInTime = { ContinuousClock.now - start < Self.timeout && shouldContinue() }
        // Failures that are rare need more seeds.
        for round in 0..<Self.maxRounds where isInTime() && (round == 0 || isLong(smallest)) {
            smallest = smallest.shrunk(while: isInTime) { scenarios in
                let found = firstFailing(of: scenarios, round: round, while: shouldContinue)
                latest = found?.outcome ?? latest
                return found?.scenario
            }
        }
        let wasCutShort = !isInTime()

        // A node that repairs slowly needs the full recovery period.
        smallest.recovery = plan.scenario.recovery
        var outcomes: [TestPool.Outcome] = []
        // The search may have picked a seed that seldom fails.
        for candidate in passable(smallest, count: 3) where shouldContinue() {
            let new = finalRuns(of: candidate, while: shouldContinue)
            if outcomes.isEmpty || new.count(where: isSame) > outcomes.count(where: isSame) {
                (smallest, outcomes) = (candidate, new)
            }
            let isFrequent = outcomes.count(where: isSame) * 2 >= outcomes.count
            if isFrequent || !isInTime() { break }
        }
        if !outcomes.contains(where: isSame) && shouldContinue() {
            if let reason = plan.reasonWhyCorrectNodesFail {
                guard latest != nil else {
                    throw InputFailure(
                        "a correct node may not pass this run either: \(reason). Test again with "
                            + "more requests.")
                }
            } else {
                outcomes = finalRuns(of: plan.scenario, while: shouldContinue)
            }
        }
        if !outcomes.contains(where: isSame) { outcomes = [latest].compactMap(\.self) }
        let (failed, recovery) = (outcomes.filter(isSame), plan.scenario.recovery)
        guard var run = try MinimalRun(failed, of: outcomes.count, recovery: recovery) else {
            return nil
        }
        run.hypotheses = plan.allowedHypotheses.map { Set($0.map(\.rawValue)) }
        run.wasShrunk = run.scenario.isShorter(than: plan.scenario)
        run.wasCutShort = wasCutShort
        return run
    }

    private static let maxRounds: UInt64 = 4

    /// True if the run has too many requests to read quickly.
    private func isLong(_ scenario: Scenario) -> Bool { scenario.requestCount > 6 }

    /// Returns `scenario` with up to `count` seeds, from its own seed on, with which correct nodes
    /// pass it.
    private func passable(_ scenario: Scenario, count: Int) -> [Scenario] {
        if keepsTimeLimit && scenario.workload.timeLimit != plan.scenario.workload.timeLimit {
            return []
        }
        var found: [Scenario] = []
        for offset in 0..<UInt64(4 * count) where found.count < count {
            let seeded = scenario.seeded(scenario.seed &+ offset)
            if plan.changed(to: seeded).reasonWhyCorrectNodesFail == nil { found.append(seeded) }
        }
        return found
    }

    private func isSame(_ outcome: TestPool.Outcome?) -> Bool {
        outcome?.failures.contains(kind) ?? false
    }

    /// Returns the first of `scenarios` that fails in the same way with most seeds, or repeatedly
    /// with one seed, together with a failed run; nil if none does. Each round uses different
    /// seeds.
    private func firstFailing(
        of scenarios: [Scenario], round: UInt64,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) -> (scenario: Scenario, outcome: TestPool.Outcome)? {
        let count = (scenarios.map(Self.seedCount).min() ?? 1) * (round == 0 ? 1 : 2)
        // In virtual time, runs are CPU-bound, so try one scenario at a time.
        let groups = runs.usesVirtualTime(in: plan) ? scenarios.map { [$0] } : [scenarios]
        var confirmationCount = 0
        for group in groups {
            let all = group.map { passable($0.seeded($0.seed &+ round * 100), count: count) }
                .filter { $0.count == count }.flatMap(\.self)
            let outcomes = run(all, while: shouldContinue)
            for start in stride(from: 0, to: outcomes.count, by: count) {
                let failing = (start..<min(start + count, outcomes.count)).filter {
                    isSame(outcomes[$0])
                }
                guard let first = failing.first, let outcome = outcomes[first] else { continue }
                if failing.count * 2 > count { return (all[first], outcome) }
                guard confirmationCount < 2 else { continue }
                confirmationCount += 1
                let again = run(
                    Array(repeating: all[first], count: Self.confirmationCount),
                    while: shouldContinue)
                if again.count(where: isSame) * 2 > Self.confirmationCount {
                    return (all[first], outcome)
                }
            }
        }
        return nil
    }

    /// Performs the final runs, which measure the failure rate and supply the run to show.
    private func finalRuns(
        of scenario: Scenario, while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [TestPool.Outcome] {
        run(Array(repeating: scenario, count: Self.finalCount), while: shouldContinue).compactMap(
            \.self)
    }

    /// Runs real nodes in each scenario, as many at a time as the machine can handle.
    private func run(
        _ scenarios: [Scenario], while shouldContinue: @escaping @Sendable () -> Bool
    ) -> [TestPool.Outcome?] {
        var rest = scenarios.map { plan.changed(to: $0) }[...]
        var outcomes: [TestPool.Outcome?] = []
        while let first = rest.first, shouldContinue(), runs.obstacle == nil {
            let count = max(1, Self.maxPrograms / first.nodeNames.count)
            outcomes += runs.run(Array(rest.prefix(count)), while: shouldContinue).outcomes
            rest = rest.dropFirst(count)
        }
        return outcomes
    }
}

extension TestShrinker {
    /// Creates a shrinker for the run in the folder `path`. Also returns nil if `shouldContinue`
    /// returns false before the log is read.
    package init?(
        likeRunIn path: String, storingIn store: String, isLowPriority: Bool = false,
        while shouldContinue: () -> Bool
    ) throws {
        var lines = try LineReader(path: RunStore.logPath(in: path))
        guard let head = try lines.next()?.json else { throw Self.cutOffLog(in: path) }
        var reader = try TestRecord.Reader(head)
        while let line = try lines.next()?.json {
            guard shouldContinue() else { return nil }
            _ = try reader.read(line)
        }
        if reader.record.isCutOff { throw Self.cutOffLog(in: path) }
        self.init(reader.record, storingIn: store, isLowPriority: isLowPriority)
    }

    /// Returns the error for a log that is empty, or lacks its end.
    package static func cutOffLog(in path: String, isEmpty: Bool = false) -> InputFailure {
        InputFailure(
            "the log in '\(path)' is \(isEmpty ? "empty" : "cut off"), so the run has no verdict. "
                + "Its disk was full, or the test was killed or still runs: check the free space, "
                + "and run the test again.")
    }
}

extension Scenario {
    fileprivate func isShorter(than other: Scenario) -> Bool {
        nodeCount < other.nodeCount || workload.rate < other.workload.rate
            || workload.timeLimit != other.workload.timeLimit || faults != other.faults
            || nemesis != other.nemesis || network != other.network
    }
}
