import Engine

/// A sweep that stored lines have named, and those of its runs that are there.
///
/// Runs are counted by scenario and not by number, because a sweep may have continued the file of a
/// smaller sweep, whose lines have other numbers, or of a version whose lines name no sweep. A run
/// belongs to the sweep if it has one of the sweep's seeds and one of its combinations. A
/// combination is known to belong to the sweep in three cases:
///
/// - A line with that combination names the sweep.
/// - The hash of all stored combinations is the sweep's `id`.
/// - It belongs to a sweep in the same file that has the same options with shorter lists.
struct StoredSweep {
    /// The outline in the last line, which has the latest goals.
    private(set) var outline: SweepOutline
    /// True if an earlier line has other goals or axes.
    private(set) var hasOtherGoals = false
    /// The runs whose lines name the sweep, with the shards that made them.
    private var ownRuns: [RunCollection.RunKey: Shard?] = [:]
    /// The indices of the files with those lines.
    private(set) var scannedFileIndices: Set<Int> = []
    /// The indices of the combinations that are known to belong to the sweep.
    private(set) var combinationIndices: Set<Int> = []
    /// The number of its runs in the collection; 0 before `countRuns`.
    private(set) var storedCount = 0
    /// False if further runs in its files may belong to it, so that fewer may be missing. The
    /// report then says that "up to" so many runs are missing.
    private(set) var isCountExact = true

    init(_ outline: SweepOutline) { self.outline = outline }

    /// Adds a line of the file with the index `source`.
    mutating func add(_ job: SweepJob, for run: RunCollection.RunKey, from source: Int) {
        hasOtherGoals = hasOtherGoals || job.outline.criteria != outline.criteria
        outline = job.outline
        ownRuns.updateValue(job.shard, forKey: run)
        scannedFileIndices.insert(source)
        combinationIndices.insert(run.combinationIndex)
    }

    var missingCount: Int { max(0, outline.runCount - storedCount) }

    /// The shards that lack runs; empty unless they explain all that are missing.
    var incompleteShards: [Shard] {
        let counts = Dictionary(ownRuns.values.map { ($0, 1) }, uniquingKeysWith: +)
        let isAccountedFor = ownRuns.count == storedCount && counts[nil] == nil
        guard isAccountedFor, Set(counts.keys.map { $0?.count }).count == 1,
            case let shard?? = counts.keys.first
        else { return [] }
        return shard.siblings.filter {
            counts[$0] ?? 0 < $0.dealtPositions(among: outline.runCount).count
        }
    }

    private func includes(_ run: RunCollection.RunKey) -> Bool {
        combinationIndices.contains(run.combinationIndex) && outline.seeds.contains(run.seed)
    }

    fileprivate mutating func countRuns(in collection: RunCollection) {
        let ofOwnFiles = Set(
            scannedFileIndices.flatMap { collection.scannedFiles[$0].combinationIndices })
        // The id shows whether the other combinations of its files, or of all files, are its own.
        if combinationIndices.count < outline.combinationCount {
            let candidates = [ofOwnFiles, Set(collection.combinations.indices)]
            let whole = candidates.first { indices in
                indices.count == outline.combinationCount
                    && SweepOutline.id(of: indices.map { collection.combinations[$0] })
                        == outline.id
            }
            combinationIndices = whole ?? withCombinationsOfSmallerSweeps(in: collection)
        }
        storedCount = collection.runKeys.count(where: includes)
        isCountExact =
            combinationIndices.count >= outline.combinationCount
            || ofOwnFiles.isSubset(of: combinationIndices)
    }

    /// Returns the known combinations, and those of the sweeps whose files this sweep has continued
    /// with longer lists. It has written no line for the runs that were there.
    private func withCombinationsOfSmallerSweeps(in collection: RunCollection) -> Set<Int> {
        let smaller = collection.namedSweeps.filter {
            !$0.scannedFileIndices.isDisjoint(with: scannedFileIndices)
                && outline.extends($0.outline)
        }
        let all = combinationIndices.union(smaller.flatMap(\.combinationIndices))
        // If all were its own, the id would have matched.
        let isPlausible =
            all.count < outline.combinationCount
            && all.map { collection.combinations[$0] }.filesWithSeveralVersions.isEmpty
        return isPlausible ? all : combinationIndices
    }

    /// Returns true if the sweep has taken over the runs of `other`, and not made them all again.
    fileprivate func continues(_ other: StoredSweep) -> Bool {
        other.ownRuns.keys.allSatisfy(includes)
            && !other.ownRuns.keys.allSatisfy(ownRuns.keys.contains)
    }
}

extension RunCollection {
    /// Returns the sweeps that the runs belong to, without those that another has continued.
    func sweeps() -> [StoredSweep] {
        var sweeps = namedSweeps
        for index in sweeps.indices { sweeps[index].countRuns(in: self) }

        // If two sweeps could have continued each other, the more complete one stays.
        var kept = Array(sweeps.indices)
        for index in kept.sorted(by: { sweeps[$0].missingCount > sweeps[$1].missingCount })
        where kept.contains(where: { sweeps[$0].continues(sweeps[index]) }) {
            kept.removeAll { $0 == index }
        }
        return kept.map { sweeps[$0] }
    }
}
