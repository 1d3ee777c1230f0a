import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom

/// `gossip-lab report`: compares finished runs from files, as a sweep does with its own.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Compare stored runs, from this machine or from others.",
        discussion: """
            Reads lines of 'gossip-lab sweep --output FILE.ndjson' and 'gossip-lab run --format \
            ndjson', from any number of files and machines, and prints what the sweep would have: \
            a table of means with 95 % confidence intervals, a chart of cost \
            and latency, and the best combinations. Duplicate runs count once.

            The folder of a run of 'gossip-lab test', such as store/latest, gives that run's \
            results.

            Exit status: 0 after the report, whether or not the runs are valid; 2 when an option \
            or a file is wrong; 70 when the program failed.
            """)

    @Argument(
        help: ArgumentHelp("NDJSON files of runs; - is standard input.", valueName: "file"))
    var files: [String]

    @Option(help: ArgumentHelp("Draw the chart into this file.", valueName: "file"))
    var svg: String?

    @OptionGroup var axes: ComparisonOptions

    func validate() throws {
        try checkFilesDiffer(outputs: ["--svg": svg], inputs: files)
        if let table = files.first(where: { $0.hasSuffix(".csv") }) {
            throw ValidationError(
                "'\(table)' is a table, and a report is made of lines of JSON: repeat the sweep "
                    + "with '--output FILE.ndjson'.")
        }
    }

    func run() throws {
        if let texts = try textsOfTests {
            return try StandardOutput.writeLine(texts.joined(separator: "\n\n"))
        }
        if let svg { try SweepReport.checkChart(at: svg) }
        var collection = RunCollection()
        for file in files { try collection.read(fileAt: file) }
        if collection.runs.isEmpty {
            let names = files.map { "'\($0)'" }.joined(separator: ", ")
            throw InputFailure(
                "\(names) \(files.count == 1 ? "has no runs: it is" : "have no runs: they are") "
                    + "empty.")
        }
        let runs = collection.runs
        for quantity in axes.operands + axes.goals.quantities.flatMap(\.operands)
        where runs.allSatisfy({ $0.outcome.value(of: quantity) == nil }) {
            throw InputFailure(
                "no stored run has '\(quantity.text)': give this axis or goal to 'gossip-lab sweep', which "
                    + "measures it.")
        }
        let report = SweepReport(of: runs).choosingAxes(x: axes.xAxis, y: axes.yAxis)
        try StandardOutput.writeLine(report.text(columns: SweepReport.columns, goals: axes.goals))
        if collection.repeatedCount > 0 {
            let count = collection.repeatedCount
            try StandardOutput.writeLine(
                count == 1
                    ? "1 line repeats a run and is not counted"
                    : "\(count) lines repeat a run and are not counted")
        }
        if let caution = collection.caution { try StandardOutput.writeLine(caution) }
        if let svg { try report.drawChart(at: svg) }
    }
}

extension ReportCommand {
    /// The results of each file as text; nil if the first one is not the log of a test.
    var textsOfTests: [String]? {
        get throws {
            var texts: [String] = []
            let line = ProgressLine()
            defer { line.clear() }
            line.endsProgramOnInterrupt()
            for file in files {
                guard var log = try TestLog.opened(at: file) else {
                    if texts.isEmpty { return nil }
                    throw InputFailure("'\(file)' is not the log of a test, as '\(files[0])' is.")
                }
                try log.read(showing: line)
                texts.append(log.record.text(log: file))
            }
            return texts.isEmpty ? nil : texts
        }
    }
}

/// The runs in any number of files, each counted once.
struct RunCollection {
    private struct Finding {
        let outcome: RunOutcome
        let engine: EngineVersion
        /// The line with the run.
        let location: String
    }

    private var findings: [Scenario: Finding] = [:]
    /// The engines of the runs.
    private var engines: Set<EngineVersion> = []
    private let scenarios = ScenarioReader()
    /// The number of lines that repeated the run of an earlier line.
    private(set) var repeatedCount = 0

    /// The runs, in no particular order.
    var runs: [(scenario: Scenario, outcome: RunOutcome)] {
        findings.map { ($0.key, $0.value.outcome) }
    }

    /// A warning if the runs come from engines that produce different events; otherwise nil.
    var caution: String? {
        guard let first = engines.first, !engines.allSatisfy(first.hasSameEvents) else {
            return nil
        }
        let numbers = engines.map(\.number).sorted().map(String.init).joined(separator: " and ")
        return "caution: the runs are from engines \(numbers), which may differ in details"
    }

    /// Adds the runs in the file at `path`; `-` is standard input.
    ///
    /// Throws an `InputFailure` if the file cannot be read, or about the first wrong line.
    mutating func read(fileAt path: String) throws {
        do {
            var lines =
                try LineFile(path: path, for: .reading)
            let unfinished = try lines.readRuns(with: scenarios) {
                run, number throws(InvalidLine.Flaw) in
                try add(run, from: "line \(number) of \(path)")
            }
            if unfinished != nil { throw InvalidLine(number: lines.number, flaw: .cutOff) }
        } catch let line as InvalidLine {
            throw line.failure(in: path)
        } catch let failure as SystemFailure {
            throw InputFailure("'\(path)' cannot be read: \(failure).")
        }
    }

    private mutating func add(_ run: RunLine, from location: String) throws(InvalidLine.Flaw) {
        engines.insert(run.origin.engine)
        guard let previous = findings[run.scenario] else {
            findings[run.scenario] = Finding(
                outcome: run.outcome, engine: run.origin.engine, location: location)
            return
        }
        let engine = run.origin.engine
        // Engines may compute digests in different ways.
        let isSame =
            previous.engine.hasSameDigests(as: engine)
            ? previous.outcome.isSame(as: run.outcome)
            : previous.outcome.hasSameMetrics(as: run.outcome)
        guard isSame else {
            throw previous.engine.hasSameEvents(as: engine)
                ? .conflicting(by: previous.location) : .changed(since: previous.location)
        }
        repeatedCount += 1
    }
}
