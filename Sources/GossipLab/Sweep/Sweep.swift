import ArgumentParser
import Engine
import Files
import Formats
import Search
import Synchronization

/// The runs of a plan, some of which may already be complete.
struct Sweep {
    /// All runs, in execution order.
    let runs: [Scenario]
    /// `outcomes[i]` is the outcome of run i; nil if it is not complete.
    private(set) var outcomes: [RunOutcome?]
    /// The maximum number of runs at a time, which never exceeds the number of cores; nil for one
    /// run per core.
    var workerCount: Int?

    /// Creates a sweep of `runs`. `outcomes` has the results of earlier runs, by index in `runs`.
    init(runs: [Scenario], outcomes: [Int: RunOutcome] = [:], workerCount: Int? = nil) {
        self.runs = runs
        self.outcomes = runs.indices.map { outcomes[$0] }
        self.workerCount = workerCount
    }

    /// The number of complete runs.
    var completedCount: Int { outcomes.count { $0 != nil } }

    /// Executes the missing runs, or stops early when `shouldContinue`, which is called as by
    /// `RunPool`, returns false.
    ///
    /// `keep` is called for each finished run, in order, one call at a time, on any thread. If it
    /// throws, the sweep ends without that run.
    mutating func runMissing(
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool,
        keep: @escaping @Sendable (RunReport) throws -> Void
    ) throws {
        let missing = runs.indices.filter { outcomes[$0] == nil }
        let made = Mutex(outcomes)
        defer { outcomes = made.withLock(\.self) }
        try RunPool(scenarios: missing.map { runs[$0] }, workerCount: workerCount)
            .run(while: shouldContinue) { index, report in
                try keep(report)
                made.withLock { $0[missing[index]] = RunOutcome(report) }
            }
    }

    /// Adds `quantities` to the outcomes of a complete sweep. Returns false if `isWanted` has.
    mutating func measure(_ quantities: [Quantity], while isWanted: @Sendable () -> Bool) -> Bool {
        let known = outcomes.compactMap(\.self)
        guard let all = known.adding(quantities, of: runs, while: isWanted) else { return false }
        outcomes = all
        return true
    }
}

extension SweepCommand {
    /// True if each run is printed instead of the summary.
    private var printsRuns: Bool {
        format.map { $0 != .text } ?? (output == nil && !StandardOutput.isTerminal)
    }

    /// Executes the runs of `plan` that are not in the output file yet, and reports on all runs.
    func sweep(_ plan: SweepPlan) throws {
        if let svg { try SweepReport.checkChart(at: svg) }
        let file = try output.map { try SweepFile(path: $0, plan: plan, for: .appending) }
        let runs = (file?.plan ?? plan).runs
        if let output, let plan = file?.plan { Self.announceModels(of: plan, in: output) }
        if printsRuns { LegacyNotice(on: plan.combinations).announce() }
        var sweep = Sweep(runs: runs, outcomes: file?.outcomes ?? [:], workerCount: parallel)
        Scenario.announceCost(
            of: runs.indices.filter { sweep.outcomes[$0] == nil }.map { runs[$0] })
        if arguments.contains(where: { $0.hasPrefix("--topology") }) {
            Scenario.announceUnusedTopology(in: plan.combinations)
        }
        SweepNames.namePrintedLines(of: plan.combinations)
        let countBefore = sweep.completedCount
        do {
            try makeRuns(of: &sweep, into: file, recorded: plan.recordedMetrics)
            try file?.synchronize()
        } catch let failure as SystemFailure {
            throw InputFailure(
                "'--output \(output ?? "")' cannot be written: \(failure). "
                    + advice(for: failure, after: sweep, in: file))
        }
        Scenario.announceUnusedCommands(
            in: runs.indices.compactMap { file?.outcomes[$0] == nil ? sweep.outcomes[$0] : nil })
        if sweep.completedCount == runs.count { try measureQuantities(in: &sweep) }
        try report(on: sweep, of: file?.plan ?? plan, countBefore: countBefore)
    }

    /// Prints a warning if the file at `path` makes `plan` continue with earlier models.
    private static func announceModels(of plan: SweepPlan, in path: String) {
        guard !plan.models.isEmpty else { return }
        let selections = plan.models.map(\.selection).joined(separator: " and ")
        let mixture = plan.deviatingVersion.map {
            "; its runs from \($0) lack that, and only 'report' keeps them apart"
        }
        Scenario.announce([
            "'\(path)' was begun with an earlier model, so the sweep continues with \(selections)"
                + "\(mixture ?? ""); for today's, name another file"
        ])
    }

    private func makeRuns(of sweep: inout Sweep, into file: SweepFile?, recorded: [Metric]) throws {
        let isCSV = format == .csv
        if isCSV { try StandardOutput.writeData(RunRow.header(with: recorded)) }
        let (count, countBefore, printsRuns) = (sweep.runs.count, sweep.completedCount, printsRuns)
        let line = ProgressLine(isVisible: !(printsRuns && StandardOutput.isTerminal))
        defer { line.clear() }
        try sweep.runMissing { progress in
            line.update { progress().text(count: count, countBefore: countBefore) }
                && file?.isUntouched != false
        } keep: { report in
            if let file {
                try file.append(report)
            } else if isCSV {
                try StandardOutput.writeData(RunRow.text(of: report, with: recorded))
            } else if printsRuns {
                try StandardOutput.writeJSON(RunLine(report).text)
            }
        }
    }

    /// Measures what the goals and the axes need, as far as anything shows them.
    private func measureQuantities(in sweep: inout Sweep) throws {
        let quantities =
            (printsRuns ? [] : goals.quantities) + (printsRuns && svg == nil ? [] : axes.operands)
        let line = ProgressLine()
        defer { line.clear() }
        guard sweep.measure(quantities, while: { line.update { "measuring the metrics" } })
        else {
            StandardError.writeLine("gossip-lab: ended before the metrics were measured")
            throw ExitCode.interrupted
        }
        let known = sweep.outcomes.compactMap(\.self).protocolMetrics
        for metric in quantities.flatMap(\.operands).map(\.metric)
        where metric.unit == .real && !known.contains(metric) {
            StandardError.writeLine(
                "gossip-lab: no run ends with '\(metric.name)'"
                    + metric.name.suggestion(among: known.map(\.name)))
        }
    }

    private func advice(
        for failure: SystemFailure, after sweep: Sweep, in file: SweepFile?
    ) -> String {
        let isContinued = file?.format == .ndjson
        if failure.isInterference {
            return isContinued
                ? "Restore it if you can, and repeat the command, which runs whatever is missing."
                : "Delete what is left of it, and repeat the command."
        }
        return "It has \(sweep.completedCount) of \(sweep.runs.count) runs: make room"
            + (isContinued
                ? " and repeat the command, which resumes from there."
                : ", delete it and repeat the command.")
    }

    /// Prints the summary and draws the chart; throws the exit status unless it is 0.
    private func report(on sweep: Sweep, of plan: SweepPlan, countBefore: Int) throws {
        let (count, completedCount) = (sweep.runs.count, sweep.completedCount)
        let isPartial = completedCount < count
        var report = SweepReport(
            of: zip(sweep.runs, sweep.outcomes).compactMap { run, outcome in
                outcome.map { (run, $0) }
            }
        ).choosingAxes(x: axes.xAxis, y: axes.yAxis)
        report.chosenChallenges = plan.challenges
        report.chosenPresets = plan.presets
        if !printsRuns {
            if completedCount > 0 {
                try StandardOutput.writeLine(
                    report.text(columns: SweepReport.columns, goals: goals))
            }
            if countBefore > 0, let output {
                try StandardOutput.writeLine(
                    "\(countBefore) of \(count) runs were in \(output) before")
            }
            if isPartial {
                let isContinued = output?.hasSuffix(".ndjson") == true
                try StandardOutput.writeLine(
                    "PARTIAL  ended after \(completedCount) of \(count) runs"
                        + (isContinued ? "; repeat the command to resume" : "")
                        + (svg.map { "\n         \($0) is drawn only for a complete sweep" } ?? ""))
            }
        }
        if isPartial { throw ExitCode.interrupted }
        if let svg { try report.drawChart(at: svg) }
    }
}
