import Checkers
package import Engine
import Files
import Formats
import Maelstrom
import Platform
import Workloads

/// One test of real nodes: runs them, records what happens, and stores it.
///
///     processRun ── notifications ─┬─▶ record           the verdict, mistakes and measurements
///                                  ├─▶ store            the log and the history on disk
///                                  └─▶ anomalyMonitor   the first anomaly, before the run ends
///
/// The caller repeats `runTurn` while `state` is active, and then calls `endAndWriteResults`. Both
/// return the new notifications, such as events and mistakes, for the caller to show.
///
/// A *cause* is a mistake that explains a failure.
///
/// This is the entry to the module `Harness`: a `TestPlan` goes in, and a `TestRecord` comes out.
/// The other parts are:
///
/// - `ProcessRun`, to be read next: passes messages between the programs and a `LiveSimulation`.
/// - `Machine`: hides the clock and the processes, so that tests can use closures as programs.
/// - `RunStore`: keeps the run on disk.
/// - `Diagnosis` and `TestShrinker`: explain a failure, and shrink it.
/// - `TrafficAudit` and `CostAdvisor`: explain the number of messages, and how to lower it.
/// - `TestPool` and `BackgroundTest`: run several tests at once, or one on its own thread.
package final class TestRun {
    let processRun: ProcessRun
    package let store: RunStore
    package private(set) var record: TestRecord
    private var flushedAt = Instant.zero
    private var readDeltas = ReadDeltaCodec()
    private var diagram: MessageDiagram
    private(set) var messageReader: MessageReader
    /// Nil if no caller needs it.
    private var anomalyMonitor: AnomalyMonitor?
    /// The time at which the run was stopped because it could no longer be valid; nil otherwise.
    package private(set) var provenInvalidAt: Instant?
    /// The longest time that a node waited for a CPU between two moments at which all nodes slept.
    /// It is measured only in virtual time, and set at the end of the run.
    private(set) var longestCPUWait = TimeSpan.zero
    /// True if the ended run has no verdict, because this tester is too slow for it. The record's
    /// `failure` has the reason.
    package private(set) var needsOptimizedTester = false
    private var namesCausesEarly = false
    /// The causes that were named before the end of the run, and that the end may still refute.
    private var provisionalCauses: [Mistake] = []

    // MARK: Starting

    /// Starts the nodes of `plan`, and makes the run's folder inside `root`.
    ///
    /// Throws a `ProgramFailure` if the program cannot be run, and a `SystemFailure` or an `Errno`
    /// if the folder cannot be made. The plan's program must be trusted.
    package convenience init(_ plan: TestPlan, storingIn root: String) throws {
        precondition(plan.isProgramTrusted, "the user has not typed \(plan.command)")
        plan.addToCommandHistory()

        let store = try RunStore(in: root, workload: plan.workload.name)
        let machine = try LocalMachine(
            programCount: plan.nodeNames.count, name: FileIdentity.resolved(store.path),
            usesVirtualTime: plan.usesVirtualTime, isPaced: plan.isPaced,
            isLowPriority: plan.isLowPriority)
        try self.init(plan, on: machine, storingIn: store)
    }

    /// Starts the nodes of `plan` on `machine`. The store must be empty.
    init(
        _ plan: TestPlan, on machine: any Machine, storingIn store: RunStore
    ) throws(ProgramFailure) {
        self.store = store
        let path = FileIdentity.resolved(store.path)
        processRun = try ProcessRun(plan, on: machine, errorFolder: NodeLogs.folder(in: path))
        record = TestRecord(plan)
        diagram = MessageDiagram(plan)
        messageReader = MessageReader(plan)
        anomalyMonitor = plan.failsFast ? AnomalyMonitor(record.plan) : nil

        store.linkAsLatest()
        store.append(plan.json)
        store.flush()
    }

    /// Returns the reason why a run could not begin, without a full stop.
    package static func startFailureReason(
        for error: any Error, _ plan: TestPlan, storingIn root: String
    ) -> String {
        error is ProgramFailure
            ? "'\(plan.program)' cannot be run: \(error)"
            : "'--store \(root)' cannot be used: \(error)"
    }

    // MARK: Running

    package var state: ProcessRun.State { processRun.state }

    package var now: Instant { processRun.now }

    /// Makes `runTurn` report the first anomaly as soon as it is found, with checks at least
    /// `checkInterval` apart. Must be called before the first turn. If the plan `failsFast`, the
    /// run stops once it can no longer be valid, and the anomaly is not reported early.
    ///
    /// With `reportsCause`, the report is the anomaly's cause, if one is found. The rest of the run
    /// may refute the cause, so use this only on a screen, which can withdraw what it has shown.
    package func reportFirstAnomaly(checkInterval: TimeSpan, reportsCause: Bool = false) {
        namesCausesEarly = reportsCause
        if anomalyMonitor == nil {
            anomalyMonitor = AnomalyMonitor(record.plan, checkInterval: checkInterval)
        }
    }

    /// Runs one turn of the event loop, and returns its notifications, the *news*.
    package func runTurn(atMost limit: TimeSpan = .milliseconds(50)) -> [ProcessRun.Notification] {
        processRun.runTurn(atMost: limit)
        var news = takeUpdates()
        anomalyMonitor?.observe(news, at: now)

        // Tracing denies a program some things, such as set-ID privileges. If a node has exited
        // after a denial, the test will be repeated without tracing, so this run need not go on.
        if state == .running && failedDueToTracing { news += stopAsInvalid() }
        news += reactToAnomaly()

        // A full disk is not a node's fault, so check the disk before a node is blamed.
        if news.contains(where: \.blamesNode), discardIfDiskIsFull() {
            news.removeAll(where: \.blamesNode)
        }
        flushEverySecond()
        return news
    }

    private func reactToAnomaly() -> [ProcessRun.Notification] {
        guard let monitor = anomalyMonitor else { return [] }

        if record.plan.failsFast {
            guard state == .running, monitor.isProvenInvalid else { return [] }
            return stopAsInvalid()
        }

        guard let anomaly = monitor.firstAnomaly else { return [] }
        anomalyMonitor = nil
        return explain(anomaly)
    }

    private func flushEverySecond() {
        // Once the nodes are set up, the clock starts again at the first operation.
        let hasClockRestarted = now < flushedAt
        let isDue = now - flushedAt > .seconds(1) || hasClockRestarted
        guard isDue else { return }

        flushedAt = now
        store.flush()
    }

    /// Aborts the run and returns true if its folder cannot be written. Nodes write their standard
    /// error to that folder, so their failures then prove nothing.
    private func discardIfDiskIsFull() -> Bool {
        store.checkDiskSpace()
        guard let obstacle = store.failureMessage else { return false }

        processRun.abandon(because: obstacle)
        record.discard(because: obstacle)
        return true
    }

    /// Stops a run that can no longer be valid, and returns the remaining notifications.
    func stopAsInvalid() -> [ProcessRun.Notification] {
        provenInvalidAt = now
        processRun.endSimulation()
        return takeUpdates()
    }

    /// Returns the news about an anomaly, by the first rule that applies:
    ///
    /// 1. A known mistake is decisive, so it already explains a wrong result: no news.
    /// 2. Causes may be named early, and some are found: these provisional causes.
    /// 3. Otherwise: the counterexample.
    private func explain(_ anomaly: Anomaly) -> [ProcessRun.Notification] {
        if record.mistakes.contains(where: \.kind.isDecisive) { return [] }

        if namesCausesEarly {
            let findings = Findings(.invalid, reason: anomaly.summary, anomalies: [anomaly])
            let diagnosis = processRun.diagnosis(of: findings, until: record.end)
            provisionalCauses = processRun.causes(
                in: diagnosis, isValid: false, besides: record.mistakes)
        }
        if provisionalCauses.isEmpty {
            return [.counterexample(Counterexample(anomaly, in: record.plan))]
        }

        let news = provisionalCauses.map(ProcessRun.Notification.mistake)
        for notification in news { recordAndLog(notification) }
        return news
    }

    // MARK: Recording

    /// Adds the pending notifications to the record and the log. Returns them, followed by the
    /// mistakes that the record finds in replies to clients.
    private func takeUpdates() -> [ProcessRun.Notification] {
        let updates = processRun.takeUpdates()
        let names = processRun.addresses

        var news = updates
        for notification in updates {
            messageReader.read(notification)
            guard case .event(let entry, let text, let message) = notification else {
                recordAndLog(notification)
                continue
            }

            diagram.record(entry, text: text, message)
            logEvent(entry, text: text, message, nodeNames: names)

            let (operations, mistakeInReply) = record.record(entry, message)
            store.append(operations)
            if let mistakeInReply {
                recordAndLog(.mistake(mistakeInReply))
                news.append(.mistake(mistakeInReply))
            }
        }
        return news
    }

    /// `text` is the body of a message between nodes, and `message` a client's request or its
    /// reply.
    private func logEvent(
        _ entry: TimedEvent, text: [UInt8]?, _ message: ClientMessage?, nodeNames: [String]
    ) {
        let body = loggedBody(of: entry.event, text: text, message)
        store.append { bytes in
            entry.writeJSON(into: &bytes, nodeNames: nodeNames, client: message?.client, body: body)
            bytes.append(UInt8(ascii: "\n"))
        }
    }

    private func loggedBody(
        of event: TraceEvent, text: [UInt8]?, _ message: ClientMessage?
    ) -> [UInt8]? {
        switch (event, message) {
        case (.delivered, _):
            // The body was already logged when the message was sent.
            return nil
        case (.completed(let operation), .reply(let reply, _)) where operation.action == .read:
            return readDeltas.encode(reply, of: operation.node).bytes
        case (.completed(let operation), .values(let values, let key, let reply)):
            return readDeltas.encode(reply, listing: values, as: key, of: operation.node).bytes
        case (_, .reply(let body, _)), (_, .request(let body, _)):
            return body.bytes
        default:
            return text
        }
    }

    /// Adds a notification that is not an event to the record and the log.
    private func recordAndLog(_ notification: ProcessRun.Notification) {
        // A shrunk run may be too small to rule out a wrongly guessed cause.
        if case .mistake(let mistake) = notification, !record.plan.mayReport(mistake.kind) {
            return
        }

        record.record(notification)
        if let line = notification.json { store.append(line) }
    }

    // MARK: Ending

    /// Kills all programs, and writes the results. Returns the final notifications.
    package func endAndWriteResults() -> [ProcessRun.Notification] {
        let nodeExits = processRun.collectExits()
        let skippedTime = processRun.machine.skippedTime
        longestCPUWait = processRun.machine.takeLongestCPUWait()

        var news = takeUpdates()
        record.finish(
            failure: processRun.state.failure, nodeExits: nodeExits, skippedTime: skippedTime,
            virtualTimeObstacle: virtualTimeObstacle)

        // The diagnosis comes before the kill, because it takes the stacks of running nodes.
        news += diagnose()
        processRun.programs.killAll()

        // A valid run without mistakes keeps its verdict, with a note that its log is incomplete.
        let areNodesBlamed = !record.mistakes.isEmpty || record.hasEndedInFailure
        if areNodesBlamed, discardIfDiskIsFull() { news.removeAll(where: \.blamesNode) }

        if let reason = reasonForOptimizedTester {
            needsOptimizedTester = true
            for mistake in record.mistakes { recordAndLog(.withdrawn(mistake)) }
            record.discard(because: reason)
            news.removeAll(where: \.blamesNode)
        }

        writeResults()
        return news
    }

    /// The reason why the run used real time in place of virtual time; nil if there is none.
    private var virtualTimeObstacle: String? {
        // This may be the untraced repetition of a run that failed under tracing. Its plan then has
        // a reason that blames tracing. But if the nodes do not complete the setup without tracing
        // either, tracing was not to blame, and that reason is dropped.
        let isSetupComplete = processRun.clients.tracker.pendingSetupCalls.isEmpty
        if isSetupComplete, let reason = record.plan.reasonForRealTime { return reason }
        return processRun.machine.virtualTimeObstacle
    }

    /// Finds the cause of the verdict, and the other facts for the report. Returns the mistakes
    /// that it finds or withdraws.
    private func diagnose() -> [ProcessRun.Notification] {
        let verdict = record.verdict
        let diagnosis = processRun.diagnosis(of: verdict.findings, until: record.end)
        record.lateness = processRun.lateness(
            diagnosis, traffic: record.measurements.traffic, cpuWait: longestCPUWait)

        // An aborted or interrupted run gets causes only after a message storm, or if provisional
        // causes must be confirmed or withdrawn.
        var news: [ProcessRun.Notification] = []
        let hasRunToEnd = processRun.state == .over
        let needsCauses =
            hasRunToEnd || processRun.storms.hasEndedRun || !provisionalCauses.isEmpty
        if needsCauses { news = settleCauses(in: diagnosis, isValid: verdict.validity == .valid) }

        let habits = needsCauses ? harmfulHabits(in: diagnosis) : []
        for habit in habits {
            recordAndLog(.mistake(habit))
            news.append(.mistake(habit))
        }

        record.observations = processRun.observe(diagnosis, in: record)
        let missesLatencyLimit = record.judgement.cause?.kind == .tooSlow
        if missesLatencyLimit {
            // Unlike `self.longestCPUWait`, this adds up a node's waits since the clients began.
            record.cpuWait = processRun.programs.longestCPUWait
            record.slowestPath = diagnosis.valueFlow?.slowestPath
        }
        record.trafficFindings = trafficFindings(diagnosis)
        return news
    }

    /// Records the causes that the whole run supports, and withdraws the other provisional causes.
    /// Returns these changes.
    private func settleCauses(in diagnosis: Diagnosis, isValid: Bool) -> [ProcessRun.Notification] {
        let settledMistakes = record.mistakes.filter { !provisionalCauses.contains($0) }
        let causes = processRun.causes(in: diagnosis, isValid: isValid, besides: settledMistakes)

        var news: [ProcessRun.Notification] = []
        for provisional in provisionalCauses where !provisional.hasMatch(in: causes) {
            news.append(.withdrawn(provisional))
        }
        for cause in causes where !cause.hasMatch(in: provisionalCauses) {
            news.append(.mistake(cause))
        }

        for notification in news { recordAndLog(notification) }
        return news
    }

    private func writeResults() {
        store.append(record.endJSON)
        store.flush()
        if record.isHistoryComplete { store.finishHistory() }

        store.write(record.json.prettyDescription, to: "results.json")
        store.write(record.resultsEDNText, to: "results.edn")
        store.write(record.jepsenLogText, to: "jepsen.log")
        store.write(diagram.svg(of: record.plan), to: "messages.svg")
    }
}

extension Mistake {
    fileprivate func hasMatch(in others: [Mistake]) -> Bool {
        others.contains { $0.kind == kind && $0.node == node }
    }
}
