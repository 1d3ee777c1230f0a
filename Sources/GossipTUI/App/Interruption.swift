import Dispatch
import Lessons
import Platform
import Synchronization

/// Lets the user leave, or save the file again, while a lesson or a replay keeps the model busy.
///
/// The runs have a thread of their own, so the model need not wait until they notice that they are
/// cancelled. The model's thread waits in `run`, and the main loop calls `request`.
final class Interruption: Sendable {
    /// The error of work that was abandoned.
    struct Abandoned: Error, CustomStringConvertible {
        var description: String { "the runs were interrupted" }
    }

    /// The result of work, on its way to the waiting thread.
    private final class Handover<Value: Sendable>: Sendable {
        let result = Mutex<Result<Value, any Error>?>(nil)
    }

    /// The time for which work is never abandoned, so that a move right before `q` counts.
    private let grace: DispatchTimeInterval
    private let isRequested = Atomic(false)

    init(grace: DispatchTimeInterval = .seconds(1)) { self.grace = grace }

    /// Asks for long work to be abandoned, or withdraws the request.
    func request(_ isWanted: Bool = true) { isRequested.store(isWanted, ordering: .relaxed) }

    /// Returns the result of `work`. Throws `Abandoned` if that is requested, or if `isObsolete`
    /// returns true.
    func run<Value: Sendable>(
        unless isObsolete: () -> Bool, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        let budget = WorkBudget()
        let handover = Handover<Value>()
        let end = DispatchSemaphore(value: 0)
        DispatchQueue(label: "lesson", qos: .userInitiated).submit {
            let result = Result<Value, any Error> { try work(budget) }
            handover.result.withLock { $0 = result }
            end.signal()
        }

        // Wait out the grace period, and then check every 50 ms whether the work is still wanted.
        var limit = grace
        while end.wait(timeout: .now() + limit) == .timedOut {
            if isRequested.load(ordering: .relaxed) || isObsolete() { break }
            limit = .milliseconds(50)
        }

        // A result that has arrived in the meantime is used, even after a request.
        guard let result = handover.result.withLock({ $0 }) else {
            budget.cancel()
            throw Abandoned()
        }
        return try result.get()
    }
}
