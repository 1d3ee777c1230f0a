import Engine
import Maelstrom

/// The periodic checks for nodes that hang or flood. They find mistakes that no single message
/// shows, such as `n1 has not read its input for two seconds`.
///
/// Most checks compare a node with its earlier state. For example, a node whose unfinished line has
/// had the same length for a second has probably forgotten the newline.
///
/// Integer keys are the indices of nodes. Times are on the `RunClock`, unless stated otherwise.
final class NodeMonitor {
    /// The number of lines that a node has printed since a moment on the machine's clock.
    private struct Lines {
        var count = 0
        let since: Instant
    }

    /// A line that a node has begun to print, but has not ended.
    private struct UnfinishedLine {
        let byteCount: Int
        /// The time since which the line has not grown.
        let since: Instant
    }

    /// A snapshot of the input that a node has not taken yet. It is kept for as long as at least as
    /// many bytes wait, to show that the node is not catching up.
    private struct InputBacklog {
        let since: Instant
        /// The bytes that waited for the node at that time.
        let queuedByteCount: Int
        /// The bytes that the node had taken by that time.
        let writtenByteCount: Int
    }

    private static let interval = TimeSpan.milliseconds(100)

    private let plan: TestPlan
    private let machine: any Machine
    private let clock: RunClock
    private let programs: NodePrograms
    private let reporter: RunReporter

    /// The time of the next check; initially far in the past, so that a check is due at once.
    private var nextCheckTime = Instant(microseconds: .min)
    private var unfinishedLines: [Int: UnfinishedLine] = [:]
    private var inputBacklogs: [Int: InputBacklog] = [:]
    /// The lines that each node has printed since its output rate was last measured.
    private var recentLineCounts: [Int: Lines] = [:]
    private(set) var timeoutCounts: [Int: Int] = [:]

    init(
        _ plan: TestPlan, on machine: any Machine, clock: RunClock, programs: NodePrograms,
        reporter: RunReporter
    ) {
        self.plan = plan
        self.machine = machine
        self.clock = clock
        self.programs = programs
        self.reporter = reporter
    }

    /// Clears all times and counts, which would be wrong once the clock has restarted at zero.
    func restart() {
        nextCheckTime = Instant(microseconds: .min)
        unfinishedLines = [:]
        inputBacklogs = [:]
        recentLineCounts = [:]
        timeoutCounts = [:]
    }

    func beginCheckIfDue(at now: Instant) -> Bool {
        guard now >= nextCheckTime else { return false }
        nextCheckTime = now + Self.interval
        return true
    }

    // MARK: Nodes that hang

    /// Reports a node that does not end its line, and rejects a line that is already too long.
    ///
    /// * Symptom: the node's output stops in the middle of a line.
    /// * Evidence: the line has not grown for a second.
    /// * Ruled out while the node `isBlocked` by the tester.
    func checkUnfinishedLine(
        of program: RunningProgram, at nodeIndex: Int, now: Instant, isBlocked: Bool
    ) {
        let line = program.unfinishedLine
        guard !line.isEmpty, !isBlocked else {
            unfinishedLines[nodeIndex] = nil
            return
        }

        let byteCount = program.unfinishedLength
        if byteCount > Packet.lineLimit {
            reporter.rejectLine(from: nodeIndex, byteCount: byteCount)
            return
        }

        guard let earlier = unfinishedLines[nodeIndex], earlier.byteCount == byteCount else {
            unfinishedLines[nodeIndex] = UnfinishedLine(byteCount: byteCount, since: now)
            return
        }
        guard now - earlier.since >= .seconds(1) else { return }

        reporter.report(
            .unfinishedLine, nodeIndex, "printed a line that has not ended for a second",
            evidence: [line.excerpt()],
            advice: "End each message with a newline, and flush the output after it.")
    }

    /// Reports a node that reads its input too slowly, or not at all.
    ///
    /// * Symptom: input is queued for the node.
    /// * Evidence: for two seconds, the queue has not fallen below its size at their start.
    /// * Ruled out while the node `isBlocked` by the tester.
    func checkInputBacklog(
        of program: RunningProgram, at nodeIndex: Int, now: Instant, isBlocked: Bool
    ) {
        let queuedByteCount = program.queuedByteCount
        guard queuedByteCount > 0, !isBlocked else {
            inputBacklogs[nodeIndex] = nil
            return
        }

        guard let earlier = inputBacklogs[nodeIndex],
            queuedByteCount >= earlier.queuedByteCount
        else {
            inputBacklogs[nodeIndex] = InputBacklog(
                since: now, queuedByteCount: queuedByteCount,
                writtenByteCount: program.writtenByteCount)
            return
        }
        guard now - earlier.since >= .seconds(2) else { return }

        let hasReadNothing = program.writtenByteCount == earlier.writtenByteCount
        let backlog = "\(queuedByteCount >> 10) KB wait for it; more than 64 MB are dropped."
        if hasReadNothing {
            reporter.report(
                .notReading, nodeIndex, "has not read its input for two seconds",
                advice: "\(backlog) Read standard input all the time, and do not wait for a reply "
                    + "in the same thread." + programs.busyMachineAdvice(for: nodeIndex))
        } else {
            reporter.report(
                .tooMuchInput, nodeIndex, "gets more messages than it can read",
                advice: "\(backlog) Let the nodes send fewer messages, or handle them faster."
                    + programs.busyMachineAdvice(for: nodeIndex))
        }
    }

    /// Counts a request that a node has not answered in time, and returns the node's total.
    func countTimeout(of nodeIndex: Int) -> Int {
        let count = timeoutCounts[nodeIndex, default: 0] + 1
        timeoutCounts[nodeIndex] = count
        return count
    }

    var areNodesOverloaded: Bool {
        !timeoutCounts.isEmpty || reporter.firstMistakes[.tooMuchInput] != nil
    }

    // MARK: Nodes that flood

    func countLine(from nodeIndex: Int) {
        recentLineCounts[nodeIndex, default: Lines(since: machine.time)].count += 1
    }

    func checkErrorLogSize(of nodeIndex: Int) {
        guard NodeLogs.truncateIfTooLong(programs.stderrPath(of: nodeIndex)) else { return }
        let megabytes = NodeLogs.maxByteCount >> 20
        reporter.report(
            .errorFlood, nodeIndex, "has printed \(megabytes) MB to standard error",
            advice: "Its log keeps the first \(megabytes / 2) MB and the latest lines. Print less.")
    }

    /// Reports a node that prints more than `maxLinesPerSecond`, measured over at least a second.
    func checkOutputRate(of nodeIndex: Int, now: Instant, trafficLog: TrafficLog) {
        guard let lines = recentLineCounts[nodeIndex],
            machine.time - lines.since >= .seconds(1)
        else { return }
        // After an interruption, wait another second, because the node prints its backlog.
        if wasInterruptedWithinSecond(nodeIndex, now: now) { return }

        recentLineCounts[nodeIndex] = nil
        let linesPerSecond = Double(lines.count) / (machine.time - lines.since).inSeconds
        guard linesPerSecond > maxLinesPerSecond else { return }

        reporter.report(
            .flood, nodeIndex, "prints \(Int(linesPerSecond)) lines a second",
            advice: adviceOnFlood(from: plan.nodeNames[nodeIndex], in: trafficLog))
    }

    /// Returns the advice for a node that prints too much. It names repetitions only if most of the
    /// node's latest messages are repetitions.
    private func adviceOnFlood(from node: String, in trafficLog: TrafficLog) -> String {
        let sampleSize = 500
        let latest = trafficLog.messages.reversed().lazy.filter { $0.sender == node && !$0.isReply }
        let sample = Array(latest.prefix(sampleSize))
        let byReceiver = Dictionary(grouping: sample, by: \.destination)
        let distinctCounts = byReceiver.values.map { Set($0.map(\.bodyWithoutMessageID)).count }

        let repetitionCount = sample.count - distinctCounts.reduce(0, +)
        guard repetitionCount * 2 > sample.count else { return "Send fewer messages." }
        return
            "\(repetitionCount) of its last \(sample.count) requests repeat an earlier one to the "
            + "same receiver. Send a message again only as a retry, after a wait such as 1 s."
    }

    /// Returns true if, in the last second, the tester was suspended (as by Ctrl-Z), or the node
    /// was paused, resumed, killed or restarted.
    private func wasInterruptedWithinSecond(_ nodeIndex: Int, now: Instant) -> Bool {
        let second = TimeSpan.seconds(1)
        if now - clock.endOfLongSuspension < second || programs.isPaused(nodeIndex) { return true }
        guard let faultTime = programs.latestFaultTimes[nodeIndex] else { return false }
        return now - faultTime < second
    }

    /// The output rate that no sensible protocol exceeds: 20 lines per client operation and node,
    /// plus a margin.
    private var maxLinesPerSecond: Double {
        20 * plan.scenario.workload.rate * Double(plan.nodeNames.count) + 5_000
    }
}
