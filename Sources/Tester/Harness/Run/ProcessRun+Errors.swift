import Engine
import Maelstrom

/// Reports programs and threads that have ended, with the error that they printed to standard
/// error: "n0 ended with KeyError: 'echo' (line 9 of node.py)".
///
/// Each *node* is a program under test, and its *log* is the file with its standard error. A report
/// has a *finding*, which is the words after the node's name, the lines that show it (*evidence*),
/// and advice on how to fix it.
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
    /// The advice for an exit whose cause is unknown.
    private static let ruleAgainstExits = "A node must run until it is killed."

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
    func reportExit(of nodeIndex: Int, _ end: String) {
        // A program that could not be restarted has neither a termination nor a log to examine.
        guard let termination = programs[nodeIndex]?.termination else {
            report(.ended, nodeIndex, end, advice: Self.ruleAgainstExits)
            return
        }

        let log = ErrorLog(errorLines(of: nodeIndex, length: Self.exitErrorSearchLength).lines)

        // While the nodes start, a flaw of the program's file, such as being empty, explains the
        // exit. The text of the flaw includes advice.
        if state == .starting, let flaw = programFileCheck.flaw {
            let lastLines = log.lines.suffix(2).joined(separator: "\n")
            report(.ended, nodeIndex, end, evidence: [lastLines], advice: flaw)
            return
        }

        let arrivals = trafficLog.arrivals(at: plan.nodeNames[nodeIndex])
        var finding = end
        var unknownReply: TrafficLog.Message?

        // If the log ends with an error or a warning (`finalEntry`), the finding names it. It is a
        // crash if the runtime has reported it as uncaught, and has exited accordingly.
        if let entry = log.finalEntry, !Self.endsUnrelatedToErrors.contains(termination) {
            let error = log.error(of: entry)
            let hasCrashed = log.isCrashReport(entry, before: termination)
            finding = hasCrashed ? "ended with \(error)" : "\(end) after it printed \(error)"

            let errorText = String(log.lines[entry.errorLineIndex]) + error.message
            unknownReply = Self.unknownReply(namedBy: errorText, among: arrivals)
        }

        var evidence: [String] = []
        if let unknownReply {
            evidence = ["the last \(unknownReply.type) delivered to it: \(unknownReply.line)"]
        } else if let lastArrival = arrivals.last {
            evidence = ["the last message delivered to it: \(lastArrival.line)"]
        }

        let advice = adviceOnExit(log: log, unknownReply: unknownReply)
        report(.ended, nodeIndex, finding, evidence: evidence, advice: advice)
    }

    /// Returns the most specific advice for a program that has exited. `unknownReply` is a reply
    /// whose type the program's last error calls unknown.
    private func adviceOnExit(log: ErrorLog, unknownReply: TrafficLog.Message?) -> String {
        if state == .starting, missesRelativePath(in: log) {
            return
                "As in Maelstrom, nodes run in \(LocalMachine.workingFolder), so that is the working "
                + "directory in which relative paths are looked up."
        }
        if let unknownReply {
            return "Nodes get replies to what they send: handle \(unknownReply.type), or ignore it."
        }
        if log.lines.isEmpty {
            return "It printed nothing to standard error. " + Self.ruleAgainstExits
        }
        return Self.ruleAgainstExits
    }

    /// Returns true if the log ends with a missing file whose path may be relative, as in
    /// `open node.log: no such file or directory`.
    private func missesRelativePath(in log: ErrorLog) -> Bool {
        let lastLines = log.lines.suffix(Self.missingFileSearchLineCount)
        guard let file = lastLines.compactMap(MissingFile.init).last else { return false }
        return file.mayBeRelative(among: plan.arguments)
    }

    /// Returns the last reply whose type the text `error` calls unknown; nil if there is none.
    /// `arrivals` are the messages that have reached the node.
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
