import Engine

/// A sweep as its stored runs describe it, from which a report learns how many runs are missing.
///
/// A sweep runs each *combination* of its options with each seed, and stores a line for each run.
/// The line names the sweep by an `outline`. If that says `--topology grid,heap --runs 20`, and the
/// files have 37 of these runs, then 3 are missing. `RunCollection` calls `add` for each line that
/// names the sweep, and `RunCollection.sweeps()` then counts the runs.
///
/// A sweep may have *continued* a file, and kept the runs that were there. Their lines have the run
/// numbers of a smaller sweep, or come from a version whose lines name no sweep. So runs are
/// counted by scenario and not by number: a run belongs to the sweep if it has one of the sweep's
/// seeds and one of its combinations. A combination is known to belong to it in three cases:
///
/// 1. A line with that combination names the sweep (`add`).
/// 2. The stored combinations are exactly the sweep's. The outline's `id`, a hash of the sweep's
///    combinations, shows that (`matchesID`).
/// 3. It belongs to a smaller sweep in the same file, such as `--topology grid` for the sweep above
///    (`addCombinationsOfSmallerSweeps`).
struct StoredSweep {
    /// The outline in the last line, which has the latest goals.
    private(set) var outline: SweepOutline
    /// True if an earlier line has other goals or axes.
    private(set) var hasChangedCriteria = false
    /// The runs whose lines name the sweep, each with the shard that made it, if any. A *shard* is
    /// a part of a sweep that runs separately, as with `--shard 3/20`.
    private var ownRuns: [RunCollection.RunKey: Shard?] = [:]
    /// The files with those lines, as indices in `RunCollection.scannedFiles`.
    private(set) var scannedFileIndices: Set<Int> = []
    /// The combinations that are known to belong to the sweep, as indices in
    /// `RunCollection.combinations`.
    private(set) var combinationIndices: Set<Int> = []
    /// The number of its runs in the collection; 0 before `countRuns`.
    private(set) var storedCount = 0
    /// False if further runs in its files may belong to it, so that fewer may be missing. The
    /// report then says that "up to" so many runs are missing.
    private(set) var isCountExact = true

    init(_ outline: SweepOutline) { self.outline = outline }

    /// Adds a line that names the sweep.
    mutating func add(_ job: SweepJob, for run: RunCollection.RunKey, from fileIndex: Int) {
        if job.outline.criteria != outline.criteria { hasChangedCriteria = true }
        outline = job.outline
        ownRuns.updateValue(job.shard, forKey: run)
        scannedFileIndices.insert(fileIndex)
        combinationIndices.insert(run.combinationIndex)
    }

    var missingCount: Int { max(0, outline.runCount - storedCount) }

    /// The shards that lack runs; empty unless they explain all that are missing. For that, every
    /// stored run must come from a shard, and all shards from the same split of the sweep.
    var incompleteShards: [Shard] {
        guard ownRuns.count == storedCount else { return [] }

        var storedCounts: [Shard: Int] = [:]
        for shard in ownRuns.values {
            guard let shard else { return [] }
            storedCounts[shard, default: 0] += 1
        }

        guard let anyShard = storedCounts.keys.first else { return [] }
        let isOneSplit = storedCounts.keys.allSatisfy { $0.count == anyShard.count }
        guard isOneSplit else { return [] }

        return anyShard.siblings.filter { shard in
            let expectedCount = shard.dealtPositions(among: outline.runCount).count
            return storedCounts[shard, default: 0] < expectedCount
        }
    }

    // MARK: Counting

    private func includes(_ run: RunCollection.RunKey) -> Bool {
        combinationIndices.contains(run.combinationIndex) && outline.seeds.contains(run.seed)
    }

    private var areAllCombinationsKnown: Bool {
        combinationIndices.count >= outline.combinationCount
    }

    /// Looks for further combinations of the sweep, and sets `storedCount` and `isCountExact`.
    fileprivate mutating func countRuns(in collection: RunCollection) {
        let inOwnFiles = Set(
            scannedFileIndices.flatMap { collection.scannedFiles[$0].combinationIndices })

        if !areAllCombinationsKnown {
            let inAllFiles = Set(collection.combinations.indices)
            if matchesID(inOwnFiles, in: collection) {
                combinationIndices = inOwnFiles
            } else if matchesID(inAllFiles, in: collection) {
                combinationIndices = inAllFiles
            } else {
                addCombinationsOfSmallerSweeps(in: collection)
            }
        }

        storedCount = collection.runKeys.count(where: includes)
        isCountExact = areAllCombinationsKnown || inOwnFiles.isSubset(of: combinationIndices)
    }

    /// Returns true if the combinations at `indices` are exactly those of the sweep, whose `id` is
    /// their hash.
    private func matchesID(_ indices: Set<Int>, in collection: RunCollection) -> Bool {
        guard indices.count == outline.combinationCount else { return false }
        return SweepOutline.id(of: indices.map { collection.combinations[$0] }) == outline.id
    }

    /// Adds the combinations of the sweeps whose files this sweep has continued with longer lists,
    /// such as `--topology grid,heap` after `--topology grid`. It has written no line for the runs
    /// that were there.
    private mutating func addCombinationsOfSmallerSweeps(in collection: RunCollection) {
        let smallerSweeps = collection.namedSweeps.filter { other in
            let sharesFile = !other.scannedFileIndices.isDisjoint(with: scannedFileIndices)
            return sharesFile && outline.extends(other.outline)
        }
        let candidates = combinationIndices.union(smallerSweeps.flatMap(\.combinationIndices))

        // This guess must not complete the set. Only a matching `id` proves that all combinations
        // are known, and it has not matched.
        let wouldSeemComplete = candidates.count >= outline.combinationCount
        if wouldSeemComplete { return }

        // The same options name other combinations once an input file has been edited.
        let scenarios = candidates.map { collection.combinations[$0] }
        guard scenarios.filesWithSeveralVersions.isEmpty else { return }

        combinationIndices = candidates
    }

    /// Returns true if this sweep has taken over the runs of `other`; false for the sweep itself.
    fileprivate func continues(_ other: StoredSweep) -> Bool {
        let otherRuns = other.ownRuns.keys
        guard otherRuns.allSatisfy(includes) else { return false }

        // It must have kept at least one of them, without writing a line of its own for it.
        return otherRuns.contains { !ownRuns.keys.contains($0) }
    }
}

extension RunCollection {
    /// Returns the sweeps that the runs belong to, without those that another has continued.
    func sweeps() -> [StoredSweep] {
        var sweeps = namedSweeps
        for index in sweeps.indices { sweeps[index].countRuns(in: self) }

        // If two sweeps could have continued each other, the more complete one must stay.
        let leastCompleteFirst = sweeps.indices.sorted {
            sweeps[$0].missingCount > sweeps[$1].missingCount
        }
        var keptIndices = Array(sweeps.indices)
        for index in leastCompleteFirst {
            let isContinued = keptIndices.contains { sweeps[$0].continues(sweeps[index]) }
            if isContinued { keptIndices.removeAll { $0 == index } }
        }
        return keptIndices.map { sweeps[$0] }
    }
}
