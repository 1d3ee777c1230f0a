/// The stacks and thread states of a running program, which show where a stuck node is.
/// `StackRequest` collects them.
struct StackDump: Sendable {
    /// The stack traces that the program's *runtime*, such as Go or the JVM, has printed; empty if
    /// the runtime cannot print them.
    var text: [UInt8] = []
    /// False if `text` is truncated.
    var isComplete = true
    /// The kernel's view of the threads, without a runtime's helpers; none for Go and the JVM.
    var threads: [ThreadState] = []
}

/// The state of a thread, from two *samples* of the kernel's view of it, taken a moment apart.
struct ThreadState: Hashable, Sendable {
    /// The system call in which a thread is blocked, or its running state.
    enum Activity: String, Sendable {
        /// The thread used the CPU between the samples, and never blocked.
        case spinning
        /// The thread is runnable, but is not known to spin: it may just have woken up.
        case running
        case read, write, sleep, poll
        case waitForChild = "wait for a child"
        /// A futex is the kernel's means of waiting for a lock or a condition.
        case futex = "futex without a time-out"
        case timedFutex = "futex with a time-out"
        case otherCall = "other system call"
    }

    let id: Int
    /// The thread's name, such as `main`; nil if it only has the name of its program.
    var name: String?
    let activity: Activity
    /// True if the thread did not block again between the samples, so it has not moved to another
    /// wait.
    var isSteady = true
}
