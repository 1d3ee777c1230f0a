/// A node's membership list, with its suspicion timers.
///
/// It stores only the entries that differ from an all-alive cluster, so that large clusters fit in
/// memory. For the same reason, the `ProbeOrder` is computed rather than stored. The memory of a
/// cluster becomes quadratic only under mass suspicion.
///
/// Suspicion time-outs use floating point, as memberlist's do. They stay deterministic because they
/// need only basic IEEE 754 operations and `Int.logarithm`, and are rounded to integers.
struct MemberList: Sendable {
    /// The list owner's view of one node.
    struct Entry: Hashable, Sendable {
        var status = MemberStatus.alive
        var incarnation = 1
        /// The time of the latest change of status.
        var since: Instant
        /// False once a dead node has been forgotten.
        var isKnown = true
    }

    /// A suspicion. Unless the node refutes it in time, the node is declared dead.
    private struct Suspicion: Sendable {
        let node: NodeID
        /// The number of suspicions before it.
        let number: Int
        let start: Instant
        let minTimeout: TimeSpan
        let maxTimeout: TimeSpan
        /// The number of confirmations that reduces the time-out to its minimum.
        let requiredConfirmations: Int
        /// The nodes that suspect the node; the first raised the suspicion.
        var sources: [NodeID]
        var deadline: Instant
    }

    /// The effect of an update on the list.
    enum Effect: Hashable, Sendable {
        /// The update was stale.
        case none
        /// The update should be gossiped further. `isNew` is true if it changed the node's status.
        case accepted(isNew: Bool)
    }

    private let settings: MembershipSettings
    private let nodeCount: Int
    /// The entry of every node that has had no update.
    private let defaultEntry: Entry
    /// The nodes that have had an update, sorted by ID.
    private(set) var changed: [(node: NodeID, entry: Entry)] = []
    /// A suspicion for each entry that is `suspect`, sorted by node ID.
    private var suspicions: [Suspicion] = []
    private var suspicionCount = 0
    /// The earliest suspicion deadline. It is cached, because every packet needs it.
    private(set) var nextDeadline = Instant.distantFuture
    /// The number of known nodes, including the owner of the list.
    private(set) var count: Int

    init(nodeCount: Int, settings: MembershipSettings, at now: Instant) {
        (self.settings, self.nodeCount, count) = (settings, nodeCount, nodeCount)
        defaultEntry = Entry(since: now)
    }

    private(set) subscript(node: NodeID) -> Entry {
        get {
            let index = index(of: node)
            return index < changed.count && changed[index].node == node
                ? changed[index].entry : defaultEntry
        }
        set {
            let index = index(of: node)
            if index < changed.count && changed[index].node == node {
                changed[index].entry = newValue
            } else {
                changed.insert((node, newValue), at: index)
            }
        }
    }

    /// Returns the index of `node` in `changed`, or its insertion point, by binary search.
    private func index(of node: NodeID) -> Int {
        // The fuller the array is, the closer the index must be to the node's ID.
        let low = max(0, node.index - (nodeCount - changed.count))
        let high = min(node.index, changed.count)
        return (low..<high).partitioningIndex { changed[$0].node.index >= node.index }
    }

    /// Returns the index of `node` in `suspicions`, or its insertion point, by binary search.
    private func indexOfSuspicion(of node: NodeID) -> Int {
        suspicions.indices.partitioningIndex { suspicions[$0].node.index >= node.index }
    }

    /// The approximate size in memory; a suspicion has an array of sources.
    var estimatedBytes: Int { changed.bufferBytes + suspicions.bufferBytes + 64 * suspicions.count }

    /// Returns the nodes whose suspicion has timed out without a refutation, oldest suspicion
    /// first.
    func overdue(at now: Instant) -> [NodeID] {
        guard nextDeadline <= now else { return [] }
        return suspicions.filter { $0.deadline <= now }.sorted { $0.number < $1.number }.map(\.node)
    }

    /// Postpones all suspicion deadlines by `gap`.
    mutating func postpone(by gap: TimeSpan) {
        for index in suspicions.indices {
            suspicions[index].deadline = suspicions[index].deadline + gap
        }
        findNextDeadline()
    }

    private mutating func findNextDeadline() {
        nextDeadline = suspicions.reduce(.distantFuture) { min($0, $1.deadline) }
    }

    private mutating func endSuspicion(of node: NodeID) {
        guard self[node].status == .suspect else { return }
        let ended = suspicions.remove(at: indexOfSuspicion(of: node))
        if ended.deadline == nextDeadline { findNextDeadline() }
    }

    /// Forgets the nodes that have been dead for longer than `limit`.
    mutating func forget(at now: Instant, after limit: TimeSpan) {
        for index in changed.indices where changed[index].entry.isKnown {
            let entry = changed[index].entry
            guard entry.status == .dead, now - entry.since > limit else { continue }
            changed[index].entry.isKnown = false
            count -= 1
        }
    }

    // MARK: Updates

    /// Applies an update about a node other than the owner of the list.
    mutating func take(_ update: MembershipUpdate, at now: Instant) -> Effect {
        switch update.status {
        case .alive: applyAlive(update, at: now)
        case .suspect: applySuspect(update, at: now)
        case .dead: applyDead(update, at: now)
        }
    }

    private mutating func applyAlive(_ update: MembershipUpdate, at now: Instant) -> Effect {
        if !self[update.node].isKnown {
            self[update.node] = Entry(status: .dead, incarnation: 0, since: now)
            count += 1
        }
        guard update.incarnation > self[update.node].incarnation else { return .none }
        endSuspicion(of: update.node)
        return change(to: update, at: now)
    }

    private mutating func applySuspect(_ update: MembershipUpdate, at now: Instant) -> Effect {
        let entry = self[update.node]
        guard entry.isKnown, update.incarnation >= entry.incarnation else { return .none }
        if entry.status == .dead { return .none }
        let index = indexOfSuspicion(of: update.node)
        if entry.status == .suspect {
            return confirm(index, by: update.source, at: now) ? .accepted(isNew: false) : .none
        }
        let wanted = settings.suspicionMultiplier - 2
        let requiredConfirmations = count - 2 < wanted ? 0 : wanted
        let minTimeout = settings.minSuspicionTimeout(count: count)
        let maxTimeout = minTimeout * Int64(settings.suspicionMaxMultiplier)
        let suspicion = Suspicion(
            node: update.node, number: suspicionCount, start: now, minTimeout: minTimeout,
            maxTimeout: maxTimeout, requiredConfirmations: requiredConfirmations,
            sources: [update.source],
            deadline: now + (requiredConfirmations < 1 ? minTimeout : maxTimeout))
        suspicions.insert(suspicion, at: index)
        suspicionCount += 1
        nextDeadline = min(nextDeadline, suspicion.deadline)
        return change(to: update, at: now)
    }

    /// Adds an independent confirmation, which shortens the time-out logarithmically (Lifeguard).
    /// Returns false if the confirmation is a repeat or is not needed.
    private mutating func confirm(_ index: Int, by source: NodeID, at now: Instant) -> Bool {
        let count = suspicions[index].sources.count
        guard count <= suspicions[index].requiredConfirmations,
            !suspicions[index].sources.contains(source)
        else { return false }
        let suspicion = suspicions[index]
        suspicions[index].sources.append(source)
        let share = (count + 1).logarithm / (suspicion.requiredConfirmations + 1).logarithm
        let range = (suspicion.maxTimeout - suspicion.minTimeout).inSeconds
        let milliseconds = 1_000 * (suspicion.maxTimeout.inSeconds - share * range)
        let time = max(suspicion.minTimeout, .milliseconds(Int64(milliseconds.rounded(.down))))
        suspicions[index].deadline = max(now, suspicion.start + time)
        nextDeadline = min(nextDeadline, suspicions[index].deadline)
        if suspicion.deadline == nextDeadline { findNextDeadline() }
        return true
    }

    private mutating func applyDead(_ update: MembershipUpdate, at now: Instant) -> Effect {
        let entry = self[update.node]
        guard entry.isKnown, update.incarnation >= entry.incarnation else { return .none }
        endSuspicion(of: update.node)
        return entry.status == .dead ? .none : change(to: update, at: now)
    }

    private mutating func change(to update: MembershipUpdate, at now: Instant) -> Effect {
        var entry = self[update.node]
        let isNew = entry.status != update.status
        (entry.status, entry.incarnation) = (update.status, update.incarnation)
        if isNew { entry.since = now }
        self[update.node] = entry
        return .accepted(isNew: isNew)
    }
}
