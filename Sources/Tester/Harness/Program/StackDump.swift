/// The stacks and thread states of a running program, which show where a stuck node is.
/// `StackRequest` collects them.
struct StackDump: Sendable {
    /// The text that its runtime has printed; empty if the runtime cannot print stacks.
    var text: [UInt8] = []
    /// False if `text` is truncated.
    var isComplete = true
    /// The kernel's view of the threads, except for the runtime's own threads.
    var threads: [ThreadState] = []
}

/// The state of a thread, as the kernel sees it.
struct ThreadState: Hashable, Sendable {
    /// The system call in which a thread is blocked, or its running state.
    enum Activity: String, Sendable {
        /// The thread never blocked between two samples.
        case spinning
        case running
        case read, write, sleep, poll
        case waitForChild = "wait for a child"
        case futex = "futex without a time-out"
        case timedFutex = "futex with a time-out"
        case otherCall = "other system call"
    }

    let id: Int
    /// The thread's name: `main` for the first thread of a process, nil if it has none of its own.
    var name: String?
    let activity: Activity
    /// True if the activity has not changed between two samples.
    var isSteady = true
}
