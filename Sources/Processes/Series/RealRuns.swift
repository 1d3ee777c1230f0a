import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// Runs of real nodes side by side, each on a thread of its own.
///
/// If time jumps, a run works all the time, so there is one for each processor. Otherwise they
/// mostly sleep, so all run at once.
package final class RealRuns: Sendable {
    /// The result of one run.
    package struct Outcome: Hashable, Sendable {
        package let seed: UInt64
        /// The exit status that the run alone would have had.
        package let status: Int32
        /// The kinds of failure in a few words, the most important first; empty for a valid run.
        package let failures: [String]
        /// The folder of the run.
        package let path: String
        /// The time that was left out because all nodes slept.
        package let skippedTime: TimeSpan

        /// The reason why the run took real time, although time was to jump; nil if there is none.
        package var obstacleToJumps: String?

        /// The reason why a node ended or never got ready, if that is known: the last line that it
        /// printed to standard error, or what it did not answer.
        package let errorLine: String?

        /// The most important kind of failure; nil for a valid run.
        package var failure: String? { failures.first }

        package init(
            seed: UInt64, status: Int32, failures: [String], path: String,
            skippedTime: TimeSpan = .zero, errorLine: String? = nil
        ) {
            (self.seed, self.status, self.failures) = (seed, status, failures)
            (self.path, self.skippedTime, self.errorLine) = (path, skippedTime, errorLine)
        }
    }

    /// The state that the threads share.
    private struct Board {
        var finishedCount = 0
        var failedCount = 0
        /// True if a run had to take real time.
        var needsRealTime = false
        /// The reason why a program cannot be run or a folder not be used.
        var obstacle: String?
    }

    private let store: String
    private let board = Mutex(Board())

    /// Creates runs whose results go into the folder `store`.
    package init(storingIn store: String) { self.store = store }

    /// The number of finished runs, and of those among them that failed.
    package var counts: (finished: Int, failed: Int) {
        board.withLock { ($0.finishedCount, $0.failedCount) }
    }

    /// The reason why nothing can be run; nil if it can.
    package var obstacle: String? { board.withLock(\.obstacle) }

    /// True if time jumps, as far as the runs so far tell.
    package func jumps(in plan: TestPlan) -> Bool {
        plan.jumps && !board.withLock(\.needsRealTime)
    }

    /// Runs all `plans` side by side, or stops early when `isWanted` returns false, which is
    /// called on several threads.
    ///
    /// Returns the outcomes in the order of the plans, nil for those that did not finish, and how
    /// late the machine was in the worst 1 % of the moments.
    package func run(
        _ plans: [TestPlan], while isWanted: @escaping @Sendable () -> Bool
    ) -> (outcomes: [Outcome?], lateness: Duration) {
        let work = DispatchGroup()
        let results = Results(count: plans.count)
        let isJumping = plans.first.map { jumps(in: $0) } ?? false
        // The user's own work gets a processor.
        let givesWay = plans.first?.givesWay ?? false
        let processorCount = max(1, Self.processorCount - (givesWay ? 1 : 0))
        for worker in 0..<(isJumping ? min(processorCount, plans.count) : plans.count) {
            // A queue of its own has a thread of its own.
            DispatchQueue(label: "run \(worker)").async(group: work) { [self] in
                while isWanted(), let place = results.takeNext() {
                    carryOut(plans[place], at: place, for: results, in: work, while: isWanted)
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
        // Where time jumps, the runs keep all processors busy, and each knows how late it was.
        return (results.outcomes.withLock(\.self), isJumping ? .zero : worst)
    }

    private static let processorCount = max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN)))

    /// Runs the plan at `place`. If the result is doubtful, another queue repeats it in real time,
    /// in which it mostly sleeps.
    private func carryOut(
        _ plan: TestPlan, at place: Int, for results: Results, in work: DispatchGroup,
        while isWanted: @escaping @Sendable () -> Bool
    ) {
        switch outcome(of: plan, while: isWanted) {
        case .clear(let outcome): results.outcomes.withLock { $0[place] = outcome }
        // Something else keeps the machine busy.
        case .doubtful where plan.givesWay: break
        case .doubtful:
            var plan = plan
            plan.jumps = false
            DispatchQueue(label: "run \(place) again").async(group: work) { [self, plan] in
                carryOut(plan, at: place, for: results, in: work, while: isWanted)
            }
        }
    }

    /// The end of a run: its outcome, or nil if it did not finish.
    private enum End {
        case clear(Outcome?)
        /// It may have failed only because time has jumped.
        case doubtful
    }

    /// The outcomes of the runs that are under way together.
    private final class Results: Sendable {
        let outcomes: Mutex<[Outcome?]>
        private let next = Mutex(0)
        private let count: Int

        init(count: Int) {
            self.count = count
            outcomes = Mutex(Array(repeating: nil, count: count))
        }

        /// Returns the place of the next run; nil if all have begun.
        func takeNext() -> Int? {
            next.withLock { next in
                guard next < count else { return nil }
                defer { next += 1 }
                return next
            }
        }
    }

    private func outcome(of plan: TestPlan, while isWanted: () -> Bool) -> End {
        do {
            let run = try JudgedRun(plan, storingIn: store)
            while run.state.isUnderWay {
                _ = run.turn()
                if !isWanted() { break }
            }
            _ = run.end()
            let record = run.record
            guard !record.isPartial else { return .clear(nil) }
            if record.obstacleToJumps != nil { board.withLock { $0.needsRealTime = true } }
            if run.isDoubtful { return .doubtful }
            let failures = record.failureKinds
            board.withLock {
                $0.finishedCount += 1
                if !failures.isEmpty { $0.failedCount += 1 }
            }
            let hasCrashed = record.failure != nil || !record.ends.isEmpty
            let errors = (hasCrashed ? plan.names : []).lazy.compactMap {
                NodeErrors.last(1, of: $0, in: run.store.path).first
            }
            var outcome = Outcome(
                seed: plan.scenario.seed, status: record.exitStatus, failures: failures,
                path: run.store.path, skippedTime: record.skippedTime,
                errorLine: errors.first ?? record.failure)
            outcome.obstacleToJumps = record.obstacleToJumps
            return .clear(outcome)
        } catch {
            board.withLock { $0.obstacle = JudgedRun.reason(for: error, plan, storingIn: store) }
        }
        return .clear(nil)
    }
}

extension RecordedRun {
    /// The kind of failure of a program that does not even start.
    package static let neverReady = "nodes did not get ready"

    /// The kinds of failure in a few words, the most important first; empty for a valid run. Runs
    /// that fail in the same way have the same.
    package var failureKinds: [String] {
        if exitStatus == 0 { return [] }
        if failure != nil { return [Self.neverReady] }
        if !ends.isEmpty { return ["a node ended by itself"] }
        let verdict = verdict
        var kinds =
            verdict.findings.fault == nil
            ? verdict.findings.anomalies.filter(\.isForbidden).map(\.type) : []
        if let fault = verdict.findings.fault {
            switch likelyCause?.kind {
            case .overwriting?: kinds.append("\(fault) (a change was written over)")
            case .okAfterFailure?: kinds.append("\(fault) (ok was said after a failure)")
            default: break
            }
            kinds.append(fault)
        }
        kinds += verdict.neverSuccessful.map { "no answer to any \($0)" }
        if !verdict.isAvailable { kinds.append("too many failed requests") }
        if verdict.validity == .invalid { return kinds }
        return kinds.isEmpty ? ["no clear verdict"] : kinds.map { "\($0), no clear verdict" }
    }
}
