import ArgumentParser
import Engine
import Files
import Formats
import Synchronization
import Text

/// The file in which a sweep collects its runs, one per line: the file of `--output`.
///
/// Opening `runs.ndjson` finds the runs that an earlier command has stored there, so that the sweep
/// appends only the missing runs. This object holds an advisory lock on the file for as long as it
/// exists.
final class SweepFile: Sendable {
    enum Format: String, CaseIterable {
        /// Lines of JSON, as `gossip-lab run --format ndjson` prints them. A later sweep can
        /// continue the file.
        case ndjson
        /// A table for spreadsheets, with a header. Sweeps write it, but cannot read it.
        case csv

        /// A stream, such as `/dev/fd/3`, needs no extension, and then gets lines of JSON.
        init(ofFileAt path: String) throws {
            let named = Self.allCases.first { path.hasSuffix(".\($0)") }
            guard let format = named ?? (DirectOutput.isStream(path) ? .ndjson : nil) else {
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
    /// The runs that were in the file when it was opened, by their indices in the plan.
    let storedRuns: [Int: StoredRun]
    /// The warning about lines that were skipped because they are not runs; nil if there are none.
    let notice: String?

    private let lines: Mutex<LineFile>
    private let watch = Mutex(Watch())

    /// Opens the file at `path` and reads its runs of `plan`. If `use` is `appending`, a missing
    /// file is created.
    ///
    /// Throws, and leaves the content unchanged, if the file cannot be opened or read, has runs of
    /// another sweep, has text but no runs, or is a table that is not empty.
    init(path: String, plan: SweepPlan, for use: LineFile.Use) throws {
        format = try Format(ofFileAt: path)
        do {
            var lines = try LineFile(path: path, for: use)
            switch format {
            case .ndjson:
                var matcher = StoredRunMatcher(plan)
                let skipped = try Self.readRuns(in: &lines, into: &matcher)
                storedRuns = matcher.runs
                notice = skipped.firstInvalidLine.map {
                    SkippedLines.notice(count: skipped.count, first: $0, in: path)
                }

                // A sweep that was killed may have written only the start of its next line. That
                // run is made again.
                if use == .appending, let line = skipped.unfinishedLastLine {
                    try lines.remove(unfinished: line)
                }
            case .csv:
                // An existing table is not replaced, because the user may have edited it.
                // `next` skips blank lines, but `lineNumber` counts them.
                let isEmpty = try lines.next() == nil && lines.lineNumber == 0
                guard isEmpty else {
                    throw InputFailure(
                        "'--output \(path)' exists, and a sweep only continues .ndjson files: "
                            + "delete it, or name another file.")
                }
                storedRuns = [:]
                notice = nil
            }
            self.lines = Mutex(lines)
        } catch let line as InvalidLine {
            throw line.failure(in: path, option: "--output ")
        } catch let failure as SystemFailure {
            throw InputFailure("'--output \(path)' cannot be used: \(failure).")
        }
    }

    /// Passes the runs in `lines` to `matcher`. Throws an `InvalidLine` if the sweep cannot
    /// continue the file.
    private static func readRuns(
        in lines: inout LineFile, into matcher: inout StoredRunMatcher
    ) throws -> SkippedLines {
        let scenarios = ScenarioReader(knowing: matcher.plan.combinations)
        let skipped = try lines.readRuns(with: scenarios) { run, number throws(InvalidLine.Flaw) in
            try matcher.add(run, fromLine: number)
        }

        // Other text is tolerated only in a file that also has runs.
        if matcher.runs.isEmpty, let invalidLine = skipped.firstInvalidLine { throw invalidLine }
        return skipped
    }

    /// True unless another program has moved, deleted, replaced or resized the file. Checks at most
    /// once a second. Can be used on any thread.
    ///
    /// `append` also checks, but only when a run has finished. Polling this property lets a sweep,
    /// which may take hours, stop sooner. The sweep does not create the file again, because a
    /// deletion may be deliberate.
    var isUntouched: Bool {
        watch.withLock { watch in
            if watch.failure != nil { return false }

            let now = ContinuousClock.now
            guard now >= watch.nextCheck else { return true }
            watch.nextCheck = now + .seconds(1)

            do throws(SystemFailure) {
                try lines.withLock { lines throws(SystemFailure) in try lines.checkUnmodified() }
                return true
            } catch {
                watch.failure = error
                return false
            }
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
