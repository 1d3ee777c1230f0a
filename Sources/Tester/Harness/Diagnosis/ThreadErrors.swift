import Engine

/// The uncaught errors and panics that a runtime has reported while its program keeps running.
struct ThreadErrors: Sendable {
    /// The effect of such an error, as far as the runtime's report proves it.
    private enum Effect {
        case endedThread, endedTask
        /// Rust reports a panic before it knows whether anything catches it.
        case panic
    }

    let first: ProgramError
    /// The number of reports in the lines that were read.
    let count: Int
    private let effect: Effect

    /// Keywords of which the first line of a report contains at least one.
    private static let marks = [
        " in thread ", " panicked at ", "Task exception was never", "(report_on_exception is true)",
    ]

    /// Finds the errors in a program's output; nil if there are none.
    init?(in output: StderrLines) {
        let lines = output.lines
        let reports = output.indices(ofLinesWithAnyOf: Self.marks).compactMap { start in
            Self.effect(of: lines[start...].prefix(3)).map { (start: start, effect: $0) }
        }
        guard let (start, effect) = reports.first else { return nil }
        // Ruby names the error only in the second line.
        let offset = lines[start].contains("report_on_exception") ? 1 : 0
        let log = ErrorLog(Array(lines[(start + offset)...].prefix(200)))
        guard let entry = log.entries.first else { return nil }
        (first, count, self.effect) = (log.error(of: entry), reports.count, effect)
    }

    /// Returns the effect of the error whose report begins with `lines`; nil if the wording is not
    /// that of a known runtime. Programs log errors that they have caught in similar words.
    private static func effect(of lines: ArraySlice<Substring>) -> Effect? {
        guard let line = lines.first else { return nil }
        if line.hasPrefix("thread '"), line.contains(" panicked at ") { return .panic }
        if line.hasSuffix("Task exception was never retrieved") { return .endedTask }
        if line.hasPrefix("Exception in thread \"") || line.hasPrefix("Exception ignored in thread")
            || line.hasSuffix("(report_on_exception is true):")
        {
            return .endedThread
        }
        guard line.announcesPythonTrace,
            lines.dropFirst().first?.hasPrefix(ErrorLog.pythonTracebackHeader) == true
        else { return nil }
        // The trace of a caught exception begins with the function that has caught it.
        let outermost = lines.first { $0.hasPrefix("  File \"") }
        return outermost?.contains("_bootstrap") ?? true ? .endedThread : nil
    }

    /// The kind of mistake. Many errors suggest one thread per message, so other threads are
    /// unaffected.
    var kind: Mistake.Kind { count > 2 ? .uncaughtError : .threadEnded }

    /// Returns the errors as a mistake of the node with this name.
    func mistake(_ kind: Mistake.Kind, of node: String, at instant: Instant) -> Mistake {
        let finding =
            switch effect {
            case .panic where count > 2: "runs on after at least \(count) panics, such as \(first)"
            case _ where count > 2:
                "runs on after at least \(count) uncaught errors, such as \(first)"
            case .panic:
                "runs on after a \(first.message.hasPrefix("panic") ? "" : "panic: ")\(first)"
            case .endedThread: "runs on without a thread, which ended with \(first)"
            case .endedTask: "runs on without a task, which ended with \(first)"
            }
        return Mistake(
            kind, of: node, at: instant, finding,
            advice: "The code after the error did not run. The node's log has the whole report.")
    }
}
