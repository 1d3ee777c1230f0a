import Checkers
import Dispatch
package import Engine
import Files
import Formats
import Maelstrom
import Platform
import Synchronization
import Workloads

/// A run of real nodes together with its record and its store.
package final class TestRun {
    let processRun: ProcessRun
    package let store: RunStore
    package private(set) var record: TestRecord
    /// The time at which the log was last written to the disk.
    private var flushedAt = Instant.zero
    private var differences = ReadDeltaCodec()
    private var picture: MessageDiagram
    private(set) var messageReader: MessageReader
    /// The monitor that detects the first anomaly; nil if no caller needs it.
    private var monitor: AnomalyMonitor?
    /// The time at which the run was stopped because it could no longer be valid; nil otherwise.
    package private(set) var provenInvalidAt: Instant?
    /// The longest time that a node waited for a CPU in virtual time.
    private(set) var longestCPUWait = TimeSpan.zero
    /// True if a cause may be named before the end of the run.
    private var namesCausesEarly = false
    /// The causes that were named before the end of the run.
    private var provisionalCauses: [Mistake] = []

    /// Starts the nodes of `plan`, and makes the run's folder inside `root`.
    ///
    /// Throws a `ProgramFailure` if the program cannot be run, and a `SystemFailure` or an `Errno`
    /// if the folder cannot be made.
    package convenience init(_ plan: TestPlan, storingIn root: String) throws {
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
        picture = MessageDiagram(plan)
        messageReader = MessageReader(plan)
        monitor = plan.failsFast ? AnomalyMonitor(record.plan) : nil
        store.linkAsLatest()
        store.append(plan.json)
        store.flush()
    }

    /// Returns the reason why a run could not begin, without a full stop.
    package static func startFailureReason(
        for error: any Error, _ plan: TestPlan, storingIn root: String
    )
        -> String
    {
        error is ProgramFailure
            ? "'\(plan.program)' cannot be run: \(error)"
            : "'--store \(root)' cannot be used: \(error)"
    }

    /// The progress of the run.
    package var state: ProcessRun.State { processRun.state }

    /// The time since the first operation.
    package var now: Instant { processRun.now }

    /// Enables a notification of the first anomaly, unless that anomaly ends the run. Checks are at
    /// least `pause` apart. Must be called before the first turn.
    ///
    /// With `namesCause`, the anomaly's cause is reported instead. That suits a screen, which can
    /// withdraw it later.
    package func reportFirstAnomaly(
        checkInterval pause: TimeSpan, reportsCause namesCause: Bool = false
    ) {
        namesCausesEarly = namesCause
        monitor = monitor ?? AnomalyMonitor(record.plan, checkInterval: pause)
    }

    /// Runs one turn of the event loop, and returns its notifications.
    package func runTurn(atMost limit: TimeSpan = .milliseconds(50)) -> [ProcessRun.Notification] {
        processRun.runTurn(atMost: limit)
        var news = takeUpdates()
        monitor?.observe(news, at: now)
        if state == .running && failedDueToTracing { news += stopAsInvalid() }
        if record.plan.failsFast {
            if state == .running, monitor?.isProvenInvalid == true { news += stopAsInvalid() }
        } else if let fault = monitor?.firstAnomaly {
            news += explain(fault)
            monitor = nil
        }
        if news.contains(where: \.blamesNode), discardIfDiskIsFull() {
            news.removeAll(where: \.blamesNode)
        }
        if now - flushedAt > .seconds(1) || now < flushedAt {
            flushedAt = now
            store.flush()
        }
        return news
    }

    /// Aborts the run and returns true if its folder cannot be written. Nodes write their standard
    /// error there, so their failures then prove nothing.
    private func discardIfDiskIsFull() -> Bool {
        store.checkDiskSpace()
        guard let obstacle = store.failureMessage else { return false }
        processRun.state = .abandoned(obstacle)
        record.discard(because: obstacle)
        return true
    }

    /// Stops a run that can no longer be valid, and returns the remaining notifications.
    func stopAsInvalid() -> [ProcessRun.Notification] {
        provenInvalidAt = now
        processRun.endSimulation()
        return takeUpdates()
    }

    /// Returns the mistakes that explain an anomaly or, if none is proven, its counterexample.
    /// Returns nothing if a decisive mistake is already known.
    private func explain(_ fault: Anomaly) -> [ProcessRun.Notification] {
        if record.mistakes.contains(where: \.kind.isDecisive) { return [] }
        let findings = Findings(.invalid, reason: fault.summary, anomalies: [fault])
        if namesCausesEarly {
            provisionalCauses = processRun.causes(
                in: processRun.diagnosis(of: findings, until: record.end), isValid: false,
                besides: record.mistakes)
        }
        return provisionalCauses.isEmpty
            ? [.counterexample(Counterexample(fault, in: record.plan))]
            : provisionalCauses.map { note(.mistake($0)) }
    }

    /// Adds the pending notifications to the record and the log, and returns them.
    private func takeUpdates() -> [ProcessRun.Notification] {
        var news = processRun.takeUpdates()
        let names = processRun.addresses
        for item in news {
            messageReader.read(item)
            guard case .event(let entry, let text, let message) = item else {
                note(item)
                continue
            }
            picture.record(entry, text: text, message)
            let body = body(of: entry.event, text, message)
            store.append { bytes in
                entry.writeJSON(into: &bytes, nodeNames: names, client: message?.client, body: body)
                bytes.append(UInt8(ascii: "\n"))
            }
            let (operations, mistake) = record.record(entry, message)
            store.append(operations)
            if let mistake { news.append(note(.mistake(mistake))) }
        }
        return news
    }

    /// Returns the JSON text that belongs to an event in the log; nil if there is none.
    private func body(
        of event: RunEvent, _ text: [UInt8]?, _ message: ClientMessage?
    ) -> [UInt8]? {
        switch (event, message) {
        // The body was already logged when the message was sent.
        case (.delivered, _): return nil
        case (.completed(let operation), .reply(let reply, _)) where operation.action == .read:
            return differences.encode(reply, of: operation.node).bytes
        case (.completed(let operation), .values(let values, let key, let reply)):
            return differences.encode(reply, listing: values, as: key, of: operation.node).bytes
        case (_, .reply(let body, _)), (_, .request(let body, _)):
            return body.bytes
        default: return text
        }
    }

    @discardableResult
    private func note(_ news: ProcessRun.Notification) -> ProcessRun.Notification {
        if case .mistake(let mistake) = news, !record.plan.mayReport(mistake.kind) { return news }
        record.record(news)
        if let line = news.json { store.append(line) }
        return news
    }

    /// Computes the verdict, its cause and the observations. A cause that was named during the run
    /// is withdrawn unless the whole run supports it.
    private func diagnose() -> [ProcessRun.Notification] {
        record.finalizeVerdict()
        let verdict = record.verdict
        let diagnosis = processRun.diagnosis(of: verdict.findings, until: record.end)
        record.lateness = processRun.lateness(
            diagnosis, traffic: record.measurements.traffic, cpuWait: longestCPUWait)
        var news: [ProcessRun.Notification] = []
        if processRun.state == .over || processRun.monitor.hasMessageStorm
            || !provisionalCauses.isEmpty
        {
            let causes = processRun.causes(
                in: diagnosis, isValid: verdict.validity == .valid,
                besides: record.mistakes.filter { !provisionalCauses.contains($0) })
            let isAlike = { (a: Mistake, b: Mistake) in a.kind == b.kind && a.node == b.node }
            news += provisionalCauses.filter { old in !causes.contains { isAlike($0, old) } }
                .map { note(.withdrawn($0)) }
            news += causes.filter { new in !provisionalCauses.contains { isAlike($0, new) } }
                .map { note(.mistake($0)) }
        }
        record.observations = processRun.observe(diagnosis, in: record)
        if record.judgement.cause?.kind == .tooSlow {
            record.cpuWait = processRun.longestCPUWait
            record.slowestPath = diagnosis.valueFlow?.slowestPath
        }
        record.trafficFindings = trafficFindings(diagnosis)
        return news
    }

    /// Kills all programs, and writes the results. Returns the final notifications.
    package func endAndWriteResults() -> [ProcessRun.Notification] {
        record.nodeExits = processRun.collectExits()
        record.skippedTime = processRun.machine.skippedTime
        longestCPUWait = processRun.machine.takeLongestCPUWait()
        // If the nodes do not get ready even untraced, tracing was not the problem.
        let reason =
            processRun.clientTracker.pendingSetupCalls.isEmpty ? record.plan.reasonForRealTime : nil
        record.virtualTimeObstacle = reason ?? processRun.machine.virtualTimeObstacle
        var news = takeUpdates()
        if case .abandoned(let reason) = processRun.state { record.failure = reason }
        news += diagnose()
        processRun.killAllPrograms()
        // A full disk is not a node's fault, so no node is blamed unless a small file can still be
        // written. A valid run keeps its verdict, with a note that its log is incomplete.
        let isBlamed = !record.mistakes.isEmpty || record.exitStatus != 0 && !record.isPartial
        if isBlamed, discardIfDiskIsFull() { news.removeAll(where: \.blamesNode) }
        store.append(record.endJSON)
        store.flush()
        if record.isHistoryComplete { store.finishHistory() }
        store.write(record.json.prettyDescription, to: "results.json")
        store.write(record.resultsEDNText, to: "results.edn")
        store.write(record.jepsenLogText, to: "jepsen.log")
        store.write(picture.svg(of: record.plan), to: "messages.svg")
        return news
    }
}

/// Detects the first anomaly in a history while the run is in progress.
///
/// It checks in its own thread, because checking could delay the nodes' messages. That needs a copy
/// of the history, so it gives up after `maxEvents` events.
final class AnomalyMonitor: Sendable {
    private struct Tracker: Sendable {
        var events: [(entry: TimedEvent, message: ClientMessage?)] = []
        var eventCount = 0
        var isBusy = false
        /// The time of the next check, on `clock`.
        var nextCheck: UInt64
        var found: Anomaly?
        var isProvenInvalid = false
    }

    /// The ratio of the pause after a check to the duration of that check.
    private static let shareOfTime: UInt64 = 10
    private static let maxEvents = 200_000

    private let tracker: Mutex<Tracker>
    private let judge: Mutex<Judge>
    private let queue = DispatchQueue(label: "anomalies", qos: .utility)
    /// Returns real time in nanoseconds. The nodes' time may be virtual.
    private let clock: @Sendable () -> UInt64
    /// True if each wrong reply proves that the run is not valid.
    private let judgesEachReply: Bool

    /// The minimum time between checks, in nanoseconds.
    private let pause: UInt64

    /// Creates the monitor for a new run; nil if the workload is judged only by its final reads.
    /// Checks are at least `pause` apart.
    init?(
        _ plan: TestPlan, checkInterval pause: TimeSpan = .milliseconds(5),
        clock: @escaping @Sendable () -> UInt64 = { DispatchTime.now().uptimeNanoseconds }
    ) {
        guard plan.workload.hasKeys || !plan.workload.hasFinalReads else { return nil }
        judgesEachReply = !plan.workload.hasKeys
        self.clock = clock
        self.pause = UInt64(pause.microseconds) * 1_000
        tracker = Mutex(Tracker(nextCheck: clock() + self.pause))
        judge = Mutex(plan.judge)
    }

    /// The first anomaly that no later operation can disprove; nil if there is none yet.
    var firstAnomaly: Anomaly? { tracker.withLock { $0.found } }

    /// True if the run can no longer be valid.
    var isProvenInvalid: Bool { tracker.withLock { $0.isProvenInvalid } }

    /// Waits for a check in progress.
    func wait() { queue.sync {} }

    /// Collects the client events in `news`, and starts a check if it is due.
    func observe(_ news: [ProcessRun.Notification], at now: Instant) {
        let time = clock()
        let isDue = tracker.withLock { tracker in
            guard !tracker.isProvenInvalid, tracker.eventCount <= Self.maxEvents else {
                return false
            }
            for case .event(let entry, _, let message) in news where entry.event.isClientEvent {
                tracker.events.append((entry, message))
                tracker.eventCount += 1
            }
            guard time >= tracker.nextCheck, !tracker.isBusy, !tracker.events.isEmpty else {
                return false
            }
            tracker.isBusy = true
            return true
        }
        if isDue { queue.asyncWithSignalStack { self.scan(at: now) } }
    }

    private func scan(at now: Instant) {
        let events = tracker.withLock { tracker in
            defer { tracker.events = [] }
            return tracker.events
        }
        let start = clock()
        let (found, isProvenInvalid) = judge.withLock { judge in
            for (entry, message) in events {
                _ = judge.record(entry.event, at: entry.instant, message)
            }
            // Pending requests may have taken effect.
            var past = judge
            _ = past.record(.entered(.finished), at: now, nil)
            let findings = past.verdict(isPartial: true).findings
            let found = findings.anomalies.first { $0.isForbidden && $0.isCertain }
            return (found, found != nil || judgesEachReply && findings.validity == .invalid)
        }
        let end = clock()
        tracker.withLock { tracker in
            (tracker.found, tracker.isProvenInvalid, tracker.isBusy) = (
                found, isProvenInvalid, false
            )
            tracker.nextCheck = end + max(pause, (end - start) * Self.shareOfTime)
        }
    }
}

extension ProcessRun.Notification {
    /// True if the notification says that a node is at fault.
    fileprivate var blamesNode: Bool {
        switch self {
        case .mistake, .counterexample: true
        case .event, .withdrawn, .forwarded, .clientMessage: false
        }
    }
}

extension RunEvent {
    /// True for the requests of clients and their outcomes.
    fileprivate var isClientEvent: Bool {
        switch self {
        case .invoked, .completed, .timedOut, .failed, .entered: true
        default: false
        }
    }
}
