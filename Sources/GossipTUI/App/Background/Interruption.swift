import Dispatch
import Lessons
import Platform
import Synchronization

/// Lets the user leave, or save the file again, while a lesson or a replay keeps the model busy.
///
/// Three threads take part. The model's thread calls `run`, which starts the long work on a worker
/// thread and waits for it. The main loop calls `request`, which ends that wait. The work is then
/// cancelled, but the model goes on without waiting for the work to notice.
final class Interruption: Sendable {
    struct Abandoned: Error, CustomStringConvertible {
        var description: String { "the runs were interrupted" }
    }

    /// The result of work, on its way to the waiting thread.
    private final class Handover<Value: Sendable>: Sendable {
        let result = Mutex<Result<Value, any Error>?>(nil)
    }

    private static let pollInterval = DispatchTimeInterval.milliseconds(50)

    /// The time from its start in which work is not abandoned. If the user makes a move in a puzzle
    /// and quits at once, a short run for that move can still finish, so that the move counts.
    private let grace: DispatchTimeInterval
    private let isRequested = Atomic(false)

    init(grace: DispatchTimeInterval = .seconds(1)) { self.grace = grace }

    /// Asks for long work to be abandoned, or with `false` withdraws the request.
    func request(_ shouldAbandon: Bool = true) {
        isRequested.store(shouldAbandon, ordering: .relaxed)
    }

    /// Returns the result of `work`. Throws `Abandoned` if `request` has asked for that, or if
    /// `isObsolete` returns true. The `WorkBudget` that `work` gets is then cancelled, which tells
    /// the work to stop.
    func run<Value: Sendable>(
        unless isObsolete: () -> Bool, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        let budget = WorkBudget()
        let handover = Handover<Value>()
        let workIsDone = DispatchSemaphore(value: 0)
        DispatchQueue(label: "lesson", qos: .userInitiated).asyncWithSignalStack {
            let result = Result<Value, any Error> { try work(budget) }
            handover.result.withLock { $0 = result }
            workIsDone.signal()
        }

        var timeUntilCheck = grace
        while workIsDone.wait(timeout: .now() + timeUntilCheck) == .timedOut {
            if isRequested.load(ordering: .relaxed) || isObsolete() { break }
            timeUntilCheck = Self.pollInterval
        }

        // A result that has arrived in the meantime is used, even after a request.
        guard let result = handover.result.withLock({ $0 }) else {
            budget.cancel()
            throw Abandoned()
        }
        return try result.get()
    }
}
