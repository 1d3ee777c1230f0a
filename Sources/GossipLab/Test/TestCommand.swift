import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// `gossip-lab test`: runs programs as the nodes of a cluster, and judges them.
struct TestCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Judge your own node, in any language, as Maelstrom does.",
        discussion: """
            Takes the command line of './maelstrom test': the same names, units and defaults, the \
            same network, clients, faults and verdict. It needs no Java and says what to fix.

            The results, the event log and each node's standard error are in \
            store/latest. 'gossip-lab explain VALUE --trace store/latest/log.ndjson' shows how a value \
            spread, and 'gossip-lab report store/latest/log.ndjson' shows the results again.

            Exit status as Maelstrom's: 0 valid, 1 invalid, 2 unknown, 254 wrong options, 255 no \
            verdict, because the build failed, or a node ended or never got ready; 130 after Ctrl-C.
            """)

    /// Maelstrom's exit status for wrong options. Other commands use 2, which here means an unknown
    /// verdict.
    static let usageError = ExitCode(254)
    static let unknownStatus: Int32 = 2

    @OptionGroup var options: TestOptions

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Option(help: ArgumentHelp("The folder for the results of all runs.", valueName: "folder"))
    var store = "store"

    @Option(
        help: ArgumentHelp(
            "The number of runs in a row; stops at the first that is not valid.", valueName: "n"),
        transform: { try OptionText.wholeNumber($0, in: 1...100_000) })
    var testCount = 1

    @Option(
        runs: "Run the test with this many seeds, several at a time, and say how often it fails.")
    var runs: Int?

    @Flag(help: "Stop at the first failure; without --runs, run until a test fails.")
    var untilFailure = false

    @Flag(
        help: ArgumentHelp(
            "Fail a valid run that misses a limit or has a proven mistake (status 1), or that is "
                + "not the challenge's run (status 2). Add a run with partitions, or without faults, if the challenge "
                + "requires it."))
    var mustPass = false

    @Flag(
        help: ArgumentHelp(
            "Run the test again whenever the program changes or, with --build, its sources; failing "
                + "seeds first."))
    var watch = false

    /// Accepted for compatibility, and ignored: virtual time is the default.
    @Flag(inversion: .prefixedNo, help: .hidden)
    var skipIdle: Bool?

    @Flag(help: "Use real time. By default, virtual time skips ahead while all nodes sleep.")
    var realTime = false

    @Flag(help: "Show what nodes print to standard error.")
    var logStderr = false

    @Flag(help: "Show every message when it is sent, including client messages.")
    var logNetSend = false

    @Flag(help: "Show every message between nodes when it arrives.")
    var logNetRecv = false

    func validate() throws {
        _ = try options.plan()
        guard isSeries || watch else { return }
        let single = [
            ("test-count", testCount > 1), ("log-stderr", isSeries && logStderr),
            ("log-net-send", isSeries && logNetSend), ("log-net-recv", isSeries && logNetRecv),
        ]
        if let other = single.first(where: \.1) {
            throw ValidationError(
                "'--\(other.0)' needs sequential runs: omit either it or '--runs'.")
        }
    }

    /// The exit status of a test, and its failed runs.
    struct TestResult {
        let exitStatus: Int32
        var failures: [TestPool.Outcome] = []
        /// The runs that decide the challenge, apart from an added run with partitions.
        var outcomes: [TestPool.Outcome] = []
        /// The JSON report, if it waits for the runs that `--must-pass` adds.
        var pendingReport: JSONValue?

        /// The reasons why the challenge is not judged, even with a run with partitions.
        var challengeGaps: [ChallengeVerdict.Gap] {
            outcomes.map { $0.reasonsNotJudged.filter { $0 != .noPartitions } }.first {
                !$0.isEmpty
            } ?? []
        }
    }

    /// True if several runs execute concurrently.
    private var isSeries: Bool { runs != nil || untilFailure }

    /// The plan of the first run.
    var plan: TestPlan {
        get throws {
            var plan = try options.plan()
            plan.usesVirtualTime = !realTime && !plan.runsProtocolFile
            plan.isUnattended = true
            // In watch mode, the user wants the verdict as early as possible.
            plan.failsFast = watch
            return plan
        }
    }

    func run() throws {
        for note in options.warnings { StandardError.writeLine("Note: \(note)") }
        if watch { return try runWatchMode() }
        let plan = try plan
        for note in plan.scenario.topologyWarnings { StandardError.writeLine("Note: \(note).") }
        let isBuilt = try build { shouldContinue throws(Build.Failure) in
            try plan.build?.run(for: plan.program, while: shouldContinue)
        }
        guard isBuilt else { throw ExitCode(255) }
        var isJudged = true
        for _ in 0..<testCount {
            let round = try runWholeTest()
            if round.exitStatus != 0 { throw ExitCode(round.exitStatus) }
            isJudged = isJudged && round.challengeGaps.isEmpty
        }
        if mustPass && !isJudged { throw ExitCode(Self.unknownStatus) }
    }

    /// Builds the program with `work`, which receives a cancellation check. If the build fails,
    /// prints its output and returns false. Throws after Ctrl-C.
    func build(_ work: (_ shouldContinue: () -> Bool) throws(Build.Failure) -> Void) throws -> Bool
    {
        let line = ProgressLine()
        do {
            try work { line.update { "building" } }
            line.clear()
            return true
        } catch {
            line.clear()
            if ProgressLine.isInterrupted { throw ExitCode.interrupted }
            for text in error.output { StandardError.writeLine(text) }
            StandardError.writeLine("Error: \(error.reason).")
            return false
        }
    }

    /// Runs the whole test.
    func runWholeTest() throws -> TestResult {
        let round = isSeries ? try runMany() : try runOnce()
        return mustPass ? try finishMustPassTest(round) : round
    }

    /// Writes a report, or returns it if the final verdict must be added first.
    private func writeOrWithhold(
        _ text: @autoclosure () -> String, _ json: @autoclosure () -> JSONValue
    ) throws -> JSONValue? {
        if mustPass && format != .text { return json() }
        try format.write(text(), json())
        return nil
    }

    /// Runs the test with many seeds.
    private func runMany() throws -> TestResult {
        let (line, start, requested) = (ProgressLine(), ContinuousClock.now, runs)
        let pool = TestPool(storingIn: store, mustPass: mustPass)
        var series = TestSeries(plan: try plan, pool: pool)
        series.run(count: requested ?? Self.maxRuns, endsWithFailure: untilFailure) {
            line.update { Self.progress(of: pool, of: requested, since: start) }
        }
        line.clear()
        if let obstacle = pool.obstacle {
            StandardError.writeLine("Error: \(obstacle).")
            return TestResult(exitStatus: 255)
        }
        let outcomes = series.outcomes
        let failures = outcomes.quickestFirst.filter { $0.failure != nil }
        let unpassed = outcomes.quickestFirst.first { $0.objection != nil }
        if let failed = failures.first ?? unpassed {
            // Point `latest` at the interesting run, not at the run that happened to start last.
            RunStore.linkAsLatest(failed.path, in: store)
        }
        let text = TestSeriesReport(
            outcomes: outcomes, requestedCount: requested ?? outcomes.count, load: series.load,
            arguments: Array(CommandLine.arguments.dropFirst()), plan: series.plan)
        let pendingReport = try writeOrWithhold(text.text, text.json)
        // No verdict (255) is worse than invalid (1), which is worse than unknown (2).
        let worst = [255, 1, 2].first { status in outcomes.contains { $0.exitStatus == status } }
        return TestResult(
            exitStatus: ProgressLine.isInterrupted ? ExitCode.interrupted.rawValue : worst ?? 0,
            failures: failures, outcomes: outcomes, pendingReport: pendingReport)
    }

    private static let maxRuns = 100_000

    /// Returns the progress of a series as text. `count` is nil for an endless series.
    private static func progress(
        of runs: TestPool, of count: Int?, since start: ContinuousClock.Instant
    ) -> String {
        let (finished, failed) = runs.counts
        let elapsed = ContinuousClock.now - start
        let text = "\(finished) of \(count.map { "\($0)" } ?? "many") runs, \(failed) failed"
        guard let count, finished > 0 else { return "\(text), \(Int(elapsed / .seconds(1))) s" }
        let seconds = Int(elapsed * (Double(count - finished) / Double(finished)) / .seconds(1)) + 1
        return "\(text), about \(seconds) s left"
    }

    /// Runs the test once, and again in real time if virtual time or the machine may be to blame
    /// for a failure.
    private func runOnce() throws -> TestResult {
        var plan = try plan
        plan.reportsClientMessages = logNetSend
        while true {
            switch try attempt(plan) {
            case .ended(let round): return round
            case .inconclusive(let rerun):
                // Only the second start shows if tracing has kept the nodes from getting ready.
                if rerun.cause != .failedStartup {
                    StandardError.writeLine("Note: \(rerun.announcement)")
                }
                plan = rerun.plan
            }
        }
    }

    private enum Attempt {
        case ended(TestResult)
        /// The run has no report, because a rerun replaces it.
        case inconclusive(Rerun)
    }

    private func attempt(_ plan: TestPlan) throws -> Attempt {
        let run: TestRun
        do {
            run = try TestRun(plan, storingIn: store)
        } catch {
            StandardError.writeLine(
                "Error: \(TestRun.startFailureReason(for: error, plan, storingIn: store)).")
            return .ended(
                TestResult(exitStatus: error is ProgramFailure ? 255 : Self.usageError.rawValue))
        }
        let line = ProgressLine()
        var errors = StderrTail(of: plan.nodeNames, in: run.store.path)
        var diagnostics = LiveDiagnostics()
        func show(_ news: [ProcessRun.Notification], mistakesOlderThan pause: Duration?) {
            var texts = news.compactMap { text(of: $0, in: plan, &diagnostics) }
            if logStderr { texts += errors.readNewLines() }
            if let pause { texts += diagnostics.texts(olderThan: pause) }
            if !texts.isEmpty { line.clear() }
            for text in texts { StandardError.writeLine(text) }
        }
        // In virtual time, most runs end before anyone could read an early message.
        run.reportFirstAnomaly(checkInterval: .seconds(1))
        while run.state.isActive {
            show(run.runTurn(), mistakesOlderThan: .seconds(1))
            if !line.update(showing: { run.progress }) { break }
        }
        line.clear()
        let news = run.endAndWriteResults()
        if let rerun = run.rerun { return .inconclusive(rerun) }
        // A text report includes the remaining mistakes.
        show(news, mistakesOlderThan: format == .text ? nil : .zero)
        if let end = run.provenInvalidAt {
            StandardError.writeLine(
                "The run was stopped at \(end.text), because it can no longer be valid.")
        }
        let pendingReport = try report(on: run)
        if run.record.isPartial {
            return .ended(
                TestResult(exitStatus: ExitCode.interrupted.rawValue, pendingReport: pendingReport))
        }
        let outcome = TestPool.Outcome(run, mustPass: mustPass)
        let failures = outcome.exitStatus == 0 ? [] : [outcome]
        return .ended(
            TestResult(
                exitStatus: outcome.exitStatus, failures: failures, outcomes: [outcome],
                pendingReport: pendingReport))
    }

    /// Writes the report on a run, or returns it as `writeOrWithhold` does.
    private func report(on run: TestRun) throws -> JSONValue? {
        if let failure = run.store.failure {
            StandardError.writeLine("Note: the log in '\(run.store.path)' is cut off: \(failure).")
        }
        let pending = try writeOrWithhold(
            run.record.reportText(logPath: run.store.path), run.record.json)
        if Self.isMaelstrom && format == .text && run.record.isJudged {
            try StandardOutput.writeRawLine("\n\(run.record.maelstromClosingText)")
        }
        return pending
    }

    /// True if the program was started as `maelstrom`, by scripts that expect Maelstrom's last
    /// line.
    private static var isMaelstrom: Bool {
        CommandLine.arguments.first?.split(separator: "/").last == "maelstrom"
    }

    /// Returns the text to print for a notification from the run; nil for most events.
    private func text(
        of item: ProcessRun.Notification, in plan: TestPlan, _ diagnostics: inout LiveDiagnostics
    ) -> String? {
        func name(_ node: NodeID) -> String { plan.addresses[node.index] }
        switch item {
        case .mistake(let mistake):
            diagnostics.waiting.append((mistake, .now))
            return nil
        case .counterexample(let counterexample): return counterexample.text
        case .withdrawn(let mistake): return diagnostics.withdrawal(of: mistake)
        case .clientMessage(let source, let destination, let body):
            return "\(source) > \(destination): \(String(decoding: body, as: UTF8.self))"
        case .forwarded(let message):
            // A message forwarded to a node is already printed as a client message.
            guard logNetSend, Services.addresses.contains(message.receiver) else { return nil }
            return "\(message.client) > \(message.receiver): \(JSONValue.object(message.body))"
        case .event(let entry, let text, _):
            let body = String(decoding: text ?? [], as: UTF8.self)
            switch entry.event {
            case .sent(let message) where logNetSend:
                return "\(name(message.source)) > \(name(message.destination)): \(body)"
            case .delivered(let message) where logNetRecv:
                return "\(name(message.destination)) < \(name(message.source)): \(body)"
            default: return nil
            }
        }
    }
}

/// The mistakes that are printed during a run.
///
/// Each is delayed briefly, because most runs end sooner and the report includes it. Repeats of a
/// kind are limited, so that many nodes with the same mistake do not fill the screen.
private struct LiveDiagnostics {
    var waiting: [(mistake: Mistake, since: ContinuousClock.Instant)] = []
    private var counts: [Mistake.Kind: Int] = [:]

    /// Returns the sentence that withdraws a mistake; nil if the mistake was never printed.
    mutating func withdrawal(of mistake: Mistake) -> String? {
        if let index = waiting.firstIndex(where: { $0.mistake == mistake }) {
            waiting.remove(at: index)
            return nil
        }
        return counts[mistake.kind, default: 0] <= 4 ? "\(mistake.withdrawalSentence)\n" : nil
    }

    /// Returns the texts of the mistakes that have waited for `pause`.
    mutating func texts(olderThan pause: Duration) -> [String] {
        let due = waiting.prefix { ContinuousClock.now - $0.since >= pause }
        waiting.removeFirst(due.count)
        return due.compactMap { text(of: $0.mistake) }
    }

    /// Returns the text of a mistake: in full for the first of its kind, in one line for the next
    /// three, and nil after that.
    private mutating func text(of mistake: Mistake) -> String? {
        counts[mistake.kind, default: 0] += 1
        return switch counts[mistake.kind, default: 0] {
        case 1: "\(mistake)\n"
        case 2...4: "\(mistake.sentence)\n"
        default: nil
        }
    }
}

extension TestRun {
    /// The progress as text, such as `12 s of 30 s`.
    fileprivate var progress: String {
        guard state == .running, let limit = record.plan.scenario.workload.timeLimit else {
            return "starting"
        }
        let seconds = Int(now.sinceStart.inSeconds)
        let operating = Int(limit.inSeconds)
        if seconds < operating { return "\(seconds) s of \(operating) s" }
        return record.plan.workload.hasFinalReads ? "recovering" : "waiting for the last replies"
    }
}
