/// The error with which a program has ended.
extension ErrorLog {
    /// The entry after which the program has printed nothing but logged messages; nil if there is
    /// none. Any earlier entry was not fatal.
    var finalEntry: Entry? {
        entries.last.flatMap { entry in
            roles[entry.range.upperBound...].allSatisfy { $0 == .message || $0 == .trace }
                ? entry : nil
        }
    }

    /// Returns true if the entry is a runtime's report of an uncaught error, and `end` is how that
    /// runtime exits afterwards. A program may log the same words and keep running.
    func isCrashReport(_ entry: Entry, before end: Termination) -> Bool {
        let (line, all) = (lines[entry.errorLineIndex], lines[entry.range])
        if line.contains(" panicked at ") { return [.exited(status: 101), .abort].contains(end) }
        if line.hasPrefix("terminate called") { return end == .abort }
        if line.hasPrefix("panic: ") || line.hasPrefix("fatal error: ") {
            return all.contains { $0.hasPrefix("goroutine ") }
                && !all.contains { $0.hasPrefix("runtime/debug.Stack") }
        }
        guard end == .exited(status: 1) else { return false }
        if line.hasPrefix("Exception in thread \"main\" ") { return true }
        if all.last?.hasPrefix("Node.js v") == true { return true }
        // The trace of a caught exception begins with the function that has caught it.
        let outermost = all.first { $0.hasPrefix("  File \"") }
        return entry.errorLineIndex == lines.count - 1
            && all.contains { $0.hasPrefix(Self.pythonTracebackHeader) }
            && !all.contains(where: \.announcesPythonTrace)
            && outermost.map { $0.hasSuffix("in <module>") || $0.contains("runpy") } ?? true
    }
}

extension Termination {
    fileprivate static let abort = Termination.killed(signal: 6)
}
