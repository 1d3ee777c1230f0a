import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Search

/// `gossip-lab shrink`: reduces a failed run to a minimal run.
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

            With options of 'gossip-lab run', it does the same with simulated nodes, in seconds: \
            gossip-lab shrink --nemesis partition

            Exit status: 0 with a minimal run, 1 if nothing fails, 2 when the options or the log are \
            wrong, 70 when the program failed, 130 after Ctrl-C.
            """)

    @Argument(help: "The folder or the log of a run that failed.")
    var log: String?

    @Option(
        help: ArgumentHelp("The folder for the runs made while shrinking.", valueName: "folder"))
    var store = "store/shrink"

    @Flag(help: "Run under stress. This is the default if the failed run was stressed.")
    var stress = false

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    mutating func validate() throws {
        if let word = log, !LineFile.exists(at: word) || BareWord.isProtocolFile(word), word != "-",
            let option = BareWord.option(for: word)
        {
            try options.addBareWord(option, word)
            log = nil
        }
        guard log != nil || !options.given.isEmpty else {
            throw ValidationError(
                "name the folder of a run that failed, such as store/latest, or options of a simulated "
                    + "one, such as '--nemesis partition'.")
        }
        guard log != nil || !stress else {
            throw ValidationError(
                "'--stress' is for real nodes: name the folder of a run, such as store/latest.")
        }
        let scenario = try options.scenario()
        if let log, !options.given.isEmpty {
            throw ValidationError("'\(log)' has its own scenario: omit the scenario options.")
        }
        guard scenario.workload.timeLimit != nil else {
            throw ValidationError("an endless run cannot be shrunk: add '--time-limit 20'.")
        }
    }

    func run() throws {
        let line = ProgressLine()
        defer { line.clear() }
        guard let log else { return try shrinkSimulation(line) }
        let shrinking = try shrinking(log, line)
        let minimal = try shrinking.shrink {
            line.update { "shrinking: \(shrinking.runCount) runs so far" }
        }
        line.clear()
        if let obstacle = shrinking.obstacle { throw InputFailure("\(obstacle).") }
        if let reason = shrinking.reasonForRealTime {
            StandardError.writeLine("Note: the runs took real time, because \(reason).")
        }
        if minimal == nil && ProgressLine.isInterrupted {
            StandardError.writeLine("gossip-lab: interrupted before a minimal run was found")
            throw ExitCode.interrupted
        }
        guard let minimal else {
            try StandardOutput.writeLine("none         of ten new runs failed in the same way")
            throw ExitCode.invalidRun
        }
        try StandardOutput.writeLine(minimal.text)
        try StandardOutput.writeLine(Fact("log", minimal.path ?? "").line)
        if ProgressLine.isInterrupted { throw ExitCode.interrupted }
    }

    /// Returns a shrinker for the run logged at `path`.
    private func shrinking(_ path: String, _ line: ProgressLine) throws -> TestShrinker {
        guard LineFile.exists(at: RunStore.logPath(in: path)) else {
            throw InputFailure(
                "there is no run in '\(path)': give the folder of one that failed, such as "
                    + "store/latest.")
        }
        var lines = try NumberedLines(path: RunStore.logPath(in: path))
        guard let first = try lines.next() else {
            throw TestShrinker.cutOffLog(in: path, isEmpty: true)
        }
        guard let json = try? JSONValue(parsing: first.bytes[...]), TestRecord.Reader.canRead(json)
        else {
            let beginsLikeLog = zip(first.bytes, #"{"trace":"#.utf8).allSatisfy { $0 == $1 }
            if beginsLikeLog && first.end == .endOfFile { throw TestShrinker.cutOffLog(in: path) }
            throw InputFailure("'\(path)' is not the log of a run of 'gossip-lab test'.")
        }
        var log = try TestLog(json, followedBy: lines)
        try log.read(showing: line)
        if ProgressLine.isInterrupted { throw ExitCode.interrupted }
        if log.record.isCutOff { throw TestShrinker.cutOffLog(in: path) }
        if log.record.isPartial {
            throw InputFailure("the run in '\(path)' was ended early, so it has no verdict.")
        }
        if log.record.exitStatus == 0 && log.record.defect == nil {
            throw InputFailure("the run in '\(path)' is valid, so there is nothing to shrink.")
        }
        guard var shrinking = TestShrinker(log.record, storingIn: store) else {
            throw InputFailure("the log in '\(path)' does not name its program.")
        }
        if stress { shrinking.addStress() }
        return shrinking
    }

    private func shrinkSimulation(_ line: ProgressLine) throws {
        let smallest = try options.scenario().smallestFailing {
            line.update { "shrinking" }
        }
        line.clear()
        if let smallest {
            return try StandardOutput.writeLine(
                MinimalRun(smallest, command: smallest.command).text)
        }
        if ProgressLine.isInterrupted { throw ExitCode.interrupted }
        try StandardOutput.writeLine("valid        in all runs: there is nothing to shrink")
        throw ExitCode.invalidRun
    }
}
