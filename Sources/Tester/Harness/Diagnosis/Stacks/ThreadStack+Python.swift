/// The parser for the stacks that a Python program prints on SIGQUIT, through a handler that the
/// tester installs (`PythonHook`).
///
/// A thread or an asyncio task has a heading, and then two lines for each call:
///
/// ```
/// Python thread 71 (most recent call first):
///   File "/usr/lib/python3.11/queue.py", line 108, in empty
///     return not self._qsize()
///   File "/home/me/node.py", line 12, in handle
///     while replies.empty(): pass
/// ```
///
/// This thread is at `node.py:12`. The text does not tell a thread's activity. That mostly comes
/// from the kernel's state of the thread with the heading's ID, 71.
extension ThreadStack {
    /// Returns the threads and tasks that are in the author's code, or in Maelstrom's library for
    /// nodes, `maelstrom.py`.
    static func pythonStacks(in lines: [Substring], kernelStates: [ThreadState]) -> [ThreadStack] {
        let sections = sections(of: lines[...]) { line in
            line.hasPrefix("Python ") && line.hasSuffix("(most recent call first):")
        }
        let stacks = sections.compactMap { PythonStack($0).stack(kernelStates: kernelStates) }

        // The tasks are more informative than the event loop that waits on their behalf. The
        // loop's thread has the activity `.events`.
        let hasTasks = stacks.contains { $0.threadNoun == "task" }
        return hasTasks ? stacks.filter { $0.activity != .events } : stacks
    }
}

private struct PythonStack {
    typealias Activity = ThreadStack.Activity
    typealias Frame = ThreadStack.Frame

    private struct Call {
        let frame: Frame
        /// The line of source code, with its indentation.
        let code: Substring
    }

    /// Parts of the paths of the standard library and of installed packages.
    private static let libraryPathParts = [
        "/lib/python", "/lib64/python", "/lib/pypy", "-packages/",
    ]

    /// The activities of tasks by the function of asyncio in which they wait.
    private static let taskActivities: [Substring: Activity] = [
        "sleep": .sleep, "acquire": .lock, "_wait_for_data": .read,
    ]

    private static let maxCodeCharacters = 80

    private let isTask: Bool
    /// The kernel's ID of the thread; nil if the heading has none.
    private let threadID: Int?
    /// The calls on the stack, the innermost first.
    private let calls: [Call]

    /// Reads the lines of one thread or task, of which the first is its heading.
    init(_ lines: [Substring]) {
        let heading = lines[0]
        isTask = heading.hasPrefix("Python task")
        threadID = Int(Self.firstDigits(in: heading))

        calls = zip(lines, lines.dropFirst()).compactMap { line, nextLine in
            guard let frame = Self.frame(in: line) else { return nil }
            return Call(frame: frame, code: nextLine)
        }
    }

    /// Reads a line such as `  File "/home/me/node.py", line 12, in handle`; nil for other lines.
    private static func frame(in line: Substring) -> Frame? {
        let marker = "  File \""
        guard line.hasPrefix(marker) else { return nil }

        return Frame(
            function: line.afterLast(" "), path: line.dropFirst(marker.count).beforeLast("\""),
            lineNumber: firstDigits(in: line.afterLast("\"")))
    }

    private static func firstDigits(in text: Substring) -> Substring {
        text.drop { !$0.isNumber }.prefix(while: \.isNumber)
    }

    // MARK: The stack

    /// Returns the stack at the innermost call in the author's code or, if there is none, in
    /// `maelstrom.py`; nil if all calls are in other libraries.
    func stack(kernelStates: [ThreadState]) -> ThreadStack? {
        let programCalls = calls.filter { !Self.isInLibrary($0.frame) }
        guard let innermostProgramCall = programCalls.first else { return nil }

        let ownCalls = programCalls.filter { $0.frame.fileName != "maelstrom.py" }
        let shownCalls = ownCalls.isEmpty ? [innermostProgramCall] : ownCalls

        let innermost = calls[0].frame
        let activity =
            isTask ? taskActivity(in: innermost) : threadActivity(in: innermost, kernelStates)

        return ThreadStack(
            threadNoun: isTask ? "task" : "thread", activity: activity,
            locations: shownCalls.map(\.frame.location), detail: Self.quoted(shownCalls[0].code))
    }

    private static func isInLibrary(_ frame: Frame) -> Bool {
        frame.path.hasPrefix("<frozen") || libraryPathParts.contains { frame.path.contains($0) }
    }

    /// Returns a line of code in backticks, cut off if it is long; nil if it is blank.
    private static func quoted(_ line: Substring) -> String? {
        let code = line.drop(while: \.isWhitespace)
        if code.isEmpty { return nil }

        let ellipsis = code.count > maxCodeCharacters ? " …" : ""
        return "`\(code.prefix(maxCodeCharacters))\(ellipsis)`"
    }

    // MARK: The activity

    private func taskActivity(in innermost: Frame) -> Activity {
        guard innermost.path.contains("/asyncio/") else { return .waiting }
        return Self.taskActivities[innermost.function] ?? .waiting
    }

    private func threadActivity(in innermost: Frame, _ kernelStates: [ThreadState]) -> Activity {
        let isInEventLoop = innermost.path.hasSuffix("/selectors.py")
        if isInEventLoop { return .events }

        // An unsteady or a running thread may do something else in the printed stack.
        let steadyState = kernelStates.first { state in
            state.id == threadID && state.isSteady && state.activity != .running
        }
        guard let steadyState else { return .unknown }

        // A futex is reported as a plain wait, next to the line of code that waits.
        if steadyState.activity == .futex { return .waiting }
        return Activity(steadyState.activity)
    }
}
