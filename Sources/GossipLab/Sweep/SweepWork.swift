import Engine
import Files
import Formats

/// The runs that one command is responsible for: a whole sweep or a shard of it.
struct SweepWork {
    /// The plan, with the models that its file was begun with.
    let plan: SweepPlan
    /// The file of `--output`; nil if there is none.
    let file: SweepFile?
    var sweep: Sweep
    /// Returns the job of the run with an index in `sweep`.
    let jobForRun: @Sendable (Int) -> SweepJob
    /// `origins[i]` is the program that has made, or will make, run i of `sweep`.
    private let origins: [Provenance]
    /// True if `report` will give the answer, and some runs were stored with other goals or axes.
    private let hasOtherGoals: Bool
    /// The file that has given the plan its models; nil if those of `--skip` have.
    private let pathWithModels: String?

    /// Opens the files that `command` names, and finds their runs of `plan`. The runs in the files
    /// of `--skip` count as made, and those files are never changed.
    init(_ command: SweepCommand, plan: SweepPlan) throws {
        let use: LineFile.Use = command.listJobs ? .reading : .appending
        let path = command.output.flatMap {
            use == .appending || LineFile.exists(at: $0) ? $0 : nil
        }
        // A pattern for the other files may match the output, too.
        let output = path.map(FileIdentity.init(path:))
        let others = try RunCollection(
            reading: command.skip.filter { FileIdentity(path: $0) != output })
        let begun = plan.withLegacyModels(ofSweepIn: others)
        let file = try path.map { try SweepFile(path: $0, plan: begun, for: use) }
        let plan = file?.plan ?? begun
        pathWithModels = begun.legacyModels.isEmpty ? path : nil

        let indices = plan.indices(in: command.shard)
        let runs = indices.map { plan[$0] }
        let jobs = plan.jobFactory(comparing: command.axes.criteriaText, in: command.shard)
        let named = others.combinations(namedBy: jobs(0).outline)
        let stored = zip(indices, runs).map { index, run -> StoredRun? in
            if let own = file?.storedRuns[index] { return own }
            guard !others.runKeys.isEmpty, let other = others[run.asStored],
                other.origin.engine.hasSameEvents(as: .current)
            else { return nil }
            // A report needs one line of this sweep to know that a combination belongs to it. So if
            // the skipped files have a combination only from another sweep, its first run is made
            // again.
            let isFirst = index < plan.combinations.count
            return isFirst && !named.contains(run.asStored.seeded(0)) ? nil : other
        }
        sweep = Sweep(runs: runs) { stored[$0]?.outcome }
        origins = stored.map { $0?.origin ?? .current }
        let isPart = command.shard != nil || command.listJobs
        let comparisons = stored.lazy.compactMap(\.self).map { $0.criteria ?? SweepCriteriaText() }
        hasOtherGoals = isPart && comparisons.contains { $0 != command.axes.criteriaText }
        jobForRun = { jobs(indices[$0]) }
        self.plan = plan
        self.file = file
    }

    /// Prints the warnings about the files, and about the missing runs.
    func printWarnings() {
        Scenario.printWarnings([file?.notice, remarkOnModels].compactMap(\.self))
        if !sweep.missingRunIndices.isEmpty, let correction {
            Scenario.printWarnings(["\(correction) in the new runs"])
        }
        if hasOtherGoals {
            Scenario.printWarnings([
                "the stored runs keep their own goals and axes: give yours to 'gossip-lab report'"
            ])
        }
        Scenario.warnAboutSettingsAndCost(of: sweep.missingRunIndices.lazy.map { sweep.runs[$0] })
    }

    /// The notice on a stored run that would be different today; nil if there is none.
    private var correction: String? {
        for (origin, run) in zip(origins, sweep.runs) where origin != .current {
            if let notice = origin.release.correctionNotice(for: PlannedRun(run)) { return notice }
        }
        return nil
    }

    /// A warning if a file makes the sweep continue with earlier models.
    private var remarkOnModels: String? {
        guard !plan.legacyModels.isEmpty else { return nil }
        let selections = plan.legacyModels.map(\.optionOrSubject).joined(separator: " and ")
        let mixture = plan.versionWithoutLegacyModels.map {
            "; its runs from \($0) lack that, and only 'report' keeps them apart"
        }
        let subject = pathWithModels.map { "'\($0)' was" } ?? "the files of '--skip' were"
        let advice = pathWithModels == nil ? "leave them out" : "name another file"
        return "\(subject) begun with an earlier model, so the sweep continues with \(selections)"
            + "\(mixture ?? ""); for today's, \(advice)"
    }

    /// Prints a shell command for each missing run.
    func listJobs() throws {
        for index in sweep.missingRunIndices {
            let command = sweep.runs[index].command(extraOptions: ["--format", "ndjson"])
            try StandardOutput.writeRawLine(
                "\(command) --job \(jobForRun(index).argument.shellQuoted)")
        }
    }

    /// The table for the runs.
    var table: RunTable {
        RunTable(
            recordedNames: plan.combinations.flatMap {
                $0.protocolFile?.declarations?.recordNames ?? []
            },
            quantities: sweep.quantities)
    }

    /// Prints the complete runs as CSV.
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
