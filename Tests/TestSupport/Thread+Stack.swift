public import Foundation

extension Thread {
    /// Runs `work` on a new thread with a stack of `kilobytes`, and returns its result.
    public static func run<Value: Sendable>(
        withStackOf kilobytes: Int, _ work: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            let thread = Thread { continuation.resume(with: Result(catching: work)) }
            thread.stackSize = kilobytes << 10
            thread.start()
        }
    }
}
