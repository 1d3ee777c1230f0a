import Engine
import Maelstrom
import Text
import Workloads

/// The periodic checks for programs that exit, hang or flood. They find mistakes that no single
/// message shows, such as `n1 has not read its input for two seconds`.
///
/// Each *node* is a running program under test, and the *tester* is this process. `monitor` holds
/// what one check remembers for the next. `report` takes the kind of a mistake, the node, and the
/// words that follow its name; it ignores a kind that was already reported for that node.
///
/// A run is *unattended* if no user watches it on a dashboard. Such a run ends by itself when all
/// nodes have exited, or in a *message storm*: far more messages than any protocol needs.
extension ProcessRun {
    /// Checks all nodes, at most once per `NodeMonitor.interval`.
    func monitorNodes() {
        let now = now
        guard now >= monitor.nextCheckTime else { return }
        monitor.nextCheckTime = now + NodeMonitor.interval

        for (nodeIndex, program) in programs.enumerated() {
            guard let program else { continue }
            if program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            // `checkForExit` may have set `termination`, which is nil while the program runs.
            if program.termination == nil {
                checkUnfinishedLine(of: program, at: nodeIndex, now: now)
                checkInputBacklog(of: program, at: nodeIndex, now: now)
            }
            checkErrorLogSize(of: nodeIndex)
            checkOutputRate(of: nodeIndex, now: now)
        }

        if plan.isUnattended && state == .running { checkForMessageStorm(now: now) }
        if shouldEndBecauseOfExits { endSimulation() }
    }

    // MARK: Exits

    /// Reports a program that has exited on its own.
    func checkForExit(of program: RunningProgram, at nodeIndex: Int) {
        program.checkTermination()
        guard let termination = program.termination else { return }

        receiveRemainingOutput(of: program, at: nodeIndex)
        monitor.exitsByNode[nodeIndex] = "\(termination)"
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
        // A run that *fails fast* ends once it can no longer be valid, and one exit rules that out.
        if plan.failsFast && !monitor.exitsByNode.isEmpty { return true }

        let haveAllExited = monitor.exitsByNode.count == programs.count
        return plan.isUnattended && haveAllExited && !restartsNodes
    }

    /// True if the plan has faults that kill and restart nodes.
    private var restartsNodes: Bool {
        let hasRandomKills = plan.scenario.nemesis.families.contains(.kill)
        if hasRandomKills { return true }
        for scheduled in plan.scenario.faults {
            if case .kill = scheduled.fault { return true }
        }
        return false
    }

    // MARK: Nodes that hang

    /// Returns true if the tester itself blocks the program: it ignores the program's output, has
    /// stopped reading because too many bytes are in flight (backpressure), or has paused it.
    func isBlockedByTester(_ program: RunningProgram, at nodeIndex: Int) -> Bool {
        !program.wantsOutput || messageBodies.isBackpressured(nodeIndex) || isPaused(nodeIndex)
    }

    /// Reports a node that does not end its line, and rejects a line that is already too long.
    ///
    /// * Symptom: the node's output stops in the middle of a line.
    /// * Evidence: the line has not grown for a second.
    /// * Ruled out while the tester blocks the node.
    private func checkUnfinishedLine(of program: RunningProgram, at nodeIndex: Int, now: Instant) {
        let line = program.unfinishedLine
        guard !line.isEmpty, !isBlockedByTester(program, at: nodeIndex) else {
            monitor.unfinishedLines[nodeIndex] = nil
            return
        }

        let byteCount = program.unfinishedLength
        if byteCount > Packet.lineLimit {
            rejectLine(from: nodeIndex, byteCount: byteCount)
            return
        }

        // If the line is new or has grown, the one-second wait begins now.
        guard let earlier = monitor.unfinishedLines[nodeIndex], earlier.byteCount == byteCount
        else {
            monitor.unfinishedLines[nodeIndex] = NodeMonitor.UnfinishedLine(
                byteCount: byteCount, since: now)
            return
        }
        guard now - earlier.since >= .seconds(1) else { return }

        report(
            .unfinishedLine, nodeIndex, "printed a line that has not ended for a second",
            evidence: [line.excerpt()],
            advice: "End each message with a newline, and flush the output after it.")
    }

    /// Reports a node that reads its input too slowly, or not at all.
    ///
    /// * Symptom: input is queued for the node.
    /// * Evidence: for two seconds, the queue has not fallen below its size at their start.
    /// * Ruled out while the tester blocks the node.
    private func checkInputBacklog(of program: RunningProgram, at nodeIndex: Int, now: Instant) {
        let queuedByteCount = program.queuedByteCount
        // A node that catches up while clients are still active was not overloaded.
        if queuedByteCount == 0 && simulation?.phase == .operating {
            withdraw(.tooMuchInput, of: nodeIndex)
        }
        guard queuedByteCount > 0, !isBlockedByTester(program, at: nodeIndex) else {
            monitor.inputBacklogs[nodeIndex] = nil
            return
        }

        // If the backlog is new or has shrunk, the two-second wait begins now.
        guard let earlier = monitor.inputBacklogs[nodeIndex],
            queuedByteCount >= earlier.queuedByteCount
        else {
            monitor.inputBacklogs[nodeIndex] = NodeMonitor.InputBacklog(
                since: now, queuedByteCount: queuedByteCount,
                writtenByteCount: program.writtenByteCount)
            return
        }
        guard now - earlier.since >= .seconds(2) else { return }

        // `writtenByteCount` counts the bytes that the tester could write to the program's input.
        let hasReadNothing = program.writtenByteCount == earlier.writtenByteCount
        let backlog = "\(queuedByteCount >> 10) KB wait for it; more than 64 MB are dropped."
        if hasReadNothing {
            report(
                .notReading, nodeIndex, "has not read its input for two seconds",
                advice: "\(backlog) Read standard input all the time, and do not wait for a reply "
                    + "in the same thread." + busyMachineAdvice(for: nodeIndex))
        } else {
            report(
                .tooMuchInput, nodeIndex, "gets more messages than it can read",
                advice: "\(backlog) Let the nodes send fewer messages, or handle them faster."
                    + busyMachineAdvice(for: nodeIndex))
        }
    }

    // MARK: Nodes that flood

    /// Truncates a node's standard error log if it is too long, and reports that.
    private func checkErrorLogSize(of nodeIndex: Int) {
        guard NodeLogs.truncateIfTooLong(stderrPath(of: nodeIndex)) else { return }
        let megabytes = NodeLogs.maxByteCount >> 20
        report(
            .errorFlood, nodeIndex, "has printed \(megabytes) MB to standard error",
            advice: "Its log keeps the first \(megabytes / 2) MB and the latest lines. Print less.")
    }

    /// Reports a node that prints more than `maxLinesPerSecond`, measured over at least a second.
    private func checkOutputRate(of nodeIndex: Int, now: Instant) {
        // `lines.since` is on the machine's clock. `now` is on the run's clock, which starts at
        // zero and leaves out the time in which the tester was suspended.
        guard let lines = monitor.recentLineCounts[nodeIndex],
            machine.time - lines.since >= .seconds(1)
        else { return }
        // After an interruption, wait another second, because the node prints its backlog.
        if wasInterruptedWithinSecond(nodeIndex, now: now) { return }

        monitor.recentLineCounts[nodeIndex] = nil
        let linesPerSecond = Double(lines.count) / (machine.time - lines.since).inSeconds
        guard linesPerSecond > maxLinesPerSecond else { return }

        report(
            .flood, nodeIndex, "prints \(Int(linesPerSecond)) lines a second",
            advice: adviceOnFlood(from: plan.nodeNames[nodeIndex]))
    }

    /// Returns the advice for a node that prints too much. It names repetitions only if most of the
    /// node's latest messages are repetitions.
    private func adviceOnFlood(from node: String) -> String {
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
        if now - monitor.lastSuspension < second || isPaused(nodeIndex) { return true }
        guard let faultTime = monitor.latestFaultTimes[nodeIndex] else { return false }
        return now - faultTime < second
    }

    /// The output rate that no sensible protocol exceeds: 20 lines per client operation and node,
    /// plus a margin.
    private var maxLinesPerSecond: Double {
        20 * plan.scenario.workload.rate * Double(plan.nodeNames.count) + 5_000
    }

    // MARK: Message storms

    /// A storm has more messages between nodes than this in total.
    private static var stormMessageCount: Int { 100_000 }
    /// A storm also has more messages than this per second.
    private static var stormMessagesPerSecond: Int { 2_000 }

    /// Ends the run without a verdict if the nodes send far more than any protocol needs, because
    /// such a run takes minutes and gigabytes. Checks at most once per second.
    private func checkForMessageStorm(now: Instant) {
        let earlier = monitor.latestDeliverySample
        let elapsed: TimeSpan = now - earlier.time
        guard elapsed >= .seconds(1) else { return }
        let count = monitor.deliveredCount
        monitor.latestDeliverySample = NodeMonitor.DeliverySample(count: count, time: now)

        let perSecond = Int(Double(count - earlier.count) / elapsed.inSeconds)
        let perOperation = count / max(1, operationCount)
        let isHeavyTraffic =
            count > Self.stormMessageCount && perSecond > Self.stormMessagesPerSecond
        let isStorm = isHeavyTraffic && perOperation > maxMessagesPerOperation
        // An unoptimized tester gives up sooner, and the diagnosis decides whose fault that is.
        guard isStorm || testerLoad?.isSaturated == true else { return }

        monitor.hasMessageStorm = true
        state = .abandoned(
            "a message storm ended the run at \(now.secondsText): the nodes sent each other "
                + "\(perSecond.grouped) messages a second, \(perOperation.grouped) per operation so far"
        )
    }

    /// The most messages per operation that are not a storm.
    ///
    /// Flooding needs two messages per link and value, including acknowledgements. The limit is
    /// twice that, plus a margin, which is small if the nodes cannot keep up.
    private var maxMessagesPerOperation: Int {
        let hasTimeouts = !monitor.timeoutCounts.isEmpty
        let hasTooMuchInput = monitor.reportedKinds.values.contains { $0.contains(.tooMuchInput) }
        let areNodesOverloaded = hasTimeouts || hasTooMuchInput
        let margin = areNodesOverloaded ? 100 : 2_000
        let floodingMessageCount = 2 * monitor.usedLinks.count
        return 2 * floodingMessageCount + margin
    }
}
