/// A `SWIMNode`'s view of the other nodes, with its suspicion timers.
///
///     alive ──▶ suspect ──▶ dead ──▶ forgotten
///
/// Gossiped updates change a node's status, and a dead node is forgotten after a while. Each update
/// names an incarnation: a version number that only the node itself raises. An update to `suspect`
/// or `dead` is ignored if its incarnation is older than the entry's. An update to `alive` needs a
/// newer incarnation, so a node refutes a suspicion or its own death by raising its incarnation.
///
/// A suspect is declared dead after a time-out. If further nodes suspect it too, each of them is a
/// confirmation, which shortens the time-out. These rules follow HashiCorp's memberlist.
///
/// The list stores entries only for nodes that have had an update, so that large clusters fit in
/// memory. The lists of all nodes together grow with the square of the cluster's size only if many
/// nodes have been suspected at some time.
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

    private struct Suspicion: Sendable {
        let node: NodeID
        /// The number of suspicions that began before this one, by which `expiredSuspects` sorts.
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

    enum Effect: Hashable, Sendable {
        /// The update was stale.
        case none
        /// The update should be gossiped further.
        case accepted(hasStatusChanged: Bool)
    }

    private let settings: MembershipSettings
    private let nodeCount: Int
    /// The entry of every node that has had no update.
    private let defaultEntry: Entry
    /// The nodes that have had an update, sorted by ID.
    private(set) var updatedEntries: [(node: NodeID, entry: Entry)] = []
    /// A suspicion for each entry that is `suspect`, sorted by node ID.
    private var suspicions: [Suspicion] = []
    private var suspicionCount = 0
    /// The earliest suspicion deadline. It is cached, because every packet needs it.
    private(set) var nextDeadline = Instant.distantFuture
    /// The number of known nodes, including the owner of the list.
    private(set) var count: Int

    init(nodeCount: Int, settings: MembershipSettings, at now: Instant) {
        self.settings = settings
        self.nodeCount = nodeCount
        count = nodeCount
        defaultEntry = Entry(since: now)
    }

    private(set) subscript(node: NodeID) -> Entry {
        get {
            let index = index(of: node)
            return index < updatedEntries.count && updatedEntries[index].node == node
                ? updatedEntries[index].entry : defaultEntry
        }
        set {
            let index = index(of: node)
            if index < updatedEntries.count && updatedEntries[index].node == node {
                updatedEntries[index].entry = newValue
            } else {
                updatedEntries.insert((node, newValue), at: index)
            }
        }
    }

    /// Returns the index of `node` in `updatedEntries`, or its insertion point, by binary search.
    private func index(of node: NodeID) -> Int {
        // If every node were stored, the index would be the node's ID. Each lower ID that is absent
        // moves the index down by one. So if 3 IDs are absent in all, n5 is at an index of 2 to 5.
        let absentCount = nodeCount - updatedEntries.count
        let low = max(0, node.index - absentCount)
        let high = min(node.index, updatedEntries.count)
        return (low..<high).partitioningIndex { updatedEntries[$0].node.index >= node.index }
    }

    /// Returns the index of `node` in `suspicions`, or its insertion point, by binary search.
    private func indexOfSuspicion(of node: NodeID) -> Int {
        suspicions.indices.partitioningIndex { suspicions[$0].node.index >= node.index }
    }

    var estimatedBytes: Int {
        let bytesPerArrayOfSources = 64
        return updatedEntries.bufferBytes + suspicions.bufferBytes
            + bytesPerArrayOfSources * suspicions.count
    }

    /// Returns the nodes whose suspicion has timed out, oldest suspicion first.
    func expiredSuspects(at now: Instant) -> [NodeID] {
        guard nextDeadline <= now else { return [] }
        return suspicions.filter { $0.deadline <= now }.sorted { $0.number < $1.number }.map(\.node)
    }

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

    mutating func forget(at now: Instant, after limit: TimeSpan) {
        for index in updatedEntries.indices where updatedEntries[index].entry.isKnown {
            let entry = updatedEntries[index].entry
            guard entry.status == .dead, now - entry.since > limit else { continue }
            updatedEntries[index].entry.isKnown = false
            count -= 1
        }
    }

    // MARK: Updates

    /// Applies an update about a node other than the owner of the list.
    mutating func apply(_ update: MembershipUpdate, at now: Instant) -> Effect {
        switch update.status {
        case .alive: applyAlive(update, at: now)
        case .suspect: applySuspect(update, at: now)
        case .dead: applyDead(update, at: now)
        }
    }

    private mutating func applyAlive(_ update: MembershipUpdate, at now: Instant) -> Effect {
        // Give a forgotten node a placeholder entry: dead, with incarnation 0. Any real incarnation
        // is newer, so the code below accepts the update as a change from dead to alive.
        if !self[update.node].isKnown {
            self[update.node] = Entry(status: .dead, incarnation: 0, since: now)
            count += 1
        }

        guard update.incarnation > self[update.node].incarnation else { return .none }
        endSuspicion(of: update.node)
        return accept(update, at: now)
    }

    private mutating func applySuspect(_ update: MembershipUpdate, at now: Instant) -> Effect {
        let entry = self[update.node]
        guard entry.isKnown, update.incarnation >= entry.incarnation else { return .none }
        if entry.status == .dead { return .none }

        let index = indexOfSuspicion(of: update.node)
        if entry.status == .suspect {
            let isConfirmed = confirmSuspicion(at: index, by: update.source, now: now)
            return isConfirmed ? .accepted(hasStatusChanged: false) : .none
        }

        let suspicion = makeSuspicion(from: update, at: now)
        suspicions.insert(suspicion, at: index)
        suspicionCount += 1
        nextDeadline = min(nextDeadline, suspicion.deadline)
        return accept(update, at: now)
    }

    /// Returns a new suspicion. If confirmations are expected, it starts with the maximum time-out,
    /// which they then shorten.
    private func makeSuspicion(from update: MembershipUpdate, at now: Instant) -> Suspicion {
        // Memberlist wants two confirmations fewer than its multiplier. Any node but the owner of
        // the list and the suspect can confirm. If there are too few such nodes, none is expected.
        let wantedConfirmations = settings.suspicionMultiplier - 2
        let possibleConfirmations = count - 2
        let requiredConfirmations =
            possibleConfirmations < wantedConfirmations ? 0 : wantedConfirmations

        let minTimeout = settings.minSuspicionTimeout(count: count)
        let maxTimeout = minTimeout * Int64(settings.suspicionMaxMultiplier)
        return Suspicion(
            node: update.node, number: suspicionCount, start: now, minTimeout: minTimeout,
            maxTimeout: maxTimeout, requiredConfirmations: requiredConfirmations,
            sources: [update.source],
            deadline: now + (requiredConfirmations < 1 ? minTimeout : maxTimeout))
    }

    /// Adds an independent confirmation, which shortens the time-out as in the Lifeguard paper.
    /// Returns false if the confirmation is a repeat or is not needed.
    private mutating func confirmSuspicion(at index: Int, by source: NodeID, now: Instant) -> Bool {
        // `sources` holds the node that raised the suspicion, and the earlier confirmations. Its
        // count is therefore the number of confirmations including the new one.
        let confirmations = suspicions[index].sources.count
        guard confirmations <= suspicions[index].requiredConfirmations,
            !suspicions[index].sources.contains(source)
        else { return false }
        let old = suspicions[index]
        suspicions[index].sources.append(source)

        // timeout = max - (max - min) × log(confirmations + 1) / log(required + 1)
        let progress = (confirmations + 1).logarithm / (old.requiredConfirmations + 1).logarithm
        let range = (old.maxTimeout - old.minTimeout).inSeconds
        let milliseconds = 1_000 * (old.maxTimeout.inSeconds - progress * range)
        let timeout = max(old.minTimeout, .milliseconds(Int64(milliseconds.rounded(.down))))
        suspicions[index].deadline = max(now, old.start + timeout)

        if suspicions[index].deadline < nextDeadline {
            nextDeadline = suspicions[index].deadline
        } else if old.deadline == nextDeadline {
            // This was the earliest deadline. If it had already passed, it has now moved up to
            // `now`, and another may be the earliest.
            findNextDeadline()
        }
        return true
    }

    private mutating func applyDead(_ update: MembershipUpdate, at now: Instant) -> Effect {
        let entry = self[update.node]
        guard entry.isKnown, update.incarnation >= entry.incarnation else { return .none }
        if entry.status == .dead { return .none }

        endSuspicion(of: update.node)
        return accept(update, at: now)
    }

    private mutating func accept(_ update: MembershipUpdate, at now: Instant) -> Effect {
        var entry = self[update.node]
        let hasStatusChanged = entry.status != update.status
        entry.status = update.status
        entry.incarnation = update.incarnation
        if hasStatusChanged { entry.since = now }
        self[update.node] = entry
        return .accepted(hasStatusChanged: hasStatusChanged)
    }
}
