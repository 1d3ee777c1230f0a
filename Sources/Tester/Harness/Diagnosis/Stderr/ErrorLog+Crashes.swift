/// Finds the error with which a program has ended, so that a report can say
/// `n0 ended with KeyError: 'echo'`.
///
/// The last entry need not be the cause: a program may catch an error, log it, and exit for another
/// reason.
extension ErrorLog {
    /// The entry after which the program has printed only stack traces and logged messages, such as
    /// `Received {…}`; nil if there is none. Any earlier entry is taken to be non-fatal.
    var finalEntry: Entry? {
        guard let last = entries.last else { return nil }
        let rolesOfLaterLines = lineRoles[last.range.upperBound...]
        return rolesOfLaterLines.allSatisfy { $0 == .message || $0 == .trace } ? last : nil
    }

    /// Returns true if the entry is a runtime's report of an uncaught error, and `end` is how that
    /// runtime exits afterwards. A program may log the same words and keep running.
    func isCrashReport(_ entry: Entry, before end: Termination) -> Bool {
        let errorLine = lines[entry.errorLineIndex]
        let entryLines = lines[entry.range]

        // Rust: `thread 'main' panicked at src/main.rs:14:30:`
        if errorLine.contains(" panicked at ") { return end == .rustPanic || end == .abort }

        // C++: `terminate called without an active exception`
        if errorLine.hasPrefix("terminate called") { return end == .abort }

        // Go: `panic: bad`, and then `goroutine 7 [running]:`
        if errorLine.hasPrefix("panic: ") || errorLine.hasPrefix("fatal error: ") {
            let hasStack = entryLines.contains { $0.hasPrefix("goroutine ") }
            // A program that has recovered from a panic may print the stack with `debug.Stack`.
            let isPrintedByProgram = entryLines.contains { $0.hasPrefix("runtime/debug.Stack") }
            return hasStack && !isPrintedByProgram
        }

        // Java, Node.js and Python all exit with status 1.
        guard end == .exited(status: 1) else { return false }

        // Java: `Exception in thread "main" java.lang.IllegalStateException`
        if errorLine.hasPrefix("Exception in thread \"main\" ") { return true }

        // Node.js ends its report with `Node.js v20.11.0`.
        if let lastLine = entryLines.last, lastLine.hasPrefix("Node.js v") { return true }

        return isUncaughtInPythonMainThread(entry)
    }

    /// Returns true for a traceback that ends the log, and that begins at the top level:
    ///
    ///     Traceback (most recent call last):
    ///       File "/home/me/node.py", line 9, in <module>
    ///     KeyError: 'echo'
    private func isUncaughtInPythonMainThread(_ entry: Entry) -> Bool {
        let entryLines = lines[entry.range]
        let endsLog = entry.errorLineIndex == lines.count - 1
        let isTraceback = entryLines.contains { $0.hasPrefix(Self.pythonTracebackHeader) }
        let isOfThreadOrTask = entryLines.contains(where: \.announcesPythonTrace)
        guard endsLog, isTraceback, !isOfThreadOrTask else { return false }

        // The trace of a caught exception begins with the function that has caught it. The trace of
        // an uncaught exception begins in the script itself, or in `runpy`, which runs `python -m`.
        // A traceback without any frame counts as uncaught.
        let outermostFrame = entryLines.first { $0.hasPrefix(Self.pythonFramePrefix) }
        guard let outermostFrame else { return true }
        return outermostFrame.hasSuffix("in <module>") || outermostFrame.contains("runpy")
    }
}

extension Termination {
    fileprivate static let abort = Termination.killed(signal: 6)
    fileprivate static let rustPanic = Termination.exited(status: 101)
}
