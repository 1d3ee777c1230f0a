/// Maelstrom's checker of the broadcast workload, with the names and rules of Jepsen's set-full.
/// It judges each value by the clients' reads alone: as stable, lost or never read.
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
/// matter: the last read before the node learned the value, and the last read of all. `learn`
/// records the first. The second is added when the node crashes, or when results are asked for. The
/// work is linear in the number of operations and learned values, except that a crash visits every
/// value.
struct SetFullChecker: Sendable {
    /// Returns the nodes that hold a value.
    typealias Holders = (ValueID) -> NodeSet

    /// A value whose broadcast has not completed, and a node that holds it.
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
    /// The decisive reads of each value, excluding the latest read of each node.
    private var values = ValueTable<ValueReads>()
    /// The client of each node.
    private var clients: [Client]
    /// The history index at which the latest read of each node completed; `.max` if there has been
    /// no read since the node last started.
    private var readIndices: [Int32]
    /// The values that nodes have learned since their latest reads, mixed with stale entries. One
    /// array for all nodes has better cache locality than an array per node.
    private var learnings: [Learning] = []
    /// The size of `learnings` at which stale entries are removed.
    private var learningLimit = SetFullChecker.smallestLearningLimit
    private static var smallestLearningLimit: Int { 4_096 }
    /// Values that nodes hold, but clients do not know of yet.
    private var unknown: [Holding] = []
    /// The number of all values that clients do not know of yet.
    private var unknownCount = 0
    /// True if a client has ever got the reply to a read.
    private var hasReads = false

    init(nodeCount: Int) {
        clients = Array(repeating: Client(), count: nodeCount)
        readIndices = Array(repeating: .max, count: nodeCount)
    }

    /// Records that a client sent a request. Values are numbered in the order of their broadcasts.
    mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        switch operation.action {
        case .broadcast:
            values.append(ValueReads(invocation: historyIndex))
            unknownCount += 1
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
            know(value, at: instant, historyIndex, reader: nil)
            unknown.removeAll { $0.value == value }
        case .read:
            guard let invocation = clients[node.index].invocation else { return }
            hasReads = true
            readIndices[node.index] = historyIndex
            clients[node.index].latest = ValueReads.Read(
                node: node, invokedAt: invocation.instant, completedAt: instant,
                invocation: invocation.historyIndex, completion: historyIndex)

            // The reply has shown the node's values, so clients know of them now.
            for holding in unknown where holding.node == node {
                know(holding.value, at: instant, historyIndex, reader: node)
            }
            unknown.removeAll { values[$0.value.index].known != nil }
        case .call: break
        }
    }

    /// Advances the history by an event that has no other effect, such as a client's time-out.
    mutating func skip() { _ = nextHistoryIndex() }

    /// The bytes that each copy of the checker needs for itself. Copies share the reads of values.
    var ownBytes: Int { learnings.capacity * MemoryLayout<Learning>.stride }

    /// Records that `node` got a value that it did not hold.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID) {
        // Before the first read, only values that no client knows matter.
        if hasReads || unknownCount > 0 { recordLearning(of: value, at: node) }
    }

    private mutating func recordLearning(of value: ValueID, at node: NodeID) {
        // If the node has answered a read, its latest read lacked the value.
        let readIndex = readIndices[node.index]
        if readIndex < .max {
            if learnings.count == learningLimit { removeShownLearnings() }
            learnings.append(Learning(node: node, value: value, historyIndex: historyCount))

            // Most values are newer than the latest read, which then says nothing about them.
            if values[value.index].isOlder(thanReadCompletedAt: readIndex),
                let latest = clients[node.index].latest
            {
                values.update(value.index) { $0.noteAbsence(latest) }
            }
        }

        // If no client knows of the value yet, the node's next read makes it known.
        if unknownCount > 0, values[value.index].known == nil {
            unknown.append(Holding(node: node, value: value))
        }
    }

    /// Records that clients know of `value`, unless they did before.
    private mutating func know(
        _ value: ValueID, at instant: Instant, _ historyIndex: Int32, reader: NodeID?
    ) {
        if values[value.index].known == nil { unknownCount -= 1 }
        values.update(value.index) { $0.know(at: instant, historyIndex, reader: reader) }
    }

    /// Records that `nodes` crashed and lost all values; `holders` still contains them.
    mutating func crash(_ nodes: NodeSet, holders: Holders) {
        // Record what the latest reads of these nodes showed, while `holders` can still tell.
        let reads = ValueReads.LatestReads(
            of: nodes.compactMap { clients[$0.index].latest }, newValues)
        for index in values.indices {
            let holders = holders(ValueID(index))
            values.update(index) { $0.note(reads, of: ValueID(index), holders) }
        }

        for node in nodes {
            clients[node.index].latest = nil
            readIndices[node.index] = .max
        }
        unknown.removeAll { nodes.contains($0.node) }
    }

    /// The values that each node has learned since its latest read.
    private var newValues: [ValueSet] {
        var values = Array(repeating: ValueSet(), count: clients.count)
        for learning in learnings where isNew(learning) {
            _ = values[learning.node.index].insert(learning.value)
        }
        return values
    }

    /// True if no read of the node has completed since it learned the value.
    private func isNew(_ learning: Learning) -> Bool {
        readIndices[learning.node.index] < learning.historyIndex
    }

    /// Removes the stale entries of `learnings` in place, and sets the next `learningLimit`.
    private mutating func removeShownLearnings() {
        var count = 0
        for learning in learnings where isNew(learning) {
            learnings[count] = learning
            count += 1
        }
        learnings.removeLast(learnings.count - count)
        learningLimit = max(Self.smallestLearningLimit, 2 * count)
    }

    /// Returns the decisive reads of each value so far. O(nodes × values).
    func reads(holders: Holders) -> [ValueReads] {
        let reads = ValueReads.LatestReads(of: clients.compactMap(\.latest), newValues)
        return values.indices.map { index in
            var value = values[index]
            value.note(reads, of: ValueID(index), holders(ValueID(index)))
            return value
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

    private mutating func nextHistoryIndex() -> Int32 {
        defer { historyCount += 1 }
        return historyCount
    }
}
