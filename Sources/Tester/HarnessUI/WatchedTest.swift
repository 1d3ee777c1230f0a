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
/// plays it, so rewinding, stepping and slow motion work for both. The screen controls the nodes'
/// virtual time, and the nodes wait while it shows their past.
struct WatchedTest: RealRun {
    /// A run that can be changed and repeated.
    private struct Live: Sendable {
        /// The folder for the results of all runs.
        let root: String
        let run: BackgroundTest
        let program: FileVersion?
    }

    private let live: Live?
    private let plan: TestPlan
    private(set) var recording: Recording
    /// The state of the nodes at the latest poll.
    private var news = BackgroundTest.Status()
    /// True if the run was ended early.
    private var isPartial = false
    /// True if the run replaces an attempt in virtual time.
    private var isRerun = false

    /// Starts the nodes of `plan`. Their results go to a folder inside `root`.
    init(_ plan: TestPlan, storingIn root: String) {
        self.plan = plan
        recording = plan.initialRecording
        live = Live(
            root: root, run: BackgroundTest(plan, storingIn: root),
            program: plan.build == nil ? FileVersion(path: plan.program) : nil)
    }

    /// Reads the recorded run in the folder or the log at `path`.
    ///
    /// Throws a `ValidationError` that says what is wrong. A log that was cut off is read as far as
    /// it goes.
    init(recordedIn path: String) throws {
        let log = RunStore.logPath(in: path)
        var number = 0
        do {
            var lines = try LineReader(path: log)
            func next() throws -> JSONValue? {
                let line = try lines.next()
                number = lines.lineNumber
                return try line?.json
            }
            guard let first = try next(), TestRecord.Reader.canRead(first) else {
                throw ValidationError(
                    "it is not a log of 'gossip-lab test'; '--scenario' opens other files")
            }
            var reader = try TestRecord.Reader(first)
            plan = reader.record.plan
            var recording = plan.initialRecording
            var transcript = EventTranscriber(plan, loggedAt: log)
            var events: [RecordedEvent] = []
            var status = StatusLine()
            defer { status.clear() }
            while let line = try next() {
                status.show { "reading line \(number) of \(log)" }
                if let news = try reader.read(line) { events += transcript.transcribe(news) }
            }
            let record = reader.record
            recording.add(events, until: record.end)
            recording.close()
            self.recording = recording
            (news.mistakes, news.judgement) = (record.mistakes, record.judgement)
            isPartial = record.isPartial
        } catch {
            let location = number > 0 ? ", line \(number)" : ""
            throw ValidationError(
                "'--replay \(path)'\(location) cannot be shown: \(error). Give the folder of a run, such "
                    + "as store/latest.")
        }
        live = nil
        news.runFolder =
            log.hasSuffix("/log.ndjson") ? String(log.dropLast("/log.ndjson".count)) : nil
    }

    var store: String? { news.runFolder }

    var hasStopped: Bool { news.hasPausedAtMistake }

    var hasReachedStep: Bool? { news.hasReachedStepEvent }

    /// The reason why the nodes need real time; nil if their speed can be chosen.
    private var realTimeReason: String? {
        plan.isPaced ? news.realTimeReason : plan.reasonForRealTime ?? ownReason
    }

    /// The reason for real time if tracing is not to blame.
    private var ownReason: String { isRerun ? "the machine was busy" : "--real-time asks for it" }

    var isRunning: Bool { live != nil && !recording.isClosed }

    var isPaced: Bool { live != nil && realTimeReason == nil }

    var canBeRebuilt: Bool { live != nil }

    mutating func takeUpdates() -> [String]? {
        news.hasPausedAtMistake = false
        guard isRunning, let live else { return nil }
        let known = news.mistakes
        news = live.run.takeUpdates()
        recording.add(
            news.events, until: news.now, faults: news.faults, isHealable: news.isHealable)
        if verdict != nil { recording.close() }
        if news.mistakes == known { return [] }
        let changes = Set(known).symmetricDifference(news.mistakes)
        let texts = news.mistakes.filter(changes.contains).map { mistake in
            [mistake.sentence, mistake.evidenceLine, mistake.adviceLine].filter { !$0.isEmpty }
                .joined(separator: " · ")
        }
        return texts + known.filter(changes.contains).map(\.withdrawalSentence)
    }

    mutating func forget(before eventCount: Int) { recording.forget(before: eventCount) }

    func apply(_ command: LiveCommand) { live?.run.apply(command) }

    func run(atThousandths speed: Int, stopAtMistake: Bool) {
        live?.run.setPausesAtMistake(stopAtMistake)
        live?.run.setSpeed(thousandths: speed)
    }

    mutating func beginStep(
        until limit: Instant, rest: TimeSpan, isEnd: @escaping @Sendable (RunEvent) -> Bool
    ) {
        news.hasReachedStepEvent = nil
        live?.run.begin(BackgroundTest.Step(until: limit, rest: rest, isEnd: isEnd))
    }

    func stop() { live?.run.stop() }

    func restarted(as scenario: Scenario) -> any RealRun {
        guard let live else { return self }
        // Two runs at a time would slow each other down.
        stop()
        var plan = plan.changed(to: scenario)
        // The program may have changed, so that it can be traced now.
        if plan.reasonForRealTime.take() != nil || isRerun {
            (plan.usesVirtualTime, plan.isPaced) = (true, true)
        }
        return WatchedTest(plan, storingIn: live.root)
    }

    func repeated() -> (run: any RealRun, notice: String)? {
        guard let live, let rerun = news.rerun else { return nil }
        stop()
        var run = WatchedTest(rerun.plan, storingIn: live.root)
        run.isRerun = true
        return (run, rerun.announcement)
    }

    var mistakeTimes: [Instant] {
        news.mistakes.map(\.at)
            + [(news.judgement?.counterexample ?? news.counterexample)?.at].compactMap(\.self)
    }

    var stableLatencies: LatencyHistogram? { news.judgement?.stableLatencies }

    func shrunk(while shouldContinue: @escaping @Sendable (_ runCount: Int?) -> Bool)
        throws(NoMinimalRun) -> (nodes: any RealRun, run: MinimalRun)
    {
        guard let store else { throw NoMinimalRun("the run has no folder") }
        do {
            guard
                let search = try TestShrinker(
                    likeRunIn: store, storingIn: "\(live?.root ?? "store")/shrink",
                    while: { shouldContinue(nil) })
            else { throw NoMinimalRun("the log in \(store) does not name its program") }
            let run = try search.shrink { shouldContinue(search.runCount) }
            if let obstacle = search.obstacle { throw NoMinimalRun(obstacle) }
            guard let run, let path = run.path else {
                throw NoMinimalRun("\(search.reasonForNoMinimalRun), so there is none to show")
            }
            return (try WatchedTest(recordedIn: path), run)
        } catch {
            throw error as? NoMinimalRun ?? NoMinimalRun("the search failed: \(error)")
        }
    }

    // MARK: Words

    /// Returns the advice in one line, or the command that prints a recommendation. A pane may cut
    /// a text at any clause, and a part of a recommendation can make a node lose values.
    private func advice(on mistake: Mistake) -> String {
        guard mistake.kind.isMissedLimit, !mistake.advice.isEmpty else { return mistake.adviceLine }
        return "Run 'gossip-lab report \(store ?? "FILE")' to read the advice."
    }

    func facts(
        at now: Instant, isLatest: Bool, node: NodeID?, errorRows: Int?
    ) -> RealNodes {
        let program = plan.command.first?.split(separator: "/").last.map { String($0) } ?? ""
        let title =
            [plan.challengeName.map { "challenge \($0)" } ?? plan.workload.name, program]
        var facts = RealNodes(
            title: title, hasTopology: recording.hasTopology, isRecording: live == nil)
        facts.names = plan.nodeNames
        // The screen has room for only one mistake, so the cause comes first.
        let cause = isLatest ? news.judgement?.cause : nil
        let others = news.mistakes.filter { ($0.at <= now || isLatest) && $0 != cause }
        facts.mistakes = ([cause].compactMap(\.self) + others).map {
            RealNodes.Mistake(
                node: $0.node, brief: $0.sentence, evidenceLine: $0.evidenceLine,
                adviceLine: advice(on: $0))
        }
        if isLatest, let verdict {
            (facts.verdict, facts.challenges) = (verdict.outcome, verdict.challengeOutcomes)
        }
        facts.hasFailed = news.judgement.map { $0.isValid != true && !isPartial } ?? false
        let counterexample =
            news.judgement == nil ? news.counterexample : news.judgement?.counterexample
        if let counterexample, isLatest || counterexample.at <= now {
            facts.counterexample = RealNodes.Counterexample(
                summary: counterexample.summary, lines: counterexample.lines,
                advice: counterexample.advice, nodes: counterexample.nodes
            )
        }
        facts.isPaced = isPaced
        facts.isStarting = isRunning && recording.end == .zero
        // Until the nodes are ready, tracing is only a suspect.
        facts.realTimeReason = isRunning && !(isRerun && facts.isStarting) ? realTimeReason : nil
        facts.flaw = store == nil ? nil : news.failure
        if let node, let store {
            facts.errors = NodeLogs.errorOrLastLines(
                errorRows ?? 3, of: plan.nodeNames[node.index], in: store,
                prefersError: errorRows == nil)
        }
        // A program that was still being built at the start has no version to compare.
        if let live, recording.isClosed, let version = live.program,
            FileVersion(path: plan.program) != version
        {
            facts.changedProgram = program
        }
        return facts
    }

    /// The final verdict, or the failure of a run that could not start; nil before either.
    private var verdict: Judgement? {
        news.judgement ?? (store == nil ? news.failure.map(Judgement.failure) : nil)
    }
}
