import Dispatch
package import Engine
import Platform
import Synchronization

/// Simulates many scenarios on all cores in the background. The caller polls for their outcomes.
///
/// The runs are cancelled when the last reference is released.
package final class BackgroundRuns: Sendable {
    /// The state that the caller shares with the threads. They hold this object rather than the
    /// `BackgroundRuns`, whose `deinit` could otherwise not run to cancel them.
    private final class SharedState: Sendable {
        struct Entries {
            var shouldContinue = true
            /// The outcomes that the caller has not taken yet.
            var finished: [RunOutcome] = []
        }

        let entries = Mutex(Entries())
    }

    private let state = SharedState()
    private let work = DispatchGroup()

    /// Starts to run `scenarios`; each must have a time limit.
    package init(_ scenarios: [Scenario]) {
        DispatchQueue.global(qos: .utility).asyncWithSignalStack(group: work) { [state] in
            RunPool(scenarios: scenarios).run { _ in
                state.entries.withLock(\.shouldContinue)
            } onResults: { _, results in
                state.entries.withLock { $0.finished.append(results.outcome) }
            }
        }
    }

    deinit { stop() }

    /// Returns the outcomes since the last call, in the order of the scenarios and without gaps.
    /// Never waits for a run.
    package func takeFinished() -> [RunOutcome] {
        state.entries.withLock { entries in
            defer { entries.finished = [] }
            return entries.finished
        }
    }

    /// Cancels each run at its next check, and waits until the threads have stopped.
    package func stop() {
        state.entries.withLock { $0.shouldContinue = false }
        work.wait()
    }
}
