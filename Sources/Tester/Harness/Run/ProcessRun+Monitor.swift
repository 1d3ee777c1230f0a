import Engine
import Maelstrom
import Text
import Workloads

/// The state for detecting nodes that exit, hang or flood.
struct NodeMonitor {
    /// The lines that a node has printed since a moment on the machine's clock.
    struct Lines {
        var count = 0
        let since: Instant
    }

    /// The time between two checks of all nodes.
    static let interval = TimeSpan.milliseconds(100)

    var nextCheckTime = Instant(microseconds: .min)
    /// The time at which this process last resumed from a suspension.
    var lastSuspension = Instant(microseconds: -1_000_000_000)
    /// The nodes whose programs exited on their own, each with its termination.
    var exitsByNode: [Int: String] = [:]
    /// The time of the latest fault of each node, or of its end.
    var latestFaultTimes: [Int: Instant] = [:]
    /// The length of a node's unfinished line, and the time since which it has not grown.
    var unfinishedLines: [Int: (length: Int, since: Instant)] = [:]
    /// The time since which a node's input queue has not shrunk, with the bytes queued and consumed
    /// at that time.
    var inputBacklogs: [Int: (at: Instant, waiting: Int, taken: Int)] = [:]
    /// The lines that each node has printed lately.
    var recentLineCounts: [Int: Lines] = [:]
    /// The first line of each node that had more than one message. A later empty line shows that
    /// two threads printed concurrently.
    var mergedLines: [Int: ArraySlice<UInt8>] = [:]
    /// The number of requests that each node has not answered in time.
    var timeoutCounts: [Int: Int] = [:]
    /// The kinds of mistakes already reported for each node.
    var reportedKinds: [String: Set<Mistake.Kind>] = [:]
    /// The number of messages between nodes that have arrived.
    var deliveredCount = 0
    /// The links that have carried messages, each as `source * nodeCount + destination`.
    var usedLinks: Set<Int> = []
    /// The value of `deliveredCount` at the start of the current second.
    var deliveredBefore = (count: 0, at: Instant.zero)
    /// True if a message storm has ended the run.
    var hasMessageStorm = false
    /// The mistakes that may still be withdrawn.
    var provisionalMistakes: [Mistake] = []

    /// Clears all times, because the run's clock restarts at zero.
    mutating func restart() {
        let previous = self
        self = NodeMonitor()
        (exitsByNode, reportedKinds, provisionalMistakes) = (
            previous.exitsByNode, previous.reportedKinds, previous.provisionalMistakes
        )
        mergedLines = previous.mergedLines
    }
}

/// Programs that start, end, or hang.
extension ProcessRun {
    /// Checks all nodes, at most once per `NodeMonitor.interval`.
    func monitorNodes() {
        let now = now
        guard now >= monitor.nextCheckTime else { return }
        monitor.nextCheckTime = now + NodeMonitor.interval
        for (nodeIndex, program) in programs.enumerated() {
            guard let program else { continue }
            if program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            if program.termination == nil {
                checkLine(of: program, at: nodeIndex, now)
                checkInput(of: program, at: nodeIndex, now)
            }
            checkErrors(of: nodeIndex)
            checkOutputRate(of: nodeIndex, now)
        }
        if plan.isUnattended && state == .running { checkStorm(now) }
        let isLastNode = monitor.exitsByNode.count == programs.count && !restartsNodes
        // There is no verdict on a run in which a node has exited on its own.
        if plan.isUnattended && isLastNode || plan.failsFast && !monitor.exitsByNode.isEmpty {
            endSimulation()
        }
    }

    /// Ends the run without a verdict if the nodes send far more than any protocol needs, because
    /// such a run takes minutes and gigabytes.
    private func checkStorm(_ now: Instant) {
        let (count, before) = (monitor.deliveredCount, monitor.deliveredBefore)
        guard now - before.at >= .seconds(1) else { return }
        monitor.deliveredBefore = (count, now)
        let rate = Int(Double(count - before.count) / (now - before.at).inSeconds)
        // Flooding needs two messages per link and value, including acknowledgements. Several times
        // as many are a storm if the nodes cannot keep up; far more always are.
        let isOverloaded =
            !monitor.timeoutCounts.isEmpty
            || monitor.reportedKinds.values.contains { $0.contains(.tooMuchInput) }
        let limit = 4 * monitor.usedLinks.count + (isOverloaded ? 100 : 2_000)
        let cost = count / max(1, operationCount)
        guard count > 100_000, rate > 2_000, cost > limit else { return }
        monitor.hasMessageStorm = true
        state = .abandoned(
            "a message storm ended the run at \(now.secondsText): the nodes sent each other "
                + "\(rate.grouped) messages a second, \(cost.grouped) per operation so far")
    }

    /// Ends the run at once. The outcome of open requests stays unknown.
    func endSimulation() {
        simulation?.end()
        queueSimulationEvents()
    }

    /// True if the plan has faults that kill and restart nodes.
    private var restartsNodes: Bool {
        plan.scenario.nemesis.families.contains(.kill)
            || plan.scenario.faults.contains { if case .kill = $0.fault { true } else { false } }
    }

    /// Measures a node's output rate over at least a second. After a pause it waits another second,
    /// because the node prints its backlog.
    private func checkOutputRate(of nodeIndex: Int, _ now: Instant) {
        let second = TimeSpan.seconds(1)
        guard let lines = monitor.recentLineCounts[nodeIndex], machine.time - lines.since >= second,
            now - monitor.lastSuspension >= second, !isPaused(nodeIndex),
            monitor.latestFaultTimes[nodeIndex].map({ now - $0 >= second }) ?? true
        else { return }
        monitor.recentLineCounts[nodeIndex] = nil
        let rate = Double(lines.count) / (machine.time - lines.since).inSeconds
        guard rate > maxLinesPerSecond else { return }
        report(
            .flood, nodeIndex, "prints \(Int(rate)) lines a second",
            advice:
                "Send a value only to nodes that may lack it: not back to where it came from, and "
                + "not again when it comes back.")
    }

    /// The output rate that no sensible protocol exceeds: 20 lines per operation and node, plus a
    /// margin.
    private var maxLinesPerSecond: Double {
        20 * plan.scenario.workload.rate * Double(plan.nodeNames.count) + 5_000
    }

    /// Reports a program that has exited on its own.
    func checkForExit(of program: RunningProgram, at nodeIndex: Int) {
        program.checkTermination()
        guard let end = program.termination else { return }
        receiveRest(of: program, at: nodeIndex)
        monitor.exitsByNode[nodeIndex] = "\(end)"
        reportExit(of: nodeIndex, "\(end)")
    }

    /// Reads the remaining output of an exited program.
    private func receiveRest(of program: RunningProgram, at nodeIndex: Int) {
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        // Read at most one full pipe, because the program's children may keep printing.
        for _ in 0..<16 where program.read(into: &buffer) { receiveLines(from: nodeIndex) }
        receiveLines(from: nodeIndex)
    }

    private func checkLine(of program: RunningProgram, at nodeIndex: Int, _ now: Instant) {
        let line = program.unfinishedLine
        guard !line.isEmpty, program.isOutputRead, !isPaused(nodeIndex),
            !messageBodies.isBackpressured(nodeIndex)
        else {
            return monitor.unfinishedLines[nodeIndex] = nil
        }
        let length = program.unfinishedLength
        if length > Packet.lineLimit { return rejectLine(from: nodeIndex, byteCount: length) }
        guard let previous = monitor.unfinishedLines[nodeIndex], previous.length == length else {
            return monitor.unfinishedLines[nodeIndex] = (length, now)
        }
        if now - previous.since < .seconds(1) { return }
        report(
            .unfinishedLine, nodeIndex, "printed a line that has not ended for a second",
            evidence: [line.excerpt()],
            advice: "End each message with a newline, and flush the output after it.")
    }

    private func checkInput(of program: RunningProgram, at nodeIndex: Int, _ now: Instant) {
        let waiting = program.queuedByteCount
        // A program blocks if its output is not read.
        let isOutputRead = program.isOutputRead && !messageBodies.isBackpressured(nodeIndex)
        // A node that catches up while clients are still active was not overloaded.
        if waiting == 0 && simulation?.phase == .operating {
            withdraw(.tooMuchInput, of: nodeIndex)
        }
        guard waiting > 0, isOutputRead, !isPaused(nodeIndex) else {
            return monitor.inputBacklogs[nodeIndex] = nil
        }
        let start = monitor.inputBacklogs[nodeIndex]
        guard let start, waiting >= start.waiting else {
            return monitor.inputBacklogs[nodeIndex] = (now, waiting, program.writtenByteCount)
        }
        if now - start.at < .seconds(2) { return }
        let backlog = "\(waiting >> 10) KB wait for it; more than 64 MB are dropped."
        if program.writtenByteCount == start.taken {
            report(
                .notReading, nodeIndex, "has not read its input for two seconds",
                advice: "\(backlog) Read standard input all the time, and do not wait for a reply "
                    + "in the same thread." + busyMachineAdvice(for: nodeIndex))
        } else {
            report(
                .tooMuchInput, nodeIndex, "gets more messages than it can read",
                advice: "\(backlog) Let nodes send only what is new, several values in one "
                    + "message, and nothing back to where it came from."
                    + busyMachineAdvice(for: nodeIndex))
        }
    }

    private func isPaused(_ nodeIndex: Int) -> Bool { pausedNodes.contains(NodeID(nodeIndex)) }

    /// True if the node is paused, or if a fault has affected it within the last 10 s, so that
    /// requests and replies may have been lost or late.
    func hasRecentFault(at nodeIndex: Int) -> Bool {
        isPaused(nodeIndex)
            || monitor.latestFaultTimes[nodeIndex].map { now - $0 < .seconds(10) } ?? false
    }

    private func checkErrors(of nodeIndex: Int) {
        guard NodeLogs.truncateIfTooLong(stderrPath(of: nodeIndex)) else { return }
        let size = NodeLogs.maxByteCount >> 20
        report(
            .errorFlood, nodeIndex, "has printed \(size) MB to standard error",
            advice: "Its log keeps the first \(size / 2) MB and the latest lines. Print less.")
    }

    // MARK: Faults of nodes

    /// Kills, restarts, pauses or resumes the program at `nodeIndex`.
    func perform(_ change: NodeChange, at nodeIndex: Int) {
        monitor.latestFaultTimes[nodeIndex] = now
        readListParser.forget(nodeIndex)
        switch change {
        case .killed:
            trafficLog.recordKill(plan.nodeNames[nodeIndex])
            pausedNodes.remove(NodeID(nodeIndex))
            if let program = programs[nodeIndex], program.termination == nil {
                checkForExit(of: program, at: nodeIndex)
            }
            programs[nodeIndex]?.send(.kill)
            programs[nodeIndex]?.checkTermination(waits: true)
        case .restarted:
            do throws(ProgramFailure) {
                programs[nodeIndex] = try startProgram(at: nodeIndex)
                initialize(nodeIndex)
            } catch {
                programs[nodeIndex] = nil
                reportExit(of: nodeIndex, "could not be started again: \(error)")
            }
        case .paused:
            pausedNodes.insert(NodeID(nodeIndex))
            programs[nodeIndex]?.send(.pause)
        case .resumed:
            pausedNodes.remove(NodeID(nodeIndex))
            programs[nodeIndex]?.send(.resume)
        }
    }

    func startProgram(at nodeIndex: Int) throws(ProgramFailure) -> RunningProgram {
        try RunningProgram(
            plan.command, on: machine, at: nodeIndex, errorPath: stderrPath(of: nodeIndex))
    }
}
