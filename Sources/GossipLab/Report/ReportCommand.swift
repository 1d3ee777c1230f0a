import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// `gossip-lab report`: compares finished runs from files, as a sweep does with its own.
///
/// For a sweep that ran in parts, `gossip-lab report shard-*.ndjson` prints the table, the chart
/// and the best combination. Given the folder of a `gossip-lab test`, it prints the results of that
/// test instead.
///
/// Each line of a file is one run. It also stores the *outline* of its sweep: the options, and the
/// *criteria*, which are the goals and the chart's axes. The user's options replace the criteria.
///
/// The report never plans a sweep again from the stored options, because that would read the files
/// that they name, and run their code. So it can use only the quantities that are stored. A line
/// always has the common ones, but a rare one, such as `detect` (the time to detect a crash), only
/// if the sweep had it as a goal or an axis.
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

    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case csv
    }

    private static let maxListedEmptyFiles = 20

    @Argument(
        help: ArgumentHelp(
            "NDJSON files of runs, or the folder of a test; - is standard input.", valueName: "file"
        ))
    var files: [String]

    @Option(
        help: ArgumentHelp(
            "Draw the chart into this file; - prints only the chart.", valueName: "file"))
    var svg: String?

    @Option(help: "The output: the summary, or each run as a row of CSV.")
    var format = Format.text

    /// The criteria that the user has given: goals as well as axes.
    @OptionGroup var axes: ComparisonOptions

    func validate() throws {
        try checkFilesDiffer(outputs: ["--svg": svg])
        if let svg, DirectOutput.isStandardOutput(svg), format == .csv {
            throw ValidationError(
                "'--format csv' and '--svg \(svg)' both need standard output: name a file for "
                    + "the chart.")
        }

        if let error = files.compactMap(HistoryFolder.missingLogError).first {
            throw ValidationError(error)
        }
        if let table = files.first(where: { $0.hasSuffix(".csv") }) {
            throw ValidationError(
                "'\(table)' is a table, and a report is made of lines of JSON: repeat the sweep "
                    + "with '--output FILE.ndjson'.")
        }
    }

    func run() throws {
        guard let texts = try textsOfTests else {
            try reportOnSimulatedRuns()
            return
        }

        guard format == .text else {
            throw InputFailure("'--format csv' is for simulated runs: leave it out for a test.")
        }
        try StandardOutput.writeLine(texts.joined(separator: "\n\n"))
    }

    // MARK: Tests

    /// The results of each file as text; nil if the first file is not the log of a test.
    /// The first file decides the kind of report, so a later file of another kind is an error.
    var textsOfTests: [String]? {
        get throws {
            let progress = ProgressLine()
            defer { progress.clear() }
            // Reading leaves nothing to finish, so Ctrl-C may end the program at once.
            progress.stopCatchingInterrupts()

            var texts: [String] = []
            for file in files {
                guard var log = try TestLog.opened(at: file) else {
                    if texts.isEmpty { return nil }
                    throw InputFailure("'\(file)' is not the log of a test, as '\(files[0])' is.")
                }
                try log.read(showing: progress)
                texts.append(log.record.reportText(logPath: file))
            }
            return texts.isEmpty ? nil : texts
        }
    }

    // MARK: Simulated runs

    private func reportOnSimulatedRuns() throws {
        let collection = try RunCollection(reading: files)
        if let svg { try SweepReport.checkChartIsWritable(at: svg) }
        try checkHasRuns(collection)

        let sweeps = collection.sweeps()
        let missing = MissingRuns(in: collection, of: sweeps)
        let criteria = try criteria(for: sweeps)
        let cautions = try cautionsOnUnmeasuredRuns(
            in: collection, needing: criteria.requiredQuantities)
        let openingLines = missing.lines(columns: SweepReport.outputColumnCount) + cautions

        var report = collection.report.choosingAxes(x: criteria.xAxis, y: criteria.yAxis)
        // `partialFact` is the line that says how many runs are missing; nil if none is known to
        // be.
        report.isPartial = missing.partialFact != nil

        let notices = [
            missing.skippedLinesNotice,
            collection.removedModelNotice ?? collection.mixedReleasesNotice,
        ]
        Scenario.printWarnings(notices.compactMap(\.self))
        switch format {
        case .text where !svg.namesStandardOutput:
            var lines = openingLines
            if !lines.isEmpty { lines.append("") }
            lines.append(report.text(columns: SweepReport.outputColumnCount, goals: criteria.goals))
            lines += closingNotes(on: collection)
            // Repeat the verdict, because in a terminal the first lines have scrolled away by now.
            if let partial = missing.partialFact { lines.append(partial.line) }
            try StandardOutput.writeLine(lines.joined(separator: "\n"))

        case .text, .csv:
            // Standard output has only the table, or only the chart.
            if format == .csv { try collection.printCSV(with: criteria.requiredQuantities) }
            for line in openingLines + closingNotes(on: collection) {
                StandardError.writeLine(line)
            }
        }

        if let svg { try report.drawChart(at: svg) }
    }

    private func checkHasRuns(_ collection: RunCollection) throws {
        guard collection.runKeys.isEmpty else { return }

        for file in collection.scannedFiles {
            if let line = file.skipped.firstInvalidLine { throw line.failure(in: file.path) }
        }

        let names = files.map { "'\($0)'" }.listed(
            atMost: Self.maxListedEmptyFiles, separator: ", ")
        let complaint =
            files.count == 1 ? "has no runs: it is empty" : "have no runs: they are empty"
        throw InputFailure("\(names) \(complaint).")
    }

    /// Returns the goals and axes that the user has given, completed by those on which `sweeps`
    /// agree. Prints a notice if the user has given none, and the stored lines disagree.
    private func criteria(for sweeps: [StoredSweep]) throws -> SweepCriteria {
        let given = axes.criteriaText

        // A sweep may have been resumed with another goal, so that its lines differ. Its `outline`
        // then has the criteria of the line that was written last.
        let latestCriteria = Set(sweeps.map(\.outline.criteria))
        let agreed = latestCriteria.count == 1 ? latestCriteria.first : nil

        let doSweepsDisagree = latestCriteria.count > 1
        let hasAnySweepChanged = sweeps.contains(where: \.hasChangedCriteria)
        let hasUserGivenNone = given.arguments.isEmpty
        if hasUserGivenNone, doSweepsDisagree || hasAnySweepChanged {
            let used = agreed == nil ? "none" : "those of the last line"
            Scenario.printWarnings([
                "the runs were stored with different goals or axes, so the report has "
                    + "\(used): give it yours"
            ])
        }

        // The given options have been checked already, so only a stored one can be wrong.
        do {
            return try SweepCriteria(
                parsing: given.withDefaults(from: agreed ?? SweepCriteriaText()))
        } catch {
            throw InputFailure(
                "a goal or an axis of the stored sweep is wrong, so give another: \(error)")
        }
    }

    /// Returns a caution for each quantity that only some runs were measured for, such as
    /// `5 runs were stored without 'detect': …`. Throws an `InputFailure` about a quantity that no
    /// run has.
    private func cautionsOnUnmeasuredRuns(
        in collection: RunCollection, needing quantities: [Quantity]
    ) throws -> [String] {
        let advice =
            "give this axis or goal to 'gossip-lab sweep', which measures it, and with a new "
            + "'--output' also stores it"

        var lines: [String] = []
        var seenKeys: Set<String> = []
        for quantity in quantities {
            // A goal and an axis may name the same quantity, which gets only one caution.
            guard seenKeys.insert(quantity.readingKey).inserted else { continue }
            guard collection.outcomes.contains(where: { $0.hasMeasured(quantity) }) else {
                throw InputFailure("no stored run has '\(quantity.text)': \(advice).")
            }

            // If a run has failed its checks, a goal may read a stricter variant of the quantity,
            // such as a latency that is infinite for a value that never reached some node.
            let unmeasuredCount = collection.outcomes.count { outcome in
                let variant = outcome.quantityForGoal(quantity)
                return !outcome.hasMeasured(variant)
            }
            guard unmeasuredCount > 0 else { continue }

            let subject = unmeasuredCount.groupedWithNoun("run was", plural: "runs were")
            let fact = Fact("caution", "\(subject) stored without '\(quantity.text)': \(advice)")
            lines += fact.lines(columns: SweepReport.outputColumnCount)
        }
        return lines
    }

    private func closingNotes(on collection: RunCollection) -> [String] {
        var notes: [String] = []

        let duplicateCount = collection.duplicateLineCount
        if duplicateCount == 1 {
            notes.append("1 line repeats a run and is not counted")
        } else if duplicateCount > 1 {
            notes.append("\(duplicateCount) lines repeat a run and are not counted")
        }
        return notes
    }
}
