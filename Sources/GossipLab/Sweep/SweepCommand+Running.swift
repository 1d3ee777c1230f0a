import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Search
import Text

/// Making the runs of a sweep, and reporting on them.
extension SweepCommand {
    /// True if each run is printed as soon as it has finished.
    private var printsRuns: Bool {
        // A table has the stored runs, too, so it comes at the end.
        guard output == nil, skip.isEmpty || format != .csv else { return false }
        return format.map { $0 != .text } ?? (shard != nil || !StandardOutput.isTerminal)
    }

    /// True if the output is the summary of the whole sweep.
    private var printsSummary: Bool { !printsRuns && !listJobs && shard == nil && format != .csv }

    /// The maximum number of runs at a time; nil for one per core. Slurm does not always confine a
    /// task to the cores that it has granted.
    private var workerCount: Int? {
        let granted = ["SLURM_CPUS_PER_TASK", "SLURM_CPUS_ON_NODE"].lazy
            .compactMap { Environment.value(of: $0).flatMap { Int($0) } }.first { $0 > 0 }
        return parallel ?? granted
    }

    /// Lists or executes the runs of `plan` that are not stored yet, and reports on all runs.
    func runSweep(_ plan: SweepPlan) throws {
        if let svg { try SweepReport.checkChartIsWritable(at: svg) }
        let comparison = try SweepCriteria(parsing: axes.criteriaText)
        var work = try SweepWork(self, plan: plan)
        work.sweep.quantities = comparison.requiredQuantities
        work.sweep.workerCount = workerCount
        work.printWarnings()
        if !printsSummary, work.plan.legacyModels.isEmpty {
            LegacyNotice(on: plan.combinations).printWarnings()
        }
        if plan.givenSettings.contains("topology") {
            Scenario.warnAboutUnusedTopology(in: plan.combinations)
        }
        if listJobs { return try work.listJobs() }

        let countBefore = work.sweep.completedCount
        CombinationNames.labelProtocolOutput(of: plan.combinations)
        do {
            try makeRuns(of: &work)
        } catch let failure as SystemFailure {
            throw InputFailure(
                "'--output \(output ?? "")' cannot be written: \(failure). "
                    + advice(for: failure, after: work))
        }
        Scenario.warnAboutUnusedCommands(in: work.sweep.newOutcomes)

        if work.sweep.isComplete { try measureQuantities(in: &work.sweep) }
        try report(on: work, by: comparison, countBefore: countBefore)
        if !work.sweep.isComplete { throw ExitCode.interrupted }
    }

    private func makeRuns(of work: inout SweepWork) throws {
        let file = work.file
        let job = work.jobForRun
        let isCSV = file.map { $0.format == .csv } ?? (printsRuns && format == .csv)
        let table = isCSV ? work.table : nil
        let write = { @Sendable (line: String) throws in
            if let file { return try file.append(line) }
            try isCSV ? StandardOutput.writeRawLine(line) : StandardOutput.writeJSON(line)
        }
        if let table { try write(table.header) }

        let count = work.sweep.runs.count
        let countBefore = work.sweep.completedCount
        let keepsRuns = printsRuns || file != nil
        let line = ProgressLine(isVisible: !(printsRuns && StandardOutput.isTerminal))
        defer { line.clear() }
        try work.sweep.runMissing { progress in
            line.update { progress().text(totalCount: count, storedCount: countBefore) }
                && file?.isUntouched != false
        } keep: { index, results in
            guard keepsRuns else { return }
            let (report, outcome) = results
            try write(
                table?.row(of: report.scenario, outcome)
                    ?? job(index).line(of: report, outcome).description)
        }
        try file?.synchronize()
    }

    /// Measures what the goals and the axes need in runs that were stored without it. These runs
    /// are simulated again, but their lines in the file are not rewritten.
    private func measureQuantities(in sweep: inout Sweep) throws {
        guard shard == nil else { return }
        let line = ProgressLine()
        defer { line.clear() }
        guard sweep.measureQuantities(while: { line.update { "measuring the metrics" } }) else {
            StandardError.writeLine("gossip-lab: ended before the metrics were measured")
            throw ExitCode.interrupted
        }
        let known = sweep.outcomes.compactMap(\.self).protocolMetrics
        for metric in sweep.quantities.map(\.metric)
        where metric.unit == .real && !known.contains(metric) {
            StandardError.writeLine(
                "gossip-lab: no run ends with '\(metric.name)'"
                    + metric.name.didYouMeanSuffix(among: known.map(\.name)))
        }
    }

    private func advice(for failure: SystemFailure, after work: SweepWork) -> String {
        let isContinued = work.file?.format == .ndjson
        if failure.isExternalChange {
            return isContinued
                ? "Restore it if you can, and repeat the command, which runs whatever is missing."
                : "Delete what is left of it, and repeat the command."
        }
        return "It has \(work.sweep.completedCount) of \(work.sweep.runs.count) runs: make room"
            + (isContinued
                ? " and repeat the command, which resumes from there."
                : ", delete it and repeat the command.")
    }

    /// Prints the summary or the table, and draws the chart.
    private func report(on work: SweepWork, by comparison: SweepCriteria, countBefore: Int) throws {
        let sweep = work.sweep
        if printsSummary || (svg != nil && sweep.isComplete) {
            var report = sweep.report.choosingAxes(x: comparison.xAxis, y: comparison.yAxis)
            report.chosenChallenges = work.plan.challenges
            report.chosenPresets = work.plan.presets
            if printsSummary, sweep.completedCount > 0 {
                try StandardOutput.writeLine(
                    report.text(columns: SweepReport.outputColumnCount, goals: comparison.goals))
            }
            if let svg, sweep.isComplete { try report.drawChart(at: svg) }
        }
        guard !printsRuns else { return }

        let notes = notes(on: sweep, countBefore: countBefore)
        guard format == .csv else { return try notes.forEach(StandardOutput.writeLine) }
        try work.printTable()
        if !sweep.isComplete { Scenario.printWarnings(notes) }
    }

    /// Returns the lines that say which runs there are.
    private func notes(on sweep: Sweep, countBefore: Int) -> [String] {
        let count = sweep.runs.count
        let completedCount = sweep.completedCount
        var notes: [String] = []
        if let shard, let output, completedCount == count {
            notes.append("shard \(shard) is complete, with \(count.withNoun("run")) in \(output)")
        }
        if countBefore > 0 {
            let place = skip.isEmpty ? output : nil
            notes.append("\(countBefore) of \(count) runs were in \(place ?? "the files") before")
        }
        if completedCount < count {
            let isContinued = output?.hasSuffix(".ndjson") == true
            notes.append(
                "PARTIAL  ended after \(completedCount) of \(count) runs"
                    + (isContinued ? "; repeat the command to resume" : "")
                    + (svg.map { "\n         \($0) is drawn only for a complete sweep" } ?? ""))
        }
        return notes
    }
}
