import Engine
import Files
import Formats

/// The runs in any number of files, each counted once.
struct RunCollection {
    /// The identity of a run.
    struct RunKey: Hashable {
        /// The index of the run's scenario among the `combinations`.
        let combinationIndex: Int
        let seed: UInt64
    }

    /// A file that has been read.
    struct ScannedFile {
        let path: String
        /// The indices of the combinations of which it has runs.
        var combinationIndices: Set<Int> = []
        var skipped = SkippedLines()
    }

    /// The scenarios of the runs, with seed 0.
    private(set) var combinations: [Scenario] = []
    /// The runs, in the order of their first lines.
    private(set) var runKeys: [RunKey] = []
    private(set) var scannedFiles: [ScannedFile] = []
    /// The sweeps that lines have named, in the order of their first lines.
    private(set) var namedSweeps: [StoredSweep] = []
    /// The number of lines that repeated the run of an earlier line.
    private(set) var duplicateLineCount = 0

    private var results: [RunKey: StoredRun] = [:]
    private var combinationIndices: [Scenario: Int] = [:]
    private var sweepIndices: [String: Int] = [:]
    /// The presets and the challenges that were named, by the indices of their combinations.
    private var presets: [Int: String] = [:]
    private var challenges: [Int: BroadcastChallenge] = [:]
    private var engines: Set<EngineVersion> = []
    private let scenarios = ScenarioReader()

    /// Reads the files at `paths`; `-` is standard input. It takes no lock, so a file may be read
    /// while its sweep is still running.
    ///
    /// Throws an `InputFailure` if a file cannot be read, or about the first wrong line.
    init(reading paths: [String]) throws {
        for path in paths {
            do {
                try read(fileAt: path)
            } catch let line as InvalidLine {
                throw line.failure(in: path)
            } catch let failure as SystemFailure {
                throw InputFailure("'\(path)' cannot be read: \(failure).")
            }
        }
    }

    private mutating func read(fileAt path: String) throws {
        var lines = try LineFile(path: path, for: .observing)
        scannedFiles.append(ScannedFile(path: path))
        var skipped = try lines.readRuns(with: scenarios) { run, number throws(InvalidLine.Flaw) in
            var stored = StoredRun(run, line: number, of: path)
            stored.add(run.derivedReadings)
            try add(run, as: stored)
        }
        skipped.countUnfinishedLine(number: lines.lineNumber)
        scannedFiles[scannedFiles.count - 1].skipped = skipped
    }

    /// Adds a run of the last of the `sources`.
    private mutating func add(_ run: RunLine, as stored: StoredRun) throws(InvalidLine.Flaw) {
        let key = RunKey(
            combinationIndex: index(of: run.scenario.seeded(0)), seed: run.scenario.seed)
        if try results[key]?.merge(stored, of: run.scenario) == nil {
            results[key] = stored
            runKeys.append(key)
        } else {
            duplicateLineCount += 1
        }
        engines.insert(run.origin.engine)
        scannedFiles[scannedFiles.count - 1].combinationIndices.insert(key.combinationIndex)
        if let challenge = run.challenge { challenges[key.combinationIndex] = challenge }

        guard let job = run.job else { return }
        if let preset = job.preset { presets[key.combinationIndex] = preset }
        let name = job.outline.runSetKey
        let sweep = sweepIndices[name] ?? namedSweeps.count
        if sweep == namedSweeps.count {
            sweepIndices[name] = sweep
            namedSweeps.append(StoredSweep(job.outline))
        }
        namedSweeps[sweep].add(job, for: key, from: scannedFiles.count - 1)
    }

    private mutating func index(of combination: Scenario) -> Int {
        if let index = combinationIndices[combination] { return index }

        // Earlier versions stored the same commands in other words.
        let comparable = combination.withComparableScript
        let index = combinationIndices[comparable] ?? combinations.count
        if index == combinations.count { combinations.append(combination) }
        combinationIndices[combination] = index
        combinationIndices[comparable] = index
        return index
    }

    // MARK: Results

    /// The stored run of `scenario`; nil if there is none.
    subscript(scenario: Scenario) -> StoredRun? {
        combinationIndices[scenario.seeded(0)].flatMap {
            results[RunKey(combinationIndex: $0, seed: scenario.seed)]
        }
    }

    /// Returns the combinations that have a line of the sweep with `outline`.
    func combinations(namedBy outline: SweepOutline) -> Set<Scenario> {
        let indices =
            sweepIndices[outline.runSetKey].map { namedSweeps[$0].combinationIndices } ?? []
        return Set(indices.map { combinations[$0] })
    }

    /// The outcomes of all runs, in no particular order.
    var outcomes: some Sequence<RunOutcome> { results.values.lazy.map(\.outcome) }

    /// The report on all runs, with the presets and the challenges of their sweeps.
    var report: SweepReport {
        var outcomes: [[RunOutcome]] = combinations.map { _ in [] }
        for (key, run) in results { outcomes[key.combinationIndex].append(run.outcome) }
        var report = SweepReport(
            sorting: zip(combinations, outcomes).map(SweepReport.Combination.init))
        for (index, preset) in presets { report.chosenPresets[combinations[index]] = preset }
        for (index, challenge) in challenges {
            report.chosenChallenges[combinations[index]] = challenge
        }
        return report
    }

    /// Prints the runs as CSV, with columns for `quantities`. The runs of a single sweep have its
    /// order.
    func printCSV(with quantities: [Quantity]) throws {
        let names = Array(outcomes).protocolMetrics.filter { $0.unit == .real }.map(\.name)
        let records = names.filter { $0.hasSuffix(".mean") }.map { String($0.prefix { $0 != "." }) }
        let table = RunTable(recordedNames: records, quantities: quantities)

        var rows = runKeys.map { (key: $0, number: results[$0]?.runNumber ?? 0) }
        if Set(namedSweeps.map(\.outline.id)).count == 1 { rows.sort { $0.number < $1.number } }
        try StandardOutput.writeRawLine(table.header)
        for (key, _) in rows {
            guard let run = results[key] else { continue }
            let scenario = combinations[key.combinationIndex].seeded(key.seed)
            try StandardOutput.writeRawLine(table.row(of: scenario, run.outcome, by: run.origin))
        }
    }

    /// A warning if the runs come from engines that produce different events; otherwise nil.
    var mixedEnginesWarning: String? {
        guard let first = engines.first, !engines.allSatisfy(first.hasSameEvents) else {
            return nil
        }
        let numbers = engines.map(\.number).sorted().map(String.init).joined(separator: " and ")
        return "caution: the runs are from engines \(numbers), which may differ in details"
    }
}
