import Engine
import Files
import Formats
import Maelstrom
import Search
import Synchronization

/// Verifies a file of JSON reports by running their scenarios again.
///
/// The file has one report per line, as from `gossip-lab run --format ndjson` or `sweep`, or a
/// single indented report, as from `--format json`. The reports are read in batches, so the file
/// may have any length. The scenarios of a batch run in parallel, and are then compared in order.
struct RunFile: ~Copyable {
    private struct Entry {
        let run: RunLine
        /// The scenario of `run`, with the code of its protocol file if it has one.
        let scenario: Scenario
        /// The number of the report's first line.
        let lineNumber: Int
        /// True if the report is indented over several lines.
        let isPretty: Bool
    }

    private struct Batch {
        var entries: [Entry] = []
        /// The error about the report after `entries`; nil if reading did not fail.
        var readFailure: InputFailure?
    }

    /// The number of reports that are read at a time, before their scenarios are run.
    private static let batchLength = 256

    private var lines: NumberedLines
    /// The first line; nil once its report has been read.
    private var firstLine: LineReader.Line?
    private let scenarioReader = ScenarioReader()
    private let protocolFiles: [ProtocolFile]
    /// The origin of the first run whose digest cannot be compared, because its engine computed
    /// digests differently; nil if there is none.
    private(set) var incomparableOrigin: Provenance?

    init(
        _ first: LineReader.Line, followedBy lines: consuming NumberedLines,
        protocolFiles: [ProtocolFile] = []
    ) {
        self.protocolFiles = protocolFiles
        firstLine = first
        self.lines = lines
    }

    /// Runs all scenarios again. Returns the number of reports and the last one, or nil if
    /// `shouldContinue` returns false.
    ///
    /// `shouldContinue` is called on several threads, with the number of finished runs and the
    /// finished share of the unfinished run that is furthest ahead. Throws an error about the first
    /// report that is not exactly as `gossip-lab run` prints it.
    mutating func verify(
        while shouldContinue: @escaping @Sendable (_ runCount: Int, _ share: Double) -> Bool
    ) throws(InputFailure) -> (runCount: Int, last: RunLine)? {
        var runCount = 0
        var lastRun: RunLine?
        while true {
            let batch = readBatch()
            let entries = batch.entries
            guard let newReports = Self.replay(entries, after: runCount, while: shouldContinue)
            else { return nil }

            // A wrong report is named in preference to an unreadable line further down.
            for (entry, newReport) in zip(entries, newReports) {
                let origin = entry.run.origin
                if incomparableOrigin == nil, !origin.engine.hasComparableDigests {
                    incomparableOrigin = origin
                }
                try check(entry, is: newReport)
            }
            if let failure = batch.readFailure { throw failure }

            runCount += entries.count
            lastRun = entries.last?.run ?? lastRun
            let isLastBatch = entries.count < Self.batchLength
            if isLastBatch { break }
        }

        // This cannot fail, because the first line has given either a report or an error.
        guard let lastRun else { return nil }
        return (runCount, lastRun)
    }

    private func check(_ entry: Entry, is newReport: String) throws(InputFailure) {
        let format = entry.isPretty ? "json" : "ndjson"
        let command = entry.run.scenario.command(extraOptions: ["--format", format])
        let cause = entry.run.origin.mismatchCause(in: entry.scenario)
        try lines.check(
            entry.run.text, from: entry.lineNumber, is: newReport, cause: cause?.reason,
            advice: cause?.advice ?? "write the report again with '\(command)'")
    }

    // MARK: Reading

    private mutating func readBatch() -> Batch {
        var batch = Batch()
        do {
            while batch.entries.count < Self.batchLength, let entry = try readEntry() {
                batch.entries.append(entry)
            }
        } catch {
            batch.readFailure = error
        }
        return batch
    }

    /// Reads a report, such as `{"version":"0.14.0","engine":4,"scenario":{…},…}`; nil at the end.
    private mutating func readEntry() throws(InputFailure) -> Entry? {
        let isFirstEntry = firstLine != nil
        guard let line = try readLine() else { return nil }
        let isPretty = line.spansSeveralLines
        // Only the first report of a file can be indented, and its lines come joined into one.
        let lineNumber = isPretty ? 1 : lines.lineNumber

        let run: RunLine
        do {
            run = try RunLine(parsing: line.text, with: scenarioReader)
        } catch {
            try checkIsWhole(line, isFirstEntry: isFirstEntry)
            throw lines.failure("\(error)", line: lineNumber, advice: advice(for: error))
        }

        try lines.checkEstimate(of: run.scenario, line: lineNumber)
        var scenario = try run.scenario.withProtocolCode(from: protocolFiles)

        // By default, a replay stops waiting for a killed node after the last command: the fault
        // counts as permanent. If the stored run kept waiting, as the dashboard does, the replay
        // must keep waiting too.
        if let session = run.session, !session.hasPermanentFaults {
            scenario.script?.faultsPermanentAfter = nil
        }
        return Entry(run: run, scenario: scenario, lineNumber: lineNumber, isPretty: isPretty)
    }

    /// Throws if `line`, which could not be parsed, is only the start of a report.
    private func checkIsWhole(_ line: LineReader.Line, isFirstEntry: Bool) throws(InputFailure) {
        let lacksLineBreak = line.end == .endOfFile
        if lacksLineBreak { throw cutOffFailure }

        // An indented report begins with a line that has only a brace.
        guard line.text == "{" else { return }

        // A brace in line 1 arrives joined with the rest of the file. If it is alone, the file ends
        // after it.
        if isFirstEntry { throw cutOffFailure }

        throw lines.failure(
            "it begins an indented report, which cannot follow another report",
            advice: "move it into a file of its own")
    }

    private var cutOffFailure: InputFailure {
        lines.failure("it is cut off", advice: NumberedLines.wrongFileAdvice)
    }

    private mutating func readLine() throws(InputFailure) -> LineReader.Line? {
        if let line = firstLine.take() { return line }
        return try lines.next()
    }

    private func advice(for failure: RunLine.Failure) -> String {
        switch failure {
        case .partial:
            return "give a file with whole runs"
        case .series(let count):
            let file = lines.path == "-" ? "FILE" : lines.path
            let protocolOption = protocolFiles.first.map { ["--protocol", $0.path] } ?? []
            let options = (["--scenario", file] + protocolOption).shellCommand
            return "repeat them with 'gossip-lab run \(options) --runs \(count) "
                + "--format json', and compare the digests"
        default:
            return NumberedLines.wrongFileAdvice
        }
    }

    // MARK: Running again

    /// Runs the scenarios of `entries`, which follow `countBefore` verified runs. Returns their new
    /// reports, or nil if `shouldContinue` returns false.
    private static func replay(
        _ entries: [Entry], after countBefore: Int,
        while shouldContinue: @escaping @Sendable (_ runCount: Int, _ share: Double) -> Bool
    ) -> [String]? {
        let newReports = Mutex<[String]>([])
        RunPool(scenarios: entries.map(\.scenario)).run { currentProgress in
            let progress = currentProgress()
            let leadingShare = progress.shares.values.max() ?? 0
            return shouldContinue(countBefore + progress.finishedCount, leadingShare)
        } onResults: { index, results in
            // The pool delivers the results in the order of `entries`.
            let text = Self.text(of: results.report, like: entries[index])
            newReports.withLock { $0.append(text) }
        }
        // Reports are missing only if the pool was stopped.
        return newReports.withLock { $0.count < entries.count ? nil : $0 }
    }

    /// Returns `report` as `gossip-lab` prints it, without the last line break, and in the form of
    /// the version that wrote `entry`.
    private static func text(of report: RunReport, like entry: Entry) -> String {
        let stored = entry.run

        var results = RunResults(report)
        results.addDetails(
            of: report.scenario, includesGroups: stored.hasGroups,
            includesMembership: stored.hasMembership)

        let newJSON: JSONValue
        if let job = stored.job, let line = try? job.line(measuring: report, while: { true }) {
            // The report is from a sweep, so it also has the metrics that the sweep asked for.
            newJSON = line
        } else {
            if stored.hasWholeChallenge {
                results.addAnswer(to: stored.challenge, in: report.scenario)
            }
            let session = stored.session?.recorded(by: report)
            newJSON = results.json(in: stored.challenge, as: session)
        }

        let comparable = stored.origin.comparableJSON(from: newJSON, like: stored.text)
        return entry.isPretty ? comparable.prettyDescription : comparable.description
    }
}
