package import Dispatch

/// Dispatch methods that run their work with an alternate signal stack.
///
/// A signal handler cannot run on a stack that has overflowed, and an alternate signal stack
/// belongs to one thread. These methods provide one, so that a crash handler can always run.
extension DispatchQueue {
    /// Like `async(group:execute:)`.
    package func asyncWithSignalStack(
        group: DispatchGroup? = nil, _ work: @escaping @Sendable () -> Void
    ) {
        async(group: group) { withSignalStack(work) }
    }

    /// Like `concurrentPerform(iterations:execute:)`.
    package static func performInParallel(iterations: Int, _ work: @Sendable (Int) -> Void) {
        concurrentPerform(iterations: iterations) { index in withSignalStack { work(index) } }
    }
}

/// Calls `work` with an alternate signal stack, unless the thread has one already.
private func withSignalStack(_ work: () -> Void) {
    var stack = unsafe stack_t()
    // With nil as its first argument, `sigaltstack` only reports the thread's present stack.
    let isStackKnown = unsafe sigaltstack(nil, &stack) == 0
    let isStackDisabled = unsafe stack.ss_flags & Int32(SS_DISABLE) != 0
    guard isStackKnown && isStackDisabled else {
        work()
        return
    }

    // The size that macOS recommends. Pages that are never touched cost nothing.
    let size = 128 * 1_024
    let memory = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
    unsafe stack.ss_sp = memory
    unsafe stack.ss_size = numericCast(size)
    unsafe stack.ss_flags = 0
    unsafe sigaltstack(&stack, nil)

    work()

    // The thread outlives `work`, and must not keep a stack whose memory is freed.
    unsafe stack.ss_flags = Int32(SS_DISABLE)
    unsafe sigaltstack(&stack, nil)
    unsafe memory.deallocate()
}
