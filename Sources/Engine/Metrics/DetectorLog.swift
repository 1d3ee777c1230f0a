/// The verdicts of a failure detector over a run, from samples of the member lists.
struct DetectorLog {
    /// The time of the first command, from which the first suspicion and death are measured.
    private let start: Instant
    /// The nodes that have been suspected.
    private(set) var suspects = NodeSet()
    /// The nodes that have been declared dead without having crashed.
    private(set) var falseDeaths = NodeSet()
    /// Times in milliseconds; infinity until the event occurs.
    private(set) var firstSuspicion = Double.infinity
    private(set) var firstDeath = Double.infinity
    /// For each crashed node, its crash and the milliseconds until all live nodes held it dead.
    private var crashes: [NodeID: (instant: Instant, detection: Double)] = [:]

    init(start: Instant) { self.start = start }

    /// The longest time from a crash until all live nodes knew of it; nil without a crash.
    var detectionTime: Double? { crashes.values.map(\.detection).max() }

    mutating func record(_ matrix: MembershipMatrix, at now: Instant) {
        for index in matrix.rows.indices where matrix.rows[index] == nil {
            let node = NodeID(index)
            var crash = crashes[node] ?? (now, .infinity)
            if matrix.rows.allSatisfy({ $0?.dead.contains(node) ?? true }) {
                crash.detection = min(crash.detection, (now - crash.instant).inMilliseconds)
            }
            crashes[node] = crash
        }
        guard !matrix.isAllAlive else { return }
        let elapsed = max(.zero, now - start).inMilliseconds
        if !matrix.doubts.suspects.isEmpty { firstSuspicion = min(firstSuspicion, elapsed) }
        if !matrix.doubts.dead.isEmpty { firstDeath = min(firstDeath, elapsed) }
        suspects = suspects.union(matrix.doubts.suspects)
        falseDeaths = falseDeaths.union(NodeSet(matrix.doubts.dead.filter { crashes[$0] == nil }))
    }
}
