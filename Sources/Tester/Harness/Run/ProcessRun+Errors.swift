import Engine
import Maelstrom

/// Reports programs and threads that have ended, with the error that they printed to standard
/// error: "n0 ended with KeyError: 'echo' (line 9 of node.py)".
extension ProcessRun {
    /// The bytes at the end of a log that are searched for the errors of threads.
    private static let threadErrorSearchLength: Int64 = 1 << 20
    /// The bytes at the end of a log that are searched for the error that ended a program.
    private static let exitErrorSearchLength: Int64 = 1 << 18
    /// The lines at the end of a log that are searched for a missing file.
    private static let missingFileSearchLineCount = 20
    /// The ways to end that no error in the log explains: success, `SIGKILL` and `SIGSEGV`.
    private static let endsUnrelatedToErrors: [Termination] = [
        .exited(status: 0), .killed(signal: 9), .killed(signal: 11),
    ]

    /// Returns the path of a node's standard error log.
    func stderrPath(of nodeIndex: Int) -> String {
        NodeLogs.path(of: plan.nodeNames[nodeIndex], in: errorFolder)
    }

    /// Returns the lines in the last `length` bytes of a node's log. After a restart, the lines of
    /// the node's earlier programs are left out.
    private func errorLines(of nodeIndex: Int, length: Int64) -> StderrLines {
        StderrLines(
            endOf: stderrPath(of: nodeIndex), from: programs[nodeIndex]?.stderrStartOffset ?? 0,
            length: length)
    }

    /// Returns the uncaught errors of a running program's threads; nil if there are none.
    func threadErrors(of nodeIndex: Int) -> ThreadErrors? {
        ThreadErrors(in: errorLines(of: nodeIndex, length: Self.threadErrorSearchLength))
    }

    /// Reports the uncaught errors of all programs that are still running.
    func reportThreadErrors() {
        for (nodeIndex, program) in programs.enumerated() {
            guard let program, program.termination == nil else { continue }
            guard let errors = threadErrors(of: nodeIndex) else { continue }
            report(errors.mistake(errors.kind, of: plan.nodeNames[nodeIndex], at: timeOfRun))
        }
    }

    // MARK: Ends

    /// Reports that a program has exited, or could not be restarted. `end` says how, as in
    /// `ended with status 1`.
    ///
    /// The advice is the first of these that applies:
    ///
    /// 1. While the nodes start: the program's file has a flaw, such as being empty.
    /// 2. While the nodes start: the program could not find a file whose path may be relative.
    /// 3. The program's last error says that it does not know the type of a reply.
    /// 4. The general rule that a node must not end.
    func reportExit(of nodeIndex: Int, _ end: String) {
        let rule = "A node must run until it is killed."

        // A program that could not be restarted has neither a termination nor a log to examine.
        guard let termination = programs[nodeIndex]?.termination else {
            report(.ended, nodeIndex, end, advice: rule)
            return
        }

        let log = ErrorLog(errorLines(of: nodeIndex, length: Self.exitErrorSearchLength).lines)

        // Advice 1.
        if state == .starting, let flaw = programFileCheck.flaw {
            let lastLines = log.lines.suffix(2).joined(separator: "\n")
            report(.ended, nodeIndex, end, evidence: [lastLines], advice: flaw)
            return
        }

        // Begin with advice 4. The later steps overwrite it, so they come in reverse order.
        // `finding` is the text after the node's name.
        let arrivals = trafficLog.arrivals(at: plan.nodeNames[nodeIndex])
        var finding = end
        var evidence = arrivals.last.map { ["the last message delivered to it: \($0.line)"] } ?? []
        var advice = (log.lines.isEmpty ? "It printed nothing to standard error. " : "") + rule

        // Name the error at the end of the log, if there is one. It is a crash if the runtime has
        // reported it as uncaught, and has exited accordingly.
        if let entry = log.finalEntry, !Self.endsUnrelatedToErrors.contains(termination) {
            let error = log.error(of: entry)
            let hasCrashed = log.isCrashReport(entry, before: termination)
            finding = hasCrashed ? "ended with \(error)" : "\(end) after it printed \(error)"

            // Advice 3.
            let errorText = String(log.lines[entry.errorLineIndex]) + error.message
            if let reply = Self.unknownReply(namedBy: errorText, among: arrivals) {
                evidence = ["the last \(reply.type) delivered to it: \(reply.line)"]
                advice = "Nodes get replies to what they send: handle \(reply.type), or ignore it."
            }
        }

        // Advice 2.
        if state == .starting, missesRelativePath(in: log) {
            advice =
                "As in Maelstrom, nodes run in \(LocalMachine.workingFolder), so that is the working "
                + "directory in which relative paths are looked up."
        }
        report(.ended, nodeIndex, finding, evidence: evidence, advice: advice)
    }

    /// Returns true if the log ends with a missing file whose path may be relative, as in
    /// `open node.log: no such file or directory`.
    private func missesRelativePath(in log: ErrorLog) -> Bool {
        let lastLines = log.lines.suffix(Self.missingFileSearchLineCount)
        guard let file = lastLines.compactMap(MissingFile.init).last else { return false }
        return file.mayBeRelative(among: plan.arguments)
    }

    /// Returns the last reply to the node whose type `error` calls unknown; nil if there is none.
    ///
    /// * Symptom: an error such as `unknown message broadcast_ok`, or `KeyError: 'broadcast_ok'`.
    /// * Evidence: a reply of that type has arrived at the node.
    /// * Ruled out if the error contains several such types: it may list those that the program
    ///   knows.
    private static func unknownReply(
        namedBy error: String, among arrivals: [TrafficLog.Message]
    ) -> TrafficLog.Message? {
        // `No handler for …`, `unknown message …`, `unhandled type …`, `unknown variant …`
        let complaint =
            /(?i)no handler|(unknown|unhandled|unexpected|unsupported) (mess|msg|type|var)/
        let hasComplaint = error.contains(complaint)

        // The types that end in `_ok`, such as `broadcast_ok`.
        let replyTypes = Set(arrivals.filter(\.isOk).map(\.type))
        let namedTypes = replyTypes.filter { type in
            (hasComplaint && error.contains(type)) || error.hasPrefix("KeyError: '\(type)'")
        }

        guard namedTypes.count == 1 else { return nil }
        return arrivals.last { namedTypes.contains($0.type) }
    }
}
