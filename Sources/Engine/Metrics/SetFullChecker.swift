/// The checker with which the test harness Maelstrom judges a broadcast run, known as "set-full".
/// It uses the clients' reads alone. A value is *stable* if all reads from some point on show it,
/// *lost* if it was known but the latest read lacks it, and otherwise *never read*.
///
/// The *history* is the sequence of the clients' invocations and completions, and a history index
/// is a position in it. A value is *known* as soon as its broadcast, or a read that shows it,
/// completes. The *last absent* read is the last invoked read that lacked the value, and the *last
/// present* read is the last invoked read that showed it. `ValueReads` keeps these three facts:
///
///     ── broadcast ── known ────────────── last absent ── present ── last present ──▶ time
///                       └─ stable latency ─┘
///
/// A node keeps its values until it crashes. For each value and node, only two reads therefore
/// matter: the last read before the node learned the value, and the node's latest read. `learn`
/// records the first. The second is added when the node crashes, or when results are asked for.
///
/// The checker stores no replies. It infers that a node's latest read showed all values that the
/// node holds, except for its *unread* values: those that it has learned since that read. The work
/// is linear in the number of operations and learned values, except that a crash visits every
/// value.
struct SetFullChecker: Sendable {
    /// Returns the nodes that hold a value.
    typealias Holders = (ValueID) -> NodeSet

    /// A value that is not known yet, and a node that holds it.
    private struct Holding: Sendable {
        let node: NodeID
        let value: ValueID
    }

    /// The reads of the client of one node.
    private struct Client: Sendable {
        /// The latest read that the client invoked: its time, and its index in the history.
        var invocation: (instant: Instant, historyIndex: Int32)?
        /// The latest completed read since the node last started.
        var latest: ValueReads.Read?
    }

    /// A record that a node learned a value, at an index in the history.
    private struct Learning: Sendable {
        let node: NodeID
        let value: ValueID
        let historyIndex: Int32
    }

    /// The number of invocations and completions so far.
    private var historyCount: Int32 = 0
    /// For each value, when it became known and its last absent and last present reads. The latest
    /// read of each node has not been added yet.
    private var values = ValueTable<ValueReads>()
    /// The client of each node.
    private var clients: [Client]
    /// The history index at which the latest read of each node completed; `noRead` if there has
    /// been no read since the node last started. It repeats a field of `clients` compactly.
    private var latestReadIndices: [Int32]
    /// Greater than any real history index.
    private static var noRead: Int32 { .max }
    /// True if a client has ever got the reply to a read.
    private var hasReads = false

    /// The unread values of the nodes. The list also has entries that a later read or a crash has
    /// made obsolete. One array for all nodes has better cache locality than an array per node.
    private var learnings: [Learning] = []
    /// The size of `learnings` at which obsolete entries are removed. A higher limit means fewer
    /// passes over the list, but more memory.
    private var learningLimit = SetFullChecker.smallestLearningLimit
    private static var smallestLearningLimit: Int { 4_096 }

    /// The holders of the values that are not known yet. A read at a holder makes its value known.
    private var unknownHoldings: [Holding] = []
    /// The number of broadcast values that are not known yet, with or without a holder.
    private var unknownValueCount = 0

    init(nodeCount: Int) {
        clients = Array(repeating: Client(), count: nodeCount)
        latestReadIndices = Array(repeating: Self.noRead, count: nodeCount)
    }

    // MARK: Requests and replies

    /// Records that a client sent a request. Values are numbered in the order of their broadcasts.
    mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        switch operation.action {
        case .broadcast:
            values.append(ValueReads(invocation: historyIndex))
            unknownValueCount += 1
        case .read: clients[operation.node.index].invocation = (instant, historyIndex)
        case .call: break
        }
    }

    /// Records that a client got its reply. The reply to a read showed all values that the node
    /// holds.
    mutating func complete(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        let node = operation.node
        switch operation.action {
        case .broadcast(let value):
            markKnown(value, at: instant, historyIndex, reader: nil)
            unknownHoldings.removeAll { $0.value == value }
        case .read:
            guard let invocation = clients[node.index].invocation else { return }
            hasReads = true
            latestReadIndices[node.index] = historyIndex
            clients[node.index].latest = ValueReads.Read(
                node: node, invokedAt: invocation.instant, completedAt: instant,
                invocation: invocation.historyIndex, completion: historyIndex)

            // The reply has shown the node's values, so clients know of them now.
            for holding in unknownHoldings where holding.node == node {
                markKnown(holding.value, at: instant, historyIndex, reader: node)
            }
            unknownHoldings.removeAll { values[$0.value.index].isKnown }
        case .call: break
        }
    }

    /// Advances the history by an event that has no other effect, such as a client's time-out.
    mutating func skip() { historyCount += 1 }

    private mutating func nextHistoryIndex() -> Int32 {
        defer { historyCount += 1 }
        return historyCount
    }

    /// Records that clients know of `value`, unless they did before. `reader` is the node whose
    /// read has shown the value; nil if its broadcast has completed.
    private mutating func markKnown(
        _ value: ValueID, at instant: Instant, _ historyIndex: Int32, reader: NodeID?
    ) {
        if !values[value.index].isKnown { unknownValueCount -= 1 }
        values.update(value.index) { $0.markKnown(at: instant, historyIndex, reader: reader) }
    }

    // MARK: Learning and crashes

    /// Records that `node` got a value that it did not hold.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID) {
        // A learning matters if an earlier read has lacked the value, or if a later read may make
        // it known.
        if hasReads || unknownValueCount > 0 { recordLearning(of: value, at: node) }
    }

    private mutating func recordLearning(of value: ValueID, at node: NodeID) {
        // If the node has answered a read, its latest read lacked the value, which is now unread.
        let readIndex = latestReadIndices[node.index]
        if readIndex != Self.noRead {
            if learnings.count == learningLimit { removeObsoleteLearnings() }
            learnings.append(Learning(node: node, value: value, historyIndex: historyCount))

            // A read that completed before the broadcast began says nothing about the value.
            if values[value.index].wasBroadcast(before: readIndex),
                let latest = clients[node.index].latest
            {
                values.update(value.index) { $0.noteAbsence(latest) }
            }
        }

        // If no client knows of the value yet, the node's next read makes it known.
        if unknownValueCount > 0, !values[value.index].isKnown {
            unknownHoldings.append(Holding(node: node, value: value))
        }
    }

    /// Records that `nodes` crashed and lost all values. `holders` must give the holders as they
    /// were before the crash.
    mutating func crash(_ nodes: NodeSet, holders: Holders) {
        // Record what the latest reads of these nodes showed, while `holders` can still tell.
        let reads = ValueReads.LatestReads(
            of: nodes.compactMap { clients[$0.index].latest }, unreadValues)
        for index in values.indices {
            let value = ValueID(index)
            let holdersOfValue = holders(value)
            values.update(index) { $0.note(reads, of: value, holdersOfValue) }
        }

        for node in nodes {
            clients[node.index].latest = nil
            latestReadIndices[node.index] = Self.noRead
        }
        unknownHoldings.removeAll { nodes.contains($0.node) }
    }

    // MARK: Unread values

    /// The unread values of each node: the values that it has learned since its latest read.
    private var unreadValues: [ValueSet] {
        var valuesByNode = Array(repeating: ValueSet(), count: clients.count)
        for learning in learnings where isUnread(learning) {
            _ = valuesByNode[learning.node.index].insert(learning.value)
        }
        return valuesByNode
    }

    /// True if the node has neither answered a read nor crashed since it learned the value.
    private func isUnread(_ learning: Learning) -> Bool {
        // A learning has the index of the next event, so an equal index means a later read. After
        // a crash, the read's index is `noRead`, so the result is false too.
        latestReadIndices[learning.node.index] < learning.historyIndex
    }

    /// Removes the obsolete entries of `learnings` in place, and sets the next `learningLimit`.
    private mutating func removeObsoleteLearnings() {
        var keptCount = 0
        for learning in learnings where isUnread(learning) {
            learnings[keptCount] = learning
            keptCount += 1
        }
        learnings.removeLast(learnings.count - keptCount)

        // Let the list double before the next pass, so that the passes take linear time in total.
        learningLimit = max(Self.smallestLearningLimit, 2 * keptCount)
    }

    // MARK: Results

    /// Returns the `ValueReads` of each value as of now. O(nodes × values).
    func reads(holders: Holders) -> [ValueReads] {
        let latestReads = ValueReads.LatestReads(of: clients.compactMap(\.latest), unreadValues)
        return values.indices.map { index in
            var reads = values[index]
            reads.note(latestReads, of: ValueID(index), holders(ValueID(index)))
            return reads
        }
    }

    /// Returns the stable latency of a value that every live node holds. As in Maelstrom's report,
    /// it is rounded down to whole milliseconds.
    func stableLatency(ofComplete value: ValueID) -> TimeSpan {
        .milliseconds(values[value.index].latency.microseconds / 1_000)
    }

    /// Returns the results as if the run ended now. O(nodes × values).
    func results(holders: Holders) -> SetFullResults {
        var results = SetFullResults(attemptCount: values.count)
        for (index, reads) in reads(holders: holders).enumerated() {
            switch reads.verdict {
            case .stable(let latency):
                results.stableLatencies.append(Int(latency.microseconds / 1_000))
            case .lost: results.lost.append(ValueID(index))
            case .neverRead: results.neverReadCount += 1
            }
        }
        results.stableLatencies.sort()
        return results
    }

    /// An estimate of the bytes that each copy of the checker needs for itself. It leaves out the
    /// reads of the values, which copies share.
    var ownBytes: Int { learnings.capacity * MemoryLayout<Learning>.stride }
}
