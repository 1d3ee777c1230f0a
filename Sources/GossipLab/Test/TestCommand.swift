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
/// series with many seeds (`+Series`), followed by the runs that `--must-pass` adds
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

            The results, the event log and each node's standard error are in \
            store/latest. 'gossip-lab explain VALUE --trace store/latest/log.ndjson' shows how a value \
            spread, and 'gossip-lab report store/latest/log.ndjson' shows the results again.

            Exit status as Maelstrom's: 0 valid, 1 invalid, 2 unknown, 254 wrong options, 255 no \
            verdict, because the build failed, or a node ended or never got ready; 130 after Ctrl-C.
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

    /// Accepted for compatibility, and ignored: idle time is skipped unless `--real-time` is given.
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

    /// True if a test is a series, whose runs have different seeds and execute concurrently.
    private var isSeries: Bool { runs != nil || untilFailure }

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

    /// The result of a test. Each `TestPool.Outcome` is the result of one run.
    struct TestResult {
        let exitStatus: Int32
        /// The runs that have failed. Watch mode tries their seeds first after the next edit.
        var failures: [TestPool.Outcome] = []
        /// The runs, failed or not, that are judged against the challenge's limits.
        var outcomes: [TestPool.Outcome] = []
        /// The JSON report, if it waits for the runs that `--must-pass` adds.
        var pendingReport: JSONValue?

        /// The gaps of the first run that has any: the reasons why it cannot be judged in its
        /// challenge, such as a wrong node count. Missing partitions do not count, because
        /// `--must-pass` adds a run with them.
        var challengeGaps: [ChallengeVerdict.Gap] {
            for outcome in outcomes {
                let gaps = outcome.reasonsNotJudged.filter { $0 != .noPartitions }
                if !gaps.isEmpty { return gaps }
            }
            return []
        }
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

        // A test whose status is not 0 ends the command at once. A gap does not stop the later
        // tests, and matters only under `--must-pass`, where it makes the verdict unknown.
        var hasGaps = false
        for _ in 0..<testCount {
            let result = try runWholeTest()
            if result.exitStatus != 0 { throw ExitCode(result.exitStatus) }
            if !result.challengeGaps.isEmpty { hasGaps = true }
        }
        if mustPass && hasGaps { throw ExitCode(Self.unknownStatus) }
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
        return mustPass ? try finishMustPassTest(result) : result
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

    /// Writes a report in the chosen `format`, and returns nil. A JSON report under `--must-pass`
    /// is returned instead, because the final verdict must be added first.
    func writeOrWithhold(
        _ text: @autoclosure () -> String, _ json: @autoclosure () -> JSONValue
    ) throws -> JSONValue? {
        if mustPass && format != .text { return json() }
        try format.write(text(), json())
        return nil
    }
}
