import Engine
import Files
import Formats
import Maelstrom
import Text

/// The runs in any number of files, each counted once.
///
/// Each line is a `RunLine`, and may name the sweep that made it. A run is identified by its
/// combination and its seed. For example, the lines of `sweep --topology grid,heap --runs 20` give
/// 2 `combinations`, 40 `runKeys` and one of the `namedSweeps`, in however many files they are.
struct RunCollection {
    struct RunKey: Hashable {
        let combinationIndex: Int
        let seed: UInt64
    }

    /// Results of a removed model are never averaged with today's results for the same scenario.
    private struct CombinationKey: Hashable {
        /// The scenario with seed 0.
        let scenario: Scenario
        var hasRemovedModel = false
    }

    struct ScannedFile {
        let path: String
        var combinationIndices: Set<Int> = []
        var skipped = SkippedLines()
    }

    /// The scenarios of the runs, with seed 0.
    private(set) var combinations: [Scenario] = []
    /// The same scenarios as their first lines have them, from which a sweep's `id` was computed.
    private(set) var storedScenarios: [JSONValue] = []
    /// The indices of the combinations whose results come from a model of an earlier version.
    private(set) var indicesWithRemovedModel: Set<Int> = []
    /// The runs, in the order of their first lines.
    private(set) var runKeys: [RunKey] = []
    private(set) var scannedFiles: [ScannedFile] = []
    /// The sweeps that lines have named, in the order of their first lines.
    private(set) var namedSweeps: [StoredSweep] = []
    private(set) var duplicateLineCount = 0

    private var results: [RunKey: StoredRun] = [:]
    private var combinationIndices: [CombinationKey: Int] = [:]
    /// The index in `namedSweeps` for each `runSetKey`.
    private var sweepIndices: [String: Int] = [:]
    /// The names of presets, by the indices of their combinations.
    private var presets: [Int: String] = [:]
    /// The challenges whose limits the runs were judged by, with the same keys.
    private var challenges: [Int: BroadcastChallenge] = [:]
    private var origins: Set<Provenance> = []
    private let scenarioReader = ScenarioReader()

    // MARK: Reading

    /// Reads the files at `paths`; `-` is standard input. It takes no lock, so a file may be read
    /// while its sweep is still running.
    ///
    /// Throws an `InputFailure` if a file cannot be read, or about the first wrong line. Lines
    /// that are merely torn, or have other text, are skipped and counted.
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
        let fileIndex = scannedFiles.count - 1

        var skipped = try lines.readRuns(with: scenarioReader) {
            run, lineNumber throws(InvalidLine.Flaw) in
            var stored = StoredRun(run, line: lineNumber, of: path)
            stored.add(run.derivedReadings)
            try add(run, as: stored, fromFileAt: fileIndex)
        }
        // `readRuns` sets aside a last line that is cut off. Here, it counts as skipped too.
        skipped.countUnfinishedLine(number: lines.lineNumber)
        scannedFiles[fileIndex].skipped = skipped
    }

    /// Throws if an earlier line has other results for the same run.
    private mutating func add(_ run: RunLine, as stored: StoredRun, fromFileAt fileIndex: Int)
        throws(InvalidLine.Flaw)
    {
        let combinationIndex = register(combinationOf: run)
        let key = RunKey(combinationIndex: combinationIndex, seed: run.scenario.seed)
        if results.keys.contains(key) {
            try results[key]?.merge(stored)
            duplicateLineCount += 1
        } else {
            results[key] = stored
            runKeys.append(key)
        }

        origins.insert(run.origin)
        scannedFiles[fileIndex].combinationIndices.insert(combinationIndex)
        if let challenge = run.challenge { challenges[combinationIndex] = challenge }

        guard let job = run.job else { return }
        if let preset = job.preset { presets[combinationIndex] = preset }
        let sweepIndex = register(sweep: job.outline)
        namedSweeps[sweepIndex].add(job, for: key, from: fileIndex)
    }

    /// Returns the index of the run's combination in `combinations`, after adding it if it is new.
    private mutating func register(combinationOf run: RunLine) -> Int {
        let key = CombinationKey(
            scenario: run.scenario.seeded(0), hasRemovedModel: run.hasRemovedModel)
        if let index = combinationIndices[key] { return index }

        // Scripts may say the same in other words.
        let comparableKey = CombinationKey(
            scenario: key.scenario.withComparableScript, hasRemovedModel: key.hasRemovedModel)
        let index = combinationIndices[comparableKey] ?? combinations.count
        if index == combinations.count {
            combinations.append(key.scenario)
            storedScenarios.append(run.storedScenario)
            if key.hasRemovedModel { indicesWithRemovedModel.insert(index) }
        }

        combinationIndices[key] = index
        combinationIndices[comparableKey] = index
        return index
    }

    /// Returns the index of a sweep in `namedSweeps`, after adding it if it is new.
    private mutating func register(sweep outline: SweepOutline) -> Int {
        let key = outline.runSetKey
        if let index = sweepIndices[key] { return index }

        let index = namedSweeps.count
        namedSweeps.append(StoredSweep(outline))
        sweepIndices[key] = index
        return index
    }

    // MARK: Results

    /// The stored run of `scenario` with today's models; nil if there is none.
    subscript(scenario: Scenario) -> StoredRun? {
        let key = CombinationKey(scenario: scenario.seeded(0))
        guard let index = combinationIndices[key] else { return nil }
        return results[RunKey(combinationIndex: index, seed: scenario.seed)]
    }

    /// Returns the combinations that have a line of the sweep with `outline`.
    func combinations(namedBy outline: SweepOutline) -> Set<Scenario> {
        guard let sweepIndex = sweepIndices[outline.runSetKey] else { return [] }
        return Set(namedSweeps[sweepIndex].combinationIndices.map { combinations[$0] })
    }

    /// The outcomes of all runs, in no particular order.
    var outcomes: some Sequence<RunOutcome> { results.values.lazy.map(\.outcome) }

    var report: SweepReport {
        var outcomesByCombination: [[RunOutcome]] = combinations.map { _ in [] }
        for (key, run) in results {
            outcomesByCombination[key.combinationIndex].append(run.outcome)
        }

        var groups = zip(combinations, outcomesByCombination).map(SweepReport.Combination.init)
        for index in indicesWithRemovedModel { groups[index].hasRemovedModel = true }

        var report = SweepReport(sorting: groups)
        for (index, preset) in presets { report.chosenPresets[combinations[index]] = preset }
        for (index, challenge) in challenges {
            report.chosenChallenges[combinations[index]] = challenge
        }
        return report
    }

    /// The notice on results that today's simulation would not give; nil if there are none.
    var removedModelNotice: String? {
        let count = runKeys.count { indicesWithRemovedModel.contains($0.combinationIndex) }
        guard count > 0 else { return nil }
        return "\(count.grouped) of \(runKeys.count.groupedWithNoun("run")) used an earlier model, "
            + "and the simulation was corrected since, so details may differ: "
            + "for today's figures, make the runs again"
    }

    var mixedReleasesNotice: String? { origins.mixedReleasesNotice }

    // MARK: CSV

    func printCSV(with quantities: [Quantity]) throws {
        let table = RunTable(
            for: combinations, recordedNames: recordedNames, quantities: quantities)
        try StandardOutput.writeRawLine(table.header)

        for key in runKeysInRowOrder {
            guard let run = results[key] else { continue }
            let scenario = combinations[key.combinationIndex].seeded(key.seed)
            try StandardOutput.writeRawLine(table.row(of: scenario, run.outcome, by: run.origin))
        }
    }

    /// The names under which protocol files have recorded numbers, such as `delay`.
    private var recordedNames: [String] {
        let metrics = Array(outcomes).protocolMetrics
        // Each name gives metrics with the unit `real`, of which one is the mean: `delay.mean`.
        let means = metrics.filter { $0.unit == .real && $0.name.hasSuffix(".mean") }
        return means.map { mean in String(mean.name.prefix { $0 != "." }) }
    }

    /// The runs in the order of their sweep if there is only one, or else of their first lines.
    private var runKeysInRowOrder: [RunKey] {
        // An `id` is a hash of the combinations, so sweeps that differ only in seeds count as one.
        let sweepIDs = Set(namedSweeps.map(\.outline.id))
        guard sweepIDs.count == 1 else { return runKeys }

        // A run whose line names no sweep has no number, and comes first.
        let numberedRuns = runKeys.map { (key: $0, number: results[$0]?.runNumber ?? 0) }
        return numberedRuns.sorted { $0.number < $1.number }.map(\.key)
    }
}
