import Engine
import Maelstrom

/// Checks on the nodes, and reports programs and threads that have ended, with the error that they
/// printed to standard error: "n0 ended with KeyError: 'echo' (line 9 of node.py)".
///
/// An unattended run ends by itself when all nodes have exited, or in a message storm.
extension ProcessRun {
    /// The bytes at the end of a log that are searched for the error that ended a program.
    private static let exitErrorSearchLength: Int64 = 1 << 18
    /// The lines at the end of a log that are searched for a missing file.
    private static let missingFileSearchLineCount = 20
    /// The ways to end that no error in the log explains: success, `SIGKILL` and `SIGSEGV`.
    private static let endsUnrelatedToErrors: [Termination] = [
        .exited(status: 0), .killed(signal: 9), .killed(signal: 11),
    ]
    private static let ruleAgainstExits = "A node must run until it is killed."

    // MARK: Periodic checks

    func monitorNodes() {
        let now = now
        guard monitor.beginCheckIfDue(at: now) else { return }

        for (nodeIndex, program) in programs.all.enumerated() {
            guard let program else { continue }
            if program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            // `checkForExit` may have set `termination`.
            if program.termination == nil { checkForHang(of: program, at: nodeIndex, now: now) }
            monitor.checkErrorLogSize(of: nodeIndex)
            monitor.checkOutputRate(of: nodeIndex, now: now, trafficLog: trafficLog)
        }

        keepOpeningOfTrafficLog()
        if plan.isUnattended && state == .running { checkForMessageStorm(now: now) }
        if shouldEndBecauseOfExits { endSimulation() }
    }

    private func checkForHang(of program: RunningProgram, at nodeIndex: Int, now: Instant) {
        monitor.checkUnfinishedLine(
            of: program, at: nodeIndex, now: now,
            isBlocked: isBlockedByTester(program, at: nodeIndex))

        // A node that catches up while clients are still active was not overloaded.
        if program.queuedByteCount == 0 && simulation?.phase == .operating {
            reporter.withdraw(.tooMuchInput, of: nodeIndex)
        }
        // The first check may have silenced the node, which blocks it.
        monitor.checkInputBacklog(
            of: program, at: nodeIndex, now: now,
            isBlocked: isBlockedByTester(program, at: nodeIndex))
    }

    /// Returns true if the tester itself blocks the program: it ignores the program's output, has
    /// stopped reading because too many bytes are in flight (backpressure), or has paused it.
    func isBlockedByTester(_ program: RunningProgram, at nodeIndex: Int) -> Bool {
        !program.wantsOutput || messageBodies.isBackpressured(nodeIndex)
            || programs.isPaused(nodeIndex)
    }

    private func checkForMessageStorm(now: Instant) {
        let reason = storms.check(
            at: now, operationCount: clients.operationCount,
            areNodesOverloaded: monitor.areNodesOverloaded,
            isTesterSaturated: testerLoad?.isSaturated == true)
        if let reason { abandon(because: reason) }
    }

    // MARK: Exits

    func checkForExit(of program: RunningProgram, at nodeIndex: Int) {
        program.checkTermination()
        guard let termination = program.termination else { return }

        receiveRemainingOutput(of: program, at: nodeIndex)
        programs.recordExit(of: nodeIndex, termination)
        reportExit(of: nodeIndex, "\(termination)")
    }

    private func receiveRemainingOutput(of program: RunningProgram, at nodeIndex: Int) {
        // Read at most 16 times 64 KB, because the program's children may keep printing.
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        for _ in 0..<16 {
            if program.read(into: &buffer) { receiveLines(from: nodeIndex) }
        }
        // At the end of the output, an unfinished line counts as a line.
        receiveLines(from: nodeIndex)
    }

    private var shouldEndBecauseOfExits: Bool {
        // A run that fails fast ends once it can no longer be valid, and one exit rules that out.
        if plan.failsFast && !programs.exitsByNode.isEmpty { return true }

        let haveAllExited = programs.exitsByNode.count == programs.all.count
        return plan.isUnattended && haveAllExited && !restartsNodes
    }

    private var restartsNodes: Bool {
        let hasRandomKills = plan.scenario.nemesis.families.contains(.kill)
        if hasRandomKills { return true }
        for scheduled in plan.scenario.faults {
            if case .kill = scheduled.fault { return true }
        }
        return false
    }

    /// Checks all programs one last time, also for text after a message and for uncaught errors in
    /// threads. Returns a description of each unexpected exit, such as `n0 ended with status 1`.
    func collectExits() -> [String] {
        for (nodeIndex, program) in programs.all.enumerated() {
            if let program, program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            invalidLines.reportTrailingText(from: nodeIndex)
        }
        reportThreadErrors()

        let exits = programs.exitsByNode.sorted { $0.key < $1.key }
        return exits.map { nodeIndex, termination in "\(plan.nodeNames[nodeIndex]) \(termination)" }
    }

    private func reportThreadErrors() {
        for (nodeIndex, program) in programs.all.enumerated() {
            guard let program, program.termination == nil else { continue }
            guard let errors = programs.threadErrors(of: nodeIndex) else { continue }
            reporter.report(
                errors.mistake(errors.kind, of: plan.nodeNames[nodeIndex], at: clock.timeOfRun))
        }
    }

    // MARK: The cause of an exit

    /// Reports that a program has exited, or could not be restarted. `end` says how, as in
    /// `ended with status 1`.
    func reportExit(of nodeIndex: Int, _ end: String) {
        // A program that could not be restarted has neither a termination nor a log to examine.
        guard let termination = programs[nodeIndex]?.termination else {
            reporter.report(.ended, nodeIndex, end, advice: Self.ruleAgainstExits)
            return
        }

        let log = ErrorLog(
            programs.errorLines(of: nodeIndex, length: Self.exitErrorSearchLength).lines)

        // While the nodes start, a flaw of the program's file, such as being empty, explains the
        // exit. The text of the flaw includes advice.
        if state == .starting, let flaw = programFileCheck.flaw {
            let lastLines = log.lines.suffix(2).joined(separator: "\n")
            reporter.report(.ended, nodeIndex, end, evidence: [lastLines], advice: flaw)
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
        reporter.report(.ended, nodeIndex, finding, evidence: evidence, advice: advice)
    }

    /// `unknownReply` is a reply whose type the program's last error calls unknown.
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
