/// The verdicts of a failure detector over a run, from samples of the member lists. `MeteredRun`
/// records a sample when the lists have changed, if a metric needs the results.
struct DetectorLog {
    /// The time of the first command, from which the first suspicion and death are measured.
    private let start: Instant
    /// The nodes that have been suspected.
    private(set) var suspects = NodeSet()
    /// The nodes that have been declared dead without having crashed.
    private(set) var falseDeaths = NodeSet()
    /// The milliseconds from `start` until a node was suspected; infinity until then.
    private(set) var firstSuspicion = Double.infinity
    /// The milliseconds from `start` until a node was declared dead; infinity until then.
    private(set) var firstDeath = Double.infinity
    /// For each crashed node, the time of the first sample in which it was down, and the
    /// milliseconds from then until all live nodes had declared it dead; infinity until they have.
    private var crashes: [NodeID: (instant: Instant, detection: Double)] = [:]

    init(start: Instant) { self.start = start }

    /// The longest time from a crash until all live nodes knew of it, in milliseconds; nil without
    /// a crash.
    var detectionTime: Double? { crashes.values.map(\.detection).max() }

    /// Records a sample of the member lists.
    mutating func record(_ matrix: MembershipMatrix, at now: Instant) {
        // The crashes come first, because they tell a true death from a false one.
        recordCrashes(in: matrix, at: now)
        guard !matrix.isAllAlive else { return }

        let elapsed = max(.zero, now - start).inMilliseconds
        if !matrix.doubts.suspects.isEmpty { firstSuspicion = min(firstSuspicion, elapsed) }
        if !matrix.doubts.dead.isEmpty { firstDeath = min(firstDeath, elapsed) }

        suspects = suspects.union(matrix.doubts.suspects)
        falseDeaths = falseDeaths.union(NodeSet(matrix.doubts.dead.filter { crashes[$0] == nil }))
    }

    /// Records the nodes that are down, which have no row, and whether the others know of that.
    private mutating func recordCrashes(in matrix: MembershipMatrix, at now: Instant) {
        for index in matrix.rows.indices where matrix.rows[index] == nil {
            let node = NodeID(index)
            var crash = crashes[node] ?? (instant: now, detection: .infinity)
            let isKnownToAllLiveNodes = matrix.rows.allSatisfy { $0?.dead.contains(node) ?? true }
            if isKnownToAllLiveNodes {
                crash.detection = min(crash.detection, (now - crash.instant).inMilliseconds)
            }
            crashes[node] = crash
        }
    }
}
