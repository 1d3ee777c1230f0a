import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// Concurrent runs of real nodes, each on its own thread.
///
/// In virtual time a run is CPU-bound, so there is one run per CPU. In real time, runs mostly
/// sleep, so all run at once.
///
/// The pool learns from its runs. For example, once the nodes have got ready only without tracing,
/// on which virtual time relies, later runs start untraced.
package final class TestPool: Sendable {
    /// A proven mistake or an exceeded limit, which Maelstrom's verdict need not show.
    package struct Objection: Hashable, Sendable {
        /// The kind for exceeded limits.
        static let exceededLimitsKind = "too costly or slow"

        /// The kind in a few words, such as `deadlock`. It is equal for runs with the same mistake.
        package let kind: String
        /// The finding of one run, as a clause.
        package let text: String

        /// The kind of failure of a valid run that must pass, such as `not passed (deadlock)`.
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
        /// True if a low-priority run was discarded, because the machine was busy.
        var wasBusy = false
    }

    /// The plans of one call to `run`, which its threads work through.
    private final class Batch: Sendable {
        let plans: [TestPlan]
        let shouldContinue: @Sendable () -> Bool
        /// The outcome of each plan; nil until its run has finished.
        let outcomes: Mutex<[Outcome?]>
        /// All threads of the batch.
        let threads = DispatchGroup()
        private let remainingIndices: Mutex<Range<Int>>

        init(_ plans: [TestPlan], while shouldContinue: @escaping @Sendable () -> Bool) {
            self.plans = plans
            self.shouldContinue = shouldContinue
            outcomes = Mutex(Array(repeating: nil, count: plans.count))
            remainingIndices = Mutex(plans.indices)
        }

        /// Returns the index of the first plan that no thread has taken; nil if there is none.
        func takeNextIndex() -> Int? { remainingIndices.withLock { $0.popFirst() } }

        func startThread(named label: String, _ body: @escaping @Sendable () -> Void) {
            // Each queue gets its own thread.
            DispatchQueue(label: label).asyncWithSignalStack(group: threads, body)
        }
    }

    private static let processorCount = max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN)))

    private let store: String
    private let mustPass: Bool
    private let shared = Mutex(SharedState())

    /// Creates a pool whose results go into the folder `store`. If `mustPass` is true, a valid run
    /// with an objection fails.
    package init(storingIn store: String, mustPass: Bool = false) {
        self.store = store
        self.mustPass = mustPass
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
        let batch = Batch(plans, while: shouldContinue)
        let isVirtualTime = plans.contains { usesVirtualTime(in: $0) }

        // Low-priority runs leave one CPU for the user.
        let isLowPriority = plans.first?.isLowPriority ?? false
        let usableProcessorCount = max(1, Self.processorCount - (isLowPriority ? 1 : 0))
        let workerCount = isVirtualTime ? min(usableProcessorCount, plans.count) : plans.count
        for worker in 0..<workerCount {
            batch.startThread(named: "run \(worker)") {
                self.work(through: batch, isVirtualTime: isVirtualTime)
            }
        }

        let lateness = Self.waitMeasuringLateness(for: batch.threads)
        // In virtual time all CPUs are busy, and each run measures its own lateness.
        return (batch.outcomes.withLock(\.self), isVirtualTime ? .zero : lateness)
    }

    /// Takes plans from the batch and runs them, until none is left or the pool must stop.
    private func work(through batch: Batch, isVirtualTime: Bool) {
        while batch.shouldContinue(), obstacle == nil, let index = batch.takeNextIndex() {
            let plan = batch.plans[index]
            if isVirtualTime && !plan.usesVirtualTime {
                // A real-time run mostly sleeps. The next starts only after another virtual-time
                // run, which limits the load.
                batch.startThread(named: "run \(index) in real time") {
                    self.perform(plan, at: index, of: batch)
                }
            } else {
                perform(plan, at: index, of: batch)
            }
        }
    }

    /// Runs a plan, and stores its outcome in the batch. If the result cannot be trusted, starts a
    /// rerun in its place.
    private func perform(_ plan: TestPlan, at index: Int, of batch: Batch) {
        var plan = plan
        if let reason = reasonForRealTime { plan = plan.untraced(because: reason) }
        guard let run = finishedRun(of: plan, while: batch.shouldContinue) else { return }

        guard let rerun = run.rerun else {
            let outcome = countOutcome(of: run)
            batch.outcomes.withLock { $0[index] = outcome }
            return
        }

        // Low-priority runs are not repeated for load.
        let isRerunForLoad = rerun.plan.reasonForRealTime == nil
        if plan.isLowPriority && isRerunForLoad {
            shared.withLock { $0.wasBusy = true }
            return
        }

        // A rerun in real time mostly sleeps, so it gets its own thread.
        batch.startThread(named: "run \(index) again") {
            self.perform(rerun.plan, at: index, of: batch)
        }
    }

    /// Waits in short pauses until `threads` have finished. Returns the p99 of the time by which
    /// the pauses overran.
    private static func waitMeasuringLateness(for threads: DispatchGroup) -> Duration {
        let pauseMilliseconds = 10
        var overruns: [Duration] = []
        while true {
            let start = ContinuousClock.now
            let result = threads.wait(timeout: .now() + .milliseconds(pauseMilliseconds))
            if result == .success { break }
            overruns.append(ContinuousClock.now - start - Duration.milliseconds(pauseMilliseconds))
        }

        guard !overruns.isEmpty else { return .zero }
        overruns.sort()
        return max(.zero, overruns[overruns.count * 99 / 100])
    }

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
    private func countOutcome(of run: TestRun) -> Outcome {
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
        let record = run.record
        let path = run.store.path
        let errorLine = Self.startupErrorLine(of: record, in: path) ?? record.failure
        let objection = record.objection
        let judgement = record.judgement

        let exitStatus: Int32
        let failures: [String]
        if mustPass, record.exitStatus == 0, let objection {
            exitStatus = 1
            failures = [objection.failure]
        } else {
            exitStatus = record.exitStatus
            failures = record.failureKinds
        }

        self.init(
            seed: record.plan.scenario.seed, exitStatus: exitStatus, failures: failures,
            path: path, skippedTime: record.skippedTime,
            virtualTimeObstacle: record.virtualTimeObstacle,
            isStressedInRealTime: record.isStressedInRealTime,
            errorLine: errorLine, objection: objection,
            faultFamilies: record.plan.scenario.nemesis.families,
            lacksPartitions: record.lacksPartitions, challengeResult: judgement.ownChallengeResult,
            reasonsNotJudged: judgement.reasonsNotJudged,
            hasConclusiveAnomaly: record.hasConclusiveAnomaly)
    }

    /// Returns a line from the standard error of the first node that has one, if the nodes never
    /// got ready; nil otherwise.
    private static func startupErrorLine(of record: TestRecord, in folder: String) -> String? {
        let neverGotReady = record.failure != nil && record.eventCount == 0
        guard neverGotReady else { return nil }

        for node in record.plan.nodeNames {
            if let line = NodeLogs.errorOrLastLines(1, of: node, in: folder).first { return line }
        }
        return nil
    }
}
