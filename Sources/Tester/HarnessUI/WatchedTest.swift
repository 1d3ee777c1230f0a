import ArgumentParser
import Engine
import Files
import Formats
import GossipTUI
import Harness
import Maelstrom
import Search
import Workloads

/// A test of real nodes as the dashboard sees it, live or recorded.
///
/// A running test is a growing recording of the same events as a simulation. `RecordedCluster`
/// plays it, so rewinding, stepping and slow motion work for both.
///
/// A live test runs on the thread of a `BackgroundTest`. `takeUpdates()` polls its `status`, and
/// appends the new events to `recording`. A recorded test is read from its log at once.
///
/// *Paced* nodes follow the playback speed, and wait while the screen shows their past. That needs
/// virtual time. If a run in virtual time fails, a `Rerun` may replace it.
///
/// The members that are not private implement `RealRun`, the dashboard's interface to the tester.
struct WatchedTest: RealRun {
    /// A run that can be changed and repeated.
    private struct Live: Sendable {
        /// The folder for the results of all runs.
        let root: String
        let run: BackgroundTest
        /// The version of the program's file at the start; nil if the run builds its program.
        let programVersion: FileVersion?
    }

    private struct LoggedRun {
        let plan: TestPlan
        let recording: Recording
        let record: TestRecord
    }

    /// The running or finished nodes; nil for a recorded test.
    private let live: Live?
    private let plan: TestPlan
    private(set) var recording: Recording
    /// The state of the nodes at the latest poll.
    private var status = BackgroundTest.Status()
    /// True if a recorded run was ended early; always false for a live one.
    private var isPartial = false
    /// True if the run replaces an attempt in virtual time.
    private var isRerun = false

    /// Starts the nodes of `plan`. Their results go to a folder inside `root`.
    init(_ plan: TestPlan, storingIn root: String) {
        self.plan = plan
        recording = plan.initialRecording
        live = Live(
            root: root, run: BackgroundTest(plan, storingIn: root),
            programVersion: plan.build == nil ? FileVersion(path: plan.program) : nil)
    }

    /// Reads the recorded run in the folder or the log at `path`.
    ///
    /// Throws a `ValidationError` that says what is wrong. A log that was cut off is read as far as
    /// it goes.
    init(recordedIn path: String) throws {
        if let error = HistoryFolder.missingLogError(at: path) { throw ValidationError(error) }

        let log = RunStore.logPath(in: path)
        var lineNumber = 0
        let logged: LoggedRun
        do {
            logged = try Self.readLog(at: log, lineNumber: &lineNumber)
        } catch {
            let location = lineNumber > 0 ? ", line \(lineNumber)" : ""
            throw ValidationError(
                "'--replay \(path)'\(location) cannot be shown: \(error). Give the folder of a "
                    + "run, such as store/latest.")
        }

        live = nil
        plan = logged.plan
        recording = logged.recording
        isPartial = logged.record.isPartial
        status.mistakes = logged.record.mistakes
        status.judgement = logged.record.judgement

        let logName = "/log.ndjson"
        status.runFolder = log.hasSuffix(logName) ? String(log.dropLast(logName.count)) : nil
    }

    /// Reads a whole log, and shows the progress. Keeps `lineNumber` at the latest line, so that
    /// the caller can locate an error.
    private static func readLog(at log: String, lineNumber: inout Int) throws -> LoggedRun {
        var lines = try LineReader(path: log)
        let firstLine = try lines.next()
        lineNumber = lines.lineNumber
        guard let head = try firstLine?.json, TestRecord.Reader.canRead(head) else {
            throw ValidationError(
                "it is not a log of 'gossip-lab test'; '--scenario' opens other files")
        }

        var reader = try TestRecord.Reader(head)
        let plan = reader.record.plan
        var recording = plan.initialRecording
        var transcriber = EventTranscriber(plan, loggedAt: log)
        var events: [RecordedEvent] = []
        var progress = StatusLine()
        defer { progress.clear() }
        while true {
            let line = try lines.next()
            lineNumber = lines.lineNumber
            guard let json = try line?.json else { break }

            progress.show { [lineNumber] in "reading line \(lineNumber) of \(log)" }
            if let update = try reader.read(json) { events += transcriber.transcribe(update) }
        }

        let record = reader.record
        recording.add(events, until: record.end)
        recording.close()
        return LoggedRun(plan: plan, recording: recording, record: record)
    }

    // MARK: The state of the run

    var store: String? { status.runFolder }

    var hasJustPausedAtMistake: Bool { status.hasPausedAtMistake }

    var hasReachedStepEvent: Bool? { status.hasReachedStepEvent }

    /// The reason why the nodes need real time; nil if their speed can be chosen.
    private var realTimeReason: String? {
        // A run that began paced may fall back to real time on the way.
        if plan.isPaced { return status.realTimeReason }
        // A rerun for which tracing is to blame has the reason in its plan. Any other rerun is due
        // to a busy machine.
        if let tracingProblem = plan.reasonForRealTime { return tracingProblem }
        return isRerun ? "the machine was busy" : "--real-time asks for it"
    }

    /// True if the nodes were started here, even if they have ended; false for a recorded test.
    private var isLive: Bool { live != nil }

    var isRunning: Bool { isLive && !recording.isClosed }

    var isPaced: Bool { isLive && realTimeReason == nil }

    var canBeRebuilt: Bool { isLive }

    var mistakeTimes: [Instant] {
        var times = status.mistakes.map(\.at)
        if let counterexample = status.judgement?.counterexample ?? status.counterexample {
            times.append(counterexample.at)
        }
        return times
    }

    var stableLatencies: LatencyHistogram? { status.judgement?.stableLatencies }

    /// The final verdict, or the failure of a run that could not start; nil before either.
    private var verdict: Judgement? {
        if let judgement = status.judgement { return judgement }

        // A failure before the run has a folder means that the run could not start.
        guard store == nil, let startFailure = status.failure else { return nil }
        return Judgement.failure(startFailure)
    }

    // MARK: Reading events

    mutating func takeUpdates() -> [String]? {
        // Report each pause only once. After the run's end, no new status would clear the flag.
        status.hasPausedAtMistake = false
        guard isRunning, let live else { return nil }

        let knownMistakes = status.mistakes
        status = live.run.takeUpdates()
        recording.add(
            status.events, until: status.now, faults: status.faults, isHealable: status.isHealable)
        if verdict != nil { recording.close() }

        return Self.notices(forChangeFrom: knownMistakes, to: status.mistakes)
    }

    private static func notices(forChangeFrom old: [Mistake], to new: [Mistake]) -> [String] {
        if new == old { return [] }

        let changed = Set(old).symmetricDifference(new)
        let announcements = new.filter(changed.contains).map { mistake in
            let parts = [mistake.sentence, mistake.evidenceLine, mistake.adviceLine]
            return parts.filter { !$0.isEmpty }.joined(separator: " · ")
        }
        let withdrawals = old.filter(changed.contains).map(\.withdrawalSentence)
        return announcements + withdrawals
    }

    mutating func forget(before eventCount: Int) { recording.forget(before: eventCount) }

    // MARK: Controlling the nodes

    func apply(_ command: ClusterCommand) { live?.run.apply(command) }

    func run(atThousandths speed: Int, stopAtMistake: Bool) {
        live?.run.setPausesAtMistake(stopAtMistake)
        live?.run.setSpeed(thousandths: speed)
    }

    mutating func beginStep(
        until limit: Instant, rest: TimeSpan, isEnd: @escaping @Sendable (TraceEvent) -> Bool
    ) {
        status.hasReachedStepEvent = nil
        live?.run.begin(BackgroundTest.Step(until: limit, rest: rest, isEnd: isEnd))
    }

    func stop() { live?.run.stop() }

    // MARK: Further runs

    func restarted(as scenario: Scenario) -> any RealRun {
        guard let live else { return self }
        // Two runs at a time would slow each other down.
        stop()

        var plan = plan.changed(to: scenario)
        // The program may have changed, so that it can be traced now.
        let wasForcedIntoRealTime = plan.reasonForRealTime != nil || isRerun
        if wasForcedIntoRealTime {
            plan.reasonForRealTime = nil
            plan.usesVirtualTime = true
            plan.isPaced = true
        }
        return WatchedTest(plan, storingIn: live.root)
    }

    func startRerun() -> (run: any RealRun, notice: String)? {
        guard let live, let rerun = status.rerun else { return nil }
        stop()
        var run = WatchedTest(rerun.plan, storingIn: live.root)
        run.isRerun = true
        return (run, rerun.announcement)
    }

    func shrunk(while shouldContinue: @escaping @Sendable (_ runCount: Int?) -> Bool)
        throws(NoMinimalRun) -> (nodes: any RealRun, run: MinimalRun)
    {
        guard let store else { throw NoMinimalRun("the run has no folder") }
        do {
            let shrinker = try TestShrinker(
                likeRunIn: store, storingIn: "\(live?.root ?? "store")/shrink",
                while: { shouldContinue(nil) })
            guard let shrinker else {
                throw NoMinimalRun("the log in \(store) does not name its program")
            }

            let run = try shrinker.shrink { shouldContinue(shrinker.runCount) }
            if let obstacle = shrinker.reasonForNoRuns { throw NoMinimalRun(obstacle) }
            guard var run, let path = run.path else {
                throw NoMinimalRun("\(shrinker.reasonForNoMinimalRun), so there is none to show")
            }
            // A log does not have the command that builds the program.
            if let build = plan.build {
                run.arguments = ["--build", build.command] + run.arguments
            }
            return (try WatchedTest(recordedIn: path), run)
        } catch let refusal as TestPlan.UnknownProgram {
            let command = Launcher.lab.command(["shrink", store])
            throw NoMinimalRun("\(refusal); \(command) says how to start it")
        } catch {
            throw error as? NoMinimalRun ?? NoMinimalRun("the search failed: \(error)")
        }
    }

    // MARK: The screen

    /// If `errorRows` is nil, the result has the last error of `node` or, without one, the last
    /// three lines of its standard error.
    func facts(
        at now: Instant, isLatest: Bool, node: NodeID?, errorRows: Int?
    ) -> RealNodes {
        let programName = plan.command.first?.split(separator: "/").last.map { String($0) } ?? ""
        let testName = plan.challengeName.map { "challenge \($0)" } ?? plan.workload.name
        var facts = RealNodes(
            title: [testName, programName], hasTopology: recording.hasTopology,
            isRecording: !isLive)
        facts.names = plan.nodeNames

        facts.mistakes = shownMistakes(at: now, isLatest: isLatest)
        facts.counterexample = shownCounterexample(at: now, isLatest: isLatest)
        if isLatest, let verdict {
            facts.verdict = verdict.outcome
            facts.challenges = verdict.challengeOutcomes
        }
        facts.hasFailed = hasFailed

        facts.isPaced = isPaced
        facts.isStarting = isRunning && recording.end == .zero

        // If a node did not get ready under tracing, the rerun's reason blames tracing. But the
        // node may fail without tracing too, so the reason is hidden until all nodes are ready.
        let isRerunStarting = isRerun && facts.isStarting
        facts.realTimeReason = isRunning && !isRerunStarting ? realTimeReason : nil

        // A run without a folder could not start, and its failure is already shown as the verdict.
        facts.flaw = store == nil ? nil : status.failure

        if let node, let store {
            let briefRowCount = 3
            facts.errors = NodeLogs.errorOrLastLines(
                errorRows ?? briefRowCount, of: plan.nodeNames[node.index], in: store,
                prefersError: errorRows == nil)
        }
        if hasProgramChanged { facts.changedProgram = programName }
        return facts
    }

    private func shownMistakes(at now: Instant, isLatest: Bool) -> [RealNodes.Mistake] {
        // The verdict pane shows only the first mistake, so the cause of the verdict comes first.
        let cause = isLatest ? status.judgement?.cause : nil
        var mistakes = status.mistakes.filter { ($0.at <= now || isLatest) && $0 != cause }
        if let cause { mistakes.insert(cause, at: 0) }

        return mistakes.map { mistake in
            RealNodes.Mistake(
                node: mistake.node, brief: mistake.sentence, evidenceLine: mistake.evidenceLine,
                adviceLine: advice(on: mistake))
        }
    }

    /// Returns the advice in one line.
    ///
    /// Advice for nodes that are too slow or send too many messages must be read in full: a program
    /// that follows only a part of it can lose values. A pane may cut it short, so the command that
    /// prints it is returned instead.
    private func advice(on mistake: Mistake) -> String {
        guard mistake.kind.isMissedLimit, !mistake.advice.isEmpty else { return mistake.adviceLine }
        let folder = store?.asPathArgument.shellQuoted ?? "FILE"
        return "Run 'gossip-lab report \(folder)' to read the advice."
    }

    /// Returns the counterexample of the final judgement or, before the end, the first one found;
    /// nil if there is none, or if the user has rewound to a moment before it.
    private func shownCounterexample(at now: Instant, isLatest: Bool) -> RealNodes.Counterexample? {
        var counterexample = status.counterexample
        if let judgement = status.judgement { counterexample = judgement.counterexample }
        guard let counterexample, isLatest || counterexample.at <= now else { return nil }

        return RealNodes.Counterexample(
            summary: counterexample.summary, lines: counterexample.lines,
            advice: counterexample.advice, nodes: counterexample.nodes)
    }

    /// True if the run has been judged, was not ended early, and is invalid or has no verdict.
    private var hasFailed: Bool {
        guard let judgement = status.judgement, !isPartial else { return false }
        let isValid = judgement.isValid ?? false
        return !isValid
    }

    private var hasProgramChanged: Bool {
        // A program that was still being built at the start has no version to compare.
        guard recording.isClosed, let version = live?.programVersion else { return false }
        return FileVersion(path: plan.program) != version
    }
}
