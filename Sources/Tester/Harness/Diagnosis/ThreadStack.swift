/// The location and the activity of one thread, goroutine or task of a node.
struct ThreadStack: Hashable, Sendable {
    /// A thread's activity. The most informative for a stuck node come first.
    enum Activity: String, CaseIterable, Sendable {
        case mutex = "wait for the mutex"
        case lock = "wait for the lock"
        case spinning = "are spinning or computing"
        case send = "wait to send on a channel"
        case futex = "wait for a lock or for another thread, with no time-out"
        case receive = "wait to receive from a channel"
        case waitGroup = "wait for a WaitGroup"
        case select = "wait in a select"
        case write = "are blocked in a write"
        case unscheduled =
            "have no scheduled task left (Java's executors cancel a periodic task that throws)"
        case waiting = "wait"
        case running = "are running"
        case unknown = "are"
        case timedWait = "wait with a time-out"
        case child = "wait for a child process"
        case systemCall = "are in a system call"
        case sleep = "sleep"
        case events = "wait for input or a timer"
        case read = "wait for input"

        /// The position in a report.
        var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

        /// The words after a subject in the singular.
        var singular: String {
            let verb = rawValue.prefix { $0 != " " }
            let form = verb == "are" ? "is" : verb == "have" ? "has" : verb + "s"
            return form + rawValue.dropFirst(verb.count)
        }
    }

    /// The runtime's word for a thread, such as `goroutine`.
    var threadNoun = "thread"
    let activity: Activity
    /// The frames in the author's code, such as `main.go:31`, the innermost first.
    var locations: [String] = []
    /// The library function that the innermost of these frames calls, or its line of code; nil if
    /// unknown.
    var detail: String?
    /// The thread's name, if there are no locations; nil if it has none.
    var name: String?

    /// Returns the stacks in a dump, without the threads of the runtime.
    static func all(in dump: StackDump) -> [ThreadStack] {
        // The last line of an incomplete dump may lack digits of a line number.
        let lines = dump.text.split(separator: UInt8(ascii: "\n")).dropLast(dump.isComplete ? 0 : 1)
            .map { Substring(decoding: $0.prefix(1_000), as: UTF8.self) }
        let printed =
            goroutines(in: lines) + javaThreads(in: lines) + pythonStacks(in: lines, dump.threads)
        guard printed.isEmpty else { return printed }
        return dump.threads.map { ThreadStack(activity: Activity($0.activity), name: $0.name) }
    }
}

extension ThreadStack.Activity {
    /// Creates the activity that the kernel shows.
    init(_ activity: ThreadState.Activity) {
        self =
            switch activity {
            case .spinning: .spinning
            case .running: .running
            case .read: .read
            case .write: .write
            case .sleep: .sleep
            case .poll: .events
            case .waitForChild: .child
            case .futex: .futex
            case .timedFutex: .timedWait
            case .otherCall: .systemCall
            }
    }
}
