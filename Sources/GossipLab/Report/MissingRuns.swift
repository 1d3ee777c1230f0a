import Engine
import Files
import Formats
import Text

/// The notices of a report on runs that its files lack, or may lack.
///
/// The `SweepOutline` in the lines tells how many runs to expect, and which command makes them:
///
///     PARTIAL      600 of 12,000 runs are missing, so the results may change
///     shards       7 of 20 is incomplete: run it again, or use this command
///     to finish    gossip-lab sweep … --output shard-missing.ndjson --skip shard-*.ndjson
///                  then report on shard-missing.ndjson as well
///
/// A report with missing runs begins and ends with `PARTIAL`, but its exit status stays 0. With
/// CSV, the notices go to standard error. Lines of `gossip-lab run`, and lines from before version
/// 0.11.0, have no outline, so nothing is known to be missing among them.
struct MissingRuns {
    private static let maxListedEmptyFiles = 20
    /// The number of characters of a sweep's hash in the name of a file.
    private static let sweepHashLength = 6

    private let files: [RunCollection.ScannedFile]
    private let paths: RunFilePaths
    private let combinations: [Scenario]
    private let indicesWithRemovedModel: Set<Int>
    private let partialSweeps: [StoredSweep]
    /// The outlines of all sweeps, partial or not.
    private let outlines: [SweepOutline]
    /// True if no sweep lacks a run, and no more runs are stored than the sweeps have planned.
    private let isComplete: Bool
    /// True if there is one sweep, and every stored run belongs to it.
    private let hasOneSweep: Bool

    init(in collection: RunCollection, of sweeps: [StoredSweep]) {
        files = collection.scannedFiles
        paths = RunFilePaths(files.map(\.path))
        combinations = collection.combinations
        indicesWithRemovedModel = collection.indicesWithRemovedModel
        partialSweeps = sweeps.filter { $0.missingCount > 0 }
        outlines = sweeps.map(\.outline)

        let storedCount = collection.runKeys.count
        let plannedCount = sweeps.reduce(0) { $0 + $1.outline.runCount }
        // Runs beyond the plans belong to no sweep, so nothing says how many of them to expect.
        let hasUnplannedRuns = storedCount > plannedCount
        isComplete = partialSweeps.isEmpty && !hasUnplannedRuns
        hasOneSweep = sweeps.count == 1 && sweeps[0].storedCount == storedCount
    }

    /// The verdict on all files, such as `up to 39 of 40 runs are missing, so the results may
    /// change`; nil if no run is known to be missing.
    var partialFact: Fact? {
        guard !partialSweeps.isEmpty else { return nil }

        let missingCount = partialSweeps.reduce(0) { $0 + $1.missingCount }
        let plannedCount = partialSweeps.reduce(0) { $0 + $1.outline.runCount }
        let upTo = partialSweeps.allSatisfy(\.isCountExact) ? "" : "up to "
        let subject = "\(upTo)\(missingCount.grouped) of \(plannedCount.groupedWithNoun("run"))"
        let verb = missingCount == 1 ? "is" : "are"
        let fromSweeps = partialSweeps.count > 1 ? " from \(partialSweeps.count) sweeps" : ""
        return Fact(
            "PARTIAL", "\(subject) \(verb) missing\(fromSweeps), so the results may change")
    }

    /// The notice on unreadable lines if they are harmless, because no run is missing; otherwise
    /// nil. If runs may be missing, `lines(columns:)` reports the unreadable lines instead.
    var skippedLinesNotice: String? { isComplete ? skippedLinesText : nil }

    /// Returns the first lines of the report; none if the files are known to be complete. Only
    /// commands are wider than `columns`.
    func lines(columns: Int) -> [String] {
        guard !isComplete else { return [] }

        var facts: [Fact] = []
        if let partialFact { facts.append(partialFact) }
        let pathsWithoutRuns = files.filter(\.combinationIndices.isEmpty).map(\.path)
        if !pathsWithoutRuns.isEmpty {
            let list = pathsWithoutRuns.listed(atMost: Self.maxListedEmptyFiles)
            facts.append(Fact("no runs in", list))
        }
        if let skippedLinesText { facts.append(Fact("caution", skippedLinesText)) }

        var lines = facts.flatMap { $0.lines(columns: columns) }
        for sweep in partialSweeps { lines += advice(for: sweep, columns: columns) }
        return lines
    }

    /// A text such as `line 2 of a.ndjson is not a whole run, and was skipped`.
    private var skippedLinesText: String? {
        guard let file = files.first(where: { $0.skipped.count > 0 }),
            let firstLine = file.skipped.firstInvalidLine
        else { return nil }

        let count = files.reduce(0) { $0 + $1.skipped.count }
        return SkippedLines.notice(count: count, first: firstLine, in: file.path)
    }

    // MARK: Advice

    /// Returns the lines that say how to make the missing runs of `sweep`, by the first rule that
    /// applies:
    ///
    /// 1. The same command has also made another sweep: a caution, and no command.
    /// 2. Today's runs cannot join the stored runs: make the whole sweep again.
    /// 3. The sweep is alone in a single `.ndjson` file, and no shard is known to be incomplete:
    ///    resume that file.
    /// 4. Otherwise, write the missing runs into a further file, and skip the stored runs.
    private func advice(for sweep: StoredSweep, columns: Int) -> [String] {
        let outline = sweep.outline
        let shards = sweep.incompleteShards

        let hasCommandMadeOtherRuns = outlines.contains {
            $0.arguments == outline.arguments && $0.id != outline.id
        }
        if hasCommandMadeOtherRuns {
            let text =
                "the same command has made different runs, so an input file or the program has "
                + "changed: restore it, or leave out the lines with the id \(outline.id)"
            return Fact("caution", text).lines(columns: columns)
        }

        let ownCombinations = sweep.combinationIndices.sorted().map { combinations[$0] }
        let sweepWords = outline.command(for: ownCombinations)
        let hasRemovedModel = !sweep.combinationIndices.isDisjoint(with: indicesWithRemovedModel)
        if hasRemovedModel || !ownCombinations.allSatisfy(outline.canRepeat) {
            let text = "an earlier model made the stored runs, so today's runs cannot join them"
            return Fact("caution", text).lines(columns: columns)
                + [Fact("to run anew", Launcher.lab.command(sweepWords)).line]
        }

        let isOneResumableFile = paths.all.count == 1 && paths.all[0].hasSuffix(".ndjson")
        if hasOneSweep, shards.isEmpty, isOneResumableFile {
            let resumeWords = sweepWords + ["--output", paths.all[0]]
            return [Fact("to finish", Launcher.lab.command(resumeWords)).line]
        }

        let output = outputPath(for: sweep)
        let skipWords = sweepWords + ["--output", output, "--skip"]
        let command = "\(Launcher.lab.command(skipWords)) \(paths.shellArguments)"
        let pipeStep = paths.isPiped ? "pipe the same lines into that command, and " : ""

        var lines: [String] = []
        if !shards.isEmpty {
            lines += Fact("shards", text(ofIncomplete: shards)).lines(columns: columns)
        }
        lines.append(Fact("to finish", command).line)
        lines += Fact("", "\(pipeStep)then report on \(output) as well").lines(columns: columns)
        return lines
    }

    /// Returns the file for the missing runs of `sweep`, such as `shard-missing.ndjson`.
    ///
    /// Two sweeps must not share that file. So the plain name is used only if no other sweep lacks
    /// runs, and the file is new or already has runs of `sweep`. Otherwise, the name also gets a
    /// hash of the sweep.
    private func outputPath(for sweep: StoredSweep) -> String {
        let start = (paths.isPiped ? "" : paths.stem) + "missing"
        let plainPath = "\(start).ndjson"

        if partialSweeps.count == 1 {
            let fileIndex = paths.all.firstIndex(of: plainPath)
            let hasRunsOfSweep = fileIndex.map(sweep.scannedFileIndices.contains) ?? false
            if hasRunsOfSweep || !LineFile.exists(at: plainPath) { return plainPath }
        }

        let hash = sweep.outline.runSetKey.shortHash.prefix(Self.sweepHashLength)
        return "\(start)-\(hash).ndjson"
    }

    /// Returns a text such as `7-8,12 of 20 are incomplete: run them again, or use this command`.
    /// The numbers can be pasted into the option `--array` of the job scheduler Slurm.
    private func text(ofIncomplete shards: [Shard]) -> String {
        let ranges = RangeList(shards.map { UInt64($0.number) })
        let numbers = "\(ranges)".replacing("..", with: "-")
        let totalCount = shards[0].count

        let verb = shards.count == 1 ? "is" : "are"
        let pronoun = shards.count == 1 ? "it" : "them"
        return
            "\(numbers) of \(totalCount) \(verb) incomplete: run \(pronoun) again, or use this command"
    }
}
