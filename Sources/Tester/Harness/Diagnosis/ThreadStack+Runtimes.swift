/// The formats in which runtimes print stacks.
extension ThreadStack {
    /// A call on a stack.
    private struct Frame {
        let function: Substring
        let path: Substring
        let line: Substring

        var location: String { "\(path.afterLast("/")):\(line)" }
    }

    /// Returns the runs of lines that begin with a heading.
    private static func sections(
        of lines: ArraySlice<Substring>, isHeading: (Substring) -> Bool
    ) -> [[Substring]] {
        let starts = lines.indices.filter { isHeading(lines[$0]) }
        return zip(starts, starts.dropFirst() + [lines.endIndex]).map { Array(lines[$0..<$1]) }
    }

    // MARK: Go

    /// The first path components of the Go standard packages in which goroutines are found.
    private static let goPackages: Set<Substring> = [
        "runtime", "internal", "sync", "syscall", "os", "io", "bufio", "time", "context", "log",
        "fmt", "encoding", "reflect", "sort", "slices", "maps", "strings", "strconv", "bytes",
        "math",
        "net", "container", "crypto", "errors", "iter", "unicode", "unique", "panic", "gogo",
    ]

    /// The prefixes of goroutine states.
    private static let goStates: [(String, Activity)] = [
        ("sync.Mutex", .mutex), ("sync.RWMutex", .mutex), ("sync.WaitGroup", .waitGroup),
        ("chan send", .send), ("chan receive", .receive), ("select", .select), ("sleep", .sleep),
        ("run", .running), ("preempted", .running), ("syscall", .systemCall),
    ]

    /// The functions that are more informative than the state, especially before Go 1.24.
    private static let goFunctions: [(String, Activity)] = [
        ("sync.(*Mutex).", .mutex), ("sync.(*RWMutex).", .mutex),
        ("sync.(*WaitGroup).Wait", .waitGroup),
        ("os.(*File).Read", .read), ("os.(*File).Write", .write),
    ]

    static func goroutines(in lines: [Substring]) -> [ThreadStack] {
        sections(of: lines[...]) { $0.hasPrefix("goroutine ") && $0.hasSuffix("]:") }
            .compactMap(goroutine)
    }

    private static func goroutine(_ lines: [Substring]) -> ThreadStack? {
        let frames = zip(lines, lines.dropFirst()).filter { $1.hasPrefix("\t") }.map { call, file in
            Frame(
                function: call.hasSuffix(")") ? call.beforeLast("(") : call,
                path: file.dropFirst().beforeLast(":"),
                line: file.afterLast(":").prefix { $0 != " " })
        }
        let calls = frames.filter { !$0.function.hasPrefix("created by ") }
        let outside = calls.filter {
            !goPackages.contains($0.function.prefix { !"./".contains($0) })
        }
        let own = outside.filter { frame in
            frame.function.hasPrefix("main.")
                || !["/pkg/mod/", "/vendor/", "@v", "/maelstrom/"].contains {
                    frame.path.contains($0)
                }
        }
        let state = lines[0].drop { $0 != "[" }.dropFirst()
        var activity = goStates.first { state.hasPrefix($0.0) }?.1 ?? .waiting
        guard let first = own.first ?? outside.first else {
            // The stack of a goroutine that runs in another thread is not available.
            let creator = frames.first { $0.function.hasPrefix("created by main.") }
            guard let creator, calls.isEmpty, activity == .running else { return nil }
            return ThreadStack(
                threadNoun: "goroutine", activity: .running, name: "from \(creator.location)")
        }
        let inner = calls.prefix { $0.function != first.function }
        if activity == .waiting || activity == .systemCall {
            let known = goFunctions.first { name, _ in
                inner.contains { $0.function.hasPrefix(name) }
            }
            activity = known?.1 ?? activity
        }
        let isInLibrary = outside.first?.function != first.function
        let callee = isInLibrary && activity != .read || activity == .waiting ? inner.last : nil
        return ThreadStack(
            threadNoun: "goroutine", activity: activity,
            locations: (own.isEmpty ? [first] : own).map(\.location),
            detail: callee.map { "in \($0.function.afterLast("/"))" })
    }

    // MARK: Java

    private static let javaLibraries = [
        "java.", "javax.", "jdk.", "sun.", "com.sun.", "kotlin.", "kotlinx.", "scala.", "clojure.",
        "com.fasterxml.", "com.google.",
    ]

    static func javaThreads(in lines: [Substring]) -> [ThreadStack] {
        // The report on deadlocks, which follows this line, repeats threads.
        let dump = lines.drop { !$0.hasPrefix("Full thread dump") }
            .prefix { !$0.hasPrefix("JNI global ref") }
        let threads = sections(of: dump) { $0.hasPrefix("\"") }
        // While a task is scheduled, one thread of its pool runs it, or waits with a time-out.
        let activePools = Set(threads.filter { !isUnscheduled($0) }.map(pool))
        return threads.compactMap { thread in
            guard isUnscheduled(thread) else { return javaThread(thread) }
            return activePools.contains(pool(of: thread))
                ? nil : ThreadStack(activity: .unscheduled, name: String(name(of: thread)))
        }
    }

    private static func name(of thread: [Substring]) -> Substring {
        thread[0].dropFirst().prefix { $0 != "\"" }
    }

    private static func pool(of thread: [Substring]) -> Substring {
        let name = name(of: thread)
        return name.dropLast(name.reversed().prefix(while: \.isNumber).count)
    }

    private static func isUnscheduled(_ thread: [Substring]) -> Bool {
        thread.prefix(2).contains { $0.contains("State: WAITING") }
            && thread.contains { $0.contains("$DelayedWorkQueue.take(") }
            && !thread.contains { $0.contains("ReentrantLock.lock") }
    }

    private static func javaThread(_ lines: [Substring]) -> ThreadStack? {
        let frames = lines.filter { $0.hasPrefix("\tat ") }.map { line in
            let file = line.afterLast("(").dropLast()
            return Frame(
                function: line.dropFirst(4).beforeLast("("), path: file.beforeLast(":"),
                line: file.afterLast(":"))
        }
        let isOwn = { (frame: Frame) in
            Int(frame.line) != nil && !javaLibraries.contains(where: frame.function.hasPrefix)
        }
        guard frames.contains(where: isOwn) else { return nil }
        let inner = frames.prefix { !isOwn($0) }
        let calls = { (name: String) in inner.contains { $0.function.contains(name) } }
        let state = lines.dropFirst().first?.afterLast(":").dropFirst() ?? ""
        let activity: Activity =
            if state.hasPrefix("BLOCKED") {
                .lock
            } else if state.hasPrefix("RUNNABLE") {
                calls("FileInputStream.read") ? .read : .running
            } else if calls("Lock.lock") {
                .lock
            } else if state.hasPrefix("TIMED") {
                calls("Thread.sleep") ? .sleep : .timedWait
            } else {
                .waiting
            }
        let callee = [.waiting, .timedWait].contains(activity) ? inner.last?.function : nil
        return ThreadStack(
            activity: activity, locations: frames.filter(isOwn).map(\.location),
            detail: callee.map { "in " + $0.split(separator: ".").suffix(2).joined(separator: ".") }
        )
    }

    // MARK: Python

    private static let pythonLibraries = [
        "/lib/python", "/lib64/python", "/lib/pypy", "-packages/",
    ]

    /// The activities of tasks by the function of asyncio in which they wait.
    private static let taskActivities: [Substring: Activity] = [
        "sleep": .sleep, "acquire": .lock, "_wait_for_data": .read,
    ]

    /// Reads the format of the `PythonHook`. `states` has the kernel's view of the threads.
    static func pythonStacks(in lines: [Substring], _ states: [ThreadState]) -> [ThreadStack] {
        let stacks = sections(of: lines[...]) {
            $0.hasPrefix("Python ") && $0.hasSuffix("(most recent call first):")
        }
        .compactMap { pythonStack($0, states) }
        // The tasks are more informative than the event loop that waits on their behalf.
        let hasTasks = stacks.contains { $0.threadNoun == "task" }
        return stacks.filter { !hasTasks || $0.activity != .events }
    }

    private static func pythonStack(_ lines: [Substring], _ states: [ThreadState]) -> ThreadStack? {
        let frames = zip(lines, lines.dropFirst()).filter { $0.0.hasPrefix("  File \"") }.map {
            let number = $0.afterLast("\"").drop { !$0.isNumber }.prefix(while: \.isNumber)
            let path = $0.dropFirst(8).beforeLast("\"")
            return (call: Frame(function: $0.afterLast(" "), path: path, line: number), code: $1)
        }
        let outside = frames.filter { frame, _ in
            !frame.path.hasPrefix("<frozen")
                && !pythonLibraries.contains { frame.path.contains($0) }
        }
        let own = outside.filter { $0.call.path.afterLast("/") != "maelstrom.py" }
        guard let first = own.first ?? outside.first, let innermost = frames.first?.call else {
            return nil
        }
        let isTask = lines[0].hasPrefix("Python task")
        let id = Int(lines[0].drop { !$0.isNumber }.prefix(while: \.isNumber))
        let activity: Activity
        if isTask {
            let known =
                innermost.path.contains("/asyncio/") ? taskActivities[innermost.function] : nil
            activity = known ?? .waiting
        } else if innermost.path.hasSuffix("/selectors.py") {
            activity = .events
        } else {
            // A thread that has run since the kernel's samples may do something else by now.
            let state = states.first { $0.id == id && $0.isSteady && $0.activity != .running }
            activity =
                state.map { $0.activity == .futex ? .waiting : Activity($0.activity) } ?? .unknown
        }
        let code = first.code.drop(while: \.isWhitespace)
        return ThreadStack(
            threadNoun: isTask ? "task" : "thread", activity: activity,
            locations: (own.isEmpty ? [first] : own).map(\.call.location),
            detail: code.isEmpty ? nil : "`\(code.prefix(80))\(code.count > 80 ? " …" : "")`")
    }
}

extension Substring {
    /// Returns the part after the last `separator`; everything if there is none.
    fileprivate func afterLast(_ separator: Character) -> Substring {
        lastIndex(of: separator).map { self[index(after: $0)...] } ?? self
    }

    /// Returns the part before the last `separator`; everything if there is none.
    fileprivate func beforeLast(_ separator: Character) -> Substring {
        self[..<(lastIndex(of: separator) ?? endIndex)]
    }
}
