import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Search

/// `gossip-lab shrink`: reduces a failed run to a minimal run, with fewer faults, nodes and
/// requests, whose events are easier to follow.
///
///     gossip-lab shrink store/latest           reruns the real program of a logged test
///     gossip-lab shrink --nemesis partition    reruns simulated nodes
struct ShrinkCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shrink",
        abstract: "Shrink a failed run to a minimal run, and print its events.",
        usage: "gossip-lab shrink <log> | <scenario options>",
        discussion: """
            Given the folder of a failed run of 'gossip-lab test', such as store/latest, \
            it reruns the program with fewer and simpler faults, fewer nodes and \
            requests, less time and no latency. The result usually fails in the same way. This takes \
            up to two minutes.

            A log starts its program only if you have tested that program before, with the same \
            arguments. For any other log, name the program with --bin.

            With options of 'gossip-lab run', it does the same with simulated nodes, in seconds: \
            gossip-lab shrink --nemesis partition

            Exit status: 0 with a minimal run, 1 if nothing fails, 2 when the options or the log are \
            wrong or the nodes do not start, 70 when the program failed, 130 after Ctrl-C.
            """)

    /// The exit status 1, which here means that no run fails.
    private static var nothingFails: ExitCode { .invalidRun }

    /// The number of runs that take as long as shrinking a simulation.
    private static let typicalRunCount = 25

    @Argument(help: "The folder or the log of a run that failed.")
    var log: String?

    @Option(
        help: ArgumentHelp("The program to run in place of the log's own.", valueName: "file"),
        completion: .file())
    var bin: String?

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Arguments of the program of --bin, after --.", valueName: "argument"))
    var arguments: [String] = []

    @Option(
        help: ArgumentHelp("The folder for the runs made while shrinking.", valueName: "folder"))
    var store = "store/shrink"

    @Flag(help: "Run under stress. This is the default if the failed run was stressed.")
    var stress = false

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    mutating func validate() throws {
        try moveBareWordToOptions()

        let hasLog = log != nil
        let hasScenarioOptions = !options.given.isEmpty
        guard hasLog || hasScenarioOptions else {
            throw ValidationError(
                "name the folder of a run that failed, such as store/latest, or options of a simulated "
                    + "one, such as '--nemesis partition'.")
        }
        if (stress || bin != nil) && !hasLog {
            let option = stress ? "--stress" : "--bin"
            throw ValidationError(
                "'\(option)' is for real nodes: name the folder of a run, such as store/latest.")
        }
        if bin == nil && !arguments.isEmpty {
            throw ValidationError(
                "the words after '--' are arguments of a program: name it with '--bin'.")
        }

        let scenario = try options.scenario()
        if let log, hasScenarioOptions {
            throw ValidationError("'\(log)' has its own scenario: omit the scenario options.")
        }
        guard scenario.workload.timeLimit != nil else {
            throw ValidationError("an endless run cannot be shrunk: add '--time-limit 20'.")
        }
    }

    /// Turns the argument into an option if it names no log, but is a `BareWord`, such as `heap` or
    /// `mine.py`.
    private mutating func moveBareWordToOptions() throws {
        // As a bare word, `-` would mean a file on standard input. Here it stays the log's path.
        guard let word = log, word != "-" else { return }

        let mayBeLog = LineFile.exists(at: word) && !BareWord.isProtocolFile(word)
        if mayBeLog { return }

        guard let option = BareWord.option(for: word) else { return }
        try options.addBareWord(option, word)
        log = nil
    }

    func run() throws {
        let progress = ProgressLine()
        defer { progress.clear() }

        if let log {
            try shrinkTest(loggedAt: log, showing: progress)
        } else {
            try shrinkSimulation(showing: progress)
        }
    }

    // MARK: Real nodes

    private func shrinkTest(loggedAt path: String, showing progress: ProgressLine) throws {
        let shrinker = try makeShrinker(for: path, showing: progress)
        let minimal = try shrinker.shrink {
            progress.update { "shrinking: \(shrinker.runCount) runs so far" }
        }
        progress.clear()

        // For example, the program cannot be started, or the store cannot be used.
        if let reason = shrinker.reasonForNoRuns { throw InputFailure("\(reason).") }

        if let reason = shrinker.reasonForRealTime {
            StandardError.writeLine("Note: the runs took real time, because \(reason).")
        }

        guard let minimal else {
            if ProgressLine.isInterrupted {
                StandardError.writeLine("gossip-lab: interrupted before a minimal run was found")
                throw ExitCode.interrupted
            }
            // This reads as one sentence: "none of ten new runs failed …".
            try StandardOutput.writeLine(
                Fact("none", "of ten new runs failed in the same way").line)
            throw Self.nothingFails
        }

        try StandardOutput.writeLine(minimal.text)
        try StandardOutput.writeLine(Fact("log", minimal.path ?? "").line)
        if ProgressLine.isInterrupted { throw ExitCode.interrupted }
    }

    /// Throws unless the log has a whole run that has failed.
    private func makeShrinker(for path: String, showing progress: ProgressLine) throws
        -> TestShrinker
    {
        let record = try readRecord(at: path, showing: progress)
        if ProgressLine.isInterrupted { throw ExitCode.interrupted }

        if record.isCutOff { throw TestShrinker.cutOffLog(in: path) }
        if record.isPartial {
            throw InputFailure("the run in '\(path)' was ended early, so it has no verdict.")
        }

        // A defect proves the nodes broken, even in a run that is valid.
        let hasPassed = record.exitStatus == 0 && record.defect == nil
        if hasPassed {
            throw InputFailure("the run in '\(path)' is valid, so there is nothing to shrink.")
        }

        do {
            let found = try TestShrinker(record, running: typedCommand(), storingIn: store)
            guard var shrinker = found else {
                throw InputFailure(
                    "the log in '\(path)' does not name its program: name it with '--bin'.")
            }
            if stress { shrinker.addStress() }
            return shrinker
        } catch let refusal as TestPlan.UnknownProgram {
            throw Self.failure(for: refusal)
        }
    }

    /// Returns the absolute path of `--bin` with its arguments; empty without that option.
    private func typedCommand() throws -> [String] {
        guard let bin else { return [] }
        guard case .executable(let path) = ProgramFile(path: bin) else {
            throw InputFailure("'--bin \(bin)' cannot be run: give the path of an executable file.")
        }
        return [path] + arguments
    }

    /// Returns the error that shows the log's program, and the user's command with that program.
    private static func failure(for refusal: TestPlan.UnknownProgram) -> InputFailure {
        var words = Array(CommandLine.arguments.dropFirst().prefix { $0 != "--" })
        words += ["--bin", refusal.program]
        if !refusal.arguments.isEmpty { words += ["--"] + refusal.arguments }
        return InputFailure(
            """
            \(refusal)
            Name your own program with '--bin' or, if you trust that one, type:
              \(Launcher.lab.command(words))
            """)
    }

    /// Reads the log of a test, whose first line begins with `{"trace":`. `path` is the log or its
    /// folder.
    private func readRecord(at path: String, showing progress: ProgressLine) throws -> TestRecord {
        let logPath = RunStore.logPath(in: path)
        guard LineFile.exists(at: logPath) else {
            throw InputFailure(
                "there is no run in '\(path)': give the folder of one that failed, such as "
                    + "store/latest.")
        }

        var lines = try NumberedLines(path: logPath)
        guard let first = try lines.next() else {
            throw TestShrinker.cutOffLog(in: path, isEmpty: true)
        }
        guard let head = try? JSONValue(parsing: first.bytes[...]), TestRecord.Reader.canRead(head)
        else {
            // The log may have been cut off within its first line, even within `{"trace":`. So
            // `zip` compares only as many bytes as both have.
            let beginsLikeLog = zip(first.bytes, #"{"trace":"#.utf8).allSatisfy { $0 == $1 }
            if beginsLikeLog && first.end == .endOfFile { throw TestShrinker.cutOffLog(in: path) }
            throw InputFailure("'\(path)' is not the log of a run of 'gossip-lab test'.")
        }

        var log = try TestLog(head, followedBy: lines)
        try log.read(showing: progress)
        return log.record
    }

    // MARK: Simulated nodes

    private func shrinkSimulation(showing progress: ProgressLine) throws {
        let scenario = try options.scenario()
        QuickBuild.relaunchOptimized(ifLarge: [scenario], seedCount: Self.typicalRunCount)
        let smallest = scenario.smallestFailing {
            progress.update { "shrinking" }
        }
        progress.clear()

        guard let smallest else {
            if ProgressLine.isInterrupted { throw ExitCode.interrupted }
            try StandardOutput.writeLine(
                Fact("valid", "in all runs: there is nothing to shrink").line)
            throw Self.nothingFails
        }
        try StandardOutput.writeLine(MinimalRun(smallest, command: smallest.command).text)
    }
}
