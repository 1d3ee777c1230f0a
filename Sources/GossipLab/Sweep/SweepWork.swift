import Engine
import Files
import Formats

/// The runs that one command is responsible for: a whole sweep or a shard of it.
///
/// This type joins the `plan` with the runs that are already stored, in `--output` or in the files
/// of `--skip`. With `--shard 3/20`, `sweep` has only that part of the plan's runs. So a run has
/// two indices: its *plan index* in `plan`, and its *sweep index* in `sweep`.
struct SweepWork {
    let plan: SweepPlan
    /// The file of `--output`; nil if there is none, or if it is a stream.
    let file: SweepFile?
    var sweep: Sweep
    /// Returns the job of the run with a sweep index.
    let jobForRun: @Sendable (Int) -> SweepJob
    /// `origins[i]` is the version of the program that has made, or will make, run i of `sweep`.
    private let origins: [Provenance]
    /// True if this command is a shard or lists jobs, and some stored run has other criteria. The
    /// user is then warned, because `gossip-lab report` will take them from the stored runs.
    private let hasOtherCriteria: Bool

    /// Opens the files that `command` names, and finds their runs of `plan`. The runs in the
    /// files of `--skip` count as made, and those files never change.
    init(_ command: SweepCommand, plan: SweepPlan) throws {
        let outputPath = Self.outputPath(of: command)
        let skipped = try Self.readSkipFiles(of: command, except: outputPath)

        let use: LineFile.Use = command.listJobs ? .reading : .appending
        let file = try outputPath.map { try SweepFile(path: $0, plan: plan, for: use) }
        self.file = file
        self.plan = plan

        // 1. Pick this command's runs from the plan.
        let criteria = command.axes.criteriaText
        let planIndices = plan.indices(in: command.shard)
        let jobForPlanIndex = plan.jobFactory(comparing: criteria, in: command.shard)
        jobForRun = { sweepIndex in jobForPlanIndex(planIndices[sweepIndex]) }
        let runs = planIndices.map { plan[$0] }

        // 2. Find the stored results, in the output file or else in the files of `--skip`.
        // Every job has the same outline, so any job can supply it.
        let skippedRuns = SkippedRuns(skipped, outline: jobForPlanIndex(0).outline)
        let storedRuns = zip(planIndices, runs).map { planIndex, run -> StoredRun? in
            if let inOutput = file?.storedRuns[planIndex] { return inOutput }

            // The plan begins with the first run of each combination. `SkippedRuns` has a stricter
            // rule for these runs.
            let hasFirstSeed = planIndex < plan.combinations.count
            return skippedRuns.result(of: run, hasFirstSeed: hasFirstSeed)
        }
        sweep = Sweep(runs: runs) { sweepIndex in storedRuns[sweepIndex]?.outcome }
        origins = storedRuns.map { $0?.origin ?? .current }

        // 3. A shard or a list of jobs gives no answer itself: 'gossip-lab report' does so later.
        let leavesAnswerToReport = command.shard != nil || command.listJobs
        hasOtherCriteria =
            leavesAnswerToReport && Self.hasCriteria(otherThan: criteria, in: storedRuns)
    }

    /// Returns the file of `--output`; nil if there is none, or a stream, which cannot be read.
    /// Also nil if `--list-jobs` finds no such file, because listing must not create the file.
    private static func outputPath(of command: SweepCommand) -> String? {
        guard let path = command.output, !DirectOutput.isStream(path) else { return nil }
        if command.listJobs, !LineFile.exists(at: path) { return nil }
        return path
    }

    /// Reads the files of `--skip`, except for the output file, which `--skip *.ndjson` may match.
    private static func readSkipFiles(
        of command: SweepCommand, except outputPath: String?
    ) throws -> RunCollection {
        let output = outputPath.map(FileIdentity.init(path:))
        let paths = command.skip.filter { FileIdentity(path: $0) != output }
        return try RunCollection(reading: paths)
    }

    private static func hasCriteria(otherThan criteria: SweepCriteriaText, in runs: [StoredRun?])
        -> Bool
    {
        runs.contains { run in
            guard let run else { return false }
            return (run.criteria ?? SweepCriteriaText()) != criteria
        }
    }

    // MARK: Warnings

    func printWarnings() {
        let missingIndices = sweep.missingRunIndices

        var warnings = [file?.notice, origins.mixedReleasesNotice].compactMap(\.self)
        if hasOtherCriteria {
            warnings.append(
                "the stored runs keep their own goals and axes: give yours to 'gossip-lab report'")
        }
        Scenario.printWarnings(warnings)

        Scenario.warnAboutSettingsAndCost(of: missingIndices.lazy.map { sweep.runs[$0] })
    }

    // MARK: Output

    /// Prints a shell command for each missing run: `gossip-lab run --format ndjson … --job id=…`.
    func listJobs() throws {
        for index in sweep.missingRunIndices {
            let command = sweep.runs[index].jobCommand
            try StandardOutput.writeRawLine(
                "\(command) --job \(jobForRun(index).argument.shellQuoted)")
        }
    }

    /// The CSV format for the runs, with columns for the numbers that protocol files record.
    var table: RunTable {
        let recordedNames = plan.combinations.flatMap {
            $0.protocolFile?.declarations?.recordNames ?? []
        }
        return RunTable(
            for: plan.combinations, recordedNames: recordedNames, quantities: sweep.quantities)
    }

    func printTable() throws {
        let table = table
        try StandardOutput.writeRawLine(table.header)
        for (index, outcome) in sweep.outcomes.enumerated() {
            guard let outcome else { continue }
            try StandardOutput.writeRawLine(
                table.row(of: sweep.runs[index], outcome, by: origins[index]))
        }
    }
}

/// The runs in the files of `--skip`, which may come from this sweep or from others.
private struct SkippedRuns {
    private let collection: RunCollection
    /// The combinations for which the files have a run that was made for this sweep, and not for
    /// another. A combination is represented by its scenario with the seed 0.
    private let combinationsOfSweep: Set<Scenario>

    init(_ collection: RunCollection, outline: SweepOutline) {
        self.collection = collection
        combinationsOfSweep = collection.combinations(namedBy: outline)
    }

    /// Returns the stored result of `run`; nil if the sweep must make that run itself.
    func result(of run: Scenario, hasFirstSeed: Bool) -> StoredRun? {
        let hasAnyRuns = !collection.runKeys.isEmpty
        guard hasAnyRuns else { return nil }

        guard let stored = collection[run.asStored] else { return nil }

        // A report needs one line of this sweep to know that a combination belongs to it. So if the
        // files have a combination only from another sweep, its first run is made again.
        if hasFirstSeed, !combinationsOfSweep.contains(run.asStored.seeded(0)) { return nil }
        return stored
    }
}
