/// The progress of one value: the number of nodes in each group that hold it.
///
/// The value is *complete* in a group from the first moment at which all live nodes of the group
/// hold it. After that, its holders in the group are no longer counted.
struct GroupSpread: Sendable {
    /// The mark that replaces the count of a group in which the value is complete.
    private static let completeMark: Int32 = -1

    /// The time at which a node accepted the value from a client; nil before.
    var acceptedAt: Instant?
    /// Entry i is the number of holders in group i, or `completeMark`. The array is emptied once
    /// the value is complete in all groups.
    private var holderCounts: [Int32]

    init(groupCount: Int) { holderCounts = Array(repeating: 0, count: groupCount) }

    /// True if the value is complete in all groups.
    var isComplete: Bool { holderCounts.isEmpty }

    private func isComplete(in group: Int) -> Bool {
        isComplete || holderCounts[group] == Self.completeMark
    }

    /// Adds a holder in `group`, which has `liveCount` live nodes. Returns the time since the value
    /// was accepted if all of them now hold it for the first time.
    mutating func learn(in group: Int, of liveCount: Int32, at instant: Instant) -> TimeSpan? {
        guard !isComplete(in: group) else { return nil }
        holderCounts[group] += 1
        return markIfComplete(in: group, of: liveCount, at: instant)
    }

    mutating func forget(in group: Int) {
        guard !isComplete(in: group) else { return }
        holderCounts[group] -= 1
    }

    /// Marks the value as complete in `group` if all its `liveCount` nodes now hold it, and returns
    /// the time since acceptance. Returns nil if it is not complete there, or was so already.
    mutating func markIfComplete(in group: Int, of liveCount: Int32, at instant: Instant)
        -> TimeSpan?
    {
        guard !isComplete, liveCount > 0, holderCounts[group] == liveCount, let acceptedAt
        else { return nil }
        holderCounts[group] = Self.completeMark
        if holderCounts.allSatisfy({ $0 == Self.completeMark }) { holderCounts = [] }
        return instant - acceptedAt
    }
}
