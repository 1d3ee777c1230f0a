import Engine
import Maelstrom

/// Programs and threads that have ended, and the errors that they printed.
extension ProcessRun {
    /// Returns the path of a node's standard error log.
    func stderrPath(of nodeIndex: Int) -> String {
        NodeLogs.path(of: plan.nodeNames[nodeIndex], in: errorFolder)
    }

    /// Returns the last lines that the latest program of a node has printed to standard error.
    private func errorLines(of nodeIndex: Int, length: Int64) -> StderrLines {
        StderrLines(
            endOf: stderrPath(of: nodeIndex), from: programs[nodeIndex]?.stderrStartOffset ?? 0,
            length: length)
    }

    /// Returns the uncaught errors of a program that is still running; nil if there are none.
    func threadErrors(of nodeIndex: Int) -> ThreadErrors? {
        ThreadErrors(in: errorLines(of: nodeIndex, length: 1 << 20))
    }

    /// Reports the uncaught errors of all programs that are still running.
    func reportThreadErrors() {
        for (nodeIndex, program) in programs.enumerated()
        where program != nil && program?.termination == nil {
            guard let errors = threadErrors(of: nodeIndex) else { continue }
            report(errors.mistake(errors.kind, of: plan.nodeNames[nodeIndex], at: timeOfRun))
        }
    }

    // MARK: Ends

    /// Reports that a program has exited, or could not be restarted.
    func reportExit(of nodeIndex: Int, _ end: String) {
        let rule = "A node must run until it is killed."
        guard let way = programs[nodeIndex]?.termination else {
            return report(.ended, nodeIndex, end, advice: rule)
        }
        let log = ErrorLog(errorLines(of: nodeIndex, length: 1 << 18).lines)
        if state == .starting, let flaw = programSource.flaw {
            let evidence = log.lines.suffix(2).joined(separator: "\n")
            return report(.ended, nodeIndex, end, evidence: [evidence], advice: flaw)
        }
        let arrivals = trafficLog.arrivals(at: plan.nodeNames[nodeIndex])
        var finding = end
        var advice = (log.lines.isEmpty ? "It printed nothing to standard error. " : "") + rule
        var evidence = arrivals.last.map { "the last message delivered to it: \($0.line)" }
        // These terminations are unrelated to any error printed earlier.
        let isUnrelated = [.exited(status: 0), .killed(signal: 9), .killed(signal: 11)].contains(
            way)
        if let entry = log.finalEntry, !isUnrelated {
            let error = log.error(of: entry)
            finding =
                log.isCrashReport(entry, before: way)
                ? "ended with \(error)" : "\(end) after it printed \(error)"
            let text = String(log.lines[entry.errorLineIndex]) + error.message
            if let reply = Self.unknownReply(namedBy: text, among: arrivals) {
                evidence = "the last \(reply.type) delivered to it: \(reply.line)"
                advice = "Nodes get replies to what they send: handle \(reply.type), or ignore it."
            }
        }
        if state == .starting, let file = log.lines.suffix(20).compactMap(MissingFile.init).last,
            file.mayBeRelative(among: plan.arguments)
        {
            advice =
                "As in Maelstrom, nodes run in \(LocalMachine.workingFolder), so that is the working "
                + "directory in which relative paths are looked up."
        }
        report(.ended, nodeIndex, finding, evidence: [evidence].compactMap(\.self), advice: advice)
    }

    /// Returns the last reply whose type an error calls unknown; nil if there is none.
    private static func unknownReply(
        namedBy error: String, among arrivals: [TrafficLog.Message]
    ) -> TrafficLog.Message? {
        let pattern =
            /(?i)no handler|(unknown|unhandled|unexpected|unsupported) (mess|msg|type|var)/
        let isUnknown = error.contains(pattern)
        let types = Set(arrivals.filter(\.isOk).map(\.type)).filter { type in
            isUnknown && error.contains(type) || error.hasPrefix("KeyError: '\(type)'")
        }
        // An error may also list the types that the program knows.
        return types.count == 1 ? arrivals.last { types.contains($0.type) } : nil
    }

    // MARK: Load

    /// The longest time that a node has waited for a CPU since the clients began; zero if unknown.
    var longestCPUWait: TimeSpan {
        initialCPUWaits.enumerated().reduce(.zero) { longest, node in
            max(longest, machine.totalCPUWait(of: node.offset) - node.element)
        }
    }

    /// Returns a line about machine load if the node is runnable and has waited long for a CPU; an
    /// empty string otherwise.
    func busyMachineAdvice(for nodeIndex: Int) -> String {
        let wait = machine.starvedCPUWait(of: nodeIndex)
        guard wait >= .seconds(1) else { return "" }
        return
            "\nOr the machine is too busy: \(plan.nodeNames[nodeIndex]) has waited \(Int(wait.inSeconds)) s "
            + "for a CPU. Then try again later, or with fewer nodes."
    }
}
