/// The location and the activity of one thread, goroutine or task of a node, such as a goroutine
/// that waits for the mutex at `main.go:31`. It shows where a silent node is stuck.
///
/// A `StackDump` has the `text` that a runtime prints about its threads, and the kernel's list of
/// the `threads`. There is one parser each for the text of Go, Java and Python. For other programs,
/// only the kernel's list is known, which has no locations.
struct ThreadStack: Hashable, Sendable {
    /// A thread's activity. The most informative for a stuck node come first. The raw value
    /// continues a sentence that begins with a plural, such as `3 threads`.
    enum Activity: String, CaseIterable, Sendable {
        /// Go's `sync.Mutex` or `sync.RWMutex`.
        case mutex = "wait for the mutex"
        /// A lock in Java or Python.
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
        /// A wait for no particular thing.
        case waiting = "wait"
        case running = "are running"
        /// The sentence tells only where the threads are: `3 threads are at node.py:12`.
        case unknown = "are"
        case timedWait = "wait with a time-out"
        case child = "wait for a child process"
        case systemCall = "are in a system call"
        case sleep = "sleep"
        case events = "wait for input or a timer"
        case read = "wait for input"

        /// The position in a report; 0 for the most informative activity.
        var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

        /// The words after a subject in the singular, such as `waits for the mutex`.
        var singular: String {
            let verb = rawValue.prefix { $0 != " " }
            let rest = rawValue.dropFirst(verb.count)
            switch verb {
            case "are": return "is\(rest)"
            case "have": return "has\(rest)"
            default: return "\(verb)s\(rest)"
            }
        }
    }

    /// The runtime's word for a thread, such as `goroutine`.
    var threadNoun = "thread"
    let activity: Activity
    /// The frames in the author's code, such as `main.go:31`, the innermost first. If there are
    /// none, it may have one frame of a library.
    var locations: [String] = []
    /// The library function that the innermost location calls, such as `in CompletableFuture.join`,
    /// or for Python the line of code at that location; nil if there is nothing to add.
    var detail: String?
    /// The thread's name, if there are no locations; nil if it has none.
    var name: String?

    private static let maxLineBytes = 1_000

    /// Returns the stacks in a dump, without the threads of the runtime.
    static func all(in dump: StackDump) -> [ThreadStack] {
        // The last line of an incomplete dump may lack digits of a line number.
        let wholeLines = dump.text.split(separator: UInt8(ascii: "\n"))
            .dropLast(dump.isComplete ? 0 : 1)
        let lines = wholeLines.map { Substring(decoding: $0.prefix(maxLineBytes), as: UTF8.self) }

        // Each parser finds only the stacks in its own format.
        var printed = goroutines(in: lines)
        printed += javaThreads(in: lines)
        printed += pythonStacks(in: lines, kernelStates: dump.threads)
        if !printed.isEmpty { return printed }

        return dump.threads.map { ThreadStack(activity: Activity($0.activity), name: $0.name) }
    }

    // MARK: Shared by the parsers

    struct Frame {
        let function: Substring
        let path: Substring
        let lineNumber: Substring

        var fileName: Substring { path.afterLast("/") }

        /// The file and the line, such as `main.go:31`.
        var location: String { "\(fileName):\(lineNumber)" }
    }

    /// Splits `lines` into one *section* for each thread, which begins with a heading such as
    /// `goroutine 1 [running]:`. Drops the lines before the first heading.
    static func sections(
        of lines: ArraySlice<Substring>, isHeading: (Substring) -> Bool
    ) -> [[Substring]] {
        let starts = lines.indices.filter { isHeading(lines[$0]) }
        let ends = starts.dropFirst() + [lines.endIndex]
        return zip(starts, ends).map { start, end in Array(lines[start..<end]) }
    }
}

extension ThreadStack.Activity {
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

extension Substring {
    /// Returns the part after the last `separator`; everything if there is none.
    func afterLast(_ separator: Character) -> Substring {
        guard let position = lastIndex(of: separator) else { return self }
        return self[index(after: position)...]
    }

    /// Returns the part before the last `separator`; everything if there is none.
    func beforeLast(_ separator: Character) -> Substring {
        guard let position = lastIndex(of: separator) else { return self }
        return self[..<position]
    }
}
