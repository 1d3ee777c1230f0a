import Engine

/// The uncaught errors and panics that a runtime has reported while its program keeps running.
///
/// A *report* is the text that a runtime prints to standard error about one such error:
///
/// ```
/// Exception in thread Thread-1 (work):
/// Traceback (most recent call last):
///   File "/usr/lib/python3.11/threading.py", line 1038, in _bootstrap_inner
///   File "node.py", line 9, in work
/// KeyError: 'echo'
/// ```
struct ThreadErrors: Sendable {
    /// The effect of such an error, as far as the runtime's report proves it.
    private enum Effect {
        case endedThread, endedTask
        /// Rust reports a panic before it knows whether anything catches it.
        case panic
    }

    private struct Report {
        let firstLineIndex: Int
        let effect: Effect
    }

    /// The error of the first report.
    let first: ProgramError
    /// The number of reports in the lines that were read.
    let count: Int
    /// The effect of the first error.
    private let effect: Effect

    /// Keywords of which the first line of a report contains at least one.
    private static let keywords = [
        " in thread ", " panicked at ", "Task exception was never", "(report_on_exception is true)",
    ]

    private static let maxReportLines = 200

    /// Finds the errors in a program's output; nil if there are none.
    init?(in output: StderrLines) {
        let reports = Self.reports(in: output)
        guard let firstReport = reports.first else { return nil }

        // Ruby names the error only in the second line.
        let isRuby = output.lines[firstReport.firstLineIndex].contains("report_on_exception")
        let start = firstReport.firstLineIndex + (isRuby ? 1 : 0)

        let log = ErrorLog(Array(output.lines[start...].prefix(Self.maxReportLines)))
        guard let entry = log.entries.first else { return nil }

        first = log.error(of: entry)
        count = reports.count
        effect = firstReport.effect
    }

    // MARK: Recognizing reports

    private static func reports(in output: StderrLines) -> [Report] {
        output.indices(ofLinesWithAnyOf: keywords).compactMap { index in
            guard let effect = effect(of: output.lines[index...]) else { return nil }
            return Report(firstLineIndex: index, effect: effect)
        }
    }

    /// Returns the effect of the error whose report begins with `lines`; nil if the wording is not
    /// that of a known runtime. Programs log errors that they have caught in similar words.
    private static func effect(of lines: ArraySlice<Substring>) -> Effect? {
        guard let line = lines.first else { return nil }

        // Rust: thread 'main' panicked at src/main.rs:14:30:
        if line.hasPrefix("thread '"), line.contains(" panicked at ") { return .panic }

        // Python's asyncio: Task exception was never retrieved
        if line.hasSuffix("Task exception was never retrieved") { return .endedTask }

        // Java: Exception in thread "Thread-0" java.lang.NullPointerException
        if line.hasPrefix("Exception in thread \"") { return .endedThread }

        // Python's _thread: Exception ignored in thread started by: <function work at 0x7f3a>
        if line.hasPrefix("Exception ignored in thread") { return .endedThread }

        // Ruby: #<Thread:0x7f3a run> terminated with exception (report_on_exception is true):
        if line.hasSuffix("(report_on_exception is true):") { return .endedThread }

        // Python's threading: Exception in thread Thread-1 (work):
        if line.announcesPythonTrace, isUncaughtTraceback(lines.dropFirst()) { return .endedThread }

        return nil
    }

    /// Returns true if `lines` begin with the Python traceback of an exception that a thread has
    /// not caught.
    private static func isUncaughtTraceback(_ lines: ArraySlice<Substring>) -> Bool {
        guard let header = lines.first, header.hasPrefix(ErrorLog.pythonTracebackHeader) else {
            return false
        }

        // If no call follows the header, nothing shows that the exception was caught.
        guard let outermostCall = lines.dropFirst().first, outermostCall.hasPrefix("  File \"")
        else { return true }

        // A traceback begins with the function that has caught the exception. If the thread's own
        // code has not caught it, the catcher is `_bootstrap_inner` of the module `threading`.
        return outermostCall.contains("_bootstrap")
    }

    // MARK: The mistake

    private var hasManyErrors: Bool { count > 2 }

    /// The kind of mistake. Many errors suggest that each message has its own thread, whose end
    /// does not affect the others.
    var kind: Mistake.Kind { hasManyErrors ? .uncaughtError : .threadEnded }

    /// Returns the errors as a mistake of the node with this name. `kind` is usually `self.kind`,
    /// but is `.threadEnded` for any number of errors that are found when a request times out.
    func mistake(_ kind: Mistake.Kind, of node: String, at instant: Instant) -> Mistake {
        Mistake(
            kind, of: node, at: instant, finding,
            advice: "The code after the error did not run. The node's log has the whole report.")
    }

    /// The words after the node's name, such as
    /// `runs on without a thread, which ended with KeyError: 'echo' (line 9 of node.py)`.
    private var finding: String {
        if hasManyErrors {
            let errors = effect == .panic ? "panics" : "uncaught errors"
            return "runs on after at least \(count) \(errors), such as \(first)"
        }

        switch effect {
        case .panic:
            let label = first.message.hasPrefix("panic") ? "" : "panic: "
            return "runs on after a \(label)\(first)"
        case .endedThread: return "runs on without a thread, which ended with \(first)"
        case .endedTask: return "runs on without a task, which ended with \(first)"
        }
    }
}
