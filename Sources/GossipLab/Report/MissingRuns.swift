import Engine
import Files
import Formats
import Text

/// The notices of a report on runs that its files lack, or may lack.
///
/// A report with missing runs begins and ends with `PARTIAL`, but its exit status stays 0. With
/// CSV, the notices go to standard error. Lines of `run`, and lines from before version 0.11.0,
/// name no sweep, so nothing is known to be missing among them.
struct MissingRuns {
    /// The largest number of files that a command names one by one, if a pattern would do.
    private static let maxListedFiles = 4

    private let sources: [RunCollection.ScannedFile]
    private let combinations: [Scenario]
    /// The sweeps that lack runs.
    private let partial: [StoredSweep]
    /// The outlines of all sweeps.
    private let outlines: [SweepOutline]
    /// True if the files are known to have all that was run.
    private let isComplete: Bool
    /// True if one sweep would accept every run.
    private let hasOneSweep: Bool

    /// Creates the notices on `collection`, whose `sweeps` are known.
    init(in collection: RunCollection, of sweeps: [StoredSweep]) {
        sources = collection.scannedFiles
        combinations = collection.combinations
        partial = sweeps.filter { $0.missingCount > 0 }
        outlines = sweeps.map(\.outline)
        let knownCount = sweeps.reduce(0) { $0 + $1.outline.runCount }
        isComplete = partial.isEmpty && knownCount >= collection.runKeys.count
        hasOneSweep = sweeps.count == 1 && sweeps[0].storedCount == collection.runKeys.count
    }

    /// The verdict on all files; nil if no run is known to be missing.
    var partialFact: Fact? {
        guard !partial.isEmpty else { return nil }
        let missingCount = partial.reduce(0) { $0 + $1.missingCount }
        let runCount = partial.reduce(0) { $0 + $1.outline.runCount }
        let limit = partial.allSatisfy(\.isCountExact) ? "" : "up to "
        return Fact(
            "PARTIAL",
            "\(limit)\(missingCount.grouped) of \(runCount.groupedWithNoun("run")) "
                + "\(missingCount == 1 ? "is" : "are") missing"
                + (partial.count > 1 ? " from \(partial.count) sweeps" : "")
                + ", so the results may change")
    }

    /// The notice on skipped lines that have cost no run; nil if there are none.
    var skippedLinesNotice: String? { isComplete ? skippedText : nil }

    /// Returns the first lines of the report; none if nothing is missing. Only commands are wider
    /// than `columns`.
    func lines(columns: Int) -> [String] {
        guard !isComplete else { return [] }
        let empty = sources.filter { $0.combinationIndices.isEmpty }.map(\.path)
        let facts = [
            partialFact, empty.isEmpty ? nil : Fact("no runs in", empty.listed(atMost: 20)),
            skippedText.map { Fact("caution", $0) },
        ]
        return facts.flatMap { $0?.lines(columns: columns) ?? [] }
            + partial.flatMap { advice(for: $0, columns: columns) }
    }

    private var skippedText: String? {
        guard let source = sources.first(where: { $0.skipped.count > 0 }),
            let first = source.skipped.firstInvalidLine
        else { return nil }
        let count = sources.reduce(0) { $0 + $1.skipped.count }
        return SkippedLines.notice(count: count, first: first, in: source.path)
    }

    // MARK: Advice

    /// The paths of the files, in a form that is no option.
    private var paths: [String] {
        sources.map { $0.path.hasPrefix("-") && $0.path != "-" ? "./\($0.path)" : $0.path }
    }

    /// True if some lines cannot be read again.
    private var isPiped: Bool {
        paths.contains {
            $0 == "-" || ["/dev/stdin", "/dev/fd/", "/proc/"].contains(where: $0.hasPrefix)
        }
    }

    /// Returns the file for the missing runs of `sweep`, which has no runs of another sweep.
    private func output(for sweep: StoredSweep) -> String {
        let start = (isPiped ? "" : stem) + "missing"
        let usual = "\(start).ndjson"
        let isOwn = paths.firstIndex(of: usual).map(sweep.scannedFileIndices.contains) == true
        let isFree = partial.count == 1 && (isOwn || !LineFile.exists(at: usual))
        return isFree ? usual : "\(start)-\(sweep.outline.runSetKey.shortHash.prefix(6)).ndjson"
    }

    /// Returns the lines that say how to make the missing runs of `sweep`.
    private func advice(for sweep: StoredSweep, columns: Int) -> [String] {
        let shards = sweep.incompleteShards
        let outline = sweep.outline
        if outlines.contains(where: { $0.arguments == outline.arguments && $0.id != outline.id }) {
            let text =
                "the same command has made different runs, so an input file or the program has "
                + "changed: restore it, or leave out the lines with the id \(outline.id)"
            return Fact("caution", text).lines(columns: columns)
        }

        let start = outline.command(for: sweep.combinationIndices.sorted().map { combinations[$0] })
        if hasOneSweep, shards.isEmpty, paths.count == 1, paths[0].hasSuffix(".ndjson") {
            let command = start + ["--output", paths[0]]
            return [Fact("to finish", command.shellCommand).line]
        }

        let output = output(for: sweep)
        let command =
            (start + ["--output", output, "--skip"]).shellCommand + " "
            + (isPiped ? "-" : pattern ?? paths.shellCommand)
        let next =
            (isPiped ? "pipe the same lines into that command, and " : "")
            + "then report on \(output) as well"
        let facts = shards.isEmpty ? [] : [Fact("shards", text(of: shards, in: sweep))]
        return facts.flatMap { $0.lines(columns: columns) } + [Fact("to finish", command).line]
            + Fact("", next).lines(columns: columns)
    }

    /// Returns the numbers of `shards` as Slurm's `--array` takes them, and what to do.
    private func text(of shards: [Shard], in sweep: StoredSweep) -> String {
        let numbers = "\(RangeList(shards.map { UInt64($0.number) }))".replacing("..", with: "-")
        let (verb, pronoun) = shards.count == 1 ? ("is", "it") : ("are", "them")
        let choice = mayHaveFixedPercentage(sweep) ? "" : "run \(pronoun) again, or "
        return "\(numbers) of \(shards[0].count) \(verb) incomplete: \(choice)use this command"
    }

    /// Returns true if `--do` has a percentage, but the stored runs name their nodes, as up to
    /// version 0.11.0. A shard without stored runs would then begin another sweep.
    private func mayHaveFixedPercentage(_ sweep: StoredSweep) -> Bool {
        sweep.outline.doArguments.contains { $0.contains("%") }
            && sweep.combinationIndices.contains { combinations[$0].script?.dependsOnSeed == false }
    }

    /// The start that all paths share, up to its last `/`, `-` or `_`. A file with this start
    /// probably matches the pattern that the user has typed.
    private var stem: String {
        let common = paths.reduce(paths[0]) { String(zip($0, $1).prefix(while: ==).map(\.0)) }
        return common.lastIndex(where: "/-_".contains).map { String(common[...$0]) } ?? ""
    }

    /// A pattern for the shell that matches exactly the files; nil if there is none, or if they
    /// are few.
    private var pattern: String? {
        guard paths.count > Self.maxListedFiles else { return nil }
        let stem = stem
        let given = Set(paths)
        let folder = stem.lastIndex(of: "/").map { String(stem[...$0]) } ?? ""
        let ending = paths[0].lastIndex(of: ".").map { String(paths[0][$0...]) } ?? ""
        let names = Folder.entries(of: folder.isEmpty ? "." : folder).map(\.name)
        let visible = names.filter { !$0.hasPrefix(".") }.map { folder + $0 }
        let matching = [ending, ""].first { ending in
            Set(visible.filter { $0.hasPrefix(stem) && $0.hasSuffix(ending) }) == given
        }
        return matching.map { [stem, $0].map { $0.isEmpty ? "" : $0.shellQuoted } }?
            .joined(separator: "*")
    }
}
