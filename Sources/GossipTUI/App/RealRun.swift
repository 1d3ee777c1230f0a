import ArgumentParser
import Engine
import Files
import Maelstrom
import Processes
import Settings
import Workloads

/// Real nodes behind a run on the screen: running right now, or recorded.
struct RealRun: Sendable {
    /// A run that can be changed and repeated.
    private struct Live: Sendable {
        /// The folder for the results of all runs.
        let root: String
        let run: LiveRun
        let program: FileVersion?
    }

    private let live: Live?
    private let plan: TestPlan
    /// Everything that has happened so far.
    private(set) var recording: Recording
    private var mistakes: [Mistake] = []
    private var judgement: Judgement?
    /// The first fault in the history, if one was noticed before the end.
    private var earlyStory: Story?
    private var failure: String?
    /// True if the run was ended early.
    private var isPartial = false
    /// The folder of the run; nil before there is one.
    private(set) var store: String?
    /// The reason why the nodes need real time; nil if their speed can be chosen.
    private var obstacleToPace: String?
    /// True if the nodes have stopped at a mistake between the latest two looks.
    private(set) var hasStopped = false
    /// The step of the nodes under way; nil if there is none.
    private var goal: Goal?
    /// True if it has ended with its event, and false if without; nil while it goes on.
    private var hasReachedGoal: Bool?

    /// Starts the nodes of `plan`. Their results go to a folder inside `root`.
    init(_ plan: TestPlan, storingIn root: String) {
        plan = plan
        recording = plan.recording
        obstacleToPace = plan.isPaced ? nil : "--real-time asks for it"
        live = Live(
            root: root, run: LiveRun(plan, storingIn: root),
            program: FileVersion(path: plan.program))
    }

    /// Reads the recorded run in the folder or the log at `path`.
    ///
    /// Throws a `ValidationError` that says what is wrong. A log that was cut off is read as far as
    /// it goes.
    init(recordedIn path: String) throws {
        let log = RunStore.log(in: path)
        var number = 0
        do {
            var lines = try LineReader(path: log)
            func next() throws -> JSONValue? {
                let line = try lines.next()
                number = lines.number
                return try line?.json
            }
            guard let first = try next(), RecordedRun.Reader.canRead(first) else {
                throw ValidationError(
                    "it is no log of 'gossip-lab test'; '--scenario' opens other files")
            }
            var reader = try RecordedRun.Reader(first)
            plan = reader.record.plan
            var recording = plan.recording
            var transcript = Transcript(plan)
            var events: [Recording.Event] = []
            var status = StatusLine()
            defer { status.clear() }
            while let line = try next() {
                status.show { "reading line \(number) of \(log)" }
                if let news = try reader.read(line), let event = transcript.event(news) {
                    events.append(event)
                }
            }
            let record = reader.record
            recording.append(events, until: record.end)
            recording.close()
            self.recording = recording
            mistakes = record.mistakes
            judgement = Judgement(record.verdict, of: record)
            isPartial = record.isPartial
        } catch {
            let place = number > 0 ? ", line \(number)" : ""
            throw ValidationError(
                "'--replay \(path)'\(place) cannot be shown: \(error). Give the folder of a run, such "
                    + "as store/latest.")
        }
        live = nil
        store = log.hasSuffix("/log.ndjson") ? String(log.dropLast("/log.ndjson".count)) : nil
    }

    /// True while the nodes run.
    var isRunning: Bool { live != nil && !recording.isClosed }

    /// True if the nodes run at the speed of the screen, or would if they ran.
    var isPaced: Bool { live != nil && obstacleToPace == nil }

    /// True if the run went to its end and is not valid.
    private var hasFailed: Bool {
        judgement.map { $0.isValid != true && !isPartial } ?? false
    }

    /// The folder for the runs of a search for the shortest one.
    var storeOfSearch: String { "\(live?.root ?? "store")/shrink" }

    /// True if the nodes can be started again, with a program that may have changed.
    var canBeRebuilt: Bool { live != nil }

    /// Takes note of what has happened since the last call. Returns the new mistakes in words; nil
    /// if there can be no news.
    mutating func takeNews() -> [String]? {
        hasStopped = false
        guard isRunning, let news = live?.run.takeNews() else { return nil }
        recording.append(
            news.events, until: news.now, faults: news.faults, isHealable: news.isHealable)
        mistakes = (mistakes + news.mistakes).filter { !news.withdrawn.contains($0) }
        (judgement, failure, store) = (news.judgement, news.failure, news.store)
        (earlyStory, hasReachedGoal) = (news.story, news.hasReachedStep)
        hasStopped = news.hasStopped
        obstacleToPace = obstacleToPace ?? news.obstacleToPace
        if judgement != nil || failure != nil && store == nil { recording.close() }
        return news.mistakes.map { mistake in
            let fact = fact(mistake)
            return [fact.finding, fact.evidence, fact.advice].filter { !$0.isEmpty }
                .joined(separator: " · ")
        } + news.withdrawn.map(\.withdrawal)
    }

    /// Frees the memory of the events before the one with this number; they stay in the log.
    mutating func forget(before eventCount: Int) { recording.forget(before: eventCount) }

    func apply(_ command: ClusterCommand) { live?.run.apply(command) }

    /// Lets the nodes run at a speed in thousandths of the wall clock's; 0 lets them stand still.
    mutating func run(atThousandths speed: Int, stopAtMistake: Bool) {
        goal = nil
        live?.run.stopAtMistake(stopAtMistake)
        live?.run.setSpeed(thousandths: speed)
    }

    /// Lets the nodes run to `goal` as fast as they can, and `rest` beyond its event. Returns nil
    /// until they are there; then true, or false if the event did not come.
    mutating func run(to goal: Goal, rest: TimeSpan) -> Bool? {
        guard goal != self.goal else { return hasReachedGoal.map { $0 || goal.milestone == nil } }
        (self.goal, hasReachedGoal) = (goal, nil)
        live?.run.begin(
            LiveRun.Step(until: goal.limit, rest: rest) { [hasValues = recording.hasValues] in
                goal.milestone?.isReached(by: $0, hasValues: hasValues) ?? false
            })
        return nil
    }

    /// Ends the nodes if they still run, and waits for their results.
    func stop() { live?.run.stop() }

    /// Returns a new run of `scenario`, with the program as it is now. A recording begins again.
    func restarted(as scenario: Scenario) -> RealRun {
        guard let live else { return self }
        // Two runs at a time would slow each other down.
        stop()
        return RealRun(plan.changed(to: scenario), storingIn: live.root)
    }

    /// The times of all mistakes, and of the first fault in the history.
    var mistakeTimes: [Instant] {
        mistakes.map(\.at) + [(judgement?.story ?? earlyStory)?.at].compactMap(\.self)
    }

    /// The stable latencies that Maelstrom would report; nil before the end.
    var stableLatencies: LatencyHistogram? { judgement?.stableLatencies }

    // MARK: Words

    /// Returns everything that the screen says about the run at `now`, with `scenario` in force.
    /// `node` is the selected one if its tab is open, and `errorRows` the height of the screen if
    /// the tab has all of it, and so room for the node's errors.
    func facts(
        at now: Instant, isLatest: Bool, _ scenario: Scenario, node: NodeID?, errorRows: Int?
    ) -> RealNodes {
        let program = plan.command.first?.split(separator: "/").last.map { String($0) } ?? ""
        let title =
            [plan.challenge.map { "challenge \($0)" } ?? plan.workload.name, program]
            + (recording.hasTopology ? [scenario.shape.name] : [])
        var facts = RealNodes(
            words: title + scenario.clientWords(isBrief: false),
            briefWords: title + scenario.clientWords(isBrief: true), isRecording: live == nil)
        // The screen has room for one.
        let first = (isLatest ? judgement?.cause : nil).map { [$0] } ?? []
        facts.mistakes =
            (first + mistakes.filter { ($0.at <= now || isLatest) && $0 != first.first })
            .map(fact)
        if isLatest { facts.verdict = verdict }
        facts.hasFailed = hasFailed
        let story = judgement == nil ? earlyStory : judgement?.story
        facts.story = story.flatMap { story in
            guard isLatest || story.at <= now else { return nil }
            return RealNodes.Story(
                summary: story.summary, lines: story.lines, remedy: story.remedy,
                nodes: NodeSet(
                    story.nodes.compactMap { plan.names.firstIndex(of: $0) }.map(NodeID.init)))
        }
        facts.isPaced = isPaced
        facts.needOfRealTime = isRunning ? obstacleToPace : nil
        facts.isStarting = isRunning && recording.end == .zero
        facts.flaw = store == nil ? nil : failure
        if let node, let store {
            facts.errors = NodeErrors.last(
                errorRows ?? 3, of: plan.names[node.index], in: store, isBrief: errorRows == nil)
        }
        // A program that was still being built at the start has no version to compare.
        if let live, recording.isClosed, let version = live.program,
            FileVersion(path: plan.program) != version
        {
            facts.changedProgram = program
        }
        return facts
    }

    private func fact(_ mistake: Mistake) -> RealNodes.Mistake {
        RealNodes.Mistake(
            node: plan.names.firstIndex(of: mistake.node).map(NodeID.init),
            finding: mistake.brief,
            evidence: mistake.evidence.joined(separator: "\n").split(whereSeparator: \.isNewline)
                .prefix(3)
                .joined(separator: " "),
            advice: mistake.advice.replacing("\n", with: " "))
    }

    private var verdict: RealNodes.Verdict? {
        guard let judgement else {
            return (store == nil ? failure : nil).map {
                RealNodes.Verdict(word: "NO VERDICT", reason: $0, status: .broken, challenges: [])
            }
        }
        return RealNodes.Verdict(
            word: judgement.word, reason: judgement.reason + ".",
            status: judgement.isValid.map {
                $0 ? (judgement.isWithinLimits ? .kept : .unmeasured) : .broken
            } ?? .unmeasured,
            challenges: judgement.isValid == true ? outcomes(of: judgement) : [])
    }

    /// Returns the outcome of a valid run in its challenge, or in those that have limits for it.
    private func outcomes(of judgement: Judgement) -> [Outcome] {
        let meant = judgement.challenges.filter { $0.limits.shortName == plan.challenge }
        guard judgement.challenges.isEmpty else {
            return (meant.isEmpty ? judgement.challenges : meant).map { limits, excesses in
                Outcome(in: limits.shortName, isPassed: excesses.isEmpty, excesses.first)
            }
        }
        return plan.challenge.map { [Outcome(in: $0, isPassed: true)] } ?? []
    }
}
