/// The parser for the thread dump that a Java virtual machine prints on SIGQUIT.
///
/// A thread has a heading with its name, a line with its state, and then a line for each call, the
/// innermost first. The line of a call begins with a tab:
///
/// ```
/// Full thread dump OpenJDK 64-Bit Server VM:
/// "Thread-2" #15 prio=5 os_prio=0 nid=0x4f90 waiting for monitor entry
///    java.lang.Thread.State: BLOCKED (on object monitor)
///     at Node.lambda$main$1(Node.java:11)
///     at java.lang.Thread.run(java.base@17.0.15/Thread.java:840)
/// ```
///
/// This thread waits for the lock at `Node.java:11`.
extension ThreadStack {
    /// Returns the threads that are in the author's code, and those of scheduled executors that
    /// have no task left. An executor cancels a periodic task that throws, which leaves it idle.
    static func javaThreads(in lines: [Substring]) -> [ThreadStack] {
        // The report on deadlocks, which follows the line about JNI references, repeats threads.
        let dump = lines.drop { !$0.hasPrefix("Full thread dump") }
            .prefix { !$0.hasPrefix("JNI global ref") }
        let threads = sections(of: dump) { $0.hasPrefix("\"") }.map(JavaThread.init)

        // While a task is scheduled, one thread of its pool runs it, or waits with a time-out. So a
        // pool has no task only if all its threads are idle.
        let activePools = Set(threads.filter { !$0.isIdleScheduler }.map(\.poolName))

        return threads.compactMap { thread in
            guard thread.isIdleScheduler else { return thread.stack }
            if activePools.contains(thread.poolName) { return nil }
            return ThreadStack(activity: .unscheduled, name: String(thread.name))
        }
    }
}

private struct JavaThread {
    typealias Activity = ThreadStack.Activity
    typealias Frame = ThreadStack.Frame

    /// The packages of code that the author did not write.
    private static let libraryPrefixes = [
        "java.", "javax.", "jdk.", "sun.", "com.sun.", "kotlin.", "kotlinx.", "scala.", "clojure.",
        "com.fasterxml.", "com.google.",
    ]

    /// The thread's lines, of which the first is its heading.
    let lines: [Substring]

    /// The name in a heading such as `"pool-1-thread-2" #12 prio=5`.
    var name: Substring { lines[0].dropFirst().prefix { $0 != "\"" } }

    /// The name without its final number, such as `pool-1-thread-`.
    var poolName: Substring {
        let digitCount = name.reversed().prefix(while: \.isNumber).count
        return name.dropLast(digitCount)
    }

    /// True for a thread of a scheduled executor that waits for a task, with no time-out.
    var isIdleScheduler: Bool {
        let waitsWithoutTimeout = lines.prefix(2).contains { $0.contains("State: WAITING") }
        guard waitsWithoutTimeout, mentions("$DelayedWorkQueue.take(") else { return false }

        // `take` first locks the queue. A thread that waits for that lock may yet find a task.
        let waitsForLockOfQueue = mentions("ReentrantLock.lock")
        return !waitsForLockOfQueue
    }

    private func mentions(_ text: String) -> Bool { lines.contains { $0.contains(text) } }

    /// The text after the colon in `java.lang.Thread.State: BLOCKED (on object monitor)`.
    private var state: Substring {
        guard let line = lines.dropFirst().first else { return "" }
        return line.afterLast(":").dropFirst()
    }

    /// Nil if the thread has no call in the author's code.
    var stack: ThreadStack? {
        let calls = lines.compactMap(Self.frame(in:))
        let ownCalls = calls.filter(Self.isAuthorsCode)
        if ownCalls.isEmpty { return nil }

        let libraryCalls = calls.prefix { !Self.isAuthorsCode($0) }
        let activity = activity(in: libraryCalls)
        var stack = ThreadStack(activity: activity, locations: ownCalls.map(\.location))

        // These activities do not say what the thread waits for, so name the method that the
        // author's code calls: `in CompletableFuture.join`.
        let isVague = activity == .waiting || activity == .timedWait
        if isVague, let callee = libraryCalls.last {
            let classAndMethod = callee.function.split(separator: ".").suffix(2)
            stack.detail = "in " + classAndMethod.joined(separator: ".")
        }
        return stack
    }

    private func activity(in libraryCalls: ArraySlice<Frame>) -> Activity {
        func isCalling(_ method: String) -> Bool {
            libraryCalls.contains { $0.function.contains(method) }
        }

        if state.hasPrefix("BLOCKED") { return .lock }
        if state.hasPrefix("RUNNABLE") {
            return isCalling("FileInputStream.read") ? .read : .running
        }

        // The state is `WAITING` or `TIMED_WAITING`, even at a lock such as `ReentrantLock`.
        if isCalling("Lock.lock") { return .lock }
        if state.hasPrefix("TIMED") { return isCalling("Thread.sleep") ? .sleep : .timedWait }
        return .waiting
    }

    /// Reads a line such as `\tat Node.main(Node.java:20)`; nil if it is not a call.
    private static func frame(in line: Substring) -> Frame? {
        let marker = "\tat "
        guard line.hasPrefix(marker) else { return nil }

        let textInBrackets = line.afterLast("(").dropLast()
        return Frame(
            function: line.dropFirst(marker.count).beforeLast("("),
            path: textInBrackets.beforeLast(":"), lineNumber: textInBrackets.afterLast(":"))
    }

    private static func isAuthorsCode(_ call: Frame) -> Bool {
        // Generated code has no line number: at Node$$Lambda$2/0x00007f65.run(Unknown Source)
        let hasLineNumber = Int(call.lineNumber) != nil
        return hasLineNumber && !libraryPrefixes.contains(where: call.function.hasPrefix)
    }
}
