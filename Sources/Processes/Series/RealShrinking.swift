import Engine
import Files
import Maelstrom
import Runs
import Settings
import Workloads

/// The search for the shortest run of real nodes that still fails in the same way as a recorded
/// one.
package struct RealShrinking: Sendable {
    /// The shortest run that was found.
    package struct Shortest: Sendable {
        package let record: RecordedRun
        package let story: RunStory
        /// The folder of the run.
        package let path: String
        /// The words of the command that repeats the run.
        package let command: [String]
        /// The number of runs with the same options and seed, and of those that failed in the same
        /// way.
        package internal(set) var runCount: Int
        package internal(set) var failureCount: Int
        /// False if nothing shorter failed.
        package internal(set) var isShorter: Bool

        /// True if the run fails whenever it is repeated, as far as is known.
        package var isSure: Bool { runCount > 1 && failureCount == runCount }

        /// Reads the first of the failed runs among `count` with the same options and seed; nil if
        /// none has failed.
        init?(
            _ failed: [RealRuns.Outcome], of count: Int, shorterThan plan: TestPlan
        ) throws {
            guard let shown = failed.first else { return nil }
            var log = try LineReader(path: RunStore.log(in: shown.path))
            var lines: [JSONValue] = []
            while let line = try log.next()?.json { lines.append(line) }
            let (record, steps, ends) = try RunStory.read(lines)
            let lost = record.verdict.findings.firstLost
            story = RunStory(
                steps, about: lost.flatMap { $0 >= 0 ? ValueID($0) : nil },
                names: record.plan.addresses, ends: ends, mistake: record.likelyCause,
                skipsReads: record.plan.workload.hasRepeatableReads)
            (self.record, path, command) = (record, shown.path, record.plan.commandLine)
            (runCount, failureCount) = (count, failed.count)
            isShorter = record.plan.isShorter(than: plan)
        }

        /// The share of runs that fail, in words.
        package var share: String {
            let share =
                runCount == 1
                ? "has failed once" : "fails in \(failureCount) of \(runCount) runs"
            return isShorter ? share : "nothing shorter failed; \(share)"
        }
    }

    /// Returns the number of seeds with which smaller scenarios are tried: more if a run is short.
    private static func seedCount(for scenario: Scenario) -> Int {
        let length = (scenario.workload.timeLimit ?? .zero) + scenario.recovery
        return scenario.workload.hasFinalReads || length > .seconds(12) ? 3 : 9
    }

    /// The number of runs that must confirm a single failure: programs have luck of their own.
    private static let confirmationCount = 3
    private static let finalCount = 10
    /// More programs than these would be late on most machines.
    private static let mostPrograms = 40
    /// The quiet time before the last reads, while the search goes on.
    private static let quickRecovery = TimeSpan.seconds(4)
    private static let patience = Duration.seconds(80)

    private var plan: TestPlan
    private let kind: String
    private let runs: RealRuns

    /// The number of runs that the search has made so far.
    package var runCount: Int { runs.counts.finished }

    /// The reason why nothing can be run; nil if it can.
    package var obstacle: String? { runs.obstacle }

    /// Creates the search for a run like `record`; nil if that did not fail, or if its program is
    /// not known. New runs are stored in `store`, and only take the time that other programs leave
    /// if `givesWay` is true.
    package init?(_ record: RecordedRun, storingIn store: String, givesWay: Bool = false) {
        guard let kind = record.failureKinds.first, !record.plan.command.isEmpty else { return nil }
        (self.plan, self.kind) = (record.plan, kind)
        (plan.jumps, plan.givesWay) = (true, givesWay)
        // Some faults show only in the last reads.
        let first = record.verdict.findings.firstFault
        plan.endsWithProof = first?.isCertain ?? true
        runs = RealRuns(storingIn: store)
    }

    /// Returns the shortest run; nil if no new run failed. If the search is stopped, it returns the
    /// shortest one so far.
    package func shortest(while isWanted: @escaping @Sendable () -> Bool) throws -> Shortest? {
        let start = ContinuousClock.now
        var quick = plan.scenario
        quick.recovery = min(quick.recovery, Self.quickRecovery)
        var shrinking = Shrinking(quick)
        var latest: RealRuns.Outcome?
        let isInTime = { ContinuousClock.now - start < Self.patience && isWanted() }
        // Failures that are rare need more seeds.
        for round in 0..<Self.mostRounds where isInTime() && (round == 0 || isLong(shrinking)) {
            shrinking.run(while: isInTime) { scenarios in
                let found = firstFailing(of: scenarios, round: round, while: isWanted)
                latest = found?.outcome ?? latest
                return found?.scenario
            }
        }
        // A node that repairs slowly needs the whole time.
        var smallest = shrinking.smallest
        smallest.recovery = plan.scenario.recovery
        let seed = smallest.seed
        var outcomes: [RealRuns.Outcome] = []
        // Luck may have chosen a seed that seldom fails.
        for offset in UInt64(0)..<3 where isWanted() {
            let candidate = smallest.seeded(seed &+ offset)
            let new = finalRuns(of: candidate, while: isWanted)
            if outcomes.isEmpty || new.count(where: isSame) > outcomes.count(where: isSame) {
                (smallest, outcomes) = (candidate, new)
            }
            let isFrequent = outcomes.count(where: isSame) * 2 >= outcomes.count
            if isFrequent || !isInTime() { break }
        }
        if !outcomes.contains(where: isSame) && isWanted() {
            outcomes = finalRuns(of: plan.scenario, while: isWanted)
        }
        if !outcomes.contains(where: isSame) { outcomes = [latest].compactMap(\.self) }
        return try shortest(outcomes)
    }

    private static let mostRounds: UInt64 = 4

    /// True if a person needs long to read the shortest run so far.
    private func isLong(_ shrinking: Shrinking) -> Bool {
        let workload = shrinking.smallest.workload
        return workload.rate * (workload.timeLimit ?? .zero).inSeconds > 6
    }

    /// Reads the first run that failed in the same way.
    private func shortest(_ outcomes: [RealRuns.Outcome]) throws -> Shortest? {
        let failed = outcomes.filter(isSame)
        return try Shortest(failed, of: outcomes.count, shorterThan: plan)
    }

    private func isSame(_ outcome: RealRuns.Outcome?) -> Bool {
        outcome?.failures.contains(kind) ?? false
    }

    /// Returns the first of `scenarios` that fails in the same way with most of its seeds, or again
    /// and again with one, and a run that did; nil if none does. Each round has other seeds.
    private func firstFailing(
        of scenarios: [Scenario], round: UInt64, while isWanted: @escaping @Sendable () -> Bool
    ) -> (scenario: Scenario, outcome: RealRuns.Outcome)? {
        let count = (scenarios.map(Self.seedCount).min() ?? 1) * (round == 0 ? 1 : 2)
        // Where time jumps, runs work all the time, so none begins before it is needed.
        let groups = runs.jumps(in: plan) ? scenarios.map { [$0] } : [scenarios]
        var confirmationCount = 0
        for group in groups {
            let all = group.flatMap { scenario in
                (0..<count).map { scenario.seeded(scenario.seed &+ round * 100 &+ UInt64($0)) }
            }
            let outcomes = run(all, while: isWanted)
            for start in stride(from: 0, to: outcomes.count, by: count) {
                let failing = (start..<min(start + count, outcomes.count)).filter {
                    isSame(outcomes[$0])
                }
                guard let first = failing.first, let outcome = outcomes[first] else { continue }
                if failing.count * 2 > count { return (all[first], outcome) }
                guard confirmationCount < 2 else { continue }
                confirmationCount += 1
                let again = run(
                    Array(repeating: all[first], count: Self.confirmationCount), while: isWanted)
                if again.count(where: isSame) * 2 > Self.confirmationCount {
                    return (all[first], outcome)
                }
            }
        }
        return nil
    }

    /// Makes the runs of which one is shown.
    private func finalRuns(
        of scenario: Scenario, while isWanted: @escaping @Sendable () -> Bool
    ) -> [RealRuns.Outcome] {
        run(Array(repeating: scenario, count: Self.finalCount), while: isWanted).compactMap(\.self)
    }

    /// Runs real nodes in each scenario, as many at a time as the machine can carry.
    private func run(
        _ scenarios: [Scenario], while isWanted: @escaping @Sendable () -> Bool
    ) -> [RealRuns.Outcome?] {
        var rest = scenarios.map { plan.changed(to: $0) }[...]
        var outcomes: [RealRuns.Outcome?] = []
        while let first = rest.first, isWanted(), runs.obstacle == nil {
            let count = max(1, Self.mostPrograms / first.names.count)
            outcomes += runs.run(Array(rest.prefix(count)), while: isWanted).outcomes
            rest = rest.dropFirst(count)
        }
        return outcomes
    }
}

extension TestPlan {
    fileprivate func isShorter(than other: TestPlan) -> Bool {
        let (own, former) = (scenario, other.scenario)
        return names.count < other.names.count || own.workload.rate < former.workload.rate
            || own.workload.timeLimit != former.workload.timeLimit || own.faults != former.faults
            || own.nemesis != former.nemesis || own.network != former.network
    }
}
