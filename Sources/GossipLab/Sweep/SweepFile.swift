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
    /// The runs that were in the file when it was opened, by their indices in the plan.
    let storedRuns: [Int: StoredRun]
    /// The notice on the lines that are not runs; nil if there are none.
    let notice: String?

    private let lines: Mutex<LineFile>
    private let watch = Mutex(Watch())

    /// Opens the file at `path` and reads its runs of `plan`. If `use` is `appending`, a missing
    /// file is created.
    ///
    /// Throws if the file cannot be used, or has other runs or only other text; its content is then
    /// unchanged.
    init(path: String, plan: SweepPlan, for use: LineFile.Use) throws {
        format = try Format(ofFileAt: path)
        var plan = plan
        do {
            var lines = try LineFile(path: path, for: use)
            switch format {
            case .ndjson:
                let found = try Self.runs(of: &plan, in: &lines)
                storedRuns = found.runs
                notice = found.skipped.firstInvalidLine.map {
                    SkippedLines.notice(count: found.skipped.count, first: $0, in: path)
                }
                // A sweep that was killed may have written only the start of its next line. That
                // run is made again.
                if use == .appending, let line = found.skipped.unfinishedLastLine {
                    try lines.remove(unfinished: line)
                }
            case .csv:
                // An existing table is not replaced, because the user may have edited it.
                guard try lines.next() == nil, lines.lineNumber == 0 else {
                    throw InputFailure(
                        "'--output \(path)' exists, and a sweep only continues .ndjson files: "
                            + "delete it, or name another file.")
                }
                storedRuns = [:]
                notice = nil
            }
            self.plan = plan
            self.lines = Mutex(lines)
        } catch let line as InvalidLine {
            throw line.failure(in: path, option: "--output ")
        } catch let failure as SystemFailure {
            throw InputFailure("'--output \(path)' cannot be used: \(failure).")
        }
    }

    private static func runs(
        of plan: inout SweepPlan, in lines: inout LineFile
    ) throws -> (runs: [Int: StoredRun], skipped: SkippedLines) {
        var combinations = plan.combinationIndices
        let seeds = Dictionary(uniqueKeysWithValues: zip(plan.seeds, 0...))
        var found: [Int: StoredRun] = [:]
        var foreignOrigin: (origin: Provenance, line: Int)?
        let skipped = try lines.readRuns(
            with: ScenarioReader(knowing: plan.combinations)
        ) { run, number throws(InvalidLine.Flaw) in
            let stored = run.scenario.seeded(plan.seeds[0]).asStored
            let release = run.origin.release
            // The runs so far must also belong to the earlier plan.
            if combinations[stored] == nil,
                let older = plan.withLegacyModelsOfRun(stored, writtenBy: release),
                case let kept = plan.renumbering(found, for: older), kept.count == found.count
            {
                plan = older
                found = kept
                combinations = older.combinationIndices
            }
            var combination = combinations[stored]
            if combination == nil {
                let planned = plan.legacyModels.counterpart(of: stored, by: release)
                combination = combinations[planned.scenario]
                plan.hasRunsInLegacyForm = true
                if planned.isDifferent { plan.versionWithoutLegacyModels = run.origin.version }
            }

            guard let seed = seeds[run.scenario.seed], let combination
            else { throw .otherSweep(option: plan.unknownOption(of: run.scenario)) }
            let index = seed * plan.combinations.count + combination
            let new = StoredRun(run, line: number)
            if try found[index]?.merge(new, of: run.scenario) == nil { found[index] = new }
            if !run.origin.engine.hasSameEvents(as: .current) {
                foreignOrigin = foreignOrigin ?? (run.origin, number)
            }
        }
        if found.isEmpty, let first = skipped.firstInvalidLine { throw first }
        // With nothing to add, the engine does not matter.
        if let foreignOrigin, found.count < plan.runCount {
            throw InvalidLine(
                lineNumber: foreignOrigin.line, flaw: .otherEngine(foreignOrigin.origin))
        }
        return (found, skipped)
    }

    /// True unless another program has moved, deleted, replaced or changed the file. Checks at most
    /// once a second. Can be used on any thread.
    ///
    /// `append` also checks before each line. A sweep may take hours, so it stops at once after
    /// such a change. It does not create the file again, because a deletion may be deliberate.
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

    /// Appends `line`; if it throws, the file is unchanged.
    func append(_ line: String) throws(SystemFailure) {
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
    var asStored: Scenario {
        var scenario = self
        if !detectsFailures { scenario.membership = MembershipSettings() }
        return scenario
    }
}

extension SweepPlan {
    /// The index of each combination, by its stored scenario.
    fileprivate var combinationIndices: [Scenario: Int] {
        Dictionary(zip(combinations.map(\.asStored), 0...)) { first, _ in first }
    }

    /// Returns `results`, whose keys are indices of runs, with the indices of another plan.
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
        let known = combinations.map { $0.settingValues.map(\.value) }
        for (index, option) in scenario.settingValues.enumerated() {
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
