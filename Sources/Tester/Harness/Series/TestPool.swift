import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// Runs tests of the user's program concurrently. A *batch* is the plans of one call to `run`.
///
/// A run in virtual time is CPU-bound, so there is one run per CPU. In real time, runs mostly
/// sleep, so all run at once.
///
/// Virtual time relies on tracing the nodes, which does not work for every program. It can go wrong
/// in two ways, and the pool remembers each for later runs:
///
/// * The clock cannot skip time, so the run *falls back*: it goes on in real time, and its result
///   stands. Later batches then start all their runs at once (`hasFallenBack`).
/// * Tracing makes the run fail, as when it denies an operation to a node. A *rerun* without
///   tracing replaces the run. If the rerun gets going, later runs are not traced either.
///
/// `reasonForRealTime`, in the pool and in a plan, is only about the second case: it says what went
/// wrong under tracing.
///
/// A run that a busy machine has spoiled may get a rerun too, unless it is a *low-priority* run,
/// whose nodes have a low scheduling priority. Such a run is discarded.
package final class TestPool: Sendable {
    private struct SharedState {
        var finishedCount = 0
        var failedCount = 0
        var hasFallenBack = false
        var reasonForRealTime: String?
        /// The reason why the program cannot be run, or the store cannot be used.
        var obstacle: String?
        var needsOptimizedTester = false
        var wasBusy = false
    }

    private final class Batch: Sendable {
        let plans: [TestPlan]
        let shouldContinue: @Sendable () -> Bool
        /// The outcome of each plan; nil until its run has finished.
        let outcomes: Mutex<[Outcome?]>
        let threads = DispatchGroup()
        private let remainingIndices: Mutex<Range<Int>>

        init(_ plans: [TestPlan], while shouldContinue: @escaping @Sendable () -> Bool) {
            self.plans = plans
            self.shouldContinue = shouldContinue
            outcomes = Mutex(Array(repeating: nil, count: plans.count))
            remainingIndices = Mutex(plans.indices)
        }

        func takeNextIndex() -> Int? { remainingIndices.withLock { $0.popFirst() } }

        func startThread(named label: String, _ body: @escaping @Sendable () -> Void) {
            // Each queue gets its own thread.
            DispatchQueue(label: label).asyncWithSignalStack(group: threads, body)
        }
    }

    private let store: String
    private let mustPass: Bool
    /// Has one slot per CPU, which a run holds until its nodes are ready; nil for no limit.
    private let startSlots: DispatchSemaphore?
    private let shared = Mutex(SharedState())

    /// Creates a pool whose results go into the folder `store`. If `mustPass` is true, a run with
    /// correct replies still fails if it has another flaw (an `Objection`), such as a deadlock.
    ///
    /// The start of a program is CPU-bound even in real time, so dozens that start together may all
    /// miss the deadline of `init`. With `staggersStarts`, only one run per CPU starts at a time.
    /// That delays the nodes that run already, so it does not suit runs that measure latencies.
    package init(storingIn store: String, mustPass: Bool = false, staggersStarts: Bool = false) {
        self.store = store
        self.mustPass = mustPass
        startSlots = staggersStarts ? DispatchSemaphore(value: Processors.usableCount) : nil
    }

    package var counts: (finished: Int, failed: Int) {
        shared.withLock { ($0.finishedCount, $0.failedCount) }
    }

    /// The reason why nothing can be run; nil if it can.
    package var obstacle: String? { shared.withLock(\.obstacle) }

    /// The `obstacle`, if an optimized tester would not have it; otherwise nil.
    package var reasonForOptimizedTester: String? {
        shared.withLock { $0.needsOptimizedTester ? $0.obstacle : nil }
    }

    /// The reason why the nodes are no longer traced; nil while they are.
    package var reasonForRealTime: String? { shared.withLock(\.reasonForRealTime) }

    /// True if a low-priority run was discarded, because the machine was busy.
    var wasBusy: Bool { shared.withLock(\.wasBusy) }

    /// Returns true if `plan` requests virtual time, and no run so far has needed real time.
    package func usesVirtualTime(in plan: TestPlan) -> Bool {
        plan.usesVirtualTime && !shared.withLock(\.hasFallenBack)
    }

    /// Runs all `plans` concurrently. Stops early when `shouldContinue`, which is called on several
    /// threads, returns false.
    ///
    /// Returns the outcomes in the order of the plans, with nil for unfinished runs. `lateness`
    /// shows how busy the machine was: the 99th percentile of the delay of its timers, or zero in
    /// virtual time.
    package func run(
        _ plans: [TestPlan], while shouldContinue: @escaping @Sendable () -> Bool
    ) -> (outcomes: [Outcome?], lateness: Duration) {
        let batch = Batch(plans, while: shouldContinue)
        let isVirtualTime = plans.contains { usesVirtualTime(in: $0) }

        // Low-priority runs leave one CPU for the user.
        let isLowPriority = plans.first?.isLowPriority ?? false
        let coreCount = max(1, Processors.usableCount - (isLowPriority ? 1 : 0))
        let workerCount = isVirtualTime ? min(coreCount, plans.count) : plans.count
        for worker in 0..<workerCount {
            batch.startThread(named: "run \(worker)") {
                self.work(through: batch, isVirtualTime: isVirtualTime)
            }
        }

        let lateness = Self.waitMeasuringLateness(for: batch.threads)
        // In virtual time the pool itself keeps the CPUs busy, and each run measures its own
        // lateness.
        return (batch.outcomes.withLock(\.self), isVirtualTime ? .zero : lateness)
    }

    private func work(through batch: Batch, isVirtualTime: Bool) {
        while batch.shouldContinue(), obstacle == nil, let index = batch.takeNextIndex() {
            let plan = batch.plans[index]
            if isVirtualTime && !plan.usesVirtualTime {
                // This batch has only one worker per CPU. A real-time run mostly sleeps, so it gets
                // its own thread, and the worker goes on to the next plan.
                batch.startThread(named: "run \(index) in real time") {
                    self.perform(plan, at: index, of: batch)
                }
            } else {
                perform(plan, at: index, of: batch)
            }
        }
    }

    /// Runs a plan, and stores its outcome in the batch. If tracing or a busy machine may have
    /// spoiled the result, starts a rerun in its place.
    private func perform(_ plan: TestPlan, at index: Int, of batch: Batch) {
        var plan = plan
        if let reason = reasonForRealTime { plan = plan.untraced(because: reason) }
        guard let run = finishedRun(of: plan, while: batch.shouldContinue) else { return }

        guard let rerun = run.rerun else {
            let outcome = countOutcome(of: run)
            batch.outcomes.withLock { $0[index] = outcome }
            return
        }

        // If the rerun's plan does not blame tracing, the machine was busy. A low-priority run is
        // then discarded, not repeated.
        let isTracingBlamed = rerun.plan.reasonForRealTime != nil
        if plan.isLowPriority && !isTracingBlamed {
            shared.withLock { $0.wasBusy = true }
            return
        }

        // A rerun in real time mostly sleeps, so it gets its own thread.
        batch.startThread(named: "run \(index) again") {
            self.perform(rerun.plan, at: index, of: batch)
        }
    }

    /// Waits in short pauses until `threads` have finished. Returns the 99th percentile of the
    /// time by which the pauses overran.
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

    /// Runs `plan` to its end; nil if the run could not start, was stopped, or does not count.
    /// Unless it was stopped, the reason becomes the pool's `obstacle`.
    private func finishedRun(of plan: TestPlan, while shouldContinue: () -> Bool) -> TestRun? {
        do {
            guard let run = try startedRun(of: plan, while: shouldContinue) else { return nil }
            while run.state.isActive && shouldContinue() { _ = run.runTurn() }
            _ = run.endAndWriteResults()

            if run.needsOptimizedTester {
                shared.withLock {
                    $0.obstacle = run.record.failure
                    $0.needsOptimizedTester = true
                }
                return nil
            }
            if let obstacle = run.store.failureMessage {
                shared.withLock { $0.obstacle = obstacle }
            }
            let wasStopped = run.record.isPartial
            if wasStopped || run.store.failure != nil { return nil }

            noteNeedForRealTime(in: run, of: plan)
            return run
        } catch {
            shared.withLock {
                $0.obstacle = TestRun.startFailureReason(for: error, plan, storingIn: store)
            }
            return nil
        }
    }

    /// Runs `plan` until its nodes are ready, or the run ends or is stopped; nil if it was stopped
    /// before it began.
    private func startedRun(of plan: TestPlan, while shouldContinue: () -> Bool) throws -> TestRun?
    {
        startSlots?.wait()
        defer { startSlots?.signal() }
        guard shouldContinue() else { return nil }

        let run = try TestRun(plan, storingIn: store)
        repeat { _ = run.runTurn() } while run.state == .starting && shouldContinue()
        return run
    }

    private func noteNeedForRealTime(in run: TestRun, of plan: TestPlan) {
        let hasFallenBack = run.record.virtualTimeObstacle != nil
        if hasFallenBack { shared.withLock { $0.hasFallenBack = true } }

        // A plan with a reason ran untraced, because an earlier run failed under tracing. Stop
        // tracing for good, unless this run was aborted even without tracing.
        let wasAborted = run.record.failure != nil
        if let reason = plan.reasonForRealTime, !wasAborted {
            shared.withLock { $0.reasonForRealTime = reason }
        }
    }

    private func countOutcome(of run: TestRun) -> Outcome {
        let outcome = Outcome(run, mustPass: mustPass)
        shared.withLock {
            $0.finishedCount += 1
            if outcome.failure != nil { $0.failedCount += 1 }
        }
        return outcome
    }
}

// MARK: - Outcomes

/// The results that a pool keeps of each run.
///
/// A valid run passes only if there is no `Objection` to it, such as a deadlock. With
/// `--challenge` or `--must-pass`, a valid run with an objection counts as failed.
extension TestPool {
    /// A proven mistake or an exceeded limit, which Maelstrom's verdict need not show.
    package struct Objection: Hashable, Sendable {
        /// The `kind` of the objection that a run exceeds the limits of a challenge.
        static let exceededLimitsKind = "too costly or slow"

        /// The kind in a few words, such as `deadlock`. It is equal for runs with the same mistake.
        package let kind: String
        /// The finding of one run, as a clause.
        package let text: String

        /// The kind of failure of a valid run that must pass, such as `not passed (deadlock)`.
        package var failure: String { "not passed (\(kind))" }
    }

    package struct Outcome: Hashable, Sendable {
        package let seed: UInt64
        /// The exit status that a command with only this run would have had; 0 for success.
        package let exitStatus: Int32
        /// The kinds of failure in a few words, the most important first; empty for a valid run,
        /// unless it must pass and does not.
        package let failures: [String]
        package let path: String
        package var skippedTime = TimeSpan.zero
        package var virtualTimeObstacle: String?
        /// True if the run had a deliberately disturbed schedule, and took real time. Repetitions
        /// then need real time too, because virtual time may hide a race condition.
        package var isStressedInRealTime = false
        /// A line from the standard error of a node that never got ready, or else the reason why
        /// the run could not start or continue, such as a request that got no reply.
        package var errorLine: String?
        /// The reason why the run does not pass, even if it is valid; nil if there is none.
        package var objection: Objection?
        package var faultFamilies: [Nemesis.Family] = []
        package var lacksPartitions = false
        /// The result in the challenge that the user named; nil if the user named none.
        package var challengeResult: ChallengeResult?
        package var reasonsNotJudged: [ChallengeVerdict.Gap] = []
        /// True if the replies are wrong in a way that no short run or small cluster excuses.
        var hasConclusiveAnomaly = false

        package var failure: String? { failures.first }

        package var isPassed: Bool {
            failure == nil && objection == nil && reasonsNotJudged.isEmpty
        }

        package var hasStarted: Bool { failure != TestRecord.neverReadyKind }

        /// True if a search for a smaller failing run makes sense. It does not if the program did
        /// not start, or if the run only exceeds limits, which do not apply to smaller runs.
        package var canBeShrunk: Bool { hasStarted && !onlyExceedsLimits }

        /// True if the nodes are correct, but too slow or too costly for a challenge.
        package var onlyExceedsLimits: Bool { objection?.kind == Objection.exceededLimitsKind }
    }
}

extension TestPool.Outcome {
    package init(_ run: TestRun, mustPass: Bool) {
        let record = run.record
        let path = run.store.path
        let errorLine = Self.startupErrorLine(of: record, in: path) ?? record.failure
        let objection = record.objection
        let judgement = record.judgement

        let exitStatus: Int32
        let failures: [String]
        let maelstromStatus = record.exitStatus
        let isValid = maelstromStatus == 0
        if mustPass, isValid, let objection {
            exitStatus = 1
            failures = [objection.failure]
        } else {
            exitStatus = maelstromStatus
            failures = record.failureKinds
        }

        self.init(
            seed: record.plan.scenario.seed, exitStatus: exitStatus, failures: failures,
            path: path, skippedTime: record.skippedTime,
            virtualTimeObstacle: record.virtualTimeObstacle,
            isStressedInRealTime: record.isStressedInRealTime,
            errorLine: errorLine, objection: objection,
            faultFamilies: record.plan.scenario.nemesis.families,
            lacksPartitions: record.lacksPartitions,
            challengeResult: judgement.ownChallengeResult,
            reasonsNotJudged: judgement.reasonsNotJudged,
            hasConclusiveAnomaly: record.hasConclusiveAnomaly)
    }

    /// Returns a line from the standard error of the first node that has one, if the nodes never
    /// got ready; nil otherwise.
    private static func startupErrorLine(of record: TestRecord, in folder: String) -> String? {
        let wasAborted = record.failure != nil
        let neverGotReady = wasAborted && record.eventCount == 0
        guard neverGotReady else { return nil }

        for node in record.plan.nodeNames {
            if let line = NodeLogs.errorOrLastLines(1, of: node, in: folder).first { return line }
        }
        return nil
    }
}
