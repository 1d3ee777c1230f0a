import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// `gossip-lab report`: compares finished runs from files, as a sweep does with its own.
///
/// It never plans a sweep again from the stored options, because that would read the files that
/// they name, and run their code. So a metric that is not in a run's JSON report, such as `detect`,
/// is known only if the sweep had it as a goal or an axis when it made the run.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Compare stored runs, from this machine or from others.",
        discussion: """
            Reads lines of 'gossip-lab sweep --output FILE.ndjson' and 'gossip-lab run --format \
            ndjson', from any number of files and machines, and prints what the sweep would have: \
            a table of means with 95 % confidence intervals, a chart of cost \
            and latency, and the best combinations. The lines of a sweep have its challenge, goals \
            and axes; the options below replace them.

            If a sweep lacks runs, the report begins with PARTIAL, and with the command that makes \
            them. Duplicate runs count once. Torn lines and other text are skipped and counted.

            The folder of a run of 'gossip-lab test', such as store/latest, gives that run's \
            results.

            Exit status: 0 after the report, even if runs are invalid or missing; 2 when an option \
            or a file is wrong; 70 when the program failed.
            """)

    /// An output format of the report.
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case csv
    }

    @Argument(
        help: ArgumentHelp(
            "NDJSON files of runs, or the folder of a test; - is standard input.", valueName: "file"
        ))
    var files: [String]

    @Option(help: ArgumentHelp("Draw the chart into this file.", valueName: "file"))
    var svg: String?

    @Option(help: "The output: the summary, or each run as a row of CSV.")
    var format = Format.text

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
            guard format == .text else {
                throw InputFailure("'--format csv' is for simulated runs: leave it out for a test.")
            }
            return try StandardOutput.writeLine(texts.joined(separator: "\n\n"))
        }
        if let svg { try SweepReport.checkChartIsWritable(at: svg) }
        let collection = try RunCollection(reading: files)
        try checkHasRuns(collection)

        let sweeps = collection.sweeps()
        let missing = MissingRuns(in: collection, of: sweeps)
        let comparison = try comparison(of: sweeps)
        let cautions = try cautions(on: comparison.requiredQuantities, in: collection)
        let head = missing.lines(columns: SweepReport.outputColumnCount) + cautions
        var report = collection.report.choosingAxes(x: comparison.xAxis, y: comparison.yAxis)
        report.isPartial = missing.partialFact != nil

        Scenario.printWarnings([missing.skippedLinesNotice].compactMap(\.self))
        switch format {
        case .text:
            let text = report.text(columns: SweepReport.outputColumnCount, goals: comparison.goals)
            // In a terminal, the first lines have scrolled away by now.
            let tail = notes(on: collection) + [missing.partialFact?.line].compactMap(\.self)
            let lines = (head.isEmpty ? [] : head + [""]) + [text] + tail
            try StandardOutput.writeLine(lines.joined(separator: "\n"))
        case .csv:
            try collection.printCSV(with: comparison.requiredQuantities)
            for line in head + notes(on: collection) { StandardError.writeLine(line) }
        }
        if let svg { try report.drawChart(at: svg) }
    }

    private func checkHasRuns(_ collection: RunCollection) throws {
        guard collection.runKeys.isEmpty else { return }
        for source in collection.scannedFiles {
            if let line = source.skipped.firstInvalidLine { throw line.failure(in: source.path) }
        }
        let names = files.map { "'\($0)'" }.listed(atMost: 20, separator: ", ")
        throw InputFailure(
            "\(names) \(files.count == 1 ? "has no runs: it is" : "have no runs: they are") empty.")
    }

    /// Returns the goals and axes that the user has given, or else those on which `sweeps` agree.
    /// Prints a notice if the lines disagree.
    private func comparison(of sweeps: [StoredSweep]) throws -> SweepCriteria {
        let latest = Set(sweeps.map(\.outline.criteria))
        let common = latest.count == 1 ? latest.first : nil
        if axes.criteriaText.arguments.isEmpty,
            common == nil || sweeps.contains(where: \.hasOtherGoals),
            !sweeps.isEmpty
        {
            Scenario.printWarnings([
                "the runs were stored with different goals or axes, so the report has "
                    + "\(common == nil ? "none" : "those of the last line"): give it yours"
            ])
        }
        do {
            return try SweepCriteria(
                parsing: axes.criteriaText.withDefaults(from: common ?? SweepCriteriaText()))
        } catch {
            throw InputFailure(
                "a goal or an axis of the stored sweep is wrong, so give another: \(error)")
        }
    }

    /// Returns the warnings about quantities that only some runs were measured for. Throws an
    /// `InputFailure` about one that no run has.
    private func cautions(on quantities: [Quantity], in collection: RunCollection) throws
        -> [String]
    {
        let advice =
            "give this axis or goal to 'gossip-lab sweep', which measures it, and with a new "
            + "'--output' also stores it"
        var seen: Set<String> = []
        return try quantities.filter { seen.insert($0.readingKey).inserted }.flatMap { quantity in
            guard collection.outcomes.contains(where: { $0.hasMeasured(quantity) }) else {
                throw InputFailure("no stored run has '\(quantity.text)': \(advice).")
            }
            let count = collection.outcomes.count { !$0.hasMeasured($0.quantityForGoal(quantity)) }
            let subject = count.groupedWithNoun("run was", plural: "runs were")
            let fact = Fact("caution", "\(subject) stored without '\(quantity.text)': \(advice)")
            return count > 0 ? fact.lines(columns: SweepReport.outputColumnCount) : []
        }
    }

    private func notes(on collection: RunCollection) -> [String] {
        let count = collection.duplicateLineCount
        let repetition =
            count == 1
            ? "1 line repeats a run and is not counted"
            : "\(count) lines repeat a run and are not counted"
        return [count > 0 ? repetition : nil, collection.mixedEnginesWarning].compactMap(\.self)
    }
}

extension ReportCommand {
    /// The results of each file as text; nil if the first one is not the log of a test.
    var textsOfTests: [String]? {
        get throws {
            var texts: [String] = []
            let line = ProgressLine()
            defer { line.clear() }
            line.stopCatchingInterrupts()
            for file in files {
                guard var log = try TestLog.opened(at: file) else {
                    if texts.isEmpty { return nil }
                    throw InputFailure("'\(file)' is not the log of a test, as '\(files[0])' is.")
                }
                try log.read(showing: line)
                texts.append(log.record.reportText(logPath: file))
            }
            return texts.isEmpty ? nil : texts
        }
    }
}
