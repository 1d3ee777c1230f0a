import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Search
import Text

/// Making the runs of a sweep, and reporting on them.
///
/// Each finished run is appended to the file of `--output`, or is printed at once if `printsRuns`.
/// Unless the runs were printed, a summary or a table may follow at the end, and notes such as
/// `8 of 12 runs were in runs.ndjson before`.
///
/// A run is *stored* if an earlier command has left it in the file of `--output` or in a file of
/// `--skip`.
extension SweepCommand {
    /// Lists or executes the runs of `plan` that are not stored yet, and reports on all runs.
    func runSweep(_ plan: SweepPlan) throws {
        if let svg { try SweepReport.checkChartIsWritable(at: svg) }
        let criteria = try SweepCriteria(parsing: axes.criteriaText)

        var work = try SweepWork(self, plan: plan)
        work.sweep.quantities = criteria.requiredQuantities
        work.sweep.workerCount = parallel
        if !listJobs {
            let runs = work.sweep.runs
            QuickBuild.relaunchOptimized(
                ifLarge: work.sweep.missingRunIndices.lazy.map { runs[$0] })
        }
        work.printWarnings()
        if plan.givenSettings.contains("topology") {
            Scenario.warnAboutUnusedTopology(in: plan.combinations)
        }

        if listJobs {
            try work.listJobs()
            return
        }

        let storedCount = work.sweep.completedCount

        CombinationNames.labelProtocolOutput(of: plan.combinations)
        do {
            try makeRuns(of: &work)
        } catch let failure as SystemFailure {
            let message = "'--output \(output ?? "")' cannot be written: \(failure)."
            let advice = advice(for: failure, after: work)
            throw InputFailure(advice.map { "\(message) \($0)" } ?? message)
        }
        Scenario.warnAboutUnusedCommands(in: work.sweep.newOutcomes)

        let hasWholeSweep = work.sweep.isComplete && shard == nil
        if hasWholeSweep { try measureQuantities(in: &work.sweep) }
        try presentSummaryAndChart(of: work, by: criteria)
        if !printsRuns { try printTableOrNotes(of: work, storedCount: storedCount) }
        if !work.sweep.isComplete { throw ExitCode.interrupted }
    }

    // MARK: Choosing the output

    /// True if each run is printed, as a line of JSON or CSV, as soon as it has finished.
    private var printsRuns: Bool {
        if output != nil || svg.namesStandardOutput { return false }

        // The CSV table must include the runs of `--skip`, so it is printed whole at the end.
        if format == .csv, !skip.isEmpty { return false }

        if let format { return format == .ndjson || format == .csv }

        // Without `--format`, a shard prints its runs, and so does a sweep into a pipe or a file.
        return shard != nil || !StandardOutput.isTerminal
    }

    private var printsSummary: Bool {
        let printsSomethingElse =
            printsRuns || listJobs || format == .csv || svg.namesStandardOutput
        let isWholeSweep = shard == nil
        return isWholeSweep && !printsSomethingElse
    }

    // MARK: Making the runs

    /// Executes the missing runs. Stops early after Ctrl-C, or if another program changes the file.
    private func makeRuns(of work: inout SweepWork) throws {
        let file = work.file
        let writer = try makeWriter(for: work)
        try writer?.writeHeader()

        let totalCount = work.sweep.runs.count
        let storedCount = work.sweep.completedCount
        let printsRunsToTerminal = printsRuns && StandardOutput.isTerminal
        let progressLine = ProgressLine(isVisible: !printsRunsToTerminal)
        defer { progressLine.clear() }

        try work.sweep.runMissing { progress in
            let shouldContinue = progressLine.update {
                progress().text(totalCount: totalCount, storedCount: storedCount)
            }
            return shouldContinue && (file?.isUntouched ?? true)
        } keep: { index, results in
            try writer?.write(results, ofRunAt: index)
        }
        try file?.synchronize()
    }

    /// Returns the writer for the finished runs; nil if they are neither stored nor printed.
    private func makeWriter(for work: SweepWork) throws -> RunWriter? {
        let destination: RunWriter.Destination
        let isCSV: Bool
        if let output {
            destination = try work.file.map { .file($0) } ?? .stream(DirectOutput(path: output))
            isCSV = try SweepFile.Format(ofFileAt: output) == .csv
        } else if printsRuns {
            destination = .standardOutput
            isCSV = format == .csv
        } else {
            return nil
        }
        return RunWriter(
            destination: destination, table: isCSV ? work.table : nil, job: work.jobForRun)
    }

    private func advice(for failure: SystemFailure, after work: SweepWork) -> String? {
        guard let file = work.file else { return nil }
        let canResume = file.format == .ndjson

        if failure.isExternalChange {
            return canResume
                ? "Restore it if you can, and repeat the command, which runs whatever is missing."
                : "Delete what is left of it, and repeat the command."
        }

        guard failure.isLackOfSpace else { return nil }
        let state = "It has \(work.sweep.completedCount) of \(work.sweep.runs.count) runs"
        return canResume
            ? "\(state): make room and repeat the command, which resumes from there."
            : "\(state): make room, delete it and repeat the command."
    }

    // MARK: Reporting

    /// Measures what the goals and the axes need in runs that were stored without it. These runs
    /// are simulated again, but their lines in the file are not rewritten.
    private func measureQuantities(in sweep: inout Sweep) throws {
        let progressLine = ProgressLine()
        defer { progressLine.clear() }

        let isFinished = sweep.measureQuantities { progressLine.update { "measuring the metrics" } }
        guard isFinished else {
            StandardError.writeLine("gossip-lab: ended before the metrics were measured")
            throw ExitCode.interrupted
        }
        try checkMetricsAreRecorded(in: sweep)
    }

    /// Throws if a goal or an axis expects a number from a protocol, but no run has it.
    private func checkMetricsAreRecorded(in sweep: Sweep) throws {
        let recorded = sweep.outcomes.compactMap(\.self).protocolMetrics
        for metric in sweep.quantities.map(\.metric) {
            let isFromProtocol = metric.unit == .real
            guard isFromProtocol, !recorded.contains(metric) else { continue }
            let suggestion = metric.name.didYouMeanSuffix(
                among: recorded.map(\.name), or: ": name a number that the protocol records.")
            throw InputFailure("no run ends with '\(metric.name)'" + suggestion)
        }
    }

    /// A chart needs all runs.
    private func presentSummaryAndChart(of work: SweepWork, by criteria: SweepCriteria) throws {
        let chartPath = work.sweep.isComplete ? svg : nil
        guard printsSummary || chartPath != nil else { return }

        var report = work.sweep.report.choosingAxes(x: criteria.xAxis, y: criteria.yAxis)
        report.chosenChallenges = work.plan.challenges
        report.chosenPresets = work.plan.presets

        if printsSummary, work.sweep.completedCount > 0 {
            try StandardOutput.writeLine(
                report.text(columns: SweepReport.outputColumnCount, goals: criteria.goals))
        }
        if let chartPath { try report.drawChart(at: chartPath) }
    }

    private func printTableOrNotes(of work: SweepWork, storedCount: Int) throws {
        let notes = notes(on: work, storedCount: storedCount)
        if format == .csv {
            try work.printTable()
            if !work.sweep.isComplete { Scenario.printWarnings(notes) }
        } else if svg.namesStandardOutput {
            Scenario.printWarnings(notes)
        } else {
            for note in notes { try StandardOutput.writeLine(note) }
        }
    }

    /// Returns the lines that say which runs exist, such as `PARTIAL  ended after 5 of 12 runs`.
    /// `storedCount` runs were in the files before this command.
    private func notes(on work: SweepWork, storedCount: Int) -> [String] {
        let sweep = work.sweep
        let count = sweep.runs.count
        var notes: [String] = []

        if let shard, let output, sweep.isComplete {
            notes.append("shard \(shard) is complete, with \(count.withNoun("run")) in \(output)")
        }

        if storedCount > 0 {
            // Name the file only if it is the single source of stored runs.
            let onlyFile = skip.isEmpty ? output : nil
            notes.append(
                "\(storedCount) of \(count) runs were in \(onlyFile ?? "the files") before")
        }

        if !sweep.isComplete {
            var note = "PARTIAL  ended after \(sweep.completedCount) of \(count) runs"
            if work.file?.format == .ndjson { note += "; repeat the command to resume" }
            if let svg { note += "\n         \(svg) is drawn only for a complete sweep" }
            notes.append(note)
        }
        return notes
    }
}
