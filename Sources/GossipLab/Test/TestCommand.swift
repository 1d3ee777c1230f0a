import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// `gossip-lab test`: runs programs as the nodes of a cluster, and judges them as Maelstrom does.
///
///     gossip-lab test -w echo --bin ./node.py --runs 20
///
/// A *run* starts the nodes once, with one seed. A *test* is a single run (`+SingleRun`) or a
/// series with many seeds (`+Series`), followed by the runs that `--challenge` requires
/// (`+RequiredRuns`). `--test-count` repeats the test, and `--watch` repeats it after each edit
/// (`+Watch`).
///
/// A run is *valid* if Maelstrom would accept it, and *passed* if it also has no
/// `TestPool.Objection`, such as a deadlock or a missed limit of its challenge.
struct TestCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Judge your own node, in any language, as Maelstrom does.",
        discussion: """
            Takes the command line of './maelstrom test': the same names, units and defaults, the \
            same network, clients, faults and verdict. It needs no Java and says what to fix.

            --challenge asks whether a challenge is passed, and adds the runs that it requires, \
            such as one with partitions. The first line is the answer, and the exit status is 0 \
            if it is passed, 1 if it is not passed, and 2 if it is not judged.

            The results, the event log and each node's standard error are in \
            store/latest. 'gossip-lab explain VALUE --trace store/latest/log.ndjson' shows how a value \
            spread, and 'gossip-lab report store/latest/log.ndjson' shows the results again.

            Otherwise the exit status is Maelstrom's: 0 valid, 1 invalid, 2 unknown. In both \
            cases, 254 means wrong options; 255 no verdict, because the build failed, or a node \
            ended or never got ready; and 130 Ctrl-C.
            """)

    /// Maelstrom's exit status for wrong options. Other commands use 2, which here means an unknown
    /// verdict.
    static let usageError = ExitCode(254)
    static let invalidStatus: Int32 = 1
    static let unknownStatus: Int32 = 2
    /// The exit status if the build has failed, or a node has ended or never got ready.
    static let noVerdictStatus: Int32 = 255

    @OptionGroup var options: TestOptions

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Option(help: ArgumentHelp("The folder for the results of all runs.", valueName: "folder"))
    var store = "store"

    @Option(
        help: ArgumentHelp(
            "The number of runs in a row; stops at the first that fails.", valueName: "n"),
        transform: { try OptionText.wholeNumber($0, in: 1...100_000) })
    var testCount = 1

    @Option(
        runs: "Run the test with this many seeds, several at a time, and say how often it fails.")
    var runs: Int?

    @Flag(help: "Stop at the first failure; without --runs, run until a test fails.")
    var untilFailure = false

    @Flag(
        help: ArgumentHelp(
            "With -w, fail a valid run that has a proven mistake or misses the limits of the "
                + "challenges. --challenge always does."))
    var mustPass = false

    @Flag(
        help: ArgumentHelp(
            "Run the test again whenever the program changes or, with --build, its sources; failing "
                + "seeds first."))
    var watch = false

    @Flag(help: "Use real time. By default, virtual time skips ahead while all nodes sleep.")
    var realTime = false

    @Flag(help: "Show what nodes print to standard error.")
    var logStderr = false

    @Flag(help: "Show every message when it is sent, including client messages.")
    var logNetSend = false

    @Flag(help: "Show every message between nodes when it arrives.")
    var logNetRecv = false

    /// True if a test is a series, whose runs have different seeds and execute concurrently.
    private var isSeries: Bool { runs != nil || untilFailure }

    /// True if a valid run fails when there is an objection to it.
    var requiresPass: Bool { mustPass || options.namesChallenge }

    func validate() throws {
        _ = try options.plan()  // Throws if an option is wrong.
        if isSeries || watch, let option = conflictingOption {
            throw ValidationError(
                "'\(option)' needs sequential runs: omit either it or '\(repeatingOption)'.")
        }
    }

    /// The option that asks for the series or, without a series, for watch mode.
    private var repeatingOption: String {
        if runs != nil { return "--runs" }
        return untilFailure ? "--until-failure" : "--watch"
    }

    private var conflictingOption: String? {
        if testCount > 1 { return "--test-count" }

        // The options that log a run's events conflict only with a series.
        guard isSeries else { return nil }
        if logStderr { return "--log-stderr" }
        if logNetSend { return "--log-net-send" }
        if logNetRecv { return "--log-net-recv" }
        return nil
    }

    /// The words after the subcommand's name.
    var typedArguments: TestArguments { TestArguments(Array(CommandLine.arguments.dropFirst(2))) }

    /// The plan of the first run: the program, the workload, the network and the seed.
    var plan: TestPlan {
        get throws {
            var plan = try options.plan()
            // A protocol file runs in our own node program, whose time-outs rule out virtual time.
            plan.usesVirtualTime = !realTime && !plan.runsProtocolFile
            // Without a dashboard, a run ends when its last node exits, or in a message storm.
            plan.isUnattended = true
            // In watch mode, the user wants the verdict as early as possible.
            plan.failsFast = watch
            plan.typedArguments = typedArguments
            return plan
        }
    }

    func run() throws {
        for note in options.warnings { StandardError.writeLine("Note: \(note)") }
        if watch {
            try runWatchMode()
            return
        }

        let plan = try plan
        for note in plan.scenario.topologyWarnings { StandardError.writeLine("Note: \(note).") }

        let isBuilt = try build { shouldContinue throws(Build.Failure) in
            try plan.build?.run(for: plan.program, while: shouldContinue)
        }
        guard isBuilt else { throw ExitCode(Self.noVerdictStatus) }

        let result = try runTests()
        if options.namesChallenge { try write(result) }

        let status = requiresPass ? result.verdict.exitStatus : result.exitStatus
        if status != 0 { throw ExitCode(status) }
    }

    /// Runs the test `testCount` times, and returns the result that decides: that of a failure,
    /// which ends the tests, or else the first that is not judged, or else the last.
    ///
    /// Writes each report, unless the answer to a challenge has to come first.
    private func runTests() throws -> TestResult {
        var deciding = TestResult(exitStatus: 0)
        for number in 1...testCount {
            let result = try runWholeTest()
            if !options.namesChallenge {
                try write(result)
            } else if testCount > 1 {
                StandardError.writeLine("Test \(number) of \(testCount): \(result.verdict.text()).")
            }

            if result.exitStatus != 0 { return result }
            if deciding.verdict == .passed { deciding = result }
        }
        return deciding
    }

    /// Builds the program with `work`, which receives a cancellation check. If the build fails,
    /// prints its output and returns false. Throws after Ctrl-C.
    func build(_ work: (_ shouldContinue: () -> Bool) throws(Build.Failure) -> Void) throws -> Bool
    {
        let progress = ProgressLine()
        do {
            try work { progress.update { "building" } }
            progress.clear()
            return true
        } catch {
            progress.clear()
            if ProgressLine.isInterrupted { throw ExitCode.interrupted }
            for text in error.output { StandardError.writeLine(text) }
            StandardError.writeLine("Error: \(error.reason).")
            return false
        }
    }

    func runWholeTest() throws -> TestResult {
        let result = isSeries ? try runSeries() : try runOnce()
        return options.namesChallenge ? try answeringChallenge(after: result) : result
    }

    /// Leaves the whole command to an optimized tester. If that is not possible, prints an error,
    /// and returns a result without a verdict.
    func continueInOptimizedTester(because reason: String) -> TestResult {
        Launcher.lab.relaunchOptimized(
            because:
                "Note: \(reason). Building an optimized tester to repeat the test; Ctrl-C cancels.")
        StandardError.writeLine("Error: \(reason): use '\(Launcher.lab.optimizedCommand)'.")
        return TestResult(exitStatus: Self.noVerdictStatus)
    }

    /// Returns the report in the chosen `format`.
    func report(text: @autoclosure () -> String, json: @autoclosure () -> JSONValue)
        -> TestResult.Report
    {
        format == .text ? .text(text()) : .json(json())
    }

    /// Writes the report on a whole test, with its final verdict if it must pass.
    func write(_ result: TestResult) throws {
        switch result.report {
        case nil:
            return
        case .text(let report):
            let whole = try result.answer.map {
                try text(of: $0, after: result.outcomes, report: report)
            }
            try StandardOutput.writeLine(whole ?? report)
        case .json(let report):
            let whole = (result.answer?.added(to: report) ?? report)
                .appendingMember("must-pass", requiresPass ? result.verdictJSON : .none)
            try format.write("", whole)

            // A text report contains this hint itself.
            if result.exitStatus == 0, let challengeResult = result.outcomes.challengeResult {
                for line in try plan.linesOnUntestedPartitions(after: [challengeResult]) {
                    StandardError.writeLine(line)
                }
            }
        }

        if let closingText = result.closingText { try StandardOutput.writeRawLine(closingText) }

        let isValidButNotJudged = result.exitStatus == 0 && result.verdict != .passed
        if mustPass, result.answer == nil, isValidButNotJudged {
            let verdict = result.verdict.text()
            StandardError.writeLine("'--must-pass' fails, because the challenge was \(verdict).")
        }
    }
}
