import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// Concurrent runs of real nodes, each on its own thread.
///
/// In virtual time a run is CPU-bound, so there is one run per CPU. In real time, runs mostly
/// sleep, so all run at once.
package final class TestPool: Sendable {
    /// A proven mistake or an exceeded limit, which Maelstrom's verdict need not show.
    package struct Objection: Hashable, Sendable {
        /// The kind for exceeded limits.
        static let exceededLimitsKind = "too costly or slow"

        /// The kind in a few words, such as `deadlock`. It is equal for runs with the same mistake.
        package let kind: String
        /// The finding of one run, as a clause.
        package let text: String

        /// The kind of failure of a valid run that must pass.
        package var failure: String { "not passed (\(kind))" }
    }

    /// The result of one run.
    package struct Outcome: Hashable, Sendable {
        package let seed: UInt64
        /// The exit status that the run alone would have had.
        package let exitStatus: Int32
        /// The kinds of failure in a few words, the most important first; empty for a valid run,
        /// unless it must pass and does not.
        package let failures: [String]
        /// The folder of the run.
        package let path: String
        /// The idle time that virtual time skipped.
        package var skippedTime = TimeSpan.zero
        /// The reason for falling back from virtual to real time; nil if there was no fallback.
        package var virtualTimeObstacle: String?
        /// True if the run was under stress, and must be repeated in real time.
        package var isStressedInRealTime = false
        /// The reason why a node never got ready, if known: its last line on standard error, or the
        /// request that it did not reply to.
        package var errorLine: String?
        /// The reason why the run does not pass, even if it is valid; nil if there is none.
        package var objection: Objection?
        /// The families of random faults that the run had.
        package var faultFamilies: [Nemesis.Family] = []
        /// True if the challenge requires partitions, and the run has not had them.
        package var lacksPartitions = false
        /// The result in the challenge that was named; nil for none.
        package var challengeResult: ChallengeResult?
        /// The reasons why the run is not judged in its challenge.
        package var reasonsNotJudged: [ChallengeVerdict.Gap] = []
        /// True if the replies prove the nodes wrong, whatever size of test they are meant for.
        var hasConclusiveAnomaly = false

        /// The most important kind of failure; nil for a valid run.
        package var failure: String? { failures.first }

        /// True if the run is valid, has no objection, and has passed its challenge if it has one.
        package var isPassed: Bool {
            failure == nil && objection == nil && reasonsNotJudged.isEmpty
        }

        /// False if the program did not even start.
        package var hasStarted: Bool { failure != TestRecord.neverReadyKind }

        /// False if the program did not start, or if the run only exceeds limits, which do not
        /// apply to smaller runs.
        package var canBeShrunk: Bool {
            hasStarted && objection?.kind != Objection.exceededLimitsKind
        }
    }

    /// The state that the threads share.
    private struct SharedState {
        var finishedCount = 0
        var failedCount = 0
        /// True if a run had to take real time.
        var needsRealTime = false
        /// The reason why the nodes are no longer traced; nil while they are.
        var reasonForRealTime: String?
        /// The reason why the program cannot be run, or the store cannot be used.
        var obstacle: String?
        var wasBusy = false
    }

    private let store: String
    private let mustPass: Bool
    private let shared = Mutex(SharedState())

    /// Creates a pool whose results go into the folder `store`. If `mustPass` is true, a valid run
    /// with an objection fails.
    package init(storingIn store: String, mustPass: Bool = false) {
        (self.store, self.mustPass) = (store, mustPass)
    }

    /// The numbers of finished and failed runs.
    package var counts: (finished: Int, failed: Int) {
        shared.withLock { ($0.finishedCount, $0.failedCount) }
    }

    /// The reason why nothing can be run; nil if it can.
    package var obstacle: String? { shared.withLock(\.obstacle) }

    /// The reason why the nodes are no longer traced; nil while they are.
    package var reasonForRealTime: String? { shared.withLock(\.reasonForRealTime) }

    /// True if a low-priority run was discarded, because the machine was busy.
    var wasBusy: Bool { shared.withLock(\.wasBusy) }

    /// Returns true if `plan` requests virtual time, and no run so far has needed real time.
    package func usesVirtualTime(in plan: TestPlan) -> Bool {
        plan.usesVirtualTime && !shared.withLock(\.needsRealTime)
    }

    /// Runs all `plans` concurrently. Stops early when `shouldContinue`, which is called on several
    /// threads, returns false.
    ///
    /// Returns the outcomes in the order of the plans, with nil for unfinished runs, and the p99
    /// lateness of the machine's timers.
    package func run(
        _ plans: [TestPlan], while shouldContinue: @escaping @Sendable () -> Bool
    ) -> (outcomes: [Outcome?], lateness: Duration) {
        let work = DispatchGroup()
        let outcomes = Mutex([Outcome?](repeating: nil, count: plans.count))
        let indices = Mutex(plans.indices.makeIterator())
        /// Runs a plan. A rerun in real time mostly sleeps, so it gets its own queue. Low-priority
        /// runs are not repeated for load.
        @Sendable func perform(_ plan: TestPlan, at index: Int) {
            let plan = reasonForRealTime.map(plan.untraced) ?? plan
            guard let run = finishedRun(of: plan, while: shouldContinue) else { return }
            guard let rerun = run.rerun else {
                let outcome = outcome(of: run)
                return outcomes.withLock { $0[index] = outcome }
            }
            if plan.isLowPriority && rerun.plan.reasonForRealTime == nil {
                return shared.withLock { $0.wasBusy = true }
            }
            DispatchQueue(label: "run \(index) again").asyncWithSignalStack(group: work) {
                perform(rerun.plan, at: index)
            }
        }
        let isVirtualTime = plans.contains { usesVirtualTime(in: $0) }
        // Low-priority runs leave one CPU for the user.
        let isLowPriority = plans.first?.isLowPriority ?? false
        let processorCount = max(1, Self.processorCount - (isLowPriority ? 1 : 0))
        for worker in 0..<(isVirtualTime ? min(processorCount, plans.count) : plans.count) {
            // Each queue gets its own thread.
            DispatchQueue(label: "run \(worker)").asyncWithSignalStack(group: work) {
                while shouldContinue(), self.obstacle == nil,
                    let index = indices.withLock({ $0.next() })
                {
                    guard isVirtualTime && !plans[index].usesVirtualTime else {
                        perform(plans[index], at: index)
                        continue
                    }
                    // A real-time run mostly sleeps. The next starts only after another
                    // virtual-time run, which limits the load.
                    DispatchQueue(label: "run \(index) in real time").asyncWithSignalStack(
                        group: work
                    ) {
                        perform(plans[index], at: index)
                    }
                }
            }
        }
        var lateness: [Duration] = []
        let pause = Duration.milliseconds(10)
        while true {
            let start = ContinuousClock.now
            if work.wait(timeout: .now() + .milliseconds(10)) == .success { break }
            lateness.append(.now - start - pause)
        }
        lateness.sort()
        let worst = lateness.isEmpty ? .zero : max(.zero, lateness[lateness.count * 99 / 100])
        // In virtual time all CPUs are busy, and each run measures its own lateness.
        return (outcomes.withLock(\.self), isVirtualTime ? .zero : worst)
    }

    private static let processorCount = max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN)))

    /// Runs `plan` to its end; nil if the run could not start, or was stopped.
    private func finishedRun(of plan: TestPlan, while shouldContinue: () -> Bool) -> TestRun? {
        do {
            let run = try TestRun(plan, storingIn: store)
            repeat { _ = run.runTurn() } while shouldContinue() && run.state.isActive
            _ = run.endAndWriteResults()
            if let obstacle = run.store.failureMessage {
                shared.withLock { $0.obstacle = obstacle }
            }
            if run.record.isPartial || run.store.failure != nil { return nil }
            if run.record.virtualTimeObstacle != nil { shared.withLock { $0.needsRealTime = true } }
            // The nodes get ready untraced, so later runs skip the traced attempt.
            if let reason = plan.reasonForRealTime, run.record.failure == nil {
                shared.withLock { $0.reasonForRealTime = reason }
            }
            return run
        } catch {
            shared.withLock {
                $0.obstacle = TestRun.startFailureReason(for: error, plan, storingIn: store)
            }
            return nil
        }
    }

    /// Counts a run, and returns its result.
    private func outcome(of run: TestRun) -> Outcome {
        let outcome = Outcome(run, mustPass: mustPass)
        shared.withLock {
            $0.finishedCount += 1
            if outcome.failure != nil { $0.failedCount += 1 }
        }
        return outcome
    }
}

extension TestPool.Outcome {
    /// Creates the result of a run that has ended. If `mustPass` is true, a valid run with an
    /// objection fails.
    package init(_ run: TestRun, mustPass: Bool) {
        let (record, path) = (run.record, run.store.path)
        let isUnready = record.failure != nil && record.eventCount == 0
        let errors = (isUnready ? record.plan.nodeNames : []).lazy.compactMap {
            NodeLogs.errorOrLastLines(1, of: $0, in: path).first
        }
        let objection = record.objection
        let judgement = record.judgement
        let rejection = mustPass && record.exitStatus == 0 ? objection?.failure : nil
        self.init(
            seed: record.plan.scenario.seed, exitStatus: rejection == nil ? record.exitStatus : 1,
            failures: rejection.map { [$0] } ?? record.failureKinds,
            path: path, skippedTime: record.skippedTime,
            virtualTimeObstacle: record.virtualTimeObstacle,
            isStressedInRealTime: record.isStressedInRealTime,
            errorLine: errors.first ?? record.failure, objection: objection,
            faultFamilies: record.plan.scenario.nemesis.families,
            lacksPartitions: record.lacksPartitions, challengeResult: judgement.ownChallengeResult,
            reasonsNotJudged: judgement.reasonsNotJudged,
            hasConclusiveAnomaly: record.hasConclusiveAnomaly)
    }
}
