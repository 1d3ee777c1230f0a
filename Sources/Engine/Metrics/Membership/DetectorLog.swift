/// The verdicts of a failure detector over a run. Each node has a *member list*, in which it marks
/// other nodes as alive, suspect or dead. If a metric needs the results, `MeteredRun` records
/// samples of all lists.
struct DetectorLog {
    /// The first crash of one node, and its detection.
    private struct Crash {
        /// The time of the first sample in which the node was down.
        let instant: Instant
        /// The milliseconds from then until all live nodes had declared it dead; infinity until
        /// they have.
        var detectionTime = Double.infinity
    }

    /// The time from which the first suspicion and the first death are measured, such as the start
    /// of the run or the first command of a script.
    private let start: Instant
    private(set) var suspects = NodeSet()
    /// The nodes that have been declared dead without having crashed.
    private(set) var falselyDeclaredDead = NodeSet()
    /// The milliseconds from `start` until a node was suspected; infinity until then.
    private(set) var millisecondsToFirstSuspicion = Double.infinity
    /// The milliseconds from `start` until a node was declared dead; infinity until then.
    private(set) var millisecondsToFirstDeath = Double.infinity
    private var crashes: [NodeID: Crash] = [:]

    init(start: Instant) { self.start = start }

    /// The longest time from a crash until all live nodes knew of it, in milliseconds; nil without
    /// a crash.
    var detectionTime: Double? { crashes.values.map(\.detectionTime).max() }

    mutating func record(_ matrix: MembershipMatrix, at now: Instant) {
        // The crashes come first, because they tell a true death from a false one.
        recordCrashes(in: matrix, at: now)
        guard !matrix.isAllAlive else { return }

        let markedByAnyNode = matrix.unionOfRows
        let elapsed = max(.zero, now - start).inMilliseconds
        if !markedByAnyNode.suspects.isEmpty {
            millisecondsToFirstSuspicion = min(millisecondsToFirstSuspicion, elapsed)
        }
        if !markedByAnyNode.dead.isEmpty {
            millisecondsToFirstDeath = min(millisecondsToFirstDeath, elapsed)
        }

        suspects = suspects.union(markedByAnyNode.suspects)
        let deadWithoutCrash = markedByAnyNode.dead.filter { crashes[$0] == nil }
        falselyDeclaredDead = falselyDeclaredDead.union(NodeSet(deadWithoutCrash))
    }

    private mutating func recordCrashes(in matrix: MembershipMatrix, at now: Instant) {
        for index in matrix.rows.indices {
            // A node that is down has no row.
            let isDown = matrix.rows[index] == nil
            guard isDown else { continue }

            let node = NodeID(index)
            var crash = crashes[node] ?? Crash(instant: now)
            let isKnownToAllLiveNodes = matrix.rows.allSatisfy { row in
                guard let listOfLiveNode = row else { return true }
                return listOfLiveNode.dead.contains(node)
            }
            if isKnownToAllLiveNodes {
                crash.detectionTime = min(crash.detectionTime, (now - crash.instant).inMilliseconds)
            }
            crashes[node] = crash
        }
    }
}
