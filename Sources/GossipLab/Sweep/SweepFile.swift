import ArgumentParser
import Engine
import Files
import Formats
import Synchronization
import Text

/// The file in which a sweep collects its runs, one per line.
///
/// It is locked against other programs as long as this object exists.
final class SweepFile: Sendable {
    /// A file format, named after its extension.
    enum Format: String, CaseIterable {
        /// Lines of JSON, as `gossip-lab run --format ndjson` prints them. A later sweep can
        /// continue the file.
        case ndjson
        /// A table for spreadsheets, with a header. Sweeps write it, but cannot read it.
        case csv

        /// Creates the format that fits the extension of `path`. Throws a `ValidationError` if
        /// there is none.
        init(ofFileAt path: String) throws {
            guard let format = Self.allCases.first(where: { path.hasSuffix(".\($0)") }) else {
                throw ValidationError(
                    "'--output \(path)' must end in .ndjson, for lines of JSON, or .csv, for a "
                        + "table.")
            }
            self = format
        }
    }

    /// The time of the next check for changes by other programs, and the first change found.
    private struct Watch {
        var nextCheck = ContinuousClock.now
        var failure: SystemFailure?
    }

    let format: Format
    /// The sweep that the file belongs to. If an earlier version started the file, the plan has
    /// the models of that version.
    let plan: SweepPlan
    /// The outcomes that were in the file when it was opened, by the index of their runs in the
    /// plan.
    let outcomes: [Int: RunOutcome]

    private let recordedMetrics: [Metric]
    private let lines: Mutex<LineFile>
    private let watch = Mutex(Watch())

    /// Opens the file at `path` and reads its runs of `plan`. If `use` is `appending`, a missing
    /// file is created.
    ///
    /// Throws if the file cannot be used or contains anything else; its content is then unchanged.
    init(path: String, plan: SweepPlan, for use: LineFile.Use) throws {
        format = try Format(ofFileAt: path)
        recordedMetrics = plan.recordedMetrics
        var plan = plan
        do {
            var lines = try LineFile(path: path, for: use)
            switch format {
            case .ndjson:
                outcomes = try Self.outcomes(of: &plan, in: &lines, for: use)
            case .csv:
                guard try lines.next() == nil, lines.number == 0 else {
                    throw InputFailure(
                        "'--output \(path)' exists, and a sweep only continues .ndjson files: "
                            + "delete it, or name another file.")
                }
                try lines.append(RunRow.header(with: plan.recordedMetrics))
                outcomes = [:]
            }
            self.plan = plan
            self.lines = Mutex(lines)
        } catch let line as InvalidLine {
            throw line.failure(in: path, option: "--output ")
        } catch let failure as SystemFailure {
            throw InputFailure("'--output \(path)' cannot be used: \(failure).")
        }
    }

    private static func outcomes(
        of plan: inout SweepPlan, in lines: inout LineFile, for use: LineFile.Use
    ) throws -> [Int: RunOutcome] {
        var combinations = plan.combinationIndices
        let seeds = Dictionary(uniqueKeysWithValues: zip(plan.seeds, 0...))
        var found: [Int: (outcome: RunOutcome, line: Int)] = [:]
        var foreignOrigin: (origin: Origin, line: Int)?
        let unfinished = try lines.readRuns(
            with: ScenarioReader(knowing: plan.combinations)
        ) { run, number throws(InvalidLine.Flaw) in
            let stored = run.scenario.seeded(plan.seeds[0]).asStored
            let release = run.origin.release
            // The runs so far must also belong to the earlier plan.
            if combinations[stored] == nil, let older = plan.continuing(stored, of: release),
                case let kept = plan.renumbering(found, for: older), kept.count == found.count
            {
                plan = older
                found = kept
                combinations = older.combinationIndices
            }
            var combination = combinations[stored]
            if combination == nil {
                let planned = plan.models.counterpart(of: stored, by: release)
                combination = combinations[planned.scenario]
                if planned.isDifferent { plan.deviatingVersion = run.origin.version }
            }

            guard let seed = seeds[run.scenario.seed], let combination
            else { throw .otherSweep(option: plan.unknownOption(of: run.scenario)) }
            let index = seed * plan.combinations.count + combination
            if let other = found[index] { throw .repeated(line: other.line) }
            found[index] = (run.outcome, number)
            if !run.origin.engine.hasSameEvents(as: .current) {
                foreignOrigin = foreignOrigin ?? (run.origin, number)
            }
        }
        let runs = plan.runs
        let next = runs.indices.first { found[$0] == nil }.map { runs[$0] }
        // With nothing to add, the engine does not matter.
        if let foreignOrigin, next != nil {
            throw InvalidLine(number: foreignOrigin.line, flaw: .otherEngine(foreignOrigin.origin))
        }
        if let unfinished {
            // A sweep that was killed may have written only the start of its next line.
            let isStart = { (run: Scenario) in RunLine.isStart(unfinished.text, ofRunOf: run) }
            guard use == .appending, let next,
                isStart(next) || plan.earlierForms(of: next).contains(where: isStart)
            else {
                throw InvalidLine(number: lines.number, flaw: .cutOff)
            }
            try lines.remove(unfinished: unfinished)
        }
        return found.mapValues(\.outcome)
    }

    /// True unless another program has moved, deleted, replaced or changed the file. Checks at most
    /// once a second. Can be used on any thread.
    var isUntouched: Bool {
        watch.withLock { watch in
            let now = ContinuousClock.now
            guard watch.failure == nil, now >= watch.nextCheck else { return watch.failure == nil }
            watch.nextCheck = now + .seconds(1)
            do throws(SystemFailure) {
                try lines.withLock { lines throws(SystemFailure) in try lines.checkUnmodified() }
            } catch {
                watch.failure = error
            }
            return watch.failure == nil
        }
    }

    /// Appends a finished run as a line; if it throws, the file is unchanged.
    func append(_ report: RunReport) throws(SystemFailure) {
        let line =
            format == .ndjson
            ? RunLine(report).text : RunRow.text(of: report, with: recordedMetrics)
        try lines.withLock { lines throws(SystemFailure) in try lines.append(line) }
    }

    /// Flushes the file to disk. Throws if another program has changed the file.
    func synchronize() throws(SystemFailure) {
        if let failure = watch.withLock(\.failure) { throw failure }
        try lines.withLock { lines throws(SystemFailure) in try lines.synchronize() }
    }
}

extension Scenario {
    /// The scenario as it is stored: probe settings are omitted if there are no probes.
    fileprivate var asStored: Scenario {
        var scenario = self
        if !detectsFailures { scenario.membership = MembershipSettings() }
        return scenario
    }
}

extension SweepPlan {
    /// The statistics of the numbers that the code of the protocol files records.
    var recordedMetrics: [Metric] {
        Set(combinations.flatMap { $0.protocolFile?.declarations?.records ?? [] }).sorted().flatMap(
            ProtocolMetric.statistics
        ).map(Metric.of)
    }

    /// The index of each combination, by its stored scenario.
    fileprivate var combinationIndices: [Scenario: Int] {
        Dictionary(zip(combinations.map(\.asStored), 0...)) { first, _ in first }
    }

    /// Returns `results`, whose keys are indices of `runs`, with the indices of another plan.
    fileprivate func renumbering<Result>(_ results: [Int: Result], for other: SweepPlan)
        -> [Int: Result]
    {
        let indices = other.combinationIndices
        return results.reduce(into: [:]) { renumbered, result in
            let (seed, own) = result.key.quotientAndRemainder(dividingBy: combinations.count)
            guard let index = indices[combinations[own].asStored] else { return }
            renumbered[seed * other.combinations.count + index] = result.value
        }
    }

    /// Returns the first option of `scenario` with a value that no run of the plan has, such as
    /// `--topology ring`; nil if only the combination is unknown.
    fileprivate func unknownOption(of scenario: Scenario) -> String? {
        let known = combinations.map { $0.options.map(\.value) }
        for (index, option) in scenario.options.enumerated() {
            let isKnown =
                option.name == "seed"
                ? seeds.contains(scenario.seed)
                : known.contains { $0[index] == option.value }
            if !isKnown, option.value == .absent { return "no --\(option.name)" }
            if !isKnown { return "--\(option.name) \(option.value.text)" }
        }
        guard let file = scenario.protocolFile,
            !combinations.contains(where: { $0.protocolFile?.hash == file.hash })
        else { return nil }
        return "--protocol \(file.path), in another version"
    }
}

/// Runs as rows of a CSV file (RFC 4180, but with plain line feeds); a row is always one line.
enum RunRow {
    /// Returns the names of the columns. `recorded` are the metrics of protocol files.
    static func header(with recorded: [Metric] = []) -> String {
        (columns + withRecorded(Scenario().columns.newest.map(\.name), recorded.map(\.name))).csvRow
    }

    private static let columns: [String] =
        ["version"] + Scenario().columns.first.map(\.name)
        + ["latency-map-text", "digest", "valid"] + Metric.columns.map(\.key) + ["engine"]
        + withRounds(Scenario().columns.later.map(\.name), laterMetrics.map(\.key))
        + Metric.deliveryColumns.map(\.key)

    private static let laterMetrics: [Metric] = [.reachedShare, .rounds]

    /// Inserts the cells for the reach and the rounds after the options of version 0.6.0, so that
    /// later options do not move them.
    private static func withRounds(_ options: [String], _ cells: [String]) -> [String] {
        Array(options.prefix(19)) + cells + Array(options.dropFirst(19))
    }

    /// The number of the newest options that version 0.9.0 had.
    private static let countBeforeRecorded = Scenario().columns.newest.prefix {
        $0.name != "batch-clock"
    }.count

    /// Inserts the cells for recorded metrics after the options of version 0.9.0, for the same
    /// reason.
    private static func withRecorded(_ options: [String], _ cells: [String]) -> [String] {
        var row = options
        row.insert(contentsOf: cells, at: countBeforeRecorded)
        return row
    }

    /// Returns the row of a run. A cell is empty if the option is inactive for the run, or if
    /// there was nothing to measure.
    static func text(of report: RunReport, with recorded: [Metric] = []) -> String {
        let scenario = report.scenario
        let cell = { (metric: Metric) in metric.value(in: report)?.plain ?? "" }
        let options = scenario.columns
        let later = withRounds(options.later.map(\.value.text), laterMetrics.map(cell))
        let cells: [[String]] = [
            [Release.version], options.first.map(\.value.text),
            [scenario.network.latencyMap.map { "\($0)" } ?? ""],
            [report.digest.digestText, report.endsEarly ? "unknown" : "\(report.isValid)"],
            Metric.columns.map(cell),
            ["\(EngineVersion.current.number)"], later, Metric.deliveryColumns.map(cell),
            withRecorded(options.newest.map(\.value.text), recorded.map(cell)),
        ]
        return Array(cells.joined()).csvRow
    }
}
