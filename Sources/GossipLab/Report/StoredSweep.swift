import Engine

/// A sweep as its stored runs describe it, from which a report learns how many runs are missing.
///
/// Each line names its sweep by an `outline`. If that says `--topology grid,heap --runs 20`, and
/// the files have 37 of these runs, then 3 are missing.
///
/// A sweep may have *continued* a file: `--topology grid,heap` finds the runs of an earlier
/// `--topology grid` there, keeps them, and runs only `heap`. The lines for `grid` still name the
/// earlier sweep, or no sweep at all if an old release wrote them. So a run counts for this sweep
/// if it has one of the sweep's seeds and one of its combinations, whatever its line says.
struct StoredSweep {
    /// The outline in the sweep's last line, which has the latest criteria.
    private(set) var outline: SweepOutline
    private(set) var hasChangedCriteria = false
    /// The runs whose lines name the sweep, each with the shard that made it, if any.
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

    mutating func add(_ job: SweepJob, for run: RunCollection.RunKey, from fileIndex: Int) {
        if job.outline.criteria != outline.criteria { hasChangedCriteria = true }
        outline = job.outline
        ownRuns.updateValue(job.shard, forKey: run)
        scannedFileIndices.insert(fileIndex)
        combinationIndices.insert(run.combinationIndex)
    }

    var missingCount: Int { max(0, outline.runCount - storedCount) }

    /// The shards that have stored fewer runs than they were dealt.
    ///
    /// The list is empty if shards cannot account for all missing runs: if some stored run comes
    /// from no shard, or if the sweep was split in two ways, as with the shards `1/2` and `1/3`.
    var incompleteShards: [Shard] {
        let doAllRunsNameSweep = ownRuns.count == storedCount
        guard doAllRunsNameSweep else { return [] }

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
    ///
    /// If `--topology grid,heap` has continued `--topology grid`, `add` has seen only `heap`. The
    /// outline does not list the combinations: it has only their number, and an `id` that is the
    /// hash of them all. So `grid` is found by trying which stored combinations give that hash.
    fileprivate mutating func countRuns(in collection: RunCollection) {
        let inOwnFiles = Set(
            scannedFileIndices.flatMap { collection.scannedFiles[$0].combinationIndices })

        if !areAllCombinationsKnown {
            // Try the hash of the sweep's own files, and then of all files. Neither matches if some
            // combination has not run yet, and then only a guess is left.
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

        // While the sweep has unknown combinations, any other combination in its files may be one.
        isCountExact = areAllCombinationsKnown || inOwnFiles.isSubset(of: combinationIndices)
    }

    private func matchesID(_ indices: Set<Int>, in collection: RunCollection) -> Bool {
        guard indices.count == outline.combinationCount else { return false }

        // Another version may write the same scenario in other words, which gives another `id`.
        let todaysID = SweepOutline.id(of: indices.map { collection.combinations[$0] })
        let storedID = SweepOutline.id(ofScenarios: indices.map { collection.storedScenarios[$0] })
        return [todaysID, storedID].contains(outline.id)
    }

    /// Adds the combinations of each sweep that shares a file with this sweep, and has the same
    /// options with shorter lists, such as `--topology grid` for `--topology grid,heap,line`.
    private mutating func addCombinationsOfSmallerSweeps(in collection: RunCollection) {
        let smallerSweeps = collection.namedSweeps.filter { other in
            let sharesFile = !other.scannedFileIndices.isDisjoint(with: scannedFileIndices)
            return sharesFile && outline.extends(other.outline)
        }
        let candidates = combinationIndices.union(smallerSweeps.flatMap(\.combinationIndices))

        // The guess is only for a sweep that still lacks combinations. That a sweep has them all
        // must be proved by its `id`, and `countRuns` has found no such match.
        let wouldSeemComplete = candidates.count >= outline.combinationCount
        if wouldSeemComplete { return }

        // If an input file such as `p.py` was edited between the sweeps, equal options do not mean
        // equal combinations.
        let scenarios = candidates.map { collection.combinations[$0] }
        guard scenarios.filesWithSeveralVersions.isEmpty else { return }

        combinationIndices = candidates
    }

    /// Returns true if this sweep has continued `other`: all runs of `other` count for this sweep,
    /// and at least one of them was kept instead of being run again.
    fileprivate func continues(_ other: StoredSweep) -> Bool {
        let otherRuns = other.ownRuns.keys
        guard otherRuns.allSatisfy(includes) else { return false }

        // A kept run is one of `other` that has no line naming this sweep. So a sweep never
        // continues itself.
        return otherRuns.contains { !ownRuns.keys.contains($0) }
    }
}

extension RunCollection {
    /// Returns the sweeps that the runs belong to, without any that another sweep has continued.
    func sweeps() -> [StoredSweep] {
        var sweeps = namedSweeps
        for index in sweeps.indices { sweeps[index].countRuns(in: self) }

        // If two sweeps could have continued each other, the more complete sweep must stay. So the
        // least complete sweeps are the first to be considered for removal.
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
